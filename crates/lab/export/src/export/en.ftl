## Handouts, films and saved pictures

export-step = Step { $step }.
export-step-picture = Step { $step }: { $sentence }
export-step-of = Step { $step } of { $steps }
export-steps-back = Back
export-steps-next = Next
export-steps-position = { $step } of { $count }
export-steps-unavailable = The simulator could not be loaded.
export-your-turn = Your turn.
export-interventions = { $count ->
    [one] You have one intervention.
   *[other] You have { $count } interventions.
}
export-hint = Hint:
export-answers = Answers
export-for-teacher = For the teacher
export-new-run = A new run begins.
export-answer-is = { $question } The answer is “{ $answer }”. { $because }
export-heading = { $title }, at { $seconds } s
export-heading-step = { $title }, in the order of events, at step { $step }
export-sample = Cells: a sample of { $count } nodes
