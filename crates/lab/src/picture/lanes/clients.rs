//! The lanes of clients, as in the figures of linearizability (Herlihy and Wing, 1990): a bar for
//! each operation, from its call to its answer, with arrows to the nodes and back.
//!
//! In a run, requests and answers take no time, so an operation may take none either. Only the bar
//! of such a one is widened for its words, only where no durations can be read off, and never so
//! far that two operations seem to overlap which do not. Its arrows stay at its true time.

use super::arrows::{State, Way};
use super::bars::DrawnBar;
use super::{Diagram, LOOKBACK, latest, periods};
use crate::catalogue::words::{self, TextArgument, plain, say};
use crate::picture::canvas::Canvas;
use crate::picture::cells::SmallBox;
use crate::picture::font::Font;
use crate::picture::geometry::{Point, Rect};
use crate::picture::shapes::{Colour, Paint, Subject};
use crate::picture::view_of_run::{ViewOfRun, colour_of};
use crate::run::event_text::EventFormatter;
use faultline_kernel::illustration::{Lanes, Tint};
use faultline_kernel::{NodeId, Time, Value};
use faultline_sim::{AnswerFate, ClientId, EventKind, MarkLevel, Record, RequestFate};

/// How many clients have a lane at most, and how many of their operations are drawn: the latest.
const CLIENTS_MAX: usize = 8;
const OPERATIONS_MAX: usize = 24;
/// How far a bar reaches beyond its times at least, if there is space.
const OVERHANG: f32 = 4.0;

/// What a client asked for, and what came of it.
pub(super) struct Operation {
    pub(super) client: ClientId,
    pub(super) called: Time,
    pub(super) ended: Option<Time>,
    pub(super) look: SmallBox,
    /// The numbers of the events with which it began and ended.
    events: [u32; 2],
    legs: Vec<Leg>,
}

/// A request to a node, or an answer from it.
struct Leg {
    time: Time,
    node: NodeId,
    is_answer: bool,
    is_lost: bool,
    /// What an answer said after which the client asked again.
    words: Option<String>,
}

/// The events of one request, with their numbers.
type Records<'a> = Vec<(u32, &'a Record)>;

pub(super) fn count(lanes: &Lanes) -> usize {
    (usize::from(lanes.clients_above) + usize::from(lanes.clients_below)).min(CLIENTS_MAX)
}

/// What a client is called. A protocol may call its clients what they are.
pub(super) fn name(run: &ViewOfRun<'_>, client: ClientId) -> String {
    let id = words::id(&[run.about.id, "picture", "client"]).unwrap_or("picture-client");
    say(id, &[("client", TextArgument::from(client.to_string()))])
}

/// The latest operations of the clients that have lanes, in the order of their calls.
pub(super) fn operations(run: &ViewOfRun<'_>, lanes: &Lanes) -> Vec<Operation> {
    let (log, end) = (run.play.run.log(), run.scene.moment.events);
    let first = if count(lanes) == 0 { end } else { end.saturating_sub(LOOKBACK) };
    let mut requests: Vec<(Value, ClientId, Records<'_>)> = Vec::new();
    for (event, record) in (first..end).zip(log.iter_from(first)) {
        let Some(client) = log.client(record).filter(|it| it.index() < count(lanes)) else {
            continue;
        };
        let number = log.note(record).map_or(record.other.into(), |note| note.args[0]);
        let mut known = requests.iter_mut().rev().take(OPERATIONS_MAX);
        let is_request = record.kind() == EventKind::Request;
        match known.find(|it| it.0 == number) {
            _ if is_request && record.request_fate() == RequestFate::Late => {}
            Some(request) => request.2.push((event, record)),
            None if is_request => requests.push((number, client, vec![(event, record)])),
            None => {}
        }
    }
    let requests = latest(&requests, OPERATIONS_MAX).iter();
    requests.filter_map(|(_, client, records)| Operation::new(run, *client, records)).collect()
}

/// An answer in a few words: the protocol's, or else the value that it returns.
fn answer_words(run: &ViewOfRun<'_>, event: u32, record: &Record) -> String {
    let kind = &run.about.answers[usize::from(record.subkind())];
    let value = run.play.run.log().returned(event);
    let values = [("value", value), ("node", NodeId(record.node).into())];
    let short = run.say_if_known(&[run.about.id, "answer", kind.id, "short"], &values);
    short.unwrap_or_else(|| match value {
        Value::Number(number) if kind.done => number.to_string(),
        _ => EventFormatter { about: run.about, play: run.play }.answer(event, record),
    })
}

/// The arrows of an operation, and the event that ended it.
fn legs<'a>(run: &ViewOfRun<'_>, records: &Records<'a>) -> (Vec<Leg>, Option<(u32, &'a Record)>) {
    let (mut legs, mut ending) = (Vec::<Leg>::new(), None::<(u32, &Record)>);
    for &(event, record) in records {
        let (time, node) = (record.time, NodeId(record.node));
        let leg = |is_answer, is_lost| Leg { time, node, is_answer, is_lost, words: None };
        match (record.kind(), legs.last_mut()) {
            // A node that was paused gets to the request.
            (EventKind::Request, Some(last)) if !last.is_answer && last.node == node => {}
            (EventKind::Request, last) => {
                if let Some((last, (event, answer))) = last.zip(ending) {
                    last.words = last.is_answer.then(|| answer_words(run, event, answer));
                }
                let fate = record.request_fate();
                ending = (fate == RequestFate::NodeDown).then_some((event, record));
                legs.push(leg(false, fate != RequestFate::Arrived));
            }
            (EventKind::Answer, _) => match record.answer_fate() {
                AnswerFate::Late => {}
                AnswerFate::Unreachable => legs.push(leg(true, true)),
                AnswerFate::Heard => {
                    legs.push(leg(true, false));
                    ending = Some((event, record));
                }
            },
            _ => ending = Some((event, record)),
        }
    }
    (legs, ending)
}

impl Operation {
    fn new(run: &ViewOfRun<'_>, client: ClientId, records: &Records<'_>) -> Option<Self> {
        let (log, &(first, call)) = (run.play.run.log(), records.first()?);
        let note = log.note(call)?;
        let kind = &run.about.requests[usize::from(note.kind)];
        // The first argument is the number of the request.
        let values: Vec<(&str, Value)> =
            kind.args.iter().copied().zip(note.args[1..].iter().copied()).collect();
        let request = run.say_if_known(&[run.about.id, "request", kind.id, "short"], &values);
        let request = request.unwrap_or_else(|| plain("picture-request"));
        let hue = |value: Value| match value {
            Value::Number(number) => colour_of(Tint::Hue(number)),
            other => colour_of(Tint::Of(other)),
        };
        let written = values.iter().find(|it| it.0 == "value").and_then(|it| hue(it.1));
        let (legs, ending) = legs(run, records);
        let (result, colour, is_filled) = match ending.map(|it| (it.0, it.1, it.1.kind())) {
            None => (None, written, false),
            Some((event, record, EventKind::Answer)) => {
                let is_done = run.about.answers[usize::from(record.subkind())].done;
                let colour = written.or_else(|| hue(log.returned(event))).or(Some(Colour::Good));
                let colour = if is_done { colour } else { Some(Colour::Warning) };
                (Some(answer_words(run, event, record)), colour, is_done)
            }
            Some((.., kind)) => {
                let is_down = kind == EventKind::Request;
                let id = if is_down { "picture-unanswered" } else { "picture-gave-up" };
                (Some(plain(id)), Some(Colour::Warning), false)
            }
        };
        let request = ("request", request.into());
        let text = match result {
            Some(result) => say("picture-operation", &[request, ("result", result.into())]),
            None => say("picture-open-operation", &[request]),
        };
        Some(Self {
            client,
            called: call.time,
            ended: ending.map(|it| it.1.time),
            look: SmallBox { text, colour: colour.unwrap_or(Colour::Soft), is_filled },
            events: [first, ending.map_or(u32::MAX, |it| it.0)],
            legs,
        })
    }

    /// Its times, each with the width that it wants on the axis. The space behind its end is also
    /// for the beginning of the next bar.
    pub(super) fn knots(&self) -> impl Iterator<Item = (Time, f32)> {
        let width = Font::NAME.width(&self.look.text);
        let behind = if self.ended == Some(self.called) { 1.6 } else { 0.8 };
        let ends = [Some((self.called, width * 0.5)), self.ended.map(|it| (it, width * behind))];
        ends.into_iter().flatten().chain(self.legs.iter().map(|leg| (leg.time, 0.0)))
    }

    /// What is in sight of its bar.
    fn rect(&self, diagram: &Diagram<'_>) -> Option<Rect> {
        let (rows, x) = (&diagram.rows, |time| diagram.axis.x(time));
        let y = rows.clients().find(|it| it.0 == self.client)?.1;
        let [left, right] = diagram.stretch(self.called, self.ended.unwrap_or(diagram.now))?;
        let is_widened = self.ended == Some(self.called)
            && diagram.axis.is_elastic()
            && !diagram.times_operations();
        let last = if is_widened { rows.area.right - 12.0 } else { x(diagram.now) };
        let (mut before, mut behind) = (left - rows.area.left, last - right);
        for other in &diagram.operations {
            if let Some(ended) = other.ended.filter(|_| other.events[1] < self.events[0]) {
                before = before.min((left - x(ended)) / 2.0 - 2.0);
            } else if self.events[1] < other.events[0] {
                behind = behind.min((x(other.called) - right) / 2.0 - 2.0);
            }
        }
        let missing = if is_widened { rows.font().width(&self.look.text) + 14.0 } else { 0.0 };
        let least = if self.ended.is_some() { OVERHANG } else { 0.0 };
        let share = (missing / 2.0).max(missing - behind).max(OVERHANG);
        let before = share.min(before).max(0.0);
        let behind = (missing - before).max(least).min(behind).max(0.0);
        let half = (rows.client_pitch * 0.22).max(8.0);
        let (left, right) = (left - before, right + behind);
        Some(Rect { left, top: y - half, right: right.max(left + 3.0), bottom: y + half })
    }

    /// Its arrows, which are upright. A request and its answer at one time stand side by side.
    pub(super) fn ways<'a>(&self, diagram: &Diagram<'a>, bar: Rect) -> Vec<Way<'a>> {
        let way = |leg: &Leg| {
            let is_pair = |it: &Leg| it.time == leg.time && it.is_answer != leg.is_answer;
            let apart = if self.legs.iter().any(is_pair) { OVERHANG + 1.0 } else { 0.0 };
            let shift = Point::new(if leg.is_answer { apart } else { -apart }, 0.0);
            let on_lane = diagram.at(leg.node, leg.time)? + shift;
            let at_client = Point::new(on_lane.x, bar.nearest_to(on_lane).y);
            let reach = periods::reach(diagram, leg.node, leg.time).max(1.0);
            let at_node = on_lane + Point::new(0.0, (at_client.y - on_lane.y).signum() * reach);
            let [start, end] =
                if leg.is_answer { [at_node, at_client] } else { [at_client, at_node] };
            let (end, state) = match leg.is_lost {
                true => (end + (start - end).unit() * 14.0, State::Lost),
                false => (end, State::Arrived { has_own_words: false }),
            };
            let colour = if leg.words.is_some() { Colour::Warning } else { self.look.colour };
            let way = Way::new(Subject::Client(self.client), [start, end], colour, state);
            let words = leg.words.iter().cloned().collect();
            (on_lane.x >= diagram.rows.area.left).then_some(Way { words, ..way })
        };
        self.legs.iter().filter_map(way).collect()
    }

    /// Draws its bar, with a red line around it if its answer broke a property.
    pub(super) fn draw(
        &self,
        canvas: &mut Canvas,
        diagram: &Diagram<'_>,
        rect: Rect,
    ) -> DrawnBar<'_> {
        let subject = Subject::Client(self.client);
        let mut bar = DrawnBar::new(canvas, subject, &self.look, rect, self.ended.is_none());
        super::arrow_lines::draw_over(canvas, &diagram.passers, rect);
        let duration = self.ended.unwrap_or(diagram.now).since(self.called);
        bar.duration = diagram.times_operations().then_some(duration);
        let answer = self.legs.last().filter(|leg| leg.is_answer);
        let mut broken = diagram.past.marks.iter().filter(|it| it.kind == Some(MarkLevel::Broken));
        if answer.is_some_and(|leg| broken.any(|it| (it.node, it.time) == (leg.node, leg.time))) {
            bar.rim = 4.0;
            canvas.boxed(rect.grown(3.0), 7.0, Paint::line(Colour::Violation, 2.5));
        }
        bar
    }
}

/// The places of the operations that are in sight, with their bars.
pub(super) fn in_sight(diagram: &Diagram<'_>) -> Vec<(usize, Rect)> {
    let all = diagram.operations.iter().enumerate();
    all.filter_map(|(place, it)| Some((place, it.rect(diagram)?))).collect()
}
