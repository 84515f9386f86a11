//! A violation in a story: a banner in the margin that points at nothing, since the steps do.
//!
//! It is near the upper right corner. At the first step that shows the violation, the step's
//! targets are outlined in red; at later steps the banner is hollow.

use super::free_space::Obstacles;
use crate::base::canvas::{Align, Canvas};
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Paint, Subject};
use crate::input::shown_run::ShownRun;

const HEIGHT: f32 = 20.0;
const LINE_HEIGHT: f32 = 15.0;
/// The space before the words, which has the sign, and that behind and between them.
const INDENT: f32 = 26.0;
const GAP: f32 = 7.0;
const NAME_FONT: Font = Font { is_bold: false, ..Font::HEADING };

/// Its heading and the name of the property, each with its width and the gap behind it.
fn words(run: &ShownRun<'_>) -> Option<[(String, f32); 2]> {
    let name = run.property_name(run.violation?.property);
    let words = [(run.plain("picture-violated"), Font::HEADING), (name, NAME_FONT)];
    Some(words.map(|(text, font)| {
        let width = font.width(&text) + GAP;
        (text, width)
    }))
}

/// Its width in one line; zero if the picture has none.
pub(crate) fn width(run: &ShownRun<'_>) -> f32 {
    let words = words(run).filter(|_| run.has_banner());
    words.map_or(0.0, |[(_, first), (_, second)]| INDENT + first + second)
}

/// Draws it as near to the upper right corner as there is free space, or to the lower one if the
/// top line is taken: in one line, in two, without the name of the property, or as its sign alone.
/// It is filled until its step is over.
pub(crate) fn draw(canvas: &mut Canvas, run: &ShownRun<'_>) {
    let Some([(heading, first), (name, second)]) = words(run) else { return };
    let obstacles = Obstacles::of(canvas, &[]);
    let forms = [
        (first + second, 0.0, 0.0),
        (first.max(second), LINE_HEIGHT, 40.0),
        (first, 0.0, 900.0),
        (0.0, 0.0, 2_000.0),
    ];
    let (stage, mut limit, mut best) = (canvas.picture.size, f32::MAX, None);
    let is_top_taken = run.illustration.tally.is_some() || run.direction.points_at_premise();
    for (form, (width, more, cost)) in forms.into_iter().enumerate() {
        if cost >= limit {
            break;
        }
        let wish = |rect: Rect, _| {
            let (above, below) = (rect.top, stage.y - rect.bottom);
            let (near, to_edge) = match is_top_taken {
                true => (below, below),
                false => (above, above.min(below + 40.0)),
            };
            (cost + to_edge * 0.5 + (near + stage.x - rect.right) * 0.1, None)
        };
        let size = Point::new(INDENT + width, HEIGHT + more);
        best = obstacles.best_place(size, &mut limit, &wish).map(|it| (form, it)).or(best);
    }
    let Some((form, rect)) = best else { return canvas.picture.left_out.push(heading) };
    let (paint, ink) = match run.is_violation_new() {
        true => (Paint::area(Colour::Violation), Colour::Paper),
        false => (Paint::outline(Colour::Violation, 1.4), Colour::Violation),
    };
    canvas.begin(Subject::Violation);
    canvas.boxed(rect, 5.0, paint);
    let sign = icondata_lu::LuTriangleAlert.data;
    canvas.sign(Point::new(rect.left + INDENT / 2.0, rect.centre().y), 15.0, sign, ink);
    let start = Point::new(rect.left + INDENT, rect.top + HEIGHT / 2.0);
    if form < 3 {
        canvas.text(start, Align::Left, &heading, Font::HEADING, ink);
    }
    match [Point::new(first, 0.0), Point::new(0.0, LINE_HEIGHT)].get(form) {
        Some(offset) => canvas.text(start + *offset, Align::Left, &name, NAME_FONT, ink),
        None => canvas.picture.left_out.push(name),
    }
}
