# The texts of the playground.

echo-says-idle = A node sends a message only when a client has given it a number. Until then, it has no way to tell whether its neighbour can be reached.
    .concept = message-passing
echo-says-waits = { $node } has sent the number { $number } to { $neighbour } and is waiting for it to come back. If that takes more than { $wait }, it will send the number again.
    .concept = timeout
echo-says-asked-again = { $node }'s timer ran out before a reply came, so it has sent the number { $number } again. It cannot tell whether a message was lost or is only late.
    .short = No reply, so it tries again
    .concept = retry
echo-says-out-of-reach = { $node } is still waiting for the number { $number }, but it has no contact with { $neighbour }. It cannot see that, so all it can do is try again every { $wait }.
    .short = No contact with { $neighbour }
    .concept = partial-failure
echo-says-down-while-waiting = { $node } crashed while it was waiting for the number { $number }. The number is on its disk, so it will ask again if you restart it.
    .short = { $number } is still on its disk
    .concept = crash-recovery
echo-says-came-back = The number { $number } has come back to { $node }, so it knows that messages got through in both directions.
    .concept = message-passing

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
