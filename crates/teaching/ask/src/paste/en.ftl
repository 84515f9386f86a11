# The words that a pasted text may have, such as “term” and “wants”, are not translated.
ask-read-line = Line { $line }: { $cause }
ask-read-empty = No nodes were found in this text. Write one line for each node.
ask-read-too-long = The text is longer than { $max } bytes. Paste only the lines of the nodes.
ask-read-too-many-rows = The text names too many nodes. A situation has at most { $max } of each kind.
ask-read-unexpected = It is not clear what “{ $text }” means here.
ask-read-long-name = “{ $text }” is too long for the name of a node.
ask-read-same-name = There are two lines for “{ $text }”.
ask-read-several = “{ $text }” could be one node or several. Write a line for each node, with a name of one word.
ask-read-no-name = This line has no name, but the one above it does. Name every node, and remove any title.
ask-read-pairs = These entries have two numbers each, and either may be the term. Write only their terms, as
    in “S1: 1 1 2”, or write them in brackets below a line such as “(term, index)”.
ask-read-pair = “{ $text }” could be a log of two entries, or the last term and the last index. Write
    “{ $first } { $second }” for the log, or add a first line “(last term, last index)” or
    “(last index, last term)”. If this is an acceptor, add a first line “Paxos” and ask about Paxos.
ask-read-tuple-index = The index in “{ $text }” is not its position in the log. Write every entry from index 1 on.
ask-read-last-entry = Write either the whole log, or both “last term” and “last index” with their numbers.
ask-read-commands = { $servers } have different commands at index { $index }, although the term is the same.
    Raft never produces such logs (Log Matching, §5.3), so no question about them is answered.
ask-read-server-or-heading = “{ $text }” could be a server, or a heading. For a server, write its name, a colon
    and “log” before its entries. For the indexes, begin the line with “index”. Remove any other heading.
ask-read-acceptor-or-other = “{ $text }” could be an acceptor, or something else. For an acceptor, write “promised”
    or “accepted” before its numbers. For a proposer, write “wants” before its value.
ask-read-remark = It is not clear what “{ $text }” says about this node. Write “(down)” or “(cut off)” at the
    end of its line, or remove the word. If it is part of the name, join it on with a hyphen.
ask-read-statement = It is not clear which nodes “{ $text }” is about. Remove this sentence, and write
    “(down)” or “(cut off)” at the end of the line of each such node.
ask-read-partitioned = { $nodes } could be partitioned together, or each alone. Give the sides, as in
    “partition: S1 S2 | S3 S4 S5”, or write “(cut off)” after each node that is alone.
ask-read-servers = A situation can have 1 to { $max } servers, and this one has { $count }.
ask-read-entries = A log can have up to { $max } entries here, and this one has { $count }.
ask-read-term = “{ $text }” is not a term. Write a whole number from 1 to { $max }.
ask-read-term-or-log = “term” could mean the current term or the terms of the entries. Write the name of
    the server, its entries and then its current term, as in “S1: 1 1 2 term 3”.
ask-read-gap = This log has an empty cell before its last entry. A log cannot have gaps.
ask-read-index-zero = The indexes above this log start at 0, but Raft counts from 1. Remove the line of
    indexes, or renumber it.
ask-read-vote = There is no server “{ $text }” to vote for.
ask-read-ballot = “{ $text }” is not a ballot. Write a whole number from 1 to { $max }, or a round and a
    proposer from 1 to { $proposers }, such as 5.1.
ask-read-value = “{ $text }” is too long for a value, which can have up to { $max } bytes.
ask-read-wishes = A proposer can be asked for up to { $max } different values.
ask-read-half-vote = “{ $text }” is not enough. Write both the ballot and the value, as in “accepted 3 blue”.
ask-read-proposer = Write the line of a proposer as in “P1: tried 3 wants red”.

ask-note-unused = The answer does not use { $parts }.
ask-note-more = { $count } more
ask-note-first-index = The entries before index { $index } are not given, and are taken to be of term 1 in every log.
ask-note-no-log = No entries are given for { $servers }, which is read as an empty log.
ask-note-no-vote = Nothing is given for { $acceptor }, so it is taken to have accepted nothing.
ask-note-leader = The answer does not use who leads now, but only what is on the disks.
ask-note-commit = The answer does not use commitIndex or lastApplied of { $servers }, but only what is on the disks.
