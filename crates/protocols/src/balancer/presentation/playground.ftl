# The texts of the playground.

balancer-says-rule = { $policy ->
        [0] The balancer’s policy is to pick a server at random, so one server can have a queue while another is idle.
        [1] The balancer’s policy is round robin: the servers in use take turns and get equal shares, however busy they are.
        [2] The balancer’s policy is to pick the server with the fewest requests that it knows of, so a busy server gets less work.
       *[3] The balancer’s policy is to choose two servers at random and pick the less busy one, which avoids most long queues without comparing all servers.
    } The more often requests come, the more likely each is to find its server busy. { $check ->
        [none] Health checks are off.
       *[other] The health check interval is { $check }.
    }
    .concept = load-balancing
balancer-says-unnoticed = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, but still in use, so requests sent there go unanswered. { $peer } notices only when its health checks have had no reply for more than { $silence }.
    .concept = failure-detector
    .short = Not noticed yet
balancer-says-unchecked = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, but without health checks { $peer } never takes a server out of use. Requests sent there go unanswered.
    .concept = failure-detector
    .short = Still in use
balancer-says-ignored = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, but { $peer } ignores failed health checks, so requests can still go there and get no answer.
    .concept = failure-detector
    .short = Still in use
balancer-says-avoided = { $nodes } { $nodes ->
        [one] is
       *[other] are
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
balancer-says-none-left = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }. No server has passed its health checks, so { $peer } has no good choice left, and tries all of them anyway.
    .concept = failure-detector
    .short = No healthy server is left
balancer-says-suspected = { $nodes } can be reached, but the balancer has had no recent reply to a health check, so it still counts { $nodes ->
        [one] that server
       *[other] those servers
    } as failed.
    .concept = suspicion
    .short = Still counted as failed
balancer-says-back = { $server } has answered a health check again, so { $node } has put it back into use.
    .concept = heartbeat
    .short = Back in use
balancer-says-balancer-stopped = { $nodes } is { $fault ->
        [down] down
       *[paused] paused
    }. Every request has to pass through it, so no client is served, however many servers are running. It is a single point of failure.
    .concept = fault-tolerance
    .short = Single point of failure
balancer-says-no-database = { $nodes } is { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }. Every request needs the database, so { $peer } cannot finish new requests, and health checks do not reveal that.
    .concept = partial-failure
    .short = Every request needs it
balancer-says-long-queue = Requests have reached { $node } faster than it could finish them, at about { $work } each. A long queue has built up, and those clients wait longer.
    .concept = scalability
    .short = More work than it can do
balancer-says-slow = { $node } needs { $times } times as long as normal for a request, so it can handle only a smaller share of the load.
    .concept = load-balancing
    .short = { $times } times slower
balancer-says-never-returned = A healthy server was left without requests, because the balancer never checks a server again once it has been silent.
    .concept = failure-detector
balancer-says-balancer-restarted = { $node } has restarted and passes requests on again. It forgot the requests that were open when it crashed, so it never answers those.
    .concept = crash-recovery
    .short = Serving clients again
balancer-says-server-restarted = { $node } restarted with an empty queue, and can take requests again.
    .concept = crash-recovery
    .short = Ready for requests again
balancer-says-reconnected = The balancer can reach all servers again, so requests and responses can get through.
    .concept = partition

balancer-control-policy = How a server is picked
balancer-control-slow = Slowdown of the last server
balancer-control-check_ms = Health check interval (0: off)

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
