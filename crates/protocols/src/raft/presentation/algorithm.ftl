# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

raft-line-on-timeout = **when** my election timeout runs out:
raft-line-stand = term = term + 1; become a candidate and vote for myself
raft-line-request-votes = send RequestVote to the other servers

raft-line-on-request-vote = **when** a candidate asks for my vote:
raft-line-vote-once = **if** I have voted for another in this term: refuse
raft-line-compare-logs = **if** my log is more up to date than its log: refuse
raft-line-vote = **else** save my vote, grant it, and reset my timeout

raft-line-on-vote = **when** I am a candidate and get a vote:
raft-line-lead = **if** a majority has voted for me: become the leader
raft-line-no-op = append a no-op entry of my term

raft-line-on-request = **when** a client sends a command:
raft-line-redirect = **if** I am not the leader: name the leader, if I know it
raft-line-append = **else** append the command; the client waits until it is committed

raft-line-as-leader = **while** I am the leader:
raft-line-replicate = send each follower the entries that it lacks (AppendEntries)
raft-line-heartbeat = regularly send an empty AppendEntries as a heartbeat
raft-line-back-up = **if** a follower refuses: try again from an earlier index

raft-line-on-append = **when** AppendEntries arrives from the leader:
raft-line-follow = be its follower, and reset my timeout
raft-line-check-previous = **if** I lack the entry before the new ones, or its term differs: refuse
raft-line-delete = **only if** an entry conflicts with a new one: delete it and all after it
raft-line-store = append the entries that I do not have yet
raft-line-acknowledge = wait until they are on disk before I reply OK
raft-line-learn-commit = commit what the leader has committed, as far as our logs match

raft-line-on-accepted = **when** I am the leader and a follower replies OK:
raft-line-count-copies = **if** a majority has stored my log up to a new index i:
raft-line-own-term = **if** entry i is from an earlier term: wait
raft-line-commit = **else** commit all entries up to i

raft-line-on-commit = **when** an entry is committed, apply it and answer its client:
raft-line-apply-once = skip a command that was applied before
raft-line-read = answer a read only once I know that my state is current

raft-line-on-message = **before** I handle any message:
raft-line-newer-term = **if** its term is higher than mine: adopt that term, as a follower with no vote cast
raft-line-older-term = **if** its term is lower than mine: reject it

raft-line-on-restart = **when** I restart, as a follower with my saved term and log:
raft-line-recover = remember whom I voted for

raft-line-on-snapshot = **when** the leader sends me a snapshot:
raft-line-install = **if** it is ahead of my state: load it, and keep later entries only if my log matches it

raft-line-on-removal = **when** I am the leader and append a configuration without me:
raft-line-leave = step down once it is committed

## Other wordings of lines. They must not hint at whether the change is safe.

raft-wording-refuse_repeats = **if** I have voted in this term, even for this candidate: refuse
raft-wording-compare_length = **if** my log is longer than its log: refuse
raft-wording-need_longer_log = **unless** its log ends in a later term, or in the same term and is longer: refuse
raft-wording-skip_up_to_date = do not compare our logs
raft-wording-need_all_votes = **if** all servers have voted for me: become the leader
raft-wording-skip_no_op = append nothing until a client sends a command
raft-wording-back_up_by_one = **if** a follower refuses: go back exactly one entry, whatever it says about its log
raft-wording-append_clears_vote = be its follower with no vote cast, and reset my timeout
raft-wording-skip_consistency = do not check the entry before the new ones
raft-wording-truncate_always = **always** delete my entries from the first new index on
raft-wording-answer_before_saving = reply at once and save in the background, also when I vote
raft-wording-match_own_log = **when** I am the leader and a follower replies OK, note that it has my whole log:
raft-wording-commit_on_all = **if** all servers have stored my log up to a new index i:
raft-wording-commit_alone = **as soon as** I have stored my log up to a new index i myself:
raft-wording-commit_older_terms = do not check the term of entry i
raft-wording-stop_at_old_term = **if** any uncommitted entry up to i is from an earlier term: wait
raft-wording-apply_duplicates = apply every command, even one that a client has repeated
raft-wording-stale_reads = as the leader, answer a read at once from my own state
raft-wording-keep_leading = **if** its term is higher than mine: adopt that term with no vote cast, but stay the leader if I am
raft-wording-save_vote_first = **if** its term is higher than mine: as a follower, save the empty vote, and then the term in a second write
raft-wording-ignore_old_requests = **if** its term is lower than mine: drop it without a reply
raft-wording-use_old_replies = **if** its term is lower than mine: reject it, unless it is a vote or an OK
raft-wording-term_from_log = **when** I restart, as a follower with my saved log and the term of its last entry:
raft-wording-forget_vote = start with no vote cast
raft-wording-snapshot_clears_log = **always** load it, and discard my whole log
raft-wording-leave_at_once = step down as soon as it is in my log, and start no more elections

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

raft-did-stands = times out
    .here = term { $term }; the timeout has run out after { $waited }
raft-did-stands-again = times out again
    .here = term { $term }, after { $waited } without a winner
raft-did-refuses-vote-given = has already voted
    .here = voted for { $other } in term { $term }
raft-did-refuses-vote-log = has a newer log
    .here = the log of { $candidate } is behind
raft-did-votes = votes for { $candidate }
    .here = { $candidate }, in term { $term }
raft-did-leads = leads term { $term }
    .here = { $votes } of { $servers } votes, in term { $term }
raft-did-writes-no-op = appends a no-op
    .here = index { $index }, term { $term }
raft-did-refers = redirects to { $leader }
    .here = the leader is { $leader }
raft-did-knows-no-leader = knows no leader
raft-did-writes = appends { $command }
    .here = { $command }, at index { $index } in term { $term }
raft-did-backs-up = goes back to { $next }
    .here = index { $next }, for { $follower }
raft-did-yields = follows { $leader }
    .here = { $leader } leads term { $term }
raft-did-refuses-gap = lacks entry { $index }
    .here = no entry at index { $index }
raft-did-refuses-conflict = entry { $index } differs
    .here = entry { $index } is from term { $term }, not term { $other }
raft-did-overwrites = { $count ->
        [one] deletes entry { $first }
       *[other] deletes { $count } entries
    }
    .here = entry { $first } conflicts with the log of { $leader }
raft-did-stores = stores up to { $last }
    .here = up to index { $last }, from { $leader }
raft-did-learns-commit = commits up to { $index }
    .here = up to index { $index }
raft-did-holds-back = cannot commit { $index }
    .here = entry { $index } is from term { $old }, and this is term { $term }
raft-did-commits-old-term = commits up to { $index }
    .here = commits entry { $index } of term { $old } in term { $term }
raft-did-commits = commits up to { $index }
    .here = i = { $index }
raft-did-skips-duplicate = skips a duplicate
    .here = command { $sequence } of client { $client }
raft-did-repeats = applies a duplicate
    .here = applies command { $sequence } of client { $client } again
raft-did-reads = reads { $found }
    .here = { $found }, at index { $index }
raft-did-hears-of-term = adopts term { $term }
    .here = term { $term }, from { $from }
raft-did-gives-up = becomes a follower
    .here = term { $term }, from { $from }
raft-did-steps-down = steps down
    .here = term { $term }, from { $from }
raft-did-rejects-old-term = rejects term { $old }
    .here = term { $old } is lower than term { $term }
raft-did-refuses-vote-length = refuses to vote
    .here = the log of { $candidate } is not long enough
raft-did-commits-alone = commits up to { $index }
    .here = i = { $index }
raft-did-installs-snapshot = loads a snapshot
    .here = up to index { $index }, from { $leader }
raft-did-leaves = steps down
    .here = index { $index } is committed
raft-did-leaves-at-once = steps down
    .here = index { $index } is not committed
raft-did-starts = restarts
    .here = term { $term }, with a log up to index { $last }
raft-did-starts-with-log = has the log { $terms }
raft-did-clears-vote = forgets its vote
raft-did-turns-away = is too busy
raft-did-sends-later = will send it later
raft-did-asks-to-read = notes the read index { $index }
raft-did-trusts-lease = relies on its lease
raft-did-waits-for-no-op = waits until entry { $index } is committed
raft-did-leaves-lease = waits for the lease to end
raft-did-asks-first = times out, and asks first
raft-did-stands-encouraged = starts an election
raft-did-stands-told = starts an election at once
raft-did-would-vote = would vote for { $candidate }
raft-did-would-not-leader = still has a leader
raft-did-would-not-log = has a newer log
raft-did-pays-no-heed = ignores { $candidate }: still has a leader
raft-did-loses-touch = steps down: no majority replies
raft-did-takes-snapshot = takes a snapshot up to { $index }
raft-did-sends-snapshot = sends its snapshot to { $follower }
raft-did-sends-chunk = sends a chunk to { $follower }
raft-did-keeps-chunk = keeps the chunk
raft-did-refuses-chunk = refuses the chunk
raft-did-goes-back = goes back to an earlier chunk
raft-did-discards-chunks = discards its chunks
raft-did-changes = appends a new configuration
raft-did-changes-jointly = appends a joint configuration
raft-did-has-open-change = refuses: a change is under way
raft-did-is-too-early = refuses: its term has no commit yet
raft-did-refuses-change = refuses the change
raft-did-catches-up = lets the new servers catch up
raft-did-begins-round = starts another round of catching up
raft-did-has-caught-up = the new servers have caught up
raft-did-is-too-slow = refuses: catching up is too slow
raft-did-is-silent = refuses: { $server } does not reply
raft-did-waits-for-newcomers = refuses: servers are still catching up
raft-did-hands-over = starts a transfer to { $to }
raft-did-tells-to-stand = tells { $to } to take over
raft-did-gives-up-transfer = aborts the transfer
raft-did-refuses-transfer = refuses the transfer
raft-did-is-handing-over = refuses: a transfer is under way
