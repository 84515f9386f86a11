# The texts of the playground.

pubsub-says-rule = { $level ->
        [0] With at-most-once delivery, nothing is acknowledged or repeated, so an event that is lost stays lost.
        [1] With at-least-once delivery, the broker keeps each event until the subscriber acknowledges it. A repeated event may be processed twice.
       *[2] With exactly-once delivery, the broker keeps each event until it is acknowledged, and receivers ignore event numbers that they remember.
    }
    .concept = publish-subscribe
pubsub-says-subscribing = The broker has no subscriptions yet. Each subscriber first has to tell it which topics it wants.
    .concept = publish-subscribe
pubsub-says-published = { $node } has published event { $event } on the topic { $topic }. It sends it only to the broker, and does not know who is listening.
    .concept = publish-subscribe
pubsub-says-matched = { $node } compared the topic { $topic } with its subscribers’ filters, and found that event { $event } is for { $count ->
        [0] none
        [one] one
       *[other] { $count }
    } of them.
    .concept = publish-subscribe
    .short = { $count ->
        [one] One filter matches
       *[other] { $count } filters match
    }
pubsub-says-processed = { $nodes } received and processed event { $event }, because { $nodes ->
        [one] its filter matches
       *[other] their filters match
    } the topic { $topic }.
    .concept = publish-subscribe
pubsub-says-retained = { $subscriber } subscribed after event { $event } was published, but { $node } had retained it as the latest one on { $topic }.
    .concept = publish-subscribe
pubsub-says-sent-again = { $node } had no acknowledgement of event { $event } from { $receiver } in time, so it sent the event again.
    .concept = retry
    .short = Sent event { $event } again
pubsub-says-processed-again = { $node } processed event { $event } more than once. The event arrived again, and at this delivery level a subscriber takes such a copy for a new event.
    .concept = idempotency
    .short = Event { $event } was repeated
pubsub-says-recognised = Event { $event } reached { $node } again. It recognised the number, so it only repeated its acknowledgement.
    .concept = idempotency
    .short = Duplicate ignored
pubsub-says-backlog = The broker has { $count ->
        [one] one event
       *[other] { $count } events
    } on its disk that { $node } has not acknowledged. Each subscriber has its own queue, so this holds up nobody else.
    .concept = message-queue
    .short = { $count ->
        [one] One event is
       *[other] { $count } events are
    } waiting
pubsub-says-subscriber-away = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }. { $level ->
        [0] The broker sends each event only once, so any event that does not arrive is missed for good.
       *[other] The broker keeps any matching event in a queue until it is acknowledged, so it can still be delivered later.
    }
    .concept = publish-subscribe
    .short = { $level ->
        [0] It may miss events
       *[other] The broker keeps its events
    }
pubsub-says-not-subscribed = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, and the broker has no subscription for { $nodes ->
        [one] it
       *[other] them
    }, so it queues no events for later.
    .concept = publish-subscribe
    .short = No events are kept for it
pubsub-says-broker-stopped = { $nodes } is { $fault ->
        [down] down
       *[paused] paused
    }. All events go through it, so no new event can reach any subscriber. { $level ->
        [0] The publisher expects no acknowledgement, so it does not notice.
       *[other] The publisher has to repeat any new event until the broker is back.
    }
    .concept = publish-subscribe
    .short = No event gets through
pubsub-says-publisher-stopped = { $nodes } is { $fault ->
        [down] down
       *[paused] paused
    }, so no new events are published. Subscribers depend only on the broker, so any event that is already there can still be delivered.
    .concept = publish-subscribe
    .short = No new events
pubsub-says-publisher-cut-off = { $nodes } is { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }. { $level ->
        [0] It sends each event only once, so one that does not get through is lost.
       *[other] It gets no acknowledgement for a new event, so it has to keep sending it while the client waits.
    }
    .concept = partition
    .short = No contact with the broker
pubsub-says-unwanted = { $node } processed event { $place }, which it had never asked for, because the broker ignores the filters.
    .concept = publish-subscribe
pubsub-says-forgot-numbers = { $node } processed event { $place } twice. It kept the numbers of its events only in memory, so after a restart it did not recognise the copy.
    .concept = idempotency
pubsub-says-publisher-restarted = { $node } has restarted and can publish again. It has forgotten any event that the broker had not acknowledged.
    .concept = crash-recovery
    .short = Publishing again
pubsub-says-broker-restarted = { $node } has restarted, and carries on with the subscriptions and queues that are on its disk.
    .concept = crash-recovery
    .short = Continues from its disk
pubsub-says-subscriber-restarted = { $node } has restarted, and can catch up on any events that the broker has queued for it.
    .concept = crash-recovery
    .short = Back, and able to catch up
pubsub-says-subscriber-missed = { $node } has restarted, but with at-most-once delivery the broker does not repeat the events that it sent in the meantime.
    .concept = publish-subscribe
    .short = Missed events stay lost
pubsub-says-reconnected = All nodes can reach the broker again, so new and queued events can get through.
    .concept = partition

pubsub-control-level = Delivery guarantee
pubsub-control-subscribers = Subscribers

pubsub-button-order = Publish order/new
pubsub-button-pay = Publish order/paid
pubsub-button-price = Publish price/lamp

pubsub-goal-backlog = Make three events wait for one subscriber
    .hint = Crash a subscriber and publish three new orders. Restart it afterwards to see it catch up.
    .shows = With a broker in between, publisher and subscriber do not have to be running at the same time.
pubsub-goal-duplicate = Make a subscriber process an event twice
    .hint = Let the network lose 40 % of the messages, and publish a few orders.
    .shows = A lost acknowledgement looks like a lost event, so the sender repeats something that has already arrived.
pubsub-goal-recognise = Have a duplicate filtered out by “exactly once”
    .hint = Choose “exactly once”, keep losing messages, and publish a few orders.
    .shows = Messages still arrive twice. It is the receiver’s memory that makes each event count once.
