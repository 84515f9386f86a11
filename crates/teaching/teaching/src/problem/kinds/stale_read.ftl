problem-stale-read-title = Stale reads and quorums
problem-stale-read-summary = Find out which reads miss the latest write, and how large a read quorum has to be.
problem-stale-read-hint = { $part ->
    [1] Keep a row with the value of each replica, and update it after every write. A read sees only
        the replicas that it asks, and it compares their versions instead of counting them.
   *[other] How many replicas does a write miss? Imagine an unlucky read that asks those replicas
        first.
}
problem-stale-read-statement =
    A variable x is stored on N = { $all } replicas, S1 to S{ $all }, and is 0 at first.
    A write reaches exactly W = { $write } replicas, and gets a higher version than the write before it.
    A read asks R = { $read } replicas and returns the value with the highest version among them.
    Replicas do not exchange values, and reads do not repair them.
problem-stale-read-question =
    Which value does each read return? And with W = { $write }, what is the smallest R for which no
    read can be stale, whichever replicas it asks?
problem-stale-read-results = Values returned by reads 1, 2 and 3
problem-stale-read-smallest = Smallest safe R
problem-stale-read-caption = The operations, each finished before the next begins
problem-stale-read-replicas = Replicas
problem-stale-read-write = Write x = { $value }
problem-stale-read-read = Read { $number }
problem-stale-read-copies =
    After both writes, the latest value, { $latest }, is on { $fresh }.
    The earlier value, { $earlier }, is left on { $older }, and any other replica still has 0.
    A read is stale unless it asks a replica that has the latest value.
    .words = These have the latest value
problem-stale-read-fresh =
    Read { $number } asks { $quorum }. It finds the latest version on { $shared }, so it returns
    { $result }.
    .words = Up to date: { $result }
problem-stale-read-stale =
    Read { $number } asks { $quorum }. The last write reached none of them.
    The newest value among them is { $result }, so the read returns that stale value.
    .words = Stale: { $result }
problem-stale-read-rule =
    A write misses { $missed } of the { $all } replicas, and an unlucky read asks exactly those.
    With R = { $safe } it has to ask at least one that has the write. This is the rule R + W > N.
    .words = With R = { $safe } the quorums must overlap
