//! The graph around a concept: what to know first, what it leads to, and related concepts.
//!
//! The style sheet places the boxes, so that titles of any length fit in any language. The arrows
//! are drawn afterwards, between the boxes as they were measured.

use super::concept_links::{middle, move_focus};
use super::fetch;
use super::graph_arrows::{Area, Arrow, Layout, Side, arrows};
use super::navigation::{open_in_place, scroll_to_top};
use crate::actions::concepts_page::{ConceptsPage, graph_link};
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::page_url;
use crate::glossary;
use faultline_concepts::ConceptSummary;
use faultline_session::Command;
use gloo::events::EventListener;
use gloo::utils::{document, window};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
use yew::prelude::*;

/// A narrower graph runs from top to bottom, in pixels.
const WIDE_MIN: i32 = 600;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) concept: &'static ConceptSummary,
    /// Whether the graph is a figure in another page, whose history a click must leave alone.
    pub(super) is_figure: bool,
    pub(super) send: Callback<UserAction>,
}

/// The graph. Each box is a link to the page of its concept.
pub(super) struct ConceptGraph {
    root: NodeRef,
    /// Each concept in the order of the document.
    boxes: Vec<(Side, &'static ConceptSummary)>,
    layout: Layout,
    arrows: Vec<Arrow>,
    /// The graph as it was before another concept became its centre, until that one is drawn.
    departure: Option<Departure>,
    _resizing: EventListener,
}

struct Departure {
    /// The middle of each box in the window.
    positions: Vec<(&'static str, [f64; 2])>,
    had_focus: bool,
}

/// The boxes may have other positions now.
pub(super) struct Measure;

impl Component for ConceptGraph {
    type Message = Measure;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let link = ctx.link().clone();
        Self {
            root: NodeRef::default(),
            boxes: boxes_around(ctx.props().concept),
            layout: Layout::Wide,
            arrows: Vec::new(),
            departure: None,
            _resizing: EventListener::new(&window(), "resize", move |_| link.send_message(Measure)),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        if ctx.props().concept.id != old.concept.id {
            let position = |(_, concept): &(Side, &'static ConceptSummary)| {
                let element = self.element(concept)?;
                Some((concept.id.as_str(), middle(&element)))
            };
            let focused = document().active_element();
            self.departure = Some(Departure {
                positions: self.boxes.iter().filter_map(position).collect(),
                had_focus: self.root.get().is_some_and(|root| root.contains(focused.as_deref())),
            });
            self.boxes = boxes_around(ctx.props().concept);
        }
        true
    }

    fn update(&mut self, _: &Context<Self>, _: Measure) -> bool {
        self.layout = self.lay_out();
        let area = |(side, concept): &(Side, &ConceptSummary)| {
            let element = self.element(concept)?;
            let (left, top) = (element.offset_left(), element.offset_top());
            let (right, bottom) = (left + element.offset_width(), top + element.offset_height());
            Some((*side, Area { left, top, right, bottom }))
        };
        let areas: Vec<_> = self.boxes.iter().filter_map(area).collect();
        self.arrows = arrows(self.layout, &areas);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let concept = ctx.props().concept;
        let arrow = |arrow: &Arrow| {
            html! {
                <g class={arrow.side.class()}>
                    <path class="line" d={arrow.line.clone()} />
                    <path class="head" d={arrow.head.clone()} />
                </g>
            }
        };
        html! {
            <nav class="concept-graph" aria-label={words::plain("page-neighbours")}>
                <div key={concept.id.as_str()} ref={self.root.clone()}>
                    <svg aria-hidden="true">{ for self.arrows.iter().map(arrow) }</svg>
                    { self.view_group(ctx, Side::Before, "page-map-first") }
                    { self.view_box(ctx, Side::Centre, concept) }
                    { self.view_group(ctx, Side::After, "page-map-then") }
                    { self.view_group(ctx, Side::Related, "page-map-related") }
                </div>
            </nav>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if let Some(departure) = self.departure.take() {
            self.arrive(&departure, ctx.props().concept);
        } else if !first {
            return;
        }
        ctx.link().send_message(Measure);
        // The run that is hidden behind the graph would only make the gliding stutter.
        ctx.props().send.emit(UserAction::Do(Command::Pause));
        // With their texts at hand, a click on a neighbour waits for nothing.
        let boxes = self.boxes.clone();
        spawn_local(async move {
            for (_, concept) in boxes {
                if !fetch::fetch_page(concept).await {
                    break;
                }
            }
        });
    }
}

impl ConceptGraph {
    fn on_side(&self, side: Side) -> Vec<&'static ConceptSummary> {
        self.boxes.iter().filter(|(own, _)| *own == side).map(|(_, concept)| *concept).collect()
    }

    fn view_group(&self, ctx: &Context<Self>, side: Side, title: &str) -> Html {
        let concepts = self.on_side(side);
        let item = |concept: &&'static ConceptSummary| {
            html! { <li>{ self.view_box(ctx, side, concept) }</li> }
        };
        html! {
            if !concepts.is_empty() {
                <div class={side.class()}>
                    <h2>{ words::plain(title) }</h2>
                    <ul>{ for concepts.iter().map(item) }</ul>
                </div>
            }
        }
    }

    fn view_box(&self, ctx: &Context<Self>, side: Side, concept: &'static ConceptSummary) -> Html {
        let Props { is_figure, send, .. } = ctx.props();
        let is_centre = side == Side::Centre;
        let onclick =
            is_figure.then(|| open_in_place(ConceptsPage::Concept(concept.id.clone()), send));
        let onkeydown = match self.layout {
            Layout::Wide => self.follow_arrows(side, concept),
            Layout::Narrow => move_focus(),
        };
        html! {
            <a class={classes!("concept", is_centre.then(|| side.class()))}
                aria-current={is_centre.then_some("page")} title={concept.sentence.as_str()}
                href={graph_link(&concept.id)} {onclick} {onkeydown}>
                { &concept.title }
            </a>
        }
    }

    /// The arrow keys lead along the arrows of the wide graph, and among the boxes of one side.
    fn follow_arrows(&self, side: Side, concept: &ConceptSummary) -> Callback<KeyboardEvent> {
        let own = self.on_side(side);
        let index = own.iter().position(|it| it.id == concept.id).unwrap_or_default();
        let previous = index.checked_sub(1).map(|index| own[index]);
        let next = own.get(index + 1).copied();
        let middle_of = |side| {
            let concepts = self.on_side(side);
            concepts.get(concepts.len().saturating_sub(1) / 2).copied()
        };
        let [before, centre, after, related] =
            [Side::Before, Side::Centre, Side::After, Side::Related].map(middle_of);
        let [left, right, up, down] = match side {
            Side::Before => [None, centre, previous, next],
            Side::Centre => [before, after, None, related],
            Side::After => [centre, None, previous, next],
            Side::Related => [previous, next, centre, None],
        };
        let root = self.root.clone();
        Callback::from(move |event: KeyboardEvent| {
            let target = match event.key().as_str() {
                // With Alt these keys go through the browser's history.
                _ if event.alt_key() || event.meta_key() => return,
                "ArrowLeft" => left,
                "ArrowRight" => right,
                "ArrowUp" => up,
                "ArrowDown" => down,
                _ => return,
            };
            focus(target.and_then(|concept| box_in(&root, concept)).map(Into::into));
            event.prevent_default();
        })
    }

    fn element(&self, concept: &ConceptSummary) -> Option<HtmlElement> {
        box_in(&self.root, concept)
    }

    /// Gives the graph the wide layout if its boxes fit into that, and otherwise the narrow one.
    fn lay_out(&self) -> Layout {
        let Some(root) = self.root.cast::<HtmlElement>() else { return Layout::Wide };
        root.set_class_name("wide");
        let row = root.query_selector(".related ul").ok().flatten();
        let row_fits = row.is_none_or(|row| row.scroll_width() <= row.client_width());
        if root.offset_width() >= WIDE_MIN && row_fits {
            return Layout::Wide;
        }
        root.set_class_name("narrow");
        Layout::Narrow
    }

    /// Gives the focus to the new centre, and lets the boxes glide from where they were.
    fn arrive(&self, departure: &Departure, centre: &ConceptSummary) {
        self.lay_out();
        scroll_to_top();
        if departure.had_focus {
            focus(self.element(centre).map(Into::into));
        }
        if page_url::view_options().reduced_motion {
            return;
        }
        // If the browser refuses a change, a box appears at its new position without gliding.
        for (_, concept) in &self.boxes {
            let from = departure.positions.iter().find(|(id, _)| *id == concept.id);
            let Some(((_, from), element)) = from.zip(self.element(concept)) else { continue };
            let to = middle(&element);
            let [x, y] = [0, 1].map(|axis| (from[axis] - to[axis]) as i32);
            let _ = element.style().set_property("--from", &format!("{x}px {y}px"));
            let _ = element.set_attribute("data-glides", "");
        }
        if let Some(root) = self.root.cast::<HtmlElement>() {
            let _ = root.set_attribute("data-moved", "");
        }
    }
}

/// A concept comes after the whole of which it is a part, and leads to its own parts.
fn boxes_around(concept: &'static ConceptSummary) -> Vec<(Side, &'static ConceptSummary)> {
    let around = glossary::map().map(|map| map.neighbours(concept)).unwrap_or_default();
    let before = around.before.into_iter().map(|(_, other)| (Side::Before, other));
    let after = around.after.into_iter().map(|(_, other)| (Side::After, other));
    let related = around.related.into_iter().map(|other| (Side::Related, other));
    before.chain([(Side::Centre, concept)]).chain(after).chain(related).collect()
}

fn box_in(root: &NodeRef, concept: &ConceptSummary) -> Option<HtmlElement> {
    let selector = format!("[href='{}']", graph_link(&concept.id));
    root.cast::<HtmlElement>()?.query_selector(&selector).ok()??.dyn_into().ok()
}
