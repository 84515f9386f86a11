# The texts of the playground.

antientropy-says-both-ways = Nodes keep repairing each other’s copies. Each regularly compares its data with a random partner, and both take what they are missing. This never stops, so a missed update arrives later.
    .concept = anti-entropy
antientropy-says-push-only = A node that is behind has to wait. Each node regularly offers its data to a random partner but takes nothing back, so a node catches up only when another happens to pick it.
    .concept = anti-entropy
antientropy-says-pull-only = An update spreads only when a node asks for it. Each node regularly fetches what it is missing from a random partner, but offers nothing in return.
    .concept = anti-entropy
antientropy-says-deletions = { $no_certificates ->
        [0] Nodes remember a deletion for a limited time. They pass on a record of it, a death certificate, for { $time }. A node that stays away for longer can bring the old value back.
       *[1] A deletion looks like a missed update. With these settings, a node keeps no record (death certificate) of what it has deleted.
    }
    .concept = tombstone
antientropy-says-agreed = Every node now has “{ $value }” for key “{ $key }”. The copies have converged, and that took no leader, only exchanges between pairs of nodes.
    .concept = eventual-consistency
antientropy-says-deleted = Key “{ $key }” is now deleted at every node. A record of the deletion, its death certificate, is kept for a while so that an old copy cannot bring the value back.
    .concept = tombstone
antientropy-says-gone = No node has a value for key “{ $key }”. No record of its deletion (a death certificate) is being passed on either.
    .concept = tombstone
antientropy-says-dropped = { $node } deleted key “{ $key }” without leaving a record. Another node still has a value for it. Without a death certificate to show the deletion, { $node } merely looks out of date to that node.
    .short = No trace of the deletion
    .concept = tombstone
antientropy-says-survives = A copy of “{ $value }” has survived the deletion. { $node } deleted key “{ $key }”, but no newer record of the deletion (a death certificate) is being passed on to cancel that copy.
    .concept = tombstone
antientropy-says-came-back = The deleted key “{ $key }” is back. { $node } { $expired ->
        [0] had kept no
       *[1] had already discarded the
    } death certificate, so it mistook the old “{ $value }” from { $from } for an update that it had missed.
    .short = The deleted value is back
    .concept = tombstone
antientropy-says-later-change-loses = { $node } replaces its version of { $key } with one that was made earlier. Timestamps come from clocks, and the clocks differ, so the earlier change at { $winner } outranks the later one at { $loser }.
    .concept = clocks
antientropy-says-no-winner = The nodes disagree about key “{ $key }”. They ignore timestamps, so nothing decides which version should win.
    .concept = eventual-consistency
antientropy-says-away = { $nodes } cannot compare data with the rest. { $nodes ->
        [one] It is
       *[other] They are
    } { $fault ->
        [down] down
        [paused] paused
       *[cut] cut off
    }, but every running node still accepts writes, so the copies can drift apart until contact is restored.
    .short = Misses any new updates
    .concept = eventual-consistency
antientropy-says-away-and-behind = { $nodes } { $nodes ->
        [one] lacks
       *[other] lack
    } the newest version of key “{ $key }”. { $nodes ->
        [one] That node is
       *[other] Those nodes are
    } { $fault ->
        [down] down
        [paused] paused
       *[cut] cut off
    }, and the rest carry on without waiting. An exchange can repair the difference once contact is restored.
    .short = Out of date
    .concept = eventual-consistency
antientropy-says-away-and-ahead = A version of key “{ $key }” is stuck at { $nodes }. { $nodes ->
        [one] That node is
       *[other] Those nodes are
    } { $fault ->
        [down] down
        [paused] paused
       *[cut] cut off
    }, and no other running node has this version. The rest can get it only through an exchange, once contact is restored.
    .short = Has what the rest lack
    .concept = eventual-consistency
antientropy-says-link-is-cut = Exchanges between { $node } and { $other } fail. Messages from { $node } to { $other } are lost, so updates have to go through a third node.
    .concept = anti-entropy
antientropy-says-messages-are-lost = Lost messages only delay the updates. Some exchanges fail because the network loses messages, but a later exchange finds the same difference again.
    .concept = unreliable-network
antientropy-says-went-back = { $node } went back to an older version of key “{ $key }”. It replaced its own version with the one from { $from }, because with these settings nodes ignore timestamps.
    .short = Took an older version
    .concept = eventual-consistency

antientropy-control-nodes = Nodes
antientropy-control-pull = Nodes also fetch updates (pull)
antientropy-control-push = Nodes also offer updates (push)
antientropy-control-certificate_ms = Lifetime of a death certificate
antientropy-control-no_certificates = Delete without a death certificate
antientropy-control-digests = Digests
antientropy-control-round_ms = Round length
antientropy-control-jitter_ms = Jitter
antientropy-control-dormant_ms = Dormant time (τ2)
antientropy-control-retention = Retention nodes
antientropy-control-preset = Keys at the start
antientropy-control-ahead = Keys that differ

antientropy-button-write = Write { $key } = { $value } at { $node }
antientropy-button-delete = Delete “{ $key }” at { $node }

antientropy-goal-catch-up = Let a node miss a write and catch up later
    .hint = Crash a node, write at another, then restart the first.
    .shows = Nobody has to remember what a node has missed, because the next comparison reveals it.
antientropy-goal-delete = Delete a key on every node
    .hint = Delete it at one node, and watch what spreads.
    .shows = A deletion has to be stored and passed on just like a write.
antientropy-goal-resurrect = Make a deleted value come back
    .hint = Delete without a death certificate, or keep a node away until the certificate has expired.
    .shows = Without a record of the deletion, a node cannot tell a deleted value from one that it has not received yet.

## What a new value of a control changes, and how to see it

antientropy-changed-nodes = An update now has to reach { $value } nodes. Each node still compares its data with one random partner per round, and every node that has the update passes it on. Write, and watch it spread.
antientropy-changed-pull = { $value ->
        [0] Nodes now only offer their updates (push). A node that is behind has to wait until another happens to pick it
       *[1] Nodes now also fetch what they are missing (pull). A node that is behind can catch up in its own next exchange
    }. Write, and watch how long the last node takes.
antientropy-changed-push = { $value ->
        [0] Nodes now only fetch what they are missing (pull). A new update stays where it is until another node asks there
       *[1] Nodes now also offer their updates (push). A node with a new update passes it on in its own next exchange
    }. Write, and watch how soon a second node has it.
antientropy-changed-certificate_ms = A death certificate is now kept for { $value }. A node that is away for longer can miss the deletion and bring the old value back. Crash a node, delete the key, and restart the node after that time.
antientropy-changed-no_certificates = { $value ->
        [0] A deletion leaves a death certificate again. It spreads like a write, and cancels the old copies. Delete the key, and watch it disappear everywhere.
       *[1] A deletion now leaves no record. To the others, the node merely looks out of date, so they give the value back. Delete the key, and watch it return.
    }

## Decisions

antientropy-decision-writes = { $node } stores { $key } = { $value }. It gives this version a timestamp, and does not wait for any other node.
    .concept = eventual-consistency
antientropy-decision-takes = { $node } takes { $key } = { $value } from { $from }. It has no version with a later timestamp.
    .concept = anti-entropy
antientropy-decision-takes-certificate = { $node } takes the death certificate of { $key } from { $from }. It has no version with a later timestamp.
    .concept = tombstone
antientropy-decision-falls-back = { $node } takes an older version of { $key } from { $from }. Its own version had a later timestamp. The rule is broken on purpose.
    .concept = eventual-consistency
antientropy-decision-discards = { $node } discards the death certificate of { $key }. The lifetime of the certificate is over.
    .concept = tombstone
antientropy-decision-sleeps = { $node } keeps the death certificate of { $key } dormant. It is a retention node for this certificate.
    .concept = tombstone
antientropy-decision-awakens = { $node } awakens the dormant death certificate of { $key }. It has encountered an obsolete version, so the certificate has to spread again.
    .concept = tombstone
