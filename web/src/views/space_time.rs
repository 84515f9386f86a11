//! The space-time diagram below the graph. It flows with the run. The user drags it to another
//! moment, points at an event to see its causes, and clicks it to ask why it happened. A click on a
//! message opens its card.

use super::element_size::use_size;
use super::lower_view::LowerViewProps;
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::words;
use crate::browser::swipes::Finger;
use crate::diagram::geometry::Point;
use crate::diagram::hit_test::distance;
use crate::diagram::painter::lower_views::{paint, paint_selected};
use crate::diagram::pointer_place::pointer_place;
use crate::state::lab_handle::LabHandle;
use crate::widgets::shared_widgets::close_button;
use faultline_guests::recording;
use faultline_kernel::{Span, Time};
use faultline_lab::lower_views;
use faultline_picture::lower_views::{Drawing, Id, Role, SpaceTimeDiagram, ViewMark};
use faultline_session::{Command, describe};
use faultline_sim::MarkLevel;
use gloo::render::request_animation_frame;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The shortest time that the diagram shows, in microseconds. Zooming out goes on as 2, 5, 10 do.
const WINDOW_MIN: u64 = 20_000;
/// How often a run is zoomed out at first (200 ms), and at most (20 s).
const FIRST_ZOOM: u32 = 3;
const ZOOM_MAX: u32 = 9;
/// A recording may last a day, and opens with this many of its events in sight.
const RECORDING_ZOOM_MAX: u32 = 20;
const FIRST_EVENTS: usize = 12;
/// How far the pointer moves in a click, in pixels. Farther is a drag.
const CLICK_MAX: i32 = 4;
/// How near the pointer has to be to an event, in pixels.
const REACH: f32 = 14.0;
/// A mark is small, and a message may begin or end there: the mark counts as nearer by this.
const MARK_ADVANTAGE: f32 = 6.0;

/// The event under the pointer.
#[derive(PartialEq)]
struct PointedEvent {
    text: String,
    /// The event, what caused it, the cause of that, and so on.
    causes: Vec<u32>,
}

/// Where the pointer was pressed, the moment that was shown then, and the finger if it is one.
type Press = (i32, Time, Option<Finger>);

/// What the pointer acts on.
struct Surface {
    props: LowerViewProps,
    element: NodeRef,
    drawing: Drawing,
    window: Span,
    dragged_from: Rc<Cell<Option<Press>>>,
    /// The event at which it was released without a drag.
    clicked: Rc<Cell<Option<u32>>>,
    pointed: UseStateSetter<Option<PointedEvent>>,
}

/// The view.
#[component]
pub(super) fn SpaceTimeView(props: &LowerViewProps) -> Html {
    let element = use_node_ref();
    let size = use_size(&element);
    let chosen = use_state(|| None::<u32>);
    let of_run = use_state(|| {
        // A run that is shorter than the first window fills the diagram.
        let now = props.lab.read(|session| session.timeline().moment().time);
        zoom_for(now.since(Time::ZERO), FIRST_ZOOM)
    });
    let (first, zoom_max) = match props.lab.read(|it| recording::opening_span(it, FIRST_EVENTS)) {
        Some(span) => (zoom_for(span, RECORDING_ZOOM_MAX), RECORDING_ZOOM_MAX),
        None => (*of_run, ZOOM_MAX),
    };
    let (causes, since_causes) = marked_causes(&props.lab);
    let zoom = chosen.unwrap_or(first.max(zoom_for(since_causes, zoom_max))).min(zoom_max);
    let pointed = use_state_eq(|| None::<PointedEvent>);
    let dragged_from = use_memo((), |()| Cell::new(None));
    let clicked = use_memo((), |()| Cell::new(None));
    let (redraw, playing) = (use_force_update(), props.playing);
    use_effect(move || {
        // Time also passes between two events.
        let frame = playing.then(|| request_animation_frame(move |_| redraw.force_update()));
        move || drop(frame)
    });
    let window = window_at(zoom);
    let mut diagram = props.lab.read(|session| lower_views::space_time_diagram(session, window));
    if let Some(Selection::Node(node)) = props.selection {
        diagram.selected = Some(node);
    }
    let class = classes!("lower-view", "space-time", (!causes.is_empty()).then_some("has-causes"));
    diagram.causes = pointed.as_ref().map_or(causes, |it| it.causes.clone());
    let annotations = props.lab.read(|session| lower_views::annotations(session, &diagram));
    let surface = Rc::new(Surface {
        props: props.clone(),
        element: element.clone(),
        drawing: diagram.lay_out(&annotations, size),
        window,
        dragged_from,
        clicked,
        pointed: pointed.setter(),
    });
    let on = |handle: fn(&Surface, &PointerEvent)| {
        let surface = surface.clone();
        Callback::from(move |event| handle(&surface, &event))
    };
    let (selected, target) = (surface.view_selected(), surface.clone());
    let zoom_button = |by: i32, sign: &str, word: &str| {
        let (chosen, name) = (chosen.clone(), words::plain(word));
        let onclick = move |_| chosen.set(Some(zoom.saturating_add_signed(by).min(zoom_max)));
        html! {
            <button type="button" title={name.clone()} aria-label={name} {onclick}>{ sign }</button>
        }
    };
    html! {
        <section {class} aria-label={words::plain("page-space-time")}>
            <div class="surface" ref={element} aria-hidden="true" onpointerdown={on(Surface::press)}
                onpointermove={on(Surface::move_to)} onpointerup={on(Surface::release)}
                onpointercancel={on(Surface::release)} onclick={move |_| target.click()}
                onpointerleave={on(|surface, _| surface.pointed.set(None))}>
                <svg>{ paint(&surface.drawing) }{ selected }</svg>
            </div>
            <p class="pointed" aria-hidden="true" hidden={pointed.is_none()}>
                { pointed.as_ref().map(|pointed| pointed.text.clone()) }
            </p>
            <div class="zoom" role="group" aria-label={words::plain("page-zoom")}>
                { zoom_button(-1, "+", "page-zoom-in") }
                { zoom_button(1, "−", "page-zoom-out") }
                { close_button(props.send.reform(|_| UserAction::ShowView(None))) }
            </div>
        </section>
    }
}

/// The causes that *Why?* marks, and how long ago the first of them was.
fn marked_causes(lab: &LabHandle) -> (Vec<u32>, Span) {
    lab.read_displayed(|session, display| {
        let (log, now) =
            (session.timeline().branch_run().play.run.log(), session.timeline().moment());
        let first = display.causes.first().and_then(|event| log.get(*event));
        let since = first.map_or(now.time, |record| record.time.min(now.time));
        (display.causes.clone(), now.time.since(since))
    })
}

/// How much time the diagram shows when it is zoomed out so often.
fn window_at(zoom: u32) -> Span {
    Span(WINDOW_MIN / 2 * [2, 5, 10][zoom as usize % 3] * 10_u64.pow(zoom / 3))
}

/// The first zoom that shows this much time.
fn zoom_for(span: Span, zoom_max: u32) -> u32 {
    (0..zoom_max).find(|zoom| window_at(*zoom) >= span).unwrap_or(zoom_max)
}

impl Surface {
    fn press(&self, pointer: &PointerEvent) {
        if let Some(element) = self.element.cast::<Element>() {
            // Fails only if the pointer is already gone.
            let _ = element.set_pointer_capture(pointer.pointer_id());
        }
        let now = self.props.lab.read(|session| session.timeline().moment().time);
        self.dragged_from.set(Some((pointer.client_x(), now, Finger::landing(pointer))));
    }

    fn move_to(&self, pointer: &PointerEvent) {
        let Some((x, time, finger)) = self.dragged_from.get() else {
            let event = self.event_under(pointer);
            return self.pointed.set(event.map(|it| PointedEvent::new(it, &self.props.lab)));
        };
        let finger = finger.map(|it| it.moved_to(pointer.client_x(), pointer.client_y()));
        self.dragged_from.set(Some((x, time, finger)));
        if finger.is_some_and(|it| it != Finger::Drags) {
            return;
        }
        let width = SpaceTimeDiagram::area(self.drawing.size()).size().x;
        let apart = f64::from(pointer.client_x() - x) * self.window.0 as f64 / f64::from(width);
        let there = (time.0 as f64 - apart).max(0.0) as u64;
        self.props.send.emit(UserAction::Do(Command::SeekTime(Time(there))));
    }

    fn release(&self, pointer: &PointerEvent) {
        let pressed = self.dragged_from.take();
        let is_click = pressed.is_some_and(|(x, ..)| (pointer.client_x() - x).abs() < CLICK_MAX);
        self.clicked.set(if is_click { self.event_under(pointer) } else { None });
    }

    /// A card that opened on release would be closed by the click that follows.
    fn click(&self) {
        let Some(event) = self.clicked.take() else { return };
        self.props.send.emit(
            match self
                .props
                .lab
                .read(|session| describe::ends_of_sending(session.timeline(), event))
            {
                Some(_) => UserAction::Select(Some(Selection::Sent(event))),
                None => UserAction::Explain(Some(event)),
            },
        );
    }

    fn view_selected(&self) -> Option<Html> {
        let event = self.props.lab.read(|session| self.props.selection?.sending(session))?;
        let marks = self.drawing.marks().filter(|mark| mark.id == Id::Event(event));
        Some(paint_selected(marks.flat_map(|mark| mark.shapes)))
    }

    fn event_under(&self, pointer: &PointerEvent) -> Option<u32> {
        event_at(&self.drawing, pointer_place(pointer, &self.element.cast::<Element>()?))
    }
}

/// The event whose mark or message is nearest to a place.
fn event_at(drawing: &Drawing, place: Point) -> Option<u32> {
    let near = |mark: ViewMark<'_>| {
        let Id::Event(event) = mark.id else { return None };
        let advantage = match mark.role {
            Role::Message | Role::Label => 0.0,
            // A ring around another mark is meant if both are near.
            Role::Event(MarkLevel::Broken) => 2.0 * MARK_ADVANTAGE,
            _ => MARK_ADVANTAGE,
        };
        let gap = mark.shapes.iter().map(|it| distance(it, place)).reduce(f32::min)? - advantage;
        (gap < REACH).then_some((gap, event))
    };
    let nearest = drawing.marks().filter_map(near).min_by(|(a, _), (b, _)| a.total_cmp(b));
    nearest.map(|(_, event)| event)
}

impl PointedEvent {
    fn new(event: u32, lab: &LabHandle) -> Self {
        let rows = lab.read(|session| describe::why(session.timeline(), event));
        let causes = rows.iter().map(|row| row.event).collect();
        let text = rows.into_iter().next();
        let text =
            text.map(|row| [lab.read(|it| words::clock_of(it, row.time)), row.text].join("  "));
        Self { text: text.unwrap_or_default(), causes }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_picture::Shape;
    use faultline_scenario::library_scenario;
    use faultline_session::Session;

    #[test]
    fn the_event_at_a_place_is_the_one_drawn_there() {
        let scenario = library_scenario("raft", "first-leader").expect("it is there");
        let mut session = Session::open(scenario).expect("it is valid");
        session.apply(Command::RunTo(Time(500_000))).expect("it can be played");
        while session.work(100_000) {}
        let diagram = lower_views::space_time_diagram(&session, Span(500_000));
        let drawing = diagram.lay_out(&Default::default(), Point::new(1_000.0, 240.0));
        let crown = drawing.marks().find(|it| it.role == Role::Event(MarkLevel::Leadership));
        let crown = crown.expect("a leader is elected");
        let [Shape::Box(disc, ..), _] = crown.shapes else { panic!("a crown is on a disc") };
        assert_eq!(event_at(&drawing, disc.centre()).map(Id::Event), Some(crown.id));
        assert_eq!(event_at(&drawing, Point::new(disc.centre().x, -60.0)), None);
    }
}
