# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

clocks-line-on-event = **when** I write or receive a post, advance my clocks (the post's timestamps count only if I received it):
clocks-line-stamp = Lamport clock = max(mine, the post's) + 1. Vector clock = the maximum of each entry, then add 1 to my own. Hybrid clock = max(mine, the post's, my wall clock), with a counter for ties
clocks-line-send = **if** the post is mine: send it to all others with these timestamps and my wall clock's time
clocks-line-sort = sort the posts by the timestamps of the chosen clock
clocks-line-conflict = **if** I sort by vectors and the latest posts are concurrent: report a conflict

clocks-line-sync = **to** synchronise my wall clock (Cristian's algorithm):
clocks-line-ask = regularly ask the time server
clocks-line-tell = the time server replies with its time t
clocks-line-set = **unless** the round trip was too long: set my clock to t + half the round trip

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

clocks-did-stamps = advances its clocks
    .here = wall { $wall }, Lamport { $lamport }, vector { $vector }, hybrid { $hybrid }
clocks-did-misplaces = misorders two posts
    .here = “{ $late }” is sorted before “{ $early }”
clocks-did-finds-conflict = finds a conflict
    .here = “{ $one }” and “{ $other }”
clocks-did-sets-clock = sets its clock
    .here = from { $before } to { $estimate }, after a round trip of { $round-trip }
clocks-did-ignores-time = ignores a slow reply
    .here = the round trip took { $round-trip }
clocks-did-refuses-post = refuses a post that is { $ahead } ahead
