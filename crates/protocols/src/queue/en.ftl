# The texts of the protocol. A key is the protocol, the kind of thing, and its id.
queue-title = Message queue
queue-about = A program puts work into a queue, and does not wait until it is done. Other programs take the work out and do it. But what if one of them crashes before it has finished?

queue-class-producer = producer
queue-class-broker = broker
queue-class-consumer = consumer
queue-class-ledger = ledger
queue-role-producer = producer
    .meaning = It takes payments from clients, and puts them into the queue.
queue-role-broker = broker
    .meaning = It keeps the queue, and delivers the payments to the consumers.
queue-role-idle = idle
    .meaning = The consumer is waiting for a payment.
queue-role-busy = busy
    .meaning = The consumer is working on a payment.
queue-role-ledger = ledger
    .meaning = It records the payments that have been checked.
queue-badge = { $number ->
    [one] one payment
   *[other] { $number } payments
    }
    .meaning = How many payments the ledger has recorded.
queue-strip = payments
    .meaning = Each has the letter of its account, and a number. At the producer: payments that are not confirmed. At the broker: the queue; the filled ones are delivered, but not acknowledged yet. At a consumer: the payment that it is working on. At the ledger: the last payments that it has recorded.

queue-message-put = payment
    .article = a
    .meaning = The producer wants the payment to be put into the queue.
    .short = Put { $payment }
queue-message-stored = confirmation
    .article = a
    .meaning = The payment is in the queue.
    .short = { $payment } stored
queue-message-full = refusal
    .article = a
    .meaning = The queue was full when the payment first arrived.
    .short = Full: try later
queue-message-fetch = fetch request
    .article = a
    .meaning = The consumer is free, and asks for the next payment.
    .short = Next?
queue-message-deliver = delivery
    .article = a
    .meaning = A payment from the queue, for the consumer to work on.
    .short = Check { $payment }
queue-message-acknowledge = acknowledgement
    .article = an
    .meaning = The consumer says that it has done its work on a payment, so the broker can delete it.
    .short = Ack { $payment }
queue-message-record = checked payment
    .article = a
    .meaning = The ledger is asked to record the payment.
    .short = Record { $payment }
queue-message-recorded = receipt
    .article = a
    .meaning = The payment is recorded.
    .short = { $payment } recorded
queue-timer-retry = retry
    .meaning = If it runs out before a reply arrives, the node asks again, or gives up.
queue-timer-work = work
    .meaning = When it runs out, the consumer has checked its payment, or its program fails on it.
queue-timer-visibility = visibility
    .meaning = If it runs out before an acknowledgement arrives, the broker delivers the payment again, or moves it to the dead-letter queue.

queue-field-open = payments without a confirmation
queue-field-stored = payments confirmed by the broker since this node started
queue-field-queue = payments in the queue
queue-field-dead-letters = dead letters
queue-field-payment = payment
queue-field-done = payments done since its start
queue-field-payments = payments recorded

queue-note-puts = { $node } sends payment { $payment } to { $broker }.
queue-note-puts-again = { $node } has had no confirmation in the { $waited } since it last sent payment { $payment }, and sends it again.
queue-note-stores = { $node } puts payment { $payment } into the queue, { $ahead ->
    [0] which was empty
    [one] behind one other payment
   *[other] behind { $ahead } other payments
    }.
queue-note-has-payment = Payment { $payment } is already in the queue. { $node } only repeats its confirmation.
queue-note-refuses = The queue is full, with { $length ->
    [one] one payment
   *[other] { $length } payments
    }. { $node } refuses payment { $payment }.
queue-note-delivers = { $node } delivers payment { $payment } to { $consumer }, and keeps it in the queue.
queue-note-delivers-again = { $earlier } has not acknowledged payment { $payment } within { $waited }. { $node } delivers it again, to { $consumer }.
queue-note-delivers-and-deletes = { $node } deletes payment { $payment } from the queue, and delivers it to { $consumer }.
queue-note-sets-aside = { $node } has delivered payment { $payment } { $deliveries ->
    [one] once
   *[other] { $deliveries } times
    } in a row since its own last start or restart, and no consumer has acknowledged it in time. { $node } moves it to the dead-letter queue.
queue-note-deletes = { $consumer } has acknowledged payment { $payment }, so { $node } deletes it from the queue.
queue-note-is-busy = { $node } is busy, and ignores payment { $payment }.
queue-note-acknowledges-early = { $node } acknowledges payment { $payment } before it has checked it. The rule is broken on purpose.
queue-note-fails = The program of { $node } fails on payment { $payment }. It starts again, and asks for the next payment.
queue-note-gives-up = { $node } has had no receipt for payment { $payment } from { $ledger } in time, and gives up.
queue-note-records = { $node } records payment { $payment }.
queue-note-records-again = { $node } records payment { $payment } again.
queue-note-recognises = { $node } has recorded payment { $payment } before. It does not record it again, and only repeats its receipt.
queue-note-forgets-numbers = { $node } starts without the numbers of the payments that it has recorded. The rule is broken on purpose.
queue-note-had-payment = { $node } recognises payment { $payment }, which has been in the queue before. It only repeats its confirmation.
queue-note-refuses-again = { $node } has refused payment { $payment } before, and its client may have been told so. It repeats its refusal.
queue-note-has-late-receipt = { $node } is not waiting for this receipt, but it shows that payment { $payment } is recorded. So { $node } acknowledges the payment.

queue-request-pay = { $client } sends { $node } a payment from account { $account }.
    .short = pay
queue-request-faulty = { $client } sends { $node } a payment from account { $account } with a mistake in it: the program of every consumer will fail on it.
    .short = pay

queue-answer-accepted = accepted
queue-answer-sent = sent, without a confirmation
    .short = sent
queue-answer-try-later = the queue is full, try again later
    .short = try again later
queue-answer-ask-producer = ask the producer

queue-property-nothing-lost = No payment is lost
queue-property-nothing-lost-says = A payment that the broker has confirmed is in the queue, recorded, or in the dead-letter queue. The level “at most once” does not promise this. Nor is it promised if the broker or the ledger loses its disk.
queue-property-recorded-once = Recorded once
queue-property-recorded-once-says = No payment is recorded twice. The level “effectively once” promises this, “at least once” does not, and “at most once” does only if the network delivers no message twice. What the ledger has lost with its disk does not count.
queue-property-order-kept = The order is kept
queue-property-order-kept-says = Payments of the same partition are recorded in the order in which they entered the queue, except for dead letters and for payments that are recorded again. The level “at most once” does not promise this.
queue-property-done-in-time = Done in time
queue-property-done-in-time-says = Once all nodes are up and no message is lost, the first payment in the queue is soon processed. If there is no limit on deliveries, this is not promised for payments on which every consumer fails.

queue-knob-level = how many times a payment takes effect (0: at most once, 1: at least once, 2: effectively once)
    .premise = { $value ->
        [0] at most once: nothing is acknowledged
        [1] at least once: consumers acknowledge payments
       *[other] effectively once: the ledger compares numbers
    }
queue-knob-consumers = consumers
queue-knob-partitions = partitions of the queue
queue-knob-work_ms = how long a consumer works on a payment
queue-knob-slow = factor by which the last consumer is slower
queue-knob-visibility_ms = visibility timeout: how long the broker waits for an acknowledgement
    .premise = the broker waits { $value } for an acknowledgement
queue-knob-deliveries_max = number of deliveries after which a payment goes to the dead-letter queue, counted since the broker last started (0: never)
    .premise = { $value ->
        [0] no dead letters
       *[other] a payment is delivered at most { $value } times
    }
queue-knob-capacity = how many payments the queue can hold (0: no limit)
    .premise = { $value ->
        [0] the queue has no limit
       *[other] the queue holds at most { $value } payments
    }
queue-knob-retry_ms = how long producer and consumers wait for a reply
queue-knob-confirm_early = the broker confirms a payment before it is on disk
queue-knob-acknowledge_early = consumers acknowledge a payment before they have checked it
queue-knob-forget_numbers = the ledger forgets the numbers of its payments when it restarts
queue-knob-ignore_partitions = the broker delivers a payment before the previous one of its partition is done
    .premise = { $value ->
        [0] the payments of an account share a partition
       *[other] two payments of a partition at a time
    }
queue-knob-deliver_once = the broker never delivers a payment again

## The picture

queue-picture-focus = Graph
queue-picture-focus-overview = Payments received and done
queue-picture-focus-timeline = Each payment over time
queue-picture-focus-consumers = One payment over time
queue-picture-focus-partitions = The partitions over time
queue-picture-focus-places = The slots of the queue
queue-picture-producer = Producer
queue-picture-broker = Broker
queue-picture-consumer = Consumer { $number }
queue-picture-ledger = Ledger
queue-picture-client = Client { $client }
queue-picture-queued = { $count ->
    [0] empty queue
   *[other] { $count } in the queue
    }
queue-picture-is-full = queue is full
queue-picture-dead-letters = dead letters
queue-picture-is-idle = idle
queue-picture-has = has { $payments }
queue-picture-recorded = { $count } recorded
queue-picture-is-recorded = has { $payment }
queue-picture-is-not-recorded = no { $payment } yet
queue-picture-has-duplicate = has { $payment } twice
queue-picture-capacity = full
queue-picture-keeps = keeps { $payments }
queue-picture-deletes = deletes { $payment }
queue-picture-fails = try { $count } fails
queue-picture-sets-aside = dead letter: { $payment }
queue-picture-acknowledges-early = acks at once
queue-picture-recognises = known, so ignored
queue-picture-no-acknowledgement = keeps { $payment }: no ack in { $waited }
queue-picture-awaits = keeps { $payment }, waits for an ack: { $waited } of { $limit }
queue-picture-sent-acknowledge = ack
queue-picture-partition = partition { $number }
queue-picture-holds-back = { $payment } waits for { $first }
queue-picture-works = works on { $payment }
queue-picture-works-slowly = works slowly on { $payment }
queue-picture-remembers = remembers { $payments }
queue-picture-again = { $payment } again
queue-picture-payment = payment { $payment }
queue-picture-acknowledges = Ack { $payment }
queue-picture-overtaken = { $ahead } before { $payment }!
queue-picture-is-lost = never gets { $payment }
queue-picture-no-ack-sent = no ack sent
queue-picture-answers = answers the client
queue-picture-payments = Payments
queue-picture-waiting = in the queue
queue-picture-accepted = accepted
queue-picture-done = recorded
queue-picture-refused = refused
queue-picture-places = The payments’ path
queue-picture-the-queue = The broker’s queue
queue-picture-full-queue = The queue is full
queue-picture-of-places = { $count } of { $places } places taken
queue-picture-behind = waits for { $payment }
queue-picture-tries = try { $count } of { $limit }
queue-picture-failures = { $count ->
    [one] failed once
   *[other] failed { $count } times
    }
queue-picture-were-refused = Refused: { $count }
queue-picture-try-later = full: try later
queue-picture-the-dead-letters = Dead letters
queue-picture-after-tries = { $count ->
    [one] after 1 try
   *[other] after { $count } tries
    }
queue-picture-records = record { $payment }
queue-picture-records-again = record { $payment } again
queue-picture-only-copy = { $payment } dies with it
queue-picture-sends = sends payments
queue-picture-gets-next = gets the next
queue-picture-is-slow = slow on { $payment }
queue-picture-is-down = crashed

# The graph
queue-picture-has-quorum = { $count } of { $whole } consumers can work
queue-picture-lacks-quorum = no new payment finishes here
queue-picture-failed-on = failed on { $payment }
queue-picture-had-no-receipt = no receipt for { $payment }
queue-picture-has-recorded = recorded { $payment }
queue-picture-ignored-copy = ignored { $payment }’s copy
queue-picture-has-sent = sent { $payment }
queue-picture-resends = resends { $payment }
queue-picture-in-queue = { $count } queued
queue-picture-gives-up-in = gives up in
queue-picture-retry-in = retry in
queue-picture-delivery = { $count ->
    [one] { $payment }: no ack yet
   *[other] { $payment }: delivery { $count }
}
queue-picture-awaits-receipt = awaits a receipt
queue-picture-holds = payment
queue-picture-finished = finished
queue-picture-entries = entries
queue-picture-fetches = a consumer asks for work
queue-picture-has-nothing = nothing to deliver
queue-picture-has-work = keeps payments
