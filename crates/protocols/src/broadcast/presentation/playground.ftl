# The texts of the playground.

broadcast-says-overlay = Each node has at most { $active } neighbours. It sends a broadcast in full over its eager links, and only announces it over the lazy ones, which serve as a backup.
    .concept = broadcast-tree
broadcast-says-missed = { $nodes } missed { $node }'s broadcast. No copy got through while it was spreading, and nodes do not offer old broadcasts again later.
    .short = Missed the broadcast
    .concept = broadcast-tree
broadcast-says-still-linked = Not every neighbour has dropped { $nodes } yet. { $nodes ->
        [one] That node is
       *[other] Those nodes are
    } { $fault ->
        [down] down
        [paused] paused
       *[cut] cut off
    }, but noticing that takes { $time } without a heartbeat. Where the tree is broken, a broadcast has to use the backup (lazy) links.
    .short = Heartbeats have stopped
    .concept = heartbeat
broadcast-says-unlinked = Broadcasts from the rest no longer reach { $nodes }. { $nodes ->
        [one] That node is
       *[other] Those nodes are
    } { $fault ->
        [down] down
        [paused] paused
       *[cut] cut off
    }, and no longer linked to the rest. A node drops a neighbour after { $time } without a heartbeat, and looks for a replacement.
    .short = Dropped by its neighbours
    .concept = membership
broadcast-says-alone = { $nodes } { $nodes ->
        [one] has
       *[other] have
    } no neighbours at the moment. A node takes part in broadcasts only after another has accepted it as a neighbour.
    .short = No neighbours
    .concept = membership
broadcast-says-link-is-cut = { $node } and { $other } cannot stay neighbours. Messages from { $node } to { $other } are lost, including the heartbeats that keep a link alive, so broadcasts have to take other links.
    .concept = heartbeat
broadcast-says-messages-are-lost = The network loses some messages. A node whose copy of a broadcast is lost can still ask for it, if an announcement reaches it over a lazy link.
    .concept = unreliable-network
broadcast-says-delivered-twice = { $node } delivered the same broadcast twice. A second copy arrived, and the check for duplicates is switched off.
    .short = Delivered it twice
    .concept = idempotency

broadcast-control-nodes = Nodes
broadcast-control-active = Neighbours per node
broadcast-control-remember = Passive walk (PRWL)
broadcast-control-join_ms = Wait before joining
broadcast-control-patience_ms = Timeout

broadcast-button-broadcast = Broadcast from { $node }

broadcast-goal-no-duplicates = Reach every node without a single duplicate
    .hint = Wait for the first broadcast to finish, then send another.
    .shows = The first broadcast prunes the links to a tree, so later ones need only one copy for each node.
broadcast-goal-repair-tree = Make a lazy link repair the tree
    .hint = Crash a node that has passed the broadcast on to others, then broadcast again at once.
    .shows = The cheap announcements on lazy links reveal a broken branch, and supply its replacement.
broadcast-goal-miss = Make a running node miss a broadcast
    .hint = Cut a node off, then broadcast from another.
    .shows = The tree reaches only the nodes that are connected at the time. Catching up later takes another mechanism.

## What a new value of a control changes, and how to see it

broadcast-changed-nodes = A broadcast now has to reach { $value } nodes. Each has at most { $active } neighbours, and the tree needs only one copy for each receiver. Broadcast twice, and compare the number of messages.
broadcast-changed-active = Each node now has at most { $value } neighbours. { $vs_before ->
        [below] Fewer links mean fewer announcements, but also fewer spare links to repair the tree
       *[above] More links mean more announcements, but also more spare links to repair the tree
    }. Crash a node, and then broadcast.
broadcast-changed-loss = { $value ->
        [0] The network no longer loses messages at random. A broadcast can follow the tree without any repair. Broadcast, and watch the eager links.
       *[other] The network now loses { $value } % of the messages. A node that misses a broadcast asks for it if an announcement reaches it over a lazy link. Broadcast, and watch the tree change.
    }

## Decisions

broadcast-decision-grafts = { $node } asks { $peer } for a missing broadcast. { $peer } has announced it (IHAVE), but it has not arrived in time. To repair the tree, { $node } makes their link eager (GRAFT).
    .short = Asked { $peer } for it
    .concept = broadcast-tree
broadcast-decision-gives-up = { $node } drops its neighbour { $peer }. It has received no heartbeat from { $peer } for more than { $waited }.
    .concept = heartbeat
broadcast-decision-is-disconnected = { $node } loses its neighbour { $peer }.
    .concept = membership
broadcast-decision-delivers = { $node } delivers broadcast { $number } of { $origin }. It has received this broadcast for the first time, from { $from }.
    .concept = broadcast-tree
broadcast-decision-prunes = { $node } receives a duplicate from { $peer }. It makes their link lazy (PRUNE), and a lazy link only announces broadcasts.
    .concept = broadcast-tree
