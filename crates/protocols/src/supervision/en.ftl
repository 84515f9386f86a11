# The texts of the protocol. A key is the protocol, the kind of thing, and its id.
supervision-title = Actors and supervisors
supervision-about = A program fails, and another one starts it again from the beginning. Which other programs have to restart with it? And what if it fails again and again?

supervision-class-top-supervisor = top supervisor
supervision-class-supervisor = supervisor
supervision-class-worker = worker
supervision-role-supervisor = supervisor
    .meaning = It starts its actors, and restarts them if they fail.
supervision-role-idle = idle
    .meaning = The worker is running, and its mailbox is empty.
supervision-role-busy = busy
    .meaning = The worker is processing the first order in its mailbox.
supervision-role-failed = failed
    .meaning = The actor has ended, and does no work until it is started again, or its machine has restarted. Its machine reports this to its supervisor, if it has one.
supervision-role-stopped = stopped
    .meaning = The actor has not been started yet, or its supervisor has stopped it.
supervision-badge = { $number ->
    [one] started once
   *[other] started { $number } times
    }
    .meaning = How many times the actor has been started, according to its machine’s disk.
supervision-strip = mailbox
    .meaning = The orders that the worker has received, shown by number. It works on the first one, and the others wait.

supervision-message-start = start message
    .article = a
    .meaning = The supervisor starts the actor, in its initial state and with a new address.
    .short = Start
supervision-message-started = confirmation
    .article = a
    .meaning = The actor is running.
    .short = Started
supervision-message-stop = stop message
    .article = a
    .meaning = The actor has to stop, because it will be restarted, or because its supervisor gives up.
    .short = Stop
supervision-message-stopped = confirmation
    .article = a
    .meaning = The actor has stopped.
    .short = Stopped
supervision-message-exited = exit signal
    .article = an
    .meaning = The actor has ended without having been told to.
    .short = I have failed
supervision-message-pass = order
    .article = an
    .meaning = A client’s order, passed on for the next worker to process.
    .short = Order { $order }
supervision-message-remind = reminder
    .article = a
    .meaning = A machine with an empty disk has reported that its actor is not running. The supervisor tells it the address under which it started that actor.
    .short = Your address
supervision-message-kill = kill signal
    .article = a
    .meaning = The worker has not confirmed in time that it has stopped. It ends at once, and its supervisor does not wait for it.
    .short = Kill
supervision-timer-retry = retry
    .meaning = If it runs out before a reply has come, the node sends its message again, or kills a worker whose shutdown timeout has run out.
supervision-timer-work = work
    .meaning = When it runs out, the worker finishes the first order, or its program fails on that order. If the worker was told to stop, it finishes cleaning up.

supervision-field-starts = starts
supervision-field-done = orders done since it started
supervision-field-failures = failures in the period up to the last one
supervision-field-order = order number

supervision-note-starts = { $node } starts { $actor }.
supervision-note-begins = { $node } begins in its initial state, with an empty mailbox.
supervision-note-waits-after-crash = The machine of { $node } is up again, but its actor does nothing until { $supervisor } starts it.
supervision-note-one-for-one = { $actor } has failed. { $node } restarts only { $actor } (“one for one”).
supervision-note-one-for-all = { $actor } has failed. { $node } restarts all its actors (“one for all”).
supervision-note-rest-for-one = { $actor } has failed. { $node } restarts { $actor } and all actors that were started after it (“rest for one”).
supervision-note-restarts-one = { $actor } has failed. { $node } restarts only { $actor }, whatever the strategy says. The rule is broken on purpose.
supervision-note-gives-up = { $actor } has failed. With { $failures ->
    [one] one failure
   *[other] { $failures } failures
    } within { $period }, { $node } gives up. It stops its actors, and then itself.
supervision-note-all-stops = { $node } has stopped, and there is no supervisor above it. Nothing will start again by itself.
supervision-note-is-not-running = { $node } is not running, so order { $order } is lost.
supervision-note-address-is-gone = { $sender } has sent order { $order } to an address that { $node } had before it was restarted. The order is lost.
supervision-note-fails = The program of { $node } fails on order { $order }. { $lost ->
    [0] Its state is lost.
    [one] Its state is lost, and so is one more order in its mailbox.
   *[other] Its state is lost, and so are { $lost } more orders in its mailbox.
    }
supervision-note-passes-on = { $node } has done its part of order { $order }, and passes it on to { $next }.
supervision-note-completes = { $node } completes order { $order }.
supervision-note-cleans-up = { $node } takes no more orders. It needs { $cleanup } to clean up, before it confirms that it has stopped.
supervision-note-kills = { $node } told { $actor } to stop { $waited } ago, and has had no confirmation. The shutdown timeout has run out, so it kills { $actor } and continues.
supervision-note-is-killed = { $node } is killed, and ends without cleaning up any further.

supervision-request-order = { $client } sends { $node } an order.
    .short = an order
supervision-request-faulty = { $client } sends { $node } an order that its program cannot handle.
    .short = a faulty order

supervision-answer-done = done
supervision-answer-ask-worker = ask the last worker

supervision-property-strategy-kept = The strategy is kept
supervision-property-strategy-kept-says = After a failure, a supervisor restarts the actors that its strategy names, and no others.
supervision-property-gives-up = No endless restarts
supervision-property-gives-up-says = A supervisor restarts actors only a limited number of times within a period. After that it gives up.
supervision-property-restarted-in-time = Restarted in time
supervision-property-restarted-in-time-says = Once all machines are up and no message is lost, all actors are soon running, unless the top supervisor has given up.

supervision-knob-workers = workers
supervision-knob-strategy = which actors are restarted when one has failed (0: only that one, 1: all, 2: that one and those started after it)
    .premise = { $value ->
        [0] one for one: each worker is restarted alone
        [1] one for all: the workers depend on one another
       *[other] rest for one: each worker needs those before it
    }
supervision-knob-restarts_max = how many failures a supervisor tolerates within the period
    .premise = { $value ->
        [0] a supervisor repairs no failure
        [1] a supervisor repairs one failure in { $period_ms }
       *[other] a supervisor repairs { $value } failures in { $period_ms }
    }
supervision-knob-period_ms = length of that period
supervision-knob-work_ms = how long a worker takes to process an order
supervision-knob-retry_ms = how long a node waits for a reply before it sends a message again
supervision-knob-restart_one = a supervisor restarts only the actor that has failed, whatever the strategy says
supervision-knob-never_give_up = supervisors never give up
supervision-knob-report_once = an actor that has failed tells its supervisor only once
supervision-knob-shutdown_ms = shutdown timeout: how long a supervisor waits for a worker to stop before it kills it (0: no limit)
supervision-knob-cleanup_ms = how long a worker needs to stop

## The picture

supervision-picture-focus = Graph
supervision-picture-focus-overview = The tree, with mailboxes
supervision-picture-focus-failures = The tree, with failures
supervision-picture-focus-restarts = The restarts over time
supervision-picture-focus-mailbox = The mailbox of a worker
supervision-picture-focus-chain = The addresses, before and after a failure
supervision-picture-root = Root
supervision-picture-supervisor = Supervisor
supervision-picture-worker = Worker { $letter }
supervision-picture-client = Client { $client }
supervision-picture-one-for-one = one for one
supervision-picture-one-for-all = one for all
supervision-picture-rest-for-one = rest for one
supervision-picture-is-ending = stops its actors
supervision-picture-has-given-up = has given up
supervision-picture-has-failed = has failed
supervision-picture-is-stopped = stopped
supervision-picture-is-idle = { $count ->
    [0] runs
    [one] restarted
   *[other] restarted { $count }×
    }
supervision-picture-works = does order { $order }
supervision-picture-failures = failures
supervision-picture-mailbox = mailbox
supervision-picture-order = #{ $order }
supervision-picture-faulty = #{ $order } faulty
supervision-picture-done = orders done
supervision-picture-named-address = { $node } #{ $start }
supervision-picture-address = { $letter }{ $start }
supervision-picture-sends-to = sends to { $address }
supervision-picture-counter = Counter: { $count }
supervision-picture-counts = { $before } → { $after }
supervision-picture-runs = runs
supervision-picture-restarts = restart { $count }
supervision-picture-gives-up = gives up
supervision-picture-works-on-faulty = on faulty order { $order }
supervision-picture-runs-afresh = runs afresh
supervision-picture-watches = supervises
supervision-picture-of-limit = { $count }, limit { $limit }
supervision-picture-is-down = The whole system is down
supervision-picture-orders-lost = { $count ->
    [one] 1 order lost
   *[other] { $count } orders lost
    }
supervision-picture-stale-link = old address
supervision-picture-start = Start
supervision-picture-stop = Stop
supervision-picture-reports = I have failed
supervision-picture-waits = waits
supervision-picture-turn = turn { $number }
supervision-picture-in-mailbox = { $count ->
    [0] empty
    [one] 1 order waits
   *[other] { $count } orders wait
    }
supervision-picture-order-lost = order for { $address } lost
supervision-picture-fails = fails
supervision-picture-is-not-told = is not told
supervision-picture-one-at-a-time = The orders at { $worker }
supervision-picture-clients = Clients
supervision-picture-answered = answered
supervision-picture-no-answer = no answer
supervision-picture-the-mailbox = Mailbox
supervision-picture-updates = reads { $before }, adds 1, writes { $after }
supervision-picture-has-no-order = has no order
supervision-picture-is-private = counts the orders of { $worker }
supervision-picture-chain = Each life of a worker has an address of its own
supervision-picture-old-lives = started earlier
supervision-picture-new-lives = after the restart
supervision-picture-runs-on = still runs
supervision-picture-restarted = restarted
supervision-picture-numbered-start = { $number }. Start
supervision-picture-numbered-stop = { $number }. Stop
supervision-picture-has-crashed = crashed

# The graph
supervision-picture-has-quorum = workers can be restarted
supervision-picture-lacks-quorum = no supervisor: no restarts
supervision-picture-has-done-nothing = no order yet
supervision-picture-has-passed-on = passed order { $order } on
supervision-picture-has-completed = order { $order } complete
supervision-picture-was-faulty = order { $order } was faulty
supervision-picture-was-lost = order { $order } was lost
supervision-picture-is-starting = starting
supervision-picture-is-stopping = stopping
supervision-picture-orders = orders
