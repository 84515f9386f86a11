# The playground. Its sentences, controls, buttons and goals come from the protocol.

page-playground-going-on = What is going on
page-playground-journal = What happened
page-playground-repeats = ({ $count } more like this)
page-playground-buttons = Make something happen
page-playground-actions = Actions
page-playground-goals = Try next
page-playground-not-counted = A course counts these goals only in a fresh playground.
page-playground-from = From “{ $title }”
page-playground-fresh = Fresh playground
page-playground-reached = { $done } of { $count } done
page-playground-done = Done
page-playground-open = Not done yet
page-playground-again = Start again
page-playground-reset = Reset
page-playground-reset-settings = Reset the settings and start again
page-playground-needs-request = Or press “{ $button }” to see what has changed.
# The key of the curve that a chart had before a slider was moved: “Before: Fan-out 1”.
page-playground-before = Before: { $name } { $value }

page-gist = What this run shows
page-gist-setting = “{ $name }” is set to { $value }.
page-gist-watch = Watch from the start
page-without = Without this
page-without-replayed = Replayed without “{ $action }”.
page-dropped = The later actions are dropped.
page-dropped-keep = Keep them
page-dropped-replayed = Replayed with the later actions at their times.
