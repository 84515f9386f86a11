# The texts of the playground.

paxos-says-two-values-by-ignoring = Two different values have been chosen. { $node } was told that { $told } had already been accepted, but ignored the report and proposed { $value } in ballot { $ballot }.
    .short = Ignored the report of { $told }
    .concept = paxos
paxos-says-two-values-by-quorums = Two different values have been chosen. With quorums this small, a proposer can collect all its promises from acceptors that know nothing of the other value.
    .concept = quorum
paxos-says-forgot-promise = { $node } forgot that it had promised ballot { $place }. That left it free to accept an older proposal, although a proposer was relying on it to refuse.
    .short = Forgot its promise
    .concept = crash-recovery
paxos-says-shared-ballot = Two different values were proposed under the same ballot number, { $place }, so the acceptors cannot tell which proposal should give way.
    .concept = ballot
paxos-says-contradicts-choice = A later ballot has proposed a different value from the one that an earlier ballot chose. Paxos is safe only if every later ballot repeats the chosen value.
    .concept = paxos
paxos-says-knows-already = { $node } already knew that { $value } is chosen, so it answered the client without starting a ballot. It would forget the result only in a crash.
    .short = Already decided: { $value }
    .concept = consensus
paxos-says-not-a-proposer = { $node } cannot start a ballot, because it is not a proposer. It referred the client to { $proposer }.
    .short = Not a proposer
    .concept = paxos
paxos-says-adopted = { $node } wanted { $wish }, but an acceptor reported that it had accepted { $value } in ballot { $accepted }. So { $node } had to propose { $value } instead, and that is what its client was told.
    .short = Wanted { $wish }, got { $value }
    .concept = paxos
paxos-says-duel = The proposers are interrupting each other: each new ballot makes the acceptors refuse the one before it. A ballot succeeds only if its rivals wait long enough.
    .concept = flp
paxos-says-defers = { $node } regards { $leader } as the leader, so it leaves the proposing to it instead of starting a rival ballot.
    .concept = leader-election
paxos-says-preempted = { $acceptor } refused ballot { $ballot }, because it had promised the higher ballot { $promised }. { $node } is waiting for a random time before it tries again.
    .short = Overtaken by ballot { $promised }
    .concept = ballot
paxos-says-blocked = { $node } is trying to finish a ballot, but it has lost contact with { $away }. It reaches { $count ->
        [0] no acceptor
        [one] only one acceptor
       *[other] only { $count } acceptors
    }, and each new attempt needs { $enough }.
    .short = Reaches { $count }, needs { $enough }
    .concept = quorum
paxos-says-prepares = { $node } is asking the acceptors to refuse all ballots below { $ballot }, and to report what they have accepted. It needs { $enough ->
        [one] one promise
       *[other] { $enough } promises
    } before it may propose a value.
    .short = Phase 1: collecting promises
    .concept = ballot
paxos-says-proposes = { $node } has enough promises, and none of them reported a value, so it is free to propose { $value }. That value is chosen once { $enough ->
        [one] one acceptor accepts
       *[other] { $enough } acceptors accept
    } it.
    .short = Phase 2: collecting votes
    .concept = paxos
paxos-says-adopts = A promise told { $node } that { $value } was accepted in ballot { $accepted }. That value may already be chosen, so { $node } has to propose it too, whatever its client wants.
    .short = Has to propose { $value }
    .concept = paxos
paxos-says-ignores = A promise told { $node } that { $told } was accepted in ballot { $accepted }, but it pays no attention and proposes its client's value, { $value }.
    .short = Ignores the report
    .concept = paxos
paxos-says-acceptor-restarted = { $node } has restarted. An acceptor keeps its promise and its vote on disk, so it is bound by them exactly as it was before the crash.
    .short = Its disk survived
    .concept = crash-recovery
paxos-says-proposer-restarted = { $node } has restarted. A proposer keeps only its last ballot number on disk, so the crash erased anything that it had wanted or learned.
    .short = Lost its memory
    .concept = crash-recovery
paxos-says-proposer-stopped = With { $nodes } out of action, no vote is lost, because the votes are kept by the acceptors. Any proposer that reaches a quorum can carry on from there.
    .short = The acceptors keep the votes
    .concept = fault-tolerance
paxos-says-learner-stopped = Having { $nodes } out of action does not affect the choice, because learners do not vote. They can ask for the result later.
    .concept = paxos
paxos-says-enough-left = { $node } has lost contact with { $away }, but still reaches { $count } of the { $all } acceptors. A ballot needs only { $enough }, so it can still succeed.
    .short = { $count } of { $all } are still enough
    .concept = quorum
paxos-says-too-few = { $node } has lost contact with { $away }, so it reaches { $count ->
        [0] no acceptor
        [one] only one acceptor
       *[other] only { $count } acceptors
    }. A ballot needs { $enough }, so it could not finish a new one.
    .short = Reaches { $count }, needs { $enough }
    .concept = quorum
paxos-says-chosen = The value { $value } was chosen when { $count ->
        [one] one acceptor
       *[other] { $count } of the { $acceptors } acceptors
    } had accepted it in ballot { $ballot }. Acceptors store their votes on disk, so a crash or a cut does not undo them.
    .concept = consensus
paxos-says-chosen-unnoticed = A quorum has accepted { $value } in the same ballot, so that value is chosen, although no node has learned this yet.
    .concept = consensus
paxos-says-partly-accepted = The latest vote is for { $value }, but too few acceptors have accepted it in that ballot to form a quorum.
    .concept = paxos
paxos-says-nothing-accepted = No acceptor holds a vote, so the choice of a value is still open.
    .concept = consensus
paxos-says-quorums-overlap = A ballot needs promises from { $promises } and votes from { $votes } of { $all ->
        [one] one acceptor
       *[other] the { $all } acceptors
    }. Two such groups always overlap, which is how a later proposer hears of a chosen value.
    .concept = quorum
paxos-says-quorums-may-miss = A ballot needs promises from only { $promises } and votes from { $votes } of the { $all } acceptors. Two such groups need not overlap, so a later proposer may never hear of a chosen value.
    .concept = quorum
paxos-says-reports-are-ignored = Proposers now ignore what the acceptors report, so nothing keeps a later ballot from choosing a second value.
    .concept = paxos
paxos-says-unaware = { $node } does not know the result. See what happens when you ask it for a different value.
    .concept = paxos

paxos-control-acceptors = Acceptors
paxos-control-phase1_quorum = Promises needed (phase 1)
paxos-control-phase2_quorum = Votes needed (phase 2)
paxos-control-ignore_accepted = Proposers ignore reported votes

paxos-button-blue = Ask { $node } for { $value }
paxos-button-green = Ask { $node } for { $value }
paxos-button-amber = Ask { $node } for { $value }

paxos-goal-adopt = Make a proposer give up its own value
    .hint = Once blue is chosen, ask another proposer for a different value.
    .shows = Every quorum of promises includes an acceptor that voted for the chosen value, so every later ballot repeats it.
paxos-goal-block = Keep a ballot from finishing in time
    .hint = Crash two of the three acceptors, then ask a proposer that does not know the result. A proposer forgets it if you crash and restart it.
    .shows = Without a quorum, Paxos waits. It gives up progress rather than risk a second value.
paxos-goal-two-values = Get two different values chosen
    .hint = Let proposers ignore reported votes, then ask for green after blue is chosen.
    .shows = Agreement depends on later proposers both hearing of the chosen value and adopting it.
