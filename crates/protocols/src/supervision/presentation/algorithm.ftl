# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

supervision-line-on-order = **when** an order reaches a worker:
supervision-line-drop = **if** I am not running, or it is for an old address of mine: it is lost
supervision-line-mailbox = **else** put it in my mailbox, and when its turn comes:
supervision-line-fail = **if** it is faulty: fail, and lose my mailbox
supervision-line-pass = **else if** I depend on another worker: pass it on
supervision-line-complete = **else** answer the client

supervision-line-on-failure = **when** I have failed, or am a child that is back after a crash:
supervision-line-report = send my supervisor exit signals until it restarts or stops me
supervision-line-top = **if** I am the top supervisor and have given up: the whole system stays down

supervision-line-on-exit = **when** one of my children has failed:
supervision-line-give-up = **if** there were too many failures within the period: stop all children, and fail too
supervision-line-strategy = **else** follow my strategy:
supervision-line-one-for-one = **one for one**: restart only that child
supervision-line-one-for-all = **one for all**: restart all children
supervision-line-rest-for-one = **rest for one**: restart it and the children after it

supervision-line-lifecycle = **to** stop or start children, one at a time (a restart does both):
supervision-line-stop = stop them from last to first, and wait for each to confirm
supervision-line-start = start them from first to last, each with a new address and the address of the child before it, which it depends on
supervision-line-begin = the child begins with a fresh state, and confirms

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

supervision-did-is-not-running = loses order { $order }
    .here = the worker is not running
supervision-did-address-is-gone = loses order { $order }
    .here = { $sender } has used an old address
supervision-did-fails = fails on order { $order }
    .here = other orders lost: { $lost }
supervision-did-passes-on = passes order { $order } on
    .here = to { $next }
supervision-did-completes = completes order { $order }
supervision-did-waits-after-crash = waits for { $supervisor }
supervision-did-all-stops = stops the system
supervision-did-gives-up = gives up
    .here = failure { $failures } within { $period }
supervision-did-restarts-one = restarts only { $actor }
supervision-did-one-for-one = restarts only { $actor }
supervision-did-one-for-all = restarts all children
    .here = { $actor } has failed
supervision-did-rest-for-one = restarts from { $actor } on
supervision-did-starts = starts { $actor }
supervision-did-begins = starts afresh
supervision-did-cleans-up = cleans up
supervision-did-kills = kills { $actor }
supervision-did-is-killed = is killed
