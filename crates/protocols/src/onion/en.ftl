# The texts of this protocol. A key consists of the protocol, the kind of thing, and its id.
onion-title = Onion routing
onion-about = A request passes three relays, and each removes one layer of encryption. No single relay learns both who sent it and where it goes.

onion-class-sender = sender
onion-class-relay = relay
onion-class-website = website
onion-class-observer = observer
onion-role-sender = sender
    .meaning = It chooses the relays, and encrypts its request once for each.
onion-role-gave-up = gave up
    .meaning = The sender has tried three circuits without getting the page.
onion-role-relay = relay
    .meaning = It removes one layer of encryption and passes the rest on.
onion-role-spy = spy
    .meaning = A relay that tells the observer what it sees. The sender cannot tell it from the others.
onion-role-website = website
    .meaning = It sends its page to the relay that asked for it.
onion-role-observer = observer
    .meaning = It compares the reports of its spies to find out who visits the website.

onion-message-onion = onion
    .article = an
    .meaning = A request for the page, inside one layer of encryption for each relay that it has yet to pass.
    .short = { $layers ->
        [0] Plain request
        [one] Request in 1 layer
       *[other] Request in { $layers } layers
    }
onion-message-page = page
    .article = a
    .meaning = The website’s answer. Each relay adds a layer of encryption on the way back.
    .short = { $layers ->
        [0] Page
        [one] Page in 1 layer
       *[other] Page in { $layers } layers
    }
onion-message-report = report
    .article = a
    .meaning = A spy tells the observer when it saw a request, where it came from, and where it went.
    .short = Report
onion-timer-page = page
    .meaning = When it runs out, the sender tries a new circuit or gives up.

onion-field-circuits = circuits chosen
onion-field-source = request came from
onion-field-target = request goes to
onion-field-linked = circuits linked
onion-field-layers = layers of encryption

onion-note-chooses = { $node } chooses a circuit through { $entry }, { $middle } and { $exit }.
onion-note-retries = { $node } has not received the page, and tries a new circuit through { $entry }, { $middle } and { $exit }.
onion-note-peels = { $node } removes one layer from the request from { $source }, and learns that the rest goes to { $target }.
onion-note-reads-all = { $node } can read that the request from { $source } is for { $target }, because it is not encrypted.
onion-note-serves = { $node } sees a request from { $source }, and answers with the page.
onion-note-returns = { $node } passes the page back to { $source }.
onion-note-loads = { $node } gets the page through { $exit }, { $middle } and { $entry }.
onion-note-gives-up = { $node } gives up after three circuits.
onion-note-sees-end = { $node } learns one end of a circuit: a request went from { $source } to { $target }.
onion-note-links = { $node } links the sender, seen by { $entry }, to the website, seen by { $exit }.

onion-request-visit = { $client } asks { $node } to load the page.
    .short = Load the page
onion-answer-loaded = page loaded
onion-answer-failed = no page came
onion-answer-full = too many pages are loading
onion-answer-not-sender = only the sender loads pages

onion-property-one-end = No relay knows both ends
onion-property-one-end-says = Neither a single relay nor the website learns both who sent a request and where it goes. Spies that work together may find out.

onion-knob-relays = relays
onion-knob-spies = relays that report to an observer
onion-knob-timeout_ms = time that the sender waits for a page
onion-knob-skip_encryption = the layers are not encrypted

## The picture

onion-picture-focus = Graph
onion-picture-client = Browser
onion-picture-sender = Ann
onion-picture-relay = Relay { $number }
onion-picture-spy = Spy { $number }
onion-picture-website = Website
onion-picture-observer = Observer
onion-picture-idle = idle
onion-picture-waits = { $attempt ->
    [one] waiting
   *[other] attempt { $attempt } of 3
    }
onion-picture-loaded = has the page
onion-picture-gave-up = gave up
onion-picture-timeout = timeout
onion-picture-sees-nothing = nothing seen
onion-picture-from = from
onion-picture-to = to
onion-picture-unknown = unknown
onion-picture-has-quorum = in the sender’s reach
onion-picture-lacks-quorum = out of reach
