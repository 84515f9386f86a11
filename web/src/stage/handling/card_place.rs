//! Puts a card where it covers neither its subject nor the receiver of a message. All places are
//! seen from the corner of the scene.

use super::placement::{self, MARGIN, Surroundings};
use super::{HandlingProps, offers};
use crate::actions::user_actions::Selection;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::hit_test::{bounds, extent, shapes_of, way};
use crate::diagram::painter::Painter;
use crate::diagram::pointer_place::element_place;
use crate::diagram::svg_element::{fill_in, set};
use faultline_picture::Subject;
use web_sys::{Element, HtmlElement};

/// The list of *More* may cover the subject rather than be lower than this, in pixels.
const LIST_HEIGHT_MIN: f32 = 200.0;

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

/// *More* unfolds below the row of actions, or else above it. The card stays where it is.
pub(super) fn put_list(
    props: &HandlingProps,
    list: &HtmlElement,
    [card, subject]: [Rect; 2],
) -> Option<()> {
    let scene = props.scene()?;
    let page = element_place(&props.slots.card.cast()?, &scene);
    let row = element_place(&list.previous_element_sibling()?, &scene);
    let size = Point::new(list.offset_width() as f32, list.scroll_height() as f32 + 2.0);
    let (area, clear) = (page.grown(-MARGIN), subject.grown(2.0 * MARGIN));
    let (above, below) = (row.top - area.top, area.bottom - card.bottom - MARGIN);
    let goes_up = below < size.y && above > below;
    let mut height = size.y.min(if goes_up { above } else { below });
    if is_sheet(card.size(), page) {
        height = height.min(row.gap_to(clear).max(LIST_HEIGHT_MIN));
    }
    let top = if goes_up { row.top - height } else { card.bottom + MARGIN };
    let at = |left| Rect::at(Point::new(left, top), Point::new(size.x, height)).moved_into(area);
    let places = [card.right - size.x, clear.right, clear.left - size.x].map(at);
    let place = places.into_iter().find(|it| it.gap_to(subject) > 0.0).unwrap_or(places[0]);
    set_place(list, place.left - card.left, place.top - card.top, height);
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
