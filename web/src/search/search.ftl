## The dialog “Can this break?”

page-break-title = Can this break?
page-break-not-loaded = The search could not be loaded. Check your connection, and open it again.
page-break-method = How to search
page-break-rule = Break a rule on purpose
page-break-no-rule = No, keep all rules
page-break-stop = Stop
page-break-error = The search cannot run with these settings: { $reason }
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
    [one] Yes, it breaks. The very first random run violated the property “{ $property }”.
   *[other] Yes, it breaks. Within { $count } random runs, the search found one that violates the property “{ $property }”.
    }
page-break-random-none = No violation in { $count } random runs. They are only a sample, so a rarer run might still break it.
page-break-random-none-without-rule = No violation in { $count } random runs. The broken rule may matter only in rarer runs, or with other settings.
page-break-random-stopped = { $count ->
    [one] Undecided: the search stopped after 1 random run.
   *[other] Undecided: the search stopped after { $count } random runs.
    }
page-break-random-faults = Each run lasts { $seconds } simulated seconds. It has random requests and random faults in place of your own interventions. No disk is lost, and the faults stop before the run ends. If the protocol assumes that every message arrives in time, none is lost or delayed.
page-break-random-varies = The first { $count } runs use your settings. Later runs may also vary some settings that neither you nor the scenario has set.
page-break-random-load = Besides these steps, clients send requests throughout this run.
page-break-properties = What must hold in every run
page-break-property = { $name }: { $statement }
page-break-other-settings = Settings that differ from yours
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
page-break-orders-about = This search starts from a small system of its own, not from your run. It tries everything that could happen first, then everything that could happen next, and so on. A state is one possible situation: what every node knows, and which messages are on their way. The search stops if it needs more than { $megabytes } MB of memory.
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
