//! A link that is cut: a dashed wall between the lanes of its ends, for the time of the cut.

use super::{Diagram, EVENTS_MAX, latest};
use crate::catalogue::words::{plain, say};
use crate::picture::canvas::{Align, Canvas, pill_size};
use crate::picture::font::Font;
use crate::picture::geometry::Point;
use crate::picture::shapes::{Colour, Paint, Subject};
use crate::picture::view_of_run::ViewOfRun;
use faultline_kernel::{NodeId, Time};
use faultline_sim::Input;

/// How many inputs are read: the latest.
const INPUTS_MAX: usize = 400;

#[derive(Clone, Copy)]
pub(super) struct Cut {
    ends: [NodeId; 2],
    is_both: bool,
    pub(super) from: Time,
    pub(super) until: Option<Time>,
}

/// The latest cuts of links between these nodes.
pub(super) fn of(run: &ViewOfRun<'_>, nodes: &[NodeId]) -> Vec<Cut> {
    let (inputs, now) = (run.play.run.inputs(), run.scene.moment.time);
    let mut cuts: Vec<Cut> = Vec::new();
    // One for each direction.
    let ways = |from, to, both| [[from, to], [to, from]].into_iter().take(1 + usize::from(both));
    for input in latest(&inputs[..inputs.partition_point(|it| it.at <= now)], INPUTS_MAX) {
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
    /// The height of its wall, which stands before the first lane on its way that the end with
    /// more cuts does not reach.
    fn height(&self, diagram: &Diagram<'_>) -> Option<f32> {
        let cuts = |node| diagram.cuts.iter().filter(|it| it.ends.contains(&node)).count();
        let [one, other] = self.ends;
        let is_first = (cuts(one), one) > (cuts(other), other);
        let [near, far] = if is_first { [one, other] } else { [other, one] };
        let (start, end) = (diagram.rows.y(near)?, diagram.rows.y(far)?);
        let (side, same) = ((end - start).signum(), diagram.cuts.iter());
        let same = same.filter(|it| it.from == self.from && it.ends.contains(&near));
        let ways = same.flat_map(|it| it.ends).filter_map(|it| diagram.rows.y(it));
        let way = ways.map(|y| (y - start) * side).filter(|it| *it > 0.0).reduce(f32::min)?;
        Some(start + (way - diagram.rows.pitch / 2.0) * side)
    }

    fn wall(&self, diagram: &Diagram<'_>) -> Option<[Point; 2]> {
        let y = self.height(diagram)?;
        let ends = diagram.stretch(self.from, self.until.unwrap_or(diagram.now))?;
        Some(ends.map(|x| Point::new(x, y)))
    }

    /// Whether it stands for its link. Of two directions, one does.
    fn is_drawn(&self) -> bool {
        !self.is_both || self.ends[0] < self.ends[1]
    }
}

/// The height of the wall at which a message between these nodes is lost at this time.
pub(super) fn wall_between(diagram: &Diagram<'_>, time: Time, ends: [NodeId; 2]) -> Option<f32> {
    let holds = |it: &&Cut| it.from <= time && it.until.is_none_or(|until| time <= until);
    diagram.cuts.iter().filter(holds).find(|it| it.ends == ends)?.height(diagram)
}

pub(super) fn draw(canvas: &mut Canvas, diagram: &Diagram<'_>) {
    for cut in diagram.cuts.iter().filter(|it| it.is_drawn()) {
        let Some(wall) = cut.wall(diagram) else { continue };
        canvas.begin(Subject::Link(cut.ends[0], cut.ends[1]));
        canvas.path(wall, Paint::line(Colour::Warning, 3.0).dashed_if(true));
        let post = Point::new(0.0, 7.0);
        for end in &wall[..1 + usize::from(cut.until.is_some())] {
            canvas.path([*end - post, *end + post], Paint::line(Colour::Warning, 3.0));
        }
    }
}

/// Says on each wall what it is, and which links it cuts.
pub(super) fn write(
    canvas: &mut Canvas,
    diagram: &Diagram<'_>,
    is_clear: &dyn Fn(Point, Point) -> bool,
) {
    let drawn = diagram.cuts.iter().rev().filter(|it| it.is_drawn());
    let walls: Vec<_> = drawn.filter_map(|it| Some((it, it.wall(diagram)?))).collect();
    let word = plain("picture-link-cut");
    for (place, (cut, wall @ [start, end])) in walls.iter().enumerate() {
        if walls[..place].iter().any(|it| it.1 == *wall) {
            continue;
        }
        let link = |cut: &Cut| {
            let [from, to] = cut.ends.map(|it| diagram.run.name(it).into());
            let id = if cut.is_both { "picture-both-ways" } else { "picture-one-way" };
            say(id, &[("from", from), ("to", to)])
        };
        let links: Vec<String> =
            walls.iter().filter(|it| it.1 == *wall).map(|it| link(it.0)).collect();
        let links = links.join(", ");
        let placed = |links| {
            let more = if str::is_empty(links) { 0.0 } else { Font::SMALL.width(links) + 5.0 };
            let size = pill_size(&word) + Point::new(more, 0.0);
            let inset = Point::new((size.x / 2.0 + 8.0).min((end.x - start.x) / 2.0), 0.0);
            let along =
                [0.0, 1.0, 0.25, 0.75, 0.5].map(|it| (*start + inset).towards(*end - inset, it));
            let before = *start - Point::new(size.x / 2.0 + 5.0, 0.0);
            let centres = along.into_iter().chain([before]);
            let clear = centres.clone().filter(|it| is_clear(*it, size));
            Some((diagram.place(canvas, size, clear.chain(centres))?, links))
        };
        if let Some((rect, links)) = [links.as_str(), ""].into_iter().find_map(placed) {
            let at = |x| Point::new(x, rect.centre().y);
            canvas.begin(Subject::Link(cut.ends[0], cut.ends[1]));
            canvas.boxed(rect, 4.0, Paint::area(Colour::Warning));
            canvas.text(at(rect.left + 7.0), Align::Left, &word, Font::SMALL_BOLD, Colour::Paper);
            canvas.text(at(rect.right - 7.0), Align::Right, links, Font::SMALL, Colour::Paper);
            canvas.taken.push(rect);
        }
    }
}
