//! What a press of a button does besides its input: it may start a new run, and it is answered in
//! words if nothing else shows its effect.

use super::circumstances::RunAt;
use super::control_changes::{keeping_settings, sides_as_cut};
use super::wording::say;
use crate::forms::settings;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Phrase;
use faultline_scenario::Scenario;
use faultline_session::Session;
use faultline_session::run::event_text::EventFormatter;
use faultline_sim::{Condition, Input, Record};

/// A run in which nothing has happened yet, with the settings of this one, and the inputs that give
/// it the faults of this moment. A reader may have prepared those for the next attempt.
#[must_use]
pub fn fresh_start(session: &Session) -> (Scenario, Vec<faultline_scenario::Input>) {
    let timeline = session.timeline();
    let mut empty = Scenario { open_us: None, ..settings::branch_as_scenario(session) };
    empty.inputs.clear();
    empty.disks.clear();
    let (network, absent) = (timeline.branch_run().play.network(), timeline.absent_nodes());
    let is_present = |node: &NodeId| !absent.contains(node);
    let mut sides = sides_as_cut(session);
    sides.iter_mut().for_each(|side| side.retain(is_present));
    sides.retain(|side| !side.is_empty());
    let mut faults = Vec::from_iter((sides.len() > 1).then(|| Input::cut(&sides)));
    let cuts = network.cuts().iter().filter(|(from, to)| is_present(from) && is_present(to));
    faults.extend(cuts.map(|&(from, to)| Input::CutLink { from, to, both: false }));
    let nodes = (0..).map(NodeId).take(timeline.nodes()).filter(is_present);
    faults.extend(nodes.filter_map(|node| match timeline.simulated_condition(node) {
        Condition::Up => None,
        Condition::Down => Some(Input::Crash { node }),
        Condition::Paused => Some(Input::Pause { node }),
    }));
    faults.extend(crate::forms::link_form::changes(session).into_iter().map(Input::Override));
    faults.extend(timeline.is_step_by_step().then_some(Input::StepByStep));
    (keeping_settings(session, &empty).unwrap_or(empty), faults)
}

/// The intervention that *Undo* would take back, as a sentence, if it is a single one.
#[must_use]
pub fn change_to_undo(session: &Session) -> Option<String> {
    session.timeline().text_of_input_to_undo()
}

impl RunAt<'_> {
    /// What has become of the input of a button that the reader has just pressed, unless the graph
    /// shows it, as a crash or as a message. `first` is the first event since the last picture, and
    /// `is_explained` says whether a decision has followed.
    pub(super) fn answer_to_press(self, first: u32, is_explained: bool) -> Option<String> {
        use faultline_sim::EventKind::{Answer, NoEffect, Note};
        let (run, events) = (&self.play.run, first..self.moment.events);
        let (last, record) =
            (run.inputs()[..self.world.inputs_done()].last()?, run.log().get(first)?);
        if last.after.is_none() || last.at != record.time {
            return None;
        }
        let kind_of = |event: &u32| run.log().get(*event).map(Record::kind);
        let latest = |kind| events.clone().rfind(|event| kind_of(event) == Some(kind));
        let formatter = EventFormatter { about: self.play.protocol.about, play: self.play };
        let text = |event| self.without_client_id(event).or(Some(formatter.row(event)?.text));
        let node = match last.input {
            // The reply is soon gone, so this says what the receiver made of the message.
            Input::Deliver { .. } => {
                let is_unseen = !is_explained && !self.play.network().holding();
                return latest(Note).filter(|_| is_unseen).and_then(text);
            }
            // What has happened to a message is in the picture only for an instant.
            Input::Drop { .. } | Input::Duplicate { .. } | Input::Delay { .. }
                if !self.play.network().holding() =>
            {
                return text(first);
            }
            _ if is_explained => return None,
            Input::Request { node, .. } => node,
            Input::Fire { node, .. } if record.kind() == NoEffect => node,
            Input::Fire { .. } | Input::Bandwidth { .. } => return text(first),
            _ => return None,
        };
        let about_node = |id| Some(say(self.play, "press", &Phrase::new(id).with("node", node)));
        match self.world.condition(node) {
            Condition::Down => about_node("node-is-down"),
            Condition::Paused => about_node("node-is-paused"),
            Condition::Up if record.kind() == NoEffect => about_node("timer-is-off"),
            Condition::Up if self.world.flights().any(|flight| flight.sent_by >= first) => None,
            Condition::Up => {
                latest(Note).or(latest(Answer)).map_or_else(|| about_node("is-unanswered"), text)
            }
        }
    }
}
