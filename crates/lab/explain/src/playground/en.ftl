# What the playgrounds of all protocols share. A protocol may have its own message for any of these.

says-property-is-violated = This run has violated the property “{ $property }”. It says: { $statement }
    .concept = safety-liveness
says-violated-after-damage = “{ $property }” was violated after { $damaged } was damaged. The protocol survives crashes, but it relies on what each node has stored.
    .concept = safety-liveness
earlier-violation = Earlier in this run: { $sentence }
says-request-was-forgotten = { $node } will not answer its waiting client. It crashed after it was asked, and has forgotten that the client is waiting.
    .short = forgot its client
    .concept = partial-failure
says-client-is-forgotten = { $node } will not answer its waiting client. It stepped down as leader before the request was decided, and only a leader keeps track of clients.
    .short = forgot its client
    .concept = replicated-log
says-write-is-in-doubt = The client of { $node } may never get an answer. That server has crashed or been replaced since it was asked, so the write is confirmed only if a server that carries on has it.
    .short = its client still waits
    .concept = partial-failure
says-cut-loses-messages = Messages from { $node } to { $others } { $ways ->
        [2] are being lost, and so are those in the other direction
       *[other] are being lost
    }. The network reports no error, so a node can only notice that it hears nothing.
    .concept = partition
says-link-overflows = The link from { $node } to { $to } is overloaded. It carries only { $kbps } kbit/s, and has dropped messages for which its queue had no space.
    .concept = fallacies
says-no-node-runs = Every node is down or paused. Nothing can happen until you bring one back.
    .concept = crash-recovery
says-messages-are-held = The network is holding all messages, so each one arrives only when it is delivered on purpose.
    .concept = unreliable-network

list-of-many = { $first } and { $count } more
list-of-nodes = { $count } nodes

you-crashed = You crashed { $node }.
you-restarted = You restarted { $node }.
you-paused = You paused { $node }.
you-resumed = You resumed { $node }.
you-erased-disk = You erased the disk of { $node }.
you-damaged = You damaged { $node }: { $change }.
you-cut-off = You cut { $nodes } off from the others.
# A partition that is part of the scenario.
you-see-cut = The network splits, and cuts { $nodes } off.
you-see-parts = The network now has { $count } parts: { $sides }.
you-separated = You cut { $nodes } off from { $others }.
you-reconnected = You reconnected { $nodes } with { $others }.
you-moved = You moved { $nodes } to the side of { $others }.
you-cut-link = You cut the link from { $node } to { $other }.
you-cut-links = You cut the link between { $node } and { $other }.
you-healed = You healed the network.
you-healed-partition = You healed the partition.
you-moved-to-centre = You moved { $node } to data centre { $centre }.
you-made-centres = You spread the nodes over { $centres } data centres.
you-removed-centres = You put all nodes back into one network.
you-set-distance = You set the distance between data centres { $one } and { $other } to { $time } one way.
you-set-distances = You changed the distances between the data centres.
you-crashed-centre = You crashed data centre { $centre }.
you-restarted-centre = You restarted data centre { $centre }.
you-set-loss = You set the message loss to { $percent } %.
you-set-bandwidth = You set the bandwidth to { $kbps } kbit/s, with a queue of { $queue }.
you-stopped-time = You stopped time to deliver messages by hand.
you-let-run = You let the network run by itself again.
you-fired = You fired the { $timer } timer of { $node }.
you-delivered = { $count ->
        [one] You delivered a message to { $node }.
       *[other] You delivered { $count } messages.
    }
you-dropped = { $count ->
        [one] You dropped a message to { $node }.
       *[other] You dropped { $count } messages.
    }
move-dropped = The sender is not told that its message was lost.
press-is-unanswered = The request went to { $node }, and its client is waiting for the answer.
press-node-is-down = { $node } is down, so nothing happens. Restart it first.
press-node-is-paused = { $node } is paused, so nothing happens until you resume it.
press-timer-is-off = Nothing happens, because that timer of { $node } is not running.

# The captions of a run that is told as a story.
told-separated = A partition cuts { $nodes } off from { $others }.
told-reconnected = The network reconnects { $nodes } with { $others }.
told-moved = The partition moves, and puts { $nodes } on the side of { $others }.
told-healed-partition = The partition heals, but some links stay cut.
told-moved-to-centre = { $node } moves to data centre { $centre }.
told-made-centres = The nodes are now in { $centres } data centres.
told-removed-centres = All nodes are in one network again.
told-set-distance = A message between data centres { $one } and { $other } now takes { $time }.
told-set-distances = The distances between the data centres change.
told-crashed-centre = All nodes in data centre { $centre } crash.
told-restarted-centre = The nodes in data centre { $centre } restart.
told-resized = The number of nodes changes to { $sites }.
told-delivered = The network delivers { $count } messages.
told-dropped = The network loses { $count } messages.
told-beginning = The run begins.
told-still-opening = The run is still being opened. Try again in a moment.
told-no-action = This line is not about an action that can be taken out.
told-more-actions = { $count ->
        [one] One more action follows.
       *[other] Another { $count } actions follow.
    }
told-left-out = { $count ->
        [one] (One earlier action is left out.)
       *[other] ({ $count } earlier actions are left out.)
    }

# A client at the beginning of a sentence: “A client asks n1 to read x.”
journal-client = A client
journal-node-is-down = { $request } But { $node } is down.
journal-node-is-cut-off = { $request } But a partition keeps the request from { $node }.
# An answer that names its own node.
journal-result = The client is told: { $answer }.
journal-answer = { $node } answers: { $answer }.
# A sentence that has stopped being true while it is being read.
journal-earlier = Earlier: { $sentence }

# The steps of a hint that are still to do.
step-crash = Crash { $node }.
step-cut = Cut { $node } off.
step-restart = Restart the crashed node.
step-heal = Heal the network.
step-press = Press “{ $button }”.
step-repeat = It may take several presses of “{ $button }”.
step-set = { $change }.
step-wait = Wait for the result.
step-watch = Now let the run play. If nothing comes of it, start again.

# A setting that an explanation offers, or a hint asks for.
advice-on = Switch on “{ $name }”
advice-off = Switch off “{ $name }”
advice-choice = Try “{ $value }”
advice-number = Set “{ $name }” to { $value }
advice-rule = Restore the rule

control-loss = Loss
control-duplicates = Messages that arrive twice
control-latency = Latency
control-latency-min = Shortest latency
control-latency-max = Longest latency
control-latency-inside = Latency inside a data centre
control-load = Time between requests

caution-rule-is-off = With these settings, “{ $property }” is no longer guaranteed.

## Knobs that single out a node, on its card

at-node-lie = Make it lie
    .back = Make it honest
    .with = Replayed with { $node } as a traitor.
    .without = Replayed with { $node } honest again.
at-node-slow = Make it slow
    .back = Make it fast again
    .with = Replayed with { $node } slowed down.
    .without = Replayed with { $node } at its usual speed.
    .other = Make { $node } slow
at-node-late = Make it subscribe late
    .back = Make it subscribe at once
at-node-free-ride = Make it stop sharing
    .back = Make it share again
    .with = Replayed with { $node } sharing nothing.
    .without = Replayed with { $node } sharing again.
at-node-damage = Make it send damaged pieces
    .back = Make it send intact pieces
    .with = Replayed with { $node } sending damaged pieces.
    .without = Replayed with { $node } sending intact pieces.
at-node-attack = Make it attack
    .back = Make it honest
    .other = Make { $node } attack
at-node-instead = { $action } instead of { $node }
