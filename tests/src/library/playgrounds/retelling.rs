//! A run in any playground can be told as a story, and drawn as one.

use super::check_each;
use crate::library::pictures::go_to;
use crate::support::in_language::in_language;
use crate::support::random_commands::{apply, open, random_session, sandbox};
use faultline_explain::playground::{self, JournalIcon};
use faultline_explain::retelling::{RETOLD_STEPS_MAX, retold};
use faultline_kernel::{NodeId, Span, Time};
use faultline_lab::drawing::{StoryDrawing, StoryOptions, StoryViewKind, Theme};
use faultline_scenario::{Input, Scenario};
use faultline_session::{Command, DisplayState, Session, StoryPhase, describe, saved};

pub(super) fn wait(session: &mut Session, milliseconds: u64) {
    go_to(session, session.timeline().moment().time + Span::millis(milliseconds));
}

pub(super) fn act(session: &mut Session, input: Input, then_ms: u64) {
    apply(session, Command::Intervene(input));
    wait(session, then_ms);
}

pub(super) fn captions(story: &Scenario) -> String {
    Vec::from_iter(story.steps.iter().map(|step| step.text.as_str())).join("\n")
}

pub(super) fn drawn(story: &Scenario, view: StoryViewKind) -> String {
    let options = StoryOptions { view, ..StoryOptions::default() };
    StoryDrawing::draw(story, options).expect("it can be drawn").svg(Theme::Light.into())
}

/// The first button is pressed before and after a crash, and then the node restarts.
fn usual_session(protocol: &str) -> Session {
    let (mut session, node) = (open(&sandbox(protocol)), NodeId(1));
    wait(&mut session, 300);
    for fault in [Input::Crash { node }, Input::Restart { node }] {
        let button = playground::narration_of(&session, None)
            .expect("it has a playground")
            .buttons
            .remove(0);
        act(&mut session, button.input, 300);
        act(&mut session, fault, 300);
    }
    session
}

/// What is wrong with the story of a session that had none.
fn problems(session: &mut Session) -> Vec<String> {
    let story = retold(session).expect("it can be told");
    let times = |story: &Scenario| Vec::from_iter(story.steps.iter().map(|step| step.at_us));
    let text = captions(&story);
    // A node's answer may speak to its client.
    let own = text.split('.').filter(|sentence| !sentence.contains(" answers: "));
    let mut words = own.flat_map(|it| it.split(|letter: char| !letter.is_alphabetic()));
    let is_personal = words.any(|word| ["You", "you", "your"].contains(&word));
    let mut violations = playground::journal_of(session, &DisplayState::default());
    violations.retain(|line| line.icon == JournalIcon::Violation);
    let is_translated = ["es", "zh-Hans"].iter().all(|tag| {
        let other = in_language(tag, || retold(session)).expect("it can be told");
        times(&other) == times(&story)
            && other.steps.iter().zip(&story.steps).all(|(one, english)| one.text != english.text)
            && captions(&other).matches('你').count() <= text.matches(" your ").count()
    });
    apply(session, Command::SeekTime(Time::ZERO));
    let rewound = retold(session).expect("it can be told");
    let demands = [
        ((1..=RETOLD_STEPS_MAX).contains(&story.steps.len()), "the number of steps is wrong"),
        (times(&story).is_sorted_by(|one, next| one < next), "the times do not rise"),
        (story.steps.iter().all(|step| !step.text.is_empty()), "a caption is empty"),
        (!is_personal, "it speaks to the reader"),
        (is_translated, "a translation is missing or differs"),
        (violations.iter().all(|line| text.contains(&line.text)), "a violation is missing"),
        (rewound == story, "rewinding changes it"),
        (shows_same_run(session, &story), "it shows another run"),
    ];
    let unmet = demands.iter().filter(|(is_met, _)| !is_met);
    unmet.map(|(_, problem)| format!("{problem}:\n{text}")).collect()
}

/// Whether the story, once saved, is followed to its end, and has the session's nodes at each step.
pub(super) fn shows_same_run(session: &mut Session, story: &Scenario) -> bool {
    let mut told = open(&Scenario::from_json(&story.to_json()).expect("it is valid"));
    told.tell_story();
    go_to(session, session.timeline().end().time + Span(1));
    // A planned input comes after all nodes have started, so another node may have acted last.
    let nodes = |session: &Session| {
        let mut nodes = describe::scene(session.timeline()).nodes;
        nodes.iter_mut().for_each(|node| node.touched &= session.timeline().moment().time.0 > 0);
        nodes
    };
    story.steps.iter().all(|step| {
        go_to(session, step.at_us);
        go_to(&mut told, step.at_us);
        told.story().view().is_some_and(|view| !matches!(view.state, StoryPhase::Left(_)))
            && nodes(&told) == nodes(session)
    })
}

#[test]
fn random_runs_are_retold_in_the_third_person_and_in_every_language() {
    check_each(|start| {
        (0..3).flat_map(|seed| problems(&mut random_session(start, seed))).collect()
    });
}

#[test]
fn a_usual_run_has_a_step_for_each_action_in_its_strip_and_its_sequence_diagram() {
    check_each(|start| {
        let mut session = usual_session(&start.protocol);
        let story = retold(&session).expect("it can be told");
        let mut problems = problems(&mut session);
        let inputs = saved::scenario(session.timeline()).inputs;
        for action in inputs.iter().filter(|input| input.after.is_some()) {
            if story.steps.iter().all(|step| step.at_us != action.at) {
                problems.push(format!("{action:?} has no step"));
            }
        }
        // A sequence diagram has each letter at its moment and at its caption.
        for (view, count) in [(StoryViewKind::Graph, 1), (StoryViewKind::Sequence, 2)] {
            let svg = drawn(&story, view);
            let mut letters = ('a'..='z').take(story.steps.len());
            let missing = letters.find(|it| svg.matches(&format!("({it})")).count() < count);
            problems.extend(missing.map(|letter| format!("{view:?} lacks step {letter}")));
        }
        problems
    });
}
