# The lines of the pseudocode in `algorithm.toml`. Keywords are between two asterisks.

crdt-line-on-request = **when** a client makes a change, give it a timestamp, apply it to my copy, and answer at once:
crdt-line-count = counter: add to my own total of increments or of decrements; register: keep the later write
crdt-line-set = set: an addition gets a unique tag; a removal marks only the tags that I have seen
crdt-line-type = text: attach a new character to the one before it; hide an erased character, but keep it

crdt-line-spread = **after** a change of mine, or when a replica lacks updates that I have:
crdt-line-send-state = **if** we replicate by state: send my whole copy
crdt-line-send-update = **else** send each update, with the version vector that it depends on

crdt-line-on-state = **when** a copy arrives with updates that I have not seen:
crdt-line-merge = merge it with mine:
crdt-line-join = keep each replica's higher totals, the register's later write, and all tags and characters
crdt-line-keep-removals = whatever either copy marks as removed stays removed

crdt-line-on-update = **when** an update arrives:
crdt-line-once = **if** I have applied it before: ignore it
crdt-line-hold = **else if** I lack an update that it depends on: hold it back
crdt-line-apply = **else** apply it, and then the held updates that have become ready

crdt-line-on-compare = **at regular intervals**:
crdt-line-compare = send my version vector to the next replica in turn, which checks what I lack

## What a node did, as a label in the sequence diagram. `.here` has the values for its line.

crdt-did-replaces = replaces its own copy
    .here = overwrites mine with the copy from { $from }
crdt-did-keeps-own = ignores the copy
    .here = does not merge the copy from { $from }
crdt-did-merges = merges the copy
    .here = from { $from }; new updates: { $news }
crdt-did-forgets-removal = forgets a removal
crdt-did-applies-again = applies { $change } again
crdt-did-comes-early = holds back { $change }
    .here = { $change }, from { $by }
crdt-did-applies-early = applies { $change } too early
crdt-did-applies = applies { $change }
    .here = { $change }, from { $by }
crdt-did-takes-new-name = takes a new name for its updates
