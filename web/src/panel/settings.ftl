# The texts of the settings, of many runs, and of the story editor. They are loaded with them.
page-settings-of = Only { $part }
page-settings-protocol = Protocol
page-settings-network = Network
page-settings-select = Select a node or a link in the diagram to set it alone.
page-settings-as-all = Remove these settings
page-settings-group = A group of nodes
page-settings-group-hint = Nodes in one data centre are near each other, and far from all others.
page-settings-group-set = Move them to another data centre
page-settings-others = Clients and chance
page-settings-new-seed = Another seed
page-settings-interventions = What happens, and when
page-settings-remove = Leave out
page-settings-breaks = violates “{ $property }”
page-search-found = This is another run, in which the broken rule does harm. Yours is kept: Settings leads back to it.
page-settings-moved = To make this possible, “{ $name }” is now { $value }.
page-settings-removed = { $count ->
    [one] One intervention has been removed, because it was about servers
   *[other] { $count } interventions have been removed, because they were about servers
} that do not exist any more.
page-settings-back = Back to the run as it was
page-write-about = The story waits at each step until its reader goes on. Go to a moment and add a step there.
page-write-doubt = You have changed the settings since you wrote these steps. Read the story again: what they say may not happen any more.
page-write-kept = This browser keeps what you write. You find it again under Stories.
page-write-at-risk = The browser may delete drafts, for example after a week without a visit. Save a copy with “Share it”.
page-write-copied = This draft was changed in another tab, or was written about another run. Both versions are kept under Stories.
page-write-refused = Not saved: the storage of this browser is switched off or full.
page-write-too-many = Not saved: this browser has { $count } drafts already. Delete one under Stories.
page-write-too-large = Not saved: the story and its run are larger than a megabyte.
page-write-rescue = Keep it as a file or a link
page-write-too-long = A story has at most { $count } steps.
page-write-title = Title
page-write-summary = What it is about, or the question that it answers
page-write-add = Add a step at this moment
page-write-go = Go there
page-write-here = Move to this moment
page-write-remove = Remove
page-write-text = What there is to say
page-write-question = Ask a question
page-write-no-question = Remove the question
page-write-exercise = Set a task
page-write-no-exercise = Remove the task
page-write-asks = Question about what happens next
page-write-asked = Question
page-write-answer = Answer
page-write-add-answer = Add another answer
page-write-remove-answer = Remove answer { $number }
page-write-marks = An empty line begins a paragraph. Write *emphasis* between asterisks and `code` between backticks.
page-write-yes = Yes
page-write-no = No
page-write-if = is right if
page-write-decide = The run decides which answer is right. Play on until it is known, and then choose below the right answer what decides it.
page-write-if-no-other = no other answer is right
page-write-if-as-now = this run has shown it by now
page-write-if-never = never: it is a wrong answer
page-write-if-run = The whole run
page-write-if-at = { $fact }, at { $time }
page-write-because = Why it is so
page-write-exercise-text = What the reader has to bring about
page-write-goal = It is done when
page-write-read = Read the story
page-write-share = Share it
page-many-runs-opened = This is the run with { $value } (“{ $metric }”).
page-many-runs-about = Every run draws other random numbers. What is done to this run (crashes, partitions, requests) is done to each of them. If the leader crashes here, the leader of each run crashes. Change a setting and measure again to compare.
page-many-runs-length = Length of each run
page-many-runs-remove = Remove
page-many-runs-bars = Runs by value. A bar opens one of its runs.
page-many-runs-bar = { $from } to { $to }: { $count ->
    [one] one run
   *[other] { $count } runs
}
page-many-runs-count = { $count ->
    [one] One run.
   *[other] { $count } runs.
}
page-many-runs-never = In { $count } of them it never happened.
page-many-runs-middle = Half of them are at most { $median }, and 95 % at most { $most }.
page-many-runs-equal = In all of them it is { $median }.
page-many-runs-open = Open the run with { $value }
page-settings-forth = Back to the changed run
page-search = Find a run that shows it
page-search-stop = Stop
page-search-runs = { $count ->
    [one] 1 random run tried
   *[other] { $count } random runs tried
    }
page-search-shortens = Found. Leaving out what it does not need: { $count } inputs left.
page-search-none = In { $count } random runs no property was violated.
page-settings-intervene = To add something, go to a moment and cut, crash or pause in the diagram. It happens then in every run with these settings.
