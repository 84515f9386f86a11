//! Warns if the numbers in names such as `P1 P2 P3` are not those that the protocol goes by.

use crate::reading::cast::Cast;
use crate::reading::ranges::numbered;
use faultline_kernel::{NodeId, Time, Value};

/// A node whose name ends in a number.
struct Numbered<'a> {
    name: &'a str,
    written: u64,
    actual: u64,
}

/// The warning for the first line, if it needs one.
pub(crate) fn warning(cast: &Cast<'_>) -> Option<String> {
    let phrasebook = cast.vocabulary.phrasebook;
    let [field, advice] =
        phrasebook.rank.or(phrasebook.position).filter(|_| cast.origin.is_none())?;
    let mut run = cast.lab.start(&cast.bare_scenario()).ok()?;
    // A node has the fields of its memory once it has started.
    run.advance(Time::ZERO, u32::MAX);
    let read = |node: NodeId| {
        let (name, view) = (cast.name(node), run.head().node_view(node));
        let actual = match view.fields.iter().find(|it| it.id == field)?.value {
            Value::Number(number) => number,
            Value::Label(digits) => digits.as_str().parse().ok()?,
            _ => return None,
        };
        Some(Numbered { name, written: numbered(name)?.1.into(), actual })
    };
    let has_own_names = cast.nodes().any(|node| cast.name(node) != node.to_string());
    let nodes = Vec::from_iter(cast.nodes().filter_map(read));
    let is_overtaken = |node: &&Numbered<'_>| {
        nodes.iter().any(|other| node.written < other.written && node.actual > other.actual)
    };
    // `N1 N2 N3` only counts the nodes, whereas `N8 N14 N21` gives their positions.
    let gives_positions = phrasebook.position.is_some()
        && nodes.windows(2).any(|pair| pair[1].written != pair[0].written + 1);
    let is_misplaced = |node: &&Numbered<'_>| gives_positions && node.written != node.actual;
    let Numbered { name, actual, .. } =
        nodes.iter().find(|node| is_overtaken(node) || is_misplaced(node))?;
    has_own_names.then(|| {
        format!("a name does not set a node’s {field}: {name} has {field} {actual}; {advice}")
    })
}
