problem-chord-node = Node { $id }
problem-chord-statement =
    A Chord ring uses 6-bit identifiers, from 0 to 63. It has these { $count } nodes:

    { $ids }

    The ring is stable. Each node has a finger table with six entries, of which the first is its
    successor.

problem-chord-fingers-title = A Chord finger table
problem-chord-fingers-summary = Work out the finger table of a node in a Chord ring.
problem-chord-fingers-hint =
    First write down where each entry starts. The distance from the node begins at 1 and doubles
    each time, modulo 64. Then find the node that would be responsible for a key at that position.
problem-chord-fingers-question =
    What is the finger table of *node { $id }*? Give the node that each of the six entries points
    to, in order and including repeats.
problem-chord-fingers-rule =
    The fingers of node { $id } start 1, 2, 4, 8, 16 and 32 positions further round the ring.
    Modulo 64, that is at { $starts }. Each entry points to the first node at or after its start.
    .words = Add 1, 2, 4, 8, 16 and 32
problem-chord-fingers-entry = { $count ->
    [one] Entry { $entries } starts at { $starts }. Going clockwise, the first node at or after that
        is node { $finger }.
   *[other] Entries { $entries } start at { $starts }. Going clockwise, the first node at or after each
        of these is node { $finger }.
}
    .words = { $count ->
        [one] Entry { $entries }
       *[other] Entries { $entries }
    }
problem-chord-fingers-result =
    So the finger table of node { $id } is { $table }. A lookup uses the finger that comes closest
    before its key. For key { $key }, for example, that is node { $next }.
    .words = The fingers of node { $id }

problem-chord-lookup-title = The route of a Chord lookup
problem-chord-lookup-summary = Follow a lookup from finger to finger until it reaches the owner of the key.
problem-chord-lookup-hint =
    Write down the finger table of each node that the lookup reaches, because a node can use only
    its own fingers. No hop except the last may reach or pass the key.
problem-chord-lookup-statement =
    Lookups use only the finger tables. If the key lies between a node and its successor, the lookup
    goes to that successor and ends there. Otherwise it goes on to the finger that comes last before
    the key, going clockwise (towards higher identifiers, and from 63 back to 0).
problem-chord-lookup-question =
    Which route does a lookup for *key { $key }* take from *node { $id }*?
    Begin with node { $id }, and end with the node that is responsible for the key.
problem-chord-lookup-hop =
    The finger table of node { $id } is { $table }. Going clockwise, the last of these before key
    { $key } is node { $next }, so the lookup continues there.
    .words = The closest finger before { $key }
problem-chord-lookup-owner =
    Key { $key } lies between node { $id } and its successor, node { $next }, which is therefore
    responsible for it. The route is { $route }.
    .words = The successor has the key
