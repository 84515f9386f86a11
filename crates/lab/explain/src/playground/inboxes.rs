//! What waits at each node while the reader goes step by step.

use faultline_kernel::{NodeId, Value};
use faultline_scenario::Input;
use faultline_scenario::words::{say_if_known, word};
use faultline_session::Session;
use faultline_session::run::event_text::{message, with_node};
use faultline_session::run::scenario_run::ScenarioRun;
use faultline_sim::{Condition, FlightView, MessageId};

/// The messages and timers of one node.
#[derive(Clone, PartialEq, Debug)]
pub struct Inbox {
    /// The node.
    pub node: NodeId,
    /// The messages to it, the oldest first.
    pub messages: Vec<WaitingMessage>,
    /// Its timers that are set; none while it is paused.
    pub timers: Vec<WaitingTimer>,
}

/// A message that the reader can deliver or drop.
#[derive(Clone, PartialEq, Debug)]
pub struct WaitingMessage {
    /// Which one it is.
    pub id: MessageId,
    /// Its label in the picture, such as "Prepare 2".
    pub label: String,
    /// The input that delivers it; `None` while its receiver is down, paused or cut off.
    pub deliver: Option<Input>,
    /// The input that drops it.
    pub drop: Input,
}

/// A timer that the reader can fire.
#[derive(Clone, PartialEq, Debug)]
pub struct WaitingTimer {
    /// Its name, such as "election timeout".
    pub label: String,
    /// The input that fires it.
    pub fire: Input,
}

/// An inbox for each node that is present, in their order. There are none unless messages are
/// held.
#[must_use]
pub fn inboxes_of(session: &Session) -> Vec<Inbox> {
    let timeline = session.timeline();
    let play = &timeline.branch_run().play;
    if !play.network().holding() {
        return Vec::new();
    }
    let inbox = |node| Inbox { node, messages: Vec::new(), timers: timers(play, node) };
    let mut inboxes: Vec<Inbox> = (0..).map(NodeId).take(timeline.nodes()).map(inbox).collect();
    let mut flights = play.messages();
    flights.sort_by_key(|flight| flight.sent_by);
    for flight in &flights {
        inboxes[flight.name.to.index()].messages.push(waiting_message(play, flight));
    }
    let absent = timeline.absent_nodes();
    inboxes.retain(|inbox| !absent.contains(&inbox.node));
    inboxes
}

fn waiting_message(play: &ScenarioRun, flight: &FlightView) -> WaitingMessage {
    let id = flight.name;
    let can_arrive =
        play.run.view().condition(id.to) == Condition::Up && !play.network().is_cut(id.from, id.to);
    WaitingMessage {
        id,
        label: play.brief(flight.sent_by).unwrap_or_else(|| label(play, flight)),
        deliver: can_arrive.then_some(Input::Deliver { message: id }),
        drop: Input::Drop { message: id },
    }
}

fn label(play: &ScenarioRun, flight: &FlightView) -> String {
    let about = play.protocol.about;
    let argument = |(name, value): (&'static str, Value)| {
        // In a field a dash stands for nothing, for which a label has words.
        let is_dash = matches!(value, Value::Label(text) if text.as_str() == "–");
        (name, play.names().argument(about.id, if is_dash { Value::Nothing } else { value }))
    };
    let fields = play.run.view().message(flight);
    let last = faultline_picture::last_of_batch(&fields);
    let arguments: Vec<_> = fields.into_iter().chain(last).map(argument).collect();
    let kind = about.messages[usize::from(flight.kind)].id;
    let say = |form| say_if_known(&[about.id, "message", kind, form], &arguments);
    let words = last.and_then(|_| say("short-batch")).or_else(|| say("short"));
    words.unwrap_or_else(|| message(about, flight))
}

fn timers(play: &ScenarioRun, node: NodeId) -> Vec<WaitingTimer> {
    let (world, about) = (play.run.view(), play.protocol.about);
    let mut timers: Vec<WaitingTimer> = Vec::new();
    if world.condition(node) != Condition::Up || play.network().is_bystander(node) {
        return timers;
    }
    for timer in world.armed_timers(node) {
        let id = about.timers[usize::from(timer.kind)].id;
        let fire = world.timeout_input(node, id, timer.about);
        // A program may have thousands of one kind, which an input cannot tell apart.
        if timers.iter().all(|known| known.fire != fire) {
            let label = with_node(play.names(), word(&[about.id, "timer", id]), timer.about);
            timers.push(WaitingTimer { label, fire });
        }
    }
    timers
}
