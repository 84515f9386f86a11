//! Keeps the keyboard focus in the page when its control is removed, hidden or disabled.
//!
//! The browser would leave it on the body, where a screen reader loses its place. A component that
//! knows a better place moves the focus itself, which it does before this module looks.

use crate::actions::keyboard_shortcuts::focus;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use gloo::utils::{document, window};
use js_sys::Array;
use std::cell::RefCell;
use std::iter::successors;
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Element, Event, KeyboardEvent, MutationObserver, MutationObserverInit, Node, NodeList,
    ResizeObserver,
};

/// The question of a story that waits for its answer.
pub(crate) const OPEN_QUESTION: &str = ".question:has(.answer:enabled)";

const CONTROLS: &str = "a[href], button, input, select, summary, textarea, [tabindex='0']";
/// The attributes that can take a control or one of its ancestors out of use.
const ATTRIBUTES: [&str; 5] = ["aria-disabled", "class", "disabled", "hidden", "open"];
/// Parts of the page, each with an element that takes over from its controls. The first that can
/// have the focus gets it. Elsewhere the nearest control does.
const SUCCESSORS: [(&str, &str); 7] = [
    (".story, .figure-caption", OPEN_QUESTION),
    (".tour .exercise > button", ".task-slider input, .node-button[tabindex='0']"),
    (".story, .tour, .to-story", ".story-continue"),
    (".heal-here, [href^='#tour=']", ".tour .story-continue"),
    (".story", ".current .question"),
    (".figure-caption", ".figure-caption"),
    (".actions", ".node-button[tabindex='0']"),
];

thread_local! {
    /// The element to which this module has moved the focus, until the user goes on from there.
    static STAND_IN: RefCell<Option<Element>> = const { RefCell::new(None) };
}

/// Where the keyboard is: in the page, and then in the dialog above it.
type Places = RefCell<Vec<Place>>;

/// A control and its surroundings, as they were when it got the focus.
#[derive(Clone)]
struct Place {
    control: Element,
    /// The control and its ancestors, from the inside out.
    path: Vec<Element>,
    dialog: Option<Element>,
    all_controls: Option<NodeList>,
}

/// Follows the focus from now on, unless a pointer has placed it.
pub(crate) fn start() {
    let places = Rc::<Places>::default();
    let known = places.clone();
    let restore_now = move || restore(&known);
    let on_change = Closure::<dyn Fn()>::new(restore_now.clone()).into_js_value();
    let Ok(observer) = MutationObserver::new(on_change.unchecked_ref()) else { return };
    // A style such as `:has()` can hide a control without a change to it or to its ancestors.
    // The focus moves after the frame: the browser reports a loop if a new control is observed now.
    let restore_soon = move || drop(Timeout::new(0, restore_now.clone()).forget());
    let on_resize = Closure::<dyn Fn()>::new(restore_soon).into_js_value();
    let Ok(sizes) = ResizeObserver::new(on_resize.unchecked_ref()) else { return };
    for kind in ["focusin", "keydown", "pointerdown"] {
        let (places, observer, sizes) = (places.clone(), observer.clone(), sizes.clone());
        let options = EventListenerOptions::run_in_capture_phase();
        let on_event = move |event: &Event| follow(event, &places, &observer, &sizes);
        EventListener::new_with_options(&window(), kind, options, on_event).forget();
    }
}

/// Whether the focus is on nothing, or only on a stand-in for a control that has gone.
pub(crate) fn is_lost() -> bool {
    focused().is_none_or(|element| STAND_IN.with_borrow(|it| it.as_ref() == Some(&element)))
}

fn focused() -> Option<Element> {
    document().active_element().filter(|element| element.tag_name() != "BODY")
}

fn is(element: &Element, selector: &str) -> bool {
    element.matches(selector).unwrap_or(false)
}

fn follow(event: &Event, places: &Places, observer: &MutationObserver, sizes: &ResizeObserver) {
    STAND_IN.take();
    let control = match event.dyn_ref().map(KeyboardEvent::key).as_deref() {
        // These keys press a control, even one that a pointer has focused.
        Some("Enter" | " ") => focused(),
        Some(_) => return,
        None if event.type_() == "focusin" => focused().filter(|it| is(it, ":focus-visible")),
        None => None,
    };
    observer.disconnect();
    sizes.disconnect();
    let Some(control) = control else { return places.borrow_mut().clear() };
    sizes.observe(&control);
    let path: Vec<Element> = successors(Some(control.clone()), |it| it.parent_element()).collect();
    // Only the path is observed, so a picture that changes costs nothing.
    let changes = MutationObserverInit::new();
    changes.set_child_list(true);
    changes.set_attribute_filter(&ATTRIBUTES.into_iter().map(JsValue::from_str).collect::<Array>());
    for element in &path {
        // This fails only for options that observe nothing.
        let _ = observer.observe_with_options(element, &changes);
    }
    let dialog = control.closest("dialog").ok().flatten();
    let all_controls = document().query_selector_all(CONTROLS).ok();
    let mut places = places.borrow_mut();
    places.retain(|place| dialog.is_some() && place.dialog.is_none());
    places.push(Place { control, path, dialog, all_controls });
}

fn restore(places: &Places) {
    let is_open = |dialog: &Element| dialog.is_connected() && dialog.has_attribute("open");
    let is_left = |place: &&Place| place.dialog.as_ref().is_none_or(is_open);
    let place = places.borrow().iter().rfind(is_left).cloned();
    let Some(place) = place.filter(|_| document().has_focus().unwrap_or(false)) else { return };
    // The browser takes the focus from a hidden or disabled control only in the next frame.
    if focused().is_some_and(|element| is_usable(&element)) {
        return;
    }
    // A control that has only changed places with another gets it back.
    if !takes_focus(&place.control) {
        STAND_IN.set(place.focus_successor().or_else(|| place.focus_nearest()));
    }
}

fn is_usable(element: &Element) -> bool {
    let style = window().get_computed_style(element).ok().flatten();
    let visibility = style.and_then(|style| style.get_property_value("visibility").ok());
    visibility.is_some_and(|it| it == "visible")
        && element.get_bounding_client_rect().width() > 0.0
        && !is(element, ":disabled")
}

fn takes_focus(element: &Element) -> bool {
    is_usable(element) && {
        focus(Some(element.clone()));
        focused().as_ref() == Some(element)
    }
}

fn elements(list: Option<&NodeList>) -> Vec<Element> {
    let Some(list) = list else { return Vec::new() };
    (0..list.length()).filter_map(|index| Some(list.item(index)?.unchecked_into())).collect()
}

impl Place {
    fn focus_successor(&self) -> Option<Element> {
        let parts = SUCCESSORS.iter().filter(|(part, _)| self.path.iter().any(|it| is(it, part)));
        parts.filter_map(|(_, next)| document().query_selector(next).ok()?).find(takes_focus)
    }

    /// Focuses the control that now comes in its place, or else the one before, within the smallest
    /// ancestor that has any.
    fn focus_nearest(&self) -> Option<Element> {
        let mut earlier = elements(self.all_controls.as_ref());
        earlier.truncate(earlier.iter().position(|it| *it == self.control).map_or(0, |it| it + 1));
        let anchor = earlier.into_iter().rfind(|it| it.is_connected());
        let follows = |control: &Element| {
            let position = anchor.as_ref().map(|it| it.compare_document_position(control));
            position.is_none_or(|it| it & Node::DOCUMENT_POSITION_FOLLOWING != 0)
        };
        self.path.iter().filter(|it| it.is_connected()).find_map(|ancestor| {
            let mut controls = elements(ancestor.query_selector_all(CONTROLS).ok().as_ref());
            controls.retain(|control| !is(control, "[tabindex='-1']"));
            let (before, after) = controls.split_at(controls.partition_point(|it| !follows(it)));
            after.iter().chain(before.iter().rev()).find(|it| takes_focus(it)).cloned()
        })
    }
}
