//! What the marks on the stage mean. The same texts stand beside the pointer and in the help.

use crate::base::node_names::NodeNames;
use crate::base::words::{self, TextArgument, say};
use crate::diagram::geometry::{Point, Rect, distance_to_rect};
use crate::diagram::link_state::{LinkState, link_state};
use faultline_picture::{
    CardPart, Mark, MessageState, Scene, SceneMessage, SceneNode, Shape, Subject,
};
use faultline_session::{Session, describe};
use faultline_sim::Condition;

/// What something is called, and what it means.
type Meaning = [String; 2];

/// How far from a text the pointer is still on it.
const TEXT_REACH: f32 = 5.0;

/// The meaning of a mark at a point of it; `None` if the run does not have it any more.
pub(super) fn explain(session: &Session, mark: &Mark, point: Point) -> Option<Meaning> {
    let (scene, names) = (describe::scene(session.timeline()), NodeNames::of_run(session));
    match mark.subject {
        Subject::Node(id) | Subject::InFigure(id) => {
            let node = scene.nodes.get(id.index())?;
            let is_card = matches!(mark.subject, Subject::Node(_));
            part_at(session.timeline().protocol(), node, &names, mark, point).or_else(|| {
                let [role, meaning] = role(node);
                let (name, is_named) =
                    (names.of(id), names.of(id) != session.timeline().short_name(id));
                let says_more = (is_named || !is_card) && !name.eq_ignore_ascii_case(&role);
                Some([if says_more { [name, role].join(" · ") } else { role }, meaning])
            })
        }
        Subject::Message(name) => scene.messages.iter().find(|it| it.name == name).map(message),
        _ if mark.sent_by.is_some() => None,
        Subject::Link(from, to) => Some(match link_state(&scene, from.index(), to.index()) {
            LinkState::Open => return None,
            LinkState::Partitioned => generic("page-mark-partition", &[]),
            _ => generic("page-mark-cut-link", &[]),
        }),
        Subject::Partition => Some(generic("page-mark-partition", &[])),
        Subject::Violation => {
            let properties = describe::properties(session.timeline()).into_iter();
            let last = properties.max_by_key(|it| it.broken.as_ref().map(|broken| broken.event))?;
            Some([last.name, last.statement])
        }
        _ => None,
    }
}

/// The part of a node at a point, if it has a meaning of its own.
fn part_at(
    protocol: &str,
    node: &SceneNode,
    names: &NodeNames,
    mark: &Mark,
    point: Point,
) -> Option<Meaning> {
    match mark.part_at(point) {
        Some(CardPart::Disk) => Some(generic("page-mark-storage", &[])),
        Some(CardPart::Votes) => votes(node),
        Some(CardPart::Timer) => timer(node),
        _ if !matches!(mark.subject, Subject::Node(_)) => None,
        _ => {
            let Some(Shape::Box(outline, ..)) = mark.shapes.first() else { return None };
            let is_outside = distance_to_rect(point, *outline) > 1.0;
            badge(protocol, node)
                .filter(|[label, _]| mark.shapes.iter().any(|it| is_on_label(it, label, point)))
                .or_else(|| ring(node, names).filter(|_| is_outside))
        }
    }
}

/// Whether a point is on this label, which is a whole text or the end of one.
fn is_on_label(shape: &Shape, label: &str, point: Point) -> bool {
    let Shape::Text(rect, text, ..) = shape else { return false };
    let letters = |text: &str| f32::from(u16::try_from(text.chars().count()).unwrap_or(u16::MAX));
    let left = rect.right - rect.size().x * letters(label) / letters(text);
    text.ends_with(label) && distance_to_rect(point, Rect { left, ..*rect }) <= TEXT_REACH
}

fn role(node: &SceneNode) -> Meaning {
    match node.condition {
        Condition::Up => generic(node.role_word, &[]),
        Condition::Down => generic("page-mark-crashed", &[]),
        Condition::Paused => generic("page-mark-paused", &[]),
    }
}

fn timer(node: &SceneNode) -> Option<Meaning> {
    let timer = node.countdowns.first()?;
    let left = words::span(timer.remaining);
    let arguments = [("timer", words::plain(timer.word).into()), ("left", left.into())];
    Some([say("page-mark-timer", &arguments), meaning_of(timer.word)])
}

fn badge(protocol: &str, node: &SceneNode) -> Option<Meaning> {
    Some(generic(words::id(&[protocol, "badge"])?, &[("number", node.badge?.into())]))
}

fn votes(node: &SceneNode) -> Option<Meaning> {
    let votes = node.vote_count.as_ref()?;
    let arguments = [("yes", votes.yes.len().into()), ("enough", votes.enough.into())];
    Some(generic("page-mark-votes", &arguments))
}

/// The ring around a node that contradicts a property, or that others suspect.
fn ring(node: &SceneNode, names: &NodeNames) -> Option<Meaning> {
    if node.witness {
        return Some(generic("page-mark-violation", &[]));
    }
    let by = [("nodes", names.list(&node.suspected_by).into())];
    (!node.suspected_by.is_empty()).then(|| generic("page-mark-suspicion", &by))
}

fn message(message: &SceneMessage) -> Meaning {
    match message.fate {
        MessageState::Lost { .. } => [words::plain(message.word), words::plain("page-mark-lost")],
        MessageState::Flying | MessageState::Held => generic(message.word, &[]),
    }
}

fn generic(word: &str, arguments: &[(&str, TextArgument)]) -> Meaning {
    [say(word, arguments), meaning_of(word)]
}

/// Every role, message and timer has a meaning, which is an attribute of its name.
fn meaning_of(word: &str) -> String {
    words::plain(&[word, "-meaning"].concat())
}

/// What the words and signs on the stage mean, each once: for readers without a pointer.
pub(crate) fn all(session: &Session) -> Vec<Meaning> {
    super::add_styles_and_texts();
    let (Scene { nodes, messages, cut_links, sides, .. }, names) =
        (describe::scene(session.timeline()), NodeNames::of_run(session));
    let mut found: Vec<Option<Meaning>> = nodes.iter().map(|node| Some(role(node))).collect();
    for node in &nodes {
        found.extend([
            timer(node),
            badge(session.timeline().protocol(), node),
            votes(node),
            ring(node, &names),
        ]);
    }
    found.push(Some(generic("page-mark-storage", &[])));
    found.extend(messages.iter().map(|it| Some(message(it))));
    found.push((!cut_links.is_empty()).then(|| generic("page-mark-cut-link", &[])));
    found.push((!sides.is_empty()).then(|| generic("page-mark-partition", &[])));
    let mut meanings: Vec<Meaning> = Vec::new();
    for meaning in found.into_iter().flatten() {
        // Timers and terms have other numbers on other nodes, and the same meaning.
        if meanings.iter().all(|known| known[1] != meaning[1]) {
            meanings.push(meaning);
        }
    }
    meanings
}
