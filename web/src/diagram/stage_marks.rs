//! What the marks on the stage mean. The same texts stand beside the pointer and in the legend.

use crate::base::lab::{Condition, MessageId, MessageState, NodeId, Scene, SceneNode};
use crate::base::words::{self, TextArgument, say};
use crate::diagram::draw::node::NodePart;

/// A mark on the stage.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum StageMark {
    Node(NodeId, NodePart),
    Message(MessageId),
    CutLink,
    Partition,
}

/// What a mark is called, and what it means; `None` if the scene does not have it any more.
pub(crate) fn explain(scene: &Scene, protocol: &str, mark: StageMark) -> Option<[String; 2]> {
    match mark {
        StageMark::Node(id, part) => {
            let node = scene.nodes.get(id.index())?;
            explain_part(node, protocol, part)
        }
        StageMark::Message(name) => {
            let message = scene.messages.iter().find(|message| message.name == name)?;
            let meaning = match message.fate {
                MessageState::Lost { .. } => words::plain("page-mark-lost"),
                MessageState::Flying | MessageState::Held => meaning_of(message.word),
            };
            Some([words::plain(message.word), meaning])
        }
        StageMark::CutLink => Some(generic("page-mark-cut-link", &[])),
        StageMark::Partition => Some(generic("page-mark-partition", &[])),
    }
}

fn explain_part(node: &SceneNode, protocol: &str, part: NodePart) -> Option<[String; 2]> {
    let own = |kind: &str, arguments: &[(&str, TextArgument)]| {
        let word = words::id(&[protocol, kind])?;
        Some([say(word, arguments), meaning_of(word)])
    };
    match part {
        NodePart::Role => Some(match node.condition {
            Condition::Up => [words::plain(node.role_word), meaning_of(node.role_word)],
            Condition::Down => generic("page-mark-crashed", &[]),
            Condition::Paused => generic("page-mark-paused", &[]),
        }),
        NodePart::Timer => {
            let timer = node.countdowns.first()?;
            let left = words::span(timer.remaining);
            let arguments = [("timer", words::plain(timer.word).into()), ("left", left.into())];
            Some([say("page-mark-timer", &arguments), meaning_of(timer.word)])
        }
        NodePart::Badge => own("badge", &[("number", node.badge?.into())]),
        NodePart::Strip => own("strip", &[]),
        NodePart::Votes => {
            let votes = node.vote_count.as_ref()?;
            let arguments = [("yes", votes.yes.len().into()), ("enough", votes.enough.into())];
            Some(generic("page-mark-votes", &arguments))
        }
        NodePart::Storage => Some(generic("page-mark-storage", &[])),
        NodePart::Violation => Some(generic("page-mark-violation", &[])),
        NodePart::Suspicion => {
            let by: Vec<String> = node.suspected_by.iter().map(ToString::to_string).collect();
            Some(generic("page-mark-suspicion", &[("nodes", by.join(", ").into())]))
        }
    }
}

fn generic(word: &str, arguments: &[(&str, TextArgument)]) -> [String; 2] {
    [say(word, arguments), meaning_of(word)]
}

/// Every role, message and timer has a meaning, which is an attribute of its name.
fn meaning_of(word: &str) -> String {
    words::plain(&[word, "-meaning"].concat())
}

/// The marks that a reader sees now, each kind once.
pub(crate) fn visible(scene: &Scene, protocol: &str) -> Vec<(StageMark, [String; 2])> {
    const PARTS: [NodePart; 8] = [
        NodePart::Role,
        NodePart::Timer,
        NodePart::Badge,
        NodePart::Votes,
        NodePart::Strip,
        NodePart::Storage,
        NodePart::Violation,
        NodePart::Suspicion,
    ];
    let on_nodes = PARTS.into_iter().flat_map(|part| {
        let has_part = move |node: &&SceneNode| part.is_on(node);
        scene.nodes.iter().filter(has_part).map(move |node| StageMark::Node(node.id, part))
    });
    let messages = scene.messages.iter().map(|message| StageMark::Message(message.name));
    let cut_link = (!scene.cut_links.is_empty()).then_some(StageMark::CutLink);
    let partition = (!scene.sides.is_empty()).then_some(StageMark::Partition);
    let mut marks: Vec<(StageMark, [String; 2])> = vec![];
    for mark in on_nodes.chain(messages).chain(cut_link).chain(partition) {
        let Some(text) = explain(scene, protocol, mark) else { continue };
        // Timers and terms have other numbers on other nodes, and the same meaning.
        if marks.iter().all(|(_, known)| known[1] != text[1]) {
            marks.push((mark, text));
        }
    }
    marks
}
