ask-raft-assumptions =
    This assumes a fixed membership, correct rules and no lost disks, and that a new leader need not
    append a no-op entry.
ask-raft-assumes-restart = All servers start as followers, and no earlier message is still in flight.
ask-raft-assumes-return = Servers that are down or cut off can come back, and an entry is safe only if it survives that.
ask-raft-unanswerable = There is no answer, because Raft never produces these logs.
ask-raft-not-shown = The search made a plan, but the simulator did not confirm it.

## Who can become the leader?

ask-raft-winners = { $count ->
    [1] Only { $servers } can win the next election.
   *[other] { $servers } can each win the next election.
}
ask-raft-winners-without = { $count ->
    [0] No server can win an election without { $away }.
    [1] Only { $servers } can win the next election without { $away }.
   *[other] { $servers } can each win the next election without { $away }.
}
ask-raft-once-back = Once all servers are up and connected again, { $servers } could win.
ask-raft-too-few = A leader needs { $needed } votes, and the servers that can reach each other have only { $count }.
ask-raft-away = { $server } cannot ask for votes while it is down or cut off.
ask-raft-can-win = { $verdict ->
    [yes] Yes. { $server } can win the next election.
    [no] No. { $server } cannot win the next election.
   *[other] It is undecided whether { $server } can win the next election.
}
ask-raft-refused = { $count ->
    [1] It needs { $needed } votes, but { $servers } has a more up-to-date log and will refuse.
   *[other] It needs { $needed } votes, but { $servers } have more up-to-date logs and will refuse.
}
ask-raft-election-rule =
    A voter compares the last entries of the two logs, first by term and then by index. It refuses
    if its own is later (§5.4.1).
ask-raft-remarks = Can it win the next election?
ask-raft-remark = { $kind ->
    [all] yes: all votes
    [yes] yes: { $voters }
    [down] no: down
    [apart] no: cut off
    [alone] no: only its own vote
    [no] no: only { $voters }
   *[other] undecided
}
ask-raft-task-win = Make { $server } the leader.

## Can this entry be lost?

ask-raft-can-be-lost = { $kind ->
    [majority] Yes. Entry { $index } of term { $term } can be lost, although a majority has it.
    [yes] Yes. Entry { $index } of term { $term } can be lost.
    [no] No. Entry { $index } of term { $term } can never be lost.
   *[other] It is undecided whether entry { $index } of term { $term } can be lost.
}
ask-raft-no-entries = No. The logs are empty, so there is nothing to lose.
ask-raft-nothing-safe = None of the entries is safe yet.
ask-raft-safe-prefix = The entries up to index { $index }, as they are on { $servers }, can never be lost.
ask-raft-bracket = can never be lost
ask-raft-bracket-of = the entries of { $server } are safe
ask-raft-safe = { $count ->
    [1] Only { $servers } can win an election without catching up first, and it has this entry.
        So every future leader will have it too (§5.4.1).
   *[other] Only { $servers } can win an election without catching up first, and they have this
        entry. So every future leader will have it too (§5.4.1).
}
ask-raft-can-commit = { $earlier ->
    [0] It can also still be committed, for example if { $server } wins the next election.
   *[other] It can also still be committed. { $server } cannot win the next election, but it can win
        a later one, after another leader has replaced newer entries with older ones.
}
ask-raft-cannot-commit =
    It can never be committed, because no server can win an election while it has this entry.
ask-raft-unseen-rival =
    Not every server has heard of the latest term. If a deposed leader or its messages were still
    around, the entries from index { $index } on might not be safe.
ask-raft-gone = Now no server has entry { $index } of term { $term }.
ask-raft-task-lose = Make entry { $index } of term { $term } disappear from every log.

## Can these logs occur at all?

ask-raft-possible = { $verdict ->
    [yes] Yes. These logs can occur.
    [no] No. These logs cannot occur.
   *[other] It is undecided whether these logs can occur.
}
ask-raft-terms-fall =
    In the log of { $server }, entry { $index } has a lower term than the entry before it. A leader
    never has entries from a later term than its own, so the terms in a log never decrease.
ask-raft-term-too-low =
    { $server } is in term { $term }, but has an entry of term { $last }. A server adopts the
    leader’s term before it stores any entries (§5.1).
ask-raft-mismatch =
    The logs of { $servers } agree at index { $index }, where both have term { $term }, but differ at
    { $count ->
        [1] index { $differing }.
       *[other] indexes { $differing }.
    }
    Two logs that share an entry are identical up to that entry (Log Matching, §5.3).
ask-raft-two-leaders =
    Two leaders of term { $term } would be needed: its entries begin at index { $first } on { $one },
    but at index { $second } on { $other }. A term has at most one leader, which never overwrites
    its own log (§5.2, §5.3).
ask-raft-vote-in-term-zero = { $voter } has voted in term 0, but the first election is for term 1.
ask-raft-candidate-behind =
    { $voter } has voted for { $candidate } in term { $term }, but { $candidate } has not reached
    that term, so it cannot have asked for the vote.
ask-raft-candidate-voted =
    { $voter } has voted for { $candidate } in term { $term }, but { $candidate } has voted for
    another server in that term. A candidate always votes for itself (§5.2).
ask-raft-term-not-reached =
    { $holder } has an entry of term { $term }, so { $needed } servers must have voted in that term.
    But only { $servers } can have reached it.
ask-raft-votes-split =
    { $holder } has an entry of term { $term }, so that term had a leader. But given how
    { $servers } voted, no candidate can have received { $needed } votes.
ask-raft-voters-ahead =
    The leader of term { $term } was elected with the log that { $holder } has before index
    { $index }. That is not up to date enough for { $servers }, so it cannot have received
    { $needed } votes (§5.4.1).
ask-raft-branches-ahead =
    The leader of term { $term } was elected with the log that { $holder } has before index
    { $index }. But more recent entries already existed, which are now on { $servers }. They were
    on at least { $count } of the servers, which leaves fewer than { $needed } votes (§5.4.1).
ask-raft-no-history =
    A complete search went back from these logs through every possible leader and majority,
    including leaders that left no entry. No history fits the votes that are needed from term
    { $term } on: a server votes only once per term, and never for a less up-to-date log.
ask-raft-search-stopped =
    The search stopped after { $states } partial histories. It has less to try if you give the
    current term of each server.
ask-raft-too-many-logs =
    No history was found in which every entry survives. To try the others, the search would have to
    consider more than { $max } different logs.
ask-raft-vote-without-term = Give the current term of each server that has voted.
ask-raft-task-logs = Bring about these logs: { $logs }.

## The steps of a run

ask-raft-from-nothing =
    The servers start with empty logs. In this run, a new leader does not append a no-op entry.
ask-raft-from-here = The servers start with the given logs, and none of them is the leader yet.
ask-raft-campaigns =
    { $restarts ->
        [0] { $server } times out
       *[other] { $server } restarts, times out
    }
    { $times ->
        [1] and asks for votes in term { $term }.
        [2] twice, and asks for votes in term { $term }.
       *[other] { $times } times, and asks for votes in term { $term }.
    }
ask-raft-votes-lost = { $count ->
    [1] { $voters } votes for it, but the reply is lost.
   *[other] { $voters } vote for it, but the replies are lost.
}
ask-raft-wins = { $count ->
    [0] { $server } wins with its own vote.
    [1] { $server } wins with the vote of { $voters }.
   *[other] { $server } wins with the votes of { $voters }.
}
ask-raft-wins-by-log = { $count ->
    [1] { $server } wins with the vote of { $voters }, whose log is less up to date.
   *[other] { $server } wins with the votes of { $voters }, because its log is at least as up to date.
}
ask-raft-wins-by-term = { $count ->
    [1] { $server } wins with the vote of { $voters }, because a later last term beats a longer log.
   *[other] { $server } wins with the votes of { $voters }. A later last term beats a longer log.
}
ask-raft-appends = { $count ->
    [0] { $server } appends no entry of its own.
    [1] { $server } appends an entry.
   *[other] { $server } appends { $count } entries.
}
ask-raft-receives-all = Its whole log reaches { $servers }.
ask-raft-receives = Its entries up to index { $index } reach { $servers }.
ask-raft-deletes = This overwrites the conflicting entries on { $servers }.
ask-raft-nobody-receives = No entry reaches another server.
ask-raft-arrived = Now the servers have exactly the given logs.
