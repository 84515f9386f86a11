# What the playgrounds of all protocols share. A protocol may have its own message for any of these.

says-property-is-violated = This run has violated the property “{ $property }”, which says: { $statement }
    .concept = safety-liveness
says-asked-node-is-down = The client sent its request to { $node }, which is down, so nothing was done.
    .short = Down, so the request failed
    .concept = partial-failure
says-request-was-refused = { $node } turned the last request down. This is what happened when it arrived: { $answer }
    .short = Refused the last request
    .concept = client-server
says-cut-loses-messages = Every message that { $node } sends to { $others } is now lost. The network reports no error, so a node can only notice that it hears nothing.
    .concept = partition
says-no-node-runs = Every node is down or paused, so nothing can happen until you bring one back.
    .concept = crash-recovery
says-messages-are-held = The network is holding all messages, so each one arrives only when it is delivered on purpose.
    .concept = unreliable-network

list-of-many = { $first } and { $count } more

control-loss = Messages lost
control-duplicates = Messages that arrive twice
control-latency = Longest message delay
control-load = Time between requests

caution-rule-is-off = With these settings, “{ $property }” is no longer guaranteed.
