# The map of concepts and their pages.

page-map = Map
page-concept = Concept
page-map-title = How it all hangs together
page-map-hint = Each box is an idea, with a page that explains it and a live run that shows it.
page-map-lines = A line leads from what to know first to what follows.
page-map-progress = You have read { $read } of { $count }.
page-map-read = (read)
page-map-start = Start: { $concept }
page-map-next = Next: { $concept }
page-map-first = Know this first
page-map-whole = Part of
page-map-parts = Its parts
page-map-then = Leads to
page-map-related = Related
page-no-concept = the map has no concept “{ $id }”
page-open-lab = Open the lab
page-more-about = More about { $concept }

page-family-foundations = Foundations
page-family-agreement = Agreement
page-family-gossip = Spreading and noticing
page-family-data = Data
page-level-beginner = for beginners
page-level-intermediate = builds on other ideas
page-level-advanced = for advanced readers

page-try = Try it.
page-depths = How deep
page-depth-child = For a child
page-depth-intuition = Intuition
page-depth-definition = Definition
page-depth-deep = Deep dive
page-misconceptions = Often misunderstood
page-see-it = See it happen
page-questions = Can you answer these?
page-see-it-happen = Watch it in a story
page-in-the-world = In the world
page-terms = Words
page-next-concept = Next · { $place } of { $count }
page-next-beside = Next
page-sources = Sources
