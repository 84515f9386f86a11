//! The card of a client: what came of its latest request, and how long it waited.

use super::texts::say;
use super::wording::with_commas;
use super::{Card, Field, Verdict};
use faultline_kernel::NodeId;
use faultline_scenario::words;
use faultline_session::Session;
use faultline_session::picture::sequence::past::{Past, SEARCHED_EVENTS_MAX};
use faultline_session::run::scene_clients::request_number;
use faultline_sim::{AnswerFate, ClientId, EventKind, Record, RequestFate};

/// How many of the nodes that a client has tried are listed.
const TRIED_NODES_MAX: usize = 5;

/// The card of a client; `None` if it has made no request lately.
#[must_use]
pub fn of_client(session: &Session, client: ClientId) -> Option<Card> {
    let timeline = session.timeline();
    let past = Past::of(&timeline.branch_run().play, timeline.event_count());
    let request = latest(&past, EventKind::Request, 0, &|record| {
        past.log.client(record) == Some(client) && record.request_fate() != RequestFate::Late
    })?;
    let ending = ending(&past, request);
    let attempts = past.play.tries(request);
    let asked_at = past.record(attempts[0]).time;
    let until = ending.map_or(timeline.moment().time, |event| past.record(event).time);
    let headline = match ending.map(|event| past.record(event).kind()) {
        None if until == asked_at => "card-client-just-asked",
        None => "card-client-waits",
        Some(EventKind::Answer) if until == asked_at => "card-client-answered-at-once",
        Some(EventKind::Answer) => "card-client-answered",
        Some(EventKind::ClientTimeout) => "card-client-gave-up",
        Some(_) => "card-client-failed",
    };
    let headline = say(headline, &[("span", words::span(until.since(asked_at)).into())]);
    let told = [request].into_iter().chain(ending.filter(|event| *event != request));
    let reason: Vec<String> =
        told.filter_map(|event| Some(past.formatter().row(event)?.text)).collect();

    let node = |event: &u32| timeline.names().of(NodeId(past.record(*event).node));
    let mut nodes: Vec<String> = attempts.iter().map(node).collect();
    nodes.dedup();
    let time = words::say("word-seconds", &[("number", words::seconds(asked_at).into())]);
    let field = |id, value| Field { label: say(id, &[]), value };
    Some(Card {
        title: say("card-client", &[("client", client.to_string().into())]),
        fields: vec![
            field("card-client-sent-at", time),
            field("card-client-sent-to", with_commas(&nodes, TRIED_NODES_MAX)),
        ],
        verdict: Some(Verdict {
            event: Some(ending.unwrap_or(request)),
            ..Verdict::new(headline, &reason)
        }),
    })
}

/// The latest event of a kind, from `start` on, that is wanted.
fn latest(
    past: &Past<'_>,
    kind: EventKind,
    start: u32,
    is_wanted: &dyn Fn(&Record) -> bool,
) -> Option<u32> {
    let index = past.play.log_index();
    let events = index.events(kind, 0, past.end).iter().rev().take(SEARCHED_EVENTS_MAX).copied();
    events.take_while(|event| *event >= start).find(|event| is_wanted(past.record(*event)))
}

/// The event that ended the wait. It is the request itself if the node was down.
fn ending(past: &Past<'_>, request: u32) -> Option<u32> {
    if past.record(request).request_fate() == RequestFate::NodeDown {
        return Some(request);
    }
    let number = request_number(past.log, past.record(request));
    let is_about_it = |record: &Record| request_number(past.log, record) == number;
    let is_heard = |it: &Record| is_about_it(it) && it.answer_fate() == AnswerFate::Heard;
    latest(past, EventKind::Answer, request, &is_heard)
        .or_else(|| latest(past, EventKind::ClientTimeout, request, &is_about_it))
}
