problem-raft-repair-title = Repairing Raft logs
problem-raft-repair-summary = Work out which entries followers delete, and what their logs look like afterwards.
problem-raft-repair-hint = { $part ->
    [1] For each follower, find the last index at which it has the same term as the leader. What
        happens to its entries after that index? Entries that it only lacks do not count.
    [2] Find the first index at which this follower differs from the leader. Only one entry arrives.
        Can the follower keep any entries that come after a conflict?
   *[other] The leader keeps sending until the follower lacks nothing. Check that you have included
        the entry of the new term, and none that the follower has deleted.
}
problem-raft-repair-statement =
    In a Raft cluster of five servers, *{ $leader }* has just become the leader of term { $term } and
    has appended one entry, which the table already shows. It now repairs the logs of its followers.
    Each AppendEntries carries exactly one entry. Nothing fails, and no client sends a request.
problem-raft-repair-question =
    How many of its entries does each follower delete or overwrite?
    What is the log of *{ $follower }* right after it has stored its first new entry, and what is it
    when the repair is complete? Write a log as the terms of its entries.
problem-raft-repair-deleted = Number of entries lost by each of { $followers }
problem-raft-repair-first = Log of { $follower } after its first new entry
problem-raft-repair-last = Log of { $follower } in the end
problem-raft-repair-rule =
    With each entry, { $leader } sends the index and term of the entry before it.
    A follower refuses unless it has that entry too, and the leader then tries an earlier index.
    A follower that receives an entry which conflicts with its own deletes its own entry and all
    that follow.
    .words = The leader deletes nothing
problem-raft-repair-change =
    The log of { $follower } matches the leader’s up to index { $kept }.
    { $deleted ->
        [0] It has nothing after that, so it only appends the leader’s next entry.
        [one] It deletes the one entry after that, and stores the leader’s next entry.
       *[other] It deletes the { $deleted } entries after that, and stores the leader’s next entry.
    }
    Its log is then { $log }.
    .words = { $follower } keeps { $kept } and deletes { $deleted }
problem-raft-repair-end =
    Every follower loses exactly the entries after its last match with the leader, and receives the
    rest one by one. In the end all logs are { $log }.
    .words = The same as the leader’s log
