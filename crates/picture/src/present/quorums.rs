//! Sets of nodes, such as quorums, as tinted areas that may overlap.

use super::{Drawing, labels};
use crate::base::geometry::{Rect, float};
use crate::base::shapes::{Colour, Paint, Subject, colour_or_soft};

/// More areas than these could not be told apart. The latest are drawn.
const AREAS_MAX: usize = 2;

/// A connected part of an area that is yet to be named.
pub(super) struct Piece {
    name: String,
    colour: Colour,
    rect: Rect,
}

/// Draws each set in as few pieces as leave the other nodes and the partition outside.
pub(super) fn draw(drawing: &mut Drawing<'_>) -> Vec<Piece> {
    let (run, mut all) = (drawing.run, Vec::new());
    let regions = &run.illustration.regions;
    let unit = (labels::font(drawing, false).size - 10.5) * 2.0;
    for (rank, region) in regions[regions.len().saturating_sub(AREAS_MAX)..].iter().enumerate() {
        let places = &drawing.places;
        let is_clear = |rect: Rect| {
            let mut others = run.scene.nodes.iter().filter(|it| !region.nodes.contains(&it.id));
            others.all(|other| places.blocks[other.id.index()].gap_to(rect) > 0.0)
                && places.walls.iter().all(|[start, end]| !rect.is_crossed(*start, *end))
        };
        let mut pieces: Vec<Rect> = Vec::new();
        for node in run.scene.nodes.iter().filter(|node| region.nodes.contains(&node.id)) {
            let block = places.blocks[node.id.index()];
            match pieces.iter_mut().find(|piece| is_clear(piece.joined(block))) {
                Some(piece) => *piece = piece.joined(block),
                None => pieces.push(block),
            }
        }
        let (name, colour) = (run.say(&region.name), colour_or_soft(region.tint));
        let reach = unit * (1.0 + 0.8 * float(rank));
        drawing.canvas.begin(Subject::Figure);
        for piece in pieces {
            let rect = piece.grown(reach).within(drawing.places.nodes.area);
            let paint = Paint { stroke: Some((colour, 1.0)), ..Paint::faint(colour) };
            drawing.canvas.boxed(rect, 9.0 + reach / 2.0, paint);
            all.push(Piece { name: name.clone(), colour, rect });
        }
    }
    all
}

/// Writes the name below each piece, at the end that no other set shares.
pub(super) fn name(drawing: &mut Drawing<'_>, pieces: &[Piece]) {
    for (index, Piece { name, colour, rect }) in pieces.iter().enumerate() {
        let font = labels::font(drawing, true);
        let is_repeated = pieces[..index].iter().any(|earlier| earlier.name == *name);
        if is_repeated && font.width(name) > rect.size().x {
            continue;
        }
        let mut edge = Rect { top: rect.bottom - 3.0, bottom: rect.bottom - 2.0, ..*rect };
        let other = pieces.iter().find(|it| it.name != *name && it.rect.gap_to(*rect) < -20.0);
        if let Some(other) = other {
            let order = |rect: &Rect| (rect.centre().x.round(), rect.bottom);
            if order(rect) < order(&other.rect) {
                edge.right = rect.centre().x;
            } else {
                edge.left = rect.centre().x;
            }
        }
        drawing.canvas.begin(Subject::Figure);
        labels::write(drawing, [edge, drawing.places.nodes.area], name, font, *colour);
    }
}
