# The texts of the playground.

rumour-says-untold = No site knows the rumour, so there is nothing to spread until a client tells one of them.
    .concept = rumour-mongering
rumour-says-told = A client has told { $node } the rumour. It was news to { $node }, which therefore began to spread it.
    .short = Told by a client
    .concept = rumour-mongering
rumour-says-knew-already = A client has told { $node } the rumour, but { $node } knew it already, so nothing has changed.
    .short = Knew it already
    .concept = rumour-mongering
rumour-says-pushes = In every round, each site that is spreading the rumour sends it to { $fanout ->
        [one] one random partner
       *[other] { $fanout } random partners
    }. A site that hears it for the first time starts spreading it too.
    .concept = gossip
rumour-says-pulls = In every round, each site asks { $fanout ->
        [one] one random partner
       *[other] { $fanout } random partners
    } for news. This is slow while few sites are spreading the rumour, and fast once many are.
    .concept = gossip
rumour-says-pushes-and-pulls = In every round, each site contacts { $fanout ->
        [one] one random partner
       *[other] { $fanout } random partners
    }. Those that are spreading the rumour send it, and all others ask for it, so they need not wait to be picked.
    .concept = gossip
rumour-says-last-sites-wait = Only { $nodes } { $nodes ->
        [one] has
       *[other] have
    } yet to hear the rumour. Partners are picked at random, so most messages now go to sites that know it already.
    .short = Still waiting to hear it
    .concept = rumour-mongering
rumour-says-last-sites-ask = Only { $nodes } { $nodes ->
        [one] has
       *[other] have
    } yet to hear the rumour. Sites ask for news in every round, so it is enough to ask one partner that is still spreading it.
    .short = Still asking for news
    .concept = rumour-mongering
rumour-says-all-know = All { $sites } sites know the rumour. But no site can see that, so not all of them have stopped spreading it yet.
    .concept = rumour-mongering
rumour-says-over = All { $sites } sites know the rumour, and none is spreading it any more. To interfere while it spreads, go back to an earlier moment of the run.
    .concept = rumour-mongering
rumour-says-died-out = The rumour has died out: no site is spreading it any more, although { $nodes } { $nodes ->
        [one] does
       *[other] do
    } not know it. Nobody keeps track of who was missed.
    .short = Missed by the rumour
    .concept = rumour-mongering
rumour-says-stops-by-counter = A site stops spreading the rumour once { $k ->
        [one] a single partner has
       *[other] { $k } partners in a row have
    } replied “I knew that”. Stopping early saves messages, but makes it more likely that a site is missed.
    .concept = rumour-mongering
rumour-says-stops-after-rounds = A site spreads the rumour for { $k ->
        [one] one round
       *[other] { $k } rounds
    } and then stops, whether or not it has reached anyone new.
    .concept = rumour-mongering
rumour-says-stops-by-coin = After each { $blind ->
        [0] partner that knew the rumour already
       *[1] round
    }, a site stops spreading it with a chance of 1 in { $k }.
    .concept = rumour-mongering
rumour-says-never-stops = With these settings, a site never loses interest, so it keeps spreading the rumour even when everyone knows it.
    .concept = rumour-mongering
rumour-says-no-harm = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $cause ->
        [0] down
        [1] paused
       *[2] cut off
    }, but nobody misses the rumour because of that: every site already has it.
    .short = Already has the rumour
    .concept = fault-tolerance
rumour-says-down-unaware = { $nodes } { $nodes ->
        [one] is down and does
       *[other] are down and do
    } not have the rumour. Messages to a crashed site are lost, so it hears the rumour only if it restarts while another site is still spreading it.
    .short = Down, without the rumour
    .concept = partial-failure
rumour-says-down-replaced = { $nodes } { $nodes ->
        [one] is down and passes
       *[other] are down and pass
    } the rumour to nobody. The rumour lives on, because at least one other site is still spreading it.
    .short = The others carry on
    .concept = fault-tolerance
rumour-says-down-silent = { $nodes } { $nodes ->
        [one] has the rumour on disk, but is
       *[other] have the rumour on disk, but are
    } down, and no other site is spreading it. A restart does not help, because a crash makes a site forget that it was spreading the rumour.
    .short = Cannot pass the rumour on
    .concept = rumour-mongering
rumour-says-paused = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } paused. A paused site neither hears the rumour nor passes it on, and its messages wait until it resumes.
    .short = Its messages wait
    .concept = partial-failure
rumour-says-behind-the-cut = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } cut off from every site that knows the rumour. It can get across only if the network heals while some site is still spreading it.
    .short = Out of the rumour's reach
    .concept = partition
rumour-says-on-every-side = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } cut off, but the rumour is already known on each side. It can now spread only within a side, because messages across the cut are lost.
    .concept = partition
rumour-says-no-feedback = { $nodes } { $nodes ->
        [one] keeps
       *[other] keep
    } trying to spread the rumour. A site stops only when partners reply that they knew it, and no reply gets through the cut.
    .concept = rumour-mongering
rumour-says-link-is-cut = Messages from { $node } to { $other } are lost. Gossip depends on no single link, because sites pick new partners in every round.
    .concept = gossip
rumour-says-messages-are-lost = The network loses some messages, and nobody resends them. That slows a rumour down, but every round gives a site another chance to hear it.
    .concept = unreliable-network
rumour-says-found-on-disk = { $node } has restarted and found the rumour on its disk. It does not spread it, because the disk does not say whether it had already stopped.
    .short = Knows it, but stays quiet
    .concept = crash-recovery
rumour-says-restarted = { $node } came back from its crash without the rumour. Nobody resends what a site has missed, so it depends on meeting a site that is still spreading.
    .concept = crash-recovery
rumour-says-resumed = { $node } has resumed with its memory intact, and has received any messages that were waiting for it.
    .concept = partial-failure
rumour-says-healed = The network has healed. The rumour can cross the former cut, but only as long as some site is still spreading it.
    .concept = partition
rumour-says-forgot = { $node } forgot the rumour when it restarted, because with these settings a site ignores what is on its disk.
    .short = Ignored its disk
    .concept = crash-recovery
rumour-says-kept-interest = { $node } went on spreading the rumour when it should have stopped, because the rule that sites lose interest is switched off.
    .short = Should have stopped
    .concept = rumour-mongering

rumour-control-k = Useless contacts before a site stops
rumour-control-fanout = Partners per round
rumour-control-pull = Sites also ask for news (pull)
rumour-control-push = Sites also send unasked (push)

rumour-button-tell = Tell { $node } the rumour
rumour-button-crash = Crash { $node }, the source
rumour-button-restart = Restart { $node }

rumour-goal-lose-origin = Get the rumour to everyone although its source has crashed
    .hint = Wait until two or three sites know it, then crash the first one.
    .shows = Every site that hears the rumour becomes a source, so gossip has no single point of failure.
rumour-goal-die-out = Make the rumour miss a site without any crash or cut
    .hint = Let sites stop after a single useless contact.
    .shows = Gossip reaches everyone only with some probability. The sooner sites stop, the more of them are missed.
rumour-goal-cross-partition = Get the rumour to a site that was cut off
    .hint = Cut off a site that has not heard it, and heal the network before the others stop.
    .shows = A rumour outlasts a short partition. After a long one, a second mechanism such as anti-entropy has to fill the gaps.
