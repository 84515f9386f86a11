# The texts of the protocol. A key is the protocol, the kind of thing, and its id.
cache-title = Caching and content delivery
cache-about = Readers all over the world want the same few pages. Servers near them keep copies, and ask the origin only now and then. How old may a copy be?

cache-class-origin = origin
cache-class-edge = edge
cache-role-origin = origin
    .meaning = It has all pages on its disk.
cache-role-edge = edge
    .meaning = A server near its readers. It keeps copies of pages in its cache.
cache-role-asking = asking
    .meaning = The edge is waiting for a page from the origin.
cache-strip = pages
    .meaning = At an edge: the pages in its cache, in the order in which it removes them when the cache is full. The colour shows the version. At the origin: the pages that it has to send.

cache-message-fetch = question
    .article = a
    .meaning = The edge needs a page that it does not have.
    .short = Page { $page }?
cache-message-page = page
    .article = a
    .meaning = The page, with its version.
    .short = The page
cache-message-write = change
    .article = a
    .meaning = A client has changed a page at the edge.
    .short = Write page { $page }
cache-message-written = confirmation
    .article = a
    .meaning = The origin has the change on its disk.
    .short = Stored
cache-message-purge = purge
    .article = a
    .meaning = A page has changed, so the edge should remove its copy.
    .short = Purge
cache-timer-expire = expiry
    .meaning = When it runs out, the time to live of a copy has expired, and the edge removes it.
cache-timer-retry = retry
    .meaning = When it runs out, the edge repeats the requests that were not answered.
cache-timer-write-back = write back
    .meaning = When it runs out, the edge sends the origin the changes that it has not passed on yet.
cache-timer-work = work
    .meaning = When it runs out, the origin sends the first page of its queue.

cache-field-queue = pages to send
cache-field-page = page
cache-field-hits = requests answered from the cache
cache-field-misses = requests for pages not in the cache
cache-field-waiting = clients waiting for a page
cache-field-unsent = changes reported as stored that the origin has not confirmed
cache-field-copy = copy of page
cache-field-version = version

cache-note-hits = Page { $page } is in the cache of { $node }, which answers with version { $version }.
cache-note-misses = Page { $page } is not in the cache of { $node }, so { $node } asks the origin.
cache-note-joins = { $node } has already asked the origin for page { $page }, and this client waits for the same answer.
cache-note-asks-again = { $node } has waited a long time for page { $page }, and asks again.
cache-note-removes-oldest = The cache of { $node } is full. To keep page { $for } it removes page { $page }, which was stored first.
cache-note-removes-unused = The cache of { $node } is full. To keep page { $for } it removes page { $page }, which was used least recently.
cache-note-expires = The time to live of page { $page } has expired, so { $node } removes its copy.
cache-note-renews = { $node } has used its copy of page { $page }, and restarts its time to live. The rule is broken on purpose.
cache-note-purges = Page { $page } has changed, so { $node } removes its copy.
cache-note-changes = Page { $page } changes. It is now at version { $version }.
cache-note-writes-through = { $node } passes the change of page { $page } to the origin.
cache-note-writes-back = { $node } says that the change of page { $page } is stored. The origin does not have it yet.
cache-note-own-change = { $node } answers with its own change of page { $page }, which the origin has not confirmed yet.
cache-note-lacks-lease = A purge of page { $page } has reached { $node } while it waited for this answer. So its lease is void, and it keeps no copy.

cache-request-read = { $client } asks { $node } for page { $page }.
    .short = page { $page }?
cache-request-write = { $client } changes page { $page } at { $node }.
    .short = write page { $page }

cache-answer-page = the page
    .short = got it
cache-answer-written = stored

cache-property-never-too-old = Never older than its time to live
cache-property-never-too-old-says = If a client gets a page from a cache, that version was still the current one less than one time to live ago.
cache-property-changes-survive = Changes are not lost
cache-property-changes-survive-says = If a client is told that a change is stored, the origin has it, or will get it. With write back, a crash of the edge breaks this. The origin keeps a change only as long as its disk survives.
cache-property-answered-in-time = Answered in time
cache-property-answered-in-time-says = Once all nodes are up and no message is lost, every request is answered.

cache-knob-edges = edges
cache-knob-capacity = how many pages an edge can keep
cache-knob-first_in_first_out = a full cache removes the page that was stored first, not the one that was used least recently
    .premise = { $value ->
        [0] { $capacity } places; the least recently used page goes
       *[other] { $capacity } places; the page stored first is evicted
    }
cache-knob-ttl_ms = time to live: how long an edge may use a copy
    .premise = a copy may be used for { $value }
cache-knob-work_ms = how long the origin needs for a page (0: it answers at once)
cache-knob-coalesce = an edge asks only once if several clients want the same page
    .premise = { $value ->
        [0] no coalescing: the edge treats each miss alone
       *[other] coalescing: the edge remembers what it asked for
    }
cache-knob-purge = the origin tells the edges which pages have changed
cache-knob-retry_ms = how long an edge waits for the origin before it asks again
cache-knob-renew_on_use = the time to live restarts whenever a copy is used
cache-knob-write_back = edges answer before the origin has a change (write back)
cache-knob-ask_once = edges never repeat a request
cache-knob-leases = with purges: an edge does not cache a page that was purged after the edge asked for it (leases)

## The picture

cache-picture-focus = Graph
cache-picture-focus-readers = Edges, origin and readers
cache-picture-focus-copies = One page over time
cache-picture-focus-fetches = Hits, misses and fetches over time
cache-picture-focus-places = What a full cache evicts

cache-picture-edge = { $letter ->
    [none] Edge
   *[other] Edge { $letter }
    }
cache-picture-origin = Origin
cache-picture-client = Reader { $client }
cache-picture-origin-status = { $count ->
    [0] far away
    [one] 1 fetch to do
   *[other] { $count } fetches to do
    }
cache-picture-page = page { $page }
cache-picture-version = version { $value }
cache-picture-cache = cache
cache-picture-is-empty = empty

cache-picture-waits = How long each reader waited
cache-picture-read-of-page = { $outcome ->
    [waits] page { $page }: waits
    [gave-up] page { $page }: gave up
    [miss] page { $page }: miss
    [joins] page { $page }: joins
   *[hit] page { $page }: hit
    }
cache-picture-read-at-edge = { $outcome ->
    [waits] { $edge }: waits
    [gave-up] { $edge }: gave up
    [miss] { $edge }: from { $origin }
    [joins] { $edge }: joins
   *[hit] { $edge }: from its copy
    }
cache-picture-millis = { $count } ms

cache-picture-lifetime = Milliseconds that page { $page } has left at { $edge }
cache-picture-renewed = each hit renews it
cache-picture-by-rule = counted from the fetch
cache-picture-should-expire = should expire

cache-picture-copies = Page { $page }
cache-picture-stale-version = version { $value }, stale
cache-picture-serves = a reader gets version { $version }
cache-picture-expires-after = expires after { $ttl }
cache-picture-deletes = deleted
cache-picture-has-comments = { $value ->
    [1] no comment
    [2] has one comment
   *[other] version { $value }
    }
cache-picture-in-memory = comment { $number } in memory
cache-picture-is-lost = comment { $number } lost

cache-picture-dots-are-readers = Each miss or hit is a reader who wants a page
cache-picture-queue = queue
cache-picture-waiting = waiting
cache-picture-has-copy = has a copy
cache-picture-expires = expires
cache-picture-fetch = fetch { $number }
cache-picture-never-again = waits for page { $page }, and does not ask again
cache-picture-hits = { $count ->
    [one] hit: no wait
   *[other] { $count } hits: no wait
    }
cache-picture-open-misses = { $count ->
    [one] miss
   *[other] { $count } misses
    }
cache-picture-slow-misses = { $count ->
    [one] miss: { $millis } ms
   *[other] { $count } misses: up to { $millis } ms
    }
cache-picture-joined-reads = { $count ->
    [one] 1 more waits for it
   *[other] { $count } more wait for it
    }
cache-picture-readers-wait = { $count } readers wait

cache-picture-two-caches = The same requests in two caches
cache-picture-places = { $count ->
    [one] 1 place
   *[other] { $count } places
    }
cache-picture-misses = { $count ->
    [one] 1 miss
   *[other] { $count } misses
    }
cache-picture-asked-for = the pages that were asked for, in order
cache-picture-hit = hit
cache-picture-miss = miss
cache-picture-evicts = evicts { $page }
cache-picture-to-come = to come

# The graph
cache-picture-has-quorum = the origin can answer
cache-picture-lacks-quorum = no origin: cached pages only
cache-picture-had-hit = hit: no wait
cache-picture-had-miss = { $millis ->
    [none] miss
   *[other] miss: took { $millis } ms
}
cache-picture-has-expired = page { $page } expired
cache-picture-was-purged = page { $page } purged
cache-picture-has-evicted = page { $page } evicted
cache-picture-is-outdated = out of date
cache-picture-has-unsaved = unsaved change
cache-picture-misses-wait = { $count ->
    [one] miss: reader waits
   *[other] { $count } readers wait
}
cache-picture-has-no-reader = no reader yet
cache-picture-expires-in = expires in
cache-picture-needs-page = waits for page { $page }
cache-picture-seconds = { $count } s
