# What the playgrounds of all protocols share. A protocol may have its own message for any of these.

says-property-is-violated = This run has violated the property “{ $property }”. It says: { $statement }
    .concept = safety-liveness
says-violated-after-damage = “{ $property }” was violated after { $damaged } was damaged. The protocol survives crashes, but it relies on what each node has stored.
    .concept = safety-liveness
says-asked-node-is-down = The request failed. It was handed to { $node }, which is down.
    .short = down, so the request failed
    .concept = partial-failure
says-request-was-refused = { $node } refused the last request. It told the client: “{ $answer }”.
    .short = refused the last request
    .concept = client-server
says-cut-loses-messages = Messages from { $node } to { $others } are now lost. The network reports no error, so a node can only notice that it hears nothing.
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
you-separated = You cut { $nodes } off from { $others }.
you-healed = You healed the network.
you-set-loss = You set the message loss to { $percent } %.
you-set-bandwidth = You set the bandwidth to { $kbps } kbit/s, with a queue of { $queue }.
you-stopped-time = You stopped time to go step by step.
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

control-loss = Loss
control-duplicates = Messages that arrive twice
control-latency = Latency
control-load = Time between requests

caution-rule-is-off = With these settings, “{ $property }” is no longer guaranteed.
