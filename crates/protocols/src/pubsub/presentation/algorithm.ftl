# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

pubsub-line-subscribing = **to** subscribe:
pubsub-line-subscribe = send my filter to the broker until it confirms, and again if it loses my session
pubsub-line-session = the broker saves a session with that filter
pubsub-line-retained = a new session gets the retained event of each matching topic

pubsub-line-publishing = **to** publish an event:
pubsub-line-publish = send it to the broker, with its topic
pubsub-line-match = the broker finds the subscribers whose filters match, and queues the event for them unless delivery is at most once
pubsub-line-deliver = the broker sends it to each of them
pubsub-line-process = each subscriber processes its events in turn, and saves their numbers

pubsub-line-at-least-once = **with** at-least-once or exactly-once delivery:
pubsub-line-confirm = the broker acknowledges an event only once it is on disk
pubsub-line-acknowledge = a subscriber acknowledges it only after processing it
pubsub-line-next = only then does the broker remove it from that subscriber's queue, and send the next
pubsub-line-retry = **if** no acknowledgement comes in time: send the event again

pubsub-line-duplicates = **with** exactly-once delivery, or if a retry arrives after a later event on the same topic:
pubsub-line-recognise = **if** I have already handled an event with this number: acknowledge it, and do nothing else
pubsub-line-recover = **after** a restart: read the known numbers from my disk

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

pubsub-did-subscribes-again = subscribes again
pubsub-did-adds-subscriber = adds { $subscriber }
    .here = with the filter { $filter }
pubsub-did-has-retained = sends a retained event
    .here = event { $event } on { $topic }, to { $subscriber }
pubsub-did-publishes = publishes event { $event }
    .here = on { $topic }
pubsub-did-passes-on = passes event { $event } on
    .here = subscribers for { $topic }: { $count }
pubsub-did-passes-to-all = ignores the filters
    .here = event { $event } on { $topic } goes to all subscribers
pubsub-did-processes = processes event { $event }
    .here = on { $topic }
pubsub-did-processes-again = processes event { $event } again
    .here = on { $topic }
pubsub-did-acknowledges-early = acknowledges event { $event } early
pubsub-did-sends-again = resends event { $event }
    .here = to { $receiver }, after { $waited }
pubsub-did-recognises = skips a duplicate
    .here = event { $event }
pubsub-did-forgets-numbers = forgets the numbers
pubsub-did-is-subscribed = is subscribed
pubsub-did-holds-back = holds event { $event } back
pubsub-did-stops-waiting = stops waiting for an earlier event
pubsub-did-is-overtaken = ignores the late event { $event }
pubsub-did-releases = releases event { $event }
pubsub-did-releases-again = releases event { $event } again
