//! The attempts that the tree of successes leaves out: pushes in vain, questions, lost answers, and
//! the decision after each message.

use super::super::protocol_info::{INFO, note};
use super::super::{Message, Node, Rumour, State};
use super::states::knows;
use super::{TRACED_MAX, costs, curves, rounds};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Figure, FigurePlace, Illustrated, Illustration, PastNote, Phrase, Tint, Trace,
};
use faultline_kernel::{NodeId, Time, Value};

/// How many of the first messages have an arrow with the decision after them.
const DECISIONS_MAX: usize = 48;
/// How many of the latest messages say what their sender decided.
const DECISIONS_NAMED: usize = 3;
/// How many of the latest answers are looked at.
const ANSWERS_MAX: usize = 200;
/// How many questions of the last site that has not heard the rumour are drawn.
const TRIES_MAX: usize = 6;

type Moment<'a> = Illustrated<'a, Rumour>;

fn is_of_last_round(moment: &Moment<'_>, time: Time) -> bool {
    moment.now.since(time) <= moment.config.round + moment.config.jitter
}

/// These arrows in a ring, beside a figure.
fn beside(mut picture: Illustration, traces: Vec<Trace>, figure: Figure) -> Illustration {
    (picture.traces, picture.figure) = (Some(traces), Some(figure));
    picture.figure_place = FigurePlace::Right(42);
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    picture
}

/// The message that each site has sent in the last round, and whether it has brought news.
pub(super) fn pushes(moment: &Moment<'_>, mut picture: Illustration) -> Illustration {
    let notes = moment.past.notes(&[note::LEARNS, note::KNEW]);
    let mut traces: Vec<Trace> = Vec::new();
    let latest = notes.iter().rev().take(2 * TRACED_MAX as usize);
    for (_, site, heard) in latest.take_while(|it| is_of_last_round(moment, it.0)) {
        let Value::Node(from) = heard.args[0] else { continue };
        if traces.iter().filter(|it| it.from == from).count() < moment.config.fanout as usize {
            let tint = if heard.kind == note::LEARNS { Tint::Good } else { Tint::Warning };
            traces.push(Trace::arrow(from, *site, tint));
        }
    }
    let vain = traces.iter().filter(|it| it.tint == Tint::Warning).count() as u64;
    let all = traces.len() as u64;
    let tint = if 2 * vain > all { Tint::Warning } else { Tint::Plain };
    let words = Phrase::new("round-in-vain").with("vain", vain).with("all", all);
    picture.tally = Some((words, tint));
    let figure = match moment.focus {
        "quarters" => Figure::Bars(costs::by_quarter(moment, &notes)),
        _ => Figure::Chart(curves::messages(moment)),
    };
    beside(picture, traces, figure)
}

/// The questions of the last round, of the sites that have not heard the rumour: of a single one
/// all its tries, and of all sites once all have known it for a round.
pub(super) fn questions(moment: &Moment<'_>, mut picture: Illustration) -> Illustration {
    let mut asked: Vec<(Time, NodeId, NodeId)> = Vec::new();
    for site in moment.members.iter().take(TRACED_MAX as usize).map(|it| it.id) {
        let arrivals = moment.past.arrivals(site).into_iter();
        let pulls = arrivals.filter(|it| it.kind == Message::Pull as u8);
        asked.extend(pulls.map(|it| (it.time, it.from, site)));
    }
    let missing = moment.nodes().filter(|(_, node, disk)| !knows(*node, disk));
    let missing: Vec<NodeId> = missing.map(|it| it.0.id).collect();
    let learned = moment.past.notes(&[note::BEGINS, note::LEARNS]);
    let is_over =
        missing.is_empty() && learned.last().is_none_or(|it| !is_of_last_round(moment, it.0));
    let is_early = |time, partner| learned.iter().any(|it| it.1 == partner && it.0 > time);
    let mut traces = Vec::new();
    for site in moment.members.iter().take(TRACED_MAX as usize).map(|it| it.id) {
        let own = || asked.iter().filter(|it| it.1 == site);
        if missing == [site] {
            let count = own().count();
            for &(time, _, partner) in own() {
                let number = own().filter(|it| it.0 <= time).count();
                if number + TRIES_MAX <= count {
                    continue;
                }
                let ordinal = |it: &(Time, _, _)| {
                    Phrase::of(own().filter(|own| own.0 <= it.0).count() as u64)
                };
                let alike = own().rev().filter(|it| it.2 == partner).take(2).collect::<Vec<_>>();
                let numbers = Phrase::list(alike.into_iter().rev().map(ordinal));
                let id = if is_early(time, partner) { "early-attempt" } else { "attempt" };
                let words = Phrase::new(id).with_phrase("numbers", numbers);
                let arrow = Trace::arrow(site, partner, Tint::Plain).saying(words);
                let is_last = own().all(|it| it.2 != partner || it.0 <= time);
                traces.extend(is_last.then_some(arrow));
            }
        } else if is_over || missing.contains(&site) {
            let last = own().max_by_key(|it| it.0).filter(|it| is_of_last_round(moment, it.0));
            // A partner that has heard it since would seem to have kept it back.
            let last = last.filter(|it| !is_early(it.0, it.2));
            traces.extend(last.map(|it| Trace::arrow(site, it.2, Tint::Plain)));
        }
    }
    if moment.config.nodes <= TRACED_MAX && costs::is_complete(moment) {
        let words = Phrase::new("questions-so-far").with("count", asked.len() as u64);
        picture.tally = Some((words, Tint::Plain));
    }
    beside(picture, traces, Figure::Bars(costs::left_by_round(moment, &learned)))
}

/// For each site that has been told again, an arrow from the first other site that did so.
pub(super) fn repeats(moment: &Moment<'_>) -> Vec<Trace> {
    let mut tellers = alloc::vec![None; moment.members.len()];
    let mut traces: Vec<Trace> = Vec::new();
    for (_, site, heard) in moment.past.notes(&[note::LEARNS, note::KNEW]) {
        let Value::Node(from) = heard.args[0] else { continue };
        if heard.kind == note::LEARNS {
            tellers[site.index()] = Some(from);
        } else if tellers[site.index()].take_if(|first| *first != from).is_some() {
            traces.push(Trace::arrow(from, site, Tint::Hue(1)).weak());
        }
    }
    traces
}

/// How many answers were lost, if any.
pub(super) fn lost_answers(moment: &Moment<'_>) -> Option<Phrase> {
    let is_answer = |kind: u8| ["new", "knew"].contains(&INFO.messages[usize::from(kind)].id);
    let mut notes = moment.past.notes_made_known(&[note::LEARNS, note::KNEW]);
    notes.retain(|_| !moment.config.blind);
    let notes = &notes[notes.len().saturating_sub(ANSWERS_MAX)..];
    let mut lost = 0;
    for asker in moment.members.iter().map(|it| it.id) {
        let mut senders = moment.past.arrivals(asker);
        senders.retain(|it| is_answer(it.kind) && notes.first().is_some_and(|n| it.time >= n.0));
        let mut senders: Vec<NodeId> = senders.iter().map(|it| it.from).collect();
        let coming = moment.in_flight.iter().filter(|it| it.1 == asker);
        let coming =
            coming.filter(|it| !matches!(it.2, Message::Push | Message::Pull | Message::PullReply));
        senders.extend(coming.map(|it| it.0));
        for (_, site, _) in notes.iter().filter(|it| it.2.args[0] == asker.into()) {
            if let Some(place) = senders.iter().position(|it| it == site) {
                senders.swap_remove(place);
            } else {
                lost += 1_u64;
            }
        }
    }
    (lost > 0)
        .then(|| Phrase::new("lost-answers").with("lost", lost).with("all", notes.len() as u64))
}

/// An arrow for each message, which says, if it is recent, whether its sender went on after it.
pub(super) fn decisions(moment: &Moment<'_>, mut picture: Illustration) -> Illustration {
    let notes = moment.past.notes(&[note::LEARNS, note::KNEW]);
    let arrow = |(place, (_, site, heard)): (usize, &PastNote)| {
        let Value::Node(from) = heard.args[0] else { return None };
        let is_last = notes[place + 1..].iter().all(|it| it.2.args[0] != heard.args[0])
            && moment.in_flight.iter().all(|it| it.0 != from || !matches!(it.2, Message::Push));
        let has_stopped =
            moment.storages[from.index()].node.map(Node::state) == Some(State::Removed);
        let words = Phrase::new(match (is_last && has_stopped, moment.config.coin) {
            (true, true) => "coin-stops",
            (true, false) => "stops",
            (false, true) => "coin-goes-on",
            (false, false) => "goes-on",
        });
        let arrow = match heard.kind {
            note::LEARNS => Trace::arrow(from, *site, Tint::Good),
            _ => Trace::arrow(from, *site, Tint::Warning).weak(),
        };
        let is_recent = place + DECISIONS_NAMED >= notes.len();
        Some(if is_recent { arrow.saying(words.with("site", from)) } else { arrow })
    };
    let first = notes.iter().enumerate().take(DECISIONS_MAX);
    picture.traces = Some(first.filter_map(arrow).collect());
    if moment.config.nodes <= TRACED_MAX {
        picture.regions.extend(rounds::missed(moment, &rounds::heard(moment)));
    }
    picture.tally = Some((super::tally(&notes), Tint::Plain));
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    picture
}
