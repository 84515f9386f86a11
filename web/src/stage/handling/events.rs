//! Listens to the browser's events, and hands each to the part that deals with it.

use super::{Handling, HandlingProps, Msg, clicks, closest, lit_names, menu};
use crate::browser::clock::now_ms;
use crate::diagram::highlights::Highlights;
use crate::diagram::svg_element::toggle;
use faultline_kernel::NodeId;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::EventTarget;
use yew::prelude::*;

/// What a pointer did longer ago than this is not carried out any more, in milliseconds.
const EARLY_EVENT_MS_MAX: f64 = 10_000.0;

impl Handling {
    pub(super) fn listen(&mut self, ctx: &Context<Self>) {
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
            "contextmenu",
        ];
        let window = gloo::utils::window();
        let Some(card) = props.slots.card.get() else { return };
        let targets: [(&EventTarget, &[&'static str]); 3] = [
            (&stage, &on_stage),
            (&card, &["pointerdown"]),
            (&window, &["pointerover", "keydown", "click", "focusin"]),
        ];
        // Before the listeners of Yew, which must not see the click at the end of a gesture.
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        for (target, names) in targets {
            for name in names {
                let link = ctx.link().clone();
                let forward = move |event: &Event| link.send_message(Msg::Event(event.clone()));
                self.listeners
                    .push(EventListener::new_with_options(target, *name, options, forward));
            }
        }
        let clicked = ctx.link().callback(Msg::Clicked);
        let forward = move |event: &Event| clicked.emit(event.clone());
        self.listeners.push(EventListener::new(&window, "click", forward));
        for event in props.early_events.take() {
            if now_ms() - event.time_stamp() < EARLY_EVENT_MS_MAX {
                ctx.link().send_message(Msg::Event(event));
            }
        }
    }

    /// Returns whether the view has changed.
    pub(super) fn handle(&mut self, ctx: &Context<Self>, event: &Event) -> bool {
        let props = ctx.props();
        if clicks::can_inspect(&props.stage)
            && closest(event, ".stage, .lower-view, .why").is_some()
        {
            self.menu.facts.load(ctx);
        }
        match event.type_().as_str() {
            "wheel" => props.wheel(event.unchecked_ref()) | self.tooltip.hide(),
            "keydown" => event.dyn_ref().is_some_and(|event| self.key(props, event)),
            "click" => self.native_click(props, event),
            // A finger that is held down asks for the tooltip instead.
            "contextmenu" => self.press.is_none() && self.open_menu_at(props, event),
            // On the stage, `hover` knows whether the node can be touched.
            "pointerover" if closest(event, ".node-button").is_some() => false,
            "pointerover" => self.light(props, lit_names::node_of(event)),
            "focusin" => {
                menu::hand_to_panel(&props.stage, event);
                let is_by_key = closest(event, ":focus-visible").is_some();
                let node = lit_names::node_of(event).filter(|_| is_by_key);
                props.scene().inspect(|scene| toggle(scene, "by-keys", is_by_key));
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
    pub(super) fn light(&mut self, props: &HandlingProps, node: Option<NodeId>) -> bool {
        if std::mem::replace(&mut self.lit, node) != node {
            lit_names::light(node);
            self.draw_rings(props);
        }
        false
    }
}
