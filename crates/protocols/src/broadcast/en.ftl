# The texts of the protocol. A key is the protocol, the kind of thing, and its id.
broadcast-title = Broadcast trees
broadcast-about = Each node knows only a few others. Together they form a tree that carries a broadcast to all nodes, with almost no duplicates.

broadcast-class-node = node
broadcast-role-outside = no neighbours
    .meaning = It has not joined yet, or has lost all its neighbours.
broadcast-role-member = member
    .meaning = It has neighbours, but has received no broadcast since it started.
broadcast-role-source = source
    .meaning = The last broadcast that it delivered was its own.
broadcast-role-informed = informed
    .meaning = The last broadcast that it delivered came from another node.
broadcast-strip = delivered broadcasts
    .meaning = The last ones, each with the node that started it.
broadcast-mark-misses = misses a broadcast that { $about } has

broadcast-message-join = JOIN
    .meaning = A node without neighbours asks another one to be its first neighbour.
    .short = May I join?
broadcast-message-forward-join = FORWARDJOIN
    .meaning = It takes a random walk from node to node, to find one more neighbour for a new node.
    .short = { $new } is new
broadcast-message-neighbour = NEIGHBOR
    .meaning = A node asks another one for a link, over which they will pass on broadcasts.
    .short = Link up?
broadcast-message-accept = acceptance
    .article = an
    .meaning = It replies to JOIN or NEIGHBOR that the two nodes are neighbours now.
    .short = Accepted
broadcast-message-refuse = NEIGHBOR reply (refused)
    .article = a
    .meaning = It replies that the sender has no space for another neighbour.
    .short = No, full
broadcast-message-disconnect = DISCONNECT
    .meaning = The sender ends the link: the two nodes are no longer neighbours.
    .short = I drop you
broadcast-message-alive = heartbeat
    .article = a
    .meaning = A node shows a neighbour that it is still running.
    .short = ♥
broadcast-message-shuffle = SHUFFLE
    .meaning = A node lists some of the nodes that it knows, and asks for others in return.
    .short = shuffle
broadcast-message-shuffle-reply = SHUFFLEREPLY
    .meaning = It answers a SHUFFLE with some of the nodes that the sender knows.
    .short = shuffle
broadcast-message-gossip = GOSSIP
    .meaning = It carries the broadcast itself to a neighbour.
    .short = Message { $number }
broadcast-message-i-have = IHAVE
    .meaning = It only announces a broadcast, which the receiver can then ask for.
    .short = I have { $number }
broadcast-message-prune = PRUNE
    .meaning = It replies to a duplicate: from now on, broadcasts are only announced over this link.
broadcast-message-graft = GRAFT
    .meaning = It asks for an announced broadcast that has not arrived, and for later ones in full.
    .short = Send me { $number }
broadcast-timer-join = join
    .meaning = If it runs out before the node has a neighbour, the node sends JOIN.
broadcast-timer-tick = heartbeat
    .meaning = When it runs out, the node sends heartbeats and removes silent neighbours.
broadcast-timer-shuffle = shuffle
    .meaning = When it runs out, the node and another one tell each other of nodes they know.
broadcast-timer-missing = graft
    .meaning = If it runs out before an announced broadcast arrives, the node asks for it.

broadcast-word-eager = eager
broadcast-word-lazy = lazy

broadcast-field-number = broadcasts started
broadcast-field-link = link
broadcast-field-passive = passive view
broadcast-field-neighbours = neighbours in the active view
broadcast-field-delivered = broadcasts delivered
broadcast-field-duplicates = duplicates received
broadcast-field-missing = broadcasts announced and missing
broadcast-field-new = new node
broadcast-field-ttl = steps left
broadcast-field-origin = origin
broadcast-field-nodes = nodes named

broadcast-note-joins = { $node } has no neighbours, so it sends JOIN to { $contact }.
broadcast-note-links = { $node } adds { $peer } to its active view. The new link is eager: broadcasts are sent over it at once, in full.
broadcast-note-drops = The active view of { $node } is full. To add { $peer }, { $node } moves { $dropped } to its passive view.
broadcast-note-gives-up = { $node } has received no heartbeat from { $peer } for more than { $waited }, so it removes { $peer } from its active view.
broadcast-note-seeks = { $node } has space in its active view. It picks { $peer } from its passive view and sends it NEIGHBOR.
broadcast-note-begins = { $node } starts its broadcast { $number }.
broadcast-note-delivers = { $node } receives broadcast { $number } of { $origin } from { $from }, and delivers it. The link to { $from } is eager.
broadcast-note-prunes = { $node } already has this broadcast, so it makes its link to { $peer } lazy and tells { $peer } to do the same (PRUNE).
broadcast-note-grafts = { $peer } has announced a broadcast (IHAVE) that { $node } has not received. { $node } makes its link to { $peer } eager and asks for the broadcast (GRAFT).
broadcast-note-delivers-again = { $node } delivers the same broadcast again. The rule is broken on purpose.
broadcast-note-refuses = The active view of { $node } is full, so { $node } refuses { $peer }.
broadcast-note-is-no-neighbour = { $peer } is not in the active view of { $node }, so { $node } tells { $peer } that they have no link.
broadcast-note-is-disconnected = { $peer } has ended the link. { $node } moves { $peer } to its passive view.
broadcast-note-ends-walk = A random walk for { $new } ends at { $node }, which asks { $new } to be its neighbour.
broadcast-note-is-pruned = { $peer } already had this broadcast, so { $node } makes its link to { $peer } lazy.
broadcast-note-is-grafted = { $peer } asks for a broadcast that it is missing. { $node } makes its link to { $peer } eager.

broadcast-request-broadcast = { $client } asks { $node } to broadcast a message.
    .short = broadcast

broadcast-answer-sent = the broadcast has started
    .short = started

broadcast-property-views-disjoint = Views are disjoint
broadcast-property-views-disjoint-says = No node appears in both views of another node, twice in the same view, or in its own views.
broadcast-property-delivered-once = Delivered once
broadcast-property-delivered-once-says = A node delivers a broadcast only once, as long as it does not crash.
broadcast-property-delivered-was-sent = Only what was sent
broadcast-property-delivered-was-sent-says = A node delivers only broadcasts that their origin has started.

broadcast-knob-nodes = nodes
broadcast-knob-active = size of the active view
    .premise = each node wants { $value } neighbours
broadcast-knob-passive = size of the passive view
broadcast-knob-walk = steps of a random walk (ARWL)
broadcast-knob-remember = steps left when a new node is put into a passive view (PRWL)
broadcast-knob-join_ms = longest wait before joining
broadcast-knob-alive_ms = heartbeat interval
broadcast-knob-patience_ms = silence after which a neighbour is removed
broadcast-knob-shuffle_ms = time between shuffles
broadcast-knob-missing_ms = time from IHAVE to GRAFT
    .premise = a node asks for what is missing after { $value }
broadcast-knob-overlap = keep neighbours in the passive view
    .premise = a neighbour stays a spare too
broadcast-knob-deliver_again = deliver duplicates
    .premise = duplicates are delivered too

## The picture

broadcast-picture-focus = Graph
broadcast-picture-focus-overview = Overview
broadcast-picture-focus-tree = Eager and lazy links
broadcast-picture-focus-copies = Copies of each message
broadcast-picture-focus-deliveries = Deliveries at each node
broadcast-picture-focus-views = Neighbours and spares
broadcast-picture-trace = eager link
broadcast-picture-trace-in-deliveries = link
broadcast-picture-trace-in-views = neighbours
broadcast-picture-weak-trace = lazy link
broadcast-picture-weak-trace-in-views = dead link
broadcast-picture-spare = spare
broadcast-picture-no-broadcast = No broadcast yet
broadcast-picture-copies = Message { $number } of { $origin }: { $useful } useful, { $duplicates ->
    [one] 1 duplicate
   *[other] { $duplicates } duplicates
}
broadcast-picture-ways = Shortest ways from { $origin }
broadcast-picture-tree = The tree from { $origin } (filled: has it)
broadcast-picture-down = { $node } down
broadcast-picture-received = got { $count }×
broadcast-picture-hops = { $count ->
    [0] source
    [one] 1 hop
   *[other] { $count } hops
}
broadcast-picture-one-sided = being set up
broadcast-picture-has-dead-links = has dead links
broadcast-picture-node = node
broadcast-picture-has-message = has the message
broadcast-picture-lacks-message = lacks it
broadcast-picture-announced = knows that it lacks it
broadcast-picture-repeated = delivered it again
broadcast-picture-cost = Copies that have arrived
broadcast-picture-message = message { $number } of { $origin }
broadcast-picture-copy-count = { $count ->
    [one] 1 copy
   *[other] { $count } copies
}
broadcast-picture-one-each = one for each node
broadcast-picture-deliveries = How often each has delivered it
broadcast-picture-times = { $count }×
broadcast-picture-once = once
broadcast-picture-alone = alone
broadcast-picture-too-few = wants more neighbours
broadcast-picture-enough = has { $count } neighbours
broadcast-picture-neighbour = neighbour
broadcast-picture-centre = whose links are drawn
broadcast-picture-unknown = on neither list
broadcast-picture-both = both at once
broadcast-picture-has-crashed = has crashed
broadcast-picture-known = Whom they know
broadcast-picture-new-link = new
broadcast-picture-active = neighbours
broadcast-picture-spares = spares

# The graph
broadcast-picture-counted = { $count } of { $whole } { $count ->
    [one] has
   *[other] have
} the message
broadcast-picture-delivered = messages so far
broadcast-picture-pruned = duplicate
broadcast-picture-grafted = made eager
broadcast-picture-silent = no heartbeat
broadcast-picture-routine = upkeep
