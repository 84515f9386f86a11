problem-crdt-caption = What happens, in this order
problem-crdt-event = Event
problem-crdt-increment = { $at } increments by { $by }
problem-crdt-add = { $at } adds { $item }
problem-crdt-remove = { $at } removes { $item }
problem-crdt-merge = { $from } sends its state to { $at }
problem-crdt-replica = Replica { $at }
