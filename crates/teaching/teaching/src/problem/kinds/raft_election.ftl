problem-raft-election-title = Who can win a Raft election
problem-raft-election-summary = Compare the logs of five servers to find out who can become the leader.
problem-raft-election-hint = { $part ->
    [1] A voter looks only at the last entry of each log. Which does it compare first, the term or
        the index? Remember that an equal log is good enough, and that a crashed server cannot vote.
   *[other] Sort the running servers by how up to date their logs are, and count the votes for each,
        including its own. A winner needs a majority of all five servers, but not the best log.
}
problem-raft-election-statement =
    A Raft cluster has five servers. All are in term { $term }, and there is no leader any more.
    { $down ->
        [none] All five are running.
       *[other] Server *{ $down }* has crashed and stays down.
    }
    One server is about to start an election for term { $next }.
    It will be the only candidate, and no messages between running servers are lost.
problem-raft-election-question =
    If { $candidate } is the candidate, which servers vote for it?
    And which servers would win if they were the candidate?
problem-raft-election-voters = Servers that vote for { $candidate }, including itself
problem-raft-election-winners = Servers that would win
problem-raft-election-rule =
    A server votes only for a candidate whose log is at least as up to date as its own.
    The log whose last entry has the higher term is more up to date; if the terms are equal, the
    longer log is. We let the servers try one after another, starting with the least up to date.
    .words = Only the last entry of each log counts
problem-raft-election-try =
    The last entry of { $candidate } has term { $term } and index { $index }.
    { $count ->
        [1] Every other running server has a more up-to-date log, so it gets only its own vote.
        [2] It gets its own vote and that of { $others }, but two of five is not a majority.
       *[other] It gets its own vote and those of { $others }, which is a majority.
            Any running server whose log is at least as up to date would get these votes too.
    }
    .words = { $count } of 5 votes
problem-raft-election-result =
    A voter compares the last entries, first by term and then by index. So { $candidate } would get a
    vote from { $voters }. To win, a candidate’s log must be at least as up to date as those of three running
    servers, counting its own. That is true of { $winners }.
    .words = These servers can win
