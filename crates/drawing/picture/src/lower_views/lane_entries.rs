//! The lines of a recording in a space-time diagram: a dot on the lane for each, with its words.

use super::drawing::{Drawing, Id, Role};
use super::row_heading::MARGIN;
use crate::base::canvas::Align;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::shapes::{Colour, Paint};
use faultline_kernel::{NodeId, Time};
use std::collections::BTreeSet;

const FONT: Font = Font::SMALL;
const RADIUS: f32 = 3.5;
/// The distance from a lane to the nearest words, and from those to the next.
const CLEARANCE: f32 = 6.0;
const TIER: f32 = 16.0;

/// Something that a node has logged.
pub struct LaneEntry {
    /// Its event.
    pub event: u32,
    /// Its node.
    pub node: NodeId,
    /// Its time.
    pub time: Time,
    /// Its words. Without any it is only a dot.
    pub words: String,
}

/// Draws entries at their points, the latest first, between lanes that are `pitch` apart. Their
/// words avoid the `arrows` if they can. Returns the entries whose words have found no space.
pub(super) fn draw<'e>(
    drawing: &mut Drawing,
    entries: &[(&'e LaneEntry, Point)],
    arrows: &[[Point; 2]],
    area: Rect,
    pitch: f32,
) -> Vec<&'e LaneEntry> {
    let (mut pixels, mut unwritten) = (BTreeSet::new(), Vec::new());
    for (entry, point) in entries {
        if pixels.insert((entry.node, point.x as u32)) {
            let canvas = drawing.begin(Role::Entry, Id::Event(entry.event));
            canvas.disc(*point, RADIUS, Paint::area(Colour::Ink));
        }
    }
    for &(entry, point) in entries.iter().filter(|(entry, _)| !entry.words.is_empty()) {
        let mut places = places(point, FONT.measure(&entry.words), area, pitch);
        places.retain(|rect| area.encloses(*rect) && drawing.canvas.is_free(*rect));
        let is_clear = |rect: &&Rect| !arrows.iter().any(|[from, to]| rect.is_crossed(*from, *to));
        let Some(&rect) = places.iter().find(is_clear).or(places.first()) else {
            unwritten.push(entry);
            continue;
        };
        let canvas = drawing.begin(Role::Label, Id::Event(entry.event));
        let edge = Point::new(point.x, point.y.clamp(rect.top, rect.bottom));
        let rim = point + (edge - point).unit() * RADIUS;
        canvas.path([rim, edge], Paint::line(Colour::Quiet, 1.0));
        canvas.boxed(rect, 3.0, Paint::area(Colour::Paper));
        canvas.text(rect.centre(), Align::Middle, &entry.words, FONT, Colour::Ink);
        canvas.taken.push(rect);
    }
    unwritten
}

/// The places for words of this size, the nearest to their dot first. None is nearer to another
/// lane than to its own, unless the lanes have space for only one row between them.
fn places(dot: Point, size: Point, area: Rect, pitch: f32) -> Vec<Rect> {
    let tiers = ((pitch / 2.0 - CLEARANCE + 2.0) / TIER) as usize;
    let sides: &[f32] = if tiers > 0 { &[1.0, -1.0] } else { &[-1.0] };
    let mut places = Vec::new();
    for tier in (0..tiers.max(1)).filter(|_| pitch >= CLEARANCE + TIER) {
        for side in sides {
            let y = dot.y + side * (CLEARANCE + size.y / 2.0 + float(tier) * TIER);
            let shifts = [0.0, 1.0, -1.0].map(|side| side * (size.x / 2.0 - RADIUS));
            for shift in shifts {
                let rect = Rect::around(Point::new(dot.x + shift, y), size);
                places.push(rect.moved_into(Rect { top: rect.top, bottom: rect.bottom, ..area }));
            }
        }
    }
    places
}

/// Makes a drawing higher, and writes these lines below it.
pub(super) fn list_below(drawing: &mut Drawing, texts: impl Iterator<Item = (u32, String)>) {
    let Point { x: width, y: mut bottom } = drawing.size();
    for (event, text) in texts {
        let canvas = drawing.begin(Role::Label, Id::Event(event));
        for line in FONT.wrap_anywhere(&text, width - 2.0 * MARGIN) {
            canvas.text(
                Point::new(MARGIN, bottom + TIER / 2.0),
                Align::Left,
                &line,
                FONT,
                Colour::Ink,
            );
            bottom += TIER;
        }
    }
    drawing.canvas.picture.size.y = bottom;
}
