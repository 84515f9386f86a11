# What a reader did in a task, and what is true instead of its goal.

feedback-you-crashed = You crashed { $nodes }.
feedback-you-restarted = You restarted { $nodes }.
feedback-you-paused = You paused { $nodes }.
feedback-you-resumed = You resumed { $nodes }.
feedback-you-erased = You erased the disk of { $nodes }.
feedback-you-fired = You let a timer run out at { $nodes }.
feedback-you-picked = You chose “{ $what }” at { $nodes }.
feedback-you-requested = You sent the request “{ $what }” to { $nodes }.
feedback-you-asked = You sent a request to { $nodes }.
feedback-you-dropped = You dropped “{ $what }” from { $from } to { $nodes }.
feedback-you-delivered = You delivered “{ $what }” from { $from } to { $nodes }.
feedback-you-duplicated = You duplicated “{ $what }” from { $from } to { $nodes }.
feedback-you-delayed = You delayed “{ $what }” from { $from } to { $nodes }.
feedback-you-cut = You cut { $from } off from { $nodes }.
feedback-you-cut-off = You cut { $nodes } off from the others.
feedback-you-healed = You healed the network.
feedback-you-chose = You chose “{ $what }”.
feedback-do-crash = Crash { $nodes }.
feedback-do-restart = Restart { $nodes }.
feedback-do-pause = Pause { $nodes }.
feedback-do-resume = Resume { $nodes }.
feedback-do-erase = Erase the disk of { $nodes }.
feedback-do-fire = Let the timer run out at { $nodes }.
feedback-do-pick = Choose “{ $what }” at { $nodes }.
feedback-do-request = Send the request “{ $what }” to { $nodes }.
feedback-do-ask = Send a request to { $nodes }.
feedback-do-drop = Drop “{ $what }” from { $from } to { $nodes }.
feedback-do-deliver = Deliver “{ $what }” from { $from } to { $nodes }.
feedback-do-duplicate = Duplicate “{ $what }” from { $from } to { $nodes }.
feedback-do-delay = Delay “{ $what }” from { $from } to { $nodes }.
feedback-do-cut = Cut { $from } off from { $nodes }.
feedback-do-cut-off = Cut { $nodes } off from the others.
feedback-do-heal = Heal the network.
feedback-do-wait = Wait { $what }.
feedback-do-go-on = Now make your next move.
feedback-nodes = { $count } nodes
feedback-in-flight = What { $nodes } had sent was already on its way, and still arrived.
feedback-too-short = The goal holds now, but has not held for long enough.
feedback-no-answer = No client has got a new answer.
feedback-answer = The last answer to a client was “{ $word }”.
feedback-waits = A client is still waiting for an answer.
feedback-nobody-waits = No client is left waiting.
feedback-committed = The write { $value } was committed all the same.
feedback-not-committed = The write { $value } is not committed.
feedback-chosen = The value { $value } was chosen.
feedback-not-chosen = The value { $value } was not chosen.
feedback-nothing-chosen = No value was chosen.
feedback-holds = “{ $word }” still holds.
feedback-violated = “{ $word }” was violated.
feedback-no-violation = Every guarantee still holds.
feedback-up = { $count ->
    [one] { $nodes } is running.
   *[other] { $nodes } are running.
}
feedback-down = { $count ->
    [one] The goal is not met while { $nodes } is down.
   *[other] The goal is not met while { $nodes } are down.
}
feedback-paused = { $count ->
    [one] { $nodes } is paused.
   *[other] { $nodes } are paused.
}
feedback-role = { $count ->
    [one] { $nodes } ends up in the state “{ $word }”.
   *[other] { $nodes } end up in the state “{ $word }”.
}
feedback-not-role = { $count ->
    [one] { $nodes } does not end up in the state “{ $word }”.
   *[other] { $nodes } do not end up in the state “{ $word }”.
}
feedback-few-in-role = { $count ->
    [0] No node ends up in the state “{ $word }”.
    [one] Only { $nodes } ends up in the state “{ $word }”.
   *[other] Only { $nodes } end up in the state “{ $word }”.
}
feedback-few = { $count ->
    [0] No node meets the goal.
    [one] Only { $nodes } meets the goal, which needs { $value } nodes.
   *[other] Only { $nodes } meet the goal, which needs { $value } nodes.
}
feedback-unmet = The goal is not met at { $nodes }.
feedback-field = At { $nodes }, “{ $word }” ends up as { $value }.
feedback-stores = { $count ->
    [one] { $nodes } ends up with { $value }.
   *[other] { $nodes } end up with { $value }.
}
feedback-lacks = { $count ->
    [one] { $nodes } ends up without { $value }.
   *[other] { $nodes } end up without { $value }.
}
feedback-count-waiting = The number of requests that still wait is { $value }.
feedback-count-succeeded = The number of requests that succeeded is { $value }.
feedback-count-failed = The number of requests that failed is { $value }.
feedback-longest-wait = The longest wait for an answer was { $value }.
feedback-few-answers = Too few requests got the answer that the goal asks for.
feedback-many-answers = Too many requests got an answer that the goal rules out.
