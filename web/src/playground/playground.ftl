# The playground. Its sentences, controls, buttons and goals come from the protocol.

page-playground-going-on = What is going on
page-playground-buttons = Make something happen
page-playground-goals = Things to try
page-playground-reached = { $done } of { $count } done
page-playground-done = Done
page-playground-open = Not done yet
page-playground-again = Start again
page-playground-search = Can this break?
page-playground-details = All settings and details
