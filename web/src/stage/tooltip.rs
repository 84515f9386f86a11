//! Says what the mark under the pointer means, once the pointer rests there.

use crate::base::lab::Session;
use crate::diagram::draw::{move_html, toggle};
use crate::diagram::geometry::Point;
use crate::diagram::pointer_place::pointer_place;
use crate::diagram::stage_marks::{StageMark, explain};
use crate::state::lab_handle::LabHandle;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, PointerEvent};
use yew::prelude::*;

/// How long the pointer has to rest, in milliseconds; a finger is also held longer to select text.
const REST_MS: u32 = 450;
/// How far a resting pointer may move, in pixels.
const REST_PX: f32 = 5.0;
/// The largest width of the text, in pixels, and its distance from the pointer. `stage.css` has the
/// same width.
const WIDTH: f32 = 270.0;
const GAP: f32 = 16.0;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    /// The element over which the pointer moves.
    pub(super) stage: NodeRef,
}

/// The text beside the pointer.
pub(super) struct MarkTooltip {
    text: Option<[String; 2]>,
    element: NodeRef,
    /// Where the pointer is, and the timer that runs while it rests.
    resting: Option<(Point, Timeout)>,
    listeners: Vec<EventListener>,
}

pub(super) enum Msg {
    /// The pointer has moved, or a finger has touched the stage.
    Moved(Point),
    /// It has rested long enough.
    Rested(Point),
    /// It has left the stage, or does something else.
    Gone,
}

impl Component for MarkTooltip {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self { text: None, element: NodeRef::default(), resting: None, listeners: vec![] }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let Some(stage) = ctx.props().stage.cast::<HtmlElement>().filter(|_| first) else { return };
        for name in ["pointermove", "pointerdown", "pointerup", "pointerleave", "pointercancel"] {
            let link = ctx.link().clone();
            let over = stage.clone();
            self.listeners.push(EventListener::new(&stage, name, move |event| {
                let Some(event) = event.dyn_ref::<PointerEvent>() else { return };
                link.send_message(message_for(&over, event));
            }));
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Moved(point) => {
                let rests = |(place, _): &(Point, Timeout)| (*place - point).length() < REST_PX;
                if self.resting.as_ref().is_some_and(rests) {
                    return false;
                }
                let rested = ctx.link().callback(move |()| Msg::Rested(point));
                self.resting = Some((point, Timeout::new(REST_MS, move || rested.emit(()))));
                self.text.take().is_some()
            }
            Msg::Rested(point) => {
                let lab = &ctx.props().lab;
                let mark = lab.with_painter(|painter| painter.mark_at(point)).flatten();
                self.text = mark.and_then(|mark| text_for(lab, mark));
                self.place(ctx, point);
                self.text.is_some()
            }
            Msg::Gone => {
                self.resting = None;
                self.text.take().is_some()
            }
        }
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let text = self.text.as_ref().map(|[title, meaning]| {
            html! { <><b>{ title }</b><span>{ meaning }</span></> }
        });
        html! {
            <p class="what-is-this" role="tooltip" ref={self.element.clone()}
                hidden={text.is_none()}>{ text }</p>
        }
    }
}

impl MarkTooltip {
    /// Beside the pointer, within the stage: on its left in the right half, above it in the lower.
    fn place(&self, ctx: &Context<Self>, point: Point) {
        let stage = ctx.props().stage.cast::<HtmlElement>();
        let Some((stage, element)) = stage.zip(self.element.cast::<HtmlElement>()) else { return };
        let (width, height) = (stage.client_width() as f32, stage.client_height() as f32);
        let above = point.y > height * 0.55;
        let left = (point.x - WIDTH / 2.0).min(width - WIDTH - 8.0).max(8.0);
        toggle(&element, "above", above);
        move_html(&element, Point::new(left, point.y + if above { -GAP } else { GAP }));
    }
}

fn text_for(lab: &LabHandle, mark: StageMark) -> Option<[String; 2]> {
    explain(&lab.read(Session::scene), lab.read(Session::protocol), mark)
}

fn message_for(stage: &HtmlElement, event: &PointerEvent) -> Msg {
    let touches = event.pointer_type() != "mouse";
    let rests = match event.type_().as_str() {
        "pointermove" => event.buttons() == 0 || touches,
        "pointerdown" => touches,
        _ => false,
    };
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    // The tools and the actions say themselves what they do.
    let on_marks =
        target.is_some_and(|it| matches!(it.closest(".picture, .node-list"), Ok(Some(_))));
    if !rests || !on_marks {
        return Msg::Gone;
    }
    Msg::Moved(pointer_place(event, stage))
}
