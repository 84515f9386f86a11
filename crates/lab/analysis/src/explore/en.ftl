## The form

explore-any-order = Any order
explore-in-order = In the order of sending
explore-bound-requests = Requests, at most
explore-bound-timeouts = Timeouts, at most
explore-bound-crashes = Crashes, at most
explore-bound-duplicates = Duplicated messages, at most
explore-bound-delays = Late or lost messages, at most

## Progress

explore-progress = The search has reached { $states ->
        [one] one state
       *[other] { $states } states
    } and is at step { $depth }. It uses about { $used } of at most { $limit } MB.
explore-progress-replay = The search has found a violation. The simulator is replaying and shortening it.
explore-progress-ended = The search reached { $states ->
        [one] one state
       *[other] { $states } states
    } and used about { $used } of at most { $limit } MB.

## The three answers

explore-broken = Yes, it breaks in { $steps ->
        [one] one step
       *[other] { $steps } steps
    }.
explore-broken-shortest = Yes, it breaks in { $steps ->
        [one] one step
       *[other] { $steps } steps
    }. No shorter run breaks it within these bounds.
explore-broken-shortened = Yes, it breaks in { $steps ->
        [one] one step
       *[other] { $steps } steps
    }. The search found a run of { $depth } steps within these bounds, and then left out the steps that make no difference.
explore-no-violation = No violation in { $states ->
        [one] the only state
       *[other] any of the { $states } states
    } within these bounds.
explore-undecided-stopped = Undecided: the search was stopped at step { $depth }, after { $states ->
        [one] one state
       *[other] { $states } states
    }.
explore-undecided-memory = Undecided: the search reached its memory limit of { $limit } MB at step { $depth }, after { $states ->
        [one] one state
       *[other] { $states } states
    }. Try smaller bounds.
explore-undecided-messages = Undecided: at step { $depth } the nodes had sent more messages than the search can keep track of. Try smaller bounds.
explore-undecided-handler = Undecided: at step { $depth } a node made a random choice with too many outcomes or halted itself, which the search cannot follow.
explore-undecided-replay = Undecided: the search suspected a violation at step { $depth }, but the simulator could not reproduce it.

## What an answer covers

explore-rules-on = No rule of the protocol is switched off.
explore-rule-off = This rule is switched off: “{ $rule }”
explore-rule-changed = This rule is changed: { $change }.
explore-setting = The setting “{ $label }” is { $value }.
explore-scope-budgets = A run has { $timeouts ->
        [0] no timeouts
        [one] at most one timeout
       *[other] at most { $timeouts } timeouts
    }, { $crashes ->
        [0] no crashes
        [one] at most one crash followed by a restart
       *[other] at most { $crashes } crashes, each followed by a restart
    }, and { $duplicates ->
        [0] no duplicated messages
        [one] at most one duplicated message
       *[other] at most { $duplicates } duplicated messages
    }.
explore-scope-any-order = Messages arrive in any order, and any of them may be lost.
explore-scope-in-order = { $delays ->
        [0] All messages arrive in the order in which they were sent.
        [one] Messages arrive in the order in which they were sent, except that one may be late or lost.
       *[other] Messages arrive in the order in which they were sent, except that up to { $delays } may be late or lost.
    }
explore-scope-unexamined = The search did not examine larger bounds, other properties, clocks, lost disks, or whether the system makes progress.

## Counter-examples

explore-crash-while-writing = { $node } crashes before it has finished writing to its disk.
explore-story = { $rules } In this run the search decides what happens next: each message waits until it is delivered, and a timer can run out at any moment.
explore-puzzle = { $rules } You decide what happens next. Each message waits until you deliver it, and you can send requests, make timers run out, and crash and restart nodes.
explore-puzzle-hint = It can be done in { $steps ->
        [one] one step
       *[other] { $steps } steps
    }. This is the first one: { $first }
explore-puzzle-solved = You have found a run that breaks it. The run that the search found has { $steps ->
        [one] one step
       *[other] { $steps } steps
    }.
