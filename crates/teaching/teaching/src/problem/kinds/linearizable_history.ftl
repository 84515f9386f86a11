problem-linearizable-history-title = Linearizable histories
problem-linearizable-history-summary = Decide which results of a read make a history linearizable.
problem-linearizable-history-hint =
    Try one value at a time, and give each operation an instant between its start and its end.
    Overlapping operations can take effect in either order, but the results of the other reads may
    already have fixed that order.
problem-linearizable-history-statement =
    Two clients read and write a register x, which is 0 at first.
    The history below shows when each operation starts and ends, and what each read returns.
    Only the result of read *{ $read }* is missing.
problem-linearizable-history-question = For which results of { $read } is the history linearizable? Give all of them.
problem-linearizable-history-caption = The history
problem-linearizable-history-timeline = A timeline of the operations in the table, with a row for each client.
problem-linearizable-history-client = Client
problem-linearizable-history-operation = Operation
problem-linearizable-history-start = Start
problem-linearizable-history-end = End
problem-linearizable-history-write = write { $value }
problem-linearizable-history-read = read → { $value }
problem-linearizable-history-rule =
    A history is linearizable if each operation can take effect at one instant between its start and
    its end, so that every read returns the latest write. { $read } is the read by { $client } from time
    { $start } to { $end }. In this run it returned { $value }. We now try every value in its place.
    .words = In this run, { $read } returned { $value }
problem-linearizable-history-possible = { $read } can return { $value }: the order { $order } respects real time and explains every read.
    .words = { $value } is possible
problem-linearizable-history-not-yet-written = { $read } cannot return { $value }, because { $first } starts only after { $read } has ended.
    .words = { $value } is written too late
problem-linearizable-history-no-longer-initial = { $read } cannot return 0, because { $first } ends before { $read } starts.
    .words = After this, x is no longer 0
problem-linearizable-history-still-initial =
    { $read } cannot return { $value }, because { $first } starts after { $read } has ended and still
    finds the initial value.
    .words = Here x is still 0
problem-linearizable-history-overwritten =
    { $read } cannot return { $value }, because { $second } comes after { $first } and ends before
    { $read } starts.
    .words = { $value } has been replaced by { $other }
problem-linearizable-history-cycle =
    { $read } cannot return { $value }. { $first } ends before { $second } starts, so { $value } would be
    written before { $other }. But { $third } ends before { $fourth } starts, which needs the opposite order.
    .words = No order of { $value } and { $other } works
problem-linearizable-history-result = { $count ->
    [one] So the history is linearizable only if { $read } returns { $allowed }.
   *[other] So the history is linearizable for the results { $allowed }, and for no others.
}
    .words = Possible: { $allowed }
