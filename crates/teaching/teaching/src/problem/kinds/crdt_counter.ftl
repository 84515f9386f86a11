problem-crdt-counter-title = Merging a replicated counter
problem-crdt-counter-summary = Work out the state of a grow-only counter after increments and merges.
problem-crdt-counter-hint =
    Write down all three vectors after every step. A merge changes only the receiver, and it must
    not count an increment twice. A state also carries what its sender has learned from others.
problem-crdt-counter-statement =
    Three replicas share a state-based grow-only counter (G-Counter). The state of each is a vector
    with entries for A, B and C, in that order, and starts as (0, 0, 0).
    When a replica sends its state, the receiver merges it at once, and the sender learns nothing.
    No other messages arrive.
problem-crdt-counter-question = What is the state of each replica at the end?
problem-crdt-counter-rule =
    A replica adds its increments only to its own entry, so the higher of two entries is always the
    newer one. A merge therefore takes the maximum of each entry.
    .words = One row for each replica
problem-crdt-counter-merge =
    In event { $number }, { $at } has { $own } and receives { $received } from { $from }, which gives
    { $merged }.
    .words = The maximum of each entry
problem-crdt-counter-result =
    In the end A, B and C have { $states }. The value of the counter is the sum of the entries, so
    they would report { $sums }.
    .words = The final states
