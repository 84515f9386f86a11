problem-raft-possible-logs-title = Which Raft logs can occur
problem-raft-possible-logs-summary = Decide whether a correct run can lead to the logs of three servers.
problem-raft-possible-logs-hint =
    Go through each state term by term. Which log did the leader of that term have when it was
    elected, and do all servers with entries of that term agree on it? Who could have voted for a
    candidate with that log?
problem-raft-possible-logs-statement =
    Each table shows the logs of a different Raft cluster of three servers, with the term of each
    entry. All servers are in term { $term }.
    Servers can crash and restart, and messages can be lost, but disks never fail.
    A leader may append any number of entries, or none, and a follower may receive only part of the
    leader’s log.
problem-raft-possible-logs-caption = State { $state }
problem-raft-possible-logs-question = Which of these states can occur? At least one of them can.
problem-raft-possible-logs-yes = *State { $state } can occur.* { $why }
problem-raft-possible-logs-no = *State { $state } cannot occur.* { $why }
problem-raft-possible-logs-run = This run leads to state { $state }.
