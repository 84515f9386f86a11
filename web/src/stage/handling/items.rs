//! The actions on a card: three in its row, and the rest under *More*.

use super::offers;
use crate::actions::allowed::{Inspection, Offer};
use crate::actions::user_actions::{Dialog, Selection, Topic, UserAction};
use crate::base::words;
use crate::stage::Props;
use crate::widgets::icons::Icon;
use faultline_explain::damage_form;
use faultline_explain::playground::KnobOffer;
use faultline_kernel::NodeId;
use faultline_scenario::Input;
use faultline_session::describe;

/// How many actions come before *More*.
const ACTIONS_MAX: usize = 3;

/// What a button of the menu does.
#[derive(Clone)]
pub(super) enum Choice {
    Send(Vec<UserAction>),
    /// Catches the next message to this node.
    Catch(NodeId),
    More,
}

pub(super) struct Item {
    pub(super) label: String,
    pub(super) icon: Option<Icon>,
    pub(super) choice: Choice,
}

/// The items of the row, and those under *More*.
pub(super) fn arrange(
    stage: &Props,
    subject: Selection,
    [usual, others]: [Vec<Offer>; 2],
    knobs: &[KnobOffer],
) -> [Vec<Item>; 2] {
    let mut items = with_knobs(stage, usual, knobs);
    let mut shown = if items.is_empty() { ACTIONS_MAX } else { items.len().min(ACTIONS_MAX) };
    items.extend(others.into_iter().map(item_of));
    let changes = items.len();
    items.extend(further_items(stage, subject));
    if subject.is_only_read() {
        // Those of a past message are only about its link.
        items.rotate_left(changes);
    } else if matches!(subject, Selection::Link(..))
        && shown < ACTIONS_MAX
        && items.len() > ACTIONS_MAX.max(changes)
    {
        // *Why?* stays in the row, and the cuts of one direction go under *More* together.
        items[shown..=changes].rotate_right(1);
        shown += 1;
    }
    let more = items.split_off(if items.len() <= ACTIONS_MAX { items.len() } else { shown });
    [items, more]
}

/// The usual actions. A knob that is about the node takes the place of its request, which the
/// toolbar has too.
fn with_knobs(stage: &Props, mut usual: Vec<Offer>, knobs: &[KnobOffer]) -> Vec<Item> {
    let allowed = &stage.allowed;
    let is_free = allowed.permits.is_none()
        && allowed.awaited.is_empty()
        && (allowed.inspection >= Inspection::State || stage.node_offers.is_some());
    if knobs.is_empty() || !is_free || stage.lab.read(|session| session.story().task()).is_some() {
        return usual.into_iter().map(item_of).collect();
    }
    let request = usual.iter().position(|offer| matches!(offer.input, Input::Request { .. }));
    let request = request.map(|index| item_of(usual.remove(index)));
    let knobs = knobs.iter().map(|knob| Item {
        label: knob.label.clone(),
        icon: Some(Icon::Warning),
        choice: Choice::Send(vec![UserAction::Set(knob.setting, knob.value)]),
    });
    usual.into_iter().map(item_of).chain(knobs).chain(request).collect()
}

fn item_of(offer: Offer) -> Item {
    let icon = match offer.input {
        Input::Crash { .. } => Some(Icon::Crash),
        Input::Restart { .. } => Some(Icon::Again),
        Input::Resume { .. } => Some(Icon::Play),
        Input::Request { .. } => Some(Icon::Pencil),
        Input::Cut { .. } | Input::CutLink { .. } => Some(Icon::Cut),
        Input::Heal | Input::HealLink { .. } => Some(Icon::Heal),
        Input::Deliver { .. } => Some(Icon::Request),
        Input::Drop { .. } => Some(Icon::Close),
        Input::Delay { .. } | Input::Fire { .. } => Some(Icon::Timer),
        _ => None,
    };
    Item { label: offer.label, icon, choice: Choice::Send(offer.actions) }
}

/// The items that do not change the run by themselves.
fn further_items(stage: &Props, subject: Selection) -> Vec<Item> {
    let (allowed, mut items) = (&stage.allowed, Vec::new());
    let mut add = |id, choice| items.push(Item { label: words::plain(id), icon: None, choice });
    let send = |action| Choice::Send(vec![action]);
    if let Selection::Node(node) = subject {
        if stage.writes_lines() {
            add("page-script-rename", send(UserAction::Rename(node)));
        }
        if allowed.permits.is_none()
            && stage.lab.read(|session| damage_form::can_damage(session, node))
        {
            add("page-damage", send(UserAction::ShowDialog(Some(Dialog::Damage(node)))));
        }
        if super::aim::can_catch(stage) && !allowed.is_invited {
            add("page-actions-catch", Choice::Catch(node));
        }
    }
    if allowed.inspection >= Inspection::Causes {
        add("page-why", send(UserAction::ExplainTopic(Topic::Card(subject))));
        // Keys reach messages and clients only through these items.
        for (id, neighbour) in neighbours(stage, subject) {
            add(id, send(UserAction::Select(Some(neighbour))));
        }
    }
    items
}

/// The cards to which a card leads, each with the id of its label: from a node to its latest
/// message and its first client, and from each of those to the others.
fn neighbours(stage: &Props, subject: Selection) -> Vec<(&'static str, Selection)> {
    let ends = offers::ends_of(&stage.lab, subject);
    let found = stage.lab.read(|session| {
        let now = session.timeline().event_count();
        let before = |node, end: u32| {
            describe::sending_to(session.timeline(), node, (0..end).rev()).map(Selection::Sent)
        };
        match (subject, subject.sending(session).zip(ends)) {
            (_, Some((event, [_, to]))) => vec![
                ("page-card-previous", before(to, event)),
                (
                    "page-actions-next",
                    describe::sending_to(session.timeline(), to, event + 1..now)
                        .map(Selection::Sent),
                ),
            ],
            (Selection::Node(node), _) => {
                let client = describe::clients(session.timeline())
                    .into_iter()
                    .find(|client| client.node == node);
                let client = client.map(|client| Selection::Client(client.id));
                vec![("page-card-latest", before(node, now)), ("page-card-client", client)]
            }
            (Selection::Client(id), _) => {
                let others =
                    describe::clients(session.timeline()).into_iter().map(|client| client.id);
                let next = others.filter(|it| *it != id).min_by_key(|it| (*it < id, *it));
                vec![("page-card-next-client", next.map(Selection::Client))]
            }
            _ => Vec::new(),
        }
    });
    found.into_iter().filter_map(|(id, card)| Some((id, card?))).collect()
}
