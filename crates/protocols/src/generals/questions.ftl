generals-question-attack-alone = Can one general end up attacking alone?
    .scope = The first general waits for { $first_wants ->
        [0] no confirmation
        [one] one confirmation
       *[other] { $first_wants } confirmations
    } and the second for { $second_wants ->
        [0] none
        [one] one
       *[other] { $second_wants }
    }. Each message is carried by { $messengers ->
        [one] one messenger
       *[other] { $messengers } messengers
    }. A timeout means that the time of the attack has come for a general.
    .task = Make one general attack without the other.

generals-bound-first_wants = Confirmations for the first general
generals-bound-second_wants = Confirmations for the second general
generals-bound-messengers = Messengers for each message
