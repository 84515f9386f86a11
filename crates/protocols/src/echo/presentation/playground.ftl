# The texts of the playground.

echo-says-asked-again = { $node } is still waiting for the number { $number }. It cannot tell whether a message was lost or is only late, so it tries again every { $wait }.
    .short = No reply, so it tries again
    .concept = retry
echo-says-out-of-reach = { $node } is still waiting for the number { $number }. It has no contact with { $neighbour } but cannot see that, so all it can do is try again every { $wait }.
    .short = No contact with { $neighbour }
    .concept = partial-failure
echo-says-down-while-waiting = { $node } crashed while waiting for the number { $number }. The number is on its disk, so it will ask again if you restart it.
    .short = { $number } is still on its disk
    .concept = crash-recovery
echo-says-rule = A node sends a number when a client asks it to. If its neighbour does not send the number back within { $wait }, the node tries again.
    .concept = timeout

echo-control-patience_ms = Time until a retry

echo-button-send = Send { $number } from { $node }

echo-goal-retry = Make a node send its number a second time
    .hint = Crash its neighbour, then send a number.
    .shows = A timeout is the only way for a node to notice that something may have gone wrong.
echo-goal-needless-retry = Cause a retry without any crash, cut or lost message
    .hint = Make the time until a retry shorter than a round trip.
    .shows = To the sender, a slow reply looks exactly like a lost one.
echo-goal-survive-crash = Get a number back although its sender crashed
    .hint = Crash the sender while it waits, then restart it.
    .shows = The number was on the disk, so the node could continue where it had stopped.

## What a new value of a control changes, and how to see it

echo-changed-patience_ms = A node now asks again after { $value } without a reply. { $vs_round_trip_ms ->
        [below] A round trip can take { $round_trip_ms }, so it may retry although nothing was lost. Send a number to see it.
       *[other] A round trip takes at most { $round_trip_ms }, so a retry means that something has gone wrong. Crash the neighbour, and send a number.
    }
echo-changed-loss = { $value ->
        [0] The network no longer loses messages at random. A running neighbour's reply comes back at the first attempt.
       *[other] The network now loses { $value } % of the messages. If the request or the reply is lost, the node asks again after { $patience_ms }.
    } Send a number, and count the attempts.

## Decisions

echo-decision-asks = { $node } sends the number { $number } to { $to }. It starts a timer, and waits for the reply.
    .concept = message-passing
echo-decision-asks-again = { $node } sends the number { $number } again. It has had no reply in the { $waited } since its last attempt.
    .concept = retry
echo-decision-echoed = The number { $number } comes back to { $node }. Now { $node } knows that messages got through in both directions.
    .concept = message-passing
