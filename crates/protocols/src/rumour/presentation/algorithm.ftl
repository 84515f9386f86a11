# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

rumour-line-on-request = **when** a client tells me the rumour:
rumour-line-begin = **if** it is new to me: save it, and start spreading it
rumour-line-known = **else** answer that I know it

rumour-line-on-round = **in every round**, pick partners at random:
rumour-line-push = **if** I am spreading and push is on: send them the rumour
rumour-line-pull = **else if** pull is on: ask them for news

rumour-line-on-pull = **when** a partner asks for news:
rumour-line-tell = **if** I am spreading: send it the rumour

rumour-line-on-rumour = **when** the rumour arrives:
rumour-line-hear = **if** it is new to me: save it, and start spreading it
rumour-line-ignore = **else** nothing changes
rumour-line-feedback = **unless** nodes are blind: reply whether it was new

rumour-line-on-feedback = **when** a partner replies while I am spreading:
rumour-line-reset = **if** the rumour was new to it: counter = 0
rumour-line-count = **else** counter = counter + 1

rumour-line-on-count = **when** my counter rises (if nodes are blind, it rises in every round of spreading):
rumour-line-lose-interest = decide whether to stop spreading:
rumour-line-by-coin = **if** nodes toss a coin: stop with probability 1/k
rumour-line-by-counter = **else** stop once the counter reaches k

rumour-line-on-restart = **when** I restart:
rumour-line-recover = **if** the rumour is on my disk: know it, but do not spread it

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

rumour-did-begins = starts spreading
rumour-did-knows-already = already knows it
rumour-did-tells = tells { $to }
    .here = { $to } has asked
rumour-did-hears = hears the rumour
    .here = heard from { $from }
rumour-did-knew = already knows it
    .here = heard again from { $from }
rumour-did-counts-anew = resets its counter
    .here = it was new to { $partner }
rumour-did-was-useless = counts { $count }
    .here = { $partner } knew it, so counter = { $count }
rumour-did-goes-on = keeps spreading
    .here = goes on with counter = { $count }
rumour-did-coin-says-stop = stops spreading
    .here = k = { $k }
rumour-did-loses-interest = stops spreading
    .here = counter = { $count }
rumour-did-has-spread-enough = stops spreading
    .here = counter = { $count }
rumour-did-finds-it = restarts with the rumour
rumour-did-forgets = forgets the rumour
rumour-did-resizes = now knows { $sites } nodes
