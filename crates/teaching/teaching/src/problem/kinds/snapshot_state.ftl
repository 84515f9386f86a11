problem-snapshot-state-title = A Chandy–Lamport snapshot
problem-snapshot-state-summary = Work out what a global snapshot records for each process and channel.
problem-snapshot-state-hint = { $part ->
    [1] First work out when each process receives its first marker, which need not come directly
        from the initiator. Then count only the money that it has sent and received by that time.
   *[other] For each transfer, ask two questions. Had the sender already recorded its balance when
        it sent the money? Had the receiver already recorded its balance when the money arrived?
}
problem-snapshot-state-statement =
    Three processes start with ${ $money } each and transfer money to one another over reliable
    FIFO channels. Money leaves an account when it is sent, and enters the other one when it arrives.

    At time { $start }, *{ $initiator }* starts a snapshot with the Chandy–Lamport algorithm.
    Markers take as long as any other message on their channel, and processing takes no time.
problem-snapshot-state-question =
    Which balance does each process record, and which transfers are recorded as the state of a channel?
problem-snapshot-state-balances = Balances of P1, P2 and P3
problem-snapshot-state-channels = Transfers in the channels
problem-snapshot-state-delays = How long a message takes on each channel
problem-snapshot-state-from = From { $process }
problem-snapshot-state-to = To { $process }
problem-snapshot-state-transfers = The transfers
problem-snapshot-state-channel = Channel
problem-snapshot-state-amount = Amount
problem-snapshot-state-sent = Sent at
problem-snapshot-state-arrives = Arrives at
problem-snapshot-state-dollars = ${ $amount }
problem-snapshot-state-starts =
    { $process } starts the snapshot at time { $time }. By then it has sent ${ $paid } and received
    ${ $received }, so it records ${ $balance }. It then sends a marker to both other processes.
    .words = { $process } records ${ $balance }
problem-snapshot-state-records =
    The first marker reaches { $process } at time { $time }, from { $sender }. By then { $process }
    has sent ${ $paid } and received ${ $received }, so it records ${ $balance }.
    It records the channel from { $sender } as empty, and sends its own markers.
    .words = { $process } records ${ $balance }
problem-snapshot-state-caught =
    { $receiver } records the channel from { $sender } from time { $recorded } until the marker
    arrives on it at time { $marker }. Transfer { $name } (${ $amount }) arrives in between, at time
    { $arrives }, so it belongs to the state of that channel.
    .words = { $name } was in transit
problem-snapshot-state-sum =
    The initiator records at once, and each other process when its first marker arrives.
    P1, P2 and P3 record { $balances }, at times { $times }. A transfer belongs to a channel if it is
    sent before its sender records and arrives after its receiver records.
    That is true only of { $caught }. As a check, balances and channels add up to ${ $sum }.
    .words = All ${ $sum } are accounted for
