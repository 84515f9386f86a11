//! The figure on which the user draws. Its events and the handles of the cut are buttons.

use super::panel::say;
use crate::actions::focus_keeper;
use crate::actions::keyboard_shortcuts::focus;
use crate::base::words;
use crate::diagram::geometry::Point;
use crate::diagram::painter::lower_views::paint_shapes;
use crate::diagram::svg_element::fill_in;
use crate::views::element_size::use_size;
use faultline_picture::FONT_FAMILY;
use faultline_picture::event_diagram::Frame;
use faultline_scenario::diagram::{Diagram, Edit, Event as DiagramEvent, Spot};
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// A pointer that moves less than this has clicked.
const DRAG_MIN: f32 = 8.0;
/// How near a pointer has to be to a line, and to an event or a handle.
const LINE_REACH: f32 = 24.0;
const DOT_REACH: f32 = 16.0;
/// An empty diagram has a column for every so many pixels.
const COLUMN_WIDTH: f32 = 125.0;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) diagram: Rc<Diagram>,
    pub(super) editable: bool,
    pub(super) edit: Callback<Edit>,
}

/// A diagram as it was laid out.
struct Sheet {
    diagram: Rc<Diagram>,
    editable: bool,
    size: Point,
    frame: Frame,
    columns: usize,
    /// The column at which the cut crosses each line.
    cut: Vec<f32>,
    shapes: Html,
    table: Html,
}

#[component]
pub(super) fn Board(Props { diagram, editable, edit }: &Props) -> Html {
    let (window, surface) = (use_node_ref(), use_node_ref());
    let size = use_size(&window);
    let sheet = use_memo((Rc::clone(diagram), *editable, size), Sheet::new);
    let placed = surface.clone();
    use_effect(move || placed.cast::<Element>().iter().for_each(apply_places));
    let (drag, redraw) = (use_mut_ref(|| None::<[Point; 2]>), use_force_update());
    let stroke = drag.borrow().filter(|_| *editable).map(|[from, to]| {
        let line = fill_in("M# #L# #", &[from.x, from.y, to.x, to.y]);
        html! { <path class="diagram-stroke" d={line} /> }
    });
    let on_pointer = {
        let (sheet, surface, edit) = (Rc::clone(&sheet), surface.clone(), edit.clone());
        Callback::from(move |event: PointerEvent| {
            let Some(surface) = surface.cast::<Element>().filter(|_| event.is_primary()) else {
                return;
            };
            let area = surface.get_bounding_client_rect();
            let corner = Point::new(area.left() as f32, area.top() as f32);
            // In full screen the page is zoomed.
            let at = (Point::new(event.client_x() as f32, event.client_y() as f32) - corner)
                * (sheet.size.x / area.width() as f32);
            match (event.type_().as_str(), drag.take()) {
                ("pointerdown", _) if event.button() == 0 => {
                    // Without the capture, a drag still works within the figure.
                    let _ = surface.set_pointer_capture(event.pointer_id());
                    drag.replace(Some([at, at]));
                }
                ("pointermove", Some([from, _])) => _ = drag.replace(Some([from, at])),
                ("pointerup", Some([from, _])) => {
                    let change = sheet.gesture(from, at, event.shift_key());
                    change.into_iter().for_each(|change| edit.emit(change));
                }
                (_, Some(_)) => {}
                (_, None) => return,
            }
            redraw.force_update();
        })
    };
    let place = fill_in("width:#px;height:#px", &[sheet.size.x, sheet.size.y]);
    html! {
        <div class="diagram-board" ref={window} tabindex="-1" role="group"
            aria-label={words::plain("diagram-title")}>
            <div class="diagram-surface" ref={surface} data-place={place}
                onpointerdown={on_pointer.clone()} onpointermove={on_pointer.clone()}
                onpointerup={on_pointer.clone()} onpointercancel={on_pointer}>
                <svg class="picture" aria-hidden="true" font-family={FONT_FAMILY}>
                    <g>{ sheet.shapes.clone() }</g>{ stroke.unwrap_or_default() }
                </svg>
                <>{ for (0..diagram.processes.len()).map(|it| sheet.view_line(it, edit)) }</>
                <div class="visually-hidden">{ sheet.table.clone() }</div>
            </div>
        </div>
    }
}

/// Positions an element and those within it. The page's security policy allows no `style`
/// attribute, so this is done through the DOM.
fn apply_places(element: &Element) {
    let Some(element) = element.dyn_ref::<HtmlElement>() else { return };
    if let Some(place) = element.get_attribute("data-place") {
        element.style().set_css_text(&place);
    }
    let children =
        std::iter::successors(element.first_element_child(), Element::next_element_sibling);
    children.for_each(|child| apply_places(&child));
}

impl Sheet {
    fn new((diagram, editable, space): &(Rc<Diagram>, bool, Point)) -> Self {
        let mut figure = diagram.figure();
        if *editable {
            figure.columns = (figure.columns + 1).max((space.x / COLUMN_WIDTH) as usize);
        }
        // The space was rounded, and a fraction too much would bring up scroll bars.
        let needed = figure.size_needed();
        let size = Point::new(needed.x.max(space.x - 1.0), (needed.y * 0.85).max(space.y - 1.0));
        let (picture, frame) = figure.lay_out(size);
        let shapes = picture.marks.iter().map(|mark| paint_shapes(&mark.shapes)).collect();
        let row = |(index, cells): (usize, &Vec<String>)| {
            let tag = if index == 0 { "th" } else { "td" };
            html! { <tr>{ for cells.iter().map(|cell| html! { <@{tag}>{ cell }</@> }) }</tr> }
        };
        let table = html! { <table>{ for figure.table.iter().enumerate().map(row) }</table> };
        let (diagram, editable, columns) = (Rc::new(diagram.as_drawn()), *editable, figure.columns);
        Self { diagram, editable, size, frame, columns, cut: figure.cut_columns(), shapes, table }
    }

    fn spot(&self, at: Point) -> Spot {
        let (process, column) = self.frame.nearest(at);
        let mut events = self.diagram.events_of(process);
        let event = events.find(|event| self.is_near(at, event.column as f32));
        event.map_or(Spot::Free(process, column), |event| Spot::Event(event.name.clone()))
    }

    fn is_near(&self, at: Point, column: f32) -> bool {
        (self.frame.point(0, column).x - at.x).abs() <= DOT_REACH
    }

    /// What it means that the pointer went down at one point and up at another.
    fn gesture(&self, from: Point, to: Point, adds: bool) -> Option<Edit> {
        let ((process, start), (target, end)) = (self.frame.nearest(from), self.frame.nearest(to));
        let is_click = (to - from).length() < DRAG_MIN;
        let is_on_line = (self.frame.point(process, start) - from).length() <= LINE_REACH;
        let is_on_cut = self.cut.get(process).is_some_and(|column| self.is_near(from, *column));
        match self.spot(from) {
            Spot::Event(name) if is_click && is_on_line => Some(self.selecting(&name, adds)),
            _ if !(is_on_line && self.editable) => is_click.then(|| Edit::Select(Vec::new())),
            spot if process != target => Some(Edit::AddMessage(spot, self.spot(to))),
            Spot::Event(name) => Some(Edit::Move(name, end)),
            Spot::Free(..) if is_on_cut => Some(Edit::MoveCut(process, end)),
            Spot::Free(..) => is_click.then_some(Edit::AddEvent(process, start)),
        }
    }

    fn selecting(&self, name: &str, adds: bool) -> Edit {
        Edit::Select(match &self.diagram.selected[..] {
            [only] if only == name => Vec::new(),
            [first, ..] if adds => vec![first.clone(), name.to_owned()],
            _ => vec![name.to_owned()],
        })
    }

    fn place(&self, process: usize, column: f32) -> String {
        let at = self.frame.point(process, column);
        fill_in("left:#px;top:#px", &[at.x, at.y])
    }

    /// The buttons on the line of a process.
    fn view_line(&self, process: usize, edit: &Callback<Edit>) -> Html {
        let about = [("process", self.diagram.processes[process].as_str())];
        let events = || self.diagram.events_of(process);
        let free = events().next_back().map_or(0, |last| last.column + 1) as f32;
        let handle = self.cut.get(process).filter(|_| self.editable).map(|column| {
            let columns = || events().map(|event| event.column as f32);
            let left = columns().rfind(|it| it < column).map_or(*column, |it| it - 0.5);
            let right = columns().find(|it| it > column).unwrap_or(*column);
            let keys = [("ArrowLeft", left), ("ArrowRight", right)];
            let keys = keys.map(|(key, column)| (key, Edit::MoveCut(process, column)));
            html! {
                <button type="button" class="diagram-handle"
                    data-place={self.place(process, *column)}
                    title={say("cut-handle", &about)} onkeydown={on_keys(keys.into(), edit)} />
            }
        });
        let place = fill_in("top:#px", &[self.frame.point(process, 0.0).y]);
        html! {
            <div>
                <div class="diagram-line" hidden={!self.editable} data-place={place} />
                <div>{ for events().map(|event| self.view_event(event, edit)) }</div>
                { handle.unwrap_or_default() }
                <button type="button" class="diagram-add" hidden={!self.editable}
                    data-place={self.place(process, self.columns as f32 - 0.8)}
                    aria-label={say("add-event", &about)}
                    onpointerdown={|event: PointerEvent| event.stop_propagation()}
                    onclick={edit.reform(move |_| Edit::AddEvent(process, free))}>{ "+" }</button>
            </div>
        }
    }

    fn view_event(&self, event: &DiagramEvent, edit: &Callback<Edit>) -> Html {
        let (name, column) = (&event.name, event.column as f32);
        let mut keys = vec![("Escape", Edit::Select(Vec::new()))];
        if self.editable {
            keys.extend(["Delete", "Backspace"].map(|key| (key, Edit::RemoveEvent(name.clone()))));
            // A little more than a column, so that it passes an event which is there.
            keys.push(("ArrowLeft", Edit::Move(name.clone(), column - 1.1)));
            keys.push(("ArrowRight", Edit::Move(name.clone(), column + 1.1)));
        }
        let (selections, select) = ([false, true].map(|it| self.selecting(name, it)), edit.clone());
        // The clicks of a pointer are gestures, so this is for keys and screen readers.
        let onclick = move |click: MouseEvent| {
            if click.detail() == 0 {
                select.emit(selections[usize::from(click.shift_key())].clone());
            }
        };
        let about = [("event", name.as_str()), ("process", &self.diagram.processes[event.process])];
        html! {
            <button type="button" key={name.as_str()} class="diagram-event" {onclick}
                data-place={self.place(event.process, column)} aria-label={say("event", &about)}
                aria-pressed={self.diagram.selected.contains(name).to_string()}
                onkeydown={on_keys(keys, edit)} />
        }
    }
}

fn on_keys(keys: Vec<(&'static str, Edit)>, edit: &Callback<Edit>) -> Callback<KeyboardEvent> {
    let edit = edit.clone();
    Callback::from(move |event: KeyboardEvent| {
        let Some((_, change)) = keys.iter().find(|(key, _)| *key == event.key()) else { return };
        event.prevent_default();
        let button: Element = event.target_unchecked_into();
        let board = button.closest(".diagram-board").ok().flatten();
        edit.emit(change.clone());
        // A button loses the focus when it is removed, or changes places with another.
        Timeout::new(0, move || {
            if focus_keeper::is_lost() {
                focus(Some(button).filter(|button| button.is_connected()).or(board));
            }
        })
        .forget();
    })
}
