## How fast gossip spreads

ask-spread-run = How fast gossip spreads: the median run
ask-spread-waiting = Playing the first run…
ask-spread-reached = { $rounds ->
    [one] 99 % of the { $nodes } nodes know the rumour after 1 round ({ $time }).
   *[other] 99 % of the { $nodes } nodes know the rumour after { $rounds } rounds ({ $time }).
    }
ask-spread-not-reached = After { $rounds } rounds ({ $time }), the rumour has reached only { $informed } of the { $nodes } nodes.
ask-spread-cost = { $count ->
    [one] That costs 1 message.
   *[other] That costs { $count } messages, or { $each } per node.
    }
ask-spread-last = In most runs, every node has heard it by round { $round }.
ask-spread-range = This is the median of { $runs } runs, which needed { $min } to { $max } rounds to reach 99 %.
ask-spread-equal = { $runs ->
    [one] Only 1 run has ended so far.
   *[other] All { $runs } runs needed the same number of rounds to reach 99 %.
    }
ask-spread-some = { $runs ->
    [one] Only 1 run has ended so far.
   *[other] This is the median of { $runs } runs, of which { $count } reached 99 % within the limit of { $rounds } rounds.
    }
ask-spread-predicted = { $rounds ->
    [one] The formula predicts 1 round.
   *[other] The formula predicts { $rounds } rounds.
    }
ask-spread-predicted-more = The formula predicts more than { $rounds } rounds.
ask-spread-assumptions = One node starts the rumour. Rounds are synchronous, partners are chosen at random, and no node crashes or loses interest. A pull and its reply count as two messages.
ask-spread-letters = Here p is the share of the n nodes that have not heard the rumour, and p′ is that share one round later. The formula uses averages, so it is less exact for a few nodes or heavy loss.
ask-spread-source = It is from Demers and others, “Epidemic algorithms for replicated database maintenance” (1987), §1.3.
ask-spread-extended = It extends the formulas for push and for pull in Demers and others, “Epidemic algorithms for replicated database maintenance” (1987), §1.3, by the fan-out f and the probability q that a message arrives.
