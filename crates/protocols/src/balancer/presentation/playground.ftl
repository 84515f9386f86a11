# The texts of the playground.

balancer-says-rule = { $policy ->
        [0] The balancer picks a server at random. One server can have a queue while another is idle.
        [1] The servers take turns (round robin). Those in use get equal shares, however busy they are.
        [2] A busy server gets less work. The balancer picks the server with the fewest requests that it knows of.
       *[3] The balancer picks the less busy of two random servers. That avoids most long queues without comparing them all.
    } More traffic makes waiting more likely. { $check ->
        [none] Health checks are off.
       *[other] Health checks run every { $check }.
    }
    .concept = load-balancing
balancer-says-unnoticed = Requests sent to { $nodes } go unanswered. { $nodes ->
        [one] That server is
       *[other] Those servers are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, but still in use. { $peer } notices only when its health checks have had no reply for more than { $silence }.
    .concept = failure-detector
    .short = Not noticed yet
balancer-says-unchecked = Requests sent to { $nodes } go unanswered. { $nodes ->
        [one] That server is
       *[other] Those servers are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, but without health checks { $peer } never takes a server out of use.
    .concept = failure-detector
    .short = Still in use
balancer-says-ignored = Requests sent to { $nodes } go unanswered. { $nodes ->
        [one] That server is
       *[other] Those servers are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, but { $peer } ignores failed health checks, so requests can still go there.
    .concept = failure-detector
    .short = Still in use
balancer-says-avoided = { $peer } has stopped using { $nodes }. { $nodes ->
        [one] That server is
       *[other] Those servers are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }. { $peer } noticed the unanswered health checks, and now sends all requests to the { $count ->
        [one] one remaining server
       *[other] { $count } remaining servers
    }.
    .concept = fault-tolerance
    .short = Taken out of use
balancer-says-none-left = No server has passed its health checks. { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }. { $peer } has no good choice left, so it tries all the servers anyway.
    .concept = failure-detector
    .short = No healthy server is left
balancer-says-suspected = The balancer still counts { $nodes } as failed. { $nodes ->
        [one] That server
       *[other] Those servers
    } can be reached, but the balancer has had no recent reply to a health check.
    .concept = suspicion
    .short = Still counted as failed
balancer-says-balancer-stopped = No client can be served. { $nodes } is { $fault ->
        [down] down
       *[paused] paused
    }, and every request has to pass through it, however many servers are running. It is a single point of failure.
    .concept = fault-tolerance
    .short = Single point of failure
balancer-says-no-database = { $peer } cannot finish new requests. Every request needs the database, but { $nodes } is { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }. Health checks do not reveal that.
    .concept = partial-failure
    .short = Every request needs it
balancer-says-long-queue = A long queue has built up at { $node }. Requests have arrived faster than it could finish them, at about { $work } each, so those clients wait longer.
    .concept = scalability
    .short = More work than it can do
balancer-says-slow-is-swamped = Requests are queuing at { $node }. It needs { $slow } times as long for each, but this policy gives it as many as any other server.
    .concept = load-balancing
balancer-says-slow = { $node } can handle only a smaller share of the load. It needs { $times } times as long as normal for each request.
    .concept = load-balancing
    .short = { $times } times slower
balancer-says-never-returned = A healthy server was left without requests. With these settings, the balancer never checks a server again once it has been silent.
    .concept = failure-detector

balancer-control-policy = How a server is picked
balancer-control-slow = Slowdown of the last server
balancer-control-check_ms = Health check interval (0: off)
balancer-control-reported_loads = Use reported loads
balancer-control-work_ms = Service time
balancer-control-database_ms = Database time
balancer-control-timeout_ms = Timeout

balancer-button-request = Send an extra request
balancer-button-crash = Crash { $node }
balancer-button-restart = Restart { $node }

balancer-goal-detect = Make the balancer stop using a server
    .hint = Crash a server, and wait until it has missed three health checks.
    .shows = Detecting a failure takes time, and until then requests still go to the dead server.
balancer-goal-return = Bring that server back into use
    .hint = Restart it once the balancer has stopped using it.
    .shows = The balancer keeps checking failed servers, so they rejoin without an operator.
balancer-goal-overload = Build a queue of six requests at one server
    .hint = Slow the last server down, and shorten the time between requests.
    .shows = Equal shares overload a slow server. Now compare the policy “fewest requests”.

## What a new value of a control changes, and how to see it

balancer-changed-policy = { $value ->
        [0] The balancer now picks a server at random. By chance, one server may get several requests in a row while another is idle.
        [1] The balancer now picks the servers in turn. Each gets an equal share, however slow it is.
        [2] The balancer now picks the server with the fewest requests. A slow server gets less work, because its requests stay open for longer.
       *[3] The balancer now draws two servers and picks the one with fewer requests. That avoids the longest queue without comparing all of them.
    } Slow the last server down, and compare the queues.
balancer-changed-load = A request now arrives every { $value }. A server needs about { $work_ms } for one, so { $vs_before ->
        [below] the servers have less time to spare, and queues are more likely
       *[above] the servers have more time to spare, and queues are less likely
    }. Watch the queue at each server.
balancer-changed-slow = { $value ->
        [one] The last server is now as fast as the others. Equal shares of the requests are an equal load again. Compare the queues.
       *[other] The last server now takes { $value } times as long for a request. If it still gets an equal share, its queue may keep growing. Watch that queue, and then choose “fewest requests”.
    }
balancer-changed-check_ms = { $value ->
        [0] The balancer no longer checks its servers. It keeps sending requests to a crashed one, and each of them waits for a timeout of { $timeout_ms }.
       *[other] The balancer now checks each server every { $value }. It stops using a server that has missed three checks, and until then still sends it requests.
    } Crash a server to see it.

## Decisions

balancer-decision-stops-using = { $node } counts { $server } as failed.
    .concept = failure-detector
balancer-decision-uses-again = { $node } no longer counts { $server } as failed. { $server } has answered a health check again, so it gets requests.
    .concept = heartbeat
balancer-decision-ignores-silence = { $node } ignores the failed health checks of { $server }.
    .concept = failure-detector
balancer-decision-passes-again = { $node } passes request { $request } on again, to { $next }. It has had no response from { $server } for { $waited }.
    .concept = retry

balancer-journal-answer-done = { $node } tells the client that a server has handled its request.
