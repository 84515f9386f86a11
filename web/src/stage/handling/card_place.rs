//! Puts a card where it covers neither its subject nor the receiver of a message. All places are
//! seen from the corner of the scene.

use super::placement::{self, MARGIN, Surroundings};
use super::{HandlingProps, offers};
use crate::actions::user_actions::Selection;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::hit_test::{bounds, extent, shapes_of, way};
use crate::diagram::painter::Painter;
use crate::diagram::pointer_place::element_place;
use crate::diagram::svg_element::{fill_in, set, toggle};
use faultline_picture::Subject;
use web_sys::{Element, HtmlElement};

/// With *More*, a card may cover its subject rather than be lower than this, in pixels.
const EXPANDED_HEIGHT_MIN: f32 = 280.0;
/// A longer list scrolls, so that most of the picture stays in sight.
const EXPANDED_HEIGHT_MAX: f32 = 440.0;

/// Moves the card, if possible to where an `earlier` one was. Returns its place and its subject's.
pub(super) fn put(
    props: &HandlingProps,
    card: &HtmlElement,
    earlier: Option<[Rect; 2]>,
) -> Option<[Rect; 2]> {
    card.style().set_css_text("");
    let size = placement::size_of(card);
    props.stage.lab.with_painter(|painter| {
        let around = surroundings(props, painter, size)?;
        let place = if is_sheet(size, around.page) {
            placement::as_sheet(&around, size)
        } else {
            let same = earlier.and_then(|it| placement::as_before(painter, it, &around, size));
            same.unwrap_or_else(|| placement::beside(painter, &around, size))
        };
        let height = place.size().y + 1.0;
        set_place(card, place.left - around.page.left, place.top - around.page.top, height);
        if height < size.y {
            // Keys have to reach the facts in order to scroll them.
            set(&card.first_element_child()?, "tabindex", "0");
        }
        Some([place, around.subject])
    })?
}

/// Lets the card grow for *More*, while its row of actions stays under the pointer. It grows
/// upwards, unless it is at the top of the page.
pub(super) fn expand(
    props: &HandlingProps,
    card: &HtmlElement,
    [place, subject]: [Rect; 2],
) -> Option<()> {
    let page = element_place(&props.slots.card.cast()?, &props.scene()?);
    let (above, below) = (place.bottom - page.top - MARGIN, page.bottom - place.top - MARGIN);
    let grows_up = above >= EXPANDED_HEIGHT_MIN.min(below);
    let is_in_line = subject.left < place.right && place.left < subject.right;
    let clear = if is_in_line && subject.bottom <= place.top {
        place.bottom - subject.bottom - 2.0 * MARGIN
    } else {
        above
    };
    let (edge, offset, height) = if grows_up {
        let height = clear.clamp(EXPANDED_HEIGHT_MIN, EXPANDED_HEIGHT_MAX).min(above);
        ("top:auto;bottom", page.bottom - place.bottom, height)
    } else {
        ("top", place.top - page.top, below.min(place.size().y + EXPANDED_HEIGHT_MIN))
    };
    toggle(card, "grows-up", grows_up);
    let numbers = [offset, place.left - page.left, height.max(place.size().y)];
    card.style().set_css_text(&fill_in(&[edge, ":#px;left:#px;max-height:#px"].concat(), &numbers));
    Some(())
}

/// On a phone, the style sheet gives a card the whole width.
fn is_sheet(size: Point, page: Rect) -> bool {
    size.x + MARGIN > page.size().x
}

fn set_place(element: &HtmlElement, left: f32, top: f32, height: f32) {
    let style = fill_in("left:#px;top:#px;max-height:#px", &[left, top, height]);
    element.style().set_css_text(&style);
}

fn surroundings(props: &HandlingProps, painter: &Painter, size: Point) -> Option<Surroundings> {
    let (stage, scene, layer) = (&props.stage, props.scene()?, props.slots.card.cast::<Element>()?);
    let (subject, picture, outlines) = (stage.menu?, &painter.picture, &painter.outlines);
    let on_screen = |rect| painter.viewport.on_screen(rect);
    let sending = stage.lab.read(|session| subject.sending(session)).map(Selection::Sent);
    let receiver = offers::ends_of(&stage.lab, subject).map(|[_, to]| Selection::Node(to));
    let all = [Some(subject), sending, receiver].into_iter().flatten();
    let drawn = all.clone().find_map(|it| extent(picture, outlines, it)).map(on_screen);
    let below = layer.parent_element()?.query_selector(".selected-message > *").ok()?;
    let below = below.and_then(|it| Some(element_place(&it.parent_element()?, &scene)));
    let page = element_place(&layer, &scene);
    // The node's log may be a row of the figure. A sheet has no way around that, and no card has
    // one around a lane.
    let keeps_row = !picture.has_lanes && !is_sheet(size, page);
    let row = picture.marks.iter().filter(|mark| match mark.subject {
        Subject::InFigure(node) => {
            keeps_row && receiver.unwrap_or(subject) == Selection::Node(node)
        }
        _ => false,
    });
    let shapes = all.flat_map(|it| shapes_of(picture, it)).chain(row.flat_map(|it| &it.shapes));
    let mut kept = Vec::from_iter(shapes.filter_map(bounds).map(on_screen).chain(drawn));
    if let Selection::Link(one, other) = subject {
        let ends = [one, other].map(|node| extent(picture, outlines, Selection::Node(node)));
        let line = way(picture, outlines, one, other);
        let shares = [0.0, 0.2, 0.4, 0.6, 0.8];
        let points = line.windows(2).flat_map(|it| shares.map(|share| it[0].towards(it[1], share)));
        let dots = points.map(|point| Rect::at(point, Point::default()).grown(2.0 * MARGIN));
        kept.extend(dots.chain(ends.into_iter().flatten()).map(on_screen));
    }
    // Zooming may have moved some of it out of sight, and on a phone a pane hides all of it.
    let stage_area = Rect::at(Point::default(), painter.viewport.size);
    let pane = layer.parent_element()?.query_selector(".lower-view, .why").ok()?;
    let pane = pane.map(|pane| element_place(&pane, &scene)).unwrap_or_default();
    kept.retain(|rect| rect.gap_to(stage_area) < 0.0 && !pane.encloses(*rect));
    kept.extend(below);
    let subject = below.or(drawn).unwrap_or_default();
    Some(Surroundings { page, pane, subject, kept })
}
