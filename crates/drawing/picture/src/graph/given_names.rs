//! Shortens a name from the scenario. Its readers have never seen the ids of the nodes.

use crate::base::font::Font;
use crate::input::shown_run::ShownRun;
use faultline_kernel::NodeId;

/// The longest short form that fits and could not mean another node: the start of the name, or
/// else its start and its end. The ellipsis is left out if at most three letters remain.
pub(super) fn shortened(
    run: &ShownRun<'_>,
    node: NodeId,
    font: Font,
    width: f32,
) -> Option<String> {
    let name = run.source.given_name(node)?;
    let others = run.scene.nodes.iter().filter(|other| other.id != node);
    let others = others.filter_map(|other| run.source.given_name(other.id));
    let cuts: Vec<usize> = name.char_indices().map(|(at, _)| at).chain([name.len()]).collect();
    let letters = cuts.len() - 1;
    let form = |first: usize, last: usize| {
        let (start, end) = (&name[..cuts[first]], &name[cuts[letters - last]..]);
        let text = [start.trim_end(), if first + last > 3 { "…" } else { "" }, end].concat();
        let could_mean = |other: &str| other.starts_with(start) && other.ends_with(end);
        (font.width(&text) <= width && !others.clone().any(could_mean)).then_some(text)
    };
    (0..letters).find_map(|last| (1..letters - last).rev().find_map(|first| form(first, last)))
}
