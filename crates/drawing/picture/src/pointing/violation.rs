//! A violation: a red banner with the name of the property, and rings around the nodes that show
//! it.
//!
//! The banner is near the upper right corner, or on lanes by the time of the violation. A story has
//! no rings: the first step that shows the violation has its targets outlined in red, and at later
//! steps the banner is hollow.

use super::free_space::Obstacles;
use super::targets::around_node;
use crate::base::canvas::{Align, Canvas};
use crate::base::cheapest::Cheapest;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Paint, Subject};
use crate::input::shown_run::ShownRun;
use crate::input::target::Part;

const HEIGHT: f32 = 20.0;
const LINE_HEIGHT: f32 = 15.0;
/// The space before the words, which has the sign, and that behind and between them.
const INDENT: f32 = 26.0;
const GAP: f32 = 7.0;
const NAME_FONT: Font = Font { is_bold: false, ..Font::HEADING };

/// A way to write the banner, and what it costs in pixels of distance.
struct Form {
    /// The width of its words.
    width: f32,
    /// Where the name of the property begins, seen from the heading.
    name_at: Option<Point>,
    cost: f32,
}

/// Its heading and the name of the property, if the picture has a banner.
fn words(run: &ShownRun<'_>) -> Option<[String; 2]> {
    let violation = run.violation?;
    Some([run.plain("picture-violated"), run.property_name(violation.property)])
}

/// In one line, in two, without the name of the property, or as its sign alone.
fn forms(heading: &str, name: &str) -> [Form; 4] {
    let (first, second) = (Font::HEADING.width(heading) + GAP, NAME_FONT.width(name) + GAP);
    [
        Form { width: first + second, name_at: Some(Point::new(first, 0.0)), cost: 0.0 },
        Form { width: first.max(second), name_at: Some(Point::new(0.0, LINE_HEIGHT)), cost: 40.0 },
        Form { width: first, name_at: None, cost: 900.0 },
        Form { width: 0.0, name_at: None, cost: 2_000.0 },
    ]
}

/// The width that it needs in the top line of a story.
pub(crate) fn width(run: &ShownRun<'_>) -> f32 {
    words(run)
        .filter(|_| run.has_banner())
        .map_or(0.0, |[heading, name]| INDENT + forms(&heading, &name)[0].width)
}

/// Draws it as near to the upper right corner as there is free space, or to the lower one if the
/// top line is taken. With an `anchor` it stands by that, and points at it.
pub(crate) fn draw(canvas: &mut Canvas, run: &ShownRun<'_>, anchor: Option<Rect>) {
    let Some([heading, name]) = words(run) else { return };
    let (obstacles, stage) = (Obstacles::of(canvas, &[], !run.is_at_step()), canvas.picture.size);
    let is_top_taken = run.illustration.tally.is_some() || run.points_at(Part::Premise);
    let (forms, mut best) = (forms(&heading, &name), Cheapest::below(f32::MAX));
    for (index, form) in forms.iter().enumerate() {
        let cost = |rect: Rect| {
            if let Some(anchor) = anchor {
                return form.cost + anchor.gap_to(rect).max(0.0);
            }
            let below = stage.y - rect.bottom;
            let near = if is_top_taken { below } else { rect.top };
            form.cost + near.min(below + 40.0) * 0.5 + (near + stage.x - rect.right) * 0.1
        };
        let size = Point::new(INDENT + form.width, HEIGHT + form.name_at.unwrap_or_default().y);
        obstacles.search(&mut best, size, index, &cost, &|rect| {
            (cost(rect), anchor.map(|it| leader(rect, it)))
        });
    }
    let Some((rect, index)) = best.found else { return canvas.picture.left_out.push(heading) };
    let (paint, ink) = match run.is_violation_new() {
        true => (Paint::area(Colour::Violation), Colour::Paper),
        false => (Paint::outline(Colour::Violation, 1.4), Colour::Violation),
    };
    canvas.begin(Subject::Violation);
    if let Some(anchor) = anchor {
        canvas.path(leader(rect, anchor), Paint::line(Colour::Violation, 1.6));
    }
    canvas.boxed(rect, 5.0, paint);
    canvas.taken.push(rect);
    let sign = icondata_lu::LuTriangleAlert.data;
    canvas.sign(Point::new(rect.left + INDENT / 2.0, rect.centre().y), 15.0, sign, ink);
    let start = Point::new(rect.left + INDENT, rect.top + HEIGHT / 2.0);
    if forms[index].width > 0.0 {
        canvas.text(start, Align::Left, &heading, Font::HEADING, ink);
    }
    match forms[index].name_at {
        Some(offset) => canvas.text(start + offset, Align::Left, &name, NAME_FONT, ink),
        None => canvas.picture.left_out.push(name),
    }
}

/// The shortest line from a round anchor to the banner.
fn leader(banner: Rect, anchor: Rect) -> [Point; 2] {
    let end = banner.nearest_to(anchor.centre());
    [anchor.centre() + (end - anchor.centre()).unit() * (anchor.size().x / 2.0), end]
}

/// Draws a ring around each node that shows the violation, and returns the rings.
pub(super) fn draw_rings(canvas: &mut Canvas, run: &ShownRun<'_>) -> Vec<Rect> {
    if run.marked_violation().is_none_or(|it| it.is_about_earlier_request || run.was_shown(it.time))
    {
        return Vec::new();
    }
    let witnesses = canvas.nodes.iter().filter(|node| run.scene.nodes[node.id.index()].witness);
    let rings: Vec<_> = witnesses.map(|node| around_node(run, node)).collect();
    for (rect, radius) in &rings {
        canvas.begin(Subject::Violation);
        canvas.boxed(*rect, *radius, Paint::violation_ring(2.5));
    }
    rings.into_iter().map(|(rect, _)| rect).collect()
}
