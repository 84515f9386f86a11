# The texts of the playground.

queue-says-rule = { $level ->
        [0] A payment is lost if its consumer fails. With at-most-once delivery, the broker deletes a payment as it hands it out.
        [1] A payment may be delivered more than once. With at-least-once delivery, the broker keeps a payment until it is acknowledged, and may hand it out again after { $timeout }.
       *[2] The ledger filters out repeated payments. With effectively-once delivery, an unacknowledged payment may be handed out again after { $timeout }, but the ledger ignores numbers that it remembers.
    }
    .concept = message-queue
queue-says-delivers-once = A payment gets no second attempt. Redelivery is switched off, so if its consumer fails, no other consumer takes over.
    .concept = message-queue
queue-says-broker-stopped = No new payment can reach the consumers. All payments go through { $nodes }, which is { $fault ->
        [down] down
       *[paused] paused
    }. { $count ->
        [0] Its queue is empty.
        [one] One payment waits in its queue until it is back.
       *[other] { $count } payments wait in its queue until it is back.
    }
    .concept = message-queue
    .short = No payment gets through
queue-says-producer-stopped = Clients cannot hand in new payments. { $nodes } is { $fault ->
        [down] down
       *[paused] paused
    }, but payments that are already in the queue do not need it any more.
    .concept = message-queue
    .short = No new payments
queue-says-producer-cut-off = { $level ->
        [0] New payments may be lost without anybody noticing.
       *[other] New payments cannot be confirmed.
    } { $nodes } is { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, { $level ->
        [0] and it sends each payment only once, whether or not it gets through.
       *[other] so it has to keep sending each new payment while the client waits.
    }
    .concept = partition
    .short = Payments are not confirmed
queue-says-no-consumer = The broker has no contact with any consumer. { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, and no other can take over. { $count ->
        [0] New payments would pile up in the empty queue.
        [one] One payment is waiting in the queue.
       *[other] { $count } payments are waiting in the queue.
    }
    .concept = message-queue
    .short = Nobody can take over
queue-says-fewer-consumers = { $others } can still take payments. { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, but all consumers share one queue, so any of them can do the work.
    .concept = fault-tolerance
    .short = Others can take over
queue-says-ledger-stopped = No payment can be recorded. { $nodes } is { $fault ->
        [down] down
       *[paused] paused
    }, so any consumer that tries gets no receipt.
    .concept = partial-failure
    .short = Nothing can be recorded
queue-says-ledger-cut-off = { $nodes } cannot get receipts for payments. { $nodes ->
        [one] It is
       *[other] They are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, but can still take payments from the queue.
    .concept = partition
    .short = No receipts from the ledger
queue-says-acknowledged-early = The only stored copy of a payment was deleted. A consumer acknowledged the payment before it was recorded, so the broker thought that the work was done.
    .concept = message-queue
queue-says-overtaken = A payment overtook an earlier one. Both are in the same partition, a part of the queue that must stay in order, but the broker handed out the later one before the earlier one was done.
    .concept = message-queue

queue-control-level = Delivery guarantee
queue-control-visibility_ms = Visibility timeout
queue-control-consumers = Consumers
queue-control-work_ms = Service time
queue-control-slow = Last consumer’s slowdown
queue-control-deliveries_max = Dead-letter limit
queue-control-capacity = Queue size
queue-control-retry_ms = Retry timeout

queue-button-pay = Send a payment
queue-button-poison = Send a poison message

queue-goal-duplicate = Get a payment recorded twice
    .hint = Set the visibility timeout to 40 ms, which is less than a consumer needs.
    .shows = The broker cannot tell a slow consumer from a dead one, so “at least once” sometimes means twice.
queue-goal-recognise = Deliver a payment twice, but record it once
    .hint = Keep the short timeout, and choose “effectively once”.
    .shows = A queue cannot prevent duplicates, but the receiver can make them harmless.
queue-goal-dead-letter = Send a payment to the dead-letter queue
    .hint = Send a poison message, and wait for three deliveries.
    .shows = Without a limit on deliveries, one bad message would block its partition for ever.

## What a new value of a control changes, and how to see it

queue-changed-level = { $value ->
        [0] A payment is now delivered at most once. If its consumer fails, it is lost. Send a payment, and crash the consumer that gets it.
        [1] A payment is now delivered at least once. Without an acknowledgement in time it is delivered again, and may be recorded twice. Set the visibility timeout to 40 ms, and send one.
       *[2] A payment now takes effect once. It may be delivered again, but the ledger recognises its number. Set the visibility timeout to 40 ms, and send one.
    }
queue-changed-visibility_ms = The broker now waits { $value } for an acknowledgement. { $level ->
        [0] With “at most once” that changes nothing, because no payment is delivered again. Choose another guarantee to see it.
       *[other] Then it delivers the payment again, so { $vs_before ->
                [below] a crashed consumer holds it up for less time, but a slow one more easily causes a duplicate
               *[above] a slow consumer less easily causes a duplicate, but a crashed one holds it up for longer
            }. Send a payment.
    }
queue-changed-consumers = { $value ->
        [one] A single consumer now takes all payments. They wait in the queue while it is busy or down.
       *[other] Now { $value } consumers share the queue. Each payment goes to one that is free, so several can be processed at once.
    } Send a few payments quickly.

## Decisions

queue-decision-puts-again = { $node } sends payment { $payment } to the broker again. It has had no confirmation in the { $waited } since its last attempt.
    .concept = retry
queue-decision-refuses = { $node } refuses payment { $payment }. Its queue is full.
    .concept = message-queue
queue-decision-refuses-again = { $node } refuses payment { $payment } again. It has refused it before, and the client may have been told so.
    .concept = idempotency
queue-decision-had-payment = { $node } does not queue payment { $payment } a second time. The payment has been in the queue before, so { $node } only repeats its confirmation.
    .concept = idempotency
queue-decision-delivers = { $node } delivers payment { $payment } to { $consumer }. It keeps the payment in the queue while it waits for an acknowledgement.
    .concept = message-queue
queue-decision-delivers-and-deletes = { $node } delivers payment { $payment } to { $consumer }, and deletes it. With at-most-once delivery, the broker does not wait for an acknowledgement.
    .concept = message-queue
queue-decision-delivers-again = { $node } delivers payment { $payment } again, to { $consumer }. { $earlier } has not acknowledged it within { $waited }, so the visibility timeout has run out.
    .short = { $payment } was delivered again
    .concept = timeout
queue-decision-sets-aside = { $node } moves payment { $payment } to the dead-letter queue. It has reached the limit on deliveries without an acknowledgement, and now holds up no other payment.
    .short = { $payment } is a dead letter
    .concept = message-queue
queue-decision-fails = { $node } fails to process payment { $payment }. It is a poison message, which means that the program of any consumer would fail on it.
    .short = A poison message
    .concept = message-queue
queue-decision-gives-up = { $node } stops waiting for the receipt for payment { $payment }. { $ledger } has not replied in time, so { $node } cannot tell whether the payment is recorded.
    .concept = timeout
queue-decision-has-late-receipt = { $node } acknowledges payment { $payment } after a late receipt. It was no longer waiting, but the receipt shows that the payment is recorded.
    .concept = timeout
queue-decision-records = { $node } records payment { $payment }. The broker has delivered it to a consumer, which has passed it on to the ledger.
    .short = { $payment } has gone all the way
    .concept = message-queue
queue-decision-records-again = { $node } records payment { $payment } again. At this delivery level, the ledger does not check for duplicates.
    .short = No check for duplicates
    .concept = idempotency
queue-decision-recognises = { $node } ignores a copy of payment { $payment }. The ledger recognises its number, so it only repeats its receipt.
    .short = Duplicate ignored
    .concept = idempotency
queue-decision-forgets-numbers = { $node } has forgotten which payments it has recorded.
    .concept = idempotency
