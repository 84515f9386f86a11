//! The requests along the time: which arrived, which were sent in vain, and their second attempts.

use super::Moment;
use super::figures::{queue_of, requests};
use crate::balancer::Balancer;
use crate::balancer::config::BALANCER;
use crate::balancer::forwarding::number;
use crate::balancer::protocol_info::{INFO, note};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_cards::counted;
use crate::shared::declare::service_lanes::{arrivals, band, bar, to_scale};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// The least and the most time in sight.
const WINDOW: [Span; 2] = [Span::millis(130), Span::millis(1_000)];
/// How much is in sight before the first request that was sent in vain.
const LEAD: Span = Span::millis(40);
/// A request that no queue holds is overdue after so many times the work for it, and this time.
const OVERDUE_WORKS: u64 = 10;
const OVERDUE_MIN: Span = Span(100_000);

/// The balancer has passed a request to a server.
struct Pass {
    time: Time,
    request: u64,
    server: NodeId,
    is_repeated: bool,
}

fn pass_of((time, _, note): &PastNote) -> Option<Pass> {
    let is_repeated = note.kind == note::PASSES_AGAIN;
    let server = note.args[if is_repeated { 3 } else { 1 }];
    let (Value::Number(request), Value::Node(server)) = (note.args[0], server) else {
        return None;
    };
    Some(Pass { time: *time, request, server, is_repeated })
}

/// Whether the balancer awaits a response that will not come.
fn is_lost(moment: &Moment<'_>, open: &[u64], pass: &Pass) -> bool {
    let overdue = OVERDUE_MIN.0.max(OVERDUE_WORKS * moment.config.work.0);
    let is_queued = || queue_of(moment, pass.server).iter().any(|it| pass.request == (*it).into());
    open.binary_search(&pass.request).is_ok()
        && (moment.storages[pass.server.index()].node.is_none()
            || (moment.now.since(pass.time).0 > overdue && !is_queued()))
}

/// The times in which the balancer takes a server to be down, whether it uses it or not.
fn bands(moment: &Moment<'_>, ignored: Option<PastNote>) -> Vec<Band> {
    let unused =
        |it: Bar| band(it.from, it.until, Phrase::new("is-left-out").with("server", it.node));
    let mut bands: Vec<Band> = super::checks::silences(moment).into_iter().map(unused).collect();
    bands.extend(ignored.map(|(time, _, told)| {
        let answers = arrivals(moment.past, &INFO, BALANCER, &["alive"]);
        let back = answers.iter().find(|it| it.time > time && told.args[0] == it.from.into());
        band(time, back.map(|it| it.time), Phrase::new("is-known").with("server", told.args[0]))
    }));
    bands
}

/// The response with which a request that was passed in vain got its answer after all.
fn late_answer(moment: &Moment<'_>, pass: &Pass) -> Option<LaneArrow> {
    let (time, ..) = requests(moment).iter().rfind(|it| it.asked == pass.time)?.answer?;
    let words = Phrase::new("answer").with("number", pass.request);
    Some(LaneArrow::received(BALANCER, time, Some(words), Tint::Good).stressed())
}

/// From the first request that goes wrong on, the ordinary ones are dots. Only that one has words.
pub(super) fn lanes(moment: &Moment<'_>, balancer: Option<&Balancer>) -> Lanes {
    let mut lanes = super::checks::around_balancer(moment);
    (lanes.title, lanes.messages) = (Some(Phrase::new("passes")), LaneMessages::Only(&["request"]));
    let notes = moment.past.notes(&[note::PASSES, note::PASSES_BY_REPORT, note::PASSES_AGAIN]);
    let has_crashes = !moment.past.crashes().is_empty();
    let all: Vec<Pass> = latest(notes).iter().filter_map(pass_of).collect();
    let open = balancer.into_iter().flat_map(|it| &it.open);
    let open: Vec<u64> = open.map(|(request, _)| number(*request).into()).collect();
    let ignored = moment.past.notes(&[note::IGNORES_SILENCE]).into_iter().next();
    let known = ignored.map(|it| it.0).filter(|it| moment.now.since(*it) <= WINDOW[1]);
    let (mut first, mut lost) = (None::<(&Pass, Option<Time>)>, 0);
    for (place, pass) in all.iter().enumerate() {
        let again = all[place + 1..].iter().find(|it| it.request == pass.request).map(|it| it.time);
        let is_in_vain = again.is_some() || is_lost(moment, &open, pass);
        lost += usize::from(is_in_vain && again.is_none());
        if is_in_vain && moment.now.since(pass.time) <= WINDOW[1] && Some(pass.time) >= known {
            first.get_or_insert((pass, again));
        }
        let (id, tint) = match (is_in_vain, pass.is_repeated) {
            (true, _) => ("request", Tint::Warning),
            (false, true) => ("request-again", Tint::Hue(1)),
            (false, false) => ("request", Tint::Quiet),
        };
        let is_first = first.is_some_and(|it| it.0.request == pass.request);
        let is_drawn =
            is_in_vain || is_first || (!has_crashes && moment.now.since(pass.time) < WINDOW[0]);
        let words = first.filter(|it| it.0.request == pass.request);
        let words = words.map(|_| Phrase::new(id).with("number", pass.request));
        let arrow = LaneArrow::sent(BALANCER, pass.time, words, tint).with_peer(pass.server);
        lanes.arrows.push(if is_drawn { arrow } else { arrow.hidden() });
    }
    for server in moment.members[1..].iter().map(|it| it.id) {
        let dot = |time| LaneEvent::new(server, time, None, Tint::Good);
        lanes.events.extend(
            arrivals(moment.past, &INFO, server, &["request"]).iter().map(|it| dot(it.time)),
        );
    }
    super::checks::add_checks(&mut lanes, moment);
    lanes.events.sort_by_key(|it| it.time);
    lanes.arrows.extend(first.and_then(|it| late_answer(moment, it.0)));
    lanes.bands = bands(moment, ignored.filter(|_| known.is_some()));
    let from = first.map_or(moment.now, |it| it.0.time);
    let crash = moment
        .past
        .crashes()
        .last()
        .map(|it| it.0)
        .filter(|it| from.since(*it) < WINDOW[0] && known.is_none());
    let from = crash.map_or(from, |it| from.min(it + Span(LEAD.0 / 2)));
    to_scale(&mut lanes, (Time(from.0.saturating_sub(LEAD.0)), moment.now), WINDOW);
    if let Some((pass, again)) = first.filter(|it| moment.now.since(it.0.time) > LEAD) {
        let waited = again.unwrap_or(moment.now).since(pass.time).0 / Span::millis(1).0;
        let words = match again {
            None if lost > 1 => counted("several-wait", lost),
            _ => Phrase::new("one-waits").with("number", pass.request).with("millis", waited),
        };
        lanes.bars.push(bar(BALANCER, pass.time, again, Cell::new(words, Tint::Warning, true)));
    }
    lanes
}
