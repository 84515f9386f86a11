# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

blockchain-line-on-request = **when** a client makes a payment:
blockchain-line-spread = send it to all miners, who keep it for their next block
blockchain-line-confirm = **once** it is deep enough in my chain: tell the client that it is confirmed

blockchain-line-on-solved = **when** I solve the proof-of-work puzzle:
blockchain-line-select = take the waiting payments, but none that would spend a coin twice
blockchain-line-mine = add a block with them to my chain, send it to all, and mine on top of it

blockchain-line-on-block = **when** a block arrives:
blockchain-line-fetch = **if** I lack its parent: keep it, and fetch the earlier blocks from the sender
blockchain-line-keep = **else if** its chain is not longer than my own: save it, but keep my chain
blockchain-line-follow = **else** save it, and mine on top of it
blockchain-line-switch = **if** it is on another branch: abandon the blocks of my old branch
blockchain-line-reverse = a payment that was only in those blocks is no longer confirmed

blockchain-line-on-question = **when** a miner asks me for blocks:
blockchain-line-serve = send it the block that it names and those before it, or else my newest block

blockchain-line-attack = **as an attacker**, when I see a payment to the shop:
blockchain-line-secret = mine a secret chain in which the coin goes back to its owner
blockchain-line-catch-up = **if** the shop's payment is confirmed and I have caught up:
blockchain-line-publish = publish my chain as soon as it is longer
blockchain-line-give-up = **if** I am 10 blocks behind: give up

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

blockchain-did-is-confirmed = confirms a payment
    .here = coin { $coin } to { $receiver }, at depth { $count }
blockchain-did-spends-twice = spends coin { $coin } twice
blockchain-did-finds = finds block { $height }
blockchain-did-lacks-parent = lacks block { $parent }
    .here = the parent of block { $height }
blockchain-did-ignores-block = ignores block { $height }
    .here = block { $parent } is missing
blockchain-did-keeps-chain = keeps its chain
    .here = the block of { $miner } has height { $height }
blockchain-did-reorganizes = switches chains
    .here = to block { $height } of { $miner }; blocks abandoned: { $abandoned }
blockchain-did-ignores-longer-chain = ignores a longer chain
    .here = block { $height } of { $miner }
blockchain-did-is-reversed = reverses a payment
    .here = coin { $coin } to { $receiver }
blockchain-did-attacks = starts an attack
    .here = on coin { $coin }, after block { $height }
blockchain-did-finds-in-secret = finds secret block { $height }
    .here = the public chain has height { $theirs }
blockchain-did-catches-up = catches up
    .here = at height { $height }
blockchain-did-publishes = publishes its chain
blockchain-did-gives-up = gives up
    .here = { $behind } blocks behind
