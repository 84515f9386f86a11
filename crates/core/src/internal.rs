//! What the crates `ask` and `teaching` need beyond the public interface. None of it is stable.

pub use crate::base::error::quoted;
pub use crate::base::read_json::{parse, read};
pub use crate::base::typography::{find_name, is_dash, is_invisible, is_same_name};
pub use crate::explore::trial::{Method, Trial};
pub use crate::export::handout::html::paragraphs;
pub use crate::run::stored_values;
pub use crate::scenario::stored_positions::{read_step_keys, write_step_keys};
pub use crate::sources::scenario_file::plain_key;
pub use crate::sources::scenario_file::values::{switch, whole_number};
pub use crate::sources::{edits, library};
pub use faultline_script::amounts;

use crate::catalogue::protocol_catalogue;
use crate::run::event_text::EventFormatter;
use crate::run::past_of_run::PastOfRun;
use crate::scenario::former_focuses;
use crate::scenario::staging::StepStaging;
use crate::scenario::story::pointer::{Pointer, TARGETS_MAX};
use crate::{Error, HeadlessRun, Input, NodeId, Scenario, Session, Time};
use faultline_kernel::Knob;
use faultline_kernel::illustration::{Figure, ViewSubject};
use faultline_sim::{Run, World};

/// The id of a protocol of the catalogue, whether or not it is loaded.
pub fn known_protocol(id: &str) -> Option<&'static str> {
    protocol_catalogue::entry(id).map(|entry| entry.id)
}

/// The figure of the view in which a problem's solution is told. It has some state that no field
/// shows.
pub fn figure(run: &HeadlessRun) -> Option<Figure> {
    let play = &run.play;
    let past = PastOfRun { play, events: play.head_events(), subject: &ViewSubject::default() };
    let view = former_focuses::read_in_story(run.about().id, "");
    play.run.head().illustrate(play.head_time(), &past, view).figure
}

/// The sentence for an event.
pub fn event_text(run: &HeadlessRun, event: u32) -> Option<String> {
    EventFormatter { about: run.about, play: &run.play }.row(event).map(|row| row.text)
}

/// The world at the end of what has been played.
pub fn world(run: &HeadlessRun) -> &World {
    run.play.run.head()
}

/// The world at the moment that a session shows.
pub fn shown_world(session: &Session) -> &World {
    session.branch_run().play.run.view()
}

/// The simulator's run, for playing it within a budget.
pub fn simulation(run: &mut HeadlessRun) -> &mut Run {
    &mut run.play.run
}

/// How many nodes a session has.
pub fn node_count(session: &Session) -> usize {
    session.branch_run().play.members()
}

/// Intervenes at the end of what has been played.
pub fn intervene(run: &mut HeadlessRun, at: Time, input: &Input) -> Result<(), Error> {
    run.play.act(at, input)
}

/// The knobs of a scenario's protocol.
pub fn knobs_of(scenario: &Scenario) -> Result<&'static [Knob], Error> {
    Ok(protocol_catalogue::protocol(&scenario.protocol)?.knobs)
}

/// Makes each step point at its nodes, unless it has none or too many.
pub fn point_at_nodes(scenario: &mut Scenario, steps: &[Vec<NodeId>]) {
    let staging = |nodes: &Vec<NodeId>| {
        let on = nodes.iter().map(NodeId::to_string).collect();
        let point = (1..=TARGETS_MAX).contains(&nodes.len()).then_some(Pointer {
            on,
            words: None,
            also: Vec::new(),
        });
        StepStaging { point, ..StepStaging::default() }
    };
    scenario.stage_steps(steps.iter().map(staging).collect());
}
