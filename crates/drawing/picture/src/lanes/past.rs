//! The recent past that lanes show.

use super::decisive::Decisive;
use super::{ARROWS_MAX, EVENTS_MAX, clients, history, latest};
use crate::input::shown_run::ShownRun;
use crate::input::space_time::{Arrow, ArrowEnd, SpaceTime};
use faultline_kernel::illustration::{LaneArrow, LaneMessages, Lanes};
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
            debug_assert!(ids.iter().all(is_known), "lanes name an unknown kind of message");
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
            let is_shown = || shows(run, lanes, arrow, decisive);
            let is_stressed = || has_stressed && is_stressed(run, lanes, arrow);
            has_lanes && arrow.from != arrow.to && (is_shown() || is_stressed())
        });
        let last_dropped = [
            past.arrows.iter().nth_back(ARROWS_MAX).map(|arrow| arrow.sent),
            lanes.events.iter().nth_back(EVENTS_MAX).map(|event| event.time),
            lanes.bars.iter().nth_back(EVENTS_MAX).and_then(|bar| bar.until),
        ];
        let complete_since = last_dropped.into_iter().flatten().fold(horizon, Time::max);
        past.arrows.drain(..past.arrows.len().saturating_sub(ARROWS_MAX));
        if lanes.arrows.iter().any(|it| it.is_hidden) {
            past.arrows.retain(|it| described(run, lanes, it).is_none_or(|it| !it.is_hidden));
        }
        Self { past, from, complete_since }
    }
}

/// What the protocol says of a message.
pub(super) fn described<'a>(
    run: &ShownRun<'_>,
    lanes: &'a Lanes,
    arrow: &Arrow,
) -> Option<&'a LaneArrow> {
    let handled = history(run).handled_at(arrow);
    // Messages that have waited are received together, so that time would not tell them apart.
    let reached = history(run).waited_since(arrow).map_or(arrow.end, ArrowEnd::Arrived);
    latest(&lanes.arrows, 2 * ARROWS_MAX).iter().rev().find(|it| {
        let (node, peer, is_then) = match it.is_sent {
            true => (arrow.from, arrow.to, it.time == handled),
            false if it.time == LaneArrow::NOT_YET => {
                (arrow.to, arrow.from, matches!(arrow.end, ArrowEnd::UnderWay(_)))
            }
            false => (arrow.to, arrow.from, reached == ArrowEnd::Arrived(it.time)),
        };
        is_then && it.node == node && it.peer.is_none_or(|it| it == peer)
    })
}

/// Whether the protocol wants a message drawn, whatever its kind.
pub(super) fn is_stressed(run: &ShownRun<'_>, lanes: &Lanes, arrow: &Arrow) -> bool {
    described(run, lanes, arrow).is_some_and(|it| it.is_stressed)
}

/// When a message arrived or was lost.
pub(super) fn ended(arrow: &Arrow) -> Option<Time> {
    match arrow.end {
        ArrowEnd::Arrived(time) | ArrowEnd::Lost(time, _) => Some(time),
        ArrowEnd::UnderWay(_) => None,
    }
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
        LaneMessages::Described => described(run, lanes, arrow).is_some(),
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
