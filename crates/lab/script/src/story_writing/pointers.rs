//! Writes what a step points at.

use super::{Lack, Writer, items, node_word, one_line, read, text};
use crate::playing::emphasis::names_node;
use crate::reading::cast::{Cast, Who};
use crate::reading::patterns::as_word;
use crate::reading::pointing::Pointed;
use crate::reading::statement::StoryLine;
use faultline_kernel::NodeId;
use serde_json::Value;

impl Writer<'_> {
    /// Unless it has to be exact, a caption that names its nodes needs no line.
    pub(super) fn pointer(&mut self, step: &Value, is_exact: bool) {
        for point in std::iter::once(&step["point"]).chain(items(&step["point"]["also"])) {
            self.point(point, text(&step["text"]), is_exact);
        }
    }

    fn point(&mut self, point: &Value, caption: &str, is_exact: bool) {
        let targets = Vec::from_iter(items(&point["on"]).iter().filter_map(Value::as_str));
        let mut callout = Some(one_line(text(&point["words"]))).filter(|it| !it.is_empty());
        let is_named = |target: &&str| {
            let name = NodeId::parse(target).and_then(|node| self.cast.names.get(node.index()));
            name.is_some_and(|name| names_node(caption, name))
        };
        if !is_exact && callout.is_none() && targets.iter().all(is_named) {
            return;
        }
        if targets.is_empty() {
            self.push("  point at nothing".to_owned());
        }
        for group in
            targets.chunk_by(|one, next| NodeId::parse(one).and(NodeId::parse(next)).is_some())
        {
            let ending = callout.take().map_or_else(String::new, |words| [": ", &words].concat());
            let spellings = spellings(&self.cast, group).unwrap_or_default();
            let mut lines = spellings.iter().map(|it| ["  point at ", it, &ending].concat());
            match lines.find(|line| targets_of(&self.cast, line) == group) {
                Some(line) => self.push(line),
                None => self.lack(Lack::Pointer),
            }
        }
    }
}

/// The targets that a line has in any run.
fn targets_of(cast: &Cast<'_>, line: &str) -> Vec<String> {
    let id = |who: &Who| if let Who::Node(node) = who { node.to_string() } else { String::new() };
    match read(cast, line) {
        Some(StoryLine::Point(Pointed::Nodes(nodes), _)) => nodes.iter().map(id).collect(),
        Some(StoryLine::Point(Pointed::Part(target), _)) => vec![target],
        _ => Vec::new(),
    }
}

/// Words for one target or for several nodes, with the most natural ones first.
fn spellings(cast: &Cast<'_>, targets: &[&str]) -> Option<Vec<String>> {
    let nodes: Option<Vec<String>> = targets.iter().map(|id| node_word(cast, id)).collect();
    if let Some(nodes) = nodes {
        return Some(vec![nodes.join(" ")]);
    }
    let target = targets.first()?;
    let (part, place) = target.split_at(target.find([':', '#']).unwrap_or(target.len()));
    let (preposition, part) = part_words(cast, part)?;
    let labels = match place.split_at_checked(1) {
        None => return Some(vec![part]),
        Some((":", words)) => {
            vec![format!("the words \"{words}\""), format!("the words '{words}'")]
        }
        Some((_, label)) => {
            let name = node_word(cast, label).map(|name| ["the name ", &name].concat());
            name.into_iter().chain([as_word(label), format!("the label \"{label}\"")]).collect()
        }
    };
    Some(labels.iter().map(|label| format!("{label} {preposition} {part}")).collect())
}

/// The words for a part of the picture, after the preposition that puts a label there.
fn part_words(cast: &Cast<'_>, part: &str) -> Option<(&'static str, String)> {
    if let Some((from, to)) = part.split_once('>') {
        let end = |keyword: &str, id| match id {
            "*" => Some(String::new()),
            _ => Some([keyword, &node_word(cast, id)?].concat()),
        };
        let links = if part.contains('*') { "the links" } else { "the link" };
        return Some(("on", [links, &end(" from ", from)?, &end(" to ", to)?].concat()));
    }
    Some(match (part, part.strip_prefix("figure."), part.strip_prefix('c')) {
        ("figure" | "premise", ..) => ("in", ["the ", part].concat()),
        ("client", ..) => ("of", "every client".to_owned()),
        (_, Some(node), _) => ("of", node_word(cast, node)? + " in the figure"),
        (.., Some(number)) => ("of", ["client ", number].concat()),
        _ => ("inside", node_word(cast, part)?),
    })
}
