//! Puts the events into columns. In a column messages arrive, then the lanes say what their nodes
//! did, and then messages leave.
//!
//! The events of a node keep their order, and so do events that are further apart than a message
//! takes. Messages that reach a node one after the other meet in one point, unless it acts between.

use super::{At, End, Event, EventKind, Sequence};
use std::collections::{BTreeMap, BTreeSet};

/// The first column has no events. It stands for all that happened before the diagram begins.
pub(super) struct Columns {
    pub(super) count: usize,
    of_events: BTreeMap<At, usize>,
    /// The index of the arrow that ends in an event; of several, the one that was sent last.
    pub(super) endings: BTreeMap<At, usize>,
}

/// The latest column of a lane.
#[derive(Clone, Default)]
struct Latest {
    column: usize,
    /// The lanes from which messages have arrived in it.
    senders: Vec<usize>,
    has_acted: bool,
    has_sent: bool,
}

impl Columns {
    pub(super) fn of(sequence: &Sequence) -> Self {
        let ending = |(index, arrow): (usize, &super::Arrow)| match arrow.end {
            End::Delivered(at) | End::Lost(at) => Some((at, index)),
            End::InFlight => None,
        };
        let endings = sequence.arrows.iter().enumerate().filter_map(ending).collect();
        let mut columns = Self { count: 1, of_events: BTreeMap::new(), endings };
        columns.assign(sequence);
        columns
    }

    pub(super) fn of_event(&self, at: At) -> usize {
        let found = self.of_events.range(..=at).next_back();
        found.map_or(0, |(_, column)| *column)
    }

    fn assign(&mut self, sequence: &Sequence) {
        let sendings: BTreeSet<At> = sequence.arrows.iter().map(|arrow| arrow.start).collect();
        let changes: BTreeSet<At> = sequence.bars.iter().map(|bar| bar.start).collect();
        let mut lanes = vec![Latest::default(); sequence.lanes.len()];
        // The events that are not losses, how many of them are long ago, and the last column that
        // these or a fault have.
        let (mut placed, mut old, mut floor) = (Vec::<(At, usize)>::new(), 0, 0);
        // The events of the last column, with `None` for an arrival or a loss.
        let mut in_last: Vec<Option<&Event>> = Vec::new();
        for (&at, event) in &sequence.events {
            let is_old = |(other, _): &&(At, _)| at.0.since(other.0).0 > sequence.latency.0 * 3 / 4;
            while let Some((_, column)) = placed.get(old).filter(is_old) {
                (old, floor) = (old + 1, floor.max(*column));
            }
            let arrow = self.endings.get(&at).map(|index| &sequence.arrows[*index]);
            let is_loss = arrow.is_some_and(|arrow| arrow.end == End::Lost(at));
            let (sends, lane) = (sendings.contains(&at), event.lane.filter(|_| !is_loss));
            let acts = sends || changes.contains(&at) || !event.tags.is_empty();
            let latest = lane.map(|lane| lanes[lane].clone()).unwrap_or_default();
            let column = match (arrow, &event.kind) {
                (Some(arrow), _) => {
                    // In the column of an action, a late reply would seem to have led to it.
                    let meets = !latest.senders.is_empty()
                        && !latest.senders.contains(&arrow.from)
                        && !latest.has_acted;
                    let after = floor.max(self.of_event(arrow.start)) + 1;
                    after.max(latest.column + usize::from(!meets))
                }
                // Two messages that left together for one node would hide each other.
                (None, EventKind::Continuation) if latest.column > floor => {
                    latest.column + usize::from(sends && latest.has_sent)
                }
                (None, kind) => {
                    let is_together = placed.last().is_some_and(|(last, _)| {
                        *kind == EventKind::Fault || at.0.since(last.0).0 <= sequence.latency.0 / 10
                    });
                    let is_like = |other: &Event| match kind {
                        EventKind::Step(_) => matches!(other.kind, EventKind::Step(_)),
                        _ => other.kind == *kind && other.lane != event.lane && is_together,
                    };
                    let is_late = *kind != EventKind::Fault && floor + 1 == self.count;
                    let is_step = matches!(kind, EventKind::Step(_));
                    let joins =
                        !in_last.is_empty() && in_last.iter().all(|it| it.is_some_and(is_like));
                    self.count - usize::from(joins && (is_step || !is_late))
                }
            };
            if column == self.count {
                self.count += 1;
                in_last.clear();
            }
            if column + 1 == self.count {
                in_last.push(arrow.is_none().then_some(event));
            }
            if matches!(event.kind, EventKind::Fault | EventKind::Step(_)) {
                floor = column;
            }
            if let Some(latest) = lane.map(|lane| &mut lanes[lane]) {
                if latest.column != column {
                    *latest = Latest { column, ..Latest::default() };
                }
                latest.senders.extend(arrow.map(|arrow| arrow.from));
                latest.has_acted |= acts;
                latest.has_sent |= sends;
            }
            placed.extend((!is_loss).then_some((at, column)));
            self.of_events.insert(at, column);
        }
    }
}
