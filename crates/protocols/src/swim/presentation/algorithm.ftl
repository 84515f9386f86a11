# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

swim-line-on-period = **in every period**:
swim-line-ping = ping one member; pings and acks carry recent updates
swim-line-indirect = **if** no ack arrives in time: ask k others to ping it (ping-req)
swim-line-acked = **if** an ack arrives, directly or through them: the probe is over
swim-line-suspect = **else** suspect it when the period ends, and spread that; with suspicion off, declare it faulty

swim-line-on-message = **when** a message arrives:
swim-line-tell-status = **if** its sender no longer counts as a member: tell it so
swim-line-ack = **if** it is a ping: reply with an ack
swim-line-relay = **if** it is a ping-req: ping the target, and relay its ack

swim-line-on-update = **when** an update about another member overrides what I know, pass it on (a newer generation wins, then faulty or left, then a higher incarnation, then suspect over alive):
swim-line-hear-suspect = **if** it says suspect: suspect the member too; only the member can refute that
swim-line-hear-alive = **if** it says alive: list the member as alive, and end any suspicion
swim-line-hear-gone = **if** it says faulty or left: remove the member

swim-line-on-own-update = **when** a new update is about me:
swim-line-refute = **if** I am suspected: raise my incarnation number, and spread that I am alive
swim-line-return = **if** I was removed: come back as a new generation

swim-line-on-timeout = **when** a suspicion is not refuted in time:
swim-line-declare = declare the member faulty, and spread that

swim-line-membership = **to** join or leave:
swim-line-join = **if** I join or restart: begin a new generation
swim-line-ask-list = ask a founder for its members; to heal partitions, I may also ask a faulty member
swim-line-merge-list = merge the list in its reply with mine
swim-line-leave = **if** I leave: tell up to three members

swim-line-lifeguard = **with Lifeguard**:
swim-line-slow-down = **if** my probe fails, or I must refute a suspicion: lengthen my timeouts
swim-line-speed-up = **if** my probe succeeds: shorten them again
swim-line-nack = **if** the target of a ping-req is silent: tell the asker (nack)
swim-line-confirm = **if** more members suspect the same one: give it less time to refute

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

swim-did-asks-others = asks for help
    .here = asks { $count } of the others to ping { $about }
swim-did-reached-through = reaches { $about } indirectly
    .here = through { $helper }
swim-did-suspects = suspects { $about }
    .here = { $about }, in incarnation { $incarnation }
swim-did-declares-at-once = declares { $about } faulty
swim-did-tells-dead = notifies { $about }
    .here = { $about } is no longer a member
swim-did-relays-ack = relays the ack
    .here = from { $about } to { $origin }
swim-did-hears-suspicion = suspects { $about } too
    .here = { $by } suspects { $about } in incarnation { $incarnation }
swim-did-speaks-for = refutes for { $about }
    .here = raises the incarnation of { $about } to { $incarnation }
swim-did-clears = stops suspecting { $about }
    .here = { $about } is alive in incarnation { $incarnation }
swim-did-meets = lists { $about } as alive in generation { $life }
    .here = generation { $life }, incarnation { $incarnation }
swim-did-hears-death = removes { $about }
    .here = { $about } is faulty, says { $from }
swim-did-hears-leave = removes { $about }
    .here = { $about } has left, says { $from }
swim-did-refutes = refutes with incarnation { $incarnation }
    .here = incarnation = { $incarnation }
swim-did-keeps-silent = does not refute
    .here = suspected by { $by }
swim-did-learns-own-death = rejoins as generation { $life }
    .here = generation { $life }
swim-did-declares = declares { $about } faulty
    .here = { $about } was suspected in incarnation { $incarnation }
swim-did-joins = asks to join as generation { $life }
    .here = generation { $life }
swim-did-knocks = asks { $about } for members
swim-did-has-list = gets a member list
    .here = from { $from }; the group now has { $members }
swim-did-leaves = leaves the group
swim-did-doubts-itself = lengthens its timeouts
    .here = { $times } × the usual time
swim-did-trusts-itself = shortens its timeouts
    .here = { $times } × the usual time
swim-did-confirms = counts another suspicion
    .here = { $count } members suspect { $about }, which has { $left } left to refute
