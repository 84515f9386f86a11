# The texts of the playground.

clocks-says-by-wall = Each server stamps its posts with the time on its own clock, and the chat is sorted by these timestamps. That works only as long as the clocks agree.
    .concept = clocks
clocks-says-by-lamport = The chat is sorted by Lamport timestamps. A server moves its counter past every timestamp that it receives, so a reply gets a higher number than the post that it answers.
    .concept = logical-clock
clocks-says-by-own-counter = With these settings, each server counts only its own events and ignores the timestamps that it receives, so a reply can get a lower number than the post that it answers.
    .concept = logical-clock
clocks-says-by-vector = Each post carries a vector with one counter per server. If each of two vectors is higher somewhere, the posts count as concurrent: neither came after the other.
    .concept = vector-clock
clocks-says-by-hybrid = The chat is sorted by hybrid timestamps. A server uses the latest time that it has seen on any clock, so a slow clock cannot put a reply before the post that it answers.
    .concept = hybrid-clock
clocks-says-slow-clock = { $node }'s clock is the furthest behind, and nothing corrects it, so its posts look older than they are.
    .concept = clocks
clocks-says-slow-clock-is-harmless = { $node }'s wall clock is the furthest behind, but with these timestamps the order of a post and its reply does not depend on that.
    .concept = logical-clock
clocks-says-synchronises = Every { $interval } by its own clock, each other server asks { $node } for the time and tries to correct its wall clock. That limits the error, but clocks can drift apart again in between.
    .concept = clocks
clocks-says-posted = { $node } has posted “{ $text }” and sent it to the other servers with a timestamp, which decides its place in the chat.
    .concept = clocks
clocks-says-follows = { $node } posted “{ $text }” after “{ $other }”, and its timestamp puts it later in the chat, so the order is right.
    .concept = causal-order
clocks-says-follows-despite-clock = { $node }'s “{ $text }” is correctly sorted after “{ $other }”, although its wall clock showed an earlier time. Its logical clock had moved past the timestamp of that post.
    .short = Slow clock, right order
    .concept = logical-clock
clocks-says-conflict = The vectors say that “{ $text }” and “{ $other }” are concurrent, because neither is ahead of the other in every counter. So neither post overrides the other.
    .concept = vector-clock
clocks-says-hidden-conflict = { $node } posted “{ $text }” without knowing of “{ $other }”. The chat still sorts one after the other, because this kind of timestamp cannot show that two posts are concurrent.
    .concept = concurrency
clocks-says-missed = { $nodes } { $nodes ->
        [one] does
       *[other] do
    } not have the post “{ $text }”, and this chat never sends a post again. Timestamps can order messages, but they cannot replace lost ones.
    .short = Lacks “{ $text }”
    .concept = unreliable-network
clocks-says-refused = { $node } refused “{ $text }” from { $author }, because its timestamp was { $ahead } in the future, and the limit is { $limit }.
    .concept = hybrid-clock
clocks-says-down = { $nodes } { $nodes ->
        [one] is down and misses
       *[other] are down and miss
    } any new posts, which are sent only once. The others can still post, because making a timestamp needs no other server.
    .short = Misses any new posts
    .concept = partial-failure
clocks-says-paused = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } paused, so incoming posts have to wait. The others can still post, because making a timestamp needs no other server.
    .short = Incoming posts wait
    .concept = partial-failure
clocks-says-cut-off = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } cut off. Each side can still post and stamp with its own clocks, but new posts do not get across, so the chats can drift apart.
    .short = No new post gets across
    .concept = partition
clocks-says-link-is-cut = Messages from { $node } to { $other } are lost, so { $other } misses any new posts from { $node }.
    .concept = partial-failure
clocks-says-messages-are-lost = The network loses some messages. Posts are sent only once, so the chats can end up different.
    .concept = unreliable-network
clocks-says-restarted = { $node } has restarted, and its chat and logical clocks continue from what is on its disk. Posts that it missed while it was down are not sent again.
    .concept = crash-recovery
clocks-says-resumed = { $node } has resumed. Posts that were waiting for it are put in place by their timestamps, however late they arrive.
    .concept = clocks
clocks-says-healed = The network has healed, so new posts can reach every running server again. Posts that were lost at the cut are not sent again.
    .concept = partition
clocks-says-clock-was-behind = “{ $late }” was written after “{ $early }”, but was sorted before it. Its server's clock was behind, so the later post got the earlier timestamp.
    .concept = clocks
clocks-says-stamp-too-low = “{ $late }” was written after “{ $early }”, but was sorted before it, because its server's logical clock had not moved past the timestamp of that post.
    .concept = logical-clock

clocks-control-order_by = Clock that sorts the chat
clocks-control-sync_ms = Time between clock corrections (0: never)

clocks-button-post = Post “{ $text }” at { $node }
clocks-button-reply = Reply “{ $text }” at { $node }

clocks-goal-answer-first = Make a reply appear before the post that it answers
    .hint = Post at one server, wait until it has arrived, and reply at the server whose clock is behind.
    .shows = Timestamps from different wall clocks do not say reliably which event came first.
clocks-goal-beat-the-clock = Get that reply into the right place without fixing the clock
    .hint = Sort the chat by Lamport or hybrid timestamps, and reply at the slow server.
    .shows = A logical clock follows the messages, so an effect is always stamped later than its cause.
clocks-goal-conflict = Make a server notice that two posts are concurrent
    .hint = Choose vector clocks. Post while a server is cut off, heal the network, and reply at that server.
    .shows = Of these clocks, only vectors show that neither author knew of the other's post.
