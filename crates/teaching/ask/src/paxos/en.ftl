## Which values can still be chosen?

ask-paxos-values-none = No value has been accepted or requested yet.
ask-paxos-values-one = Only { $value } can be chosen.
ask-paxos-values-one-or-new = { $value } can still be chosen, and so can any new value that a client requests.
ask-paxos-values-two = Either { $one } or { $other } can still be chosen.
ask-paxos-values-several = Any of these values can still be chosen: { $values }.
ask-paxos-values-not = The value { $value } can no longer be chosen.
ask-paxos-values-without = { $answer } That holds as long as { $away } cannot be reached.
ask-paxos-values-stuck = No value can be chosen as long as { $away } cannot be reached.
ask-paxos-once-back = Once all nodes are up and connected again, these values can be chosen: { $values }.
ask-paxos-values-undecided = Undecided. No run could be played from this situation.
ask-paxos-values-title = How { $value } gets chosen
ask-paxos-values-task = Get { $value } chosen. Send a request to a proposer, and decide which messages arrive.
ask-paxos-values-assumptions = This assumes a fixed set of acceptors, correct rules and no lost disks.
    The nodes start from these disks, with no older message under way.
ask-paxos-remarks = Can its value be chosen?
ask-paxos-remark-yes = { $value }: yes
ask-paxos-remark-no = { $value }: no
ask-paxos-remark-undecided = { $value }: undecided
ask-paxos-chosen = The value { $value } is already chosen, because { $acceptors } accepted it in ballot { $ballot }.
    Every later proposer needs a promise from at least one of them, and so has to adopt it.
ask-paxos-outvoted = No new ballot can propose { $values }. Among any { $enough } of the acceptors, the value with the
    highest ballot is a different one, and the proposer has to adopt that one.
ask-paxos-not-final = These disks do not show that a value is chosen: enough acceptors must accept it in the
    same ballot. If messages of an older ballot are still under way, other values may be possible too.
ask-paxos-no-guarantee = No correct run leads to this state, so Paxos does not guarantee a single value from here.
ask-paxos-free = Enough acceptors for phase 1 have accepted nothing. A proposer that hears only from them
    can propose any value that a client requests.

## Can this state occur?

ask-paxos-possible-yes = Yes. This state can occur.
ask-paxos-possible-no = No. This state cannot occur.
ask-paxos-possible-undecided = Undecided. No run was found that leads to this state, but there may be one.
ask-paxos-possible-title = How this state comes about
ask-paxos-possible-task = Send requests and decide which messages arrive, until { $votes }.
ask-paxos-vote = { $acceptor } has accepted { $value } in ballot { $ballot }
ask-paxos-possible-assumptions = This assumes a fixed set of acceptors, correct rules and no lost disks.
    Clients may have requested any value.
ask-paxos-above-promise = { $acceptor } has accepted a value in ballot { $ballot }, but its promise is only
    { $promised }. Accepting a value also raises the promise to that ballot.
ask-paxos-two-values = Both { $value } and { $other } were accepted in ballot { $ballot }. A ballot belongs to
    one proposer, which proposes only one value in it.
ask-paxos-too-few-promises = A value was accepted in ballot { $ballot }, so { $enough } acceptors must have
    promised that ballot. Promises never go down, and only { $acceptors } got that far.
ask-paxos-against-choice = The value { $value } was chosen when { $acceptors } accepted it in ballot { $ballot }.
    Every later ballot proposes the chosen value, so { $acceptor } cannot have accepted { $other } in
    ballot { $later }.
ask-paxos-foreign-ballot = { $proposer } cannot have started ballot { $ballot }. The proposers share out the
    ballot numbers in turn, and this one belongs to { $owner }.
ask-paxos-never-started = An acceptor has seen ballot { $ballot }, but that ballot belongs to { $owner }, which
    has not started it yet.
ask-paxos-must-adopt = Ballot { $ballot } cannot have proposed { $value }. Every group that can have promised
    it reports another value, which the proposer has to adopt. A complete search found no overwritten
    values that would change this.
ask-paxos-exhausted = A complete search tried every group of acceptors for every ballot, including ballots whose values
    were overwritten. In each case, some proposer would have had to adopt another value.
ask-paxos-too-large = The search stopped after { $max } sequences of ballots.
ask-paxos-not-played = The search found a sequence of ballots, but the simulator could not play it.

## The steps of a run

ask-paxos-step-skips = { $proposer } is cut off for a while, so its lower ballots reach nobody.
ask-paxos-step-restarts = { $proposer } restarts, and forgets which value its client wanted.
ask-paxos-step-unheard = { $proposer } starts ballot { $ballot }, but its Prepare messages are lost.
ask-paxos-step-prepares = { $proposer } starts ballot { $ballot }, which is promised by { $acceptors }.
ask-paxos-step-proposes = { $proposer } hears of no accepted value from { $quorum }, so it proposes its own value, { $value }.
    It is accepted by { $acceptors }.
ask-paxos-step-adopts = The latest value reported by { $quorum } is { $value }, accepted in ballot { $reported }, so
    { $proposer } has to propose { $value }. It is accepted by { $acceptors }.
ask-paxos-step-chosen = Enough acceptors have accepted { $value } in the same ballot, so it is chosen.
ask-paxos-whole-numbers = The simulator counts ballots in whole numbers, so its pictures show { $dotted } as { $number }.
