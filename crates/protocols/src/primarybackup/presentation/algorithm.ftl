# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

primarybackup-line-on-write = **when** I am the primary and a client writes:
primarybackup-line-write = number the update, save it, and send it to all backups
primarybackup-line-answer = once all backups have confirmed it, apply it and answer the client
primarybackup-line-apply-once = do not apply a repeated request twice
primarybackup-line-resend = **if** a backup does not reply: send again what it has not confirmed

primarybackup-line-on-read = **when** a client reads (if I am not the primary, I redirect it there):
primarybackup-line-ask-backups = as the primary, ask all backups whether I am still the primary
primarybackup-line-read = once all have agreed, answer from my copy

primarybackup-line-on-primary = **when** a message from a primary arrives:
primarybackup-line-refuse = **if** its view is older than mine: refuse, and send my view
primarybackup-line-same-view = **else if** it is from my view:
primarybackup-line-store = **if** it is an update: save and apply it in order, and confirm
primarybackup-line-install = **if** it is the primary's data, and I am waiting for it: replace my data with it, and confirm
primarybackup-line-agree = **if** it asks whether it is still the primary: agree, once I have the data

primarybackup-line-as-server = **as a server**:
primarybackup-line-ping = ping the view service regularly
primarybackup-line-restart = **after** a restart: wait for a new view before I serve again

primarybackup-line-as-service = **as the view service**, watch the pings:
primarybackup-line-remove = **if** a server is silent for too long: remove it; **if** it has restarted: move it behind the up-to-date servers
primarybackup-line-add = **if** a server outside the view pings: add it as the last backup
primarybackup-line-announce = announce the new view, but only if its first server has all the data

primarybackup-line-on-view = **when** I learn of a newer view:
primarybackup-line-lead = **if** I am first in it: become the primary, and send my data to the backups
primarybackup-line-follow = **else if** I am in it: become a backup, and wait for the primary's data
primarybackup-line-leave = **else** redirect clients until I am let in again

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

primarybackup-did-writes = saves { $update }
    .here = { $update } is update { $number }
primarybackup-did-is-confirmed = confirms { $update }
    .here = all backups have update { $number }
primarybackup-did-answers-early = answers without waiting
    .here = { $update } is update { $number }
primarybackup-did-knows-request = skips a duplicate
    .here = { $update }, from client { $client }
primarybackup-did-sends-again = resends to { $backup }
primarybackup-did-asks-backups = asks the backups
primarybackup-did-reads-alone = reads its own copy
    .here = reads { $key } without asking
primarybackup-did-refuses = refuses view { $old }
    .here = view { $old } is older than view { $view }
primarybackup-did-obeys-old-view = obeys view { $old }
    .here = view { $old } is older than view { $view }
primarybackup-did-drops-updates = drops its extra updates
    .here = { $primary } lacks { $count } of my updates
primarybackup-did-asks-for-view = asks for the view
primarybackup-did-is-silent = suspects { $server }
    .here = no ping for { $waited }
primarybackup-did-has-restarted = sees that { $server } restarted
primarybackup-did-lets-join = lets { $server } join
primarybackup-did-begins-view = begins view { $view }
    .here = { $first } is first in view { $view }
primarybackup-did-lacks-data = cannot change the view
    .here = no running server of view { $view } has all the data
primarybackup-did-becomes-primary = becomes the primary
    .here = in view { $view }
primarybackup-did-follows = follows { $primary }
    .here = { $primary } is the primary of view { $view }
primarybackup-did-is-left-out = is left out
    .here = not in view { $view }
primarybackup-did-catches-up = catches up
primarybackup-did-starts-empty = finds its disk empty
primarybackup-did-is-empty = learns that { $server } has no data
primarybackup-did-loses-data = continues with the data of { $first }
primarybackup-did-forgets-view = has lost the view
primarybackup-did-learns-view = recovers view { $view }
