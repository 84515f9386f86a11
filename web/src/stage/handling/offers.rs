//! The changes that a node, a link or a message offers.

use super::{centre_card, link_card, sides};
use crate::actions::allowed::Offer;
use crate::actions::user_actions::Selection;
use crate::base::words;
use crate::diagram::link_state::{LinkState, link_state};
use crate::stage::Props;
use crate::state::lab_handle::LabHandle;
use faultline_kernel::NodeId;
use faultline_scenario::{Action, Input};
use faultline_session::describe;
use faultline_session::moves::message_title;
use faultline_session::open_task::narrow_actions;
use faultline_sim::{ClientId, MessageId};

/// This delay outlasts most exchanges.
const LONG_DELAY_US: u64 = 1_000_000;

/// What the screen allows for one subject.
#[derive(Default)]
pub(super) struct Offers {
    pub(super) title: String,
    /// What the card shows between its title and its actions, besides the facts of the run.
    pub(super) rows: yew::Html,
    /// The changes that most readers want, and the rest.
    pub(super) usual: Vec<Offer>,
    pub(super) others: Vec<Offer>,
    /// What a story invites the reader to do to the messages that are on their way there.
    pub(super) on_messages: Vec<Offer>,
}

/// `None` if the subject is not in the run at this moment.
pub(super) fn of(stage: &Props, subject: Selection) -> Option<Offers> {
    let (mut offers, node) = match subject {
        Selection::Node(node) => (of_node(stage, node)?, Some(node)),
        Selection::Sent(event) => (of_past_message(&stage.lab, event)?, None),
        Selection::Client(id) => (of_client(&stage.lab, id)?, None),
        Selection::Message(id) => (of_message(&stage.lab, id)?, None),
        Selection::Link(a, b) => {
            (link_card::with_settings(stage, [a, b], of_link(&stage.lab, a, b)), None)
        }
        Selection::Centre(number) => (centre_card::of(stage, number)?, None),
    };
    for list in [&mut offers.usual, &mut offers.others] {
        *list = list.drain(..).filter_map(|offer| stage.allowed.admit(offer, node)).collect();
    }
    if stage.allowed.is_invited {
        // One click has to do what the story says: cut this link, or drop this message.
        offers.others.retain(|offer| {
            !matches!(offer.input, Input::CutLink { .. } | Input::HealLink { .. })
                && (node.is_some() || !changes_sides(offer))
        });
        let all = on_messages_at(stage, subject).into_iter();
        offers.on_messages = all.filter_map(|offer| stage.allowed.admit(offer, None)).collect();
    }
    if !stage.allowed.awaited.is_empty() {
        let mut usual = awaited_near(stage, subject);
        usual.append(&mut offers.usual);
        offers.usual = usual;
    }
    Some(offers)
}

/// The gesture of a `your move` whose target this is.
pub(super) fn awaited_at(stage: &Props, subject: Selection) -> Option<Input> {
    let is_there = |gesture: &&Input| match (Selection::of(gesture), subject) {
        (Some(Selection::Link(a, b)), _) if subject == Selection::Link(b, a) => true,
        (None, Selection::Link(a, b)) if **gesture == Input::Heal => {
            link_state(
                &stage.lab.read(|session| describe::scene(session.timeline())),
                a.index(),
                b.index(),
            ) != LinkState::Open
        }
        (target, _) => target == Some(subject),
    };
    stage.allowed.awaited.iter().find(is_there).cloned()
}

/// The gestures of a `your move` on the messages and the links there, since keys reach only nodes.
fn awaited_near(stage: &Props, subject: Selection) -> Vec<Offer> {
    let mut offers = on_messages_at(stage, subject);
    offers.retain(|offer| stage.allowed.awaited.contains(&offer.input));
    let Selection::Node(node) = subject else { return offers };
    let others = (0..)
        .map(NodeId)
        .take(stage.lab.read(|session| session.timeline().nodes()))
        .filter(|it| *it != node);
    for other in others {
        if let Some(gesture) = awaited_at(stage, Selection::Link(node, other))
            && offers.iter().all(|offer| offer.input != gesture)
            && let Some(usual) = of_link(&stage.lab, node, other).usual.pop()
        {
            offers.push(Offer::new(usual.label, gesture));
        }
    }
    offers
}

/// What can be done to the messages on a link, or to a node. Keys reach a message only like this,
/// and a finger may have missed it.
fn on_messages_at(stage: &Props, subject: Selection) -> Vec<Offer> {
    let is_there = |id: &MessageId| match subject {
        Selection::Node(node) => id.to == node,
        Selection::Link(a, b) => [(a, b), (b, a)].contains(&(id.from, id.to)),
        _ => false,
    };
    let mut messages = Vec::from_iter(
        stage
            .lab
            .read(|session| describe::scene(session.timeline()))
            .messages
            .iter()
            .map(|it| it.name),
    );
    messages.sort_by_key(|id| id.from);
    let mut offers = Vec::new();
    for panel in messages
        .into_iter()
        .filter(is_there)
        .filter_map(|id| stage.lab.read(|it| describe::message_panel(it.timeline(), &id)))
    {
        let title =
            stage.lab.read_displayed(|session, display| message_title(session, display, &panel));
        for Action { label, input } in panel.actions {
            offers.push(Offer::new([&*label, ": ", &title].concat(), input));
        }
    }
    offers
}

pub(super) fn changes_sides(offer: &Offer) -> bool {
    matches!(offer.input, Input::Cut { .. } | Input::Heal)
}

fn from_action(action: Action) -> Offer {
    Offer::new(action.label, action.input)
}

fn of_node(stage: &Props, node: NodeId) -> Option<Offers> {
    if stage.lab.read(|session| session.timeline().absent_nodes()).contains(&node) {
        return None;
    }
    let mut panel = stage.lab.read(|session| describe::node_panel(session.timeline(), node))?;
    stage.lab.read(|session| narrow_actions(session, node, &mut panel.actions));
    let mut offers = Offers { title: panel.title, ..Offers::default() };
    let mut is_running = true;
    for offer in panel.actions.into_iter().map(from_action) {
        match (&offer.input, &stage.node_offers) {
            (Input::Restart { .. } | Input::Resume { .. }, _) => {
                is_running = false;
                offers.usual.insert(0, offer);
            }
            (Input::Request { .. }, Some(of_protocol)) => {
                let mut requests = of_protocol.emit(node).into_iter();
                offers.usual.extend(requests.next());
                offers.others.extend(requests.chain([offer]));
            }
            (Input::Crash { .. } | Input::Request { .. }, _) => offers.usual.push(offer),
            _ => offers.others.push(offer),
        }
    }
    let mut moves = side_changes(stage, node).into_iter();
    if is_running {
        offers.usual.extend(moves.next());
    }
    offers.others.extend(moves);
    offers.others.extend(link_card::links_of(stage, node));
    offers.rows = centre_card::moves_of(stage, node);
    Some(offers)
}

/// Cuts the node off unless it is alone already, or moves it to another side.
fn side_changes(stage: &Props, node: NodeId) -> Vec<Offer> {
    let mut offers = sides::moves(&stage.lab, node);
    let mut groups = sides::current(&stage.lab);
    if let Some(own) = groups.iter_mut().find(|side| side.len() > 1 && side.contains(&node)) {
        own.retain(|member| *member != node);
        groups.insert(0, vec![node]);
        offers.insert(
            0,
            Offer::new(words::plain("page-node-cut-off"), sides::input(&stage.lab, groups)),
        );
    } else if let [only] = offers.as_mut_slice() {
        only.label = words::plain("page-node-reconnect");
    }
    offers
}

/// The sender and the receiver, if the subject is a message.
pub(super) fn ends_of(lab: &LabHandle, subject: Selection) -> Option<[NodeId; 2]> {
    lab.read(|session| describe::ends_of_sending(session.timeline(), subject.sending(session)?))
}

fn of_client(lab: &LabHandle, id: ClientId) -> Option<Offers> {
    let clients = lab.read(|session| describe::clients(session.timeline()));
    let title = words::plain("page-card-client");
    clients.iter().any(|client| client.id == id).then(|| Offers { title, ..Offers::default() })
}

fn of_past_message(lab: &LabHandle, event: u32) -> Option<Offers> {
    let [from, to] = ends_of(lab, Selection::Sent(event))?;
    let title = [from, to].map(|node| lab.names().of(node)).join(" → ");
    let others = if from == to { Vec::new() } else { of_link(lab, from, to).usual };
    Some(Offers { title, others, ..Offers::default() })
}

fn of_message(lab: &LabHandle, id: MessageId) -> Option<Offers> {
    let panel = lab.read(|session| describe::message_panel(session.timeline(), &id))?;
    let is_usual = |offer: &Offer| !matches!(offer.input, Input::Duplicate { .. });
    let (usual, others) = panel.actions.into_iter().map(from_action).partition(is_usual);
    let mut offers = Offers { title: panel.title, usual, others, ..Offers::default() };
    let delay = Input::Delay { message: id, by_us: LONG_DELAY_US };
    offers.others.insert(0, Offer::new(words::plain("page-message-long-delay"), delay));
    // A click that was meant for a busy link often hits a message.
    if id.from != id.to {
        offers.others.append(&mut of_link(lab, id.from, id.to).usual);
    }
    Some(offers)
}

fn of_link(lab: &LabHandle, a: NodeId, b: NodeId) -> Offers {
    let names = lab.names();
    let label = |id: &str, from: NodeId, to: NodeId| {
        words::say(id, &[("from", names.of(from).into()), ("to", names.of(to).into())])
    };
    let cut = |from: NodeId, to: NodeId, both: bool| {
        let id = if both { "page-link-cut" } else { "page-link-cut-one" };
        Offer::new(label(id, from, to), Input::CutLink { from, to, both })
    };
    let heal = |from: NodeId, to: NodeId, both: bool| {
        let id = if both { "page-link-heal" } else { "page-link-heal-one" };
        Offer::new(label(id, from, to), Input::HealLink { from, to, both })
    };
    let (usual, others) = match link_state(
        &lab.read(|session| describe::scene(session.timeline())),
        a.index(),
        b.index(),
    ) {
        LinkState::Open => (cut(a, b, true), vec![cut(a, b, false), cut(b, a, false)]),
        LinkState::Cut => (heal(a, b, true), vec![heal(a, b, false), heal(b, a, false)]),
        LinkState::ForwardOnly | LinkState::BackwardOnly => {
            (heal(a, b, true), vec![cut(a, b, true)])
        }
        LinkState::Partitioned => {
            (sides::offer(lab, words::plain("page-heal-here"), sides::join(lab, [a, b])), vec![])
        }
    };
    let ends = [("one", names.of(a).into()), ("other", names.of(b).into())];
    Offers {
        title: words::say("page-link", &ends),
        usual: vec![usual],
        others,
        ..Offers::default()
    }
}
