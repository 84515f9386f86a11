problem-total-order-delivery-title = Delivery in total order
problem-total-order-delivery-summary = Work out the order that processes agree on with the ISIS algorithm.
problem-total-order-delivery-hint = { $part ->
    [1] Write down the three proposals for each message: a process numbers the messages in the order
        in which they reach it. The agreed number must not be lower than any proposal.
   *[other] The order of arrival no longer matters once the numbers are agreed. If two messages have
        the same number, look at which process proposed it for each.
}
problem-total-order-delivery-statement =
    Three processes use the ISIS algorithm for *totally ordered* multicast: every process proposes
    a sequence number for each message, and the sender picks the agreed number from the proposals.
    Each process starts its proposals at 1 and counts up by 1.
    Equal numbers are ordered by the process that proposed
    them, so a 3 from P1 is lower than a 3 from P2.

    Four messages are multicast. All of them reach every process, including their own sender, before
    any number is agreed.
problem-total-order-delivery-question = Which number is agreed for each message, and in which order are the messages delivered?
problem-total-order-delivery-caption = The order in which each process receives the messages
problem-total-order-delivery-place = { $place ->
    [1] First
    [2] Second
    [3] Third
   *[4] Fourth
}
problem-total-order-delivery-numbers = Numbers of a, b, c and d (without the proposer)
problem-total-order-delivery-order = Order of delivery
problem-total-order-delivery-propose =
    Nothing has been agreed yet, so each process proposes 1, 2, 3 and 4 in the order in which the
    messages reach it. For P1 that is { $arrivals }.
    To break ties we write the proposer after the number: 3.1 is a 3 from P1.
    .words = Each process numbers its arrivals
problem-total-order-delivery-agree =
    { $sender } sent *{ $name }*, and now has all three proposals for it: { $proposed }.
    It picks the highest, { $highest }, and tells the others.
    .words = Agreed for { $name }: { $highest }
problem-total-order-delivery-deliver =
    Each message gets the highest of its three proposals, and every process delivers in the order
    of these numbers. With the proposer written after the dot, that gives { $order }.
    .words = The same order everywhere
