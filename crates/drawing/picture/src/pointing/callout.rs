//! The callout: a few words on a plate at the nearest free place, with a line to what it is about.

use super::free_space::{CLEARANCE, Leader, Obstacles};
use super::targets::Spot;
use crate::base::canvas::{Align, Canvas, MARGIN};
use crate::base::cheapest::Cheapest;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect, float};
use crate::base::keys::{Key, Piece};
use crate::base::shapes::{Colour, Paint, Role, Shape, Subject};
use crate::input::direction::{Direction, PlaceOnStage, WordsPlace};
use std::cell::Cell;

/// A narrower or lower stage may have no free place for it.
const SPACIOUS: Point = Point::new(760.0, 440.0);
const USUAL: Lettering = Lettering { font: Font::NAME, line_height: 17.0, lines_max: 4 };
/// For words that find no place otherwise.
const COMPACT: Lettering = Lettering { font: Font::SMALL_BOLD, line_height: 14.0, lines_max: 7 };
const PADDING: Point = Point::new(9.0, 4.0);
/// The best length of the box's line.
const LINE_BEST: f32 = 24.0;
/// To how many places of a target the line may lead.
const AIMS_MAX: usize = 8;
/// What it costs, in pixels of distance, if the line ends at a corner, or only near its target.
const CORNER_COST: f32 = 16.0;
const MISSING_COST: f32 = 90.0;
/// What it costs to lie beyond a wall, where the words would seem to be about the other side.
const WALL_COST: f32 = 110.0;

/// How the words are set.
#[derive(Clone, Copy)]
struct Lettering {
    font: Font,
    line_height: f32,
    lines_max: u8,
}

impl Lettering {
    fn size_of(self, lines: &[String]) -> Point {
        Point::new(self.font.widest(lines), float(lines.len()) * self.line_height) + PADDING * 2.0
    }

    /// The ways to wrap the words on a stage.
    fn forms(self, words: &str, stage: Point) -> Vec<Vec<String>> {
        let mut forms: Vec<Vec<String>> =
            (1..=self.lines_max).map(|lines| wrapped(self.font, words, lines)).collect();
        forms.push(self.font.wrap(words, stage.x - 2.0 * (MARGIN + PADDING.x)));
        forms.dedup();
        forms
    }
}

/// A place to which the line may lead.
struct Aim {
    spot: Spot,
    /// The box or the larger outline of which that is a part. The line does not enter it.
    whole: Spot,
}

impl Aim {
    fn new(canvas: &Canvas, spot: Spot, outlines: &[Spot]) -> Self {
        let is_around = |it: &&Spot| it.mark == spot.mark && it.rect.encloses(spot.rect);
        let mut whole = *outlines.iter().find(is_around).unwrap_or(&spot);
        let mark = &canvas.picture.marks[spot.mark];
        if let (Subject::Node(_), Some(Shape::Box(node, ..))) = (mark.subject, mark.shapes.first())
            && node.contains(spot.rect.centre())
        {
            whole.rect = whole.rect.joined(*node);
        }
        Self { spot, whole }
    }
}

/// A small stage keeps a band at its lower edge free throughout a story that has words, so that
/// they always have a place and no node moves for them. This is its height.
pub(crate) fn band_height(direction: &Direction<'_>, stage: Point) -> f32 {
    let size = stage - Point::new(MARGIN, MARGIN) * 2.0;
    if size.x >= SPACIOUS.x && size.y >= SPACIOUS.y {
        return 0.0;
    }
    let height = |words| {
        USUAL.size_of(&USUAL.font.wrap(words, size.x - 2.0 * PADDING.x)).y + 2.0 * CLEARANCE
    };
    direction.steps.iter().filter_map(|step| step.words).map(height).fold(0.0, f32::max)
}

/// The shortest line from the box to a spot that avoids their round corners. A box within the spot
/// needs none.
fn leader(rect: Rect, spot: &Spot) -> Leader {
    let size = spot.rect.size();
    let radius = spot.radius.unwrap_or(0.0).min(size.x.min(size.y) / 2.0);
    let inner = spot.rect.grown(-radius);
    let start = rect.grown(-6.0).nearest_to(inner.nearest_to(rect.centre()));
    let end = inner.nearest_to(start);
    (spot.rect.gap_to(rect) > 0.0).then(|| [start, end + (start - end).unit() * radius])
}

/// The lines of the words if they are wrapped evenly into at most so many.
fn wrapped(font: Font, words: &str, lines: u8) -> Vec<String> {
    let even = font.width(words) / f32::from(lines);
    let tries = (0..40_u8).map(|more| font.wrap(words, even + 0.5 + 8.0 * f32::from(more)));
    tries.into_iter().find(|it| it.len() <= lines.into()).unwrap_or_else(|| vec![words.to_owned()])
}

/// What a box costs for its distance from the nearest of these places, and its line to that.
fn reach(rect: Rect, aims: &[Aim]) -> (f32, Leader) {
    let mut best = Cheapest::below(if aims.is_empty() { 0.0 } else { f32::MAX });
    for Aim { spot, whole } in aims {
        let enters = |[from, to]: [Point; 2]| whole.rect.grown(-5.0).is_crossed(from, to);
        let (line, mut cost) = match leader(rect, spot) {
            Some(line) if whole.rect != spot.rect && enters(line) => {
                (leader(rect, whole), MISSING_COST)
            }
            line => (line, 0.0),
        };
        let along = line.map_or(Point::default(), |[from, to]| to - from);
        if along.x.abs().min(along.y.abs()) > 4.0 {
            cost += CORNER_COST;
        }
        let off = (rect.centre() - spot.rect.centre()).length();
        cost += (along.length() - 6.0 - LINE_BEST).abs() * 0.8 + off * 0.1;
        best.offer(cost, line.filter(|_| !spot.is_whole));
    }
    (best.cost, best.found.flatten())
}

/// Draws the words by one of `aims`, and clear of all `spots`. They leave the top to a banner.
pub(super) fn draw(
    canvas: &mut Canvas,
    words: &str,
    [aims, spots]: [&[Spot]; 2],
    has_banner: bool,
    last_place: Option<&Cell<Option<WordsPlace>>>,
) {
    let obstacles = Obstacles::of(canvas, spots, last_place.is_some());
    let aims: Vec<Aim> =
        aims.iter().take(AIMS_MAX).map(|it| Aim::new(canvas, *it, spots)).collect();
    let (stage, aim) =
        (canvas.picture.size, aims.iter().map(|it| it.whole.rect).reduce(Rect::joined));
    // The numbers of the compact forms follow those of the usual ones.
    let mut usual = USUAL.forms(words, stage);
    let search = |lettering: Lettering, forms: &[Vec<String>], first: usize| {
        let mut best = Cheapest::below(f32::MAX);
        for (form, size) in (first..).zip(forms.iter().map(|lines| lettering.size_of(lines))) {
            // Neither a long ribbon nor a tower is read at a glance.
            let form_cost = (size.x - 220.0).max(0.0) * 0.2 + (size.y - 40.0).max(0.0) * 6.0;
            let least = |rect: Rect| {
                let too_far = aim.map_or(0.0, |aim| aim.gap_to(rect) - LINE_BEST - 6.0);
                form_cost + if too_far > 0.0 { too_far * 0.8 } else { 0.0 }
            };
            let wish = |rect: Rect| {
                let (mut cost, line) = reach(rect, &aims);
                if line.is_some_and(|[_, end]| canvas.is_walled_off(rect, end)) {
                    cost += WALL_COST;
                }
                (form_cost + cost + if has_banner && rect.top < 32.0 { 150.0 } else { 0.0 }, line)
            };
            obstacles.search(&mut best, size, form, &least, &wish);
        }
        best.found
    };
    let known = last_place.and_then(Cell::get).unwrap_or_default();
    let found = match known.on(stage).filter(|last| last.aim == aim) {
        Some(last) if last.found.is_none_or(|(rect, _)| obstacles.is_free(rect)) => last.found,
        _ => search(USUAL, &usual, 0)
            .or_else(|| search(COMPACT, &COMPACT.forms(words, stage), usual.len())),
    };
    if let Some(last_place) = last_place {
        last_place.set(Some(known.with(PlaceOnStage { stage, aim, found })));
    }
    let Some((rect, form)) = found else { return canvas.picture.left_out.push(words.into()) };
    // An empty cell gives way.
    for mark in &mut canvas.picture.marks {
        let is_hit = |it: &Shape| it.bounds().is_some_and(|it| it.gap_to(rect) < CLEARANCE);
        mark.remove_shapes(|it| it.role() == Role::EmptyCell && is_hit(it));
    }
    let key = Key::of("callout").and_text(words);
    canvas.begin_keyed(Subject::Pointer, key.and_text("line"));
    draw_line(canvas, rect, &aims, &obstacles);
    canvas.piece(Piece::new(key));
    canvas.boxed(rect, 6.0, Paint::area(Colour::Pointer));
    let (Lettering { font, line_height, .. }, lines) = match form.checked_sub(usual.len()) {
        None => (USUAL, usual.swap_remove(form)),
        Some(form) => (COMPACT, COMPACT.forms(words, stage).swap_remove(form)),
    };
    canvas.paragraph(rect.centre(), Align::Middle, &lines, font, line_height, Colour::Paper);
    canvas.taken.push(rect);
}

/// The line to a node goes around what is in its way, or the words would seem to be about a nearer
/// node. In a figure, no line is better than one through a text: outline and box have one colour.
fn draw_line(canvas: &mut Canvas, rect: Rect, aims: &[Aim], obstacles: &Obstacles) {
    let Some(straight @ [_, end]) = reach(rect, aims).1 else { return };
    let mut line = straight.to_vec();
    if obstacles.is_blocked(straight) {
        let is_its_node = |Aim { whole, .. }: &&Aim| {
            matches!(canvas.picture.marks[whole.mark].subject, Subject::Node(_))
                && whole.rect.grown(1.0).contains(end)
        };
        let Some(aim) = aims.iter().find(is_its_node) else { return };
        line = obstacles.detour(rect, aim.whole.rect, canvas.picture.size);
    }
    let [.., from, to] = line[..] else { return };
    canvas.keep_clear(&line);
    canvas.path(line, Paint::line(Colour::Pointer, 1.5));
    // A knob says where it ends, among other lines.
    canvas.path([to + (from - to).unit() * 0.1, to], Paint::line(Colour::Pointer, 5.5));
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::{NodeId, Time};
    use faultline_sim::MessageId;

    #[test]
    fn words_keep_off_the_dot_of_a_message_unless_it_is_one_of_very_many() {
        let (from, to) = (NodeId(0), NodeId(1));
        let message = MessageId { from, to, sent_us: Time::ZERO, ordinal: 0, copy: false };
        let place = |dots: &[Point]| {
            let mut canvas = Canvas::default();
            canvas.picture.size = Point::new(600.0, 400.0);
            for dot in dots {
                canvas.begin(Subject::Message(message));
                canvas.disc(*dot, 4.0, Paint::area(Colour::Soft));
            }
            draw(&mut canvas, "Look here", [&[], &[]], false, None);
            canvas.taken[0]
        };
        let best = place(&[]);
        assert_ne!(place(&[best.centre()]), best);
        assert_eq!(place(&[best.centre(); 100]), best);
    }

    #[test]
    fn words_are_set_compactly_before_they_are_left_out() {
        let taken = Rect::at(Point::new(MARGIN + 75.0, 0.0), Point::new(600.0, 400.0));
        let mut canvas = Canvas { taken: vec![taken], ..Canvas::default() };
        canvas.picture.size = Point::new(600.0, 400.0);
        draw(&mut canvas, "The valley is closed: all ten are caught", [&[], &[]], false, None);
        assert!(canvas.picture.left_out.is_empty());
        assert!(canvas.taken[1].right < taken.left);
    }

    #[test]
    fn words_keep_their_place_while_another_stage_is_laid_out() {
        let place = |width: f32, taken: &[Rect], known: Option<&Cell<Option<WordsPlace>>>| {
            let mut canvas = Canvas { taken: taken.to_vec(), ..Canvas::default() };
            canvas.picture.size = Point::new(width, 400.0);
            draw(&mut canvas, "Look here", [&[], &[]], false, known);
            canvas.taken[taken.len()]
        };
        let known = Cell::default();
        let best = place(600.0, &[], None);
        let displaced = place(600.0, &[best], Some(&known));
        assert_ne!(displaced, best);
        place(1_400.0, &[], Some(&known));
        assert_eq!(place(600.0, &[], Some(&known)), displaced);
    }
}
