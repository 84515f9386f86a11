# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

paxos-line-on-request = **when** a client asks me to propose a value:
paxos-line-redirect = **if** I am not a proposer: name one
paxos-line-answer = **else if** I know the chosen value: answer with it
paxos-line-keep-value = **else if** I already have a value: let the client wait
paxos-line-take-value = **else** make it my own value, and start a ballot

paxos-line-start-ballot = **to** start a ballot:
paxos-line-number = n = a higher number that no other proposer uses
paxos-line-prepare = save n, and send Prepare(n) to the acceptors

paxos-line-on-prepare = **when** Prepare(n) arrives:
paxos-line-refuse-prepare = **if** I have promised a higher ballot: refuse
paxos-line-promise = **else** save n as my promise, and reply Promise(n)
paxos-line-report = with the last value that I accepted, and its ballot

paxos-line-on-promises = **when** enough acceptors have promised ballot n:
paxos-line-if-reported = **if** any of them has accepted a value:
paxos-line-adopt = v = the one with the highest ballot
paxos-line-own-value = **else** v = my own value
paxos-line-propose = send Accept(n, v) to the acceptors

paxos-line-on-accept = **when** Accept(n, v) arrives:
paxos-line-refuse-accept = **if** I have promised a higher ballot: refuse
paxos-line-accept = **else** promise n, accept v, and save both
paxos-line-announce = send Accepted(n, v) to the proposer and the learners

paxos-line-learning = **until** I know the chosen value:
paxos-line-learn = **if** enough acceptors have accepted v in one ballot: v is chosen
paxos-line-tell = as a learner, tell the proposers
paxos-line-believe = **if** I am told that v is chosen: remember v
paxos-line-ask = as a learner, ask the acceptors for what I may have missed

paxos-line-in-ballot = **while** my ballot is under way:
paxos-line-abandon = **if** an acceptor refuses: abandon the ballot
paxos-line-back-off = wait for a random time, and start a new one
paxos-line-retry = **if** too few acceptors reply in time: start a new ballot

paxos-line-on-restart = **when** I restart, read from my disk:
paxos-line-recover-ballot = the last ballot that I started
paxos-line-recover-promise = the ballot that I promised
paxos-line-recover-value = the last value that I accepted

## Other wordings of lines. They must not hint at whether the change is safe.

paxos-wording-id_before_round = n = my id in the high digits, and a higher round in the low digits
paxos-wording-share_ballots = n = the highest number that I have seen, plus one
paxos-wording-promise_only_higher = **if** I have promised this ballot or a higher one: refuse
paxos-wording-omit_report = without the value that I accepted
paxos-wording-half_promise = **when** two of four acceptors have promised ballot n (three must accept it):
paxos-wording-half_both = **when** two of four acceptors have promised ballot n (two must accept it):
paxos-wording-count_old_promises = **when** enough acceptors have promised ballot n or an earlier ballot of mine:
paxos-wording-adopt_last = v = the one that was reported last
paxos-wording-adopt_any = v = any of these values, such as the first to arrive
paxos-wording-ignore_accepted = v = my own value all the same
paxos-wording-accept_only_promised = **unless** n is exactly the ballot that I have promised: refuse
paxos-wording-accept_only_higher = **if** I have promised this ballot or a higher one: refuse
paxos-wording-accept_always = **if** I have promised a higher ballot: go on as if I had not
paxos-wording-accept_keeps_promise = **else** accept v and save it, but leave my promise as it is
paxos-wording-half_accept = **if** two of four acceptors have accepted v in one ballot (three must promise it): v is chosen
paxos-wording-ignore_refusals = **if** an acceptor refuses: carry on until my time is up, and only then
paxos-wording-restart_ballots = nothing about my own ballots: I begin with my first one again
paxos-wording-forget_promise = nothing about my promise
paxos-wording-restore_one_ballot = the last value that I accepted, with my promise as its ballot

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

paxos-did-refers = redirects the client
    .here = { $proposer } is a proposer
paxos-did-knows-already = answers { $value }
    .here = { $value } is chosen
paxos-did-has-a-wish = keeps { $wish }
    .here = { $wish } came before { $value }
paxos-did-prepares = starts ballot { $ballot }
    .here = n = { $ballot }
paxos-did-refuses-prepare = refuses ballot { $ballot }
    .here = n = { $ballot }, but ballot { $promised } is promised
paxos-did-promises = promises ballot { $ballot }
    .here = n = { $ballot }, with no value to report
paxos-did-promises-and-reports = reports { $value }
    .here = { $value }, from ballot { $accepted }
paxos-did-omits-report = promises ballot { $ballot }
    .here = does not report { $value }
paxos-did-adopts = adopts { $value }
    .here = { $value }, from ballot { $accepted }
paxos-did-ignores = ignores { $told }
    .here = proposes { $value }, although { $told } was reported
paxos-did-proposes = proposes { $value }
    .here = { $value }, in ballot { $ballot }
paxos-did-refuses-accept = refuses { $value }
    .here = n = { $ballot }, but ballot { $promised } is promised
paxos-did-accepts = accepts { $value }
    .here = { $value }, in ballot { $ballot }
paxos-did-learns = learns { $value }
    .here = { $count } of { $acceptors } accepted { $value } in ballot { $ballot }
paxos-did-is-told = learns { $value }
    .here = { $value }, from { $learner }
paxos-did-asks = asks the acceptors
paxos-did-is-beaten = abandons ballot { $ballot }
    .here = { $acceptor } has promised ballot { $promised }
paxos-did-backs-off = waits { $wait }
    .here = waits { $wait }
paxos-did-lacks-promises = times out
    .here = too few promised ballot { $ballot } within { $waited }
paxos-did-lacks-acceptances = times out
    .here = too few accepted ballot { $ballot } within { $waited }
paxos-did-has-tried = restarts
    .here = ballot { $ballot }
paxos-did-has-promised = restarts
    .here = ballot { $promised }
paxos-did-forgets = forgets its promise
    .here = forgets ballot { $promised }
paxos-did-has-accepted = restarts with { $value }
    .here = { $value }, from ballot { $accepted }
paxos-did-defers = forwards { $value } to { $leader }
paxos-did-takes-over = takes over from { $leader }
