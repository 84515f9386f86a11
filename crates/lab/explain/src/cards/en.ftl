# The cards of messages, nodes and clients. `$tense` is `past` once the message has arrived.

## Headlines about a message. `$node` is its receiver.

card-replies = { $tense ->
    [past] { $node } sent back { $message }.
   *[other] { $node } will send back { $message }.
    }
card-sends = { $tense ->
    [past] { $node } sent { $messages }.
   *[other] { $node } will send { $messages }.
    }
card-sends-several = { $tense ->
    [past] { $node } sent several messages.
   *[other] { $node } will send several messages.
    }
card-decides = { $tense ->
    [past] At { $seconds } s, { $node } { $does }.
   *[other] When it arrives, { $node } { $does }.
    }
card-answers-client = { $tense ->
    [past] { $node } answered a client.
   *[other] { $node } will answer a client.
    }
card-takes-note = { $tense ->
    [past] { $node } took note of it, and sent nothing.
   *[other] { $node } will take note of it, and send nothing.
    }
card-handles = { $tense ->
    [past] { $node } handled it.
   *[other] { $node } will handle it.
    }
card-sends-nothing = { $tense ->
    [past] { $node } sent nothing in response.
   *[other] { $node } will send nothing in response.
    }
card-ignores = { $tense ->
    [past] { $node } ignored it.
   *[other] { $node } will ignore it.
    }
card-keeps-for-later = { $tense ->
    [past] { $node } kept it for later.
   *[other] { $node } will keep it for later.
    }
card-arrived = { $node } received it at { $seconds } s.
card-arrived-step = { $node } received it at step { $step }.
card-lost = { $tense ->
    [past] This message was lost.
   *[other] This message will be lost.
    }
card-blocked = { $node } cannot receive it now.
card-unknown = There is no prediction.

## Why it is lost, on its way from `$node` to `$other`.

card-lost-chance = The network drops some messages at random, and this is one of them.
card-lost-overflow = The queue of the link from { $node } to { $other } was full when it was sent.
card-lost-cut = The link from { $node } to { $other } was already cut when it was sent.
card-lost-cut-later = { $tense ->
    [past] The link from { $node } to { $other } was cut before it could arrive.
   *[other] The link from { $node } to { $other } is cut before it can arrive.
    }
card-lost-down = { $tense ->
    [past] { $other } was down when it arrived.
   *[other] { $other } will be down when it arrives.
    }
card-lost-dropped = { $tense ->
    [past] It was dropped on purpose at { $seconds } s.
   *[other] It is dropped on purpose at { $seconds } s.
    }
card-lost-given = It never reached { $other }.

## Why it cannot be delivered, and what a prediction assumes.

card-lost-later = The network drops it on its way to { $node }.
card-link-is-cut = The link from { $from } to { $node } is cut, so the message is lost unless the link heals first.
card-receiver-is-down = { $node } is down, so the message is lost unless { $node } restarts first.
card-run-is-full = The run cannot be played any further.
card-if-delivered = This assumes that you deliver it now.
card-if-arrived = Its arrival is too far off to predict, so this assumes that it arrives now.
card-if-resumed = But { $node } is paused, so the message has to wait. This assumes that { $node } resumes now.
card-after-others = { $node } handles other events first, and this describes its state after them.
card-once-resumed = { $node } is paused, so the message waits until { $node } resumes.

## What a handler does.

card-earlier-is-missing = Messages from { $other } are handled in order, and an earlier one is still missing.
card-message-to = { $message } to { $nodes }
card-messages-to = { $message } to { $nodes } ({ $count } in all)
card-also-sends = { $node } sends { $messages }.
card-changes = It changes { $changes }.
card-change = “{ $field }” from { $old } to { $new }
card-new-role = Its state becomes “{ $role }”.
card-starts-timer = It starts its { $timers }.
card-restarts-timer = It restarts its { $timers }.
card-stops-timer = It stops its { $timers }.
card-nothing-changes = Its state stays the same.
card-waits-for-disk = Before it sends, it waits { $span } for its disk.
card-still-writing = { $node } is still writing to its disk, and any reply waits for that.
card-crashes-first = But { $node } crashes while it writes to its disk, so that write is lost, with any reply that waits for it.
card-more-steps = { $count } more steps follow.
card-more-fields = fields not shown
card-list-of-many = { $first } and { $count } more

## Nodes and clients.

card-last-decision = Last decision, at { $seconds } s:
card-last-event = Last logged, at { $seconds } s:
card-last-event-step = Last logged, at step { $step }:
card-at-that-moment = At that moment:
card-received = It received { $message } from { $from }.
card-client = Client { $client }
card-client-sent-at = request sent at
card-client-sent-to = sent to
card-client-waits = No answer yet after { $span }.
card-client-answered = Answered after { $span }.
card-client-gave-up = Gave up after { $span }.
card-client-failed = The request failed.
card-client-just-asked = No answer yet.
card-client-answered-at-once = Answered at once.
