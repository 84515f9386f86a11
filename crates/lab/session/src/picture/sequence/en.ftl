# The labels of the sequence diagram that all protocols share.

why-crashed = crashed
why-paused = paused
why-partition = partition
why-starts = starts
why-timer = { $timer } timer
why-request = Client: { $request }
why-requests = Requests
why-waiting = Client: { $request } (no answer)
why-answer = answers: { $answer }
why-violation = violates “{ $property }”
why-limit = Only { $count } of the messages are shown.
why-restarts = restarts
why-resumes = resumes
why-stores = stores { $entries }
why-continued = continued:
why-earlier = Earlier events are not shown.
why-causes-bold = The bold arrows are the causes.
why-causes-alone = Only the causes are shown.
# The heading of a column of the table for screen readers, and its entry for each cause.
why-cause = cause
why-no-routine = Routine messages, such as heartbeats, are left out.
why-gaps = Events are left out at { $sign }, because the run is too long to draw in full.
why-cut-short = The diagram ends early, at { $seconds } s, because it has no space for more.
why-cut-short-step = The diagram ends early, at step { $step }, because it has no space for more.
why-too-many = No space for { $count } lanes, so this is the graph.
why-client = Client
why-asks = { $request } at { $node }
why-copy = { $words } (copy)
why-here = here: { $values }
why-changed-rule = A rule is changed in this run: “{ $rule }”.
why-state-before = Its state before this message: { $fields }.
why-counted = With { $from }, it has { $count } of the { $needed } that it needs.
why-lost-disk = lost its disk
why-repeats = At { $sign }, the same happens again: { $count } more decisions like those before are left out.
