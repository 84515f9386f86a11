use super::*;
use crate::actions::scenario_request::Source;
use crate::actions::tour_place::TourPlace;
use crate::actions::user_actions::{LowerView, Selection, Tab as Panel, Tool};
use crate::chrome::Section;
use crate::opening::scenario_loading::request_fragment;
use crate::why::Question;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::listings::FEATURED;
use faultline_scenario::{Input, link};
use std::sync::LazyLock;

const RAFT: &str = FEATURED[0];
const PAXOS: &str = FEATURED[1];
static STORY: LazyLock<String> = LazyLock::new(|| format!("p={RAFT}&scene=first-leader"));
static PLAYGROUND: LazyLock<String> = LazyLock::new(|| format!("p={PAXOS}&scene=playground"));
static SWARM: LazyLock<String> = LazyLock::new(|| format!("p={}&scene=ten-thousand", FEATURED[2]));

/// A browser's tab, with its history.
struct Tab {
    visits: Visits,
    options: ViewOptions,
    /// The request for each entry. Its index is its number.
    entries: Vec<ScenarioRequest>,
    here: u32,
}

impl Tab {
    fn open(request: ScenarioRequest) -> Self {
        let options = ViewOptions::parse("", false);
        let shown = Visit::open(&request, run_of(&request), Origin::Own, &options, Opener::Reader);
        let visits = Visits { shown: shown.expect("it opens"), left: LeftVisits::default() };
        Self { visits, options, entries: vec![request], here: 0 }
    }

    fn go(&mut self, request: ScenarioRequest) {
        self.arrive(&request, self.here);
        self.here = self.entries.len() as u32;
        self.entries.push(request);
    }

    fn go_to_entry(&mut self, entry: u32) {
        let request = self.entries[entry as usize].clone();
        self.arrive(&ScenarioRequest { route: Route::Address, ..request }, entry);
        self.here = entry;
    }

    fn arrive(&mut self, request: &ScenarioRequest, entry: u32) {
        let (left_entry, entry) = (Some(self.here), Some((entry, String::new())));
        let departure = Departure { left_entry, entry, ..Departure::default() };
        self.visits.go(request, Ok(run_of(request)), departure, &self.options).expect("it opens");
    }

    /// Changes all that a reader can change.
    fn use_everything(&mut self) {
        let visit = &mut self.visits.shown;
        visit.show_tab(Some(Panel::Guarantees));
        visit.run.pause();
        let Some(lab) = visit.run.lab() else { return };
        let node = NodeId(1);
        lab.apply(Command::RunTo(Time(20_000))).expect("it plays");
        lab.apply(Command::Intervene(Input::Crash { node })).expect("it crashes");
        while lab.read(|session| session.timeline().pending()) {
            lab.advance(0.0);
        }
        (visit.tool, visit.view) = (Some(Tool::Cut), Some(LowerView::Chart));
        visit.why = Some(Question::default());
        visit.attention.inspected = Some(Selection::Node(node));
        visit.attention.banner = Some("A warning".to_owned());
    }

    /// All that the page shows of the visit.
    fn shown(&self) -> impl PartialEq + use<> {
        let Visit { run, mode, origin, sheet, view, tool, why, attention, .. } = &self.visits.shown;
        let run = (run.fragment(), run.can_undo());
        (run, mode.clone(), origin.clone(), *sheet, *view, *tool, why.clone(), attention.clone())
    }
}

fn by_link(link: &str) -> ScenarioRequest {
    ScenarioRequest::link(link.to_owned())
}

/// What loading would give. Tours, scripts and concepts stand beside any story.
fn run_of(request: &ScenarioRequest) -> Scenario {
    let fragment = request_fragment(request);
    let run =
        fragment.split("&ask").next().filter(|run| run.contains('=') && request.place().is_none());
    link::decode(run.unwrap_or(&STORY)).expect("the link is valid")
}

fn every_mode() -> Vec<ScenarioRequest> {
    let tour = TourPlace { id: RAFT, protocol: RAFT, script: 1, step: 0, is_one_chapter: false };
    vec![
        ScenarioRequest { source: Source::FirstScreen, ..by_link("") },
        by_link(&STORY),
        by_link(&PLAYGROUND),
        by_link(&SWARM),
        by_link("map"),
        by_link("c=quorum&run"),
        by_link(&format!("{}&ask=break", *PLAYGROUND)),
        by_link(&format!("{}&ask=compare", *PLAYGROUND)),
        ScenarioRequest { tour: Some(tour), ..by_link(&STORY) },
    ]
}

#[test]
fn arriving_from_any_mode_equals_arriving_directly_and_back_restores_the_visit() {
    for from in every_mode() {
        for to in every_mode() {
            let pair = format!("from {:?} to {:?}", Mode::of(&from), Mode::of(&to));
            let mut tab = Tab::open(from.clone());
            tab.use_everything();
            let (left, mut direct) = (tab.shown(), Tab::open(to.clone()));
            // The scripts of a tour are one visit to its reader, who opens a tab only once.
            if from.tour.is_some() && to.tour.is_some() {
                direct.visits.shown.sheet = tab.visits.shown.sheet;
            }
            tab.go(to);
            assert!(tab.shown() == direct.shown(), "{pair}");
            tab.use_everything();
            let arrived = tab.shown();
            tab.go_to_entry(0);
            assert!(tab.shown() == left, "back, {pair}");
            tab.go_to_entry(1);
            assert!(tab.shown() == arrived, "forward, {pair}");
        }
    }
}

#[test]
fn each_protocol_and_each_section_leads_back_to_its_last_visit() {
    let mut tab = Tab::open(by_link(&STORY));
    tab.use_everything();
    let story = tab.shown();
    tab.go(by_link(&PLAYGROUND));
    for _ in 0..40 {
        tab.go(by_link("map"));
    }
    let left = &tab.visits.left;
    assert!(left.0.len() < 20 && left.latest(PAXOS, None).is_some());
    assert!(left.latest(RAFT, Some(Section::Playground)).is_none());
    tab.go(left.latest(RAFT, Some(Section::Stories)).expect("it is kept").request());
    assert!(tab.shown() == story);
}

#[test]
fn recent_runs_keep_the_readers_work_among_many_other_visits() {
    let mut tab = Tab::open(by_link(&PLAYGROUND));
    tab.use_everything();
    let work = tab.shown();
    for seed in 0..30 {
        tab.go(by_link(&format!("p={RAFT}&seed={seed}")));
        tab.go(by_link("map"));
    }
    let recent = tab.visits.left.recent();
    assert_eq!(recent.len(), 5);
    let (name, request) = recent.last().expect("there are five");
    assert!(name.starts_with("Paxos"), "{name}");
    tab.go(request.clone());
    assert!(tab.shown() == work);
}

#[test]
fn undo_leads_back_through_swarms_that_have_replaced_each_other() {
    let replay = |link: &str| ScenarioRequest { route: Route::Replay, ..by_link(link) };
    let mut tab = Tab::open(by_link(&PLAYGROUND));
    tab.use_everything();
    let graph = tab.shown();
    tab.go(replay(&SWARM));
    tab.go(replay(&SWARM));
    for _ in 0..2 {
        let number = tab.visits.shown.trail.undo_to.expect("it has replaced a run");
        tab.go(tab.visits.left.get(number).expect("that is kept").request());
    }
    assert!(tab.shown() == graph);
    assert_eq!(tab.visits.shown.trail.undo_to, None);
}

#[test]
fn a_scenario_that_does_not_open_changes_nothing() {
    let mut tab = Tab::open(by_link(&STORY));
    tab.use_everything();
    let (before, invalid) = (tab.shown(), Err("no such protocol".to_owned()));
    let outcome = tab.visits.go(&by_link("p=none"), invalid, Departure::default(), &tab.options);
    assert_eq!(outcome, Err("no such protocol".to_owned()));
    assert!(tab.shown() == before && tab.visits.left.0.is_empty());
}
