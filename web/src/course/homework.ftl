# The texts of graded homework, problems in courses, student ids and rosters.

page-graded-about =
    This homework is graded. Your first answer to each question counts, and you will see your score
    when your teacher releases the solutions. When you have finished, save your receipt and hand it in.
page-graded-released =
    Your teacher has released the solutions. Open an item to see the right answer and why it is right.
page-graded-recorded = Your first answer has been recorded.
page-graded-answered = You have already answered “{ $answer }”. Only that first answer counts.
page-graded-first-counts = In graded homework, only your first answer counts.
page-graded-other-question =
    This question is not part of your homework, so your answer is not graded.
page-graded-withheld = This is not available while graded homework is open.
page-graded-still-open = Answers stay hidden while this homework is open.
page-graded-only-teacher =
    Only the teacher can share or grade this homework. If you are the teacher, drop the course file on
    this page first. To continue from your own receipt, use “Open progress…”.
page-graded-tools-hidden = Students who open your link do not see these tools.
page-graded-forget = Start again, but keep my first answers
page-graded-choice = Graded homework: hide feedback and scores until I release the solutions
page-graded-solutions = After the deadline
page-graded-solutions-link = Link that releases the solutions
page-graded-solutions-page = Web page with the solutions
page-graded-solutions-title = { $title } (solutions)
page-graded-solutions-about =
    Keep this link to yourself until all receipts are in. It shows students their score and the
    solutions to their own problems.
page-graded-file-toml-about =
    Keep this file for grading, and do not give it to students: it unlocks the teacher’s tools.
page-graded-file-html-about = One HTML file for your students, which opens without a network.
page-graded-file-scorm-about =
    A zip file for a learning platform that takes SCORM 1.2. The platform only learns who has finished,
    so collect the receipts for the points.

page-course-problem = { $protocol } · Problem
page-course-problem-once = You can answer only once.
page-course-problem-first = Only your first answer counts towards your score.
page-course-problem-play = Play the worked solution
page-course-problem-kinds = Problems with a variant for each student
page-course-problem-about = You can add the same kind of problem more than once.

page-id = Your student ID
page-id-about =
    Your problems are generated from your ID. Please check it carefully, because answers for another ID
    earn no points.
page-id-about-change =
    Another ID gives you different problems, and in graded homework you answer every question again.
    Your answers so far are kept in case you change back.
page-id-about-solutions = Enter the ID that you used for the homework. It is at the top of your receipt.
page-id-missing = Please enter your ID first.
page-id-confirm = Use this ID
page-id-cancel = Cancel
page-id-shown = Your student ID is { $id }.
page-id-change = Correct my ID
page-id-receipt = This receipt is for the student ID { $id }. Check that this is yours.
page-id-hint = Which ID should students enter?
page-id-hint-example = For example: Enter the number on your student card.
page-id-in-table = ID { $id }

page-roster = Roster
page-roster-about =
    Add your list of students as a CSV file, to check who handed in each receipt and to save the scores
    for your learning platform.
page-roster-import = Save for your platform
page-roster-left-out =
    The file for your platform leaves out these receipts. Enter their scores yourself.
page-roster-mismatch = This roster cannot be used: { $reason }.
page-roster-no-import = The scores cannot be saved for your platform: { $reason }.
page-grades-other-course =
    This course file was not used, because a student may have handed it in. If it is yours, drop it on
    the course’s overview, and then add the receipts.
page-grades-own-file-first =
    A course file among the receipts may be a student’s. Drop your own file first, and then the receipts.
page-roster-choose = Choose a roster…
page-roster-remove = Remove the roster
page-roster-refused = “{ $file }” cannot be used as the roster: { $reason }
page-roster-size = { $count ->
    [one] IDs are checked against a roster of 1 student.
   *[other] IDs are checked against a roster of { $count } students.
}
page-roster-missing = { $count ->
    [one] 1 student has not handed in a receipt
   *[other] { $count } students have not handed in a receipt
}
page-roster-flagged = { $count ->
    [one] 1 receipt is flagged. Its notes say why.
   *[other] { $count } receipts are flagged. Their notes say why.
}
page-grades-choose-folder = Choose a folder…
page-graded-without-hidden =
    The score on this page leaves out the hidden runs of your program. Only your teacher can grade those.
