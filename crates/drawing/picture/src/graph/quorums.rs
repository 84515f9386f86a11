//! A quorum beside its node: a seat for each voter, with a frame around those that are needed.

use super::asides::QUORUM_ROW;
use super::placement::MANY;
use super::{Drawing, chips, labels, node, rows};
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::keys::{Key, Piece};
use crate::base::shapes::{CardPart, Colour, Paint, Role, Subject};
use crate::input::scene::SceneNode;
use crate::input::shown_run::ShownRun;
use crate::input::target::Part;
use faultline_kernel::illustration::{Content, Row};
use faultline_kernel::{NodeId, VoteCount};

/// More voters than these are only counted in words.
const SEATS_MAX: u32 = 9;
const SEAT_RADIUS: f32 = 8.5;
const SEAT_PITCH: f32 = 20.0;
/// The space between the seats that are needed and the others.
const FRAME_GAP: f32 = 6.0;

/// A row of votes in words.
struct Tally<'a> {
    index: usize,
    row: &'a Row,
    votes: &'a VoteCount,
    words: String,
}

/// Whether a row is drawn here, and needs no line in its node.
pub(super) fn has_row(run: &ShownRun<'_>, row: &Row) -> bool {
    matches!(row.content, Content::Votes(_))
        && run.illustration.graph.as_ref().is_some_and(|graph| graph.has_quorums)
}

pub(super) fn draw_all(drawing: &mut Drawing<'_>) {
    let run = drawing.run;
    if drawing.graph.has_quorums && drawing.places.count() < MANY {
        run.scene.nodes.iter().filter(|it| run.is_present(it.id)).for_each(|it| draw(drawing, it));
    }
}

/// Draws as many of a node's last rows as its place holds. Joint rows take more space if need be.
fn draw(drawing: &mut Drawing<'_>, node: &SceneNode) {
    let (run, place) = (drawing.run, drawing.places.aside(node.id).quorum);
    let rows = rows::main(run.card(node.id), node);
    let mut tallies =
        Vec::from_iter(rows.filter_map(|(index, row)| tally(run, node.id, index, row)));
    let count = place.map_or(1, |place| (place.size().y / QUORUM_ROW.y).round() as usize);
    let first = tallies.len().saturating_sub(count);
    let is_joint = tallies.get(first).is_some_and(|it| it.row.is_joint);
    tallies.drain(..first.saturating_sub(is_joint.into()));
    let widths = tallies.iter().map(|it| Font::SMALL.width(&it.words).max(seats_width(it.votes)));
    let Some(width) = widths.reduce(f32::max) else { return };
    let size = Point::new(width.max(QUORUM_ROW.x), float(tallies.len()) * QUORUM_ROW.y);
    let (outline, area) = (drawing.outline(node.id), drawing.places.nodes.area);
    let nearby = || labels::around(&drawing.canvas, outline.grown(5.0), size, area).found;
    let Some(rect) = labels::reserved(drawing, place, outline, size).or_else(nearby) else {
        return;
    };
    let canvas = &mut drawing.canvas;
    canvas.begin_keyed(Subject::Node(node.id), Key::at(node.id, "quorum"));
    labels::join(canvas, rect, outline.grown(14.0), Paint::line(Colour::Quiet, 1.0));
    for (position, tally) in tallies.iter().enumerate() {
        let top = rect.top + float(position) * QUORUM_ROW.y;
        let space = Rect { top, bottom: top + QUORUM_ROW.y, ..rect };
        draw_row(canvas, node.id, tally, space, node::ink(run, node));
        canvas.row(space);
    }
    canvas.join_with_earlier_mark();
    canvas.taken.push(rect);
    if let Some(mark) = canvas.mark_mut(Subject::Node(node.id)) {
        mark.parts.push((CardPart::Votes, rect));
    }
    let Some(drawn) = canvas.node_mut(node.id) else { return };
    drawn.rows.extend(tallies.iter().map(|tally| tally.index));
    if tallies.iter().any(|tally| rows::is_claimed(run, node.id, tally.row)) {
        drawn.claimed.push(rect);
    }
}

/// The seats do the counting. Without them, and for a step about the node, the words do.
fn tally<'a>(run: &ShownRun<'_>, node: NodeId, index: usize, row: &'a Row) -> Option<Tally<'a>> {
    let Content::Votes(votes) = &row.content else { return None };
    let name = run.say(&row.label);
    let is_counted = |it: &Part| *it == Part::Node(node);
    let is_named = run.targets().any(|it| is_counted(&it.part) && it.place.is_some());
    let words = if votes.of > SEATS_MAX || is_named {
        run.named_value(name, rows::count_of_votes(run, node, votes, |_| true).0)
    } else {
        let arguments = [("name", name.into()), ("needed", u64::from(votes.enough).into())];
        run.shared("picture-seats", &arguments)
    };
    Some(Tally { index, row, votes, words })
}

fn seats_width(votes: &VoteCount) -> f32 {
    if votes.of > SEATS_MAX { 0.0 } else { float(votes.of) * SEAT_PITCH + FRAME_GAP + 4.0 }
}

/// The words, and below them the seats. Votes fill these in the order of their arrival, and
/// refusals from the end.
fn draw_row(canvas: &mut Canvas, node: NodeId, tally: &Tally<'_>, space: Rect, colour: Colour) {
    let (votes, key) = (tally.votes, rows::key(node, tally.row, "").and(tally.row.round));
    let is_enough = votes.yes.len() >= votes.enough as usize;
    let middle = Point::new(space.centre().x, space.top + 8.0);
    canvas.piece(Piece::new(rows::key(node, tally.row, "")));
    canvas.boxed(
        Rect::around(middle, Font::SMALL.measure(&tally.words)),
        4.0,
        Paint::area(Colour::Paper),
    );
    canvas.text(middle, Align::Middle, &tally.words, Font::SMALL, Colour::Soft);
    if votes.of > SEATS_MAX {
        return;
    }
    let left = space.centre().x - (seats_width(votes) - SEAT_PITCH - 4.0) / 2.0;
    let centre = |seat: u32| {
        let gap = if seat < votes.enough { 0.0 } else { FRAME_GAP };
        Point::new(left + float(seat) * SEAT_PITCH + gap, space.bottom - SEAT_RADIUS - 4.0)
    };
    let frame =
        Rect::of(centre(0)).joined(Rect::of(centre(votes.enough.clamp(1, votes.of.max(1)) - 1)));
    let border = if is_enough { Paint::line(colour, 2.0) } else { Paint::line(Colour::Quiet, 1.2) };
    canvas.piece(Piece::at(node, key.and_text("frame")).lit_if(is_enough));
    canvas.boxed(frame.grown(SEAT_RADIUS + 3.0), SEAT_RADIUS + 3.0, border);
    canvas.piece(Piece::new(key.and_text("seats")));
    for seat in 0..votes.of {
        let paint = Paint { stroke: Some((Colour::Quiet, 0.7)), ..Paint::faint(Colour::Soft) };
        canvas.disc(centre(seat), SEAT_RADIUS, paint);
    }
    let counts_itself = votes.yes.contains(&node);
    for seat in (0..votes.of).take(votes.yes.len()) {
        let (origin, role) = match seat {
            0 if counts_itself => (Subject::Node(node).key(), Role::Plain),
            _ => (chips::yes_key(node), Role::Seat),
        };
        canvas.piece(Piece::at(node, key.and(seat.into())).coming_from(origin));
        chips::draw_tick(canvas, centre(seat), SEAT_RADIUS, colour, role);
    }
    for seat in (0..votes.of).rev().take(votes.no.len()) {
        let piece = Piece::at(node, key.and_text("no").and(seat.into()));
        canvas.piece(piece.coming_from(chips::arrival_key(node)));
        canvas.cross(centre(seat), SEAT_RADIUS - 0.5, false);
    }
}
