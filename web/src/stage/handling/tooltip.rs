//! Says what the mark under the pointer means, once the pointer rests there.

use super::mark_meanings::explain;
use super::{Handling, HandlingProps, Msg, closest};
use crate::diagram::geometry::Point;
use crate::diagram::hit_test::mark_at;
use crate::diagram::pointer_place::pointer_place;
use crate::diagram::svg_element::{move_html, toggle};
use gloo::timers::callback::Timeout;
use web_sys::{HtmlElement, PointerEvent};
use yew::prelude::*;

/// How long the pointer has to rest, in milliseconds; a finger is also held longer to select text.
const REST_MS: u32 = 450;
/// How far a resting pointer may move, in pixels.
const REST_PX: f32 = 5.0;
/// The largest width of the text, in pixels, and its distance from the pointer. `handling.css` has
/// the same width.
const WIDTH: f32 = 270.0;
const GAP: f32 = 16.0;

/// The text beside the pointer.
#[derive(Default)]
pub(super) struct Tooltip {
    text: Option<[String; 2]>,
    element: NodeRef,
    /// Where the pointer is, and the timer that runs while it rests.
    resting: Option<(Point, Timeout)>,
    /// How far from a mark it still means that mark.
    reach: f32,
}

impl Tooltip {
    /// Follows the pointer. Like the other methods, returns whether the text has changed.
    pub(super) fn follow(&mut self, ctx: &Context<Handling>, event: &PointerEvent) -> bool {
        let touches = event.pointer_type() != "mouse";
        let rests = match event.type_().as_str() {
            "pointermove" => event.buttons() == 0 || touches,
            "pointerdown" => touches,
            // It has only left one element of the stage for another.
            "pointerleave" if event.target() != event.current_target() => return false,
            _ => false,
        };
        // The tools and the actions say themselves what they do.
        let is_on_marks = closest(event, ".picture, .node-list").is_some();
        let Some(scene) = ctx.props().scene().filter(|_| rests && is_on_marks) else {
            return self.hide();
        };
        let place = pointer_place(event, &scene);
        if self.resting.as_ref().is_some_and(|(before, _)| (*before - place).length() < REST_PX) {
            return false;
        }
        let rested = ctx.link().callback(move |()| Msg::Rested(place));
        self.resting = Some((place, Timeout::new(REST_MS, move || rested.emit(()))));
        self.reach = ctx.props().reach(event);
        self.text.take().is_some()
    }

    pub(super) fn hide(&mut self) -> bool {
        self.resting = None;
        self.text.take().is_some()
    }

    /// Beside the pointer, within the stage: above it in the lower half.
    pub(super) fn show(&mut self, props: &HandlingProps, place: Point) -> bool {
        let (lab, viewport) = (&props.stage.lab, props.viewport());
        let point = viewport.in_picture(place);
        let mark =
            lab.with_painter(|painter| mark_at(&painter.picture, point, self.reach).cloned());
        self.text = mark.flatten().and_then(|mark| lab.read(|it| explain(it, &mark, point)));
        if let Some(element) = self.element.cast::<HtmlElement>() {
            let is_above = place.y > viewport.size.y * 0.55;
            let left = (place.x - WIDTH / 2.0).min(viewport.size.x - WIDTH - 8.0).max(8.0);
            toggle(&element, "above", is_above);
            move_html(&element, Point::new(left, place.y + if is_above { -GAP } else { GAP }));
        }
        true
    }

    pub(super) fn view(&self) -> Html {
        let text = self.text.as_ref().map(|[title, meaning]| {
            html! { <><b>{ title }</b><span>{ meaning }</span></> }
        });
        html! {
            <p class="what-is-this" role="tooltip" ref={self.element.clone()}
                hidden={text.is_none()}>{ text }</p>
        }
    }
}
