//! How many copies a broadcast takes, and how often each node delivers it.

use super::super::Broadcast;
use super::super::protocol_info::note;
use super::times_delivered;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bars, Illustrated, PastNote, Phrase, Tint};

/// How many of the latest broadcasts have a bar, and how many of the first nodes.
const BROADCASTS_MAX: usize = 3;
const NODES_MAX: usize = 12;

/// The copies that have arrived from the beginning of each broadcast to that of the next.
pub(super) fn of_broadcasts(moment: &Illustrated<'_, Broadcast>, notes: &[PastNote]) -> Bars {
    let needed = u64::from(moment.config.nodes) - 1;
    let each = notes.chunk_by(|_, next| next.2.kind != note::BEGINS_BROADCAST);
    let bar = |notes: &[PastNote]| {
        let ((_, origin, begins), copies) = notes.split_first()?;
        let name = Phrase::new("message").with("origin", *origin).with("number", begins.args[0]);
        let has_duplicates = copies.iter().any(|(.., it)| it.kind == note::PRUNES);
        let tint = if has_duplicates { Tint::Warning } else { Tint::Good };
        (begins.kind == note::BEGINS_BROADCAST).then_some((name, copies.len() as u64, tint))
    };
    let mut bars: Vec<_> = each.rev().filter_map(bar).take(BROADCASTS_MAX).collect();
    bars.reverse();
    bars.resize(BROADCASTS_MAX, (Phrase::default(), 0, Tint::Plain));
    let mut bars = Bars::new(Phrase::new("cost"), bars);
    (bars.unit, bars.level) = (Some("copy-count"), Some((needed, Phrase::new("one-each"))));
    // Flooding sends a copy over each end of each link, except back.
    bars.axis_min = (u64::from(moment.config.active_view) * (needed + 1)).saturating_sub(needed);
    bars
}

/// How often each node has delivered the broadcast that began with this note.
pub(super) fn delivered(moment: &Illustrated<'_, Broadcast>, begins: Option<&PastNote>) -> Bars {
    let bars = moment.nodes().take(NODES_MAX).map(|(member, node, _)| {
        let times = node.map_or(0, |node| times_delivered(node, begins));
        (Phrase::of(member.id), times, if times > 1 { Tint::Warning } else { Tint::Good })
    });
    let mut bars = Bars::new(Phrase::new("deliveries"), bars.collect());
    (bars.unit, bars.level) = (Some("times"), Some((1, Phrase::new("once"))));
    bars
}
