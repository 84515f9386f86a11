# The texts of the playground.

mutex-says-rule = { $algorithm ->
        [0] A server needs the coordinator’s grant to enter. The coordinator queues all other requests in the order in which they arrive.
        [1] A token travels around the ring, even when nobody wants it, and only the server that has it may enter.
        [2] In Lamport’s algorithm, every server sorts the requests by timestamp, and the earliest should enter once all others have replied.
        [3] In the Ricart–Agrawala algorithm, a server needs an OK from all others. One with an earlier request holds back its OK until it has left.
       *[4] In Maekawa’s algorithm, a server needs grants only from its own quorum. Any two quorums share a member, which grants one request at a time.
    }
    .concept = mutual-exclusion
mutex-says-asking = Nobody is in the critical section, but { $waiting } { $waiting ->
        [one] is
       *[other] are
    } still waiting for { $algorithm ->
        [0] the coordinator’s grant
        [1] the token
        [4] the grants of a whole quorum
       *[other] the consent of all other servers
    }.
    .concept = mutual-exclusion
mutex-says-inside = { $node } is in the critical section, so { $waiting } { $waiting ->
        [one] has
       *[other] have
    } to wait.
    .concept = mutual-exclusion
    .short = Others have to wait
mutex-says-alone = { $node } is in the critical section, and no other server is waiting to enter. Its client is answered when it leaves.
    .concept = mutual-exclusion
mutex-says-several = { $nodes } are in the critical section at the same time, so they can overwrite each other’s work.
    .concept = race-condition
mutex-says-left = { $node } has finished and left the critical section, and no server is waiting to enter.
    .concept = mutual-exclusion
mutex-says-blocked = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, and { $peer } still needs { $nodes ->
        [one] its
       *[other] their
    } permission to enter. Silence does not count as consent, so { $peer } keeps waiting.
    .concept = safety-liveness
    .short = Stuck without permission
mutex-says-holder-away = { $nodes } is { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, but still holds the grant. { $peer } cannot tell whether it is in the critical section, { $takes ->
        [0] so it lets nobody else in until it gets a release.
       *[other] but takes the grant back if a waiting server asks again.
    }
    .concept = distributed-lock
    .short = Still holds the grant
mutex-says-no-coordinator = { $nodes } is { $fault ->
        [down] down
       *[paused] paused
    }. Only the coordinator can grant a request, so no further server gets permission to enter until it is back.
    .concept = mutual-exclusion
    .short = Nobody can get a grant
mutex-says-server-away = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, and cannot get a new turn. That holds up no other server unless the grant goes to { $nodes ->
        [one] it
       *[other] one of them
    }.
    .concept = partial-failure
    .short = Cannot take a turn
mutex-says-ring-stopped = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
       *[paused] paused
    }, so the ring is broken. The token gets no further than that gap, and after that no other server can enter.
    .concept = mutual-exclusion
    .short = The token stops here
mutex-says-ring-cut = The link from { $node } to { $next } is cut, so the ring is broken. The token cannot cross that gap, and a server cannot enter without it.
    .concept = partition
    .short = The token stops here
mutex-says-all-needed = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }. This algorithm asks every server for its consent, so one unreachable server is enough to block a new request.
    .concept = mutual-exclusion
    .short = Its consent is needed
mutex-says-quorums = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }. { $whole ->
        [0] No server can reach its whole quorum, so no new request can succeed.
        [one] Only { $whole } can still reach its whole quorum, which a server needs in order to enter.
       *[other] { $whole } can still reach their whole quorums, which a server needs in order to enter.
    }
    .concept = quorum
mutex-says-taken-back = Two servers were in the critical section at once. The coordinator took a silent holder for dead and gave the grant to another server, but the first was still using it.
    .concept = distributed-lock
mutex-says-two-tokens = Two servers were in the critical section at once, because a server accepted a copy of an old token, which made two tokens.
    .concept = mutual-exclusion
mutex-says-restarted = { $node } has restarted and answers messages again. The crash ended any request of its own, but it honours any grant or token that is recorded on its disk.
    .concept = crash-recovery
    .short = Answering again
mutex-says-reconnected = All servers can reach each other again, so any request, grant or token that was lost can get through when it is repeated.
    .concept = retry

mutex-control-algorithm = Algorithm
mutex-control-nodes = Servers
mutex-control-take_back = Take grants back after a timeout

mutex-button-enter = Ask to enter at { $node }
mutex-button-crash = Crash { $node } while inside

mutex-goal-block = Leave a server waiting because of one fault
    .hint = Crash the coordinator or the server that is inside, then ask to enter.
    .shows = These algorithms stay safe by waiting, so a single failure can stop all servers.
mutex-goal-two-inside = Get two servers inside at once
    .hint = Let the coordinator take grants back while two servers want to enter.
    .shows = A timeout cannot tell a dead holder from a slow one.
mutex-goal-quorum = Enter by quorum while a server is down
    .hint = Choose Maekawa, wait until nobody is inside, crash n2, and ask to enter at n4.
    .shows = A failure matters only to the servers whose quorum contains the failed one, and to those that wait for them.
