//! What a scenario adds to the picture of its run: its focus, the places of nodes, and what a step
//! points at.

use super::MARGIN;
use super::arrangement::{Arrangement, Detail, padding};
use super::geometry::{Point, Rect};
use super::node_contents::NodeContents;
use super::pointing::band_height;
use crate::base::sort::sorted_by_key;
use crate::run::view_subject::SubjectHints;
use crate::scenario::staging::PLACE_MAX;
use crate::scenario::story::Step;
use crate::{Pointer, Scenario};
use faultline_kernel::{NodeId, Time};

/// A narrower or lower stage may have no free place for the words of a step.
const SPACIOUS: Point = Point::new(760.0, 440.0);
/// The radii that the discs of a pattern may have, each with the gap that they must keep, and how
/// many they are at most.
const PATTERN_RADII: [(f32, f32); 4] = [(22.0, 10.0), (18.0, 10.0), (15.0, -2.0), (12.0, 0.0)];
const PATTERN_MAX: usize = 20;

#[derive(Clone, Copy)]
pub(crate) struct Direction<'a> {
    pub(super) scenario: &'a Scenario,
    is_told: bool,
    /// Whether the run is that of its story, whose steps say where to look.
    pub(super) is_followed: bool,
    pub(super) pointer: Option<&'a Pointer>,
    /// Whether the run answers a question between two steps. The pointer is then that of the nearer
    /// one: it chooses what is shown, but its outlines and words are about another moment.
    pub(super) is_at_answer: bool,
    /// Whether the reader has not intervened in a story that is told.
    is_untouched: bool,
    selected: Option<NodeId>,
}

impl<'a> Direction<'a> {
    /// `is_told` says whether the story is told, and `time` where it is, unless it was left.
    pub(crate) fn new(scenario: &'a Scenario, is_told: bool, time: Option<Time>) -> Self {
        let step = scenario.steps.iter().rposition(|step| Some(step.at_us) == time);
        let near = time.filter(|_| is_told && step.is_none());
        let near = near.and_then(|time| step_by_answer(&scenario.steps, time));
        let pointer = step.or(near).and_then(|step| scenario.pointer(step));
        let is_ahead = |time| scenario.steps.last().is_some_and(|last| time <= last.at_us);
        let is_followed = pointer.is_some() || (is_told && time.is_some_and(is_ahead));
        let (is_at_answer, is_untouched) = (near.is_some(), time.is_some());
        Self { scenario, is_told, is_followed, pointer, is_at_answer, is_untouched, selected: None }
    }

    /// The same for a reader who has selected this node.
    pub(crate) fn with_selection(self, selected: Option<NodeId>) -> Self {
        Self { selected, ..self }
    }

    /// The view, and what the scenario and the reader say about its subject.
    pub(crate) fn view_and_hints(self) -> (&'a str, SubjectHints) {
        let (view, named) = self.scenario.view_and_subject();
        let nodes_of = |pointer: &'a Pointer| pointer.targets().flat_map(|(part, _)| part.nodes());
        let steps = (0..self.scenario.steps.len()).filter(|_| self.is_told);
        let mentions = steps.filter_map(|step| self.scenario.pointer(step)).flat_map(nodes_of);
        let pointed = by_frequency(mentions);
        let has_subject = !(named.is_empty() && pointed.is_empty());
        let hints = SubjectHints {
            selected: self.selected,
            pointed_now: self.pointer.into_iter().flat_map(nodes_of).next(),
            follows_story: self.has_story()
                && self.is_untouched
                && (has_subject || self.is_followed),
            named,
            pointed,
        };
        (view, hints)
    }

    /// A small stage keeps a band at its lower edge free throughout a story that has words, so that
    /// they always have a place and no node moves for them.
    pub(super) fn band_height(self, size: Point) -> f32 {
        let size = size - Point::new(MARGIN, MARGIN) * 2.0;
        if !self.is_told || (size.x >= SPACIOUS.x && size.y >= SPACIOUS.y) {
            return 0.0;
        }
        let steps = 0..self.scenario.steps.len();
        let words = steps.filter_map(|step| self.scenario.pointer(step)?.words.as_ref());
        words.map(|words| band_height(words, size.x)).fold(0.0, f32::max)
    }

    /// Whether a story is told, whose reader needs no ids.
    pub(super) fn has_story(self) -> bool {
        self.is_told && !self.scenario.steps.is_empty()
    }

    /// The place that a story which is told gives to a node.
    pub(super) fn place_in_story(self, node: NodeId) -> Option<[f32; 2]> {
        Some(self.scenario.staging.place(node).filter(|_| self.has_story())?.map(f32::from))
    }

    /// Moves the nodes that have a place of their own on a stage of this size. If all have one,
    /// they keep their pattern where a figure or a small stage leaves them less space, and discs
    /// are as large as the pattern allows. Where the cards of a story's pattern have no space on a
    /// small stage, they stay where they were.
    pub(super) fn move_nodes(
        self,
        nodes: &mut Arrangement,
        contents: &[NodeContents],
        size: Point,
    ) {
        let before = nodes.outlines.clone();
        let is_pattern = self.place_nodes(nodes, size);
        let is_card = matches!(nodes.detail, Detail::Card(..));
        let is_small = size.x < SPACIOUS.x && self.has_story();
        if is_pattern && is_card && is_small && !nodes.spread(contents) {
            nodes.outlines = before;
        }
        let is_few = nodes.outlines.len() <= PATTERN_MAX;
        if !(is_pattern && is_few && !is_card) {
            return;
        }
        for (radius, gap) in PATTERN_RADII {
            nodes.detail = Detail::Disc(radius);
            nodes.outlines.fill(Rect::at(Point::default(), Point::new(radius, radius) * 2.0));
            self.place_nodes(nodes, size);
            let is_apart = |(place, one): (usize, &Rect)| {
                let distance = |other: &Rect| (one.centre() - other.centre()).length();
                nodes.outlines[..place].iter().all(|it| distance(it) >= 2.0 * radius + gap)
            };
            if nodes.outlines.iter().enumerate().all(is_apart) {
                break;
            }
        }
    }

    /// Returns whether all nodes have a place.
    fn place_nodes(self, nodes: &mut Arrangement, size: Point) -> bool {
        let centre = |node: NodeId| {
            let place = self.scenario.staging.place(node)?;
            let [x, y] = place.map(|part| f32::from(part) / f32::from(PLACE_MAX));
            Some(Point::new(x * size.x, y * size.y))
        };
        let ids = || (0..).map(NodeId);
        let around = |(node, it): (NodeId, &Rect)| Some(Rect::around(centre(node)?, it.size()));
        let mut wanted = ids().zip(&nodes.outlines).map(around);
        let whole = wanted.next().flatten();
        let whole = whole.and_then(|first| wanted.try_fold(first, |all, it| Some(all.joined(it?))));
        let margin = if whole.is_some() { padding(nodes.area) } else { 0.0 };
        let area = nodes.area.grown(-margin);
        for (node, outline) in ids().zip(&mut nodes.outlines) {
            if let Some(rect) = around((node, outline)) {
                let rect = whole.map_or(rect, |whole| squeezed(rect, whole, area));
                *outline = rect.moved_into(area);
            }
        }
        whole.is_some()
    }
}

/// These nodes, each once: the most frequent first, and of equally frequent ones the earlier.
fn by_frequency(mentions: impl Iterator<Item = NodeId>) -> Vec<NodeId> {
    let mut counts: Vec<(NodeId, u64)> = Vec::new();
    for node in mentions {
        match counts.iter_mut().find(|(known, _)| *known == node) {
            Some((_, count)) => *count += 1,
            None => counts.push((node, 1)),
        }
    }
    let sorted = sorted_by_key(&counts, |(_, count)| [u64::MAX - count, 0, 0]);
    sorted.into_iter().map(|(node, _)| node).collect()
}

/// If a question is answered at this time, its step or the next one, whichever is nearer.
fn step_by_answer(steps: &[Step], time: Time) -> Option<usize> {
    let next = steps.partition_point(|step| step.at_us < time);
    let asking = &steps[next.checked_sub(1)?];
    let is_nearer = |step: &Step| step.at_us.since(time) <= time.since(asking.at_us);
    (asking.question.as_ref()?.decided_at() == time)
        .then(|| if steps.get(next).is_some_and(is_nearer) { next } else { next - 1 })
}

/// Where a part of a pattern stands if the whole must not reach beyond the right, the lower and the
/// upper edge of an area.
fn squeezed(part: Rect, whole: Rect, area: Rect) -> Rect {
    let (offset, span) = (part.corners()[0] - whole.corners()[0], whole.size() - part.size());
    let excess = whole.corners()[2] - area.grown(-MARGIN).corners()[2];
    let back = |offset: f32, span: f32, excess: f32| offset / span.max(1.0) * excess.max(0.0);
    let down = back(span.y - offset.y, span.y, area.top - whole.top);
    let back =
        Point::new(back(offset.x, span.x, excess.x), back(offset.y, span.y, excess.y) - down);
    Rect::around(part.centre() - back, part.size())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pattern_is_squeezed_only_where_it_is_too_large() {
        let disc = |x, y| Rect::at(Point::new(x, y), Point::new(20.0, 20.0));
        let parts = [disc(10.0, 10.0), disc(110.0, 110.0), disc(210.0, 210.0)];
        let area = Rect::at(Point::default(), Point::new(500.0, 130.0 + MARGIN));
        let placed = parts.map(|part| squeezed(part, parts[0].joined(parts[2]), area));
        assert_eq!(placed, [disc(10.0, 10.0), disc(110.0, 60.0), disc(210.0, 110.0)]);
        let area = Rect::at(Point::new(0.0, 110.0), Point::new(500.0, 500.0));
        let placed = parts.map(|part| squeezed(part, parts[0].joined(parts[2]), area));
        assert_eq!(placed, [disc(10.0, 110.0), disc(110.0, 160.0), disc(210.0, 210.0)]);
    }
}
