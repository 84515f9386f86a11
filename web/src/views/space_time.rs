//! The space-time diagram below the graph: a line for each node, time to the right, and messages as
//! arrows. It flows with the run.

use super::lower_view::LowerViewProps;
use super::space_time_scale::{BOTTOM, LEFT, RIGHT, Scale, TOP};
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::lab::{Command, ExchangeRole, MarkLevel, NodeId, Session, Time};
use crate::base::words;
use crate::diagram::geometry::Point;
use crate::diagram::pointer_place::pointer_place;
use crate::diagram::svg_element::write_number;
use crate::state::lab_handle::LabHandle;
use crate::widgets::shared_widgets::close_button;
use faultline_lab::space_time::{Arrow, ArrowEnd, EventMark, SpaceTime};
use gloo::render::{AnimationFrame, request_animation_frame};
use web_sys::Element;
use yew::prelude::*;

/// How much time the diagram shows, in microseconds: the choice, and where it begins.
const WINDOWS: [u64; 9] =
    [20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000, 2_000_000, 5_000_000, 20_000_000];
const FIRST_WINDOW: usize = 3;
/// How far the pointer moves in a click, in pixels. Farther is a drag.
const CLICK_MAX: i32 = 4;
/// With more arrows than this, or less space between the lines, messages have no letters.
const LETTERS_MAX: usize = 70;
const LETTER_GAP_MIN: f32 = 26.0;

/// The diagram.
pub(super) struct SpaceTimeDiagram {
    svg: NodeRef,
    /// The place in `WINDOWS`.
    window: usize,
    /// Where the pointer was pressed, and the moment that was shown then.
    dragged_from: Option<(i32, Time)>,
    pointed: Option<PointedEvent>,
    frame: Option<AnimationFrame>,
}

/// The event under the pointer.
#[derive(PartialEq)]
struct PointedEvent {
    text: String,
    /// The event, what caused it, the cause of that, and so on.
    causes: Vec<u32>,
}

pub(super) enum Msg {
    Frame,
    /// Shows less time (-1) or more (1).
    Zoom(isize),
    Press(PointerEvent),
    Drag(PointerEvent),
    Release(PointerEvent),
    Leave,
}

impl Component for SpaceTimeDiagram {
    type Message = Msg;
    type Properties = LowerViewProps;

    fn create(ctx: &Context<Self>) -> Self {
        // A run that is shorter than that fills the diagram.
        let now = ctx.props().lab.read(|session| session.moment().time);
        let all = WINDOWS.iter().position(|window| *window >= now.0).unwrap_or(FIRST_WINDOW);
        Self {
            svg: NodeRef::default(),
            window: all.min(FIRST_WINDOW),
            dragged_from: None,
            pointed: None,
            frame: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Frame => self.frame = None,
            Msg::Zoom(by) => {
                self.window = self.window.saturating_add_signed(by).min(WINDOWS.len() - 1);
            }
            Msg::Press(event) => {
                if let Some(svg) = self.svg.cast::<Element>() {
                    // Fails only if the pointer is already gone.
                    let _ = svg.set_pointer_capture(event.pointer_id());
                }
                let now = ctx.props().lab.read(|session| session.moment().time);
                self.dragged_from = Some((event.client_x(), now));
                return false;
            }
            Msg::Drag(event) => {
                let Some((x, time)) = self.dragged_from else {
                    let before = self.pointed.take();
                    let event = self.event_at(&event, &ctx.props().lab);
                    self.pointed = event.map(|event| PointedEvent::new(event, &ctx.props().lab));
                    return self.pointed != before;
                };
                let apart = f64::from(event.client_x() - x) * self.us_per_pixel();
                let there = (time.0 as f64 - apart).max(0.0) as u64;
                ctx.props().send.emit(UserAction::Do(Command::SeekTime(Time(there))));
                return false;
            }
            Msg::Release(event) => {
                let pressed_at = self.dragged_from.take().map(|(x, _)| x);
                let is_click = pressed_at.is_some_and(|x| (event.client_x() - x).abs() < CLICK_MAX);
                let clicked = self.event_at(&event, &ctx.props().lab).filter(|_| is_click);
                if clicked.is_some() {
                    ctx.props().send.emit(UserAction::Explain(clicked));
                }
                return false;
            }
            Msg::Leave => self.pointed = None,
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        // Time also passes between two events. The first time, the size was not known yet.
        if (ctx.props().playing || first) && self.frame.is_none() {
            let on_frame = ctx.link().callback(|_| Msg::Frame);
            self.frame = Some(request_animation_frame(move |now| on_frame.emit(now)));
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let link = ctx.link();
        let zoom = |by: isize, sign: &str, word: &str| {
            let name = words::plain(word);
            html! {
                <button type="button" title={name.clone()} aria-label={name}
                    onclick={link.callback(move |_| Msg::Zoom(by))}>{ sign }</button>
            }
        };
        html! {
            <section class="lower-view space-time" aria-label={words::plain("page-space-time")}>
                <svg ref={self.svg.clone()} aria-hidden="true"
                    onpointerdown={link.callback(Msg::Press)}
                    onpointermove={link.callback(Msg::Drag)}
                    onpointerup={link.callback(Msg::Release)}
                    onpointercancel={link.callback(Msg::Release)}
                    onpointerleave={link.callback(|_| Msg::Leave)}>
                    { self.view_run(props) }
                </svg>
                <p class="pointed" aria-hidden="true" hidden={self.pointed.is_none()}>
                    { self.pointed.as_ref().map(|pointed| pointed.text.clone()) }
                </p>
                <div class="zoom" role="group" aria-label={words::plain("page-zoom")}>
                    { zoom(-1, "+", "page-zoom-in") }
                    { zoom(1, "−", "page-zoom-out") }
                    { close_button(props.send.reform(|_| UserAction::ShowView(None))) }
                </div>
            </section>
        }
    }
}

impl SpaceTimeDiagram {
    fn size(&self) -> Point {
        let size = self.svg.cast::<Element>().map(|svg| (svg.client_width(), svg.client_height()));
        let (width, height) = size.unwrap_or_default();
        Point::new(width.max(200) as f32, height.max(100) as f32)
    }

    fn us_per_pixel(&self) -> f64 {
        WINDOWS[self.window] as f64 / f64::from(self.size().x - LEFT - RIGHT)
    }

    /// The part of the run that is shown, and where it is drawn.
    fn visible_run(&self, lab: &LabHandle) -> (SpaceTime, Scale, usize) {
        let window = WINDOWS[self.window];
        let (now, nodes, run) = lab.read(|session| {
            let now = session.moment().time;
            let run = Session::space_time(session, Time(now.0.saturating_sub(window)));
            (now, session.scene().nodes.len(), run)
        });
        let size = self.size();
        let gap = (size.y - TOP - BOTTOM) / nodes.max(1) as f32;
        (run, Scale { now, window, width: size.x, gap }, nodes)
    }

    /// The event at the place of the pointer.
    fn event_at(&self, pointer: &PointerEvent, lab: &LabHandle) -> Option<u32> {
        let place = pointer_place(pointer, &self.svg.cast::<Element>()?);
        let (run, scale, _) = self.visible_run(lab);
        scale.event_at(&run, place)
    }

    fn view_run(&self, props: &LowerViewProps) -> Html {
        let (run, scale, nodes) = self.visible_run(&props.lab);
        let (now, size, gap) = (scale.now, self.size(), scale.gap);
        let selected = match props.selection {
            Some(Selection::Node(node)) => Some(node.index()),
            _ => None,
        };
        let called = props.lab.names();
        let name = |node: usize| {
            let y = scale.y(node);
            let class = (selected == Some(node)).then_some("selected");
            let node = NodeId(node as u32);
            let (mut id, name) = (props.lab.read(|it| it.short_name(node)), called.of(node));
            if id != node.to_string() && id.len() > "n100".len() && gap >= 24.0 {
                id.clear();
            }
            // A name has no space before its line, and stands above it.
            let above = (name != id && gap >= 24.0).then(|| {
                html! { <text class="name" x="14" y={number(y - 9.0)}>{ name }</text> }
            });
            html! { <><text {class} x="14" y={number(y + 4.0)}>{ id }</text>{ above }</> }
        };
        // A line for each name needs some space.
        let names = (0..nodes).filter(|node| gap >= 11.0 || node % 10 == 0).map(name);
        let causes = self.pointed.as_ref().map_or(&[][..], |pointed| &pointed.causes);
        let Paths { running, paused, quiet, requests, replies, heads, lost, causal } =
            Paths::of(&run, &scale, causes);
        html! {
            <>
                { for run.partitions.iter().map(|times| view_partition(*times, &scale, size.y)) }
                { for view_axis(&scale, size.y) }
                <path class="causal" d={causal} />
                <path class="running" d={running} />
                <path class="paused" d={paused} />
                <path class="quiet" d={quiet} />
                <path class="sent" d={requests} />
                <path class="sent reply" d={replies} />
                <path class="heads" d={heads} />
                <path class="lost" d={lost} />
                { for run.marks.iter().map(|mark| view_mark(mark, &scale)) }
                { for view_letters(&run, &scale) }
                { for names }
                <line class="now" x1={number(scale.x(now))} x2={number(scale.x(now))} y1="0"
                    y2={number(size.y - BOTTOM)} />
            </>
        }
    }
}

/// Everything of a kind is one path: a browser is slow with thousands of elements.
#[derive(Default)]
struct Paths {
    running: String,
    paused: String,
    quiet: String,
    requests: String,
    replies: String,
    heads: String,
    lost: String,
    /// What led to the event under the pointer.
    causal: String,
}

impl Paths {
    fn of(run: &SpaceTime, scale: &Scale, causes: &[u32]) -> Self {
        let mut paths = Self::default();
        for line in &run.lines {
            let path = if line.paused { &mut paths.paused } else { &mut paths.running };
            let node = line.node.index();
            add_line(path, scale.at(node, line.from), scale.at(node, line.until));
        }
        for arrow in &run.arrows {
            let (mut start, end) = scale.arrow(arrow);
            if start.x < LEFT {
                // It begins before the part that is shown.
                start = start.towards(end, (LEFT - start.x) / (end.x - start.x).max(1.0));
            }
            let path = match (arrow.kind.routine, arrow.kind.exchange_role) {
                (true, _) => &mut paths.quiet,
                (false, ExchangeRole::Request) => &mut paths.requests,
                (false, ExchangeRole::Reply | ExchangeRole::Refusal) => &mut paths.replies,
            };
            add_line(path, start, end);
            if causes.contains(&arrow.event) {
                add_line(&mut paths.causal, start, end);
            }
            match arrow.end {
                ArrowEnd::Arrived(_) if !arrow.kind.routine => {
                    let back = (start - end) * (1.0 / (start - end).length().max(0.001));
                    let aside = back.turned() * 3.0;
                    let back = end + back * 8.0;
                    add_line(&mut paths.heads, back + aside, end);
                    add_point(&mut paths.heads, 'L', back - aside);
                }
                ArrowEnd::Lost(..) => {
                    let (one, other) = (Point::new(4.0, 4.0), Point::new(4.0, -4.0));
                    add_line(&mut paths.lost, end - one, end + one);
                    add_line(&mut paths.lost, end - other, end + other);
                }
                _ => {}
            }
        }
        for mark in run.marks.iter().filter(|mark| causes.contains(&mark.event)) {
            let place = scale.at(mark.node.index(), mark.time);
            add_line(&mut paths.causal, place, place);
        }
        paths
    }
}

impl PointedEvent {
    fn new(event: u32, lab: &LabHandle) -> Self {
        let rows = lab.read(|session| session.why(event));
        let causes = rows.iter().map(|row| row.event).collect();
        let text = rows.into_iter().next();
        let text = text.map(|row| [words::clock(row.time), row.text].join("  "));
        Self { text: text.unwrap_or_default(), causes }
    }
}

fn add_line(path: &mut String, start: Point, end: Point) {
    add_point(path, 'M', start);
    add_point(path, 'L', end);
}

fn add_point(path: &mut String, command: char, point: Point) {
    path.push(command);
    write_number(path, point.x);
    path.push(' ');
    write_number(path, point.y);
}

fn number(value: f32) -> String {
    let mut text = String::new();
    write_number(&mut text, value);
    text
}

fn view_mark(mark: &EventMark, scale: &Scale) -> Html {
    let (class, shape) = match mark.kind {
        Some(MarkLevel::Leadership) => ("leadership", "m-8-5-2-9 6 4 4-6 4 6 6-4-2 9z"),
        Some(MarkLevel::Decision) => ("decision", "m0-6 6 6-6 6-6-6z"),
        Some(MarkLevel::Disturbance) => ("disturbance", "m-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0z"),
        Some(MarkLevel::Broken) => ("broken", "m-9 0a9 9 0 1 0 18 0a9 9 0 1 0-18 0z"),
        Some(MarkLevel::Intervention) if mark.is_crash => ("crash", "m-6-6 12 12m0-12-12 12"),
        Some(MarkLevel::Intervention) => ("intervention", "m-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0z"),
        None => ("start", "m0-8v16"),
    };
    let mut path = String::new();
    add_point(&mut path, 'M', scale.at(mark.node.index(), mark.time));
    path.push_str(shape);
    html! { <path class={classes!("mark", class)} d={path} /> }
}

/// The letters of messages, beside the beginnings of their arrows, if there is space.
fn view_letters(run: &SpaceTime, scale: &Scale) -> Vec<Html> {
    let arrows: Vec<&Arrow> = run.arrows.iter().filter(|arrow| !arrow.kind.routine).collect();
    if arrows.len() > LETTERS_MAX || scale.gap < LETTER_GAP_MIN {
        return Vec::new();
    }
    let letter = |arrow: &&Arrow| {
        let (start, end) = scale.arrow(arrow);
        let place = start.towards(end, 0.7);
        let fits = place.x > LEFT && place.x + 16.0 < scale.x(scale.now);
        fits.then(|| {
            html! {
                <text class="letter" x={number(place.x + 7.0)} y={number(place.y + 4.0)}>
                    { arrow.kind.letter }
                </text>
            }
        })
    };
    arrows.iter().filter_map(letter).collect()
}

/// A band for the time in which the network was partitioned.
fn view_partition((from, until): (Time, Time), scale: &Scale, height: f32) -> Html {
    let left = scale.x(from).max(LEFT);
    html! {
        <rect class="partition" x={number(left)} y="0" height={number(height - BOTTOM)}
            width={number(scale.x(until) - left)} />
    }
}

/// Times in round numbers.
fn view_axis(scale: &Scale, height: f32) -> Vec<Html> {
    let step = scale.window / 4;
    let first = scale.now.0.saturating_sub(scale.window).div_ceil(step);
    let label = |place: u64| {
        let time = Time(place * step);
        let x = number(scale.x(time));
        html! {
            <>
                <line class="axis" x1={x.clone()} x2={x.clone()} y1="0"
                    y2={number(height - BOTTOM)} />
                <text class="time" {x} y={number(height - 8.0)}>{ words::clock(time) }</text>
            </>
        }
    };
    (first..=scale.now.0 / step).map(label).collect()
}
