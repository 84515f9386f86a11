//! The attempts that the tree of successes leaves out: pushes in vain, and questions.

use super::super::protocol_info::note;
use super::super::{Message, Rumour, State};
use super::states::{changes, knows};
use super::{TRACED_MAX, costs, curves};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Figure, FigurePlace, Illustrated, Illustration, Phrase, Tint, Trace,
};
use faultline_kernel::{NodeId, Time, Value};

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
            traces.push(match heard.kind {
                note::LEARNS => Trace::arrow(from, *site, Tint::Good),
                _ => Trace::arrow(from, *site, Tint::Warning).weak(),
            });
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
    let changes = changes(moment);
    let is_late = |time, partner| {
        let before = changes.iter().rfind(|it| it.1 == partner && it.0 < time);
        before.is_some_and(|it| it.2 == State::Removed)
    };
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
                let id = match is_early(time, partner) {
                    true => "early-attempt",
                    false if is_late(time, partner) => "late-attempt",
                    false => "attempt",
                };
                let words = Phrase::new(id).with_phrase("numbers", numbers);
                let arrow = Trace::arrow(site, partner, Tint::Plain).saying(words);
                let is_last = own().all(|it| it.2 != partner || it.0 <= time);
                traces.extend(is_last.then_some(arrow));
            }
        } else if is_over || missing.contains(&site) {
            let last = own().max_by_key(|it| it.0).filter(|it| is_of_last_round(moment, it.0));
            // A partner that has heard it since would seem to have kept it back.
            traces.extend(last.and_then(|&(time, _, partner)| {
                let arrow = Trace::arrow(site, partner, Tint::Plain);
                match is_early(time, partner) {
                    true => (missing.len() == 2).then(|| arrow.saying(Phrase::new("too-early"))),
                    false => Some(arrow),
                }
            }));
        }
    }
    if moment.config.nodes <= TRACED_MAX && costs::is_complete(moment) {
        let words = Phrase::new("questions-so-far").with("count", asked.len() as u64);
        picture.tally = Some((words, Tint::Plain));
    }
    beside(picture, traces, Figure::Bars(costs::left_by_round(moment, &learned)))
}
