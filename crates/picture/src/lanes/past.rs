//! The recent past that lanes show.

use super::decisive::Decisive;
use super::{ARROWS_MAX, EVENTS_MAX, arrows, clients, history};
use crate::input::shown_run::ShownRun;
use crate::input::space_time::{Arrow, SpaceTime};
use faultline_kernel::illustration::{LaneMessages, Lanes};
use faultline_kernel::{MessageKind, NodeId, Time};
use faultline_sim::MarkLevel;

pub(super) struct RecentPast {
    /// The run with the arrows that the lanes show.
    pub(super) past: SpaceTime,
    /// The time from which on it was read.
    pub(super) from: Time,
    /// The time from which on no arrow, event or bar is dropped for being one too many.
    pub(super) complete_since: Time,
}

impl RecentPast {
    pub(super) fn of(
        run: &ShownRun<'_>,
        lanes: &Lanes,
        nodes: &[NodeId],
        decisive: &Decisive,
    ) -> Self {
        if let LaneMessages::Only(ids) = lanes.messages {
            let is_known = |id: &&str| run.protocol.messages.iter().any(|kind| kind.id == *id);
            debug_assert!(
                ids.iter().all(is_known),
                "lanes name a kind of message that is not there"
            );
        }
        let (now, horizon) = (run.scene.moment.time, history(run).horizon());
        // On an even axis, an earlier beginning would leave too little for what the view is about.
        let since =
            lanes.since.map(|it| if is_elastic(lanes) { decisive.with_background(it) } else { it });
        let from = since.map_or(horizon, |since| since.clamp(horizon, now.max(horizon)));
        let mut past = history(run).since(from);
        past.marks.retain(|it| {
            it.kind != Some(MarkLevel::Broken) || run.is_promised(it.time, Some(it.node))
        });
        let has_stressed = lanes.arrows.iter().any(|it| it.is_stressed);
        past.arrows.retain(|arrow| {
            let has_lanes = nodes.contains(&arrow.from) && nodes.contains(&arrow.to);
            let is_stressed = || has_stressed && arrows::is_stressed(run, lanes, arrow);
            has_lanes
                && arrow.from != arrow.to
                && (shows(run, lanes, arrow, decisive) || is_stressed())
        });
        let dropped = [
            last_dropped(&past.arrows, ARROWS_MAX).map(|arrow| arrow.sent),
            last_dropped(&lanes.events, EVENTS_MAX).map(|event| event.time),
            last_dropped(&lanes.bars, EVENTS_MAX).and_then(|bar| bar.until),
        ];
        let complete_since = dropped.into_iter().flatten().fold(horizon, Time::max);
        past.arrows.drain(..past.arrows.len().saturating_sub(ARROWS_MAX));
        if lanes.arrows.iter().any(|it| it.is_hidden) {
            past.arrows
                .retain(|it| arrows::described(run, lanes, it).is_none_or(|it| !it.is_hidden));
        }
        Self { past, from, complete_since }
    }
}

/// The item before the last so many.
fn last_dropped<T>(all: &[T], kept: usize) -> Option<&T> {
    all.iter().nth_back(kept)
}

/// Whether words and messages may widen their times on the axis.
pub(super) fn is_elastic(lanes: &Lanes) -> bool {
    let has_arrows = lanes.messages != LaneMessages::None || clients::count(lanes) > 0;
    has_arrows && lanes.window.is_none() && !lanes.is_to_scale
}

fn shows(run: &ShownRun<'_>, lanes: &Lanes, arrow: &Arrow, decisive: &Decisive) -> bool {
    match lanes.messages {
        // A routine message is news if it has led to what has just happened.
        LaneMessages::News if decisive.is_cause(arrow) => true,
        LaneMessages::To(node) => arrow.to == node,
        LaneMessages::Described => arrows::described(run, lanes, arrow).is_some(),
        _ => shows_kind(lanes, arrow.kind),
    }
}

/// Whether all messages of a kind are shown.
pub(super) fn shows_kind(lanes: &Lanes, kind: &MessageKind) -> bool {
    match lanes.messages {
        LaneMessages::All => true,
        LaneMessages::News => !kind.routine,
        LaneMessages::Only(ids) => ids.contains(&kind.id),
        _ => false,
    }
}
