ask-none = none
ask-quoted = “{ $text }”
ask-list = { $first } and { $last }

ask-question-raft-leaders = Who can become the leader?
ask-question-raft-safe-entries = Can this entry be lost?
ask-question-raft-possible = Can these logs occur at all?
ask-question-paxos-values = Which values can still be chosen?
ask-question-paxos-possible = Can this state occur at all?
ask-question-unknown = There is no question “{ $question }” about { $protocol }. Its questions are { $questions }.
ask-question-needs-logs = This question needs the whole logs. The last entries only decide who can win an election.

ask-size-raft-no = No. These logs cannot occur in a cluster of { $size } servers.
ask-size-raft-enough = More servers would make it possible: the logs can occur in a cluster of { $size }, in which
    the other logs are empty. If your cluster is larger than what you entered, add its other servers.
ask-size-raft-any = This holds for any number of servers.
ask-size-paxos-no = No. This state cannot occur with { $size } acceptors.
ask-size-paxos-enough = More acceptors would make it possible: the state can occur with { $size }, if the others
    have accepted nothing. If there are more acceptors than you entered, add them.
ask-size-paxos-any = This holds for any number of acceptors.
ask-size-unknown = This depends on the size of the cluster. With more nodes it might be possible.

ask-start-impossible = This start cannot occur in a correct run. { $reason }
ask-start-without-term = This start cannot occur in a correct run. { $reason } A disk without current_term
    starts in the term of its last entry, so set current_term for every server.
ask-start-without-ballot = This start cannot occur in a correct run. { $reason } A disk that leaves out
    “tried” or “promised” starts with the lowest ballot it can have, so set them for every node.
ask-start-blame = This violation follows from a start that cannot occur. It is not a flaw of the algorithm.
