# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

pbft-line-client = **as a client**, for each request:
pbft-line-ask = send it to the primary
pbft-line-ask-all = **if** I have no result in time: send it to all replicas
pbft-line-believe = accept a result once f + 1 replicas have replied with it

pbft-line-on-request = **when** a request arrives:
pbft-line-repeat = **if** I have executed it: repeat my reply
pbft-line-propose = **else if** I am the primary: give it the next sequence number unless it has one, and send pre-prepare to all
pbft-line-forward = **else** forward it to the primary

pbft-line-on-pre-prepare = **when** a pre-prepare arrives from the primary of my view:
pbft-line-accept = **unless** its number is taken in this view: accept it, and send prepare to all

pbft-line-on-votes = **for each** request that I have proposed or accepted in this view:
pbft-line-prepared = **if** 2f backups have sent matching prepares: it is prepared; send commit to all
pbft-line-committed = **if** it is prepared and 2f + 1 replicas have sent commit: it is committed
pbft-line-execute = **if** it is committed and next in order: execute it once, and reply to the client
pbft-line-catch-up = **until** it is executed: regularly ask the others for what I have missed

pbft-line-suspicion = **to** replace a faulty primary:
pbft-line-suspect = **if** I am a backup and a request takes too long, or a view change stalls after 2f + 1 replicas have joined it: move to the next view
pbft-line-join = **if** f + 1 replicas want later views: move to the lowest of these
pbft-line-view-change = when I move, stop taking part in the old view, and send view-change to all, with my stable checkpoint and the requests prepared since

pbft-line-on-view-changes = **when** I am the new primary and have 2f + 1 view-change messages:
pbft-line-new-view = send them to all (new-view)
pbft-line-numbers = **for each** number after the latest checkpoint in these messages, up to the last prepared one:
pbft-line-carry-over = **if** requests were prepared: keep the one from the highest view
pbft-line-fill = **else** use a no-op

pbft-line-on-new-view = **when** new-view arrives for a later view, or the one that I wait for:
pbft-line-enter = enter it, work out the same requests as its primary, and send prepare for each

pbft-line-traitor = **as one of at most f traitors**, I could do anything; in these runs I:
pbft-line-equivocate = as the primary, give the backups different numbers for a request, or none
pbft-line-confirm = answer most pre-prepares and prepares with a matching prepare and commit, whatever they say
pbft-line-lie = answer reads with a wrong value

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

pbft-did-asks = requests { $command }
    .here = the primary is { $primary }
pbft-did-asks-all = asks all replicas
    .here = no result for { $command } within { $waited }
pbft-did-believes = accepts the result
    .here = { $count } replied the same
pbft-did-believes-first = trusts the first reply
    .here = from { $replica }
pbft-did-repeats-reply = repeats its reply
    .here = for { $command }
pbft-did-proposes = proposes { $command }
    .here = { $command } gets number { $number }
pbft-did-passes-on = forwards { $command }
    .here = to { $primary }
pbft-did-accepts = accepts { $command }
    .here = { $command }, as number { $number }
pbft-did-finds-contradiction = rejects { $command }
    .here = number { $number } is taken by { $known }
pbft-did-prepares = has prepared { $command }
    .here = { $count } agree on number { $number }, counting the primary
pbft-did-commits = commits { $command }
    .here = { $count } sent commit for number { $number }
pbft-did-executes = executes { $command }
    .here = number { $number }
pbft-did-executes-early = executes too early
    .here = number { $number } is only prepared
pbft-did-suspects = suspects { $old }
    .here = wants view { $view }, after { $waited }
pbft-did-waits-for-view = times out again
    .here = wants view { $view }, after { $waited }
pbft-did-joins = joins the view change
    .here = moves to view { $view }
pbft-did-begins-view = begins view { $view }
    .here = { $count } asked for view { $view }
pbft-did-carries-over = carries over { $command }
    .here = number { $number }, from view { $view }
pbft-did-fills = fills number { $number }
pbft-did-enters-view = enters view { $view }
    .here = the primary is { $primary }
pbft-did-lies-about-number = misleads the backups
    .here = picks at random what to tell { $whom } about { $command }
pbft-did-confirms = echoes { $whom }
    .here = { $command }, as number { $number }
pbft-did-lies-to-client = lies to the client
pbft-did-takes-state = adopts the state after request { $number }
