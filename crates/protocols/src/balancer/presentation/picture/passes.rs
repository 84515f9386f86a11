//! The requests along the time: which arrived, which were sent in vain, and their second attempts.

use super::capacity::{answered, requests};
use super::{BALANCER, FEW_SERVERS, Moment, REQUEST, balancer, checks, servers, worker};
use crate::balancer::forwarding::number;
use crate::balancer::protocol_info::note;
use crate::shared::presentation::lane_marks::LaneMarks;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_cards::{counted, millis};
use crate::shared::presentation::service_lanes::{bar, timeline, to_scale};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, LaneArrow, Lanes, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time};

/// The least and the most time in sight.
const WINDOW_MIN: Span = Span::millis(130);
const WINDOW_MAX: Span = Span::millis(1_000);
/// How much is in sight before something goes wrong.
const LEAD: Span = Span::millis(30);
/// A request that no queue holds is overdue after so many times the work for it, and this time.
const OVERDUE_WORKS: u64 = 10;
const OVERDUE_MIN: Span = Span::millis(100);

/// The balancer has passed a request to a server.
#[derive(Clone, Copy)]
struct Pass {
    time: Time,
    request: u64,
    server: NodeId,
    /// When it passed the same request to another one.
    repeated: Option<Time>,
    is_in_vain: bool,
}

fn passes(moment: &Moment<'_>) -> Vec<Pass> {
    let notes = moment.latest_notes(&[note::PASSES, note::PASSES_BY_REPORT, note::PASSES_AGAIN]);
    let open = balancer(moment).into_iter().flat_map(|balancer| balancer.open.keys());
    let open: Vec<u64> = open.map(|request| number(*request).into()).collect();
    let overdue = OVERDUE_MIN.max(Span(OVERDUE_WORKS * moment.config.work.0));
    let mut passes: Vec<Pass> = Vec::new();
    for note in notes {
        let server = note.node_id("next").or(note.node_id("server"));
        let (Some(request), Some(server)) = (note.number("request"), server) else { continue };
        if let Some(earlier) = passes.iter_mut().rfind(|pass| pass.request == request) {
            *earlier = Pass { repeated: Some(note.time), is_in_vain: true, ..*earlier };
        }
        let is_lost = worker(moment, server).is_none_or(|worker| {
            moment.now.since(note.time) > overdue
                && worker.queue.iter().all(|queued| request != number(queued.request).into())
        });
        let is_in_vain = is_lost && open.binary_search(&request).is_ok();
        passes.push(Pass { time: note.time, request, server, repeated: None, is_in_vain });
    }
    passes
}

/// The first request that goes wrong is followed with words. From then on, others are dots.
pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let (shown, passes) = (moment.subject.choose(&servers(moment), FEW_SERVERS), passes(moment));
    let mut lanes = timeline(shown.clone(), &["request"]);
    // With the balancer in the middle, its arrows cross few lanes.
    lanes.nodes.insert(shown.len() / 2, BALANCER);
    lanes.title = Some(Phrase::new("passes"));
    // It matters more that a request goes to a server which is known to be silent.
    let ignored = moment.notes(&[note::IGNORES_SILENCE]).pop().map(|note| note.time);
    let since = ignored.unwrap_or_default().max(moment.now - WINDOW_MAX);
    let failed = passes.iter().find(|pass| pass.is_in_vain && pass.time >= since);
    // A balancer that gives servers up for good goes wrong in its checks, not in its requests.
    let followed = failed.filter(|_| !moment.config.sabotage.never_return);
    let crash = moment.past.crashes().last().map(|(time, _)| *time);
    for pass in &passes {
        let is_followed = followed.is_some_and(|followed| followed.request == pass.request);
        let id = if is_followed && !pass.is_in_vain { "request-again" } else { "request" };
        let tint = if pass.is_in_vain { Tint::Warning } else { REQUEST };
        let words =
            (is_followed || failed.is_none()).then(|| Phrase::new(id).with("number", pass.request));
        let mut arrow = LaneArrow::sent(BALANCER, pass.time, words, tint).with_peer(pass.server);
        arrow.is_hidden =
            failed.is_some() && !is_followed && !(pass.is_in_vain && followed.is_some());
        lanes.arrows.push(arrow);
    }
    for server in shown {
        for request in moment.arrived(server, &["request"]) {
            lanes.add_dot(server, request.time, None, Tint::Good);
        }
        checks::add(&mut lanes, moment, server);
    }
    let causes = [failed.map(|pass| pass.time), crash.filter(|time| *time >= since)];
    let from = causes.into_iter().flatten().min().unwrap_or(moment.now);
    to_scale(&mut lanes, (from - LEAD, moment.now), [WINDOW_MIN, WINDOW_MAX]);
    checks::add_silences(&mut lanes, moment);
    if let Some(pass) = followed.filter(|pass| moment.now.since(pass.time) > LEAD) {
        let lost = passes.iter().filter(|pass| pass.is_in_vain && pass.repeated.is_none());
        add_wait(&mut lanes, moment, pass, lost.count());
    }
    lanes
}

/// How long a request that was passed in vain waits, and the answer that it gets after all.
fn add_wait(lanes: &mut Lanes, moment: &Moment<'_>, pass: &Pass, lost: usize) {
    let waited = millis(pass.repeated.unwrap_or(moment.now).since(pass.time));
    let words = match pass.repeated {
        None if lost > 1 => counted("several-wait", lost),
        _ => Phrase::new("one-waits").with("number", pass.request).with("millis", waited),
    };
    lanes.bars.push(bar(BALANCER, pass.time, pass.repeated, Cell::new(words, Tint::Warning, true)));
    let request = requests(moment).into_iter().rfind(|request| request.asked == pass.time);
    if let Some(time) = request.as_ref().and_then(answered) {
        let words = Phrase::new("answer").with("number", pass.request);
        lanes.arrows.push(LaneArrow::received(BALANCER, time, Some(words), Tint::Good).stressed());
    }
}
