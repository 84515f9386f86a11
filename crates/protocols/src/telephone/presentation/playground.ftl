# The texts of the playground.

telephone-says-rule = Every call needs a circuit. Each cell has { $circuits }, and a phone can only use the cell that it is in.
    .concept = telephone-network
telephone-says-still-reserved = { $peer } has lost contact with { $nodes }. It cannot know that yet, so it still keeps { $nodes ->
        [one] a circuit
       *[other] their circuits
    } reserved.
    .concept = partial-failure
telephone-says-cell-stopped = { $nodes } cannot carry any calls. Phones there hear nothing, and give up after a timeout.
    .concept = partial-failure
telephone-says-shared = Two calls were put on circuit { $place }. { $node } was full but accepted another call, which disturbs both.
    .concept = telephone-network
telephone-says-leaked = Circuit { $place } stayed reserved after its call had ended. { $node } got no release, and does not free silent circuits.
    .concept = timeout

telephone-you-asked-call = You made { $node } dial.
telephone-you-asked-move = You moved { $node } to the other cell.
telephone-you-asked-hang-up = You made { $node } hang up.
telephone-journal-request-call = { $node } wants to make a call.
telephone-journal-request-move = { $node } wants to move to the other cell.
telephone-journal-request-hang-up = { $node } wants to hang up.

telephone-control-phones = Phones
telephone-control-circuits = Circuits per cell
telephone-control-overbook = Never refuse a call
telephone-control-timeout_ms = Timeout

telephone-button-call = Make { $node } dial
    .short = Call
telephone-button-move = Move { $node } to the other cell
    .short = Move
telephone-button-hang-up = Make { $node } hang up
    .short = Hang up

telephone-goal-block = Make a caller hear the busy tone
    .hint = Start more calls than the cell has circuits.
    .shows = A full cell refuses new calls, so the calls that it has accepted keep their quality.
telephone-goal-hand-over = Take a call into the other cell
    .hint = Move a phone while it is talking.
    .shows = The new circuit is reserved before the old one is released.
telephone-goal-drop = Lose a call by moving into a full cell
    .hint = Move Ann to Cell B, make Ben and Cleo dial, and move Ann back.
    .shows = A reservation holds in one cell only. Real networks often keep a few circuits for handovers.

## What a new value of a control changes, and how to see it

telephone-changed-phones = There are now { $value } phones. { $vs_circuits ->
        [above] A cell has only { $circuits ->
                [one] one circuit
               *[other] { $circuits } circuits
            }, so they cannot all talk in the same cell
       *[other] A cell has { $circuits } circuits, which is enough for all of them
    }. Make every phone dial.
telephone-changed-circuits = Each cell now has { $value ->
        [one] one circuit
       *[other] { $value } circuits
    }. A call keeps one to itself, so { $vs_phones ->
        [below] the { $phones } phones cannot all talk in the same cell
       *[other] that is enough for all { $phones } phones
    }. Make every phone dial.
telephone-changed-overbook = { $value ->
        [0] A full cell refuses new calls again. The caller hears the busy tone, and the other calls are not disturbed.
       *[1] A full cell now accepts new calls anyway. Two calls then share a circuit, which disturbs both.
    } Start more calls than a cell has circuits.

## Decisions

telephone-decision-connected = { $node } is connected. { $cell } has reserved circuit { $circuit } for the whole call, even while nobody speaks.
    .concept = telephone-network
telephone-decision-blocked = { $node } hears the busy tone. { $cell } had no free circuit, so it refused the new call and left the others undisturbed.
    .short = { $cell } was full
    .concept = telephone-network
telephone-decision-handed-over = The call of { $node } is handed over to { $cell }. The phone gets circuit { $circuit } there before it releases the old one, so there is no gap.
    .short = Same call, new cell
    .concept = telephone-network
telephone-decision-handover-fails = { $node } loses the call while moving to { $cell }. That cell had no free circuit, and a phone cannot keep using a cell that it has left.
    .short = { $cell } was full
    .concept = telephone-network
telephone-decision-no-signal = { $node } cannot make the call. No answer from { $cell } has arrived in time.
    .short = No answer from { $cell }
    .concept = timeout
telephone-decision-loses-call = { $node } loses the call. The phone has heard nothing from { $cell } for too long, and gives up.
    .short = Heard nothing from { $cell }
    .concept = timeout
telephone-decision-reclaims = { $node } takes circuit { $circuit } back from { $phone }. It has heard nothing from that phone for too long, so it treats the call as over.
    .short = Freed after a timeout
    .concept = timeout

telephone-journal-answer-done = { $node } tells the client that it has moved or hung up, as it was asked to.
