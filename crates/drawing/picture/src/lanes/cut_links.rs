//! A link that is cut, for the time of the cut. It is a wall only if nothing can pass it. Else it
//! is a bracket along the lane that is not reached, on the side away from the other end.

use super::{Diagram, EVENTS_MAX, history, latest, periods};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Paint, Subject};
use crate::input::shown_run::ShownRun;
use crate::signs;
use faultline_kernel::{NodeId, Time};
use faultline_sim::Input;

/// How many inputs are read: the latest.
const INPUTS_MAX: usize = 400;
/// The distance of a bracket from the bars of its lane, and from another bracket.
const BRACKET_GAP: f32 = 11.0;
const BRACKET_PITCH: f32 = 17.0;
/// The size of the scissors before the words of a cut.
const SIGN_SIZE: f32 = 14.0;

#[derive(Clone, Copy)]
pub(super) struct Cut {
    ends: [NodeId; 2],
    is_both: bool,
    pub(super) from: Time,
    pub(super) until: Option<Time>,
}

/// The latest cuts of links between these nodes.
pub(super) fn of(run: &ShownRun<'_>, nodes: &[NodeId]) -> Vec<Cut> {
    let inputs = history(run).inputs_until(run.scene.moment.time);
    let mut cuts: Vec<Cut> = Vec::new();
    // One for each direction.
    let ways = |from, to, both| [[from, to], [to, from]].into_iter().take(1 + usize::from(both));
    for input in latest(inputs, INPUTS_MAX) {
        let mut open = cuts.iter_mut().rev().take(EVENTS_MAX).filter(|it| it.until.is_none());
        match input.input {
            Input::CutLink { from, to, both }
                if nodes.contains(&from)
                    && nodes.contains(&to)
                    && (both || !open.any(|it| it.ends == [from, to])) =>
            {
                let cut = |ends| Cut { ends, is_both: both, from: input.at, until: None };
                cuts.extend(ways(from, to, both).map(cut));
            }
            Input::HealLink { from, to, both } => {
                let healed = open.filter(|cut| ways(from, to, both).any(|it| it == cut.ends));
                healed.for_each(|cut| cut.until = Some(input.at));
            }
            Input::Heal => open.for_each(|cut| cut.until = Some(input.at)),
            _ => {}
        }
    }
    let mut cuts = latest(&cuts, EVENTS_MAX).to_vec();
    for place in 0..cuts.len() {
        let Cut { ends: [one, other], from, until, .. } = cuts[place];
        let is_back = |it: &Cut| (it.ends, it.from, it.until) == ([other, one], from, until);
        cuts[place].is_both = cuts.iter().any(is_back);
    }
    cuts
}

impl Cut {
    fn is_wall(&self, diagram: &Diagram<'_>) -> bool {
        self.is_both && diagram.rows.lines().count() == 2
    }

    /// The height of the lane that is not reached, and its side that is turned away, 1 for below.
    /// If neither end reaches the other, it is that of the one with fewer cuts, or else the lower.
    fn far_side(&self, diagram: &Diagram<'_>) -> Option<(f32, f32)> {
        let cuts = |node| diagram.cuts.iter().filter(|it| it.ends.contains(&node)).count();
        let [one, other] = self.ends;
        let [start, end] = [diagram.rows.y(one)?, diagram.rows.y(other)?];
        let is_turned = self.is_both && (cuts(one), end) < (cuts(other), start);
        let [near, far] = if is_turned { [end, start] } else { [start, end] };
        Some((far, (far - near).signum()))
    }

    /// Its line, and the side of that on which its lane is not.
    fn line(&self, diagram: &Diagram<'_>) -> Option<([Point; 2], f32)> {
        let (far, side) = self.far_side(diagram)?;
        let lasts_on =
            |it: &&Cut| it.from < self.from && it.until.is_none_or(|end| end > self.from);
        let mut earlier = diagram.cuts.iter().filter(lasts_on);
        let is_second = earlier.any(|it| it.far_side(diagram) == Some((far, side)));
        let off = periods::half_height(diagram) + BRACKET_GAP;
        let off = off + if is_second { BRACKET_PITCH } else { 0.0 };
        let half = diagram.rows.pitch / 2.0;
        let y = far + side * if self.is_wall(diagram) { -half } else { off.min(half) };
        let ends = diagram.stretch([self.from, self.until.unwrap_or(diagram.now)])?;
        Some((ends.map(|x| Point::new(x, y)), side))
    }

    /// Whether it stands for its link. Of two directions, one does.
    fn is_drawn(&self) -> bool {
        !self.is_both || self.ends[0] < self.ends[1]
    }
}

/// The height of the wall at which a message between these nodes is lost at this time.
pub(super) fn wall_between(diagram: &Diagram<'_>, time: Time, ends: [NodeId; 2]) -> Option<f32> {
    let holds = |it: &&Cut| it.from <= time && it.until.is_none_or(|until| time <= until);
    let cut =
        diagram.cuts.iter().filter(holds).find(|it| it.ends == ends && it.is_wall(diagram))?;
    Some(cut.line(diagram)?.0[0].y)
}

pub(super) fn draw(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    for cut in diagram.cuts.iter().filter(|it| it.is_drawn()) {
        let Some((line, side)) = cut.line(diagram) else { continue };
        let beyond = if cut.is_wall(diagram) { 7.0 } else { 0.0 };
        canvas.begin(Subject::Link(cut.ends[0], cut.ends[1]));
        canvas.path(line, signs::cut_paint());
        for end in &line[..1 + usize::from(cut.until.is_some())] {
            let post = [-7.0, beyond].map(|off| *end + Point::new(0.0, off * side));
            canvas.path(post, signs::cut_paint().dashed_if(false));
        }
    }
}

/// Says on each line what it is, with scissors, and which links it cuts.
pub(super) fn write(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    let drawn = diagram.cuts.iter().rev().filter(|it| it.is_drawn());
    let lines: Vec<_> = drawn.filter_map(|it| Some((it, it.line(diagram)?.0))).collect();
    for (place, (cut, line @ [start, end])) in lines.iter().enumerate() {
        if lines[..place].iter().any(|it| it.1 == *line) {
            continue;
        }
        let link = |cut: &Cut| {
            let [from, to] = cut.ends.map(|it| diagram.run.name(it).into());
            let id = if cut.is_both { "picture-both-ways" } else { "picture-one-way" };
            diagram.run.shared(id, &[("from", from), ("to", to)])
        };
        let links = lines.iter().filter(|it| it.1 == *line).map(|it| link(it.0));
        let (word, links) = (diagram.run.plain("picture-link-cut"), diagram.run.list(links));
        let size = |links: &str| {
            let more = if links.is_empty() { 0.0 } else { Font::SMALL.width(links) + 5.0 };
            Font::SMALL_BOLD.measure(&word) + Point::new(SIGN_SIZE + more + 8.0, 0.0)
        };
        let placed = |links| {
            let size = size(links);
            let inset = Point::new(size.x / 2.0 + 12.0, 0.0);
            let along =
                [0.0, 0.25, 0.5, 0.75, 1.0].map(|it| (*start + inset).towards(*end - inset, it));
            let along = along.into_iter().filter(|_| end.x - start.x > 2.0 * inset.x);
            let off = Point::new(size.x / 2.0 + 3.0, 0.0);
            let is_within = |it: &Point| diagram.rows.area.encloses(Rect::around(*it, size));
            let beside = [*end + off, *start - off].into_iter().filter(is_within);
            Some((diagram.place(canvas, size, along.chain(beside))?, links))
        };
        // Between narrow lanes, the words stand above them all.
        let above = || {
            let centres = [0.5, 1.0, 0.0].map(|it| Point::new(start.towards(*end, it).x, 0.0));
            Some((diagram.place(canvas, size(&links), centres)?, links.as_str()))
        };
        if let Some((rect, links)) =
            [links.as_str(), ""].into_iter().find_map(placed).or_else(above)
        {
            let (at, ink) = (|x| Point::new(x, rect.centre().y), Colour::Warning);
            canvas.begin(Subject::Link(cut.ends[0], cut.ends[1]));
            canvas.boxed(rect.grown(1.0), 4.0, Paint::area(Colour::Paper));
            canvas.sign(
                at(rect.left + SIGN_SIZE / 2.0 + 1.0),
                SIGN_SIZE,
                signs::SCISSORS.data,
                ink,
            );
            canvas.text(at(rect.left + SIGN_SIZE + 4.0), Align::Left, &word, Font::SMALL_BOLD, ink);
            canvas.text(at(rect.right - 4.0), Align::Right, links, Font::SMALL, ink);
            canvas.taken.push(rect);
        }
    }
}
