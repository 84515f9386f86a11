mutex-question-coordinator = With a coordinator, can two nodes be in the critical section at once?
    .scope = There are { $nodes } nodes, and clients send { $requests ->
        [0] no requests
        [one] at most one request, to any node
       *[other] at most { $requests } requests, each to any node
    }. Leaving the critical section and asking again both count as timeouts.
    .task = Get two nodes into the critical section at the same time.
mutex-question-lamport = With Lamport’s algorithm, can two nodes be in the critical section at once?
    .scope = There are { $nodes } nodes, and clients send { $requests ->
        [0] no requests
        [one] at most one request, to any node
       *[other] at most { $requests } requests, each to any node
    }. Leaving the critical section and asking again both count as timeouts.
    .task = Get two nodes into the critical section at the same time.
mutex-question-ricart-agrawala = With Ricart and Agrawala’s algorithm, can two nodes be in the critical section at once?
    .scope = There are { $nodes } nodes, and clients send { $requests ->
        [0] no requests
        [one] at most one request, to any node
       *[other] at most { $requests } requests, each to any node
    }. Leaving the critical section and asking again both count as timeouts.
    .task = Get two nodes into the critical section at the same time.

mutex-bound-nodes = Nodes

mutex-rule-take_back = The coordinator waits for a release before it lets the next node in.
mutex-rule-skip_acknowledgements = A node waits until it has heard from every other node before it enters.
mutex-rule-forget_clock = A node remembers its logical clock after a restart.
