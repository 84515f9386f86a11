problem-commit-timeout-title = A timeout in two-phase commit
problem-commit-timeout-summary = Decide whether each participant can commit, can abort or has to wait.
problem-commit-timeout-hint =
    Look only at the participants that this one can reach. Does any of them know the decision, or
    know that the coordinator cannot have received six yes votes? If not, which decisions are still
    possible?
problem-commit-timeout-statement =
    Six participants run two-phase commit. The coordinator crashes and stays down, and at the same
    moment the network splits. No messages are still in flight.

    A participant that times out uses the cooperative termination protocol: it asks every participant
    that it can reach, and commits or aborts whenever their replies make that safe.
    It knows nothing about the others. A participant that has not voted yet will no longer vote yes.
problem-commit-timeout-question = { $uncertain } time out. What does each of them do while the failures last?
problem-commit-timeout-caption = The participants when the coordinator crashes
problem-commit-timeout-so-far = So far
problem-commit-timeout-reaches = Can reach
problem-commit-timeout-state = { $state ->
    [not-asked] has not voted
    [voted-no] voted no
    [got-commit] voted yes, received Commit
    [got-abort] voted yes, received Abort
   *[uncertain] voted yes, received no decision
}
problem-commit-timeout-outcome = { $outcome ->
    [committed] Commit
    [aborted] Abort
   *[blocked] Wait
}
problem-commit-timeout-rule =
    { $uncertain } have voted yes and have heard no decision. None of them may decide alone, because
    for all they know, the coordinator could have decided either way.
    So each of them asks the participants on its side of the partition.
    .words = Voted yes, and uncertain
problem-commit-timeout-asks = { $state ->
    [not-asked] { $asking } can reach { $source }, which has not voted. The coordinator cannot have
        committed without that vote, so { $source } aborts, and { $asking } can abort too.
    [voted-no] { $asking } can reach { $source }, which voted no. That rules out a commit, so
        { $asking } can abort.
    [got-commit] { $asking } can learn from { $source } that the decision was Commit, and can commit too.
    [got-abort] { $asking } can learn from { $source } that the decision was Abort, and can abort too.
   *[uncertain] { $asking } can reach only each other, and none of them knows the decision.
        A participant out of their reach may have committed or aborted, so they have to wait.
}
    .words = { $state ->
        [uncertain] Blocked: nobody here knows
        [got-commit] It is safe to commit
       *[other] It is safe to abort
    }
