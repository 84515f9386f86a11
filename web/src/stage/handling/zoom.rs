//! Zooming and panning: the wheel and the buttons. Within another page or a text, the stage leaves
//! the plain wheel and a finger's way up and down to the scrolling of that page.

use super::{Handling, HandlingProps, Msg};
use crate::actions::keyboard_shortcuts::close_drop_down_around;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::pointer_place::pointer_place;
use crate::diagram::viewport::ZOOM_MAX;
use faultline_kernel::NodeId;
use faultline_session::Session;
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
        let is_on_list = super::closest(event, ".view-menu, .inboxes").is_some();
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
    pub(super) fn is_alone(&self) -> bool {
        let window = gloo::utils::window();
        self.stage.is_main() && window.top().is_ok_and(|top| top.as_ref() == Some(&window))
    }
}

fn has_placed_nodes(session: &Session, count: usize) -> bool {
    (0..)
        .map(NodeId)
        .take(count)
        .any(|node| session.timeline().node_place(node) != session.timeline().home_place(node))
}

/// The last items of the menu *View*. It stays open while the reader zooms in and out.
pub(super) fn view_buttons(ctx: &Context<Handling>, zoom: f32) -> Html {
    let props = ctx.props();
    let (lab, send) = (props.stage.lab.clone(), props.stage.send.clone());
    let count = lab.with_painter(|painter| painter.outlines.len()).unwrap_or(0);
    let has_placed = lab.read(|session| has_placed_nodes(session, count));
    let zoom_by = |label: &str, factor: f32, is_at_limit: bool| {
        let onclick = ctx.link().callback(move |event: MouseEvent| {
            event.stop_propagation();
            Msg::Zoom(factor)
        });
        html! {
            <button type="button" aria-disabled={is_at_limit.then_some("true")} {onclick}>
                { words::plain(label) }
            </button>
        }
    };
    let show_all = ctx.link().callback(|event: MouseEvent| {
        close_drop_down_around(&event);
        Msg::Zoom(0.0)
    });
    let put_back = move |event: MouseEvent| {
        close_drop_down_around(&event);
        (0..).map(NodeId).take(count).for_each(|node| lab.put_node_back(node));
        send.emit(UserAction::Redraw);
    };
    html! {
        <div class="zoom-buttons">
            { zoom_by("page-magnify", ZOOM_STEP, zoom >= ZOOM_MAX) }
            { zoom_by("page-reduce", 1.0 / ZOOM_STEP, zoom <= 1.0) }
            <button type="button" hidden={zoom <= 1.0} onclick={show_all}>
                { words::plain("page-show-all") }
            </button>
            <button type="button" hidden={!has_placed} onclick={put_back}>
                { words::plain("page-put-back") }
            </button>
        </div>
    }
}
