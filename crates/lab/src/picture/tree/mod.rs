//! The tree: things with parents, such as blocks, digests or tasks, and the nodes that are at them.

mod levels;
mod things;

use super::canvas::{Align, Canvas};
use super::figure::Drawn;
use super::font::Font;
use super::geometry::{Point, Rect};
use super::shapes::{Colour, Paint};
use super::view_of_run::ViewOfRun;
use crate::catalogue::words::plain;
use faultline_kernel::illustration::{Branch, Phrase, Tree};
use levels::Placed;
use things::Thing;

/// How many things are drawn at most: the first ones.
const THINGS_MAX: usize = 256;
const TITLE_HEIGHT: f32 = 21.0;
const HEADINGS_HEIGHT: f32 = 17.0;
/// In how many straight pieces the line to a parent is drawn.
const PIECES: u8 = 10;

impl Drawn for Tree {
    fn height_min(&self) -> f32 {
        140.0
    }

    fn draw(&self, canvas: &mut Canvas, run: &ViewOfRun<'_>, area: Rect) {
        canvas.title(&run.say(&self.title), area);
        let headings: Vec<String> = self.levels.iter().map(|level| run.say(level)).collect();
        let mut inner = Rect { top: area.top + TITLE_HEIGHT, ..area };
        if self.grows_down {
            inner.left += headings.iter().map(|it| Font::SMALL.width(it) + 8.0).fold(0.0, f32::max);
        } else if !headings.is_empty() {
            inner.top += HEADINGS_HEIGHT;
        }
        let branches = self.branches.iter().take(THINGS_MAX);
        let things: Vec<Thing> = branches.map(|branch| Thing::of(run, branch)).collect();
        let (places, strips) = levels::place(self, &things, inner);
        // The last heading may begin before its level.
        let mut right = area.right;
        for (text, strip) in
            strips.iter().rev().filter_map(|(depth, strip)| Some((headings.get(*depth)?, strip)))
        {
            let left = strip.left.min(right - Font::SMALL.width(text));
            let start = match self.grows_down {
                true => Point::new(area.left, strip.top + 10.0),
                false => Point::new(left, strip.top - 10.0),
            };
            if self.grows_down || canvas.fits(text, Font::SMALL, right - area.left) {
                canvas.text(start, Align::Left, text, Font::SMALL, Colour::Soft);
                right = left - 8.0;
            }
        }
        draw_lines(canvas, self, &things, &places);
        for (thing, place) in things.iter().zip(&places) {
            if let Some(place) = place {
                thing.draw(canvas, place.form, place.rect);
            }
        }
    }

    fn table(&self, run: &ViewOfRun<'_>) -> Vec<Vec<String>> {
        let name = |branch: &Branch| {
            Phrase::list(std::iter::once(&branch.cell.text).chain(&branch.cell.above).cloned())
        };
        let row = |branch: &Branch| {
            let parents = branch.parents.iter().filter_map(|parent| self.branches.get(*parent));
            let columns = [
                name(branch),
                Phrase::list(parents.map(name)),
                Phrase::list(branch.lines.iter().chain(&branch.remark).cloned()),
                Phrase::list(branch.nodes.iter().map(|node| Phrase::of(*node))),
            ];
            columns.iter().map(|column| run.say(column)).collect()
        };
        let headings = ["picture-follows", "picture-holds", "picture-who"].map(plain);
        let headings = std::iter::once(run.say(&self.title)).chain(headings).collect();
        std::iter::once(headings).chain(self.branches.iter().take(THINGS_MAX).map(row)).collect()
    }
}

/// A line is strong between two things that are certain. One to a hidden parent is a stub.
fn draw_lines(canvas: &mut Canvas, tree: &Tree, things: &[Thing], places: &[Option<Placed>]) {
    let onwards = if tree.grows_down { Point::new(0.0, 1.0) } else { Point::new(1.0, 0.0) };
    for ((branch, thing), place) in tree.branches.iter().zip(things).zip(places) {
        let Some(Placed { ends: [end, _], .. }) = *place else { continue };
        for (parent, place) in
            branch.parents.iter().filter_map(|it| things.get(*it).zip(places.get(*it)))
        {
            let start = place.map_or(end - onwards * 5.0, |place| place.ends[1]);
            // Where several lines meet, each has the colour of what it brings.
            let colour = if branch.parents.len() > 1 { parent.look.colour } else { Colour::Soft };
            let paint = match thing.look.is_filled && parent.look.is_filled {
                true => Paint::line(colour, 2.0),
                false => Paint::line(Colour::Quiet, 1.2),
            };
            let along = onwards * (end - start).dot(onwards);
            let point = |piece: u8| {
                let share = f32::from(piece) / f32::from(PIECES);
                start
                    + along * share
                    + (end - start - along) * (share * share * (3.0 - 2.0 * share))
            };
            canvas.path((0..=PIECES).map(point).collect::<Vec<_>>(), paint);
        }
    }
}
