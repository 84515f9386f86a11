problem-raft-changed-rule-title = Whether a change to Raft is safe
problem-raft-changed-rule-summary = Decide whether a changed rule breaks safety, can stop progress, or does neither.
problem-raft-changed-rule-hint =
    Does the change let a server do something that it could not do before? If so, try it with a
    restart or a delayed message. If a server only does less, ask whether a retry or a new election
    can always make up for that, even while one server stays down.
problem-raft-changed-rule-statement =
    Each change below is made on its own to a correct implementation of Raft. Servers can crash and
    restart, and messages can be lost, delayed or duplicated.

    A change *breaks safety* if a term can have two leaders, or a committed entry can be lost.
    It *stops progress* if it is safe, but new commands may never be committed even though a majority
    is running and can communicate reliably.
problem-raft-changed-rule-change = *Change { $name }.* { $rule }
problem-raft-changed-rule-question = What is the worst that each change can do?
problem-raft-changed-rule-run =
    This run shows what can go wrong. To keep it short, new leaders append no no-op entry.
problem-raft-changed-rule-label = Change { $name }
problem-raft-changed-rule-outcome = { $outcome ->
    [unsafe] Break safety
    [stuck] Stop progress
   *[harmless] Neither
}
problem-raft-changed-rule-result = { $outcome ->
    [unsafe] *Change { $name } breaks safety.* { $why }
    [stuck] *Change { $name } is safe, but can stop progress.* { $why }
   *[harmless] *Change { $name } keeps both safety and progress.* { $why }
}

## The changes. Their descriptions must not hint at the outcome.

problem-raft-change-forget_vote =
    A server saves its term and its log on disk, but keeps its vote only in memory.
    .why = After a restart, a server can vote a second time in the same term, so two candidates can
        both get a majority.
    .step1 = S1 wins term 1 with the vote of S2. S3 is cut off, and is still in term 0.
    .step2 = S2 restarts and forgets its vote. When S3 asks for votes in term 1, S2 votes again. Now
        S1 and S3 are both leaders of term 1.
problem-raft-change-compare_length =
    A voter compares logs only by their length, and refuses a candidate whose log is shorter than
    its own.
    .why = A server with a long log of old, uncommitted entries can win, and then overwrite an entry
        that was committed in a later term.
    .step1 = S1 appends two entries in term 1 while it is cut off. S2 wins term 2, and commits one
        entry together with S3.
    .step2 = S1 restarts and wins term 3, because its log is longer than that of S3. But it lacks
        the committed entry.
problem-raft-change-truncate_always =
    Whenever an AppendEntries passes the consistency check, the follower replaces everything after
    prevLogIndex with the entries in that message.
    .why = A delayed AppendEntries makes a follower delete entries that it has already acknowledged.
        A committed entry may then be on only a minority, so a server without it can be elected.
    .step1 = A heartbeat from S1 is delayed, and a new entry overtakes it. S2 stores the entry, so
        S1 commits it.
    .step2 = The old heartbeat arrives, and S2 deletes the entry. Then S2 wins term 2 without it.
problem-raft-change-commit_alone =
    A leader commits a new entry as soon as it is on its own disk, and replicates it afterwards.
    .why = If the leader crashes before it has replicated the entry, the others elect a leader that
        puts a different entry at that index.
    .step1 = S1 is cut off, but commits a client’s command anyway.
    .step2 = S2 wins term 2 with the vote of S3. Neither has the committed entry.
problem-raft-change-commit_older_terms =
    A leader commits any entry of its log once a majority has stored it, whatever the term of that
    entry.
    .why = A server that lacks the entry can still win if its own last entry has a higher term. It
        then overwrites the committed entry, as in Figure 8 of the paper.
    .step1 = S1 and S3 each append an entry that reaches nobody, in terms 1 and 2. Then S1 wins term
        3, copies its entry of term 1 to S2, and commits it.
    .step2 = S3 wins term 4, because its last entry has a higher term than that of S2. But it lacks
        the committed entry.
problem-raft-change-term_from_log =
    A server does not save its term. After a restart, it continues with the term of its last entry.
    .why = A server can go back to an earlier term, and then vote again in a term in which it has
        already voted. That term can get two leaders.
    .step1 = S1 wins term 1 with the vote of S2. S3 is cut off, and is still in term 0.
    .step2 = S2 restarts with an empty log, so it is back in term 0. When S3 asks for votes in term
        1, S2 takes that for a new term and votes again. Now term 1 has two leaders.
problem-raft-change-append_clears_vote =
    A follower clears its vote whenever it receives an AppendEntries from the leader of its current
    term.
    .why = A delayed RequestVote of the same term can then get a second vote from that follower, so
        the term can get a second leader.
    .step1 = S1 wins term 1 with the vote of S2, and its first heartbeat makes S2 clear that vote.
        S3 is cut off, and is still in term 0.
    .step2 = S3 asks for votes in term 1, and S2 votes again. Now S1 and S3 are both leaders of term
        1.
problem-raft-change-use_old_replies =
    A server counts a vote or an acknowledgement even if that reply is from an earlier term.
    .why = A candidate can win with a delayed vote from an earlier term, while the same voter elects
        another leader in the current term.
    .step1 = S2 votes for S1 in term 1, but the reply is delayed. S1 times out again, and is now a
        candidate in term 2.
    .step2 = S2 wins term 2 with the vote of S3. Then the old vote reaches S1, which counts it and
        also becomes a leader of term 2.
problem-raft-change-match_own_log =
    When a follower acknowledges an AppendEntries, the leader sets its matchIndex to the last index
    that the leader’s own log has at that moment.
    .why = The leader may have appended entries since it sent the request. It counts copies that do
        not exist, and commits an entry that the next leader can lack.
    .step1 = S1 appends an entry while the replies to its heartbeat are on their way. When they
        arrive, it commits the entry, which no follower has yet.
    .step2 = S1 crashes, and S2 wins term 2 without the committed entry.
problem-raft-change-need_longer_log =
    If both logs end in the same term, a server votes only for a candidate whose log is strictly
    longer than its own.
    .why = It only refuses more votes, so every winner would also have won before. But when all logs
        are equal, no candidate gets a vote from any other server.
    .step1 = S1 asks for votes. Its log is no longer than the others, so both refuse.
    .step2 = S2 and S3 fail in the same way. Without a leader, no log can grow.
problem-raft-change-need_all_votes =
    A candidate becomes the leader only when every server has voted for it.
    .why = Every winner still has a majority. But while a single server is down, no leader can be
        elected.
    .step1 = S3 is down. S1 gets two of three votes, which is no longer enough.
    .step2 = S2 fails in the same way, so there is no leader to take the client’s command.
problem-raft-change-commit_on_all =
    A leader commits an entry of its term only when every server has stored it.
    .why = Every committed entry is still on a majority. But while a single server is down, nothing
        can be committed.
    .step1 = S3 is down. S1 wins the election with the vote of S2.
    .step2 = S1 and S2 both store a client’s command, but S1 keeps waiting for S3.
problem-raft-change-stop_at_old_term =
    A leader advances its commit index one entry at a time, and does not move past an entry of an
    earlier term.
    .why = It commits nothing that Raft would not commit. But a leader that inherits an uncommitted
        entry can never commit it, or any entry after it.
    .step1 = S1 replicates an entry, but crashes before committing it. S2 wins term 2 and inherits
        that entry.
    .step2 = A majority stores a new entry of term 2. But S2 stops at the entry of term 1, and
        commits neither.
problem-raft-change-skip_no_op =
    A new leader appends no no-op entry, and waits for a client’s command instead. Reads go through
    the log like any other command.
    .why = Entries of earlier terms may stay uncommitted for longer, but they are committed together
        with the next command.
problem-raft-change-back_up_by_one =
    When the consistency check fails, the leader ignores what the follower reports about its log,
    and lowers nextIndex by exactly one.
    .why = The repair takes more round trips, but the leader still reaches the last entry on which
        both logs agree.
problem-raft-change-ignore_old_requests =
    A server drops a request of an earlier term, instead of replying with its own term.
    .why = The effect is the same as if the reply were lost. The sender still learns the new term
        from the next heartbeat or RequestVote that it receives.
problem-raft-change-refuse_repeats =
    A server that has voted refuses every further RequestVote of that term, even from the candidate
    that it voted for.
    .why = Refusing a vote cannot create a second leader. If the first reply was lost, the election
        may fail, but another one follows in the next term.
