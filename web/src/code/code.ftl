# The texts of *Your own code*.

page-code-workload = Workload
page-code-nodes = Nodes
page-code-files = Files
page-code-task-echo = Every node runs this program. It must answer each echo with the text that it was sent.
page-code-task-unique-ids = Every node runs this program. No two answers to generate may have the same id.
page-code-task-broadcast = Every node runs this program. A message that one node has accepted must reach all of them.
page-code-task-g-counter = Every node runs this program. In the end each must read the sum of all that was added.
page-code-task-lin-kv = Every node runs this program. Together they must answer read, write and cas as a single copy would.
page-code-task-g-set = Every node runs this program. An element that one node has accepted must reach all of them.
page-code-task-pn-counter = Every node runs this program. In the end each must read the sum of all that was added or subtracted.
page-code-task-kafka = Every node runs this program. Together they must give each message its own offset, and skip none in a poll.
page-code-task-txn-rw-register = Every node runs this program. Together they must run transactions on registers without anomalies.
page-code-task-txn-list-append = Every node runs this program. Together they must run transactions on lists without anomalies.

page-code-editor = The program of every node. Ctrl+Enter runs it. Escape and then Tab leaves the editor.
page-code-editor-loading = Loading the editor …
page-code-editor-missing = The editor could not be loaded. This plain field works too.
page-code-edit = Edit code
page-code-picture = Picture
page-code-changed = You have changed the code. The picture and the verdict still show the last run.

page-code-checking = Checking the whole run …
page-code-valid = Correct while nothing fails
page-code-valid-with-faults = Correct in this run, with its faults
page-code-invalid = Wrong in this run
page-code-held = Faultline crashed while this program was running, so it has not been run again. You can edit it first.
page-code-failed = The program has stopped with an error
page-code-unknown = No verdict on this run
page-code-holds-echo = Every echo came back as it was sent.
page-code-holds-unique-ids = No id was given twice.
page-code-holds-broadcast = Every message reached every node.
page-code-holds-g-counter = In the end every node read the right sum.
page-code-holds-lin-kv = A single copy could have given all these answers.
page-code-holds-g-set = In the end every node had every element.
page-code-holds-pn-counter = In the end every node read the right sum.
page-code-holds-kafka = Every message kept its offset, and no poll skipped one.
page-code-holds-txn-rw-register = The transactions show no anomaly that their consistency model forbids.
page-code-holds-txn-list-append = The transactions show no anomaly that their consistency model forbids.
page-code-no-faults = This run has no faults. Try to break your program by adding some in the picture.
page-code-more-findings = { $count ->
        [one] One more finding
       *[other] { $count } more findings
    }
page-code-fault = { $fault } ({ $time }).
page-code-faults = Faults: { $faults }{ $more ->
        [0] { "" }
       *[other] { " " }And { $more } more.
    }
page-code-cause = Cause: { $event }
page-code-show = Show it ({ $time })
page-code-earlier = Show the earlier request ({ $time })
page-code-missed = Show where it was lost ({ $time })
page-code-line = line { $line }
page-code-sent-by = sent by

page-code-search = Find a run that breaks it
page-code-stop = Stop the search
page-code-searching = Trying runs with random faults …
page-code-shrinking = A run has failed. Removing the faults that are not needed to make it fail …
page-code-none = None of { $count } runs with random faults broke it. The tab Setup has more kinds of faults.

page-code-exercises = Exercises
page-code-task = Your task
page-code-request = Request
page-code-reply = Reply
page-code-hint = Hint
page-code-solved = Solved
page-code-check = Check
page-code-stop-check = Stop the check
page-code-check-run = Checking run { $run } of { $count }. { $what }
page-code-check-fails = Not solved yet: your program fails run { $run } of { $count }, which is shown now. { $what }
page-code-check-passed = Solved: your program passes every run of the check.
page-code-next = Next exercise: { $title }

page-code-assignment-runs = Press Check to test your program and put it into your receipt. Each run that it passes earns points:
page-code-assignment-hidden = { $points ->
        [one] Your teacher will also test it in hidden runs, which are worth 1 more point.
       *[other] Your teacher will also test it in hidden runs, which are worth { $points } more points.
    }
page-code-assignment-run = { $points ->
        [one] Run { $run } (1 point). { $what }
       *[other] Run { $run } ({ $points } points). { $what }
    }
page-code-assignment-kept = { $count ->
        [one] Your program passes { $passed } of 1 run, and goes into your receipt.
       *[other] Your program passes { $passed } of { $count } runs, and goes into your receipt.
    }
page-code-assignment-not-kept = { $count ->
        [one] Your program passes { $passed } of 1 run. Your receipt keeps the best program that you have checked.
       *[other] Your program passes { $passed } of { $count } runs. Your receipt keeps the best program that you have checked.
    }
page-code-receipt-same = This program is in your receipt.
page-code-receipt-other = Your receipt has a different program. Check this one to hand it in.
page-code-receipt-none = Your receipt has no program yet. Check this one to hand it in.
page-code-receipt-open = Open the one in the receipt
page-code-assignment-passed = Passed
page-code-assignment-failed = Failed
page-code-assignment-show = Show run { $run }

page-code-log = Log of all nodes
page-code-log-of = Log of { $node }
page-code-log-empty = nothing from console.log so far

page-code-foreign = This link or file carries a program. It runs only in the simulation, and cannot reach the network, this page or your files.
page-code-own-is-kept = Your own code is kept.
page-code-not-kept = This browser does not keep your code here. Save it under Files before you leave.
page-code-too-many = This code is not kept: the browser has { $count } programs already. Delete one under Files.
page-code-too-long = The file is too long: a program can have at most { $bytes } bytes.
page-code-save = Save as .js
page-code-open = Open a file
page-code-starter = Starting code
page-code-at-risk = This browser may delete your code, for example after a week without a visit. Save a copy under Files.
page-code-kept = This browser keeps what you type. Other code never replaces it.
page-code-lines = { $count ->
        [one] 1 line
       *[other] { $count } lines
    }
page-code-is-open = in the editor
page-code-delete = Delete
page-code-delete-now = Delete for good

page-code-reference = Requests and functions
page-code-requests-echo = A client sends echo, with the field echo. Answer echo_ok with the same field.
page-code-requests-unique-ids = A client sends generate. Answer generate_ok with the field id.
page-code-requests-broadcast = Answer topology, which suggests neighbours, with topology_ok; broadcast, which has a message, with broadcast_ok; and read with read_ok and the list messages.
page-code-requests-g-counter = Answer add, which has a delta, with add_ok; and read with read_ok and the field value.
page-code-requests-lin-kv = Answer read (key) with read_ok and its value, write (key, value) with write_ok, and cas (key, from, to) with cas_ok. An error has the code 20 if there is no such key, and 22 if its value is not from.
page-code-requests-g-set = Answer add, which has an element, with add_ok; and read with read_ok and the list value.
page-code-requests-pn-counter = Answer add, whose delta may be negative, with add_ok; and read with read_ok and the field value.
page-code-requests-kafka = Answer send (key, msg) with send_ok and the message's offset. Answer poll (offsets, by key) with poll_ok and msgs, which has for each key the pairs [offset, message] from that offset on. Answer commit_offsets (offsets) with commit_offsets_ok, and list_committed_offsets (keys) with list_committed_offsets_ok and offsets.
page-code-requests-txn-rw-register = A client sends txn, whose field txn lists steps such as ["r", key, null] and ["w", key, value]. Answer txn_ok with the same list, in which each read has its value. To abort, answer with the error code 30.
page-code-requests-txn-list-append = A client sends txn, whose field txn lists steps such as ["r", key, null] and ["append", key, value]. Answer txn_ok with the same list, in which each read has the key's whole list. To abort, answer with the error code 30.
page-code-call-on = Handles the messages of a type. req.src is the sender, and req.body what it has sent.
page-code-call-reply = Answers a request. A body is an object with a type.
page-code-call-send = Sends a message to a node such as 'n1'. It may never arrive.
page-code-call-rpc = Sends a request and returns the body of the reply. It throws if the reply is an error or does not arrive in time.
page-code-call-ids =
    The name of this node, and the names of all nodes. They are known once init has arrived.
page-code-call-timers = Call a function later, or repeatedly, in simulated time.
page-code-call-disk = The disk holds JSON and survives a crash. Variables do not.
page-code-call-show = Sets what the picture shows for this node.
page-code-call-main = Starts the node. It is the last line.
