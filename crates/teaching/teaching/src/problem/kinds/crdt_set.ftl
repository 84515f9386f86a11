problem-crdt-set-title = Merging a replicated set
problem-crdt-set-summary = Work out what an observed-remove set contains after concurrent additions and removals.
problem-crdt-set-hint =
    Give each addition its own tag. For each removal, note which tags its replica had seen by then.
    Then work out which additions and removals have reached the replica, directly or through
    another.
problem-crdt-set-statement =
    Three replicas keep a shopping list as a state-based observed-remove set (OR-Set).
    They start in the same state, with { $initial } on the list.
    Every addition counts as a new one, even if the item is already there.
    When a replica sends its state, the receiver merges it at once, and the sender learns nothing.
    No other messages arrive.
problem-crdt-set-question = Which items does each replica have at the end?
problem-crdt-set-rule =
    Every addition gets a unique tag, and a removal cancels only the tags that its replica has seen.
    A merge keeps all tags and all removals from both sides.
    An item is in the set as long as one of its tags has not been removed.
    .words = One column for each tag
problem-crdt-set-merge =
    In event { $number }, { $at } has { $own } and receives { $received } from { $from }, which gives
    { $merged }.
    .words = { $at } now has { $merged }
problem-crdt-set-stays =
    { $remover } knows of a removal of { $item }, but { $keeper } has a tag that this removal did not
    cover, so the addition wins.
problem-crdt-set-goes =
    Every tag that { $keeper } has for { $item } is marked as removed at { $remover }, so that item is gone.
problem-crdt-set-result = In the end A, B and C have { $sets }.
    .words = The final states
