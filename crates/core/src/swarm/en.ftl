# Swarms: counts instead of events. The first of them head the columns of a table.
swarm-cycle = cycle
swarm-until = until
swarm-sent = sent
swarm-arrived = arrived
swarm-lost = lost
swarm-down = down
swarm-clock-cycle = Cycle { $number }
swarm-clock-time = { $seconds } s
swarm-part = { $role }: { $count }
swarm-summary = { $clock }. { $parts }.
swarm-traffic = { $sent } messages sent, { $arrived } arrived, { $lost } lost in this slice of time.
swarm-traffic-end = { $sent } messages sent, { $arrived } arrived, { $lost } lost in this slice of time. Nothing more will happen.
swarm-cut = The network splits.
swarm-too-many-cuts = This swarm cannot have any more partitions.
