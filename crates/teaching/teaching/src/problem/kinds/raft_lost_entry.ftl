problem-raft-lost-entry-title = Whether a Raft entry can be lost
problem-raft-lost-entry-summary = Decide whether a later leader can overwrite an entry that a majority has stored.
problem-raft-lost-entry-hint = { $part ->
    [1] Counting the copies is not enough. Only a leader that lacks the entry can overwrite it, so
        take each server that lacks it, and count the votes that it would get.
   *[other] Find every server that can win the next election, and compare their logs. Any of them
        could make all other logs match its own.
}
problem-raft-lost-entry-statement =
    All five servers of a Raft cluster have just restarted in term { $term }, so there is no leader,
    and no messages are in flight. From now on, any server can start an election or crash, and any
    message can be lost. Disks never fail.

    An entry is *safe* if no later leader can overwrite it.
problem-raft-lost-entry-question =
    Three servers have the entry of term { $term } at index { $index }. Can it still be lost?
    And what is the highest index of a safe entry?
problem-raft-lost-entry-verdict = Can the entry be lost?
problem-raft-lost-entry-index = Highest index of a safe entry
problem-raft-lost-entry-safety =
    The entry of term { $term } at index { $index } is safe, and so are any before it.
    In the given logs, { $holders } have it, and none of them would vote for a server that lacks it.
    It is the last entry that every possible leader has.
problem-raft-lost-entry-loss =
    { $winners } can win the next election. The entry of term { $term } at index { $index } is missing
    on { $lacking }, so it can be lost.
