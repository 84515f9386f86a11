# The texts of the playground.

supervision-says-rule = The supervisor is in charge of restarting workers. Its strategy is to restart { $strategy ->
        [0] only the one that fails
        [1] all workers when one fails
       *[2] the one that fails and those started after it
    }, and its limit is { $limit ->
        [one] one restart
       *[other] { $limit } restarts
    } within { $period }.
    .concept = supervision
supervision-says-stuck = { $node } is stuck waiting for { $actor }. It has no contact with that actor, which must confirm a command. It handles one actor at a time, so any others have to wait too.
    .concept = partial-failure
    .short = Waiting for { $actor }
supervision-says-all-stopped = { $node } has given up too. There is no supervisor above it to restart it, so the system stays stopped until you crash and restart that machine.
    .concept = supervision
    .short = Nobody can restart the root
supervision-says-old-address = Every order that { $node } passes on is lost. { $next } got a new address when it was restarted, but { $node } still uses the old one.
    .concept = actor-model
supervision-says-worker-stopped = Orders cannot get past { $nodes }. { $nodes ->
        [one] That worker is
       *[other] Those workers are
    } { $fault ->
        [down] down
       *[paused] paused
    }, but the supervisor acts only on failure reports, and a machine that has stopped cannot send one.
    .concept = failure-detector
    .short = Orders get no further
supervision-says-supervisor-stopped = Nobody can start or restart a worker. { $nodes } is { $fault ->
        [down] down
       *[paused] paused
    }. Running workers can still handle orders, because those never pass through a supervisor.
    .concept = supervision
    .short = Nobody restarts workers
supervision-says-chain-cut = Any order from { $node } to { $next } is lost. The link that would carry it is cut, and actors do not resend orders.
    .concept = partition
    .short = Orders get no further
supervision-says-unsupervised = The supervisor cannot complete a restart of { $nodes }. { $nodes ->
        [one] That worker is
       *[other] Those workers are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, and a restart needs messages to get through both ways.
    .concept = supervision
    .short = Out of the supervisor’s reach
supervision-says-no-root = Nobody can restart { $peer } for now. If it fails or gives up, it needs { $nodes }, which is { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }. Orders do not need the root.
    .concept = supervision
    .short = Cannot restart { $peer }
supervision-says-endless = { $node } went over its restart limit without giving up. As a result, a fault that restarts cannot fix never reaches the level above.
    .concept = supervision

supervision-control-strategy = Restart strategy
supervision-control-restarts_max = Restarts before giving up
supervision-control-workers = Workers
supervision-control-work_ms = Service time
supervision-control-retry_ms = Retry timeout
supervision-control-shutdown_ms = Shutdown timeout
supervision-control-cleanup_ms = Time to stop

supervision-button-order = Send an order
supervision-button-fail = Make { $node } fail

supervision-goal-old-address = Lose an order although all workers are running
    .hint = Make Worker B fail, wait for its restart, and send an order.
    .shows = Restarting only the failed actor is not enough when others depend on it.
supervision-goal-recover = Complete an order after a worker has failed
    .hint = Choose a strategy that also restarts the later workers, make Worker B fail, and then send an order.
    .shows = The restart strategy has to match the dependencies between the actors.
supervision-goal-escalate = Make the supervisor give up
    .hint = Make a worker fail more often than the limit allows.
    .shows = When small restarts do not help, the failure moves up the tree, and a larger part is restarted.

## What a new value of a control changes, and how to see it

supervision-changed-strategy = { $value ->
        [0] The supervisor now restarts only the worker that failed. A worker that depends on it keeps its old address, and loses orders.
        [1] The supervisor now restarts all workers when one fails. All get fresh addresses, but the healthy ones lose their state too.
       *[2] The supervisor now restarts the failed worker and all later ones. Those depend on it, while the earlier ones keep running.
    } Make Worker B fail, and then send an order.
supervision-changed-restarts_max = { $value ->
        [0] The supervisor now gives up at the first failure. The failure moves up the tree, where a larger part is restarted. Make a worker fail.
       *[other] The supervisor now allows { $value ->
                [one] one restart
               *[other] { $value } restarts
            } within { $period_ms }. At the next failure it gives up, and the failure moves up the tree. Make a worker fail again and again.
    }
supervision-changed-workers = An order now passes through { $value } workers. Each needs the address of the one that was started before it. Make one fail, and see which are restarted.

## Decisions

supervision-decision-completes = { $node } completes order { $order }. The order has reached the end of the chain of workers.
    .short = The end of the chain
    .concept = actor-model
supervision-decision-one-for-one = { $node } decides to restart only { $actor }. That actor has failed, and with “one for one”, a supervisor leaves the other actors under it alone.
    .short = Restarts only { $actor }
    .concept = supervision
supervision-decision-one-for-all = { $node } decides to restart all the actors under it. { $actor } has failed, and with “one for all”, they all lose their state and get fresh addresses.
    .short = Restarts all its children
    .concept = supervision
supervision-decision-rest-for-one = { $node } decides to restart { $actor } and any later actors. { $actor } has failed, and with “rest for one”, those started after it are restarted too, while earlier ones are left alone.
    .short = Restarts from { $actor } on
    .concept = supervision
supervision-decision-restarts-one = { $node } ignores its strategy, and restarts only { $actor }. That actor has failed. The rule is broken on purpose.
    .concept = supervision
supervision-decision-gives-up = { $node } gives up on restarting the actors under it. It has counted { $failures ->
        [one] one failure
       *[other] { $failures } failures
    } within { $period }, which is over its limit, so it stops them and then fails itself.
    .short = Too many failures
    .concept = supervision
supervision-decision-address-is-gone = Order { $order } is lost. { $sender } has sent it to an old address, which { $node } no longer has.
    .short = Order { $order } never arrived
    .concept = actor-model
supervision-decision-is-not-running = Order { $order } is lost. It has reached { $node } while that actor is not running.
    .short = It was not running
    .concept = actor-model
supervision-decision-kills = { $node } kills { $actor }. It told that actor to stop { $waited } ago, and the shutdown timeout has run out without a confirmation.
    .concept = supervision

supervision-journal-answer-done = { $node } tells the client that its order has been carried out.
