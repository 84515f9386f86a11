problem-raft-commit-title = Which Raft entries are committed
problem-raft-commit-summary = Work out how far a leader may advance its commit index.
problem-raft-commit-hint = { $part ->
    [1] Count the copies of each of the leader’s entries, including its own. A copy must have the
        same index and the same term. Then ask for which terms a leader may commit by counting
        copies.
   *[other] Replace that follower’s log with the leader’s, and count the copies again, starting from
        the last entry. Check the term of the entry at which you stop.
}
problem-raft-commit-statement =
    A Raft cluster has five servers, and *{ $leader }* is the leader of term { $term }.
    It had restarted just before its election, so its commit index began at 0.
    Since then it has reached only some followers with some of its entries.
    Assume that it knows exactly how much of its log each follower has.
problem-raft-commit-question =
    What is the commit index of { $leader } now? And what is it once *{ $follower }* has stored and
    acknowledged the leader’s whole log, if nothing else changes?
problem-raft-commit-before = Commit index now
problem-raft-commit-after = After { $follower } has caught up
problem-raft-commit-rule =
    A leader commits an entry of its own term once a majority has stored it, and that also commits
    all entries before it. It never commits an entry of an earlier term by counting its copies.
    In the log of { $leader }, the entries of term { $term } begin at index { $first }.
    .words = Only term { $term } is counted
problem-raft-commit-now =
    The last entry of the leader that a majority has is at index { $index }, on { $holders }.
    { $committed ->
        [0] But it is from term { $term }, not from the leader’s own term, so the commit index stays 0.
       *[other] It is from the leader’s own term, so the commit index is { $committed }.
    }
    .words = The commit index is { $committed }
problem-raft-commit-later =
    Once { $follower } has caught up, the majority reaches index { $index }, on { $holders }.
    That entry is from the current term, so the commit index becomes { $committed }.
    .words = The commit index is { $committed }
