# The texts of the playground.

pubsub-says-rule = { $level ->
        [0] An event that is lost stays lost. With at-most-once delivery, nothing is acknowledged or repeated.
        [1] An event may be processed twice. With at-least-once delivery, the broker keeps each event and repeats it until the subscriber acknowledges it.
       *[2] Receivers filter out repeated events. With exactly-once delivery, the broker keeps each event until it is acknowledged, and receivers ignore event numbers that they remember.
    }
    .concept = publish-subscribe
pubsub-says-subscribing = The broker has no subscriptions yet. Each subscriber first has to tell it which topics it wants.
    .concept = publish-subscribe
pubsub-says-backlog = { $node } has yet to acknowledge { $count ->
        [one] one event. The broker keeps it
       *[other] { $count } events. The broker keeps them
    } on its disk. Each subscriber has its own queue, so this holds up nobody else.
    .concept = message-queue
    .short = { $count ->
        [one] One event is
       *[other] { $count } events are
    } waiting
pubsub-says-subscriber-away = { $level ->
        [0] { $nodes } may miss events for good.
       *[other] The broker keeps events for { $nodes }.
    } { $nodes ->
        [one] That subscriber is
       *[other] Those subscribers are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, { $level ->
        [0] and the broker sends each event only once, whether or not it arrives.
       *[other] but matching events stay queued until acknowledged, so they can still arrive later.
    }
    .concept = publish-subscribe
    .short = { $level ->
        [0] It may miss events
       *[other] The broker keeps its events
    }
pubsub-says-not-subscribed = The broker queues no events for { $nodes }. { $nodes ->
        [one] That subscriber is
       *[other] Those subscribers are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, and the broker has no subscription for { $nodes ->
        [one] it
       *[other] them
    }.
    .concept = publish-subscribe
    .short = No events are kept for it
pubsub-says-broker-stopped = No new event can reach any subscriber. All events go through { $nodes }, which is { $fault ->
        [down] down
       *[paused] paused
    }. { $level ->
        [0] The publisher expects no acknowledgement, so it does not notice.
       *[other] The publisher has to repeat any new event until the broker is back.
    }
    .concept = publish-subscribe
    .short = No event gets through
pubsub-says-publisher-stopped = No new events are published. { $nodes } is { $fault ->
        [down] down
       *[paused] paused
    }, but subscribers depend only on the broker, so any event that is already there can still be delivered.
    .concept = publish-subscribe
    .short = No new events
pubsub-says-publisher-cut-off = { $level ->
        [0] New events may be lost.
       *[other] New events get no acknowledgement.
    } { $nodes } is { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, { $level ->
        [0] and it sends each event only once, whether or not it gets through.
       *[other] so it has to keep sending each new event while the client waits.
    }
    .concept = partition
    .short = No contact with the broker
pubsub-says-unwanted = { $node } processed an event that it never asked for. It was sent event { $place } because the broker ignores the filters that say which topics each subscriber wants.
    .concept = publish-subscribe
pubsub-says-forgot-numbers = { $node } processed event { $place } twice. It kept the numbers of its events only in memory, so after a restart it did not recognise the copy.
    .concept = idempotency

pubsub-control-level = Delivery guarantee
pubsub-control-subscribers = Subscribers
pubsub-control-work_ms = Service time
pubsub-control-slow = Last subscriber’s slowdown
pubsub-control-late_ms = Late subscription
pubsub-control-retry_ms = Retry timeout
pubsub-control-second_handshake = Four-way handshake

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

## What a new value of a control changes, and how to see it

pubsub-changed-level = { $value ->
        [0] Events are now delivered at most once. Nothing is sent again, so a lost event stays lost.
        [1] Events are now delivered at least once. They are sent again until they are acknowledged, so one may be processed twice.
       *[2] Events now take effect exactly once. They are still sent again, but a receiver recognises a copy by its number.
    } Raise the loss, and publish a few orders.
pubsub-changed-loss = { $value ->
        [0] The network no longer loses messages at random. An event can reach its subscribers at the first attempt.
       *[other] The network now loses { $value } % of the messages. { $level ->
                [0] Nothing is sent again, so subscribers miss events
                [1] After a lost acknowledgement an event is sent again, and may be processed twice
               *[other] Events are sent again, and receivers filter out the copies
            }.
    } Publish a few orders.
pubsub-changed-subscribers = The broker now has { $value ->
        [one] one subscriber
       *[other] { $value } subscribers
    }. The publisher still sends each event once, and the broker copies it for those that want its topic. Publish an order, and follow it.

## Decisions

pubsub-decision-passes-on = { $node } finds { $count ->
        [0] no subscriber
        [one] one subscriber
       *[other] { $count } subscribers
    } for event { $event }. It compares the event’s topic, { $topic }, with the filters that say which topics each subscriber has asked for.
    .short = { $count ->
        [one] One filter matches
       *[other] { $count } filters match
    }
    .concept = publish-subscribe
pubsub-decision-passes-to-all = { $node } ignores the subscribers’ filters for event { $event }.
    .concept = publish-subscribe
pubsub-decision-adds-subscriber = { $node } subscribes { $subscriber } to { $filter }.
    .concept = publish-subscribe
pubsub-decision-has-retained = { $node } passes the retained event { $event } on to { $subscriber }. It was published before { $subscriber } subscribed, but the broker has kept it as the latest event on { $topic }.
    .concept = publish-subscribe
pubsub-decision-sends-again = { $node } sends event { $event } to { $receiver } again. It has had no acknowledgement in the { $waited } since its last attempt, so it cannot tell whether the event has arrived.
    .short = Sent event { $event } again
    .concept = retry
pubsub-decision-releases-again = { $node } repeats the release of event { $event } to { $receiver }. It has had no completion in the { $waited } since its last attempt.
    .concept = retry
pubsub-decision-processes-again = { $node } processes event { $event } again. At this delivery level, a subscriber can take a copy for a new event.
    .short = Event { $event } was repeated
    .concept = idempotency
pubsub-decision-recognises = { $node } ignores a copy of event { $event }. It recognises the event’s number, so it only repeats its acknowledgement.
    .short = Duplicate ignored
    .concept = idempotency
pubsub-decision-forgets-numbers = { $node } has forgotten which events it has processed.
    .concept = idempotency
pubsub-decision-holds-back = { $node } holds event { $event } back. It has not yet accepted the preceding event on { $topic }, and must keep the order.
    .concept = publish-subscribe
pubsub-decision-stops-waiting = { $node } stops waiting for an event before event { $event }. That event has not arrived in time, and may have been lost.
    .concept = timeout
pubsub-decision-is-overtaken = { $node } ignores the late event { $event }. It has already accepted a later event on { $topic }, and must keep the order.
    .concept = publish-subscribe
pubsub-decision-subscribes-again = { $node } subscribes again. It has learned that { $broker } has restarted without its subscription.
    .concept = crash-recovery
