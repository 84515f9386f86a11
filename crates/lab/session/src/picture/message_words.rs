//! The names and colours of messages, for the sequence diagram and the space-time diagram.

use super::Direction;
use super::run_reader::RunReader;
use crate::run::scenario_run::ScenarioRun;
use faultline_picture::{Colour, Scene, ShownRun, sequence};
use faultline_scenario::Scenario;

/// What the graph calls the messages that were sent in these events, and their colours.
pub fn message_words(
    play: &ScenarioRun,
    scene: &Scene,
    direction: Direction<'_>,
    sends: &[u32],
) -> Vec<(String, Colour)> {
    let reader = RunReader::new(play, scene, direction.scenario);
    let run = reader.shown_run(direction, &[]);
    sends.iter().map(|send| sequence::message_words(&run, *send)).collect()
}

/// The colours that the graph has for the nodes that became leaders in these events.
pub fn leader_colours(
    play: &ScenarioRun,
    scene: &Scene,
    scenario: &Scenario,
    events: &[u32],
) -> Vec<Colour> {
    if events.is_empty() {
        return Vec::new();
    }
    let reader = RunReader::new(play, scene, scenario);
    let run = reader.shown_run(Direction::new(scenario), &[]);
    events.iter().map(|event| colour_of_leader(play, &run, *event)).collect()
}

/// The same for one note, in a run that is shown already.
pub(super) fn colour_of_leader(play: &ScenarioRun, run: &ShownRun<'_>, note: u32) -> Colour {
    let (log, about) = (play.run.log(), play.protocol.about);
    let colour = log.get(note).and_then(|record| {
        let names = about.notes.get(usize::from(record.subkind()))?.args;
        Some(sequence::leader_colour(run, names, &log.note(record)?.args))
    });
    colour.unwrap_or(Colour::Leader)
}
