# The sentences that all protocols share. Those of one protocol are in its own folder.

event-boot = { $node } starts for the first time. Its disk is empty.
event-boot-with-disk = { $node } starts, and reads its state from its disk.
event-boot-again = { $node } starts again and reads its disk.
event-deliver = { $node } receives { $message } from { $other }.
event-deliver-early = { $node } cannot receive { $message } from { $other } yet, because an earlier message is missing.
event-deliver-late = Only now does { $node } receive { $the-message } from { $other }, which was delayed.
event-timer = { $node }'s { $timer } timer runs out.
event-request-down = { $request } But { $node } is down.
event-request-unreachable = { $request } But a partition separates { $client } from { $node }.
event-request-late = { $request } But { $client } has already given up on this request.
event-client-timeout = { $client } has had no answer from { $node } for { $after }, and gives up on the request.
event-client-timeout-turns = { $client } has had no answer from { $node } for { $after }, and gives up on the request. It will send the next one to { $next }.
event-client-timeout-repeats = { $client } has had no answer from { $node } for { $after }, and sends the request to { $next } instead.
event-saved = { $node } has finished writing to its disk.
event-send = { $node } sends { $message } to { $other }.
event-lost-chance = The network loses { $the-message } from { $node } to { $other }.
event-lost-cut = { $other } does not receive { $the-message } from { $node }: the link was already cut when { $node } sent it.
event-lost-cut-later = { $other } does not receive { $the-message } from { $node }: the link was cut while the message was on its way.
event-lost-overflow = The link from { $node } to { $other } drops { $the-message }, because its queue is full.
event-lost-down = { $other } is down, so it does not receive { $the-message } from { $node }.
event-lost-taken = { $other } does not receive { $the-message } from { $node }: it was dropped on purpose.
event-answer = { $node } answers { $client }: { $answer }.
event-answer-unreachable = { $node } answers { $client }, but a partition separates them: { $answer }.
event-answer-late = { $node } answers { $client }, which has already given up on the request: { $answer }.
event-duplicate = The network duplicates { $the-message } from { $node } to { $other }.

# The name of a message in a sentence, if it has an article: when it is new, and later.
message-new = { $article } { $message }
message-known = the { $message }

event-in-vain = This had no effect: { $input }
event-broken = A property is violated: “{ $property }”. It shows at { $node }.
event-broken-after-damage = { $violation } This happened after { $node } was damaged.
event-broken-two = A property is violated: “{ $property }”. It involves { $node } and { $other }.

input-crash = { $node } crashes.
input-crash-some = { $percent } % of the nodes, chosen at random, crash.
input-restart = { $node } restarts.
input-pause = { $node } pauses.
input-resume = { $node } resumes.
input-lose-disk = { $node } loses its disk.
input-clock-ahead = The clock of { $node } is { $offset } ahead, and now runs at { $rate } % of its normal rate.
input-clock-behind = The clock of { $node } is { $offset } behind, and now runs at { $rate } % of its normal rate.
input-clock = The clock of { $node } runs at { $rate } % of its normal rate.
input-fire = { $node }'s { $timer } timer is made to run out early.
input-fire-work = { $node } gets to finish its work.
input-request = A client sends a request to { $node }.
word-itself = itself
word-range = { $min } to { $max }
input-cut = The network splits: { $one } on one side, { $other } on the other.
input-cut-off = The network splits: { $one } on one side, all other nodes on the other.
input-cut-with-rest = { $split } Any other nodes form one more side.
input-cut-many = The network splits into { $count } parts: { $sides }.
input-heal-part = A part of the network heals: { $nodes } are on the same side again.
input-heal = The network heals: every link works again.
input-cut-link = The link from { $from } to { $to } is cut.
input-cut-link-both = The link between { $from } and { $to } is cut.
input-heal-link = The link from { $from } to { $to } works again.
input-heal-link-both = The link between { $from } and { $to } works again.
input-loss = The network now loses { $percent } % of all messages.
input-duplication = The network now duplicates { $percent } % of all messages.
input-latency = Messages now take { $time }.
input-disk = Writes to disk now take { $time }.
input-latency-part = { $scope ->
    [node] Messages to and from { $node } now take { $time }.
    [groups] Messages between the groups ({ $groups }) now take { $time }.
    [link] Messages from { $from } to { $to } now take { $time }.
   *[link-both] Messages between { $from } and { $to } now take { $time }.
}
input-latency-off = { $scope ->
    [node] Messages to and from { $node } have the same latency as all others again.
    [groups] Messages between the groups ({ $groups }) have the same latency as all others again.
    [link] Messages from { $from } to { $to } have the same latency as all others again.
   *[link-both] Messages between { $from } and { $to } have the same latency as all others again.
}
input-loss-part = { $scope ->
    [node] The network now loses { $percent } % of the messages to and from { $node }.
    [groups] The network now loses { $percent } % of the messages between the groups ({ $groups }).
    [link] The network now loses { $percent } % of the messages from { $from } to { $to }.
   *[link-both] The network now loses { $percent } % of the messages between { $from } and { $to }.
}
input-loss-off = { $scope ->
    [node] Messages to and from { $node } are lost as often as all others again.
    [groups] Messages between the groups ({ $groups }) are lost as often as all others again.
    [link] Messages from { $from } to { $to } are lost as often as all others again.
   *[link-both] Messages between { $from } and { $to } are lost as often as all others again.
}
input-bandwidth = { $scope ->
    [node] Each link of { $node } now carries { $kbps } kbit/s, with a queue of { $queue }.
    [groups] Each link between the groups ({ $groups }) now carries { $kbps } kbit/s, with a queue of { $queue }.
    [link] The link from { $from } to { $to } now carries { $kbps } kbit/s, with a queue of { $queue }.
    [link-both] The link between { $from } and { $to } now carries { $kbps } kbit/s, with a queue of { $queue }.
   *[all] Links now carry { $kbps } kbit/s, with a queue of { $queue }.
}
input-bandwidth-off = { $scope ->
    [node] The links of { $node } no longer have their own bandwidth limit.
    [groups] The links between the groups ({ $groups }) no longer have their own bandwidth limit.
    [link] The link from { $from } to { $to } no longer has its own bandwidth limit.
    [link-both] The link between { $from } and { $to } no longer has its own bandwidth limit.
   *[all] The network no longer has a general bandwidth limit.
}
input-duplication-part = { $scope ->
    [node] The network now duplicates { $percent } % of the messages to and from { $node }.
    [groups] The network now duplicates { $percent } % of the messages between the groups ({ $groups }).
    [link] The network now duplicates { $percent } % of the messages from { $from } to { $to }.
   *[link-both] The network now duplicates { $percent } % of the messages between { $from } and { $to }.
}
input-duplication-off = { $scope ->
    [node] Messages to and from { $node } are duplicated as often as all others again.
    [groups] Messages between the groups ({ $groups }) are duplicated as often as all others again.
    [link] Messages from { $from } to { $to } are duplicated as often as all others again.
   *[link-both] Messages between { $from } and { $to } are duplicated as often as all others again.
}
input-disk-part = Writes to the disk of { $node } now take { $time }.
input-disk-off = Writes to the disk of { $node } take as long as on the other nodes again.
input-drop = A message from { $from } to { $to } is dropped.
input-duplicate = A message from { $from } to { $to } is duplicated.
input-deliver = A message from { $from } to { $to } is delivered at once.
input-delay = A message from { $from } to { $to } is delayed by { $by }.
input-duplicate-named = The message “{ $name }” from { $from } to { $to } is duplicated.
input-drop-named = The message “{ $name }” from { $from } to { $to } is dropped.
input-delay-named = The message “{ $name }” from { $from } to { $to } is delayed by { $by }.
input-deliver-named = The message “{ $name }” from { $from } to { $to } is delivered at once.
input-hold-on = From now on a message arrives only when the user delivers it.
input-step-by-step = From now on, messages and timers wait for the user.
input-damage = { $node } is damaged: { $change }.
damage-change = “{ $field }” is set to { $value }
damage-no-value = none
input-timers-off = The timers stop.
input-timers-on = The timers run again.
input-yield = What is due at this moment happens first.
input-partner = { $from } will pick { $to } as its partner.
input-ballot = { $node } will use ballot { $ballot } next.
input-load = Clients now send a request every { $time }.
input-load-off = The clients stop sending requests.
input-members = The list of members now ends with { $node }.
input-hold-off = The network delivers messages by itself again.

action-crash = Crash
action-restart = Restart
action-pause = Pause
action-resume = Resume
action-lose-disk = Lose disk
action-clock-fast = Fast clock
action-clock-slow = Slow clock
action-clock-true = Normal clock
action-request = Request
action-fire = Time out: { $timer }
action-drop = Drop
action-duplicate = Duplicate
action-delay = Delay
action-deliver = Deliver

panel-node = { $node } · { $role }
panel-node-down = { $node } · crashed
panel-message = { $message }, { $from } → { $to }
field-of = { $label } for { $node }

list-end = { $before } and { $last }
word-nothing = none
word-entry = { $term }: { $command }
word-millis = { $number } ms
# What stands between the whole part of a number and its decimals.
word-decimal-mark = .
word-micros = { $number } µs
word-seconds = { $number } s
word-step = step { $number }

lab-much-waits = Too many commands are already waiting.
lab-no-story = Your own run
lab-run-is-full = The run stops here: all branches together have 10 million events, or too many events are pending.
lab-node-loops = The run stops here: { $node } keeps answering its own messages, so no time can pass.
lab-check-differs = This scenario was saved by another release, or changed since, and its run is different here.
lab-empty-name-part = “{ $name }” is not a valid name: a dot must have text on both sides.
lab-nearest-size = The link cannot be opened as it is ({ $reason }). This is { $protocol } with { $knob } = { $value } instead.
lab-unwritten = This run cannot be written as a script: { $reason }. Save it as a file instead.
lab-lacks-name = The script lacks the name of a node, because no line can spell it.
lab-lacks-summary = The script has the summary as a single paragraph.
lab-lacks-text = A text of step { $step } has lost its paragraphs or some punctuation.
lab-lacks-pointer = The script lacks something that step { $step } points at.
lab-lacks-picture = The script lacks the view of step { $step }, or shows something that it hides.
lab-lacks-question = The script lacks the question of step { $step }.
lab-lacks-task = The script lacks the task of step { $step }.
lab-lacks-results = In a course, some results of the original story will not count for the script.
lab-unwritten-swarm = a swarm keeps counts instead of single events
lab-unwritten-program = its nodes run a program, and scripts know only the built-in protocols
lab-unwritten-trace = a trace or a diagram has no protocol that could play it again
lab-unwritten-long = it has more events than a script can play
lab-unwritten-differs = no line reproduces what happens at { $time }
lab-unwritten-early = This run acts on a node before all nodes have started, which a story or a script cannot do. Save it as a file instead.
lab-written-title = { $protocol }: an example run
lab-unwritten-open-step = The last question or task is left out, because the run now goes another way.
lab-older-version = This scenario was made with version { $made } of our simulation “{ $protocol }”, which has since been corrected (version { $runs }). Its run may not be the one that was saved.
lab-older-version-same = This scenario was made with version { $made } of our simulation “{ $protocol }”, which has since been corrected (version { $runs }). Up to the saved moment, its run is the same.
lab-older-version-differs = This scenario was made with version { $made } of our simulation “{ $protocol }”, which has since been corrected (version { $runs }). As a result, its run is different here.
lab-too-many-acts = This branch has the maximum number of inputs.
lab-too-many-branches = This scenario has the maximum number of branches.
lab-unknown-view = There is no view “{ $view }”, so the usual one is shown.{ $nearest ->
    [none] {""}
   *[other] {" "}Closest match: { $nearest }.
}
lab-unknown-target = The target “{ $target }” matches nothing in the picture.{ $nearest ->
    [none] {""}
   *[other] {" "}Closest match: { $nearest }.
}
lab-no-events = Nothing has happened yet.
lab-left-out = { $count } earlier events are left out.
lab-not-until = Not until { $seconds } s.
until-decision = something is decided
lab-no-mark = No milestone until { $seconds } s.
lab-no-mark-step = No milestone until step { $step }.
lab-no-such-branch = There is no such branch.

setting-latency-min = shortest latency of messages
setting-latency-max = longest latency of messages
setting-loss = messages lost
setting-duplicates = messages that arrive twice
setting-disk-min = shortest write to disk
setting-disk-max = longest write to disk
setting-clock = speed of the clock
setting-requests = time between two requests of clients (0: no clients)
request-field-put = variable
request-field-get = variable
request-field-swap = variable
request-field-cas = variable
request-field-append = variable
request-field-delete = variable
request-field-expect = expected value
request-field-expected = expected value
request-field-add = server
request-field-remove = server
request-field-learn = server
request-field-transfer = server

story-begins = The story is about to begin.
fact-roles = { $count ->
    [one] one node has the role “{ $role }”
   *[other] { $count } nodes have the role “{ $role }”
}
fact-violated = “{ $property }” is violated
fact-waits = a client has waited { $time } for an answer
fact-all-up = all nodes are running
task-holds = “{ $property }” still holds.
task-roles = The role “{ $role }” is needed at { $wanted ->
    [one] a node
   *[other] { $wanted } nodes at once
}, and { $count ->
    [0] none has it
    [one] only one has it
   *[other] only { $count } have it
}.
task-no-wait = No client has waited { $time } for an answer.
task-not-all-up = Not all nodes are running.
task-not-up = { $node } has to be running.
task-few-down = Too few nodes are down.
task-many-down = More nodes are down than the task needs.
task-many-roles = Too many nodes still have the role “{ $role }”.
task-not-reached = The run has not reached the goal.
task-unchecked = The goal could not be checked. The run may be too long for that.
task-slider-on = on
task-slider-off = off
task-client = A client
task-too-many = You have used more interventions than the task allows.
task-you-answered = You chose “{ $answer }”. { $reason }
task-not-allowed = The task does not allow this: { $input }
why-entries = At index { $index }, { $node } has “{ $here }” and { $other } has “{ $there }”.
why-broken-rule = In this run a rule is broken on purpose: { $rule }.
story-late = Step { $step } asks a question that is decided only after the next step has begun. Move that step to a later moment.
story-undecided = Step { $step } asks a question. Go to a later moment, and choose there what makes an answer right.
story-unwritten = A text of step { $step } is still empty.

setting-interventions = interventions
setting-on = on
setting-off = off
setting-clients = clients that take turns
setting-reads = share of requests that read
setting-seed = random seed

# The colours that are values in the runs of the library.
data-blue = blue
data-red = red
data-green = green
data-amber = amber
data-violet = violet
data-teal = teal

# Swarms: counts instead of events. The first of them head the columns of a table.
swarm-cycle = cycle
swarm-until = until
swarm-sent = sent
swarm-arrived = arrived
swarm-lost = lost
swarm-down = down
swarm-clock-cycle = Cycle { $number }
swarm-clock-time = { $seconds } s
swarm-part = { $role }: { $count }
swarm-summary = { $clock }. { $parts }.
swarm-traffic = { $sent } messages sent, { $arrived } arrived, { $lost } lost in this slice of time.
swarm-traffic-end = { $sent } messages sent, { $arrived } arrived, { $lost } lost in this slice of time. Nothing more will happen.
swarm-cut = The network splits.
swarm-too-many-cuts = This swarm cannot have any more partitions.
