# The texts of diagrams and their editor.
diagram-title = Space-time diagram
diagram-untitled = Untitled
diagram-about = Processes go through the events of a diagram, and stamp them with logical clocks.
diagram-class-process = process
diagram-role-process = process
    .meaning = One line of the diagram.
diagram-role-beyond-cut = depends on an event outside the cut
    .meaning = One of its events is inside the cut, but a cause of that event is not.
diagram-message-message = message
    .meaning = It carries the timestamps of the event that sent it.
diagram-timer-due = next event
diagram-field-lamport = Lamport clock
diagram-field-vector = vector clock
diagram-field-counter = vector counter
diagram-field-past = knows of event
diagram-note-event = { $stamp ->
    [none] Event { $event } takes place at { $node }.
   *[other] Event { $event } of { $node } gets the timestamp { $stamp }.
}
diagram-event-boot = { $node } starts with its clocks at zero.
diagram-cannot-branch = A diagram runs exactly as it is drawn, without faults, clients or network settings.

## Mistakes in the text

diagram-error-in-line = Line { $line }: { $reason }
diagram-error-empty = A diagram needs at least one process. Start with a line such as “p1: a b”.
diagram-error-version = This release of Faultline only reads diagrams of version 1.
diagram-error-line = Expected a process such as “p1: a b”, or a message such as “a -> c”.
diagram-error-arrow-in-process = Put each message on a line of its own, such as “a -> c”.
diagram-error-name = “{ $name }” cannot be the name of an event. Use a short word that starts with a letter, such as a or e12.
diagram-error-name-taken = There is already an event called “{ $name }”. Each event needs its own name.
diagram-error-unknown-event = There is no event called “{ $name }”. Add it to the line of a process first.
diagram-error-missing-event = The name of an event is missing. Write a message as “a -> c”, and a note as “note a: text”.
diagram-error-process-as-event = “{ $name }” is a process. Name one of its events here.
diagram-error-same-process = Events { $from } and { $to } belong to the same process. A message must go to another process.
diagram-error-message-twice = There is already a message from { $from } to { $to }.
diagram-error-cycle = This message would arrive before it was sent, because { $to } happened before { $from }.
diagram-error-move = The event cannot move there, because a message would arrive before it was sent.
diagram-error-show = Write “show: vector”, “show: lamport” or “show: none”.
diagram-error-select = Select one event, or two to compare them.
diagram-error-ask = Write “ask: vector a”, “ask: lamport a”, “ask: order a b” or “ask: cut”.
diagram-error-no-cut = The question is about a cut, so add a line such as “cut: a c”.
diagram-error-long-vector = This vector is too long for a question. Choose an earlier event, or use fewer processes.
diagram-error-other-kind = “{ $name }” begins another kind of diagram. Faultline only reads the sequence diagrams of Mermaid and PlantUML.
diagram-error-plantuml-kind = This line belongs to { $kind ->
    [state] a state diagram
    [class] a class or object diagram
    [activity] an activity diagram
    [use-case] a use case diagram
    [component] a component or deployment diagram
    [timing] a timing diagram
   *[other] another kind of diagram
}. Faultline only reads sequence diagrams.
diagram-error-sequence-line = Faultline cannot read “{ $name }” as a part of this sequence diagram. Correct or remove the line.
diagram-error-no-end = The line that ends “{ $name }” is missing.
diagram-error-no-participants = This sequence diagram has no participants. Add a message such as “A ->> B: hello”.
diagram-error-limit = { $what ->
    [processes] A diagram can have at most { $max } processes.
    [events] A diagram can have at most { $max } events.
    [messages] A diagram can have at most { $max } messages.
    [columns] A diagram can be at most { $max } columns wide. Remove some of the dots.
    [bytes] The text of a diagram can have at most { $max } bytes.
   *[characters] This name or label can have at most { $max } characters.
}

## Lines that are not drawn as they were written

diagram-remark-replaced = “{ $name }” is ignored, because a later line of the same kind replaces it.
diagram-remark-backwards = “{ $name }” is read as the name of a process. Write a message from left to right, as in “a -> c”.
diagram-remark-shortened = A long text is shortened to “{ $name }”.
diagram-remark-left-out = “{ $name }” cannot be drawn and is left out.
diagram-remark-once = The messages in “{ $name }” are drawn once, in their written order and without a frame.
diagram-remark-in-turn = The branches of “{ $name }” may interleave in other ways too. The diagram shows the run in which each participant takes them in their written order.
diagram-remark-parallel = “{ $name }” is sent before the messages that are parallel to it arrive.
diagram-remark-delay = “{ $name }” arrives before the next line. To let two messages cross, begin the second one with “&”.
diagram-remark-heading = “{ $name }” is drawn as a note at the nearest events of its participants.
diagram-remark-destroyed = “{ $name }” ends a participant, but its line goes on in the figure.
diagram-remark-branch = The branch “{ $name }” is left out, because a diagram shows only one run.
diagram-remark-both-ways = “{ $name }” is drawn as a message and its reply.
diagram-remark-one-end = “{ $name }” is drawn as a single event, because the message is lost or its other end is outside the diagram.
diagram-remark-full = Everything from here on is left out, because a diagram can have at most { $max } events.
diagram-remark-further = Another diagram begins here. Only the first one is drawn.
diagram-remark-more = Further lines that are not drawn as written: { $count }.

## The figure

diagram-lost = { $label } (lost)
diagram-legend-in-transit = message in transit
diagram-legend-before = happened before { $event }
diagram-legend-concurrent = concurrent with { $event }
diagram-legend-after = happened after { $event }
diagram-legend-cut = cut
diagram-legend-consistent = consistent cut
diagram-legend-inconsistent = inconsistent cut
diagram-column-process = Process
diagram-column-event = Event
diagram-column-sender = Receives from
diagram-column-message = Message
diagram-column-stamp = Timestamp
diagram-column-cut = Inside the cut
diagram-column-remark = Note
diagram-yes = Yes
diagram-no = No

## Explanations

diagram-before = { $count ->
    [0] No event happened before { $event }.
    [1] Only { $events } happened before { $event }.
   *[other] Events { $events } happened before { $event }.
}
diagram-after = { $count ->
    [0] No event happened after { $event }.
    [1] Only { $events } happened after { $event }.
   *[other] Events { $events } happened after { $event }.
}
diagram-concurrent = { $count ->
    [0] No event is concurrent with { $event }.
    [1] Only { $events } is concurrent with { $event }.
   *[other] Events { $events } are concurrent with { $event }.
}
diagram-why-lamport = { $count ->
    [0] At event { $event }, { $process } adds 1 to its clock, which goes from { $before } to { $stamp }.
   *[other] At event { $event }, { $process } receives { $received } from { $senders } while its own clock shows { $before }. It takes the maximum and adds 1, which gives { $stamp }.
}
diagram-why-vector = { $count ->
    [0] At event { $event }, { $process } adds 1 to its own counter, so { $before } becomes { $stamp }.
   *[other] At event { $event }, { $process } receives { $received } from { $senders } while its own clock shows { $before }. It takes the maximum of each counter and adds 1 to its own, which gives { $stamp }.
}
diagram-why-before = Event { $one } happened before { $other }: no counter of { $one_vector } is greater than the same counter of { $other_vector }.
diagram-why-concurrent = Events { $one } and { $other } are concurrent: { $one_vector } is greater in the counter for { $one_process }, but { $other_vector } is greater in the counter for { $other_process }.
diagram-why-consistent = The cut is consistent: every message that is received inside it was also sent inside it. { $count ->
    [0] No message is in transit.
    [1] The message { $messages } is still in transit, which is allowed.
   *[other] The messages { $messages } are still in transit, which is allowed.
}
diagram-why-inconsistent = { $count ->
    [1] The cut is inconsistent: the message { $messages } is received inside the cut, but sent outside it.
   *[other] The cut is inconsistent: the messages { $messages } are received inside the cut, but sent outside it.
}

## Questions

diagram-ask-timestamp = { $clock ->
    [lamport] What is the Lamport timestamp of { $event }?
   *[vector] What is the vector timestamp of { $event }?
}
diagram-ask-order = How are events { $one } and { $other } ordered?
diagram-ask-cut = Is this cut consistent?
diagram-option-before = { $one } happened before { $other }
diagram-option-concurrent = They are concurrent
diagram-given-lamport = Each line is a process, and each arrow is a message. Every process has a Lamport clock that starts at 0 and counts every event.
diagram-given-vector = Each line is a process, and each arrow is a message. Every process has a vector clock that starts with zeros and counts every event. Its counters are in the order of the lines, from top to bottom.
diagram-given-order = Each line is a process, and each arrow is a message. The question is about the happened-before relation.
diagram-given-cut = Each line is a process, and each arrow is a message. The cut contains the events to the left of the dashed line.
diagram-rule-lamport = A Lamport clock goes up by 1 at every event. When a message arrives, the clock first catches up with the message’s timestamp if that is greater.
diagram-rule-vector = A process adds 1 to its own counter at every event. When a message arrives, it first takes the maximum of its vector and the message’s vector, counter by counter.
diagram-rule-order = One event happened before another if you can get from the first to the second by following lines and arrows forwards. If there is no such path in either direction, they are concurrent.
diagram-rule-cut = A cut is consistent if every message that is received inside it was also sent inside it. An arrow may leave the cut, but no arrow may enter it.

## The editor

diagram-editor = Your own diagram
    .hint = Click a line to add an event, and drag from one line to another to send a message. You can also type the diagram:
    .text = Text of the diagram
    .undo = Undo
    .redo = Redo
    .clear = Clear
    .drafts = Your diagrams
    .unsaved = The browser does not keep this diagram. Save it with Share before you leave.
    .held = Faultline crashed while this diagram was open, so it has not been drawn. You can edit it first.
    .draw-held = Draw it
    .add-process = Add process
    .remove-process = Remove { $process }
    .add-event = Add an event to { $process }
    .event = Event { $event } of { $process }
    .show = Show
    .lamport = Lamport
    .vector = Vector
    .cut = Cut
    .cut-handle = Cut at { $process }: drag it, or use the left and right arrow keys
    .select-hint = Select an event to see what happened before it, and what is concurrent with it.
    .compare = Compare with
    .send = Send a message to
    .new-event = a new event of { $process }
    .remove-event = Delete event { $event }
    .remove-message = Delete message { $message }
    .ask = Ask it as a question
    .save = Save for slides
    .svg = Save as SVG
    .png = Save as PNG
    .fix-first = Correct the text or press Undo before you go on drawing.
    .syntax = What can I type?
    .syntax-process = a process and its events; each dot leaves a gap
    .syntax-message = a message, with an optional label
    .syntax-note = a few words at an event
    .syntax-heading = a heading
    .syntax-cut = a cut just after these events
    .syntax-sequence = starts a sequence diagram pasted from Mermaid; PlantUML works too
    .syntax-ask = question marks instead of a timestamp
