# The texts of the playground.

partitioning-says-by-ring = { $keys ->
        [one] The key is
       *[other] The { $keys } keys are
    } placed on a ring. Keys and servers are hashed to positions, and a key belongs to the next server. { $virtual_nodes ->
        [one] With one position per server, their shares can be very uneven. A new server may then take as many keys as would move with remainders.
       *[other] With { $virtual_nodes } positions per server, their shares tend to even out.
    }
    .concept = consistent-hashing
partitioning-says-by-remainder = A remainder decides which server gets each key. The key's number is divided by the number of servers. That spreads the keys evenly, but many move when a server joins or leaves.
    .concept = sharding
partitioning-says-by-bids = Each key belongs to the server that bids highest. A server's bid is a hash of the server and the key together. This is called rendezvous hashing.
    .concept = consistent-hashing
partitioning-says-read-is-stuck = The read of key { $key } has to wait. The router has no contact with { $node }, which owns that key, and no other server can answer for it.
    .short = Key { $key } is out of reach
    .concept = partial-failure
partitioning-says-read-is-held = The read of key { $key } is held back. The key is moving to another server, so the router waits until the move is complete.
    .concept = sharding
partitioning-says-change-is-stuck = { $server } cannot finish { $joins ->
        [0] leaving
       *[1] joining
    } yet. Every server has to confirm that it has handed over its keys, but the router has no contact with { $nodes }.
    .short = Holds up the change
    .concept = membership-change
partitioning-says-moved-by-remainder = With remainders, one change can move most keys. The last one moved { $moved } of { $keys }. Dividing by a different number changes the remainders, so keys can move even between servers that stay.
    .concept = sharding
partitioning-says-moved-by-places = With this hash, one change can move most keys. The last one moved { $moved } of { $keys }. Servers are hashed by their place in the list, so a change also affects all that come later in the list.
    .concept = consistent-hashing
partitioning-says-no-router = No key can be read. Every request goes through the router, which is { $fault ->
        [down] down
       *[paused] paused
    }, so even the keys on running servers are out of reach.
    .short = No request gets through
    .concept = partial-failure
partitioning-says-keys-unavailable = { $count ->
        [one] One key is out of reach. It is
       *[other] { $count } keys are out of reach. They are
    } stored on { $nodes }, which { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
       *[cut] cut off from the router
    }. No other server takes over, because the keys are divided up and not copied.
    .short = { $count } of { $keys } keys out of reach
    .concept = sharding
partitioning-says-holds-nothing = Losing { $nodes } puts no data out of reach. { $nodes ->
        [one] It is
       *[other] They are
    } { $fault ->
        [down] down
        [paused] paused
       *[cut] cut off from the router
    }, but no key is stored there.
    .short = Stores no keys
    .concept = sharding
partitioning-says-lost-list = The router is holding all reads back. It found no list of servers on its disk, and first has to rebuild the list with the help of every server.
    .concept = crash-recovery
partitioning-says-link-is-cut = Messages from { $node } to { $other } are lost. Any read or handover of keys that needs this link has to wait.
    .concept = partial-failure
partitioning-says-messages-are-lost = The network loses some messages. A read or a handover then stalls until the router repeats its request.
    .concept = unreliable-network
partitioning-says-deleted-early = { $node } deleted keys too early. Their new owner had not stored them yet, so they were on no disk, and one lost message is enough to destroy them.
    .concept = sharding
partitioning-says-kept-copies = The same keys ended up on two servers. { $node } handed them over to { $server }, but kept its own copies.
    .concept = sharding
partitioning-says-not-found = A client was told that key { $key } does not exist. The router asked { $server }, but the key had either not arrived there yet or been lost.
    .concept = sharding

partitioning-control-rule = How keys are assigned
partitioning-control-keys = Keys
partitioning-control-virtual_nodes = Ring positions per server
partitioning-control-first = Servers at the start
partitioning-control-work_ms = Service time
partitioning-control-hot_percent = Hot key’s share (%)
partitioning-control-churn_ms = Churn interval
partitioning-control-retry_ms = Retry timeout

partitioning-button-read = Read key { $key }
partitioning-button-add = Add { $server }
partitioning-button-remove = Remove { $server }

partitioning-goal-move-few = Add or remove a server and move at most a third of the keys
    .hint = Add a server while keys are assigned by the ring.
    .shows = With consistent hashing, only the keys of the server that joins or leaves have to move.
partitioning-goal-move-most = Make more than half of the keys move at once
    .hint = Assign keys by the remainder (modulo), then add a server.
    .shows = When the owner depends on the number of servers, one more server reshuffles most of the data.
partitioning-goal-block-read = Make a read wait for a server that is out of reach
    .hint = Crash a server, then read one of its keys.
    .shows = Partitioning limits a failure to some of the keys. Keeping those available too takes replication.

## What a new value of a control changes, and how to see it

partitioning-changed-rule = { $value ->
        [0] A key's server is now the remainder of a division. When the number of servers changes, most keys move.
        [1] A key now belongs to the next server on a ring. A new server takes keys only from its neighbours.
       *[2] A key now belongs to the server with the highest bid. A new server takes only the keys for which it bids highest.
    } Add a server, and count the keys that move.
partitioning-changed-keys = The servers now share { $value } keys. Each key has one owner, which follows from the key and the list of servers. Add a server, and count the keys that move.
partitioning-changed-virtual_nodes = { $value ->
        [one] Each server now has one position on the ring. The gaps differ a lot, and so do the shares of keys.
       *[other] Each server now has { $value } positions on the ring. The more it has, the more even the shares of keys tend to be.
    } Add a server, and see where its keys come from.

## Decisions

partitioning-decision-adds = { $node } begins to add { $server }. It sends out a new list of servers, and each server has to hand over any keys that now belong to another.
    .concept = sharding
partitioning-decision-removes = { $node } begins to remove { $server }. It sends out a new list of servers, and each server has to hand over any keys that now belong to another.
    .concept = sharding
partitioning-decision-changed = The change is complete: { $moved } of { $keys } keys have moved. All servers have reported to { $node }, so the new list of servers is in force.
    .concept = sharding
partitioning-decision-holds = { $node } holds back the read of key { $key }. The key has to move to { $server }, so the read waits until all keys have reached their owners.
    .concept = sharding
partitioning-decision-holds-all = { $node } holds back the read of key { $key }. It does not know yet where the keys are.
    .concept = crash-recovery
partitioning-decision-has-moved = { $node } looks for key { $key } again. { $server } does not have it any more.
    .concept = sharding
partitioning-decision-misses = { $node } reports that key { $key } does not exist. The key belongs to { $server }, which has replied that it does not have it.
    .concept = sharding
partitioning-decision-deletes-early = { $node } deletes keys before their new owners have them. The rule is broken on purpose.
    .concept = sharding
partitioning-decision-keeps-copies = { $node } keeps the keys that it has given to { $server }. It should delete its own copies. The rule is broken on purpose.
    .concept = sharding
partitioning-decision-asks-for-lists = { $node } has lost the list of servers. It finds its disk empty, and asks every server for that server’s list.
    .concept = crash-recovery
partitioning-decision-learns-list = { $node } recovers the list of servers.
    .concept = crash-recovery

partitioning-journal-answer-changed = { $node } tells the client that the list of servers has been changed.
partitioning-journal-answer-found = { $node } tells the client that its key has been found.
