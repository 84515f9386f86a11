# The texts of the playground. An explanation is a headline and one sentence with its reason.

## Ballots

paxos-says-nothing-proposed = Nothing has been proposed yet. Propose a value, and watch the proposer try to win over the acceptors.
    .concept = consensus
paxos-says-adopts = { $node } gives up { $wish } and proposes { $value }. { $acceptor } reported that it has accepted { $value }, so { $value } may already be chosen.
    .short = has to propose { $value }
    .concept = paxos
paxos-says-duel = The proposers keep interrupting each other, which is called a livelock. Each new ballot has made the acceptors refuse the one before it, so neither has finished yet.
    .concept = flp
paxos-says-defers = { $node } leaves the proposing to { $leader }. It regards { $leader } as the leader, so it starts no rival ballot.
    .concept = leader-election

## The choice

paxos-says-nothing-accepted = The choice is still open. No acceptor has accepted a value.
    .concept = consensus
paxos-says-partly-accepted = The latest accepted value is { $value }. Too few acceptors have accepted it in that ballot for it to be chosen.
    .concept = paxos
paxos-says-quorum-accepted = The value { $value } is chosen. { $nodes } accepted it in one ballot, and that is a quorum.
    .concept = consensus
paxos-says-chosen-unnoticed = The value { $value } is chosen, but nobody knows it yet. Enough acceptors have accepted it in the same ballot.
    .concept = consensus
paxos-says-chosen = The value { $value } is chosen. { $voters } of the { $acceptors } acceptors accepted it in ballot { $ballot }, and { $count ->
        [one] one is
       *[other] { $count } are
    } enough.
    .concept = consensus
paxos-says-quorums-overlap = The two quorums always overlap. A ballot needs promises from { $promises } and acceptance by { $votes } of { $all ->
        [one] one acceptor
       *[other] the { $all } acceptors
    }.
    .concept = quorum
paxos-says-quorums-may-miss = The two quorums need not overlap. With quorums of { $promises } and { $votes } among { $all } acceptors, a proposer may never hear of a chosen value.
    .concept = quorum
paxos-says-reports-are-ignored = A second value could be chosen. Proposers now ignore what the acceptors report.
    .concept = paxos

## Faults

paxos-says-blocked = { $node } cannot reach enough acceptors. It reaches { $count } of the { $all }, and each new ballot needs a quorum of { $enough }.
    .concept = quorum
paxos-says-enough-left = { $node } can still finish a ballot. It has lost contact with { $away }, but { $count } of the { $all } acceptors are enough.
    .concept = quorum
paxos-says-out-of-contact = { $node } has lost contact with { $away }. It reaches { $count } of the { $all } acceptors, and a ballot needs { $enough }.
    .concept = quorum
paxos-says-stays-chosen = The value { $value } stays chosen. Enough acceptors have accepted it, so it does no harm that { $node } has lost contact with { $away }.
    .concept = consensus
paxos-says-too-few = { $node } would not be able to finish a new ballot. It reaches { $count } of the { $all } acceptors, and needs { $enough }.
    .concept = quorum
paxos-says-proposer-stopped = { $nodes } { $nodes ->
        [one] has
       *[other] have
    } stopped. Replies to a stopped proposer do not arrive, but the acceptors still hold what they promised and accepted, so a proposer that reaches enough of them can carry on.
    .short = only proposes
    .concept = fault-tolerance
paxos-says-learner-stopped = The choice does not depend on { $nodes }. Learners do not accept values, and can ask for the result later.
    .concept = paxos

## Violations

paxos-says-two-values-by-ignoring = Two different values have been chosen. { $node } was told that { $told } had been accepted, but proposed { $value } anyway.
    .short = ignored the report of { $told }
    .concept = paxos
paxos-says-two-values-by-quorums = Two different values have been chosen. With quorums this small, a proposer can miss every acceptor that knows the first.
    .concept = quorum
paxos-says-two-values = Two different values have been chosen. Each was accepted by a quorum, so the nodes can disagree about the result.
    .concept = consensus
paxos-says-ignored-promise = { $node } ignored its promise. It accepted { $value } in ballot { $ballot }, although it had promised a higher ballot.
    .short = ignored its promise
    .concept = ballot
paxos-says-forgot-promise = { $node } forgot that it had promised ballot { $place }. That left it free to accept an older proposal.
    .short = forgot its promise
    .concept = crash-recovery
paxos-says-shared-ballot = Two values were proposed in ballot { $place }. The acceptors cannot tell which proposal should give way.
    .concept = ballot
paxos-says-contradicts-choice = A later ballot contradicts the chosen value. Paxos is safe only if every later ballot repeats that value.
    .concept = paxos
paxos-says-changes-vote = { $node } accepts { $value } in place of { $earlier }. Its earlier vote was in ballot { $before }, and this one is in ballot { $ballot }.
    .concept = paxos
paxos-says-property-is-violated = This run has violated the property “{ $property }”. It says: { $lost ->
        [0] { $rule }
       *[other] { $statement }
    }
    .concept = safety-liveness

## Requests in the journal

paxos-you-asked-propose = You asked { $node } to propose { $value }.

## Controls, buttons and goals

paxos-control-acceptors = Acceptors
paxos-control-phase1_quorum = Phase 1 quorum
paxos-control-phase2_quorum = Phase 2 quorum
paxos-control-ignore_accepted = Ignore reported values
paxos-control-shared = All roles on each node
paxos-control-retry_ms = Retry timeout
paxos-control-backoff_ms = Random backoff
paxos-control-leader_ms = Leader timeout

paxos-button-blue = Propose { $value } at { $node }
    .short = Propose { $value }
paxos-button-green = Propose { $value } at { $node }
    .short = Propose { $value }
paxos-button-amber = Propose { $value } at { $node }
    .short = Propose { $value }

paxos-goal-adopt = Make a proposer give up its own value
    .hint = Once blue is chosen, ask another proposer for a different value.
    .step-3 = Ask another proposer for a different value.
    .shows = Every majority includes an acceptor that accepted the chosen value, so every later ballot repeats it.
paxos-goal-block = Keep a ballot from finishing in time
    .hint = Crash two of the three acceptors, then ask a proposer that does not know the result. A proposer forgets it if you crash and restart it.
    .step-2 = Go on until two of the three acceptors are down.
    .step-3 = Ask a proposer that does not know the result.
    .shows = Without a majority, Paxos waits. It gives up progress rather than risk a second value.
paxos-goal-two-values = Get two different values chosen
    .hint = Let proposers ignore reported values, then ask for green after blue is chosen.
    .step-2 = Ask for green after blue is chosen.
    .shows = Agreement depends on later proposers both hearing of the chosen value and adopting it.

## What a new value of a control changes, and how to see it

paxos-changed-acceptors = { $overlap ->
        [0] With { $value } acceptors, quorums of { $phase1_quorum } and { $phase2_quorum } need not overlap. A proposer can miss a chosen value. Press “Deliver by hand”: get blue chosen, and let the next ballot hear only from the other acceptors.
       *[1] { $value ->
                [one] A single acceptor now decides alone
               *[other] With { $value } acceptors, a ballot needs { $phase1_quorum } of them to promise and { $phase2_quorum } to accept
            }. { $may_fail ->
                [0] So no acceptor may fail. Start again, crash one
                [one] So one acceptor may fail. Start again, crash one
               *[other] So { $may_fail } acceptors may fail. Start again, crash { $may_fail }
            }, and then propose a value.
    }
paxos-changed-phase1_quorum = A proposer now needs { $value ->
        [one] one promise
       *[other] { $value } promises
    } before it proposes. { $overlap ->
        [0] A value is chosen by { $phase2_quorum } of the { $acceptors } acceptors, so it can miss that value. Press “Deliver by hand”: get blue chosen, and let the next ballot hear only from the other acceptors.
       *[1] At least { $phase2_quorum } of the { $acceptors } acceptors { $phase2_quorum ->
                [one] holds
               *[other] hold
            } a chosen value, so it always hears of that value. { $may_fail ->
                [0] But no acceptor may fail: start again, crash one
                [one] One acceptor may fail: start again, crash one
               *[other] Up to { $may_fail } acceptors may fail: start again, crash { $may_fail }
            }, and propose.
    }
paxos-changed-phase2_quorum = A value is now chosen once { $value ->
        [one] one acceptor accepts
       *[other] { $value } acceptors accept
    } it. { $overlap ->
        [0] A later proposer hears from only { $phase1_quorum } of the { $acceptors }, so it can miss that value. Press “Deliver by hand”: get blue chosen, and let the next ballot hear only from the other acceptors.
       *[1] A later proposer hears from { $phase1_quorum } of the { $acceptors }, so it always learns of that value. { $may_fail ->
                [0] But no acceptor may fail: start again, crash one
                [one] One acceptor may fail: start again, crash one
               *[other] Up to { $may_fail } acceptors may fail: start again, crash { $may_fail }
            }, and propose.
    }
paxos-changed-ignore_accepted = { $value ->
        [0] Proposers adopt reported values again. If a promise reports an accepted value, the proposer gives up its own. Propose green after blue is chosen, and watch blue win again.
       *[1] Proposers now ignore the values that acceptors report. Each proposes its own, even if another is already chosen. Propose green after blue is chosen, and both will be chosen.
    }

## Decisions

paxos-decision-proposes = { $node } proposes { $value }. No promise reported an accepted value, so it is free to use its own.
    .short = free to choose
    .concept = paxos
paxos-decision-adopts = { $node } has to propose { $value }. An acceptor reported that it accepted { $value } in ballot { $accepted }, so { $value } may already be chosen.
    .short = has to propose { $value }
    .concept = paxos
paxos-decision-prepares = { $node } starts ballot { $ballot }. It asks every acceptor for a promise (Prepare).
    .concept = ballot
paxos-decision-ignores = { $node } ignores a report, and proposes { $value }. A promise has told it that { $told } was accepted in ballot { $accepted }.
    .short = ignored the report
    .concept = paxos
paxos-decision-is-beaten = { $node } abandons ballot { $ballot }, overtaken by ballot { $promised }. { $acceptor } has refused it, because it has promised the higher ballot.
    .concept = ballot
paxos-decision-lacks-promises = { $node } abandons ballot { $ballot } for lack of promises. Too few had arrived after { $waited }.
    .concept = quorum
paxos-decision-lacks-acceptances = { $node } abandons ballot { $ballot } for lack of acceptances. After { $waited }, it knew of too few acceptors that had accepted its value.
    .concept = quorum
paxos-decision-learns = { $node } learns that { $value } is chosen. It now knows that { $count } of { $acceptors } acceptors accepted it in ballot { $ballot }.
    .concept = consensus
paxos-decision-defers = { $node } forwards { $value } to its leader, { $leader }.
    .concept = leader-election
paxos-decision-takes-over = { $node } takes over from the silent { $leader }.
    .concept = leader-election
paxos-decision-forgets = { $node } forgets that it has promised ballot { $promised }.
    .concept = crash-recovery
paxos-decision-omits-report = { $node } does not report that it has accepted { $value }.
    .concept = paxos
paxos-decision-refuses-prepare = { $node } refuses to promise ballot { $ballot } to { $proposer }. It has already promised ballot { $promised }.
    .concept = ballot
paxos-decision-refuses-accept = { $node } refuses to accept { $value } in ballot { $ballot }. It has promised ballot { $promised }.
    .concept = ballot
