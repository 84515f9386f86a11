//! Which messages are drawn, as what, and where on their routes they are. A pause, a step and a
//! playing run have the same places, so nothing slides backwards when the run goes on.

use super::chips::{self, Chip};

use super::message_words::{described, name_of_lost};
use super::nearest_arrow::Arrow;
use super::network::{is_cut, obstacle};
use super::placement::MANY;
use super::routes::Route;
use super::{Drawing, past_messages, tokens};
use crate::base::geometry::{Rect, float};
use crate::base::keys::Key;
use crate::base::shapes::{Colour, Subject};
use crate::input::scene::{MessageState, SceneMessage};
use crate::input::shown_run::ShownRun;
use crate::input::source::Carried;
use faultline_kernel::{ExchangeRole, MessageKind, NodeId, illustration};
use std::cell::Cell;

/// With more messages than these that have news, all are dots.
const ARROWS_MAX: usize = 40;
/// With more messages than these that have news, a task has no space to label each, and a step
/// amid much traffic shows only those that it points at.
const FEW_MAX: usize = 8;
/// The least and the greatest share of its route that a token has behind it from the start, so
/// that it is clear of its sender and of the other copies of a broadcast.
const HEAD_START: [f32; 2] = [0.48, 0.66];
/// Where the first message that waits is on its route, and how far behind it the next one is.
const WAITING_AT: f32 = 0.9;
const QUEUE_STEP: f32 = 0.12;
/// How far right of its link a reply is, so that it can pass a request, and how far a past
/// one is from a cut or from another on its way.
const ASIDE: f32 = 8.0;
pub(super) const APART: f32 = 9.0;
const BESIDE_CUT: f32 = 16.0;
pub(super) const CROSS_RADIUS: f32 = 8.0;

/// What has become of a message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fate {
    Flying,
    Held,
    Lost,
    /// With its number among the step's past messages, if it has several that were sent in turn.
    Arrived(Option<usize>),
}

/// A message on its route.
pub(crate) struct Flight {
    /// A past message belongs to its link.
    pub(super) subject: Subject,
    pub(super) way: (NodeId, NodeId),
    pub(super) kind: &'static MessageKind,
    pub(super) fate: Fate,
    /// The event in which a past message was sent.
    pub(super) sent: Option<u32>,
    pub(super) route: Route,
    /// The share of its time that has passed.
    pub(super) progress: f32,
    /// The shares of the route at which it is, and at which it will end.
    pub(super) share: f32,
    pub(super) end: f32,
    /// Whether it ends at a partition or a cut, or at a node that is down.
    pub(super) is_blocked: bool,
    pub(super) is_in_vain: bool,
    pub(super) words: Option<String>,
    pub(super) colour: Colour,
    /// Whether a step or a sentence is about it.
    pub(super) is_explained: bool,
    /// Whether they name it, so that it needs its words even where these have no clear place.
    pub(super) is_needed: bool,
    /// Whether a task lets the reader pick it. A click on its label does so, so it shares none.
    pub(super) is_offered: bool,
    /// Whether it has a line from its sender, and is not only a dot.
    pub(super) is_arrow: bool,
    /// What it is seen to carry, and whether it has a tick.
    pub(super) chips: Vec<Chip>,
    pub(super) is_yes: bool,
    /// Whether its words ride along, unless another copy of its broadcast has them.
    pub(super) wants_name: bool,
    /// Whether its words have been written, or those of a copy that stands for it.
    pub(super) is_named: Cell<bool>,
}

impl Flight {
    /// A grey dot at the end of its route.
    pub(super) fn new(
        drawing: &Drawing<'_>,
        subject: Subject,
        way: (NodeId, NodeId),
        kind: &'static MessageKind,
    ) -> Self {
        Self {
            subject,
            way,
            kind,
            fate: Fate::Flying,
            sent: None,
            route: drawing.route(way),
            progress: 1.0,
            share: 1.0,
            end: 1.0,
            is_blocked: false,
            is_in_vain: false,
            words: None,
            colour: Colour::Quiet,
            is_explained: false,
            is_needed: false,
            is_offered: false,
            is_arrow: false,
            chips: Vec::new(),
            is_yes: false,

            wants_name: false,
            is_named: Cell::new(false),
        }
    }

    pub(super) fn has_arrived(&self) -> bool {
        matches!(self.fate, Fate::Arrived(_))
    }

    /// Whether it is only shown because something points at it, or because it waits in a channel.
    pub(super) fn is_past(&self) -> bool {
        matches!(self.subject, Subject::Link(..))
    }

    /// The key of one of its pieces.
    pub(super) fn key(&self, piece: &str) -> Key {
        self.subject.key().and(self.sent.unwrap_or(0).into()).and_text(piece)
    }

    /// Whether its arrow joins these nodes, in either direction.
    pub(super) fn joins(&self, (one, other): (NodeId, NodeId)) -> bool {
        self.is_arrow && (self.way == (one, other) || self.way == (other, one))
    }

    pub(super) fn arrow(&self) -> Arrow {
        // An explained message has a track to its receiver.
        let has_track = self.is_explained && matches!(self.fate, Fate::Flying | Fate::Held);
        let (line, track) =
            (self.route.until(self.share), has_track.then(|| self.route.until(self.end)));
        Arrow { way: self.way, words: self.words.clone(), line, track, is_offered: self.is_offered }
    }

    /// Turns the share of its time into a place on its route. The simulator loses a blocked message
    /// after half of its time, which is drawn at the obstacle. `ahead` messages wait before it.
    fn locate(&mut self, drawing: &Drawing<'_>, ahead: usize) {
        let (run, walls) = (drawing.run, &drawing.places.walls.lines);
        let mut time = self.progress;
        match (obstacle(run, walls, self.way, &self.route), self.fate) {
            (_, Fate::Arrived(_)) => return,
            (Some(end), Fate::Flying) if time > 0.505 => {
                time = end + (1.0 - end) * (2.0 * time - 1.0)
            }
            (Some(end), fate) if !(self.is_in_vain && fate == Fate::Lost) => {
                (self.end, self.is_blocked) = (end, true);
                time = if fate == Fate::Flying { (2.0 * time).min(1.0) } else { 1.0 };
            }
            _ => {}
        }
        // The cross of a message to a crashed node lies before that node.
        let before_receiver = (1.0 - CROSS_RADIUS / self.route.length().max(1.0)).max(0.5);
        if self.is_in_vain || self.fate == Fate::Lost {
            self.end = self.end.min(before_receiver);
        }
        let start = tokens::length(self) / (self.end * self.route.length()).max(1.0);
        let start = if start > HEAD_START[1] { HEAD_START[0] } else { start.max(HEAD_START[0]) };
        self.share = self.end
            * match self.fate {
                // On an ordered channel, a message waits behind those that are under way.
                Fate::Held if self.is_past() => 0.5,
                Fate::Held if self.is_arrow => WAITING_AT - QUEUE_STEP * float(ahead.min(4)),
                Fate::Flying if self.is_arrow && drawing.places.count() < MANY => {
                    start + (1.0 - start) * time
                }
                _ => time,
            };
        if self.fate == Fate::Lost && self.is_arrow {
            self.keep_cross_off(&drawing.canvas.taken);
        }
    }

    /// Moves the cross back from what a figure has drawn there, such as a key.
    fn keep_cross_off(&mut self, taken: &[Rect]) {
        let is_free = |share: &f32| {
            !taken.iter().any(|it| it.grown(CROSS_RADIUS).contains(self.route.at(*share)))
        };
        let mut shares = (4..=16_u8).rev().map(|step| self.share * f32::from(step) / 16.0);
        self.share = shares.find(is_free).unwrap_or(self.share);
    }
}

pub(super) fn has_arrow_between(flights: &[Flight], way: (NodeId, NodeId)) -> bool {
    flights.iter().any(|flight| flight.joins(way))
}

/// The messages that are drawn, with their places: the past ones first.
pub(crate) fn collect(drawing: &Drawing<'_>) -> Vec<Flight> {
    let (run, is_swarming) = (drawing.run, drawing.places.count() >= MANY);
    let has_line = |message: &SceneMessage| {
        has_news(run, message)
            && (!is_swarming || message.kind.exchange_role == ExchangeRole::Request)
    };
    let news = run.scene.messages.iter().filter(|it| has_line(it)).count();
    let mut flights = past_messages::of_step(drawing);
    let (past, mut arrows, mut colours) = (flights.len(), 0, Vec::new());
    for message in &run.scene.messages {
        let way @ (from, to) = (message.name.from, message.name.to);
        if from == to || !(drawing.is_present(from) && drawing.is_present(to)) {
            continue;
        }
        let is_wanted =
            (news <= ARROWS_MAX && has_line(message)) || message.fate == MessageState::Held;
        let has_space = arrows < ARROWS_MAX;
        let Some(mut flight) = in_flight(drawing, message, is_wanted, has_space, news <= FEW_MAX)
        else {
            continue;
        };
        if !flight.is_arrow && has_news(run, message) {
            flight.colour = colour_of_kind(run, message, &mut colours);
        }
        // A past message has the space for words between its nodes to itself.
        flight.wants_name &= !has_arrow_between(&flights[..past], way);
        let is_told = flights[..past].iter().any(|it| it.way == way);
        if !(flight.fate == Fate::Lost && is_told) {
            arrows += usize::from(flight.is_arrow);
            flights.push(flight);
        }
    }
    drop_delivered_originals(&mut flights);
    let past = flights.partition_point(Flight::is_past);
    drop_stale_crosses(&mut flights, is_swarming);
    flights.extend(past_messages::of_sentence(drawing, &flights));
    past_messages::add_since_last_step(drawing, &mut flights);
    past_messages::add_waiting(drawing, &mut flights);
    let current = Vec::from_iter(flights.extract_if(past.., |flight| !flight.is_past()));
    flights.extend(current);
    locate_all(drawing, &mut flights);
    flights
}

fn locate_all(drawing: &Drawing<'_>, flights: &mut [Flight]) {
    for index in 0..flights.len() {
        if flights[index].is_arrow {
            let (distance, way) = (distance_from_link(drawing, flights, index), flights[index].way);
            flights[index].route.move_right(&drawing.places.nodes, way, distance);
        }
        let (earlier, [flight, ..]) = flights.split_at_mut(index) else { continue };
        let waits_here = |it: &&Flight| it.way == flight.way && it.fate == Fate::Held;
        let is_held = flight.fate == Fate::Held;
        flight.locate(drawing, if is_held { earlier.iter().filter(waits_here).count() } else { 0 });
    }
}

/// Whether a message will be counted, or will change more than a timer.
fn has_news(run: &ShownRun<'_>, message: &SceneMessage) -> bool {
    !message.kind.routine || run.news.contains(&message.name)
}

/// The colour of the first message of a kind. It stands for all that are too many to be read.
fn colour_of_kind(
    run: &ShownRun<'_>,
    message: &SceneMessage,
    known: &mut Vec<(&'static str, Colour)>,
) -> Colour {
    if let Some((_, colour)) = known.iter().find(|(id, _)| *id == message.kind.id) {
        return *colour;
    }
    let carried = run.source.carried_by(&message.name);
    let own = carried_chips(run, message, &carried).0.first().map(|chip| chip.colour);
    let kind = MessageKind { routine: false, ..*message.kind };
    let colour = own.unwrap_or_else(|| described(run, &kind, carried).1);
    known.push((message.kind.id, colour));
    colour
}

/// The chips of a message, and whether it is a yes.
fn carried_chips(
    run: &ShownRun<'_>,
    message: &SceneMessage,
    carried: &Carried,
) -> (Vec<Chip>, bool) {
    let read =
        run.illustration.tokens.filter(|_| chips::have_places(run)).zip(carried.fields.as_ref());
    let sender = run.card(message.name.from);
    let token = read.and_then(|(read, fields)| read.0(message.kind.id, fields, sender));
    let token = token.unwrap_or_default();
    // A part that the story hides in the nodes is not seen on its way either.
    let part = |id| if id == Some(illustration::Cell::ROUND) { "terms" } else { "logs" };
    let cells = token.chips.iter().filter(|cell| !run.direction.hidden.has(part(cell.id)));
    let chips = cells.map(|cell| Chip::of(run, cell));
    let is_settled = run.direction.hidden.has("commits");
    (
        chips.map(|chip| Chip { is_final: chip.is_final || is_settled, ..chip }).collect(),
        token.is_yes,
    )
}

/// A message of the scene, unless it would only distract from a step.
fn in_flight(
    drawing: &Drawing<'_>,
    message: &SceneMessage,
    is_wanted: bool,
    has_space: bool,
    are_few: bool,
) -> Option<Flight> {
    let (run, way) = (drawing.run, (message.name.from, message.name.to));
    let mut flight = Flight::new(drawing, Subject::Message(message.name), way, message.kind);
    flight.progress = message.progress;
    flight.fate = match message.fate {
        MessageState::Flying => Fate::Flying,
        MessageState::Held => Fate::Held,
        MessageState::Lost { .. } => Fate::Lost,
    };
    let is_lost = flight.fate == Fate::Lost;
    flight.is_in_vain = run.scene.is_down(way.1) && (!is_lost || message.progress > 0.99);
    let is_claimed =
        !is_lost && run.explanation.messages.contains(&(way.0, way.1, message.kind.id));
    let may_be_named = run.is_at_message(way, None);
    if is_claimed || (has_space && (is_wanted || may_be_named)) {
        read(drawing, message, &mut flight);
    }
    let words = flight.words.as_deref();
    flight.is_needed =
        is_claimed || (may_be_named && words.is_some() && run.is_at_message(way, words));
    flight.is_offered =
        run.direction.offers_messages && are_few && !is_lost && (is_wanted || flight.is_needed);
    flight.is_explained = flight.is_needed || flight.is_offered;
    // Too many to have words, they are still what the step is about.
    let matters =
        flight.is_explained || flight.fate == Fate::Held || (may_be_named && words.is_none());
    let is_background =
        run.illustration.has_much_traffic && !(are_few && run.direction.view.is_empty());
    if run.is_at_step() && is_background && !matters {
        return None;
    }
    flight.is_arrow = words.is_some() && (flight.is_explained || is_wanted);
    if !flight.is_arrow {
        (flight.words, flight.colour, flight.is_yes) = (None, Colour::Quiet, false);
        flight.chips.clear();
    }
    Some(flight)
}

/// Finds out what a message says and carries.
fn read(drawing: &Drawing<'_>, message: &SceneMessage, flight: &mut Flight) {
    let (run, is_swarming) = (drawing.run, drawing.places.count() >= MANY);
    let sent = run.source.sending_of(message);
    let carried = match flight.fate {
        // It takes a replay to read a lost message, which is not worth it in a swarm.
        Fate::Lost if is_swarming => Carried::default(),
        Fate::Lost => sent.and_then(|it| run.source.sent_in(it)).map(|it| it.1).unwrap_or_default(),
        _ => run.source.carried_by(&message.name),
    };
    (flight.chips, flight.is_yes) = carried_chips(run, message, &carried);
    let kind = MessageKind { routine: !has_news(run, message), ..*message.kind };
    let (words, colour) = described(run, &kind, carried);
    flight.colour = flight.chips.last().map_or(colour, |chip| chip.colour);
    flight.words = Some(match flight.fate {
        Fate::Lost => name_of_lost(run, words),
        Fate::Held if !run.scene.holding => run.shared("picture-held", &[("words", words.into())]),
        _ => words,
    });
    // What a lost message was matters more at a step than what it carried.
    if is_swarming || (flight.fate == Fate::Lost && run.is_at_step()) {
        (flight.chips, flight.is_yes) = (Vec::new(), false);
    }
    if is_swarming {
        return;
    }
    // A name must not pass from one message to another. So of a wave of ticks only the first has
    // one, and a lost copy has one only if all copies were lost.
    let relatives = sent.map(|event| run.source.relatives(event)).unwrap_or_default();
    let is_lost_copy = |it: &&SceneMessage| {
        (it.name.from, it.name.sent_us, it.kind.id)
            == (message.name.from, message.name.sent_us, kind.id)
            && matches!(it.fate, MessageState::Lost { .. })
    };
    flight.wants_name = match flight.fate {
        Fate::Lost if run.is_at_step() => true,
        Fate::Lost => run.scene.messages.iter().filter(is_lost_copy).count() >= relatives.copies,
        _ => !(flight.is_yes && relatives.has_forerunner),
    };
}

/// A step that names a message means its copy while that is in flight.
fn drop_delivered_originals(flights: &mut Vec<Flight>) {
    let is_copy = |it: &&Flight| matches!(it.subject, Subject::Message(name) if name.copy);
    let copies =
        Vec::from_iter(flights.iter().filter(is_copy).map(|it| (it.way, it.words.clone())));
    let has_copy = |own: &Flight| copies.iter().any(|it| (it.0, &it.1) == (own.way, &own.words));
    flights.retain(|flight| !(flight.has_arrived() && has_copy(flight)));
}

/// A link has at most one cross, and none while a message with news is on its way there. Among many
/// nodes, only the loss of news is marked.
fn drop_stale_crosses(flights: &mut Vec<Flight>, is_swarming: bool) {
    let is_live = |flight: &&Flight| flight.is_arrow && flight.fate != Fate::Lost;
    let mut taken: Vec<_> = flights.iter().filter(is_live).map(|flight| flight.way).collect();
    flights.retain(|flight| {
        if flight.fate != Fate::Lost || (is_swarming && !flight.is_arrow) {
            return true;
        }
        let is_first = !taken.contains(&flight.way);
        taken.push(flight.way);
        is_first || flight.is_explained
    });
}

/// How far to its right an arrow is. Past messages in both directions move apart: the earlier one
/// is read first, or else the question.
fn distance_from_link(drawing: &Drawing<'_>, flights: &[Flight], index: usize) -> f32 {
    let (scene, own @ Flight { way, route, .. }) = (drawing.run.scene, &flights[index]);
    if !own.is_past() {
        let is_reply = own.kind.exchange_role != ExchangeRole::Request;
        let is_oncoming = |it: &Flight| {
            let is_request = it.kind.exchange_role == ExchangeRole::Request;
            it.is_arrow && is_request && !it.is_past() && it.way == (way.1, way.0)
        };
        let gives_way = is_reply || flights.iter().any(is_oncoming);
        return if gives_way && drawing.places.count() < MANY { ASIDE } else { 0.0 };
    }
    let turn = |it: &Flight| {
        let number = if let Fate::Arrived(number) = it.fate { number } else { Some(usize::MAX) };
        (number, it.kind.exchange_role != ExchangeRole::Request, it.way.0 > it.way.1)
    };
    let (past, current) = flights.split_at(flights.partition_point(Flight::is_past));
    let on = |way| past.iter().filter(|it| it.way == way).map(turn).min();
    // Messages with different fates have lines of their own, so that none seems to share another's.
    let rank = |it: &Flight| u8::from(!it.has_arrived()) + u8::from(it.fate == Fate::Lost);
    let ranks = || past.iter().filter(|it| it.way == *way).map(rank);
    let line = float((0..rank(own)).filter(|lower| ranks().any(|it| it == *lower)).count());
    let is_used = |way| drawing.is_still() && current.iter().any(|it| it.is_arrow && it.way == way);
    let passes = own.has_arrived() || obstacle(drawing.run, &[], *way, route).is_none();
    match on(*way).zip(on((way.1, way.0))) {
        Some((own, oncoming)) => route.side(own < oncoming) * (APART + line * BESIDE_CUT),
        None if is_used(*way) && is_used((way.1, way.0)) => -2.0 * APART - line * BESIDE_CUT,
        None if is_used(*way) => -BESIDE_CUT - line * BESIDE_CUT,
        None if is_used((way.1, way.0)) => BESIDE_CUT + line * BESIDE_CUT,
        None if ranks().any(|it| it != rank(own)) => route.side(true) * APART * (2.0 * line - 1.0),
        None if passes && is_cut(scene, *way) && !scene.is_partitioned(way.0, way.1) => BESIDE_CUT,
        None => 0.0,
    }
}
