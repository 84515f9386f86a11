problem-paxos-value-title = The value that Paxos proposes
problem-paxos-value-summary = Work out which value a proposer must propose once it has its promises.
problem-paxos-value-hint =
    The proposer knows only what the promises tell it, so ignore the acceptors that are down. Has
    any of the others accepted a value? If several have, compare their ballots instead of counting
    them.
problem-paxos-value-statement =
    Five acceptors run Paxos, and several ballots have already been tried.
    A client now asks a proposer for the value *{ $wish }*, so the proposer starts ballot { $ballot }.
    It receives promises from *Acceptors { $promising }*. The other two are down.
problem-paxos-value-question = Which value does the proposer propose in ballot { $ballot }?
problem-paxos-value-caption = What each acceptor accepted last
problem-paxos-value-acceptor = Acceptor { $number }
problem-paxos-value-value = Value
problem-paxos-value-ballot = In ballot
problem-paxos-value-vote = { $value } from ballot { $ballot }
problem-paxos-value-prepare =
    The proposer would like { $wish }, but an earlier ballot may already have chosen another value.
    To find out, it sends Prepare for ballot { $ballot }.
    .words = What have you accepted so far?
problem-paxos-value-promise = { $count ->
    [0] Three of the five acceptors promise, which is a majority. None of them has accepted a value.
   *[other] Three of the five acceptors promise, which is a majority. They report { $reports }.
        The proposer learns nothing about the two that are down.
}
    .words = Only these three promises count
problem-paxos-value-accept = { $count ->
    [0] None of the three promises reports a value, so no earlier ballot can have chosen one.
        The proposer is free to propose its client’s value, { $value }.
   *[other] The highest ballot that the three promises report is { $highest }, with the value { $value }.
        If any value has already been chosen, it is this one.
        So the proposer must propose { $value } instead of { $wish }.
}
    .words = The proposal is { $value }
