//! How many copies a broadcast takes, and how often each node delivers it.

use super::{Latest, ROWS_MAX};
use crate::broadcast::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Figure, FigurePlace, Illustration, Noted, Phrase, Tint, Trail,
};

/// How many of the latest broadcasts have a bar.
const BROADCASTS_MAX: usize = 3;

/// The copies that have arrived from the beginning of each broadcast to that of the next.
pub(super) fn of_broadcasts(latest: &Latest<'_>) -> Illustration {
    let config = latest.moment.config;
    let notes = latest.moment.notes(&[note::BEGINS_BROADCAST, note::DELIVERS, note::PRUNES]);
    let each = notes.chunk_by(|_, next| next.kind != note::BEGINS_BROADCAST);
    let bar = |notes: &[Noted]| {
        let (begun, copies) = notes.split_first()?;
        let name = Phrase::new("message").with("origin", begun.node);
        let name = name.with("number", begun.value("number"));
        let has_duplicates = copies.iter().any(|copy| copy.kind == note::PRUNES);
        let tint = if has_duplicates { Tint::Warning } else { Tint::Good };
        (begun.kind == note::BEGINS_BROADCAST).then_some((name, copies.len() as u64, tint))
    };
    let mut bars: Vec<_> = each.rev().filter_map(bar).take(BROADCASTS_MAX).collect();
    bars.reverse();
    bars.resize(BROADCASTS_MAX, Default::default());
    let (mut bars, needed) = (Bars::new(Phrase::new("cost"), bars), u64::from(config.nodes) - 1);
    bars.unit = Some("copy-count");
    bars.level = Some((needed, Phrase::new("one-each")));
    // Flooding sends a copy over each end of each link, except back.
    bars.axis_min = u64::from(config.active_view * config.nodes).saturating_sub(needed);
    let mut picture = latest.graph();
    picture.figure = Some(Figure::Bars(bars));
    picture.figure_place = FigurePlace::Below(27);
    picture.has_much_traffic = false;
    picture
}

pub(super) fn delivered(latest: &Latest<'_>) -> Illustration {
    let nodes = latest.moment.subject.choose(&latest.moment.node_ids(), ROWS_MAX);
    let bars = nodes.into_iter().map(|node| {
        let times = latest.times_delivered(node);
        (Phrase::of(node), times, if times > 1 { Tint::Warning } else { Tint::Good })
    });
    let mut bars = Bars::new(Phrase::new("deliveries"), bars.collect());
    bars.unit = Some("times");
    bars.level = Some((1, Phrase::new("once")));
    let mut picture = latest.graph();
    // Which links are eager plays no part.
    picture.trails.iter_mut().flatten().for_each(|link| *link = Trail::line(link.from, link.to));
    picture.figure = Some(Figure::Bars(bars));
    picture.figure_place = FigurePlace::Right(36);
    picture
}
