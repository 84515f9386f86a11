//! What the timelines of services have in common: few lanes, and bars for originals and copies.

use super::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Arrival, Band, Bar, Cell, LaneMessages, Lanes, Past, Phrase, Tint,
};
use faultline_kernel::{NodeId, ProtocolInfo, Span, Time, Value};

/// Lanes for these nodes alone, with the messages of these kinds.
pub(crate) fn timeline(nodes: Vec<NodeId>, messages: &'static [&'static str]) -> Lanes {
    let mut lanes = Lanes::new(nodes);
    lanes.messages = LaneMessages::Only(messages);
    lanes.sets_others_aside = true;
    lanes
}

/// Gives lanes a true axis from shortly before a time, of a length within these bounds. Bars that
/// have ended and are too short for their words on it lose them.
pub(crate) fn to_scale(lanes: &mut Lanes, (from, now): (Time, Time), [least, most]: [Span; 2]) {
    /// So many bars with words have space side by side.
    const WORDS_MAX: u64 = 9;
    let since = now.since(from).0;
    let window = (since + since / 8).min(most.0).max(least.0);
    lanes.window = Some(Span(window));
    for bar in &mut lanes.bars {
        if bar.until.is_some_and(|until| until.since(bar.from).0 < window / WORDS_MAX) {
            bar.cell.text = Phrase::default();
        }
    }
}

/// A bar that may have ended.
pub(crate) fn bar(node: NodeId, from: Time, until: Option<Time>, cell: Cell) -> Bar {
    let mut bar = Bar::new(node, from, cell);
    bar.until = until;
    bar
}

/// A band of warning that may have ended.
pub(crate) fn band(from: Time, until: Option<Time>, words: Phrase) -> Band {
    let mut band = Band::new(from, words, Tint::Warning);
    band.until = until;
    band
}

/// The latest messages of these kinds that a node has handled.
pub(crate) fn arrivals(
    past: &dyn Past,
    about: &ProtocolInfo,
    node: NodeId,
    kinds: &[&str],
) -> Vec<Arrival> {
    let mut all = past.arrivals(node);
    all.retain(|it| kinds.contains(&about.messages[usize::from(it.kind)].id));
    latest(all)
}

/// The first crash of a node after a time.
pub(crate) fn next_crash(crashes: &[(Time, NodeId)], node: NodeId, after: Time) -> Option<Time> {
    crashes.iter().find(|it| it.1 == node && it.0 > after).map(|it| it.0)
}

/// The values that an original has had, each with the time from which on it held.
pub(crate) struct Original {
    pub(crate) node: NodeId,
    pub(crate) values: Vec<(Time, Value)>,
    /// The ids of the words for a `value`, and for one that is out of date.
    pub(crate) words: [&'static str; 2],
}

impl Original {
    fn cell(&self, place: usize) -> Cell {
        let words = Phrase::new(self.words[0]).with("value", self.values[place].1);
        Cell::new(words, Tint::Hue(place as u64 + 1), true)
    }

    /// Whether it had this value at a time.
    pub(crate) fn had(&self, value: Value, time: Time) -> bool {
        self.values.iter().rfind(|it| it.0 <= time).is_none_or(|it| it.1 == value)
    }

    /// A bar for each value, in a colour of its own.
    pub(crate) fn bars(&self) -> Vec<Bar> {
        let own = |(place, (from, _)): (usize, &(Time, Value))| {
            bar(self.node, *from, self.values.get(place + 1).map(|it| it.0), self.cell(place))
        };
        self.values.iter().enumerate().map(own).collect()
    }

    /// The bars of a copy: in the colour of the original, and a warning once that has changed.
    pub(crate) fn copy(
        &self,
        node: NodeId,
        value: Value,
        from: Time,
        until: Option<Time>,
    ) -> Vec<Bar> {
        let (mut bars, mut stale_from) = (Vec::new(), Some(from));
        let place = self.values.iter().rposition(|it| it.0 <= from);
        if let Some(place) = place.filter(|place| self.values[*place].1 == value) {
            let change = self.values[place..].iter().find(|it| it.1 != value).map(|it| it.0);
            stale_from = change.filter(|change| until.is_none_or(|until| *change < until));
            bars.push(bar(node, from, stale_from.or(until), self.cell(place)));
        }
        let stale = Cell::new(Phrase::new(self.words[1]).with("value", value), Tint::Warning, true);
        bars.extend(stale_from.map(|from| bar(node, from, until, stale)));
        bars
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_is_stale_from_the_change_of_its_original() {
        let values = Vec::from([(Time(0), 1_u32.into()), (Time(50), 2_u32.into())]);
        let original = Original { node: NodeId(0), values, words: ["fresh", "stale"] };
        let copy = |value: u32, from, until: Option<u64>| -> Vec<_> {
            let bars = original.copy(NodeId(1), value.into(), Time(from), until.map(Time));
            bars.iter().filter_map(|bar| Some((bar.from.0, bar.cell.text.id?))).collect()
        };
        assert_eq!(copy(1, 10, Some(40)), [(10, "fresh")]);
        assert_eq!(copy(1, 10, None), [(10, "fresh"), (50, "stale")]);
        assert_eq!(copy(1, 60, None), [(60, "stale")]);
        assert_eq!(copy(2, 60, None), [(60, "fresh")]);
    }
}
