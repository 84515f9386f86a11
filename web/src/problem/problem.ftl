## A problem

page-problem-check = Check answer
page-problem-submit = Submit answer
page-problem-click = You can also answer by clicking on the picture.
page-problem-scroll = Scroll sideways to see the whole picture.
page-problem-recorded = Your answer has been recorded: { $answer }
page-problem-right = That’s right.
page-problem-wrong = Not quite. Have another look.
page-problem-hint = Hint
page-problem-answer = The answer: { $answer }
page-problem-corrected = Not quite. The right answer: { $answer }
page-problem-part-right = Right
page-problem-part-wrong = Wrong

## Practice

page-practice-code = Or try the programming exercises.
page-practice-introduction = Pick a kind of problem and solve as many as you like. The simulator checks your answer and plays the solution step by step.
page-practice-variant = Practice variant { $number }
page-practice-tally = { $right } of { $count } right on the first try
page-practice-reveal = Show the answer
page-practice-solution = Play the solution
page-practice-ask = Ask about this situation
page-practice-another = Another one
page-practice-next = another problem of this kind
page-practice-back = Back to the problem
page-practice-concepts = Read up on it:

## Exam sheets

page-exam = Exam sheets
page-exam-introduction = Every version has the same kinds of problem, but its own variants. The answer key is a separate document.
page-exam-add = Add a problem
page-exam-problems = On each sheet
page-exam-empty = No problems yet. Add some from the list above; you can add a kind more than once.
page-exam-remove = Remove “{ $title }”
page-exam-output = Print or save
page-exam-title = Title
page-exam-versions = Number of versions
page-exam-code = Code
page-exam-code-about = The same code and problems always give the same exam. The code is printed only on the key.
page-exam-print-sheets = Print the sheets
page-exam-print-key = Print the key
page-exam-save-sheets = Save the sheets
page-exam-save-key = Save the key
page-exam-past = Your exams
page-exam-busy = Preparing the exam…
page-exam-cannot-print = This browser cannot print from here. Save the file and print that instead.
