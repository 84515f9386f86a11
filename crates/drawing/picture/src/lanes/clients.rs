//! The lanes of clients, as in the figures of linearizability (Herlihy and Wing, 1990): a bar for
//! each operation, from its call to its answer, with arrows to the nodes and back.
//!
//! In a run, requests and answers take no time, so an operation may take none either. Only the bar
//! of such a one is widened for its words, only where no durations can be read off, and never so
//! far that two operations seem to overlap which do not. Its arrows stay at its true time.
//!
//! A bar reads like "read x → 1": the `.short` of the request, and the `.short` of the answer or
//! the number that it returns. It is hollow unless it was done, and has a red line if its answer
//! broke a property. On an uneven axis, all operations state their durations once one has taken
//! more than ten latencies.
//!
//! A client other than `c1` has a lane while it has asked within the last 2000 events; its row is
//! kept for it, outside the other lanes. Lanes without nodes show only what the clients were told.

use super::axis::Knot;
use super::bars::DrawnBar;
use super::way::{State, Way};
use super::{Diagram, history, periods};
use crate::base::canvas::Canvas;
use crate::base::font::Font;
use crate::base::geometry::{Point, Rect};
use crate::base::shapes::{Colour, Paint, Subject, colour_of};
use crate::cells::SmallBox;
use crate::input::clients::{ClientEvent, ClientEventKind, Exchange};
use crate::input::shown_run::ShownRun;
use faultline_kernel::illustration::{Lanes, Tint};
use faultline_kernel::{NodeId, Time, Value};
use faultline_sim::{AnswerFate, ClientId, MarkLevel, RequestFate};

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

pub(super) fn count(lanes: &Lanes) -> usize {
    (usize::from(lanes.clients_above) + usize::from(lanes.clients_below)).min(CLIENTS_MAX)
}

/// The latest operations of the clients that have lanes, in the order of their calls.
pub(super) fn operations(run: &ShownRun<'_>, lanes: &Lanes) -> Vec<Operation> {
    let exchanges = history(run).exchanges(count(lanes), OPERATIONS_MAX);
    exchanges.iter().filter_map(|exchange| Operation::new(run, lanes, exchange)).collect()
}

/// An answer in a few words: the protocol's, or else the value that it returns.
fn answer_words(run: &ShownRun<'_>, event: u32) -> Option<String> {
    let answer = run.source.answer(event)?;
    Some(run.answer_words(&answer).unwrap_or_else(|| match answer.value {
        Value::Number(number) if answer.kind.done => number.to_string(),
        _ => run.answer_in_full(event, &answer),
    }))
}

/// The arrows of an operation, and the event that ended it.
fn legs(run: &ShownRun<'_>, events: &[ClientEvent]) -> (Vec<Leg>, Option<ClientEvent>) {
    let mut legs: Vec<Leg> = Vec::new();
    let mut ending: Option<ClientEvent> = None;
    for &event in events {
        let ClientEvent { time, node, .. } = event;
        let leg = |is_answer, is_lost| Leg { time, node, is_answer, is_lost, words: None };
        match (event.kind, legs.last_mut()) {
            // A node that was paused gets to the request.
            (ClientEventKind::Request(_), Some(last)) if !last.is_answer && last.node == node => {}
            (ClientEventKind::Request(fate), last) => {
                if let Some((last, answer)) = last.filter(|last| last.is_answer).zip(ending) {
                    last.words = answer_words(run, answer.event);
                }
                ending = (fate == RequestFate::NodeDown).then_some(event);
                legs.push(leg(false, fate != RequestFate::Arrived));
            }
            (ClientEventKind::Answer(AnswerFate::Late), _) => {}
            (ClientEventKind::Answer(AnswerFate::Unreachable), _) => legs.push(leg(true, true)),
            (ClientEventKind::Answer(AnswerFate::Heard), _) => {
                legs.push(leg(true, false));
                ending = Some(event);
            }
            (ClientEventKind::Timeout, _) => ending = Some(event),
        }
    }
    (legs, ending)
}

/// The colour that the protocol gives to the last attempt of an operation that it knows.
fn listed_colour(tints: &[(Time, NodeId, Tint)], events: &[ClientEvent]) -> Option<Colour> {
    let requests = events.iter().filter(|event| matches!(event.kind, ClientEventKind::Request(_)));
    let (.., tint) = requests.rev().find_map(|request| {
        tints.iter().find(|(time, node, _)| (*time, *node) == (request.time, request.node))
    })?;
    colour_of(*tint)
}

impl Operation {
    fn new(run: &ShownRun<'_>, lanes: &Lanes, exchange: &Exchange) -> Option<Self> {
        let call = exchange.events.first()?;
        let asked = run.source.request(call.event)?;
        let request = run.request_words(&asked).unwrap_or_else(|| run.plain("picture-request"));
        let hue = |value: Value| match value {
            Value::Number(number) => colour_of(Tint::Hue(number)),
            other => colour_of(Tint::Of(other)),
        };
        let value = asked.values.iter().find(|(name, _)| *name == "value");
        let (legs, ending) = legs(run, &exchange.events);
        let written = match &lanes.operation_tints {
            Some(tints) => Some(listed_colour(tints, &exchange.events).unwrap_or(Colour::Soft)),
            None => value.and_then(|(_, value)| hue(*value)),
        };
        let failed = |id| (Some(run.plain(id)), Some(Colour::Warning), false);
        let (result, colour, is_filled) = match ending.map(|it| (it.event, it.kind)) {
            None => (None, written, false),
            Some((event, ClientEventKind::Answer(_))) => {
                let answer = run.source.answer(event)?;
                let colour = written.or_else(|| hue(answer.value)).or(Some(Colour::Good));
                let is_good = answer.kind.done && !answer.is_wrong;
                let colour = if is_good { colour } else { Some(Colour::Warning) };
                (answer_words(run, event), colour, answer.kind.done)
            }
            Some((_, ClientEventKind::Request(_))) => failed("picture-unanswered"),
            Some((_, ClientEventKind::Timeout)) => failed("picture-gave-up"),
        };
        let request = ("request", request.into());
        let text = match result {
            Some(result) => run.shared("picture-operation", &[request, ("result", result.into())]),
            None => run.shared("picture-open-operation", &[request]),
        };
        Some(Self {
            client: exchange.client,
            called: call.time,
            ended: ending.map(|it| it.time),
            look: SmallBox { text, colour: colour.unwrap_or(Colour::Soft), is_filled },
            events: [call.event, ending.map_or(u32::MAX, |it| it.event)],
            legs,
        })
    }

    /// Its times, each with the width that it wants on the axis. The space behind its end is also
    /// for the beginning of the next bar.
    pub(super) fn knots(&self) -> impl Iterator<Item = Knot> {
        let width = Font::NAME.width(&self.look.text);
        let behind = if self.ended == Some(self.called) { 1.6 } else { 0.8 };
        let end = self.ended.map(|time| Knot { time, words: width * behind });
        let legs = self.legs.iter().map(|leg| Knot::bare(leg.time));
        legs.chain([Knot { time: self.called, words: width * 0.5 }]).chain(end)
    }

    /// When it was called, and when it ended or else the present.
    pub(super) fn times(&self, now: Time) -> [Time; 2] {
        [self.called, self.ended.unwrap_or(now)]
    }

    /// What is in sight of its bar.
    fn rect(&self, diagram: &Diagram<'_>) -> Option<Rect> {
        let (rows, x) = (&diagram.rows, |time| diagram.axis.x(time));
        let y = rows.clients().find(|it| it.0 == self.client)?.1;
        let [left, right] = diagram.stretch(self.times(diagram.now))?;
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
        let half = (rows.client_pitch * 0.28).clamp(8.0, 14.0);
        let (left, right) = (left - before, right + behind);
        Some(Rect { left, top: y - half, right: right.max(left + 3.0), bottom: y + half })
    }

    /// Its arrows, which are upright. A request and its answer at one time stand side by side.
    pub(super) fn ways(&self, diagram: &Diagram<'_>, bar: Rect) -> Vec<Way> {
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
                false => (end, State::Arrived),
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
        super::arrow_lines::draw_over(canvas, diagram, rect);
        let duration = self.ended.unwrap_or(diagram.now).since(self.called);
        bar.duration = diagram.times_operations().then_some(duration);
        let answer = self.legs.last().filter(|leg| leg.is_answer);
        let mut broken = diagram.past.marks.iter().filter(|it| it.kind == Some(MarkLevel::Broken));
        if answer.is_some_and(|leg| broken.any(|it| (it.node, it.time) == (leg.node, leg.time))) {
            bar.rim = 4.0;
            canvas.boxed(rect.grown(3.0), 7.0, Paint::violation_ring(2.5));
        }
        bar
    }
}

/// The operations that are in sight, with their bars.
pub(super) fn in_sight<'a>(
    diagram: &'a Diagram<'_>,
) -> impl Iterator<Item = (&'a Operation, Rect)> {
    diagram.operations.iter().filter_map(|it| Some((it, it.rect(diagram)?)))
}
