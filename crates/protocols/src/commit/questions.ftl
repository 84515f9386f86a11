commit-question-two-phase = In two-phase commit, can one node commit while another aborts?
    .scope = A coordinator runs one transaction with { $participants } participants, all of which are able to vote yes.
    .task = Make one node commit the transaction and another abort it.
commit-question-three-phase = In three-phase commit, can slow messages make one node commit while another aborts?
    .scope = A coordinator runs one transaction with { $participants } participants, all of which are able to vote yes. A timer may run out while a message is still on its way, which three-phase commit assumes never happens.
    .task = Make one node commit the transaction and another abort it.

commit-bound-participants = Participants

commit-rule-give_up = A participant that has voted yes waits for the outcome, however long that takes.
commit-rule-vote_unsaved = A participant writes its vote to disk before it sends it.
