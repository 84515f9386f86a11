# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

chain-line-on-update = **when** the next update in order arrives from my predecessor (at the head, from a client), save it:
chain-line-pass-on = **if** I have a successor: pass the update on
chain-line-answer = **else** I am the tail: apply it unless it is a duplicate, and answer the client

chain-line-after-update = **after** I have saved an update:
chain-line-acknowledge = once I know that the tail has it, acknowledge it to my predecessor
chain-line-resend = **if** my successor does not acknowledge it in time: send it again

chain-line-on-read = **when** a client reads (without CRAQ, I redirect it to the tail unless I am the tail):
chain-line-tail-read = **if** I am the tail: answer from my copy
chain-line-craq = **else**, with CRAQ:
chain-line-clean = **if** my last update of the variable is acknowledged: answer from my copy
chain-line-dirty = **else** ask the tail how many updates it has
chain-line-version = **when** the tail replies: answer with the value after that many updates

chain-line-as-server = **as a server**:
chain-line-ping = ping the view service regularly
chain-line-restart = **after** a restart: wait for a new view before I serve again

chain-line-as-service = **as the view service**, watch the pings:
chain-line-remove = **if** a server is silent for too long: remove it; **if** it has restarted: move it behind the up-to-date servers
chain-line-add = **if** a server outside the chain pings: add it at the end
chain-line-announce = announce the new view, but only if its first server has all the data

chain-line-on-view = **when** I learn of a newer view:
chain-line-take-place = find my position, if I am in the chain: the first server is the head, and the last is the tail
chain-line-join = **if** I am new: first wait for my predecessor's data, and save it
chain-line-copy = **if** my successor is new: send it all my data
chain-line-send-rest = **else** send it the updates that are not acknowledged yet

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

chain-did-passes-on = passes on { $update }
    .here = update { $number }, to { $next }
chain-did-is-confirmed = confirms { $update }
    .here = update { $number } has reached the tail
chain-did-answers-early = answers without waiting
    .here = the head answers update { $number }
chain-did-knows-request = skips a duplicate
    .here = { $update }, from client { $client }
chain-did-sends-again = resends to { $next }
chain-did-is-clean = reads a clean copy
    .here = { $key } is clean
chain-did-asks-tail = asks the tail
    .here = { $key } is dirty, and the tail is { $tail }
chain-did-reads-dirty = reads a dirty copy
    .here = answers although { $key } is dirty
chain-did-asks-for-view = asks for the view
chain-did-is-silent = suspects { $server }
    .here = no ping for { $waited }
chain-did-has-restarted = sees that { $server } restarted
chain-did-lets-join = lets { $server } join
chain-did-begins-view = begins view { $view }
    .here = { $first } is first in view { $view }
chain-did-lacks-data = cannot change the view
    .here = no running server of view { $view } has all the data
chain-did-is-head = is the head
    .here = before { $next }, in view { $view }
chain-did-is-middle = is in the middle
    .here = between { $before } and { $next }, in view { $view }
chain-did-is-tail = is the tail
    .here = after { $before }, in view { $view }
chain-did-is-alone = is head and tail
    .here = alone in view { $view }
chain-did-is-left-out = is left out
    .here = not in view { $view }
chain-did-joins = joins the chain
    .here = after { $before }, in view { $view }
chain-did-gets-data = gets the data
    .here = from { $sender }
chain-did-sends-rest = resends to { $next }
    .here = { $count } not acknowledged
chain-did-keeps-back = does not resend
    .here = { $count } not acknowledged
chain-did-starts-empty = finds its disk empty
chain-did-is-empty = learns that { $server } has no data
chain-did-loses-data = continues with the data of { $first }
chain-did-forgets-view = has lost the view
chain-did-learns-view = recovers view { $view }
