//! Handling the stage: what pointers, the wheel and keys do there, the cards, the views,
//! the inboxes, the tooltip, and the picture as text.
//!
//! The first picture needs none of it, so it is a chunk. That is loaded soon after the page is
//! built, or when a pointer or the focus comes near; what a pointer did until then is not lost.

mod aim;
mod card_place;
mod card_form;
mod centre_buttons;
mod centre_card;
mod clicks;
mod events;
mod gestures;
mod heal_buttons;
mod hint;
mod inboxes;
mod items;
mod keys;
mod link_card;
mod lit_names;
pub(crate) mod mark_meanings;
mod menu;

mod offers;
mod picture_text;
mod placement;
mod rings;
mod run_until;
mod scrolling;
mod shown_facts;
mod sides;
mod strokes;
mod tooltip;
pub(crate) mod view_menu;
mod zoom;

use crate::actions::user_actions::{Selection, UserAction};
use crate::base::words;
use crate::browser::chunk::chunk;
use crate::browser::mount_page;
use crate::chrome::Guide;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::highlights::Highlights;
use crate::diagram::stroke_effect::StrokeEffect;
use crate::diagram::svg_element::toggle;
use crate::diagram::viewport::Viewport;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use faultline_kernel::NodeId;
use faultline_session::describe;
use gestures::Press;
use gloo::events::EventListener;

use inboxes::Inboxes;
use items::Choice;
use menu::Menu;

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Once;
use tooltip::Tooltip;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The functions that the page calls once it is loaded.
pub(crate) struct HandlingChunk {
    pub(super) view: fn(HandlingProps) -> Html,
    pub(crate) inboxes: fn(LabHandle, ViewVersion, Option<Selection>, Callback<UserAction>) -> Html,
    /// *Play until*.
    pub(crate) run_until: fn(&LabHandle, &Callback<UserAction>) -> Html,
    /// Whether a property that was promised is violated at this moment.
    pub(crate) has_violation: fn(&LabHandle) -> bool,
}

static HANDLING: HandlingChunk = HandlingChunk {
    view: |mut props| {
        add_styles_and_texts();
        if props.stage.allowed.permits.is_some() {
            let allowed = props.stage.allowed.clone();
            props.stage.send = props.stage.send.reform(move |action| {
                if allowed.admits(&action) { action } else { allowed.refusal() }
            });
        }
        html! { <Handling ..props /> }
    },
    inboxes: |lab, view_version, selection, send| {
        add_styles_and_texts();
        html! { <Inboxes {lab} {view_version} {selection} {send} /> }
    },
    run_until: |lab, send| {
        let version = (lab.view_version().epoch, lab.read(|session| session.timeline().nodes()));
        html! { <run_until::RunUntil lab={lab.clone()} {version} send={send.clone()} /> }
    },
    has_violation: |lab| {
        lab.read(|session| {
            let timeline = session.timeline();
            let mut broken =
                describe::properties(timeline).into_iter().filter_map(|row| row.broken);
            broken.any(|violation| describe::was_promised(timeline, violation.event))
        })
    },
};

chunk!(stage_handling, crate::stage::handling::HANDLING, crate::stage::handling::HandlingChunk);

fn add_styles_and_texts() {
    static ADDED: Once = Once::new();
    ADDED.call_once(|| {
        // Without its styles all is ugly, and still works.
        let _ = mount_page::add_styles(include_str!("handling.css"));
        let _ = mount_page::add_styles(include_str!("controls.css"));
        let _ = mount_page::add_styles(include_str!("menu.css"));
        let _ = mount_page::add_styles(include_str!("network-cards.css"));
        words::add(include_str!(concat!(env!("OUT_DIR"), "/handling.txt")));
    });
}

/// What it is given.
#[derive(Properties, PartialEq)]
pub(super) struct HandlingProps {
    /// Its `send` answers a change that the screen does not allow with the screen's hint.
    pub(super) stage: super::Props,
    pub(super) send_unfiltered: Callback<UserAction>,
    /// The element around the diagram.
    pub(super) scene: NodeRef,
    pub(super) slots: super::Slots,
    /// What the pointer did before the chunk was loaded.
    pub(super) early_events: Rc<RefCell<Vec<Event>>>,
}

#[derive(Default)]
struct Handling {
    press: Option<Press>,
    /// What the stroke that is being drawn would do.
    stroke_effect: Option<StrokeEffect>,
    /// Whether the next click is only the end of a gesture that has been carried out.
    ignores_click: bool,
    /// The node that the reader points at, on the stage or in a text.
    lit: Option<NodeId>,
    highlights: Option<Highlights>,
    tooltip: Tooltip,
    menu: Menu,
    aim: aim::Aim,
    /// The zoom that the buttons were drawn for.
    zoom: f32,
    /// The nodes that were clicked with the tool *Partition*, in order of their ids.
    picked: Vec<NodeId>,
    centre_buttons: centre_buttons::CentreButtons,
    heal_buttons: heal_buttons::HealButtons,

    listeners: Vec<EventListener>,
}

enum Msg {
    Event(Event),
    /// A click has reached its target.
    Clicked(Event),
    /// A button of the menu is pressed.
    Choose(Choice),
    /// Whether the code for the facts of this protocol has arrived.
    FactsLoaded(&'static str, bool),
    Rendered,
    /// The painter has drawn a picture.
    Drawn,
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
            Msg::Clicked(event) => {
                self.menu.end_click(&ctx.props().stage, &event);
                false
            }
            Msg::Choose(choice) => {
                match choice {
                    Choice::Send(actions) => ctx.props().carry_out(actions),
                    Choice::Catch(node) => self.await_message(ctx.props(), node),
                    Choice::More => {
                        self.menu.is_expanded ^= true;
                        if self.menu.is_expanded && menu::has_state(&ctx.props().stage) {
                            ctx.props().stage.send.emit(UserAction::ShowState);
                        }
                    }
                }
                true
            }
            Msg::FactsLoaded(protocol, is_loaded) => self.menu.show_facts(ctx, protocol, is_loaded),
            Msg::Rendered => {
                self.menu.place(ctx.props(), false);
                self.follow_picture(ctx)
            }
            Msg::Drawn => {
                self.menu.place(ctx.props(), true);
                self.catch_awaited(ctx.props());
                self.follow_picture(ctx)
            }
            Msg::Rested(_) if ctx.props().stage.menu.is_some() => false,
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
            self.aim.awaited = None;
        }
        if let Some(subject) = old.menu.filter(|subject| stage.menu != Some(*subject)) {
            self.menu.close(ctx.props(), subject);
        }
        if (stage.tool, stage.view_version.epoch) != (old.tool, old.view_version.epoch) {
            self.picked.clear();
        }
        self.menu.facts.follow(ctx);
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if first {
            self.listen(ctx);
            self.menu.facts.follow(ctx);
        }
        if let Some(scene) = ctx.props().scene() {
            toggle(&scene, "zoomed", self.zoom > 1.0);
            toggle(&scene, "finger-draws", ctx.props().finger_draws());
            toggle(&scene, "alone", ctx.props().is_alone());
        }
        ctx.link().send_message(Msg::Rendered);
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        ctx.props().stage.lab.call_after_drawing(None);
        ctx.props().stage.lab.set_pace(1.0);
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let HandlingProps { stage, slots, .. } = ctx.props();
        let effect =
            self.stroke_effect.as_ref().map(|it| strokes::describe(it, &stage.lab.names()));
        let fill = |slot: &NodeRef, content: Html| {
            slot.cast().map(|slot| create_portal(content, slot)).unwrap_or_default()
        };
        let views = match self.view_menu(ctx) {
            views if stage.has_tools_row() => fill(&slots.view_menu, views),
            // Where the options leave the row out, the menu is in a corner of the picture.
            views if stage.chrome.has_timeline && stage.chrome.guide != Guide::Caption => views,
            _ => Html::default(),
        };
        html! {
            <>
                if stage.menu.is_some() {
                    { fill(&slots.card, html! {
                        <section aria-label={words::plain("page-card")}>
                            { self.menu.view(ctx) }
                        </section>
                    }) }
                }
                { self.centre_buttons.view(ctx.props()) }
                { self.heal_buttons.view(ctx.props()) }
                { views }
                { fill(&stage.hint_slot, self.view_hint(stage)) }
                <p class="stroke-effect" hidden={effect.is_none()}>{ effect }</p>
                { hint::view_keys(stage) }
                { self.tooltip.view() }
                <picture_text::PictureText lab={stage.lab.clone()}
                    shown={(!stage.playing).then_some(stage.view_version)} />
            </>
        }
    }
}

impl Handling {
    /// Rings and buttons go where the marks are now.
    fn follow_picture(&mut self, ctx: &Context<Self>) -> bool {
        let props = ctx.props();
        self.set_pace(props);
        self.draw_rings(props);

        let shown = |it: &Self| it.zoom.to_bits();
        let (before, viewport) = (shown(self), props.viewport());
        self.zoom = viewport.zoom;
        (self.heal_buttons.follow(props) | self.centre_buttons.follow(props))
            || shown(self) != before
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
