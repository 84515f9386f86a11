# The panel that answers “Why?”.

page-why-close = Close “Why?”
page-why-how = How it came to this
page-why-nothing = Nothing has happened yet. Play the run, or make something happen.
page-why-diagram = A sequence diagram with lanes for { $nodes }. The list of causes describes it.
page-why-causes = List of causes
page-because = because{" "}
page-before = before that:{" "}
page-why-more = Earlier causes are not shown. Go to the last one and ask “Why?” again.
page-why-rule = The rule that { $node } applied
page-why-rule-ahead = The rule that { $node } will apply
page-why-algorithm = The algorithm
page-why-whole = Whole algorithm
page-why-extension = This step belongs to an extension, which the pseudocode leaves out.
page-why-switch-off = Switch this rule off
page-why-switch-on = Switch this rule on
page-why-restarts = restarts the run
page-why-switch-hint = Without this rule: { $effect }. The run restarts and repeats your actions.
page-why-is-off = Switched off: { $effect }.
page-why-change = Change
page-why-change-line = Change the line “{ $line }”
page-why-change-hint = The run restarts and repeats your actions.
page-why-wordings = Other wordings
page-why-changed = is changed to:
page-why-restore = Restore the original line
page-why-is-safe = Is this change safe?
page-why-replayed = Replayed with the rule as it now reads.
