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
page-playground-needs-request = Now send a request to see what has changed.
page-playground-replayed = The run was replayed from its start, with “{ $name }” changed from { $before } to { $after }.
