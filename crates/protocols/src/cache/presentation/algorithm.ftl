# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

cache-line-on-read = **when** a client reads a page at an edge:
cache-line-hit = **if** I have a copy that has not expired: answer with it
cache-line-keep-expiry = leave its expiry time as it is
cache-line-join = **else if** I coalesce requests and am already fetching it: wait for that reply
cache-line-fetch = **else** ask the origin, and repeat until it replies

cache-line-on-page = **when** the page arrives, answer the waiting clients and keep a copy:
cache-line-evict = **if** the cache overflows: evict the least recently used page (with FIFO, the oldest)
cache-line-expire = drop the copy when its TTL ends, counted from when I asked
cache-line-purge = drop it sooner if the origin purges it

cache-line-on-write = **when** a client changes a page at an edge:
cache-line-forward = send the change to the origin, and repeat until it confirms
cache-line-confirm = **once** the origin confirms: cache the new version, and answer the client

cache-line-as-origin = **as the origin**:
cache-line-serve = **if** an edge asks for a page: reply with the current version
cache-line-change = **if** a new change arrives: save it as the next version, and confirm
cache-line-announce = **if** purging is on: tell the other edges to drop the page

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

cache-did-hits = has page { $page }
    .here = version { $version }
cache-did-own-change = serves its own change
    .here = the origin has not confirmed page { $page } yet
cache-did-renews = renews page { $page }
cache-did-joins = waits for page { $page }
cache-did-misses = lacks page { $page }
cache-did-asks-again = asks again
    .here = for page { $page }
cache-did-removes-oldest = evicts page { $page }
    .here = to make space for page { $for }
cache-did-removes-unused = evicts page { $page }
    .here = to make space for page { $for }
cache-did-expires = page { $page } expires
cache-did-purges = drops page { $page }
cache-did-writes-through = forwards the change
    .here = page { $page }
cache-did-writes-back = answers at once
    .here = the origin does not have the change to page { $page }
cache-did-changes = changes page { $page }
    .here = version { $version }
cache-did-lacks-lease = keeps no copy: its lease is void
