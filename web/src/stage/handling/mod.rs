//! Handling the stage: what pointers, the wheel and keys do there, the actions for the selection,
//! the menu *View*, the inboxes, the tooltip, motion, and the picture as text.
//!
//! The first picture needs none of it, so it is a chunk. That is loaded soon after the page is
//! built, or when a pointer or the focus comes near; what a pointer did until then is not lost.

mod actions;
mod gestures;
mod hint;
mod inboxes;
mod keys;
mod lit_names;
pub(crate) mod mark_meanings;
mod motion;
mod picture_text;
mod rings;
mod sides;
mod strokes;
mod tooltip;
mod view_menu;
mod zoom;

use crate::base::lab::{NodeId, Session};
use crate::base::words;
use crate::browser::chunk::chunk;
use crate::browser::clock::now_ms;
use crate::browser::mount_page;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::highlights::Highlights;
use crate::diagram::stroke_effect::StrokeEffect;
use crate::diagram::svg_element::{move_html, toggle};
use crate::diagram::viewport::Viewport;
use gestures::Press;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::render::AnimationFrame;
use inboxes::Inboxes;
use motion::Motion;
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Once;
use tooltip::Tooltip;
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget, HtmlElement, UiEvent};
use yew::prelude::*;

/// What a pointer did longer ago than this is not carried out any more, in milliseconds.
const EARLY_EVENT_MS_MAX: f64 = 10_000.0;

/// The function that the stage calls once it is loaded.
pub(crate) struct HandlingChunk {
    pub(super) view: fn(HandlingProps) -> Html,
}

static HANDLING: HandlingChunk = HandlingChunk {
    view: |props| {
        add_styles_and_texts();
        html! { <Handling ..props /> }
    },
};

chunk!(stage_handling, crate::stage::handling::HANDLING, crate::stage::handling::HandlingChunk);

fn add_styles_and_texts() {
    static ADDED: Once = Once::new();
    ADDED.call_once(|| {
        // Without its styles all is ugly, and still works.
        let _ = mount_page::add_styles(include_str!("handling.css"));
        let _ = mount_page::add_styles(include_str!("controls.css"));
        words::add(include_str!(concat!(env!("OUT_DIR"), "/handling.txt")));
    });
}

/// What it is given.
#[derive(Properties, PartialEq)]
pub(super) struct HandlingProps {
    pub(super) stage: super::Props,
    /// The element around the diagram.
    pub(super) scene: NodeRef,
    pub(super) slots: super::Slots,
    /// What the pointer did before the chunk was loaded.
    pub(super) early_events: Rc<RefCell<Vec<PointerEvent>>>,
}

#[derive(Default)]
struct Handling {
    press: Option<Press>,
    /// What the stroke that is being drawn would do.
    stroke_effect: Option<StrokeEffect>,
    /// Whether a click on a node would be the end of a drag.
    ignores_click: bool,
    /// The node that the reader points at, on the stage or in a text.
    lit: Option<NodeId>,
    highlights: Option<Highlights>,
    tooltip: Tooltip,
    actions: NodeRef,
    /// Where the selection was when its actions were put beside it.
    actions_beside: Option<Rect>,
    /// The zoom that the buttons were drawn for.
    zoom: f32,
    /// The nodes that were clicked with the tool *Partition*, in order of their ids.
    picked: Vec<NodeId>,
    /// The button on the partition, and its centre while it is shown.
    heal_button: NodeRef,
    heal_position: Option<Point>,
    /// How many inboxes fit side by side.
    inbox_capacity: usize,
    motion: Rc<RefCell<Motion>>,
    frame: Option<AnimationFrame>,
    listeners: Vec<EventListener>,
}

enum Msg {
    Event(Event),
    /// The painter has drawn a picture.
    Drawn,
    /// A glide needs its next picture.
    Frame,
    /// The pointer has rested at this place.
    Rested(Point),
    /// A button zooms by this factor.
    Zoom(f32),
}

impl Component for Handling {
    type Message = Msg;
    type Properties = HandlingProps;

    fn create(_: &Context<Self>) -> Self {
        Self { zoom: 1.0, ..Self::default() }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Event(event) => self.handle(ctx, &event),
            Msg::Drawn => self.follow_picture(ctx),
            Msg::Frame => {
                self.frame = None;
                let lab = &ctx.props().stage.lab;
                // After a jump, the page draws when the run has caught up.
                if !lab.read(Session::is_catching_up) {
                    lab.draw();
                }
                false
            }
            Msg::Rested(place) => self.tooltip.show(ctx.props(), place),
            Msg::Zoom(factor) => ctx.props().zoom_by(factor),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &HandlingProps) -> bool {
        let (stage, old) = (&ctx.props().stage, &old.stage);
        if (stage.escape_count, stage.view_version.epoch)
            != (old.escape_count, old.view_version.epoch)
        {
            self.end_press(ctx.props());
        }
        if (stage.tool, stage.view_version.epoch) != (old.tool, old.view_version.epoch) {
            self.picked.clear();
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if first {
            self.start_motion(ctx.props());
            self.listen(ctx);
        }
        if let Some(scene) = ctx.props().scene() {
            toggle(&scene, "zoomed", self.zoom > 1.0);
            toggle(&scene, "alone", ctx.props().is_alone());
        }
        self.actions_beside = None;
        ctx.link().send_message(Msg::Drawn);
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        ctx.props().stage.lab.call_after_drawing(None);
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let HandlingProps { stage, slots, .. } = ctx.props();
        let effect =
            self.stroke_effect.as_ref().map(|it| strokes::describe(it, &stage.lab.names()));
        let fill = |slot: &NodeRef, content: Html| {
            slot.cast().map(|slot| create_portal(content, slot)).unwrap_or_default()
        };
        let mut controls = self.view_menu(ctx);
        if stage.editable {
            let inboxes = html! {
                <Inboxes lab={stage.lab.clone()} view_version={stage.view_version}
                    selection={stage.selection} capacity={self.inbox_capacity}
                    send={stage.send.clone()} />
            };
            controls = html! {
                <>
                    { fill(&slots.view_menu, controls) }
                    { fill(&slots.hint, self.view_hint(stage)) }
                    { fill(&slots.inboxes, inboxes) }
                </>
            };
        }
        let can_heal = self.heal_position.is_some();
        html! {
            <>
                { actions::view(stage, self.actions.clone()) }
                { ctx.props().view_heal_button(self.heal_button.clone(), can_heal) }
                { controls }
                <p class="stroke-effect" hidden={effect.is_none()}>{ effect }</p>
                { self.tooltip.view() }
                <picture_text::PictureText lab={stage.lab.clone()}
                    shown={(!stage.playing).then_some(stage.view_version)} />
            </>
        }
    }
}

impl Handling {
    fn listen(&mut self, ctx: &Context<Self>) {
        let props = ctx.props();
        let Some(stage) = props.scene().and_then(|scene| scene.parent_element()) else { return };
        let svg = props.stage.lab.with_painter(|painter| painter.svg().clone());
        self.highlights = svg.as_ref().map(Highlights::new);
        props.stage.lab.call_after_drawing(Some(ctx.link().callback(|()| Msg::Drawn)));
        let on_stage = [
            "pointerdown",
            "pointermove",
            "pointerup",
            "pointercancel",
            "pointerleave",
            "wheel",
            "focusin",
        ];
        let window = gloo::utils::window();
        let targets: [(&EventTarget, &[&'static str]); 2] =
            [(&stage, &on_stage), (&window, &["pointerover", "keydown", "click"])];
        // Before the listeners of Yew, which must not see the click at the end of a drag.
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        for (target, names) in targets {
            for name in names {
                let link = ctx.link().clone();
                let forward = move |event: &Event| link.send_message(Msg::Event(event.clone()));
                self.listeners
                    .push(EventListener::new_with_options(target, *name, options, forward));
            }
        }
        for event in props.early_events.take() {
            if now_ms() - event.time_stamp() < EARLY_EVENT_MS_MAX {
                ctx.link().send_message(Msg::Event(event.unchecked_into()));
            }
        }
    }

    /// Returns whether the view has changed.
    fn handle(&mut self, ctx: &Context<Self>, event: &Event) -> bool {
        let props = ctx.props();
        match event.type_().as_str() {
            "wheel" => props.wheel(event.unchecked_ref()) | self.tooltip.hide(),
            "keydown" => event.dyn_ref().is_some_and(|event| keys::handle(props, event)),
            "click" => {
                // A key that presses a button is no click of a pointer.
                let is_of_pointer = event.dyn_ref::<UiEvent>().is_some_and(|it| it.detail() > 0);
                let ends_drag = std::mem::take(&mut self.ignores_click) && is_of_pointer;
                let node = closest(event, ".node-button").and_then(|_| lit_names::node_of(event));
                let is_taken = node.is_some_and(|node| ends_drag || self.pick(props, node));
                if is_taken {
                    event.stop_propagation();
                }
                is_taken
            }
            "pointerover" => self.light(props, lit_names::node_of(event)),
            "focusin" => {
                let is_by_key = closest(event, ":focus-visible").is_some();
                let node = lit_names::node_of(event).filter(|_| is_by_key);
                node.into_iter().for_each(|node| props.bring_in_sight(node));
                self.light(props, node)
            }
            _ => {
                let event = event.unchecked_ref();
                self.tooltip.follow(ctx, event) | self.pointer(props, event)
            }
        }
    }

    /// Lights a node and its names in the texts.
    fn light(&mut self, props: &HandlingProps, node: Option<NodeId>) -> bool {
        if std::mem::replace(&mut self.lit, node) != node {
            lit_names::light(node);
            self.draw_rings(props);
        }
        false
    }

    /// Rings and buttons go where the marks are now.
    fn follow_picture(&mut self, ctx: &Context<Self>) -> bool {
        let props = ctx.props();
        self.draw_rings(props);
        if let Some(frame) = self.actions.cast::<HtmlElement>() {
            actions::move_beside_selection(&props.stage, &frame, &mut self.actions_beside);
        }
        self.continue_glide(ctx);
        let heal_position = props.heal_position();
        if let Some((position, button)) = heal_position.zip(self.heal_button.cast())
            && heal_position != self.heal_position
        {
            move_html(&button, position);
        }
        let shown = |it: &Self| (it.zoom.to_bits(), it.heal_position.is_some(), it.inbox_capacity);
        let (before, viewport) = (shown(self), props.viewport());
        (self.zoom, self.heal_position) = (viewport.zoom, heal_position);
        self.inbox_capacity = (viewport.size.x / inboxes::COLUMN_WIDTH) as usize;
        shown(self) != before
    }
}

impl HandlingProps {
    fn scene(&self) -> Option<Element> {
        self.scene.cast()
    }

    fn viewport(&self) -> Viewport {
        let viewport = self.stage.lab.with_painter(|painter| painter.viewport);
        viewport.unwrap_or_else(|| Viewport::new(Point::default()))
    }

    /// The outline of a node in the picture.
    fn outline(&self, node: NodeId) -> Option<Rect> {
        self.stage.lab.with_painter(|painter| painter.outlines.get(node.index()).copied())?
    }
}

/// The element at or around the target of an event that a selector names.
fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?
}
