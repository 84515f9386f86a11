# The tab Ask. The questions about a situation and their answers come from the lab.

page-ask-questions = Questions
page-ask-question = Question
page-ask-about-situation = About this situation
page-ask-about-algorithm = About the algorithm
page-ask-close = Back to the run
page-ask-return = Back to the question
page-ask-not-loaded = The questions could not be loaded. Check your connection.

page-ask-hint = Click a cell to change it.
page-ask-is-run = The state of the run at { $time }.
page-ask-is-start = The state at the start of the run.
page-ask-is-example = An example: { $title }.
page-ask-is-own = Your own situation.
page-ask-keys = Use the arrow keys to move between cells, and type to change one.
page-ask-append-hint = Add an entry. To remove one, delete its number.
page-ask-take = Take the current run
page-ask-examples = Examples
page-ask-empty = Start from nothing
page-ask-draft = Yours: { $text }
page-ask-read = Use this text
page-ask-cancel = Cancel
page-ask-mistake = { $cell }: { $reason }

page-ask-answer = Answer
page-ask-searching = Searching…
page-ask-objection = This situation cannot occur in a correct run. { $reason }
page-ask-refused-run = These questions cannot be asked about this run.
page-ask-refused-run-advice = To ask about another situation, choose an example or paste one.
page-ask-held = Faultline crashed while this situation was open, so the question has not been answered.
page-ask-play = Play this run
page-ask-find = Let me find it myself

page-ask-next = What happens next?
page-ask-next-run = Here is one way in which it can continue.
page-ask-next-nothing = Nothing important happens until you make a request or cause a fault.
page-ask-next-note = Timeouts and delays are random, so other runs are possible. While it plays, you can crash nodes and cut links.
page-ask-no-answer = This question cannot be answered for this situation.

page-ask-share = Share this question
page-ask-share-link = Link to this question, including what you entered
page-ask-share-frame = HTML that shows this question in your own page
page-ask-broken-link = The question in this link cannot be opened. Reason: { $reason }
page-ask-unknown = this protocol has no question “{ $question }”
page-ask-newer-link = its situation has format { $version }, and this release reads format 1
