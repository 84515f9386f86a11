# The texts of the playground.

blockchain-says-rule = Miners race to extend the chain, and chance decides who wins. When all of them run, they find a block about every { $interval }.
    .concept = blockchain
blockchain-says-unmined = { $node } has announced the payment of coin { $coin } to { $receiver }. It is not on this miner’s chain yet, and counts only once a block includes it.
    .concept = blockchain
    .short = Waiting for a block
blockchain-says-confirming = On the chain of { $node }, the payment of coin { $coin } to { $receiver } has { $count } of { $needed } confirmations. Each block on top makes it harder to undo.
    .concept = blockchain
    .short = { $count } of { $needed } confirmations
blockchain-says-confirmed = The payment of coin { $coin } to { $receiver } reached { $count ->
        [one] one confirmation
       *[other] { $count } confirmations
    }, so { $node } told the customer that it is final. Only a longer chain without it could undo it.
    .concept = blockchain
    .short = Coin { $coin } is confirmed
blockchain-says-conflict = { $node } was asked to send coin { $coin } to { $receiver }, but its chain already has another payment with that coin. A valid chain can contain only one of them.
    .concept = blockchain
    .short = Coin { $coin } is already spent
blockchain-says-refused = { $node } refused to spend coin { $coin } again, because another payment with that coin was already confirmed on its chain.
    .concept = blockchain
    .short = Double spend refused
blockchain-says-reversed = { $node } had confirmed the payment of coin { $coin } to { $receiver }, but then switched to a longer chain without it, which undid the payment.
    .concept = blockchain
    .short = A payment was undone
blockchain-says-fewer-miners = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
       *[paused] paused
    }. No miner is in charge, so the { $count ->
        [one] remaining miner carries
       *[other] { $count } remaining miners carry
    } on, but with less computing power, blocks come more slowly on average.
    .concept = decentralisation
    .short = The chain grows without it
blockchain-says-split = { $nodes } { $nodes ->
        [one] is
       *[other] are
    } { $fault ->
        [down] down
        [paused] paused
        [one-way] cut off from { $peer } in one direction
       *[cut] cut off from { $peer }
    }. Mining needs no majority, so both sides keep adding blocks, and their chains can grow apart.
    .concept = partition
    .short = Keeps mining anyway
blockchain-says-fork = The chain has forked: { $node } and { $other } are on different branches. Only the blocks of one branch can count in the end.
    .concept = blockchain
    .short = On another branch
blockchain-says-switched = { $node } learned of a longer chain and switched to it, abandoning { $abandoned ->
        [one] one block
       *[other] { $abandoned } blocks
    } of its old branch.
    .concept = blockchain
    .short = Switched to the longer chain
blockchain-says-stubborn = { $node } heard of a longer chain but stayed on its own, because the longest-chain rule is switched off.
    .concept = blockchain
blockchain-says-secret = { $node } is mining a secret chain in which it keeps coin { $coin }. With { $share } % of the computing power, it hopes to overtake the public chain after the shop has accepted the payment.
    .concept = security
    .short = Mining a secret chain
blockchain-says-published = The secret chain of { $node } was longer than the public one, so it published it to replace the payment to the shop.
    .concept = security
    .short = Published its secret chain
blockchain-says-attack-failed = { $node } gave up its secret chain, because the honest miners were { $behind } blocks ahead.
    .concept = security
    .short = The attack failed
blockchain-says-two-histories = Two different blocks were both treated as final at height { $place }, because each of two rival branches grew long enough to confirm its own.
    .concept = blockchain
blockchain-says-spent-twice = Coin { $place } was spent twice on one chain, because miners do not check whether a coin is already spent.
    .concept = blockchain
blockchain-says-restarted = { $node } restarted with the blocks on its disk, and asked the other miners for their latest block in order to catch up.
    .concept = crash-recovery
    .short = Mining again
blockchain-says-reconnected = All miners can reach each other again. A miner finds out about any blocks that it missed when the next one on that branch is announced.
    .concept = eventual-consistency

blockchain-control-confirmations = Confirmations needed
blockchain-control-block_ms = Average time between blocks
blockchain-control-attack = One miner is an attacker
blockchain-control-attacker_percent = Attacker’s computing power (%)

blockchain-button-pay = Pay with coin { $coin }
blockchain-button-spend-again = Spend coin { $coin } again
blockchain-button-mine = Let { $node } find a block

blockchain-goal-refuse = Try to spend a coin twice, and get refused
    .hint = Spend a coin again after its payment is in a block.
    .shows = The chain puts all payments in one order, and only the first use of a coin counts.
blockchain-goal-orphan = Make a miner abandon a block
    .hint = Cut off a miner, wait until both sides have found blocks, and heal the network.
    .shows = The longest chain wins, and the work on the other branch is wasted.
blockchain-goal-reverse = Undo a confirmed payment
    .hint = Add an attacker with 70 % of the computing power, and pay the shop.
    .shows = Confirmations protect a payment only while honest miners do most of the work.
