# The texts about a teacher's own programming assignments. They are loaded with those of courses.

page-assignment = Programming assignment
page-assignment-details = { $points ->
    [one] Programming assignment · 1 point
   *[other] Programming assignment · { $points } points
}
page-assignment-details-hidden = { $points ->
    [one] Programming assignment · 1 point, plus { $hidden } for hidden runs
   *[other] Programming assignment · { $points } points, plus { $hidden } for hidden runs
}
page-assignment-add = Add a programming assignment
page-assignment-about = Students write a node in JavaScript, and earn points for each of your test runs that it passes.
page-assignment-new = New assignment
page-course-item-edit = Edit: { $title }
page-assignment-secrets = Your solution and your hidden runs are left out of everything that students get.

page-assignment-task = Task
page-assignment-workload = Workload (what the clients ask for)
page-assignment-text = Instructions for students
page-assignment-hint = Hint (optional)
page-assignment-programs = Code
page-assignment-code = Starting code
page-assignment-solution = Your solution (optional)

page-assignment-limits = Settings and limits
page-assignment-nodes = Nodes
page-assignment-clients = Clients
page-assignment-rate = Requests per second
page-assignment-duration = Clients send requests for (ms)
page-assignment-rest = Time to settle before the final reads (ms)
page-assignment-timeout = Client timeout (ms)
page-assignment-availability = Requests that must succeed (%)
page-assignment-messages = Messages allowed per request (0 for any)
page-assignment-fuel = Computation per node (millions of fuel)
page-assignment-services = Allow services such as lin-kv and seq-kv

page-assignment-runs = Test runs
page-assignment-runs-about = Students can try the visible runs as often as they like. Hidden runs are played only when you grade. The nodes are called n0, n1 and so on.
page-assignment-run = Run { $run }
page-assignment-hidden-run = Run { $run } (hidden)
page-assignment-add-visible = Add a visible run
page-assignment-add-hidden = Add a hidden run
page-assignment-remove-run = Remove run
page-assignment-summary = Description
page-assignment-points = Points
page-assignment-seed = Seed
page-assignment-own-settings = This run also has settings of its own, which you can change in the course file.

page-assignment-add-fault = Add a fault:
page-assignment-remove-fault = Remove fault
page-assignment-crash = Crash
page-assignment-restart = Restart
page-assignment-cut = Partition
page-assignment-heal = Heal
page-assignment-pause = Pause
page-assignment-resume = Resume
page-assignment-loss = Loss
page-assignment-duplication = Duplication
page-assignment-latency = Latency
page-assignment-fault-time = At (ms)
page-assignment-fault-share = Messages (%)
page-assignment-fault-min = At least (ms)
page-assignment-fault-max = At most (ms)
page-assignment-fault-node = Node
page-assignment-fault-groups = Nodes cut off

page-assignment-save = Save assignment
page-assignment-test = Try all runs
page-assignment-cancel = Cancel
page-assignment-discard = Discard my changes
page-assignment-testing = Playing the runs…
page-assignment-solution-earns = { $max ->
    [one] Your solution earns { $score } of 1 point.
   *[other] Your solution earns { $score } of { $max } points.
}
page-assignment-code-earns = { $max ->
    [one] The starting code earns { $score } of 1 point.
   *[other] The starting code earns { $score } of { $max } points.
}
page-assignment-failure = { $run }: { $finding }
page-assignment-solution-fails = Your solution has to pass every run. Fix the solution or the run, or leave the solution empty.
page-assignment-incomplete = An assignment needs a title and instructions.
page-assignment-duplicate = The course already has this assignment. Give this one another title.
page-assignment-wrong = The assignment cannot be used yet: { $reason }
page-assignment-offline = The JavaScript engine could not be loaded. Check your connection and reload the page.

page-course-file-students = Course file
page-course-file-students-about = A small file for your students, without hidden runs or solutions.
page-assignment-only-you = Only for you
page-assignment-file = Teacher’s file
page-assignment-file-about = This is the only file with your hidden runs and solutions. Keep it for grading, and do not give it to students.
page-assignment-students-copy = { $points ->
    [one] This is the students’ copy of the course, so 1 point for hidden runs is not graded. To include it, add your teacher’s file here.
   *[other] This is the students’ copy of the course, so { $points } points for hidden runs are not graded. To include them, add your teacher’s file here.
}
