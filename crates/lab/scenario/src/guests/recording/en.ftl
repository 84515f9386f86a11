# The texts of the protocol. A key is the protocol, the kind of thing, and its id.
recording-title = Recording
recording-about = The nodes replay what a test or a trace recorded.

recording-class-server = node
recording-class-client = client
recording-class-service = service
recording-role-server = node
    .meaning = A part of the system that was recorded.
recording-role-client = client
    .meaning = A user of the system that was recorded.
recording-role-service = service
    .meaning = The nodes of a test can use this service.

recording-message-request = request
    .meaning = A client sends it.
recording-message-answer = answer
    .meaning = It goes to a client.
recording-message-message = message
    .meaning = A node sends it to another.
recording-message-reply = reply
    .meaning = It answers a message.
recording-message-error = error
    .meaning = A reply whose type is error.

recording-timer-due = next step
recording-field-sent = messages sent
recording-field-received = messages received
recording-field-body = content

recording-earlier = earlier
recording-latest = latest

recording-note-logs = { $node } logs: { $text }
recording-note-operates = { $node } { $text }
recording-note-finding = The check reports: { $text }
recording-reads = reads { $operation }.
recording-calls = asks for { $operation }.
recording-done = is told: { $operation }.
recording-unread = cannot read { $operation }.
recording-failed = is told that this operation failed: { $operation }.
recording-unknown = never learns the outcome of this operation: { $operation }.

recording-property-valid = The run is valid
recording-property-valid-says = The check that came with the recording found nothing wrong.
recording-event-boot = { $node } is running from the start.
recording-event-boot-again = { $node } runs again.
recording-event-broken = The check fails:

## What is said about a recording

recording-summary = { $source ->
    [test] A test of a program
    [shiviz] A log with vector clocks
    [log] A log
    [etcd] An etcd Raft trace
    [jepsen] A history
    [opentelemetry] OpenTelemetry spans
    [jaeger] Jaeger spans
    [zipkin] Zipkin spans
   *[other] A recording
}, with { $nodes ->
    [1] one node
   *[other] { $nodes } nodes
} and { $messages ->
    [0] no messages
    [1] one message
   *[other] { $messages } messages
}.
recording-valid = Valid: the check has found nothing wrong.
recording-invalid = Not valid.
recording-invalid-operations = Not valid. A reply that shows a fault is marked in red.
recording-unchecked = Faultline has not checked these operations.
recording-undecided = The check could not decide.
recording-untimed = This recording has no usable times, so its steps show only the order of events.
recording-many-faults = It has too many faults to draw them all. Messages still arrive as they did.
recording-cannot-branch = A recording has no code, so it cannot branch.
recording-cannot-link = A link cannot carry a recording, which stays in your browser. To share it, save it and send the file.
recording-is-missing = a link cannot carry a recording; open the file of the recording
recording-as-diagram = Show events and vectors
    .about = This opens a copy as a diagram, whose URL contains the names and texts of the log.
recording-no-vectors = Only a log with vector clocks can be drawn as a diagram.
recording-many-hosts = Events and vectors can only be drawn for a log with at most { $max } hosts.
recording-begins-with-gap = The vectors cannot be drawn, because the first entries of this log count events that it lacks. Add the missing entries.
recording-events-before-gap = The { $shown } of { $count } events before a gap in the log
recording-first-events = The first { $shown } of { $count } events
