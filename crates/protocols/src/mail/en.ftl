# The texts of this protocol. A key consists of the protocol, the kind of thing, and its id.
mail-title = Electronic mail
mail-about = Mail goes from server to server. Each of them keeps it until the next one has accepted it, so sender and recipient need not be online at the same time.

mail-class-server = mail server
mail-role-server = mail server
    .meaning = It has no email for other servers.
mail-role-waiting = mail waiting
    .meaning = It has email for another server, and does not know yet whether that server has accepted it.
mail-strip = queue
    .meaning = Mail for other servers, the oldest first. Filled: a server has given up on it, and it goes back to its sender.

mail-message-mail = email
    .article = an
    .meaning = The next server is asked to accept this email.
    .short = “{ $text }”
mail-message-bounce = bounce
    .article = a
    .meaning = A server has given up on the email, and sends it back. If only the acceptances were lost, the recipient gets it all the same.
    .short = Bounce: “{ $text }”
mail-message-accepted = acceptance
    .article = an
    .meaning = The server has the email on disk, and is responsible for it from now on.
    .short = Accepted
mail-timer-retry = retry
    .meaning = When it runs out, the server sends the email in its queue again, or gives up.

mail-field-queued = emails for other servers
mail-field-mailbox = emails in mailboxes here
mail-field-newest = newest email in a mailbox
mail-field-undeliverable = bounces that could not be delivered
mail-field-text = text
mail-field-to = recipient’s server
mail-field-from = sender’s server
mail-field-number = number

mail-note-keeps = { $node } writes “{ $mail }” to its disk, and has to keep it until { $next } has accepted it.
mail-note-tries-again = { $node } has heard nothing from { $next } about “{ $mail }”, and sends it again.
mail-note-returns = { $node } has heard nothing from { $next } about “{ $mail }” for at least { $waited }. It gives up, and returns the email to its sender.
mail-note-sets-aside = “{ $mail }” was to go back to its sender, but { $node } has heard nothing from { $next } about it for at least { $waited }, and sets it aside for its administrator.
mail-note-delivers = { $node } puts “{ $mail }” into the recipient’s mailbox.
mail-note-delivers-return = A server has given up on “{ $mail }”, without knowing whether the next one has it. { $node } puts the bounce into the sender’s mailbox, so that the sender knows.
mail-note-knows-mail = “{ $mail }” is already in the mailbox: it has the same Message-ID. So { $node } does not put it there again.
mail-note-delivers-twice = “{ $mail }” is already in the mailbox, but { $node } does not look at the Message-ID, and puts it there again.
mail-note-accepts-early = { $node } accepts “{ $mail }” before it has it on disk. The rule is broken on purpose.
mail-note-deletes-early = { $node } deletes “{ $mail }” before { $next } has accepted it. The rule is broken on purpose.

mail-request-send = { $client } asks { $node } to send “{ $mail }” to a mailbox at { $to }.
    .short = “{ $mail }”

mail-answer-accepted = accepted
mail-answer-unknown = there is no such server
mail-answer-full = too many emails are waiting

mail-property-nothing-lost = No accepted email is lost
mail-property-nothing-lost-says = Once a server has accepted an email, at least one server always has the email or its bounce on disk. This is not promised if a server loses its disk.
mail-property-once = No email arrives twice
mail-property-once-says = An email is in the mailbox of its recipient at most once.
mail-property-passed-on = Mail is passed on
mail-property-passed-on-says = As long as all servers are up and no messages are lost, an email for another server never stays in a queue for long.

mail-knob-servers = servers
mail-knob-retry_ms = time between two attempts to pass an email on
mail-knob-give_up_ms = time after which an email is returned to its sender
    .premise = a server tries for { $value }, then gives up
mail-knob-ignore_ids = the recipient’s server does not recognise an email that it already has
    .premise = { $value ->
        [0] each email has an ID, which servers compare
       *[other] the last server does not compare IDs
    }
mail-knob-delete_early = servers delete an email as soon as they have sent it
    .premise = { $value ->
        [0] a server keeps an email until the next accepts it
       *[other] servers delete an email once it is sent
    }
mail-knob-accept_early = servers accept an email before they have it on disk

## The picture

mail-picture-focus = Graph
mail-picture-focus-queues = Queues and inboxes
mail-picture-focus-timeline = Who keeps an email when
mail-picture-focus-ids = Copies and their Message-IDs
mail-picture-first = Ann’s server
mail-picture-last = Ben’s server
mail-picture-relay = { $count ->
    [one] Relay
   *[other] Relay { $number }
    }
mail-picture-client = { $client ->
    [c1] Sender
   *[other] Sender { $client }
    }
mail-picture-inbox = inbox
mail-picture-bounce = bounce
mail-picture-stores = keeps it on disk
mail-picture-delivers = in the inbox
mail-picture-delivers-again = twice in the inbox
mail-picture-delivers-bounce = bounce in the inbox
mail-picture-discards = same ID: dropped
mail-picture-gives-up = gives up
mail-picture-sends-again = no reply: sends again
mail-picture-with-id = “{ $text }”, ID { $id }
mail-picture-no-copy = has deleted its copy
mail-picture-attempt = try { $number }
mail-picture-delivers-id = ID { $id } in the inbox

# The graph
mail-picture-has-quorum = a route from end to end
mail-picture-lacks-quorum = no route from end to end
mail-picture-keeps-copy = keeps a copy
mail-picture-keeps-trying = no reply: retries
mail-picture-gave-up = gave up
mail-picture-passed-on = passed it on
mail-picture-kept-no-copy = kept no copy
mail-picture-delivered = delivered
mail-picture-got-bounce = email bounced
mail-picture-delivered-twice = delivered twice
mail-picture-is-ready = accepts mail
mail-picture-in-queue = { $count } queued
mail-picture-retry-in = retry in
