# The texts of the protocol. A key is the protocol, the kind of thing, and its id.
generals-title = The two generals
generals-about = Two generals can take a city only together, and their messengers may be caught. How can they agree on an attack?

generals-class-general = general
generals-role-in-camp = in camp
    .meaning = He does not know of any plan.
generals-role-unsure = not sure
    .meaning = He knows of a plan, but has fewer confirmations than he wants. Without them he does not attack.
generals-role-ready = ready
    .meaning = He has as many confirmations as he wants, and will attack.
generals-role-attacks = attacks
    .meaning = He attacked at the time set in the last plan that he knows of.
generals-role-stays = stays
    .meaning = He did not attack at the time set in the last plan that he knows of, because confirmations were missing.
generals-badge = { $number ->
    [one] one attack
   *[other] { $number } attacks
}
    .meaning = How many times he has attacked since he started, alone or with the other general.

generals-message-plan = attack plan
    .article = an
    .meaning = The first general tells the second when they should attack.
    .short = Let’s attack
generals-message-confirmation = confirmation
    .article = a
    .meaning = A general has received the last message, and tells the other one so.
    .short = { $number ->
        [2] Got the plan
        [3] Got your reply
       *[other] Message { $number }
    }
generals-timer-attack = attack
    .meaning = When it runs out, the general attacks, or stays in camp if confirmations are missing.

generals-field-attack-at = time of the attack
generals-field-confirmations = confirmations
generals-field-wanted = confirmations that he wants
generals-field-attacks = attacks since he started
generals-field-number = number of the message

generals-note-plans = { $node } plans to attack in { $after }, and tells the other general.
generals-note-learns-plan = { $node } learns of the plan: the attack is in { $left }.
generals-note-is-confirmed = { $node } now has { $confirmations ->
    [one] 1 confirmation
   *[other] { $confirmations } confirmations
}. He needs { $wanted } before he attacks.
generals-note-comes-too-late = A message about the attack reaches { $node } only after the time of the attack.
generals-note-attacks = { $node } attacks.
generals-note-stays = { $node } does not attack. He wants { $wanted ->
    [one] 1 confirmation
   *[other] { $wanted } confirmations
}, and has { $confirmations }.

generals-request-take-city = { $client } asks { $node } to attack the city.
    .short = take the city

generals-answer-attacks = { $node } attacks
    .short = attacks
generals-answer-stays = { $node } does not attack
    .short = stays
generals-answer-busy = busy, an attack is already planned
    .short = busy
generals-answer-not-first = { $node } makes no plans
    .short = makes no plans

generals-property-both-or-neither = Both attack, or neither
generals-property-both-or-neither-says = No general attacks while the other one stays in camp. This is guaranteed only if their clocks agree, if the plan and all the confirmations arrive, one after the other, before the time of the attack, and if the generals have not crashed since the plan was made. If messages can be lost, no protocol that ever lets them attack can guarantee it.
generals-property-attack-if-all-arrive = If all messages arrive, both attack
generals-property-attack-if-all-arrive-says = A general stays in camp only if a message may have been lost or late. Without this requirement, two generals who never attack would solve the problem.

generals-knob-first_wants = confirmations that General A wants before he attacks
generals-knob-second_wants = confirmations that General B wants before he attacks
    .premise = confirmations wanted: { $first_wants } by A, { $value } by B
generals-knob-messengers = messengers for each message
    .premise = { $value } messengers each time
generals-knob-attack_ms = time from the plan to the attack

## The picture

generals-picture-general = General { $number ->
    [1] A
   *[other] B
}
generals-picture-no-plan = knows no plan
generals-picture-unsure = not sure
generals-picture-awaits = not sure until it is confirmed
generals-picture-ready = will attack
generals-picture-attacks = attacks
generals-picture-stays = stays in camp
generals-picture-confirmations = confirmed
generals-picture-client = King
generals-picture-message = { $number ->
    [1] Let’s attack
    [2] Got the plan
   *[other] Got your reply
}
generals-picture-numbered = { $number ->
    [1] plan
   *[other] { $number }
}
generals-picture-night = { $number ->
    [1] first night
    [2] second night
    [3] third night
   *[other] another night
}
generals-picture-focus = Graph
generals-picture-focus-timeline = Messages over time
generals-picture-focus-messengers = Each messenger
generals-picture-focus-nights = How the nights end
generals-picture-nights = { $nights ->
    [0] The first night is not over yet
    [one] How the first night ended
   *[other] How the last { $nights } nights ended
}
generals-picture-both = both attack
generals-picture-neither = neither attacks
generals-picture-alone = { $general } alone
generals-picture-night-count = { $count ->
    [one] 1 night
   *[other] { $count } nights
}
generals-picture-messengers = Messengers, caught ones first
generals-picture-named-sending = night { $night }: { $node }
generals-picture-sending = night { $night }: { $general ->
    [1] A
   *[other] B
}
generals-picture-arrived = arrived
generals-picture-on-way = on his way
generals-picture-caught = caught
generals-picture-attacks-alone = attacks alone
generals-picture-rule = { $wanted ->
    [0] needs only the plan
    [one] needs a confirmation
   *[other] needs { $wanted } confirmations
}
generals-picture-plans-caught = { $caught } of { $sent } plans caught
generals-picture-replies-caught = { $caught } of { $sent } confirmations caught
generals-picture-got-through = { $number ->
    [1] plan: { $count } of { $all } arrive
   *[other] confirmation: { $count } of { $all } arrive
}
generals-picture-under-way = { $count } of { $all } still on their way
generals-picture-at-risk = may attack alone

# The graph.
generals-picture-has-quorum = messengers can arrive
generals-picture-lacks-quorum = no messenger arrives
generals-picture-nothing-planned = No attack is planned
generals-picture-attack-in = { $count } ms until the attack
generals-picture-time-is-up = The time of the attack has come
generals-picture-has-of-wanted = { $wanted ->
    [0] 0 needed
   *[other] { $count } of { $wanted }
}
generals-picture-his-plan = his plan
generals-picture-his-reply = his reply
generals-picture-all-lost = was lost
generals-picture-is-sent = on its way
generals-picture-some-arrived = { $count } arrived
