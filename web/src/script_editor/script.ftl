# The editor of scripts.

page-script-title = Your script
page-script-text = The text of the script
page-script-hint = Use the tools above the picture to add a line. Ctrl-Space suggests words.
page-script-manual = How to write a script
page-script-save = Save as text
page-script-own = Back to “{ $title }”
page-script-unsaved = The browser does not keep this script. Save it as text before you leave.
page-script-held = Faultline crashed while this script was open, so it has not been played. You can edit it first.
page-script-play-held = Play it

page-script-examples = Examples
page-script-new = New script
page-script-delete = Delete this script
page-script-drafts = Your scripts
page-script-protocols = One for each protocol
page-script-replaced = Another script is open now.
page-script-undo = Undo

page-script-line-holds = Line { $line } holds.
page-script-line-warning = Line { $line } has a warning.
page-script-line-fails = A check fails in line { $line }.
page-script-line-error = Line { $line } cannot be played.
page-script-show-line = Go there

page-script-timeout = Time out
page-script-timeout-hint = Click a node to make its timer run out.
page-script-added = Added the line: { $text }
page-script-cannot-say = A script has no line for this action.
page-script-no-timer = No timer is running at this node.
page-script-fix-first = Correct line { $line } first.
page-script-answer-first = Answer the question to play on, or press Next.

page-script-no-caption = Start a line with > to write a caption. It appears here.
page-script-add-caption = Add caption
page-script-new-caption = Say what happens here.
page-script-rename = Rename
page-script-name-of = A new name for { $node }
page-script-lacks = Not everything could be written down.
