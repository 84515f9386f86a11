# The report on what a class got wrong.
page-report = What the class got wrong
page-report-about = The hardest parts come first. Open one to see the most common mistakes, and press a name to see that student’s work.
page-report-filter = Show the mistakes of
page-report-class = the whole class
page-report-all = Show all { $count } parts
page-report-fewer = Show only the hardest parts
page-report-part = { $kind ->
    [question] Item { $item }, question { $number } of “{ $title }”
    [task] Item { $item }, task { $number } of “{ $title }”
    [run] Item { $item }, run { $number } of “{ $title }”
    [hidden-run] Item { $item }, hidden run { $number } of “{ $title }”
    [goal] Item { $item }, a goal in a playground
    [exercise] Item { $item }, a programming exercise
   *[problem] Item { $item }, a problem with a variant for each student
}
page-report-counts = { $right } right, { $wrong } wrong, { $missing } missing
page-report-answer = { $count ->
    [one] 1 student answered “{ $text }” instead of “{ $expected }”.
   *[other] { $count } students answered “{ $text }” instead of “{ $expected }”.
}
page-report-fails = { $count ->
    [one] 1 solution fails: { $text }
   *[other] { $count } solutions fail: { $text }
}
page-report-missing = { $missing ->
    [one] 1 student did not finish this, or handed in work that does not count.
   *[other] { $missing } students did not finish this, or handed in work that does not count.
}
page-report-all-right = Everyone got this right.
page-report-work = The work of { $name } ({ $file })
page-report-run-title = { $name }: { $title }
page-report-open = Open the failing run
page-report-play = Play the worked solution
page-report-save = Save the run
page-report-new-tab = It opens in a new tab, which leaves your own programs and progress untouched.
page-report-empty-tab = Open a separate tab
page-report-too-long = This run is too long for a link. Save it, open a separate tab, and drop the file there.
page-report-no-run = This cannot be opened: { $reason }.
