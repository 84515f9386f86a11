//! Zooming and panning: the wheel and the buttons. Within another page or a text, the stage leaves
//! the plain wheel and a finger's way up and down to the scrolling of that page.

use super::{Handling, HandlingProps, Msg};
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{NodeId, Session};
use crate::base::words;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::pointer_place::pointer_place;
use crate::diagram::viewport::ZOOM_MAX;
use web_sys::WheelEvent;
use yew::prelude::*;

/// By which factor a key or a button zooms.
pub(super) const ZOOM_STEP: f32 = 1.5;
/// How many pixels of the wheel double the zoom, and how many count of one event: a notch of a
/// mouse has about a hundred, and a pinch on a touchpad a few.
const WHEEL_PX_PER_DOUBLING: f32 = 90.0;
const WHEEL_PX_MAX: f32 = 30.0;
const WHEEL_LINE_PX: f32 = 16.0;

impl HandlingProps {
    /// See [`crate::diagram::viewport::Viewport::change`]. The view follows when it is drawn.
    pub(super) fn change_viewport(&self, factor: f32, from: Point, to: Point) -> bool {
        let before = self.viewport();
        self.stage.lab.with_painter(|painter| painter.viewport.change(factor, from, to));
        if self.viewport() != before {
            self.stage.send.emit(UserAction::Redraw);
        }
        false
    }

    /// Zooms around the middle; a factor of 0 shows all.
    pub(super) fn zoom_by(&self, factor: f32) -> bool {
        let middle = self.viewport().size * 0.5;
        self.change_viewport(factor, middle, middle)
    }

    /// Pans as little as it takes to show a node.
    pub(super) fn bring_in_sight(&self, node: NodeId) {
        let (viewport, Some(outline)) = (self.viewport(), self.outline(node)) else { return };
        let place = viewport.on_screen(outline);
        let in_sight = place.moved_into(Rect::at(Point::default(), viewport.size).grown(-8.0));
        self.change_viewport(1.0, place.centre(), in_sight.centre());
    }

    pub(super) fn wheel(&self, event: &WheelEvent) -> bool {
        let Some(scene) = self.scene() else { return false };
        let place = pointer_place(event, &scene);
        let unit =
            if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL { 1.0 } else { WHEEL_LINE_PX };
        let delta = Point::new(event.delta_x() as f32, event.delta_y() as f32) * unit;
        let is_on_list = super::closest(event, ".actions").is_some();
        if event.ctrl_key() || event.meta_key() {
            event.prevent_default();
            let share = delta.y.clamp(-WHEEL_PX_MAX, WHEEL_PX_MAX) / WHEEL_PX_PER_DOUBLING;
            self.change_viewport((-share).exp2(), place, place)
        } else if self.viewport().zoom > 1.0 && self.is_alone() && !is_on_list {
            event.prevent_default();
            self.change_viewport(1.0, place, place - delta)
        } else {
            false
        }
    }

    /// Whether there is nothing around the page that could be scrolled.
    fn is_alone(&self) -> bool {
        let window = gloo::utils::window();
        self.stage.is_main && window.top().is_ok_and(|top| top.as_ref() == Some(&window))
    }
}

fn has_placed_nodes(session: &Session, count: usize) -> bool {
    (0..).map(NodeId).take(count).any(|node| session.node_place(node) != session.home_place(node))
}

/// The button that zooms in; the others appear when they have something to take back.
pub(super) fn view_buttons(ctx: &Context<Handling>, zoom: f32) -> Html {
    let props = ctx.props();
    let (lab, send) = (props.stage.lab.clone(), props.stage.send.clone());
    let count = lab.with_painter(|painter| painter.outlines.len()).unwrap_or(0);
    let has_placed = lab.read(|session| has_placed_nodes(session, count));
    let button = |word: &str, path: &'static str, is_shown: bool, act: Callback<()>| {
        let onclick = Callback::from(move |event: MouseEvent| {
            // A button that is about to disappear hands the focus of the keyboard to the first one.
            if event.detail() == 0 && (path != MINUS || zoom <= ZOOM_STEP + 0.01) {
                focus(
                    super::closest(&event, ".zoom-buttons").and_then(|it| it.first_element_child()),
                );
            }
            act.emit(());
        });
        html! {
            <button type="button" title={words::plain(word)} aria-label={words::plain(word)}
                hidden={!is_shown} {onclick}>
                <svg class="icon stroked" viewBox="0 0 18 18" width="18" height="18"
                    aria-hidden="true"><path d={path} /></svg>
            </button>
        }
    };
    let zoom_by = |factor: f32| ctx.link().callback(move |()| Msg::Zoom(factor));
    let put_back = Callback::from(move |()| {
        (0..).map(NodeId).take(count).for_each(|node| lab.put_node_back(node));
        send.emit(UserAction::Redraw);
    });
    let class = classes!(
        "zoom-buttons",
        (zoom > 1.0).then_some("zoomed"),
        (zoom >= ZOOM_MAX).then_some("at-most"),
        props.is_alone().then_some("alone"),
    );
    html! {
        <div {class} role="group" aria-label={words::plain("page-zoom-group")}>
            { button("page-magnify", PLUS, true, zoom_by(ZOOM_STEP)) }
            { button("page-reduce", MINUS, zoom > 1.0, zoom_by(1.0 / ZOOM_STEP)) }
            { button("page-show-all", CORNERS, zoom > 1.0, zoom_by(0.0)) }
            { button("page-put-back", BACK, has_placed, put_back) }
            { super::focus_choice::view(props) }
        </div>
    }
}

const PLUS: &str = "M8 2.5a5.5 5.5 0 1 0 .01 0M12 12l4 4M5.5 8h5M8 5.5v5";
const MINUS: &str = "M8 2.5a5.5 5.5 0 1 0 .01 0M12 12l4 4M5.5 8h5";
const CORNERS: &str = "M7 3v4H3M11 3v4h4M15 11h-4v4M3 11h4v4";
const BACK: &str = "M3 3v4h4M3.3 7a6 6 0 1 1 .2 4.5";
