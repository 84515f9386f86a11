# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

partitioning-line-on-request = **when** a client asks the router for a key:
partitioning-line-hold = **if** the key is moving to another server: hold the request
partitioning-line-pass = **else** ask its owner: the server at place (key mod N) in the list, the next server on the ring, or the server with the highest hash (rendezvous)

partitioning-line-on-read = **when** the router asks me for a key:
partitioning-line-reply = reply whether I have it, after the requests that came earlier

partitioning-line-on-reply = **when** a server replies to the router:
partitioning-line-found = **if** it has the key: answer the client
partitioning-line-missing = **else if** the key may have moved: try again; otherwise report it missing

partitioning-line-on-change = **when** the router is asked to add or remove a server, one at a time:
partitioning-line-new-list = save the new list of servers; on a ring or with rendezvous, hash each server's name, not its place in the list
partitioning-line-announce = send it to the old and new servers, and repeat until each has finished

partitioning-line-on-list = **when** a new list of servers arrives, save it:
partitioning-line-give = send each key that is no longer mine to its new owner
partitioning-line-keep = keep my copies until that owner confirms
partitioning-line-delete = then delete them
partitioning-line-finish = once all are confirmed, tell the router that I have finished

partitioning-line-on-keys = **when** keys arrive from another server:
partitioning-line-store = **unless** its list is older than mine: save them, and confirm

partitioning-line-on-finished = **when** all servers have told the router that they have finished:
partitioning-line-switch = switch to the new list, and pass on the held requests

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

partitioning-did-holds = holds the request
    .here = key { $key } is moving to { $server }
partitioning-did-passes = asks { $server }
    .here = key { $key } belongs to { $server }
partitioning-did-has-moved = tries again
    .here = key { $key } is no longer at { $server }
partitioning-did-misses = reports a missing key
    .here = { $server } lacks key { $key }
partitioning-did-adds = adds { $server }
    .here = N = { $count }
partitioning-did-removes = removes { $server }
    .here = N = { $count }
partitioning-did-gives = sends keys to { $server }
    .here = { $count } of my keys, to { $server }
partitioning-did-deletes-early = deletes keys too early
partitioning-did-keeps-copies = keeps its copies
    .here = keeps them, although { $server } has confirmed
partitioning-did-changed = switches lists
    .here = { $moved } of { $keys } keys moved
partitioning-did-asks-for-lists = has lost the list of servers
partitioning-did-learns-list = recovers the list of servers
partitioning-did-holds-all = holds the request for { $key }
