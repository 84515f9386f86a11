# A run as a figure in a course page.

page-figure-again = Start again
page-figure-open = Open in Faultline
page-figure-click = Click a node to crash it or restart it.
page-present-slower = Slower
page-present-faster = Faster
page-present-exit = Exit
