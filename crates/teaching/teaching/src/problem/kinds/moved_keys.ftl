problem-moved-keys-title = Which keys move
problem-moved-keys-summary = Work out which keys move under consistent hashing when servers join and leave.
problem-moved-keys-hint = { $part ->
    [1] Put the servers and the keys in order around the ring. Going clockwise, which keys now meet
        the new server first? Remember that the ring continues from 999 to 0.
    [2] Work out which keys the leaving server holds after the new server has joined. Does any other
        key have a reason to move?
   *[other] Start at the position of the leaving server, and look for an owner as a key would. The
        new server is already part of the ring.
}
problem-moved-keys-statement =
    A store uses consistent hashing on a ring with the positions 0 to 999.
    Each key is kept on one server: the first one at or after the key’s position, going clockwise
    towards higher positions and from 999 back to 0.

    First *{ $joins }* joins at position { $position }. After that, *{ $leaves }* leaves.
problem-moved-keys-question =
    Which of the eight keys move at each change, and which server takes over from { $leaves }?
problem-moved-keys-on-join = Keys that move when { $joins } joins
problem-moved-keys-on-leave = Keys that move when { $leaves } leaves
problem-moved-keys-heir = Server that takes over from { $leaves }
problem-moved-keys-servers = The servers at first
problem-moved-keys-keys = Eight of the keys
problem-moved-keys-position = Position
problem-moved-keys-server = Server { $letter }
problem-moved-keys-key = Key { $key }
problem-moved-keys-rule =
    The picture shows all twenty keys of the store in their order on the ring. { $joins } is not in
    use yet. Each key belongs to the next server clockwise. For example, key { $key } at position
    { $position } belongs to { $owner } at { $end }.
    .words = Key { $key } is stored here
problem-moved-keys-joins =
    When { $to } joins, it takes over the arc that runs clockwise from { $previous } at { $start } to its
    own position, { $end }.
    { $count ->
        [one] Of those in the table, only key { $keys } lies there, and it moves from { $from }.
       *[other] Of those in the table, keys { $keys } lie there, and they move from { $from }.
    }
    .words = Only { $from } gives up keys
problem-moved-keys-leaves =
    When { $from } leaves, its arc from { $start } to { $end } goes to the next server clockwise, { $to }.
    { $count ->
        [one] Of those in the table, only key { $keys } moves.
       *[other] Of those in the table, keys { $keys } move.
    }
    .words = Only { $to } gains keys
