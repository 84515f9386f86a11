# The texts of the page for swarms.
page-swarm-numbers = Counts
page-swarm-legend = Nodes by role
page-swarm-curve = Number of nodes in each role over time
page-swarm-counts-only =
    With this many nodes, single events are not recorded. There are counts for each slice of time
    instead.
page-swarm-round = round { $number }
page-swarm-speed = { $number } slices/s
page-swarm-step-on = One slice forward
page-swarm-step-back = One slice back
page-swarm-tool-crash = Crash a quarter
page-swarm-hint-crash = Crash a quarter of the nodes at once, chosen at random.
page-swarm-tool-request = Request
page-swarm-tool-partition = Partition
page-swarm-hint-partition = Split the network into two halves that cannot reach each other.
page-swarm-tool-heal = Heal
page-swarm-hint-heal = End the partition.
page-swarm-key-step = one slice forward
page-swarm-key-back = one slice back
page-swarm-key-next = go to the next change that was made to the swarm, or to the latest slice
page-swarm-key-previous = go to the change before, or to the start
