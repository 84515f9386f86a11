crdt-question-states = If replicas exchange their states, can the same updates lead to different data?
    .scope = There are { $replicas } replicas of a set. Clients add milk, remove milk and add bread, in that order and each at any replica. A replica that times out compares its updates with another’s.
    .task = Make a replica hold data that does not match the updates it has seen.
crdt-question-operations = If replicas exchange operations, can the same updates lead to different data?
    .scope = There are { $replicas } replicas of a set. Clients add milk, remove milk and add bread, in that order and each at any replica. A replica that times out compares its updates with another’s.
    .task = Make a replica hold data that does not match the updates it has seen.

crdt-bound-replicas = Replicas

crdt-rule-overwrite = A replica merges a state that it receives with its own, instead of keeping only the newer one.
crdt-rule-unite_sets = A merge takes into account which items have been removed.
crdt-rule-apply_at_once = A replica applies each operation once, and only after those that it depends on.
