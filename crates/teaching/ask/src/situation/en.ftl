ask-table-servers = Servers
ask-table-acceptors = Acceptors
ask-table-proposers = Proposers
ask-table-acceptor = Acceptor { $number }
ask-table-proposer = Proposer { $letter }
ask-table-current-term = term
ask-table-voted-for = vote
ask-table-promised = promised
ask-table-ballot = accepted in
ask-table-value = value
ask-table-tried = last ballot
ask-table-wants = wants
ask-table-field = { $node }, { $field }
ask-table-entry = { $node }, entry { $index }
ask-table-append = Add an entry to { $node }
ask-table-remove = Remove { $node }
ask-table-add-server = Add a server
ask-table-add-acceptor = Add an acceptor
ask-table-add-proposer = Add a proposer
ask-table-no-such-cell = The table has no such cell.
ask-table-paste-raft = Paste logs
ask-table-paste-paxos = Paste a state
# The quoted examples are not translated.
ask-table-hint-raft = Write a line for each server with the terms of its entries, such as “S1: 1 1 2”, or
    paste a table. Add “term 4” or “vote S2” if you know them.
ask-table-hint-paxos = Write a line for each acceptor, such as “A1: promised 5.1, accepted 3.2 X”, or paste
    a table. A line such as “P1: wants Y” adds a request.

ask-example-majority = An entry that a majority has
ask-example-figure-6 = Figure 6 of the Raft paper
ask-example-figure-7 = Figure 7 of the Raft paper
ask-example-figure-8c = Figure 8 (c) of the Raft paper
ask-example-figure-8e = Figure 8 (e) of the Raft paper
ask-example-minority = Accepted by one of three
ask-example-chosen = Accepted by two of three
ask-example-different-ballots = A majority, but in different ballots
ask-example-dotted = Two values, in ballots 3.1 and 4.2
ask-example-parliament = Figure 1 of “The Part-Time Parliament”

ask-read-protocol = Questions about a situation exist for raft and paxos, but not for { $protocol }.
ask-read-acceptors = A situation needs 1 to { $max } acceptors, and 1 to { $max } proposers.
ask-read-quorums = Of { $count } acceptors, { $first } must promise and { $second } must accept, so the two quorums need not share an acceptor. These questions assume quorums that overlap.
ask-read-snapshot = A snapshot has replaced part of a log. These questions need the whole logs.
ask-read-membership = The members of this cluster change. These questions assume a fixed membership.

## How a situation was understood

ask-reading-raft = { $servers ->
    [1] This is read as Raft with a single server.
   *[other] This is read as Raft with { $servers } servers, so a majority is { $majority }.
}
    Each number in a log is the term of an entry.
ask-reading-paxos = This is read as Paxos with { $acceptors ->
    [1] one acceptor
   *[other] { $acceptors } acceptors
} and { $proposers ->
    [1] one proposer
   *[other] { $proposers } proposers
}. A majority is { $first }.
ask-reading-flexible = This is read as Paxos with { $acceptors } acceptors and { $proposers ->
    [1] one proposer
   *[other] { $proposers } proposers
}. The quorum is { $first } for promises, and { $second } for choosing a value.
ask-reading-all-up = All nodes are up and connected.
ask-reading-down = { $count ->
    [1] { $nodes } is down.
   *[other] { $nodes } are down.
}
ask-reading-cut-off = { $count ->
    [1] { $nodes } is cut off from the others.
   *[other] { $nodes } are cut off from the others.
}
ask-reading-last-entries = Where only the last entry of a log is given, the entries before it are made up.
ask-note-changed-rules = The run changes rules ({ $switches }), but the answer is about the original ones.
ask-note-lost-disk = The run has lost a disk or damaged a node, which the algorithm does not allow for. The
    answer takes the disks as they are now.
ask-note-cut-links = The run has cut single links, but the answer assumes that they work again.
ask-note-paused = A paused node counts as down.
ask-note-writing = Some writes to disk are still under way, and the answer assumes that they finish.
ask-note-later-faults = This is the start of the scenario. Its later faults are not taken into account.
