## Answers

problem-yes = Yes
problem-no = No
problem-none = none
problem-list = { $first } and { $last }
problem-labelled-answer = { $label }: { $answer }
problem-answer-to-question = { $label } { $answer }
problem-solution-title = Worked solution: { $kind }
problem-hint = { $shape ->
    [number] A whole number.
    [vector] { $count } numbers, separated by commas or spaces.
    [numbers] The numbers in order, or “none”.
    [set] All that apply, or “none”.
    [order] In order, from first to last.
   *[choice] Choose one.
}

## Where a wrong answer goes wrong

problem-mistake-at = The first mistake is at position { $position } of your answer.
problem-mistake-extra = At least one of those that you named does not belong.
problem-mistake-missing = Your answer leaves something out.
problem-mistake-in = Look at “{ $label }” again. { $mistake }

## Reading what was typed

# These are lists in lower case, separated by commas.
problem-words-for-none = none, nothing, nobody, no one, empty, empty set, none of them, nil
problem-joining-words = and, then
problem-words-for-no = no, neither, not any, there are none
problem-words-for-all = all, every, each, everyone, everything
problem-words-for-except = except, but
problem-words-for-only = only, just
problem-words-for-items = server, servers, node, nodes, event, events, message, messages, key, keys, value, values, transfer, transfers, item, items, element, elements, entry, entries
# Words that add nothing to “all” or “none”, as in “all of them”.
problem-filler-words = of, the, them, these, above, for
# The numbers from 0 upwards.
problem-number-words = zero, one, two, three, four, five, six, seven, eight, nine, ten
problem-empty = { $shape ->
    [choice] Choose an answer first.
    [set] Enter an answer first. If nothing applies, enter “none”.
   *[other] Enter an answer first.
}
problem-too-long = An answer can have at most { $max } characters.
problem-not-a-number = “{ $word }” is not a whole number.
problem-one-number = Enter just one number.
problem-one-choice = Choose just one answer.
problem-wrong-count = This needs { $count } numbers, but you entered { $found }.
problem-repeated = { $item } appears twice. Name it only once.
problem-left-out = The order has to be complete, but you left out { $items }.
problem-wrong-start = Begin your answer with { $item }.
problem-run-together = Each number here has one digit. Separate those in “{ $word }” with commas or spaces.
problem-backward-arrow = Write the order from first to last, with commas or arrows to the right.
problem-unknown-item = “{ $word }” is not one of these: { $known }.

## Exam sheets

problem-exam-untitled = Exam
problem-exam-version = Version { $number }
problem-exam-name = Name
problem-exam-id = Student ID
problem-exam-problem = { $number }. { $title }
problem-exam-key-heading = Answer key: { $title }
problem-exam-recipe =
    To make these sheets again, use the code { $code } and these problems in this order: { $kinds }.
    Anyone who has the code can also make this key.
problem-exam-problem-count = An exam needs between 1 and { $max } problems.
problem-exam-version-count = An exam needs between 1 and { $max } versions.
problem-exam-no-code = An exam needs a code, which decides its variants.
problem-exam-too-long = The title and the code can each have at most { $max } characters.
