# The texts of the protocol. A key is the protocol, the kind of thing, and its id.
code-title = Your own code
code-about = The nodes run your program. Clients make requests, and at the end a checker says whether the replies were right.

code-class-server = node
code-class-client = client
code-class-service = service
code-role-running = running
    .meaning = It runs your program.
code-role-starting = starting
    .meaning = Its program has not yet answered init or topology. Requests of clients wait until it has.
code-role-client = client
    .meaning = It makes requests to the nodes. No fault touches it, and it reaches every side of a partition.
code-role-service = service
    .meaning = Your program may build on it. It never crashes, and every side of a partition reaches it.

code-message-request = request
    .meaning = A client asks a node.
code-message-answer = answer
    .meaning = A node replies to a client.
code-message-message = message
    .meaning = Your program sends it to another node or to a service.
code-message-reply = reply
    .meaning = It has in_reply_to, the number of the message that it answers.
code-message-error = error
    .meaning = A reply whose type is error.
code-message-repeat = repeated message
    .meaning = It says the same as its sender's last message to this receiver.

code-timer-program = the program's timer
    .meaning = Your program has set it with setTimeout or setInterval.
    .event = A timer of { $node }'s program runs out.
code-timer-timeout = timeout
    .event = { $node }'s timeout runs out.
code-timer-next = next request
    .event = { $node }'s next request is due.
code-timer-phase = next phase
    .event = A phase of the test is over.

code-field-sent = messages sent to nodes and services
code-field-keys = keys on disk
code-field-ended = requests that have ended
code-field-open = requests that wait for a reply
code-field-line = sent in line
code-field-body = body

code-note-logs = { $node } logs: { $text }
code-note-fails = { $node } fails{ $line ->
    [none] { "" }
   *[other] { " " }in line { $line }
} and crashes: { $text }
code-note-gives-up = { $node } has had no reply from { $other } for { $waited }, and gives the request up.
code-note-rests = The clients stop asking. The nodes have { $rest } to agree.
code-note-reads = { $node } reads once more from every node.
code-note-ends = The test ends, and the replies are checked.

code-property-keeps-running = No program fails
code-property-keeps-running-says = No node ends with an error, writes what is no message, or goes beyond a limit.
code-property-right-replies = The replies are right
code-property-right-replies-says = What the clients were told is what the workload demands. It is checked when the test ends.

code-knob-nodes = nodes
code-knob-workload = workload (0: echo, 1: unique-ids, 2: broadcast, 3: g-counter, 4: lin-kv, 5: g-set, 6: pn-counter, 7: kafka, 8: txn-rw-register, 9: txn-list-append)
code-knob-clients = clients
code-knob-rate = requests in a second
code-knob-time_limit_ms = time in which the clients ask
code-knob-rest_ms = rest before the final reads
code-knob-timeout_ms = time that a client waits for a reply
code-knob-topology = neighbours suggested for broadcast (0: grid, 1: line, 2: tree2, 3: tree3, 4: tree4, 5: total)
code-knob-key_count = keys in use at a time
code-knob-availability_percent = percent of requests that must succeed
code-knob-messages_per_operation_max = messages allowed for each request, or 0 for any
code-knob-stable_latency_max_ms = time allowed until all have a message, or 0 for any
code-knob-faults = faults that a search tries (0: none, 1: partitions, 2: crashes, 3: all)
code-knob-exercise = exercise whose rules hold (0: none, 1: echo, 2: unique-ids, 3: broadcast, 4: partitions, 5: counter, 6: register, 7: assignment, 8: assignment-with-services)
code-knob-consistency_model = model that transactions must satisfy (0: strict-serializable, 1: serializable, 2: snapshot-isolation, 3: repeatable-read, 4: read-committed, 5: read-uncommitted)
code-knob-max_txn_length = most reads and writes in a transaction
code-knob-max_writes_per_key = writes to a key of kafka or of transactions before it is replaced
code-knob-fuel_millions = fuel of a node in an exercise or assignment, in millions

## The picture

code-picture-told = its last reply
code-picture-asks = asks { $node }
code-picture-failed = { $line ->
    [none] failed
   *[other] failed in line { $line }
}
code-picture-lacks = lacks { $message }{ $more ->
    [0] { "" }
   *[other] { " " }(+{ $more })
}
code-picture-lacked = lacked { $message }{ $more ->
    [0] { "" }
   *[other] { " " }(+{ $more })
}
code-picture-lacks-some = lacks messages
code-picture-messages = { $shown ->
    [0] Messages in each node's last reply to a read
   *[other] Messages that each node has
}
code-picture-elements = { $shown ->
    [0] Elements in each node's last reply to a read
   *[other] Elements that each node has
}
code-picture-counts = { $shown ->
    [0] The count in each node's last reply to a read
   *[other] The count at each node
}
code-picture-has = has it
code-picture-has-not = lacks it
