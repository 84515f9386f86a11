# The texts of the protocol. A key is the protocol, the kind of thing, and its id.
code-title = Your own code
code-about = The nodes run your program. Clients make requests, and at the end a checker says whether the replies were right.

code-class-server = node
code-class-client = client
code-class-service = service
code-role-running = running
    .meaning = It runs your program.
code-role-starting = starting
    .meaning = Its program has not yet answered init or topology. Client requests wait until it has.
code-role-client = client
    .meaning = It makes requests to the nodes. Faults do not affect it, and it can reach every side of a partition.
code-role-service = service
    .meaning = Your program can use this service. It never crashes, and it can be reached from every side of a partition.

code-message-request = request
    .meaning = A client sends a request to a node.
code-message-answer = answer
    .meaning = A node replies to a client.
code-message-message = message
    .meaning = Your program sends it to another node or to a service.
code-message-reply = reply
    .meaning = It has in_reply_to, the number of the message that it answers.
code-message-error = error
    .meaning = A reply whose type is error.
code-message-repeat = repeated message
    .meaning = It has the same content as its sender's last message to this receiver.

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
code-field-open = requests waiting for a reply
code-field-line = sent in line
code-field-body = body

code-note-logs = { $node } logs: { $text }
code-note-fails = { $node } fails{ $line ->
    [none] { "" }
   *[other] { " " }in line { $line }
} and crashes: { $text }
code-note-gives-up = { $node } has had no reply from { $other } for { $waited }, and gives up on the request.
code-note-rests = The clients stop sending requests. The nodes have { $rest } to agree.
code-note-reads = { $node } reads once more from every node.
code-note-ends = The test ends, and the replies are checked.

code-property-keeps-running = No program fails
code-property-keeps-running-says = No node exits with an error, outputs something that is not a message, or exceeds a limit.
code-property-right-replies = The replies are right
code-property-right-replies-says = The replies that the clients received meet the requirements of the workload. This is checked when the test ends.

code-knob-nodes = nodes
code-knob-workload = workload (0: echo, 1: unique-ids, 2: broadcast, 3: g-counter, 4: lin-kv, 5: g-set, 6: pn-counter, 7: kafka, 8: txn-rw-register, 9: txn-list-append)
code-knob-clients = clients
code-knob-rate = requests per second
code-knob-time_limit_ms = how long the clients send requests
code-knob-rest_ms = quiet period before the final reads
code-knob-timeout_ms = time that a client waits for a reply
code-knob-topology = neighbours suggested for broadcast (0: grid, 1: line, 2: tree2, 3: tree3, 4: tree4, 5: total)
code-knob-key_count = keys in use at a time
code-knob-availability_percent = percent of requests that must succeed
code-knob-messages_per_operation_max = messages allowed for each request, or 0 for no limit
code-knob-stable_latency_max_ms = time allowed for a message to reach all nodes, or 0 for no limit
code-knob-faults = faults that a search tries (0: none, 1: partitions, 2: crashes, 3: all)
code-knob-exercise = exercise whose rules apply (0: none, 1: echo, 2: unique-ids, 3: broadcast, 4: partitions, 5: counter, 6: register, 7: assignment, 8: assignment-with-services)
code-knob-consistency_model = model that transactions must satisfy (0: strict-serializable, 1: serializable, 2: snapshot-isolation, 3: repeatable-read, 4: read-committed, 5: read-uncommitted)
code-knob-max_txn_length = maximum number of reads and writes in a transaction
code-knob-max_writes_per_key = writes to a key before it is replaced (kafka and transactions)
code-knob-fuel_millions = fuel of a node in an exercise or assignment, in millions

## The picture

code-picture-focus = Graph
code-picture-focus-cards = Cards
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
