# The texts of the protocol. A key is the protocol, the kind of thing, and its id.
echo-title = Echo
echo-about = A node sends a number to its neighbour, and the neighbour sends it back.

echo-class-node = node
echo-role-idle = idle
    .meaning = It waits for no reply, so it can take a number from a client.
echo-role-asking = waiting
    .meaning = The number that it sent to its neighbour has not come back yet.
echo-badge = { $number ->
    [one] one number
   *[other] { $number } numbers
} came back
    .meaning = They are counted in memory only: after a crash the count starts again at 0.

echo-message-ask = echo request
    .article = an
    .meaning = A node sends a number to its neighbour and asks for it back.
    .short = Echo { $number }?
echo-message-reply = echo reply
    .article = an
    .meaning = The neighbour sends the number back.
    .short = Reply { $number }
echo-timer-patience = retry
    .meaning = If it runs out before the reply arrives, the node sends its request again.

echo-field-waiting-for = waits for
echo-field-echoes = numbers that came back
echo-field-promised = waits for, on disk
echo-field-number = number

echo-note-asks = { $node } sends the number { $number } to { $to } and waits for the reply.
echo-note-asks-again = { $node } has had no reply in the { $waited } since it last sent the number { $number }, so it sends it again.
echo-note-echoed = The number { $number } has come back to { $node }.

echo-request-send = { $client } asks { $node } to send the number { $number }.
    .short = send { $number }

echo-answer-echoed = the number came back
echo-answer-busy = busy, because { $node } still waits for another number
    .short = busy

echo-property-only-what-was-asked = No reply without a request
echo-property-only-what-was-asked-says = A node accepts a number only while it waits for one.

echo-knob-nodes = nodes
echo-knob-patience_ms = time without a reply after which a node asks again

## The picture

echo-picture-focus = Graph
echo-picture-focus-overview = Overview
echo-picture-focus-timeline = Timeline
echo-picture-focus-replies = Replies
echo-picture-replies-of-each = Replies since each node started
echo-picture-retry = retry in
echo-picture-waits = waits
echo-picture-timeout = timer runs out

# The graph
echo-picture-awaits-reply = waits for a reply
echo-picture-has-sent = sent
echo-picture-resent = resent
echo-picture-number = number { $number }
echo-picture-came-back = got number { $number } back
echo-picture-bare-arrow = asks this neighbour
echo-picture-is-idle = idle
echo-picture-reply-count = replies
