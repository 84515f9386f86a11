//! Gives each column the leftmost position that the texts and arrows before it allow.
//!
//! Positions are counted along one long band. Where that is cut into several, no text lies across
//! a cut, and messages wait for the next band if they could not arrive in this one.

use super::columns::Columns;
use super::labels::Bundle;
use super::tags::{self, SetTag};
use super::{Arrow, At, End, EventKind, Sequence};
use crate::base::font::Font;
use crate::base::geometry::float;
use std::collections::BTreeMap;

/// The space at both ends of a band, and the least between two columns.
pub(super) const INSET: f32 = 8.0;
/// The space before an event that no arrow leads to, and on both sides of a step or a fault.
const PAUSE: f32 = 14.0;
/// How far behind the start of its receiver's own messages a reply arrives at least. Any nearer, it
/// would seem to have caused them.
const LATE: f32 = 28.0;
/// How much longer a message is for each lane that it passes, and for how many at most.
const HOP_PER_LANE: f32 = 7.0;
const HOP_LANES_MAX: usize = 16;
/// The distance between two messages that one handler sends to one node.
const DELAY: f32 = 56.0;

/// How much space things get.
#[derive(Clone, Copy)]
pub(super) struct Style {
    pub(super) font_size: f32,
    /// The least distance that a message covers.
    pub(super) hop: f32,
    /// Wider tags and labels take two lines.
    pub(super) tag_width: f32,
    pub(super) label_width: f32,
}

impl Style {
    pub(super) const WIDE: Self =
        Self { font_size: 13.0, hop: 60.0, tag_width: 130.0, label_width: 200.0 };
    pub(super) const TIGHT: Self =
        Self { font_size: 12.0, hop: 36.0, tag_width: 72.0, label_width: 130.0 };

    pub(super) fn bold(self) -> Font {
        Font { size: self.font_size, is_bold: true }
    }
}

/// What stands on a lane in a column.
enum Item<'a> {
    Tag(SetTag<'a>),
    /// The bar with this index begins, and its words have this width.
    Begin(usize, f32),
    End(usize),
}

/// What a column has.
#[derive(Default)]
struct Contents<'a> {
    items: Vec<(usize, Item<'a>)>,
    lanes: Vec<usize>,
    /// The indexes of the arrows that end in it, and of those that leave.
    arriving: Vec<usize>,
    leaving: Vec<usize>,
    /// Whether it comes after all that is before it, and whether a line runs through all lanes.
    is_apart: bool,
    is_line: bool,
}

impl Contents<'_> {
    fn is_only_line(&self) -> bool {
        self.is_line && self.items.is_empty() && self.lanes.is_empty()
    }

    /// Whether messages arrive in it, and nothing comes of that.
    fn has_only_arrivals(&self) -> bool {
        !self.arriving.is_empty() && self.items.is_empty() && self.leaving.is_empty()
    }

    fn width(&self) -> f32 {
        let mut widths = BTreeMap::<usize, f32>::new();
        for (lane, item) in &self.items {
            *widths.entry(*lane).or_default() += match item {
                Item::Tag(tag) => tag.size.x + tags::GAP,
                Item::Begin(_, width) => *width,
                Item::End(_) => 0.0,
            };
        }
        widths.into_values().fold(0.0, f32::max)
    }
}

pub(super) struct Positions<'a> {
    columns: &'a Columns,
    /// Where messages arrive in each column, and where they leave.
    edges: Vec<[f32; 2]>,
    /// The tags, each with its lane and its left end.
    pub(super) tags: Vec<(usize, f32, SetTag<'a>)>,
    /// The ends of each bar.
    pub(super) bars: Vec<[f32; 2]>,
    /// The distance that each arrow needs.
    pub(super) hops: Vec<f32>,
    /// How much of that lies before its start.
    pub(super) delays: Vec<f32>,
    pub(super) length: f32,
    /// For each lane, where its last event ends, and where its last words do.
    busy: Vec<f32>,
    written: Vec<f32>,
    /// For each lane, from where on a reply can arrive.
    listening: Vec<f32>,
    /// For each lane, the width of the words of its latest bar.
    words: Vec<f32>,
}

impl<'a> Positions<'a> {
    /// Nothing is wider than `width`. With `is_cut`, the band is cut at each multiple of that.
    pub(super) fn of(
        sequence: &'a Sequence,
        columns: &'a Columns,
        bundles: &[Bundle],
        style: Style,
        (width, is_cut): (f32, bool),
    ) -> Self {
        let lanes = vec![0.0; sequence.lanes.len()];
        let delays = delays(sequence, width);
        let mut positions = Self {
            columns,
            edges: Vec::new(),
            tags: Vec::new(),
            bars: vec![[0.0, f32::MAX]; sequence.bars.len()],
            hops: hops(sequence, bundles, &delays, style, width),
            delays,
            length: 0.0,
            busy: lanes.clone(),
            words: lanes.clone(),
            listening: lanes.clone(),
            written: lanes,
        };
        let contents = contents(sequence, columns, style, width - 3.0 * INSET);
        let widths: Vec<f32> = contents.iter().map(Contents::width).collect();
        let fit = |x: f32, needed: f32| if is_cut { within_band(x, needed, width) } else { x };
        let (mut least, last_action) = (0.0, last_action(&contents));
        for (index, column) in contents.into_iter().enumerate() {
            let left = positions.left_of(sequence, &column, least);
            let left = match index {
                0 => 0.0,
                // The line of the last step gets no band of its own.
                _ if is_cut && index + 1 == widths.len() && column.is_only_line() => {
                    let band = ((left - PAUSE - INSET) / width).floor().max(0.0);
                    left.min((band + 1.0) * width - INSET)
                }
                // Nor do the late replies before it.
                _ if is_cut && index > last_action => {
                    let band = (positions.edges[last_action][1] / width).floor();
                    left.min((band + 1.0) * width - INSET)
                }
                _ => fit(left, widths[index]),
            };
            let needed = |arrow: &usize| match sequence.arrows[*arrow].end {
                End::Delivered(at) => positions.hops[*arrow] + widths[columns.of_event(at)],
                _ => positions.hops[*arrow],
            };
            let needed = column.leaving.iter().map(needed).fold(0.0, f32::max);
            let (leaving, pause) = (column.leaving.clone(), column.is_line);
            let mut right = positions.fill(sequence, column, left, is_cut.then_some(width));
            if index > 0 && !leaving.is_empty() {
                right = fit(right, needed);
            }
            for arrow in leaving {
                let lane = sequence.arrows[arrow].from;
                positions.busy[lane] = positions.busy[lane].max(right + positions.delays[arrow]);
                positions.listening[lane] = positions.busy[lane] + LATE;
                positions.length = positions.length.max(right + positions.hops[arrow]);
            }
            positions.edges.push([left, right]);
            let band = if is_cut { (right / width).floor() * width } else { 0.0 };
            least = band.max(left) + if pause { PAUSE } else { INSET };
        }
        let ends = positions.written.iter().chain(&positions.busy);
        positions.length = ends.fold(positions.length, |length, end| length.max(*end)) + INSET;
        positions.length = positions.length.max(least);
        positions
    }

    /// Where messages arrive in the column of an event.
    pub(super) fn left(&self, at: At) -> f32 {
        self.edges[self.columns.of_event(at)][0]
    }

    /// Where they leave it.
    pub(super) fn right(&self, at: At) -> f32 {
        self.edges[self.columns.of_event(at)][1]
    }

    fn left_of(&self, sequence: &Sequence, column: &Contents<'_>, least: f32) -> f32 {
        let arrivals = column.arriving.iter().map(|index| {
            let start = self.edges.get(self.columns.of_event(sequence.arrows[*index].start));
            let end = start.map_or(0.0, |edges| edges[1]) + self.hops[*index];
            let arrow = &sequence.arrows[*index];
            if arrow.is_reply { end.max(self.listening[arrow.to]) } else { end }
        });
        let own = column.lanes.iter().map(|lane| self.busy[*lane] + INSET);
        let words = column.items.iter().map(|(lane, _)| self.written[*lane]);
        let others = self.busy.iter().filter(|_| column.is_apart).map(|end| end + PAUSE);
        let crossed = self.written.iter().filter(|_| column.is_line).copied();
        arrivals.chain(own).chain(words).chain(others).chain(crossed).fold(least, f32::max)
    }

    /// Places the items of a column, and returns where its messages can leave.
    fn fill(
        &mut self,
        sequence: &Sequence,
        column: Contents<'a>,
        left: f32,
        band: Option<f32>,
    ) -> f32 {
        column.lanes.iter().for_each(|lane| self.busy[*lane] = left);
        for (lane, item) in column.items {
            let x = left.max(self.written[lane]);
            match item {
                Item::Tag(tag) => {
                    // An answer leaves space for its request, which a new band repeats.
                    let band = band.filter(|_| sequence.lanes[lane].node.is_none());
                    let behind = |width: f32| {
                        (x / width).floor() * width
                            + self.words[lane].min(width - tag.size.x - INSET)
                    };
                    let x = x.max(band.map_or(0.0, behind));
                    self.written[lane] = x + tag.size.x + tags::GAP;
                    self.busy[lane] = x + tag.size.x;
                    self.tags.push((lane, x, tag));
                }
                Item::Begin(bar, width) => {
                    (self.bars[bar][0], self.written[lane], self.words[lane]) =
                        (x, x + width, width);
                }
                Item::End(bar) if sequence.bars[bar].outcome.is_some() => {
                    self.bars[bar][1] = self.busy[lane]
                }
                Item::End(bar) => self.bars[bar][1] = x,
            }
        }
        // No message runs through a tag of its own column.
        let passed = column.leaving.iter().flat_map(|index| {
            let (from, to) = (sequence.arrows[*index].from, sequence.arrows[*index].to);
            (from.min(to)..=from.max(to)).filter(move |lane| *lane != to || from == to)
        });
        let gap = if column.arriving.is_empty() { 2.0 } else { INSET };
        passed.map(|lane| self.busy[lane] + 2.0).fold(left + gap, f32::max)
    }
}

/// The first position from `x` on that has the `needed` space in a band of this width.
fn within_band(x: f32, needed: f32, width: f32) -> f32 {
    let start = (x / width).floor() * width;
    let is_over = x + needed + INSET > start + width && x > start + 2.0 * INSET;
    if is_over { start + width + INSET } else { x.max(start + INSET) }
}

/// The index of the last column with more than arrivals, not counting the line of a last step.
fn last_action(contents: &[Contents<'_>]) -> usize {
    let count = contents.len() - usize::from(contents.last().is_some_and(Contents::is_only_line));
    contents[..count].iter().rposition(|column| !column.has_only_arrivals()).unwrap_or(0)
}

/// Messages that one handler sends to one node leave one after the other, so that each has a label
/// of its own.
fn delays(sequence: &Sequence, width: f32) -> Vec<f32> {
    let mut counts = BTreeMap::<(At, usize), usize>::new();
    let delay = |arrow: &Arrow| {
        let count = counts.entry((arrow.start, arrow.to)).or_default();
        *count += 1;
        (float(*count - 1) * DELAY).min(width / 4.0)
    };
    sequence.arrows.iter().map(delay).collect()
}

/// A message covers at least the width of its label, which then has space between two arrows.
fn hops(
    sequence: &Sequence,
    bundles: &[Bundle],
    delays: &[f32],
    style: Style,
    width: f32,
) -> Vec<f32> {
    let mut hops = vec![0.0; sequence.arrows.len()];
    for bundle in bundles {
        for &index in &bundle.arrows {
            let lanes = sequence.arrows[index].from.abs_diff(sequence.arrows[index].to);
            let steep = style.hop + HOP_PER_LANE * float(lanes.clamp(1, HOP_LANES_MAX) - 1);
            let hop = steep.max(bundle.size().x + INSET) + bundle.extra_width + delays[index];
            hops[index] = hop.min(width - 4.0 * INSET);
        }
    }
    hops
}

fn contents<'a>(
    sequence: &'a Sequence,
    columns: &Columns,
    style: Style,
    width: f32,
) -> Vec<Contents<'a>> {
    let mut all: Vec<Contents<'a>> = (0..columns.count).map(|_| Contents::default()).collect();
    // Each item with its event and its place in that: tags come before a change of state.
    let mut items: Vec<((At, u8), usize, Item<'a>)> = Vec::new();
    for (&at, event) in &sequence.events {
        let (column, ending) = (&mut all[columns.of_event(at)], columns.endings.get(&at));
        column.arriving.extend(ending);
        column.is_apart |= ending.is_none() && event.kind != EventKind::Continuation;
        column.is_line |= ending.is_none() && event.lane.is_none();
        let Some(lane) = event.lane else { continue };
        column.lanes.push(lane);
        let long = event.tags.iter().filter(|tag| tag.text.len() > 3).count();
        let widths = [style.tag_width, (width / float(long.max(1))).min(2.0 * style.label_width)];
        let set = event.tags.iter().map(|tag| tag.set(at, style.font_size, widths));
        items.extend(set.map(|tag| ((at, 1), lane, Item::Tag(tag))));
    }
    for (index, bar) in sequence.bars.iter().enumerate() {
        let words = (style.bold().width(&bar.text) + 2.0 * tags::PADDING + 1.0).min(width);
        let words = if bar.text.is_empty() { 0.0 } else { words };
        items.push(((bar.start, 3), bar.lane, Item::Begin(index, words)));
        let Some(end) = bar.end else { continue };
        let rank = (end, if end == bar.start { 4 } else { 2 });
        let outcome = bar.outcome.iter().map(|tag| tag.set(end, style.font_size, [width; 2]));
        items.extend(outcome.map(|tag| (rank, bar.lane, Item::Tag(tag))));
        // A bar ends before the sign of the crash that ends it.
        let is_fault = sequence.events.get(&end).is_some_and(|it| it.kind == EventKind::Fault);
        let is_first = is_fault && bar.outcome.is_none() && end > bar.start;
        items.push((if is_first { (end, 0) } else { rank }, bar.lane, Item::End(index)));
    }
    items.sort_by_key(|(rank, ..)| *rank);
    for ((at, _), lane, item) in items {
        all[columns.of_event(at)].items.push((lane, item));
    }
    for (index, arrow) in sequence.arrows.iter().enumerate() {
        all[columns.of_event(arrow.start)].leaving.push(index);
    }
    all
}
