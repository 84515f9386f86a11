problem-clocks-process = Process { $process } has the events { $events }, in this order.
problem-clocks-message = A message is sent at { $from } and received at { $to }.
problem-clocks-named-message = Message { $name } is sent at { $from } and received at { $to }.
problem-clocks-cut = The cut passes just after the events { $events }.
problem-clocks-update = { $received ->
    [0] Add 1
   *[other] Take the maximum, then add 1
}

problem-lamport-timestamp-title = The Lamport timestamp of an event
problem-lamport-timestamp-summary = Follow the Lamport clocks of three processes through a space-time diagram.
problem-lamport-timestamp-hint =
    Write a number beside every event that leads to this one, starting from the left. When a message
    arrives, compare its timestamp with the receiver’s clock, and remember that receiving is an
    event too.
problem-lamport-timestamp-statement =
    Three processes exchange the messages shown below. Each has a Lamport clock that starts at 0.
    Every dot counts as an event, including those that send or receive a message.
    The increment is 1, and the timestamp of an event is the value of the clock just after it.

problem-vector-timestamp-title = The vector timestamp of an event
problem-vector-timestamp-summary = Follow the vector clocks of three processes through a space-time diagram.
problem-vector-timestamp-hint =
    For each process, count its events from which you can reach this event along lines and arrows. A
    path may lead through a third process, and the event itself counts too.
problem-vector-timestamp-statement =
    Three processes exchange the messages shown below.
    Each has a vector clock that starts at (0, 0, 0), with counters for p1, p2 and p3 in this order.
    Every dot counts as an event, including those that send or receive a message.
    The timestamp of an event is the value of the clock just after it.

problem-concurrent-events-title = Concurrent events
problem-concurrent-events-summary = Find all events that happened neither before nor after a given event.
problem-concurrent-events-hint =
    Being further left in the diagram does not mean that an event happened before. Follow the lines
    and arrows backwards from the given event, then forwards, and cross out every event that you
    reach.
problem-concurrent-events-statement =
    Three processes exchange the messages shown below, and do not communicate in any other way.
    Every dot is an event.
problem-concurrent-events-question = Which events are concurrent with event { $event }?
problem-concurrent-events-past = Start at { $event }, and follow the lines and arrows backwards.
    .words = Which events lead to { $event }?
problem-concurrent-events-example = No path to or from { $event }

problem-consistent-cut-title = Consistent cuts
problem-consistent-cut-summary = Decide whether a cut is consistent, and name any messages that make it inconsistent.
problem-consistent-cut-hint =
    Look at each arrow that crosses the dashed line, and at the direction in which it crosses. Would
    the cut show a message that is still on its way, or one that nobody has sent yet?
problem-consistent-cut-statement =
    Three processes exchange the messages { $messages }.
    The dashed line is a cut, which contains all events to its left.
problem-consistent-cut-route = { $name } (from { $from } to { $to })
problem-consistent-cut-question = Is the cut consistent? Which messages, if any, make it inconsistent?
problem-consistent-cut-verdict = Consistent
problem-consistent-cut-yes = yes
problem-consistent-cut-no = no
problem-consistent-cut-messages = Messages that make it inconsistent
problem-consistent-cut-enters =
    Message { $name } is received at { $to }, inside the cut, but it is sent at { $from }, outside the cut.
    So the cut contains an effect without its cause.
    .words = Received, but not yet sent
problem-consistent-cut-leaves =
    Message { $name } is sent at { $from }, inside the cut, and received at { $to }, outside the cut.
    That is allowed: at the time of the cut, the message is in transit.
    .words = Received after the cut
