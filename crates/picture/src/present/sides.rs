//! The sides of a partition: tinted areas, each with a heading that says what follows.

use super::placement::{HEADING, MANY, partition};
use super::{Drawing, labels};
use crate::base::canvas::Align;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Paint, Subject, colour_of};
use crate::graph::walls;
use crate::input::scene::Condition;
use crate::input::shown_run::ShownRun;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Phrase, SideCount};

const HEAL_BUTTON: Point = Point::new(64.0, 28.0);
/// The height of the tally above the sides.
pub(super) const TALLY_HEIGHT: f32 = 22.0;

/// What is counted among some nodes.
pub(super) struct Verdict {
    id: &'static str,
    count: usize,
    whole: usize,
    colour: Colour,
}

impl Verdict {
    /// Whether its text has the numbers, and not only what follows from them.
    fn has_count(&self, run: &ShownRun<'_>) -> bool {
        self.text(run).contains(&self.whole.to_string())
    }

    pub(super) fn text(&self, run: &ShownRun<'_>) -> String {
        let (count, whole) = (self.count as u64, self.whole as u64);
        run.say(&Phrase::new(self.id).with("count", count).with("whole", whole))
    }
}

/// Draws the areas and the line between them.
pub(super) fn draw(drawing: &mut Drawing<'_>) {
    if drawing.places.walls.is_empty() {
        return;
    }
    drawing.canvas.begin(Subject::Partition);
    if drawing.places.sides.len() > 1 {
        for side in &drawing.places.sides {
            let colour = verdict(drawing.run, &side.nodes).map_or(Colour::Quiet, |it| it.colour);
            drawing.canvas.boxed(side.area, 8.0, Paint::faint(colour));
            drawing.canvas.picture.sides.push((side.nodes.clone(), side.area));
        }
    }
    for wall in &drawing.places.walls {
        drawing.canvas.path(*wall, Paint::line(Colour::Warning, 2.2).dashed_if(true));
        drawing.canvas.keep_clear(wall);
    }
}

/// Writes the headings. Without a partition, a quorum is counted only when a voter is missing.
pub(super) fn name(drawing: &mut Drawing<'_>) {
    let mut groups = partition(drawing.run);
    let is_split = groups.len() > 1;
    if !is_split || drawing.places.sides.len() > 1 {
        groups = drawing.places.sides.iter().map(|side| side.nodes.clone()).collect();
    }
    let has_areas = groups.len() == drawing.places.sides.len();
    for (index, nodes) in groups.iter().enumerate().take(if has_areas { usize::MAX } else { 3 }) {
        let (run, rank) = (drawing.run, (nodes.len(), index));
        let larger = || groups.iter().enumerate().filter(|it| (it.1.len(), it.0) > rank);
        // What follows for all sides alike is said once, on the largest.
        let is_said_elsewhere = |own: &Verdict| {
            let mut others = larger().take(MANY).filter_map(|it| verdict(run, it.1));
            !own.has_count(run) && others.any(|it| it.text(run) == own.text(run))
        };
        let Some(verdict) = verdict(drawing.run, nodes).filter(|it| !is_said_elsewhere(it)) else {
            // It is the smaller sides that count as cut off.
            if has_areas && larger().next().is_some() {
                let others = [("count", (drawing.places.count() - nodes.len()).into())];
                let text = drawing.run.shared("picture-side", &others);
                drawing.canvas.begin(Subject::Partition);
                write_heading(drawing, drawing.places.sides[index].area, &text, Colour::Soft);
            }
            continue;
        };
        let Verdict { count, whole, colour, .. } = verdict;
        let is_quorum = matches!(drawing.graph.count, SideCount::Quorums(_));
        if is_quorum && !is_split && count == whole {
            continue;
        }
        let text = verdict.text(drawing.run);
        drawing.canvas.begin(Subject::Figure);
        let arguments = [("count", count.into()), ("whole", whole.into())];
        let short = drawing.run.shared("picture-count", &arguments);
        let area = has_areas.then(|| drawing.places.sides[index].area);
        let is_written = area.is_some_and(|area| {
            write_heading(drawing, area, &text, colour)
                || (verdict.has_count(drawing.run) && write_heading(drawing, area, &short, colour))
        });
        if !is_written && let Some(node) = nodes.first() {
            labels::beside_node(drawing, *node, &text, colour);
        }
    }
    reserve_heal_button(drawing);
    if !has_areas && drawing.graph.count == SideCount::None {
        let places = &drawing.places;
        walls::name(&mut drawing.canvas, drawing.run, &places.walls, places.nodes.area);
    }
}

/// Writes the protocol's count at the top of an area, where the heading has left space.
pub(super) fn write_tally(drawing: &mut Drawing<'_>, area: Rect) {
    let Some((phrase, tint)) = &drawing.run.illustration.tally else { return };
    let (text, colour) = (drawing.run.say(phrase), colour_of(*tint).unwrap_or(Colour::Ink));
    let height = if drawing.places.sides.len() > 1 { TALLY_HEIGHT } else { HEADING + 2.0 };
    let y = area.top + height / 2.0;
    for font in [Font { size: 15.0, is_bold: true }, Font::HEADING, Font::SMALL] {
        for x in [area.centre().x, area.right - font.width(&text) / 2.0] {
            let rect = Rect::around(Point::new(x, y), font.measure(&text));
            let wider = Rect { left: rect.left - 2.0 * font.size, ..rect };
            if area.grown(1.0).encloses(rect) && drawing.canvas.is_free(wider) {
                drawing.canvas.begin(Subject::Figure);
                labels::clear_ground(&mut drawing.canvas, rect);
                return drawing.canvas.text(rect.centre(), Align::Middle, &text, font, colour);
            }
        }
    }
    drawing.canvas.picture.left_out.push(text);
}

fn write_heading(drawing: &mut Drawing<'_>, area: Rect, text: &str, colour: Colour) -> bool {
    let is_large = drawing.canvas.picture.size.x > 800.0;
    for size in [if is_large { 19.0 } else { 15.0 }, 14.0, 12.0] {
        let font = Font { size, is_bold: true };
        let lines = font.wrap(text, area.size().x - 8.0);
        let size = labels::measure(font, &lines);
        let indent = ((area.size().x - size.x) / 2.0).min(14.0);
        let top = ((HEADING + 6.0 - size.y) / 2.0 - 2.0).max(1.0);
        let rect = Rect::at(Point::new(area.left + indent, area.top + top), size);
        if indent >= 0.0 && size.y <= HEADING && drawing.canvas.is_free(rect.grown(-2.0)) {
            let start = Point::new(rect.left, rect.centre().y);
            drawing.canvas.paragraph(start, Align::Left, &lines, font, font.line_height(), colour);
            drawing.canvas.taken.push(rect);
            return true;
        }
    }
    false
}

fn reserve_heal_button(drawing: &mut Drawing<'_>) {
    let Some([start, end]) = drawing.places.walls.first() else { return };
    let at = |share| {
        Rect::around(start.towards(*end, share), HEAL_BUTTON).moved_into(drawing.places.nodes.area)
    };
    let mut places = [1.0, 0.0, 0.6, 0.5, 0.7, 0.4].map(at).into_iter();
    let button = places.find(|rect| {
        drawing.places.blocks.iter().all(|it| it.gap_to(*rect) > -1.0)
            && drawing.canvas.is_free(rect.grown(-4.0))
    });
    drawing.canvas.taken.extend(button);
    drawing.canvas.picture.heal_button = button;
}

/// Whether the heading of a node's side says this count.
pub(super) fn says(drawing: &Drawing<'_>, node: NodeId, count: usize, whole: usize) -> bool {
    let side = drawing.places.sides.iter().find(|side| side.nodes.contains(&node));
    let verdict = side.and_then(|side| verdict(drawing.run, &side.nodes));
    verdict.is_some_and(|verdict| {
        (verdict.count, verdict.whole) == (count, whole) && verdict.has_count(drawing.run)
    })
}

pub(super) fn verdict(run: &ShownRun<'_>, nodes: &[NodeId]) -> Option<Verdict> {
    let runs = |node: &NodeId| run.scene.nodes[node.index()].condition == Condition::Up;
    match &run.illustration.graph.as_ref()?.count {
        SideCount::Quorums(lists) => {
            let here = |voters: &[NodeId]| {
                voters.iter().filter(|voter| nodes.contains(voter) && runs(voter)).count()
            };
            let lacking = lists.iter().find(|(voters, needed)| here(voters) < *needed);
            let (id, colour) = match lacking {
                Some(_) => ("lacks-quorum", Colour::Warning),
                None => ("has-quorum", Colour::Good),
            };
            let (voters, _) = lacking.or(lists.last())?;
            Some(Verdict { id, count: here(voters), whole: voters.len(), colour })
        }
        SideCount::Nodes(counts) => {
            let count = nodes.iter().filter(|node| counts[node.index()]).count();
            let colour = if count > 0 { Colour::Good } else { Colour::Warning };
            Some(Verdict { id: "counted", count, whole: nodes.len(), colour })
        }
        _ => None,
    }
}
