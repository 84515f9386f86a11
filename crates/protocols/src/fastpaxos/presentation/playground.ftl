# The texts of the playground.

fastpaxos-says-forgot-promise = { $node } forgot a promise. That left it free to vote in an older round, although a coordinator was relying on it to refuse.
    .short = Forgot its promise
    .concept = crash-recovery
fastpaxos-says-shared-round = Two different proposals were made under the same round number, so the acceptors cannot tell which of them should give way.
    .concept = ballot
fastpaxos-says-quorums-too-small = A fast quorum of { $fast } is too small: the votes of a majority left two values that might each have been chosen, so a coordinator could only guess.
    .concept = fast-paxos
fastpaxos-says-contradicts-choice = A later round did not stick to the value that an earlier round chose. The protocol is safe only if every later round repeats that value.
    .concept = fast-paxos
fastpaxos-says-restarted = { $node } has restarted, and the crash erased any value that it had wanted or learned. No vote was lost, because the acceptors keep the votes.
    .short = Lost its memory
    .concept = crash-recovery
fastpaxos-says-acceptor-restarted = { $node } has restarted with any vote that it had on disk. The permission to vote in a fast round is kept only in memory, so it does not survive a crash.
    .short = Its disk survived
    .concept = crash-recovery
fastpaxos-says-coordinator-stopped = With { $nodes } out of action, a fast round that is already open can still choose a value. But it takes a coordinator to open a round or to resolve a collision.
    .short = Cannot resolve a collision
    .concept = fast-paxos
fastpaxos-says-proposer-stopped = With { $nodes } out of action, clients have to ask another proposer. Proposers do not vote, so the quorums are not affected.
    .short = Cannot serve clients
    .concept = fault-tolerance
fastpaxos-says-learner-stopped = Having { $nodes } out of action does not affect the choice, because learners do not vote. They can ask for the result later.
    .short = Not needed for a quorum
    .concept = fast-paxos
fastpaxos-says-still-fast = { $node } has lost contact with { $away }, but still reaches { $count } of the { $all } acceptors. That is enough even for a fast round, which needs { $fast }.
    .short = { $count } of { $all } are still enough
    .concept = quorum
fastpaxos-says-only-classic = Without { $away }, { $node } reaches { $count } of the { $all } acceptors. That is too few for a fast round, which needs { $fast }, but enough for a slower classic round, which needs { $classic }.
    .short = Too few for a fast round
    .concept = quorum
fastpaxos-says-too-few = { $node } is in contact with { $count ->
        [0] no acceptor
        [one] only one acceptor
       *[other] only { $count } acceptors
    }. That is too few to choose a value, which takes { $fast } in a fast round and { $classic } in a classic one.
    .short = Reaches only { $count } of { $all }
    .concept = quorum
fastpaxos-says-coordinator-cut-off = { $node } is in contact with { $count ->
        [0] no acceptor
        [one] only one acceptor
       *[other] only { $count } acceptors
    }, and needs { $classic } to finish a new round. A fast round that is already open does not depend on it.
    .short = Reaches only { $count } of { $all }
    .concept = quorum
fastpaxos-says-learner-cut-off = { $node } is in contact with { $count ->
        [0] no acceptor
        [one] only one acceptor
       *[other] only { $count } acceptors
    }, so a value could be chosen without this learner finding out. Learners do not vote, so it is not needed for a quorum.
    .short = Reaches only { $count } of { $all }
    .concept = partition
fastpaxos-says-knows-already = { $node } already knew that { $value } is chosen, and told the client at once. Only one value is chosen in a run, so go back in time to try something else.
    .short = Already decided: { $value }
    .concept = consensus
fastpaxos-says-chosen-fast = The value { $value } was chosen in fast round { $round }, because it got { $count } of { $acceptors } votes there, which is a fast quorum.
    .concept = fast-paxos
fastpaxos-says-chosen-classic = No node had seen a fast round succeed, so a coordinator proposed { $value } in classic round { $round }. There a majority, { $count } of { $acceptors }, was enough to choose it.
    .concept = fast-paxos
fastpaxos-says-chosen-after-collision = The votes of the fast round were split, so no value got the { $fast } that it needed. The coordinator then got { $value } chosen in classic round { $round }, at the cost of an extra round trip.
    .concept = fast-paxos
fastpaxos-says-sends = { $node } has sent { $value } straight to the acceptors, which saves the detour through a coordinator. To win a fast round, it must be the first value to reach { $fast } of them.
    .short = Straight to the acceptors
    .concept = fast-paxos
fastpaxos-says-prepares-fast = { $node } is collecting promises for a fast round in advance, so that clients will not have to wait for this phase later.
    .short = Preparing a fast round
    .concept = fast-paxos
fastpaxos-says-prepares-classic = { $node } has not seen any value win, so it has started a classic round. That takes longer than a fast one, but needs only a majority of the acceptors.
    .short = Falls back to a classic round
    .concept = fast-paxos
fastpaxos-says-open = { $node } has opened a fast round: an acceptor that knows this votes for the first value that a proposer sends it. Ask a proposer for a value.
    .short = Any value may be accepted
    .concept = fast-paxos
fastpaxos-says-preempted = An acceptor has refused round { $round } because it promised a higher one, so { $node } is waiting before it tries again.
    .concept = ballot
fastpaxos-says-collision = The acceptors voted for different values, so none can get { $fast } votes. { $node } is resolving this collision by proposing { $value } in classic round { $round }.
    .short = Resolving a collision
    .concept = fast-paxos
fastpaxos-says-proposes = { $node } has enough promises for round { $round } and is proposing { $value }, which needs { $enough ->
        [one] one vote
       *[other] { $enough } votes
    } there.
    .concept = fast-paxos
fastpaxos-says-quorums = With { $all ->
        [one] one acceptor
       *[other] { $all } acceptors
    }, a fast round needs { $fast ->
        [one] one vote
       *[other] { $fast } votes for the same value
    }, and a classic round needs { $classic }.
    .concept = quorum

fastpaxos-control-acceptors = Acceptors
fastpaxos-control-bare_fast_quorum = A majority wins a fast round

fastpaxos-button-blue = Ask { $node } for { $value }
fastpaxos-button-green = Ask { $node } for { $value }

fastpaxos-goal-fast = Get a value chosen in a fast round
    .hint = Wait until the round is open, then ask one proposer for a value.
    .shows = Without a rival, a value is learned after two message delays, because it skips the coordinator.
fastpaxos-goal-collision = Make two values collide
    .hint = Go back to before any proposal, pause the run, and press both buttons. If one value still wins, try again at another moment.
    .shows = Acceptors can receive values in different orders. Sorting that out costs more time than the fast round would have saved.
fastpaxos-goal-fall-back = Get a value chosen after the fast round times out
    .hint = Before any proposal, crash two of the five acceptors. Then ask for a value.
    .shows = A fast quorum is larger than a majority, so the fast path tolerates fewer crashes than the classic one.
