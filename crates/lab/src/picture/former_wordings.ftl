# The wording that labels had in commit 4c887e09, for those that read differently today. Targets of
# the form PART:TEXT are compared with it. When you reword a label, copy its earlier message here.
# When you rename a label, put its earlier text under the new id, with the new names of arguments.
detector-picture-learned-timeout = timeout (φ = { $phi }): { $timeout }
partitioning-picture-positions = Marked: the { $count } positions of { $server }
bittorrent-picture-asked-for = asked for
multipaxos-picture-applied-again = applied again
multipaxos-picture-no-report = nothing
multipaxos-picture-skipped = skipped, so still
shop-picture-latest-order = last order
