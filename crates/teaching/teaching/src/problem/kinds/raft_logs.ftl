problem-raft-caption = The logs, with the term of each entry
problem-raft-index = Index
