## The dialog “Can this break?”

page-break-title = Can this break?
page-break-not-loaded = The search could not be loaded. Check your connection, and open it again.
page-break-method = How to search
page-break-rule = Break a rule on purpose
page-break-no-rule = No, keep all rules
page-break-stop = Stop
page-break-error = The search cannot run with these settings: { $reason }
page-break-broken = Yes, it breaks
page-break-no-violation = No violation found
page-break-undecided = Undecided
page-break-open = Open this run
page-break-restore = { $count ->
    [one] Restore the rule and search again
   *[other] Restore the rules and search again
    }
page-break-steps = How it breaks
page-break-steps-hint = { $skipped ->
    [0] Choose a step to see that moment. “Can this break?” brings you back to this list.
   *[other] Only the last steps are listed. Choose one to see that moment.
    }
page-break-scope = What this search covers

## Random runs

page-break-random = Random runs
page-break-random-question = Can random faults make this system violate one of its properties?
page-break-random-start = Try random runs
page-break-random-rule-off = Broken on purpose: { $rule }
page-break-runs = { $count } of { $max } random runs played
page-break-shortening = { $count ->
    [one] Found a violation. Removing the steps that it does not need: 1 is left.
   *[other] Found a violation. Removing the steps that it does not need: { $count } are left.
    }
page-break-random-found = { $count ->
    [one] The very first random run violated the property “{ $property }”.
   *[other] Within { $count } random runs, the search found one that violates the property “{ $property }”.
    }
page-break-random-none = None of { $count } random runs violated a property. They are only a sample, so a rarer run might still do so.
page-break-random-stopped = { $count ->
    [one] The search stopped after 1 random run, before it had an answer.
   *[other] The search stopped after { $count } random runs, before it had an answer.
    }
page-break-random-faults = Each run lasts { $seconds } simulated seconds. It has random requests, and random faults of the kinds that this protocol is meant to tolerate. Your own interventions are left out.
page-break-random-varies = The first { $count } runs use your settings. Later runs may also vary settings that you have left at their defaults.
page-break-random-load = Besides these steps, clients send requests throughout this run.
page-break-properties = What must hold in every run
page-break-property = { $name }: { $statement }
page-break-other-settings = Where this run’s settings differ from yours
page-break-other-number = { $name }: { $value }
page-break-other-time = { $name }: { $value } ms
page-break-other-switch = { $value ->
    [0] { $name }: off
   *[other] { $name }: on
    }

## Every order

page-break-orders = Every order
page-break-orders-start = Try every order
page-break-orders-rule-off = Switched off: { $rule }
page-break-orders-about = This search starts from a small system of its own, not from your run. It tries everything that could happen first, then everything that could happen next, and so on. It stops if it needs more than { $megabytes } MB of memory.
page-break-question = Question
page-break-network = How messages arrive
page-break-play = { $count ->
    [one] Play this step
   *[other] Play these { $count } steps
    }
page-break-puzzle = Let me find it myself
page-break-chart = New states after each step (logarithmic scale)
page-break-chart-axis = Steps from the start
page-break-chart-path = Steps from the start. The line leads to the violation.
page-break-chart-empty = An empty bar chart. The search has not started yet.
page-break-chart-summary = A bar chart. The number of new states peaks at { $count }, after step { $depth }.
