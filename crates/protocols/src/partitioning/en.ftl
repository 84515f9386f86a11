# The texts of the protocol. A key is the protocol, the kind of thing, and its id.
partitioning-title = Partitioning of data
partitioning-about = There is too much data for one server, so each server keeps a part of it. Which server has which part? And what has to move when a server is added?

partitioning-class-router = router
partitioning-class-server = server
partitioning-role-router = router
    .meaning = It knows the list of servers, and passes each request to the server that has the key.
partitioning-role-server = server
    .meaning = It keeps a part of the keys.
partitioning-role-busy = busy
    .meaning = The server is working on a request. Others may be waiting in its queue.
partitioning-role-outside = not in use
    .meaning = The server is not in the list, so no keys belong to it.
partitioning-badge = { $number ->
    [one] one key
   *[other] { $number } keys
    }
    .meaning = How many keys are on the disk of this server.
partitioning-strip = keys
    .meaning = The keys of this server, if there are not too many. While it is busy: the keys that clients want from it. It works on the first one, and the others wait.

partitioning-message-read = request
    .article = a
    .meaning = A client wants the value of a key.
    .short = Read key { $key }
partitioning-message-reply = reply
    .article = a
    .meaning = The value of the key, or a notice that the sender does not have it.
    .short = { $found ->
        [yes] Its value
       *[other] Not here
    }
partitioning-message-change = new list
    .article = a
    .meaning = The router sends the new list of servers. If it has lost its disk, it sends an empty list to ask the servers for theirs.
    .short = New list
partitioning-message-keys = transfer
    .article = a
    .meaning = Keys that belong to the receiver under the new list, with their values.
    .short = Take { $keys ->
    [one] 1 key
   *[other] { $keys } keys
    }
partitioning-message-stored = confirmation
    .article = a
    .meaning = The sender has the keys on its disk.
    .short = Stored
partitioning-message-finished = report
    .article = a
    .meaning = The sender has no keys left to give away.
    .short = Done
partitioning-timer-retry = retry
    .meaning = When it runs out, the router repeats the messages that were not answered.
partitioning-timer-churn = change
    .meaning = When it runs out, a random server joins or leaves.
partitioning-timer-work = work
    .meaning = When it runs out, the server answers the first request in its queue.

partitioning-field-servers = servers in its list
partitioning-field-open = requests without an answer
partitioning-field-held = requests that wait for a key to move
partitioning-field-keys = keys
partitioning-field-queue = requests in its queue
partitioning-field-answered = requests answered
partitioning-field-key = key
partitioning-field-found = has the key
partitioning-field-server = server
partitioning-field-moved = keys moved by the last change
partitioning-field-given = keys given away since it last started
partitioning-word-yes = yes
partitioning-word-no = no

partitioning-note-passes = { $node } passes the request for key { $key } to { $server }.
partitioning-note-holds = Key { $key } has to move to { $server }. { $node } holds the request for it until all keys have reached their owners.
partitioning-note-has-moved = { $server } does not have key { $key } any more, so { $node } looks up again which server has it.
partitioning-note-misses = { $server } has replied that it does not have key { $key }, which belongs to it. { $node } tells the client that there is no such key.
partitioning-note-adds = { $node } makes a new list of servers, with { $server } in it. The list has { $count } servers.
partitioning-note-removes = { $node } makes a new list of servers, without { $server }. The list has { $count ->
    [one] one server
   *[other] { $count } servers
    }.
partitioning-note-gives = { $node } sends { $count ->
    [one] one key
   *[other] { $count } keys
    } to { $server }, because under the new list { $count ->
    [one] it belongs
   *[other] they belong
    } there.
partitioning-note-deletes-early = { $node } deletes the keys that it gives away before their new owners have them. The rule is broken on purpose.
partitioning-note-keeps-copies = { $server } has its keys, but { $node } does not delete its own copies. The rule is broken on purpose.
partitioning-note-changed = All servers have reported to { $node }, so the change to the new list of { $count ->
    [one] one server
   *[other] { $count } servers
    } is complete. { $moved } of { $keys } keys have a new owner.
partitioning-note-asks-for-lists = { $node } finds its disk empty, and does not know the list of servers. It asks every server for that server’s list.
partitioning-note-learns-list = The newest list found on any server contains { $count ->
    [one] one server
   *[other] { $count } servers
    }. The change to that list may have been interrupted, so { $node } sends the list to every server.
partitioning-note-holds-all = { $node } does not know yet where the keys are, and holds the request for key { $key }.

partitioning-request-read = { $client } asks { $node } for key { $key }.
    .short = read key { $key }
partitioning-request-any = { $client } asks { $node } for a key.
    .short = read a key
partitioning-request-add = { $client } asks { $node } to add { $server } to the servers.
    .short = add { $server }
partitioning-request-remove = { $client } asks { $node } to remove { $server } from the servers.
    .short = remove { $server }

partitioning-answer-found = found
partitioning-answer-missing = no such key
partitioning-answer-changed = done
partitioning-answer-refused = nothing to change, or another change is under way
    .short = refused
partitioning-answer-ask-router = ask the router

partitioning-property-one-owner = One owner
partitioning-property-one-owner-says = While no server is joining or leaving, a key is only on the server to which it belongs.
partitioning-property-only-what-must = Keys move only if they must
partitioning-property-only-what-must-says = If a server joins, keys move only to it. If a server leaves, only its keys move. Modulo hashing does not guarantee this.
partitioning-property-never-lost = No key is lost
partitioning-property-never-lost-says = At every moment, each key is on the disk of at least one server. There are no copies, so a server that loses its disk breaks this.
partitioning-property-found = Every key is found
partitioning-property-found-says = No client is told that a key does not exist, although it does. A key that was lost with a disk breaks this.
partitioning-property-ends-in-time = Every change ends
partitioning-property-ends-in-time-says = Once all nodes are up and no message is lost, all keys soon reach their owners, and every request is answered.

partitioning-knob-servers = servers
partitioning-knob-first = how many of them are in use at first (0: all)
partitioning-knob-keys = keys
partitioning-knob-rule = which server keeps a key (0: the remainder of a division, 1: the next one on a ring, 2: the highest bid)
    .premise = { $value ->
        [0] server = key mod number of servers
        [1] consistent hashing: the next server clockwise
       *[other] rendezvous hashing: the highest bid wins
    }
partitioning-knob-virtual_nodes = how many positions each server has on the ring
partitioning-knob-work_ms = how long a server works on a request (0: it answers at once)
partitioning-knob-hot_percent = percentage of requests that are for key 1
    .premise = { $value } % of all requests are for key 1
partitioning-knob-churn_ms = how often a random server joins or leaves (0: never)
partitioning-knob-retry_ms = how long the router waits before it repeats a message
partitioning-knob-hash_places = ring positions are computed from a server’s place in the list, not from its name
partitioning-knob-delete_early = servers delete keys before the new owner has them
partitioning-knob-keep_copies = servers never delete the keys that they have given away
partitioning-knob-switch_early = the router uses the new list while keys are still moving
partitioning-knob-send_once = the router never repeats a message

## The picture

partitioning-picture-focus = Graph
partitioning-picture-focus-keys = Keys and servers
partitioning-picture-focus-list = Server list
partitioning-picture-focus-handover = Moving keys
partitioning-picture-focus-parties = Who waits for keys
partitioning-picture-focus-queues = Queues

partitioning-picture-router = Router
partitioning-picture-server = Server { $letter }
partitioning-picture-lists = { $count ->
    [one] lists 1 server
   *[other] lists { $count } servers
    }
partitioning-picture-changes = changes the list
partitioning-picture-routes = key { $key } is on { $letter }
partitioning-picture-holds = key { $key } must wait
partitioning-picture-missed = found no key { $key }
partitioning-picture-unused = not in use
partitioning-picture-leaves = leaving
partitioning-picture-removed = removed
partitioning-picture-is-down = crashed
partitioning-picture-key = key { $key }
partitioning-picture-keys = keys
partitioning-picture-key-count = { $count ->
    [one] 1 key
   *[other] { $count } keys
    }
partitioning-picture-is-added = { $server } is being added
partitioning-picture-is-removed = { $server } is being removed
partitioning-picture-shared = { $keys ->
    [one] 1 key
   *[other] { $keys } keys
    } on { $count ->
    [one] 1 server
   *[other] { $count } servers
    }
partitioning-picture-moved = { $count } of { $keys } keys moved
partitioning-picture-lost = { $count ->
    [one] 1 key is on no server
   *[other] { $count } keys are on no server
    }
partitioning-picture-doubled = { $count ->
    [one] 1 key is on two servers
   *[other] { $count } keys are on two servers
    }

partitioning-picture-before = before
partitioning-picture-after = now
partitioning-picture-bids = bids for key { $key }
partitioning-picture-divides = { $key } mod { $servers } = { $remainder }
partitioning-picture-modulo = key mod { $servers } = { $remainder }
partitioning-picture-modulo-soon = soon: key mod { $servers } = { $remainder }
partitioning-picture-at-place = place { $place } in the list
partitioning-picture-new-place = place { $old } → { $place }
partitioning-picture-had-to-move = { $count } as its share
partitioning-picture-moved-needlessly = { $count } needlessly

partitioning-picture-loads = Keys of each server
partitioning-picture-equal-share = an equal share
partitioning-picture-gains = { $count ->
    [0] { $letter }
   *[other] { $letter } +{ $count }
    }
partitioning-picture-gained = { $count ->
    [one] +1 key
   *[other] +{ $count } keys
    }
partitioning-picture-positions = Marked: { $count } positions of { $server }
partitioning-picture-former-positions = Marked: where { $server } was

partitioning-picture-hot = { $count } of { $all } requests were for key { $key }
partitioning-picture-requests = { $count ->
    [one] 1 request
   *[other] { $count } requests
    }
partitioning-picture-waiting = { $count ->
    [0] empty queue
   *[other] { $count } in the queue
    }

partitioning-picture-old-owner = old owner
partitioning-picture-new-owner = new owner
partitioning-picture-has-keys = { $count ->
    [one] has key { $keys }
   *[other] has keys { $keys }
    }
partitioning-picture-sends-keys = { $count ->
    [one] key { $keys }
   *[other] keys { $keys }
    }
partitioning-picture-stale-keys = { $count ->
    [one] an old copy of { $keys }
   *[other] old copies of { $keys }
    }
partitioning-picture-nowhere = { $count ->
    [one] no server has key { $keys }
   *[other] no server has keys { $keys }
    }
partitioning-picture-lacks-keys = has none of them
partitioning-picture-deletes = deletes them
partitioning-picture-should-delete = should delete them here
partitioning-picture-only-owner = only { $server } gets changes now
partitioning-picture-uses-new-list = already uses the new list
partitioning-picture-reader-waits = a client waits for key { $key }
partitioning-picture-tells-none = to the client: no key { $key }

partitioning-picture-needs-reports = needs a report from every server
partitioning-picture-has-deleted = has deleted them
partitioning-picture-list-with = list with { $letter }
partitioning-picture-list-without = list without { $letter }
partitioning-picture-new-list = new list
partitioning-picture-is-lost = lost
partitioning-picture-on-the-way = On the way
partitioning-picture-lost-message = Lost message
partitioning-picture-bound-for = for { $server }
partitioning-picture-reader = Client
partitioning-picture-waits-for = waits for
partitioning-picture-so-far = { $time } so far
partitioning-picture-asks-for = key { $key }?
partitioning-picture-not-here = not here
partitioning-picture-no-such-key = “There is no key { $key }”

# The graph
partitioning-picture-open = open reads
partitioning-picture-waits-for-key = waits for key { $key }
partitioning-picture-has-quorum = the router is within reach
partitioning-picture-lacks-quorum = no router, so no reads
partitioning-picture-with-new = { $count ->
    [one] 1 new key
   *[other] { $count } keys, { $new } new
}
