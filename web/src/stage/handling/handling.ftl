# The texts for handling the stage. They are loaded with it.

page-view-menu = View
page-view-named = View: { $view }
page-views = Views
page-view-graph = Graph
page-view-sequence = Sequence
page-view-state = State
page-view-algorithm = Algorithm
page-magnify = Zoom in on the diagram
page-reduce = Zoom out of the diagram
page-show-all = Show the whole diagram
page-put-back = Put the nodes back
page-stroke-nothing = separates nothing yet
page-stroke-missed = That line didn’t separate any nodes. Draw it between them, or draw a loop around some.
page-stroke-links = cuts { $count ->
    [one] one link
   *[other] { $count } links
}
page-link-cut = Cut the link
page-link-cut-one = Cut { $from } → { $to }
page-link-heal = Heal the link
page-link-heal-one = Heal { $from } → { $to }

# Menus and answers
page-actions-catch = Catch a message
page-actions-next = Next message
page-card = Selection
page-card-rule = The rule
page-card-latest = Latest message to it
page-card-previous = Previous message
page-card-client = Client
page-card-next-client = Next client
page-card-no-fields = This message carries no further data.
page-card-all-fields = Every field in full
page-card-not-loaded = The facts could not be loaded. Check your connection, and open this card again.
page-message-long-delay = Delay by 1 s
page-here-write = Write here
page-here-read = Read here
page-node-cut-off = Cut off
page-node-reconnect = Reconnect
page-node-keys = Choose a node with the arrow keys, and press Enter.
page-tool-done = Back to the toolbar
page-answer-catching = The run will stop at the next message to { $node }.
page-answer-wall = No message gets across this line. Press Heal to remove it.
page-answer-swipe = To split the network, press Partition and then draw the line.

# The cards of links and data centres
page-card-apply = Apply
page-card-no-latency = Type a number of milliseconds above 0 and up to { $max }, such as 80 or 70-90.
page-card-no-loss = Type a percentage from 0 to 100.
page-link-latency = latency, one way
page-link-latency-one = latency { $from } → { $to }
page-link-loss = loss
page-link-loss-one = loss { $from } → { $to }
page-link-reset = Reset latency and loss
page-link-open = Link to { $node }…
page-centre = Data centre { $number }: { $nodes }
page-centre-distance = to data centre { $number }, one way
page-centre-crash = Crash all
page-centre-restart = Restart all
page-centre-remove = Merge centres
page-centre-move = Move to data centre
page-centre-join = Move to data centre { $number }
page-centre-new = Move to a new data centre
page-centre-new-short = New
page-centre-made = Select another node to move it too, or a data centre to change the distance.

# Partitions
page-stroke-nodes = { $count } nodes
page-split-in-half = Split in half
page-choose-sides = Choose the sides in a list
page-cut-off = Cut off { $count ->
    [one] 1 node
   *[other] { $count } nodes
}
page-picked = Chosen: { $nodes }
page-side-other = Move to the other side
page-side-of = Move to the side of { $node }
page-heal-between = Heal the partition between { $one } and { $other }
page-heal-here = Heal the partition

# Deliver by hand
page-inboxes = Inboxes
page-inboxes-about = Time stands still. Click a message to deliver it, or a timer to fire it.
page-inboxes-held = Messages wait until you click them. Timers keep running.
page-inboxes-more = { $count ->
    [one] One more node is waiting.
   *[other] { $count } more nodes are waiting.
} Click a node to see its inbox.
page-inboxes-deliver = Deliver all
page-inboxes-drop = Drop all
page-inbox = Inbox of { $node }
page-inbox-from = from { $from }
page-inbox-deliver = Deliver { $message } from { $from }
page-inbox-open = Look at { $message } from { $from }
page-inbox-drop = Drop { $message } from { $from }
page-inbox-fire = Fire the timer: { $timer }
page-inbox-blocked = The receiver is down, paused or cut off.

# The picture as text
page-picture-words = What the diagram says
page-figure = Figure
page-client-waits = waits for an answer
page-client-gave-up = no answer

# What the marks mean
page-mark-crashed = crashed
    .meaning = It does nothing. What it had in memory is lost, but what is on its disk survives.
page-mark-paused = paused
    .meaning = It does nothing until it resumes, and remembers everything. Messages wait for it.
page-mark-timer = { $timer } timer, { $left } left
page-mark-votes = { $yes } of { $enough } votes that it needs
    .meaning = A filled dot is a yes.
page-mark-storage = on disk
    .meaning = What is on disk survives a crash. What is only in memory is lost.
page-mark-violation = contradiction
    .meaning = The states of the nodes with a red ring contradict a property that must always hold.
page-mark-suspicion = suspected by { $nodes }
    .meaning = They have not heard from it for a while, and think that it has crashed.
page-mark-lost = This message was lost on its way.
page-mark-cut-link = cut link
    .meaning = No message gets across, unless an arrow shows a direction. Click the link to repair it.
page-mark-partition = partition
    .meaning = The network is partitioned. No message gets across.

page-damage = Damage state…
page-message-keys = To reach a message, choose its receiver with the arrow keys and press Enter.
page-cut-keys = To cut a node off, choose it with the arrow keys and press Enter.
page-heal-keys = Go to Heal with the Tab key, and press Enter.
page-link-changed = The link has its new values from now on.
page-centre-changed = The new distance applies from now on.
