//! The causes that *Why?* has found stand out in the view, and all else recedes.

use super::{Arrow, At, Bar, End, Event, Fault, Sequence};
use crate::base::shapes::Colour;
use std::collections::BTreeSet;

/// The events that a diagram marks as the causes of something.
#[derive(Clone)]
pub struct Causes {
    /// The handlers, and the events in which messages were sent and in which they ended.
    pub events: BTreeSet<u32>,
    /// What the diagram says below its lanes.
    pub note: String,
    /// The same if it has nothing but the causes.
    pub note_alone: String,
    /// The heading of their column in the table, and what stands in their rows.
    pub label: String,
}

impl Sequence {
    pub(super) fn is_cause(&self, event: u32) -> bool {
        self.causes.as_ref().is_some_and(|causes| causes.events.contains(&event))
    }

    /// Whether others are marked, and this event is not.
    pub(super) fn recedes(&self, event: u32) -> bool {
        self.causes.is_some() && !self.is_cause(event)
    }

    /// The colour of an arrow. A cause is never faint, although it may be a plain reply.
    pub(super) fn colour_of_arrow(&self, arrow: &Arrow) -> Colour {
        match arrow.colour {
            _ if self.recedes(arrow.event) => Colour::Quiet,
            Colour::Quiet if self.is_cause(arrow.event) => Colour::Ink,
            colour => colour,
        }
    }

    pub(super) fn colour_of_bar(&self, bar: &Bar) -> Colour {
        if self.recedes(bar.start.1) { Colour::Quiet } else { bar.colour }
    }

    /// The events that are causes, the earliest first.
    pub(super) fn cause_events(&self) -> impl Iterator<Item = At> {
        self.events.keys().copied().filter(|at| self.is_cause(at.1))
    }

    /// The diagram with only its causes, the states in which they found their nodes, and the faults
    /// of their time. `None` if it has no causes.
    #[must_use]
    pub fn only_causes(&self) -> Option<Self> {
        let mut kept: BTreeSet<At> = self.cause_events().collect();
        let mut alone = self.clone();
        alone.arrows.retain(|arrow| self.is_cause(arrow.event));
        kept.extend(alone.arrows.iter().filter_map(|arrow| match arrow.end {
            End::Delivered(at) | End::Lost(at) => Some(at),
            End::InFlight => None,
        }));
        let (first, last) = (*kept.first()?, *kept.last()?);
        alone.bars.retain(|bar| self.has_any(bar, &kept));
        alone.faults.retain(|it| it.start <= last && it.end.is_none_or(|end| first <= end));
        for Fault { start, end, .. } in &mut alone.faults {
            end.take_if(|end| *end > last);
            kept.extend([*start].into_iter().chain(*end));
        }
        alone.events.retain(|at, _| kept.contains(at));
        for Bar { start, end, .. } in &mut alone.bars {
            end.take_if(|end| *end > last);
            for at in [*start].into_iter().chain(*end).filter(|at| *at >= first) {
                let Some(event) = self.events.get(&at) else { continue };
                alone.events.entry(at).or_insert(Event { tags: Vec::new(), ..event.clone() });
            }
        }
        let causes = alone.causes.as_mut()?;
        causes.note.clone_from(&causes.note_alone);
        (alone.cut, alone.lacks_start) = (None, false);
        Some(alone)
    }

    /// Whether one of the events happens in a state, or is an end of a request.
    fn has_any(&self, bar: &Bar, events: &BTreeSet<At>) -> bool {
        if self.lanes[bar.lane].node.is_none() {
            return [bar.start].into_iter().chain(bar.end).any(|at| events.contains(&at));
        }
        let mut during = events.range(bar.start..).filter(|at| bar.end.is_none_or(|it| **at < it));
        during.any(|at| self.events.get(at).is_some_and(|event| event.lane == Some(bar.lane)))
    }
}
