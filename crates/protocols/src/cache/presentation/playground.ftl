# The texts of the playground.

cache-says-rule = An edge caches each page with a time to live of { $ttl }. { $purge ->
        [0] The origin does not tell the edges when a page changes.
       *[other] When a page changes, the origin tells the edges to purge it.
    }
    .concept = caching
cache-says-miss = { $node } had no copy of page { $page }, so it had to ask the origin. Such a cache miss costs the reader an extra round trip.
    .concept = caching
    .short = Miss: it asked the origin
cache-says-hit = { $node } answered at once with version { $version } of page { $page } from its cache, without asking the origin.
    .concept = caching
    .short = Hit: answered at once
cache-says-fresh = { $node } has the current version of page { $page } and can serve it by itself until its time to live of { $ttl } runs out{ $purge ->
        [0] .
       *[other] , or until the origin purges it.
    }
    .concept = content-delivery
cache-says-stale = { $node } still serves version { $version } of page { $page }, although the origin has version { $current }. { $purge ->
        [0] Nobody tells it about changes, so it trusts its copy until that expires.
       *[other] No purge has removed this copy, so the edge still trusts it.
    }
    .concept = caching
    .short = The origin has version { $current }
cache-says-stuck = A reader is waiting at { $node }, which had no copy of page { $page } and has no contact with the origin.
    .concept = partial-failure
    .short = A miss has to wait
cache-says-joined = { $node } had already asked the origin for page { $page }, so it let another reader share that request.
    .concept = caching
cache-says-asked-again = { $node } did not get page { $page } in time, so it asked the origin again.
    .concept = retry
cache-says-expired = The time to live of { $ttl } ran out, so { $node } dropped its copy of page { $page }. It has to ask the origin for a new one.
    .concept = caching
    .short = The copy expired
cache-says-purged = Page { $page } changed, so the origin sent a purge and { $node } dropped its copy. It has to fetch the page before serving it again.
    .concept = caching
    .short = Old copy purged
cache-says-changed = Page { $page } was changed to version { $version } at { $node }. An edge gets the new version when it next fetches the page.
    .concept = caching
    .short = Changed to version { $version }
cache-says-wrote-back = { $node } confirmed a change to page { $page } before sending it to the origin. That is fast, but a crash can lose the change.
    .concept = caching
cache-says-evicted = The cache of { $node } was full, so it evicted page { $page } to make space for page { $for }.
    .concept = caching
cache-says-origin-stopped = { $nodes } is { $fault ->
        [down] down
       *[paused] paused
    }. Edges can still serve the pages that they have cached, but once a copy expires, they cannot fetch a new one.
    .concept = content-delivery
    .short = Only cached pages work
cache-says-edge-stopped = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
       *[paused] paused
    }, so readers get no answer there{ $fault ->
        [down] , and the cache in memory is lost
       *[paused] , even for cached pages
    }. No other node depends on an edge.
    .concept = partial-failure
    .short = Its readers get no answer
cache-says-edge-cut-off = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }. Readers there still get any cached page until it expires, but every cache miss has to wait.
    .concept = partition
    .short = Only cached pages work
cache-says-change-lost = { $node } confirmed a change and then crashed before the origin had stored it. With write-back, the edge kept it only in memory.
    .concept = caching
cache-says-too-old = { $node } served a version of page { $place } that should have expired, because every hit restarted its time to live.
    .concept = caching
cache-says-origin-restarted = { $node } has restarted with the pages on its disk, so it can answer cache misses again.
    .concept = crash-recovery
    .short = Answering misses again
cache-says-edge-restarted = { $node } restarted with an empty cache, so the first read of each page has to go to the origin.
    .concept = caching
    .short = Restarted with an empty cache
cache-says-reconnected = All edges can reach the origin again, so they can fetch the pages that they lack. A purge that was lost is not repeated.
    .concept = partition

cache-control-ttl_ms = Time to live
cache-control-purge = Purge changed pages
cache-control-edges = Edges

cache-button-read = Read at { $node }
cache-button-read-other = Read at { $node }
cache-button-change = Change page { $page }

cache-goal-stale-read = Read an outdated page
    .hint = Read the page, change it, and read it again at the same edge.
    .shows = A cache is fast because it does not ask the origin, and for the same reason it can be out of date.
cache-goal-purge = Get rid of an old copy before it expires
    .hint = Switch on purges, then change a page that is cached.
    .shows = A purge is quick, but it can be lost, so the time to live is still the only guarantee.
cache-goal-without-origin = Read a page without any contact with the origin
    .hint = Crash the origin while an edge has a copy, then read there.
    .shows = A cache hides an outage, but only until its copies expire.
