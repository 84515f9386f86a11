# The texts of the playground.

dns-says-rule = A resolver caches each address for { $ttl }. It also remembers for { $zones } which server is responsible for a zone, such as example.org.
    .concept = name-service
dns-says-stuck = The lookup of { $name } is stuck. { $nodes } is { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }. { $peer } is waiting for a reply, and this zone has no second server to ask.
    .concept = partial-failure
    .short = The lookup is stuck
dns-says-server-needed = { $peer } can give out only cached addresses. { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, so { $peer } cannot look up any other name in example.org.
    .concept = name-service
    .short = Only cached names work
dns-says-server-skipped = { $peer } can still look up names in example.org. { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }, but { $peer } has cached which server is responsible for { $zone ->
        [org] .org
       *[example] that zone
    }, and asks it directly.
    .concept = caching
    .short = Not needed, thanks to the cache
dns-says-resolver-stopped = Clients cannot look up any name at { $nodes }. { $nodes ->
        [one] This resolver is
       *[other] These resolvers are
    } { $fault ->
        [down] down, and the cache in memory is lost
       *[paused] paused, so not even cached names get an answer
    }.
    .concept = partial-failure
    .short = Its clients get no answer
dns-says-stale = { $node }'s answer for { $name } is out of date. It still answers { $old ->
        [none] “no such name”
       *[other] { $old }
    }, not { $new }. Nobody tells a resolver about changes, so it trusts its cache until the entry expires.
    .concept = eventual-consistency
    .short = Not told about the new address
dns-says-forges = { $node } keeps sending forged answers. A resolver accepts one only if it carries the random number of an open query.
    .concept = security
dns-says-poisoned = { $node } gave out a forged address. Its query numbers are so short that the stranger guessed one before the real reply arrived.
    .concept = security
dns-says-too-old = { $node } gave an answer that should have expired. It keeps entries in its cache four times as long as their owner allows.
    .concept = caching

dns-control-ttl_ms = Time to live of addresses
dns-control-zone_ttl_ms = Time to live of referrals
dns-control-negative_ttl_ms = Negative TTL
dns-control-retry_ms = Retry timeout
dns-control-forge_ms = Time between forgeries

dns-button-find-www = Look up www
dns-button-find-ftp = Look up ftp
dns-button-move = Give www a new address

dns-goal-cache-hit = Get an answer without asking any name server
    .hint = Look up the same name twice.
    .shows = Caches answer most lookups, which is why a few root servers are enough for the whole internet.
dns-goal-old-address = Get an address that is out of date
    .hint = Give www a new address while it is cached, then look it up.
    .shows = A change reaches all clients only after the time to live has passed.
dns-goal-without-root = Look up a new name while the root is down
    .hint = Let the first lookup finish, crash the root, and look up ftp.
    .shows = A resolver also caches who is responsible for each zone, so it rarely needs the root.

## What a new value of a control changes, and how to see it

dns-changed-ttl_ms = A resolver now caches an address for { $value }. { $vs_before ->
        [below] A new address is seen sooner, but the name servers are asked more often
       *[above] The name servers are asked less often, but an old address stays in use for longer
    }. Give www a new address, and look it up.
dns-changed-zone_ttl_ms = A resolver now remembers for { $value } which server is responsible for a zone. After that time, a lookup has to begin at the root again. Crash the root, and look up ftp.
dns-changed-loss = { $value ->
        [0] The network no longer loses messages at random. A resolver does not have to repeat its queries to running servers.
       *[other] The network now loses { $value } % of the messages. A resolver repeats a query after { $retry_ms } without a reply, but cached answers are as fast as ever.
    } Look up ftp twice.

## Decisions

dns-decision-asks = { $node } asks { $server } about { $name }. { $zone ->
        [root] It has nothing useful in its cache, so it starts at the top.
        [org] The root has told it that this server is responsible for .org.
       *[example] It has learned from the .org server that the addresses are kept there.
    }
    .concept = name-service
dns-decision-asks-again = { $node } asks { $server } about { $name } again. It has had no reply in time.
    .short = No reply, so it asks again
    .concept = retry
dns-decision-remembers = { $node } answers { $address } straight from its cache. It still remembers { $name }, so it does not ask any name server.
    .short = No name server was asked
    .concept = caching
dns-decision-remembers-none = { $node } answers from its cache that { $name } does not exist. It does not check whether that is still true.
    .concept = caching
dns-decision-forgets = { $node } drops { $name } from its cache. The entry’s time to live has run out, so the next lookup has to ask a name server.
    .short = The cached answer expired
    .concept = caching
dns-decision-sets = The owner changes the address of { $name } to { $address }. A resolver finds out only when it next asks { $node }.
    .short = New address
    .concept = name-service
dns-decision-joins = { $node } lets clients share one lookup of { $name }. It is already looking the name up, so the new client waits for the same answer.
    .concept = name-service
dns-decision-forges = { $node } sends forged answers about { $name }. Each resolver is sent { $count } of them, with different query numbers.
    .concept = security

dns-journal-answer-set = { $node } tells the client that the name has its new address.
