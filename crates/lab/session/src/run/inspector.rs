//! The inspectors of a node and of a message: their fields and the inputs that are possible.

use crate::run::event_text::{label, message as message_word, named_value, with_node};
use crate::run::scenario_run::{NodeSnapshot, ScenarioRun};
use faultline_kernel::{Field, NodeId, NodeView, ProtocolInfo, StoredIn, Value};
use faultline_picture::Moment;
use faultline_scenario::scenario::node_names::NodeNames;
use faultline_scenario::words::{plain, say, word};
use faultline_scenario::{Action, FieldRow, Input, MessagePanel, NodePanel};
use faultline_sim::{Condition, MessageId};

/// The rates of clocks that the inspector offers, in millionths of the normal rate.
const FAST_PPM: u32 = 2_000_000;
const SLOW_PPM: u32 = 500_000;
const NORMAL_PPM: u32 = 1_000_000;

/// How many events one call replays at most to find what the last step changed.
const BEFORE_EVENTS: u32 = 8_000;

pub(crate) fn node(
    about: &ProtocolInfo,
    play: &ScenarioRun,
    moment: Moment,
    node: NodeId,
) -> NodePanel {
    let (facts, names) = (play.facts(node), play.names());
    let log = play.run.log();
    let step = moment.events.checked_sub(1).map(|last| log.step_begin(last));
    // In a very long run this takes a few calls. Until then no field is shown as changed.
    let before = step.and_then(|begin| play.node_view_at(begin, node, BEFORE_EVENTS));
    NodePanel {
        node,
        title: node_title(play, moment, node),
        fields: fields(about, names, &facts.node_view, before.as_ref()),
        actions: match play.network().is_bystander(node) {
            true => Vec::new(),
            false => node_actions(about, play, node, &facts),
        },
    }
}

/// A node and its role, as in "n3 · leader".
pub fn node_title(play: &ScenarioRun, moment: Moment, node: NodeId) -> String {
    let (about, names) = (play.protocol.about, play.names());
    let role = play.run.view().node_view(node).role;
    let role = word(&[about.id, "role", about.roles[usize::from(role)].id]);
    match super::scene_builder::shown_condition(play, moment, node) {
        Condition::Down => say("panel-node-down", &[("node", names.node(node))]),
        Condition::Up | Condition::Paused => {
            say("panel-node", &[("node", names.node(node)), ("role", role.into())])
        }
    }
}

fn fields(
    about: &ProtocolInfo,
    names: &NodeNames,
    node_view: &NodeView,
    before: Option<&NodeView>,
) -> Vec<FieldRow> {
    let row = |field: &Field| {
        let same = |old: &&Field| old.id == field.id && old.of == field.of;
        let old = before.map(|node_view| node_view.fields.iter().find(same));
        FieldRow {
            label: label(about, names, field.id, field.of),
            value: named_value(about, names, field.value),
            stored_in: field.stored_in,
            changed: old.is_some_and(|old| old.is_none_or(|old| old.value != field.value)),
        }
    };
    node_view.fields.iter().map(row).collect()
}

fn node_actions(
    about: &ProtocolInfo,
    play: &ScenarioRun,
    node: NodeId,
    facts: &NodeSnapshot,
) -> Vec<Action> {
    let action = |id: &str, input: Input| Action { label: plain(id), input };
    if facts.condition == Condition::Down {
        return vec![
            action("action-restart", Input::Restart { node }),
            action("action-lose-disk", Input::LoseDisk { node }),
        ];
    }
    let mut actions = vec![
        action("action-crash", Input::Crash { node }),
        action("action-request", Input::request(node, None)),
    ];
    if about.requests.is_empty() {
        actions.pop();
    }
    if facts.condition == Condition::Paused {
        actions.insert(1, action("action-resume", Input::Resume { node }));
        return actions;
    }
    actions.push(action("action-pause", Input::Pause { node }));
    // Timers that are not drawn are offered as well.
    // A program may have thousands, all of one kind.
    let most = if about.requests.is_empty() { 1 } else { usize::MAX };
    for timer in facts.timers.iter().take(most) {
        let kind = &about.timers[usize::from(timer.kind)];
        let name = with_node(play.names(), word(&[about.id, "timer", kind.id]), timer.about);
        let input = play.run.view().timeout_input(node, kind.id, timer.about);
        let own = faultline_scenario::words::id(&[about.id, "timer", kind.id, "action"]);
        let label = say(own.unwrap_or("action-fire"), &[("timer", name.into())]);
        actions.push(Action { label, input });
    }
    let clock = |rate_ppm| Input::Clock { node, rate_ppm };
    if facts.rate_ppm == NORMAL_PPM {
        actions.push(action("action-clock-fast", clock(FAST_PPM)));
        actions.push(action("action-clock-slow", clock(SLOW_PPM)));
    } else {
        actions.push(action("action-clock-true", clock(NORMAL_PPM)));
    }
    actions
}

pub(crate) fn message(
    about: &ProtocolInfo,
    play: &ScenarioRun,
    name: &MessageId,
) -> Option<MessagePanel> {
    let (facts, card) = play.message(name)?;
    let (names, detail) = (play.names(), play.run.log().detail(facts.sent_by));
    let called = play.brief(facts.sent_by).unwrap_or_else(|| message_word(about, &facts));
    let title = say(
        "panel-message",
        &[("message", called.into()), ("from", names.node(name.from)), ("to", names.node(name.to))],
    );
    let row = |(id, field): &(&'static str, faultline_kernel::Value)| FieldRow {
        label: label(about, names, id, None),
        value: named_value(about, names, *field),
        stored_in: StoredIn::Memory,
        changed: false,
    };
    let action = |id: &str, input: Input| Action { label: plain(id), input };
    let message = *name;
    let mut actions = vec![
        action("action-deliver", Input::Deliver { message }),
        action("action-drop", Input::Drop { message }),
        action("action-delay", Input::Delay { message, by_us: 50_000 }),
    ];
    // There is at most one copy of a message.
    if !name.copy && play.message(&MessageId { copy: true, ..message }).is_none() {
        actions.push(action("action-duplicate", Input::Duplicate { message }));
    }
    // Numbers are the protocol's own.
    let data = card.iter().filter_map(|(_, field)| match field {
        Value::Label(text) => Some(text.as_str().to_owned()),
        _ => None,
    });
    let mut fields: Vec<FieldRow> = card.iter().map(row).collect();
    if let Some(detail) = detail {
        fields.push(FieldRow { value: detail.full(), ..row(&("body", Value::Nothing)) });
    }
    Some(MessagePanel {
        name: *name,
        title,
        data: data.collect(),
        fields,
        actions,
        sent_by: Some(facts.sent_by),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Command, Session, describe};
    use faultline_kernel::Time;
    use faultline_picture::MessageState;
    use faultline_scenario::library_scenario;

    #[test]
    fn a_message_that_is_held_back_can_be_duplicated_once() {
        let scenario = library_scenario("raft", "first-leader").expect("the scenario exists");
        let mut session = Session::open(scenario).expect("the scenario is valid");
        let held = |session: &Session| -> Vec<MessageId> {
            let messages = describe::scene(session.timeline()).messages.into_iter();
            messages.filter(|it| it.fate == MessageState::Held).map(|it| it.name).collect()
        };
        let apply = |session: &mut Session, input: Input| {
            session.apply(Command::Intervene(input)).expect("the input is valid");
            while session.work(100_000) {}
        };
        apply(&mut session, Input::Hold { on: true });
        while held(&session).is_empty() {
            session
                .apply(Command::RunTo(Time(session.timeline().moment().time.0 + 10_000)))
                .expect("valid");
            while session.work(100_000) {}
        }
        let message = held(&session)[0];
        let duplicate = |session: &Session| {
            let panel = describe::message_panel(session.timeline(), &message)
                .expect("the message is in flight");
            panel.actions.into_iter().find(|it| matches!(it.input, Input::Duplicate { .. }))
        };
        let action = duplicate(&session).expect("it can be duplicated");
        apply(&mut session, action.input);
        assert!(
            describe::scene(session.timeline()).messages.iter().any(|it| it.name.copy),
            "there is a copy"
        );
        assert!(duplicate(&session).is_none(), "a second copy is not possible");
    }

    #[test]
    fn the_inspector_offers_every_timer_that_is_set() {
        let scenario = library_scenario("raft", "first-leader").expect("it is there");
        let mut session = Session::open(scenario).expect("it opens");
        let leads = |session: &Session| {
            describe::scene(session.timeline())
                .nodes
                .iter()
                .find(|node| node.role.id == "leader")
                .map(|node| node.id)
        };
        while leads(&session).is_none() {
            session.apply(Command::NextMark).expect("there is one");
            while session.work(100_000) {}
        }
        let leader = leads(&session).expect("there is a leader");
        let panel = describe::node_panel(session.timeline(), leader).expect("the node is there");
        let fires = |action: &&Action| action.input.fires_timer();
        let fire = panel.actions.iter().find(fires).expect("its heartbeat timer is set");
        assert_eq!(fire.label, "Time out: heartbeat");
        let sent = describe::scene(session.timeline()).messages.len();
        session.apply(Command::Intervene(fire.input.clone())).expect("it is set");
        session.apply(Command::StepForward).expect("it runs out");
        assert!(
            describe::scene(session.timeline()).messages.len() > sent,
            "the leader sends heartbeats"
        );
    }
}
