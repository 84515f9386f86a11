# The texts of the protocol. A key is the protocol, the kind of thing, and its id.
detector-title = Failure detectors
detector-about = Every node sends heartbeats to every other, and suspects a node that has been silent for too long: the timeout is either fixed or learned from earlier heartbeats.

detector-class-node = node
detector-role-trusting = trusting
    .meaning = It suspects no other node of having crashed.
detector-role-suspicious = suspicious
    .meaning = It suspects that at least one other node has crashed.
detector-strip = monitored nodes
    .meaning = Each cell is another node: filled while it is trusted, hollow while it is suspected.
detector-mark-suspects = suspects { $about }

detector-message-heartbeat = heartbeat
    .article = a
    .meaning = A node sends it at regular intervals, to show that it is running.
    .short = ♥ { $number }
detector-timer-beat = heartbeat
    .meaning = When it runs out, the node sends a heartbeat to every other node.
detector-timer-watch = suspicion
    .meaning = If it runs out before a new heartbeat from another node arrives, that node is suspected.

detector-word-trusted = trusted
detector-word-suspect = suspected

detector-field-life = generation
detector-field-beats = heartbeats sent
detector-field-suspected = nodes it suspects
detector-field-opinion = state
detector-field-allowance = suspicion timeout
detector-field-mean = mean interval
detector-field-deviation = standard deviation
detector-field-threshold = threshold Φ
detector-field-number = sequence number

detector-note-suspects = { $node } has received no new heartbeat from { $about } for { $silence }, so it suspects { $about }.
detector-note-suspects-by-phi = { $node } has received no new heartbeat from { $about } for { $silence }. Its suspicion level φ for { $about } has reached the threshold (φ = { $phi }), so { $node } suspects { $about }.
detector-note-suspects-by-phi-early = { $node } has received no new heartbeat from { $about } for { $silence } (φ = { $phi }). Its timer is made to run out, so it suspects { $about }.
detector-note-was-wrong = { $node } receives a heartbeat from { $about } after { $silence }, and no longer suspects { $about }.
detector-note-is-back = { $node } receives a heartbeat of a new generation: { $about } has restarted, so { $node } trusts it.
detector-note-ignores-old = { $node } ignores heartbeat { $number } from { $about }, because it is no newer than the last one.
detector-note-accepts-old = { $node } counts heartbeat { $number } from { $about }, although it is no newer than the last one. The rule is broken on purpose.

detector-request-ask = { $client } asks { $node } which nodes it suspects.
    .short = any suspects?

detector-answer-none = { $node } suspects no node
    .short = none
detector-answer-some = { $node } suspects at least one node
    .short = at least one

detector-property-crash-suspected = Crashes are suspected
detector-property-crash-suspected-says = Every running node suspects a crashed one as soon as its suspicion timeout expires.
detector-property-fresh-heartbeats = Only new heartbeats count
detector-property-fresh-heartbeats-says = A heartbeat ends a suspicion only if it is newer than all that came before it.

detector-knob-nodes = nodes
detector-knob-heartbeat_ms = heartbeat interval
    .premise = a heartbeat every { $value }
detector-knob-accrual = φ accrual instead of a fixed timeout
    .premise = { $value ->
        [0] fixed timeout
       *[other] learned timeout
    }
detector-knob-timeout_ms = fixed timeout
    .premise = fixed timeout: { $value }
detector-knob-phi_thousandths = threshold Φ, in thousandths
detector-knob-window = intervals in the sampling window
detector-knob-deviation_min_ms = smallest standard deviation
detector-knob-acceptable_pause_ms = acceptable pause, added to the mean interval
detector-knob-skip_failures = keep an interval that spans a failure out of the sampling window
detector-knob-accept_old = count old heartbeats as well
    .premise = { $value ->
        [0] only a newer heartbeat counts
       *[other] old heartbeats count too
    }

## The picture

detector-picture-focus = Graph
detector-picture-focus-overview = All nodes
detector-picture-focus-heartbeats = Heartbeats
detector-picture-focus-silences = Silences
detector-picture-focus-numbers = Heartbeat numbers
detector-picture-focus-observer = One observer
detector-picture-learned-timeout = How long { $observer } has not heard from { $node }, in ms (φ = { $phi } at { $timeout } ms)
detector-picture-silence = { $silence } of { $timeout } ms
detector-picture-suspects = { $count ->
    [0] trusts all
    [1] suspects { $nodes }
    [2] suspects { $nodes }
   *[other] suspects { $count } nodes
}
detector-picture-suspicion = suspects
detector-picture-suspicions = { $all ->
    [0] No suspicion so far
    [1000] The last 1000 suspicions: { $withdrawn } taken back
    [one] 1 suspicion so far, { $withdrawn } taken back
   *[other] { $all } suspicions so far, { $withdrawn } taken back
}
detector-picture-silences = Silence as { $observer } hears it, in ms
detector-picture-phi = Suspicion level φ at { $observer }
detector-picture-crashes = { $node } crashes
detector-picture-threshold = suspected above this
detector-picture-running = running
detector-picture-trusts-node = trusts { $node }
detector-picture-suspects-node = suspects { $node }
detector-picture-timeout = timeout
detector-picture-silent = silence
detector-picture-silence-of = How long { $observer } has not heard from { $node }, in ms
detector-picture-counts-old = old, but counted
detector-picture-ignores-old = old: ignored
detector-picture-new-generation = { $new } > { $old }: newer
detector-picture-first-timeout = timeout at first
detector-picture-unusual = 1 in 10 (φ = 1)
detector-picture-false-alarm = false alarm
detector-picture-heard = What { $observer } has heard: the latest heartbeats
detector-picture-beat = ♥
detector-picture-no-beat = silence
detector-picture-unsent = no ♥
detector-picture-suspected = suspected
detector-picture-trusted = trusted
detector-picture-latest = latest
detector-picture-earlier = earlier
detector-picture-verdict = verdict
detector-picture-timeout-of = timeout: { $timeout } ms
detector-picture-suspected-after = suspected after { $silence } ms
detector-picture-back-after = back after { $silence } ms
detector-picture-heartbeat = ♥ { $number }
detector-picture-last-counted = last counted
detector-picture-generation = generation
detector-picture-in-generation = generation { $started }
detector-picture-disk = disk
detector-picture-empty = empty
detector-picture-trusts-again = trusts { $node } again
detector-picture-heartbeat-of = ♥ { $number } of generation { $started }
detector-picture-waiting = waiting
detector-picture-in-time = in time
detector-picture-waits-for = Each wait of { $observer } for the next heartbeat of { $node }
detector-picture-millis = { $count } ms
detector-picture-pause-suspected = pause: suspected after { $silence } ms
detector-picture-crash-suspected = crash: suspected after { $silence } ms

# The graph
detector-picture-node-silent = { $node } silent
detector-picture-fixed-rule = Timeout: { $timeout } without a heartbeat
detector-picture-learned-rule = Timeouts adapt to the heartbeats
detector-picture-routine = heartbeat
