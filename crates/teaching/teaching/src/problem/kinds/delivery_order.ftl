problem-fifo-delivery-title = Delivery in FIFO order
problem-fifo-delivery-summary = Work out the order in which FIFO multicast delivers messages.
problem-fifo-delivery-hint =
    Go through the arrivals in order, and keep a list of the messages that P3 holds back. A message
    waits only for earlier ones from the same sender. Check your list again after every delivery.
problem-causal-delivery-title = Delivery in causal order
problem-causal-delivery-summary = Work out the order in which causal multicast delivers messages.
problem-causal-delivery-hint =
    For each message, note what its sender had sent or delivered before sending it. P3 has to
    deliver those first. After every delivery, check whether a message that was held back can
    follow.
problem-delivery-statement =
    { $order ->
        [fifo] Three processes use *FIFO-ordered* multicast.
       *[causal] Three processes use *causally ordered* multicast.
    }
    P1 and P2 each multicast three messages, and the network reorders some of them.
    A process delivers its own messages at once, and every other message as early as the ordering
    allows.
problem-delivery-question = In which order does P3 deliver the six messages?
problem-delivery-caption = When each message is sent, and when it arrives
problem-delivery-sent = sent at { $time }
problem-delivery-arrives = arrives at { $time }
problem-delivery-held =
    Message *{ $name }* reaches P3 at time { $time }.
    { $order ->
        [fifo] Before sending it, { $sender } had sent { $awaited }, which P3 has not delivered yet.
       *[causal] Before sending it, { $sender } had sent or delivered { $awaited }, which P3 has not
            delivered yet.
    }
    So P3 holds it back.
    .words = P3 holds back { $name }
problem-delivery-delivered =
    Message *{ $name }* reaches P3 at time { $time }.
    { $order ->
        [fifo] { $early ->
            [0] No earlier message from { $sender } is missing, so P3 delivers it at once.
           *[other] The label “too early” refers to causal order, which FIFO does not promise. No earlier message from { $sender } is missing, so P3 delivers this one at once.
        }
       *[causal] No message that causally precedes it is missing, so P3 delivers it at once.
    }
    { $count ->
        [0] P3 has now delivered { $delivered }.
       *[other] That also releases { $released }. P3 has now delivered { $delivered }.
    }
    .words = P3 delivers { $name }
problem-delivery-waits = Message *{ $name }* has to wait for { $awaited }, and is delivered at time { $time }.
problem-delivery-others = The other messages are delivered when they arrive.
