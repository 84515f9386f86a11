//! Broadcast, and the set that only grows: a message that a node has acknowledged, or that a read
//! has shown, is in every final read. Its stable latency is the time from then to the last read
//! that lacks it.

use super::{Check, Demands, whole};
use crate::message::excerpt;
use crate::operation::Outcome;
use crate::verdict::Fault;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

/// How many lost messages the figures list.
const LISTED_MAX: usize = 100;

/// What a workload calls its parts.
pub(super) struct Names {
    /// The type of the request that adds a message.
    request: &'static str,
    /// Its field with the message, which is also the word for one.
    item: &'static str,
    /// The field of a read's reply that lists them.
    list: &'static str,
}

pub(super) const MESSAGES: Names =
    Names { request: "broadcast", item: "message", list: "messages" };
pub(super) const ELEMENTS: Names = Names { request: "add", item: "element", list: "value" };

/// What is known of one message.
struct Element {
    message: u64,
    /// The operation that broadcast it.
    broadcast: usize,
    /// When that began.
    asked_us: u64,
    /// When a client first learned that a node has it, and in which operation.
    known: Option<(u64, usize)>,
    /// The first read that has it.
    first_present: Option<usize>,
    /// The last read that lacks it.
    last_absent: Option<usize>,
    is_lost: bool,
}

pub(super) fn check(check: &mut Check<'_>, names: &Names, demands: &Demands) -> Value {
    let mut elements = elements(check, names);
    let places: BTreeMap<u64, usize> = elements.iter().map(|it| it.message).zip(0..).collect();
    // The elements that every read so far has had. The reads are taken from the last to the first,
    // so that one with few messages takes little time, however many it lacks.
    let mut never_absent: Vec<usize> = (0..elements.len()).collect();
    let mut final_reads = Vec::new();
    let reads: Vec<_> = check.results("read", names.list).collect();
    for (read, operation, messages) in reads.into_iter().rev() {
        // Go writes a list without items as `null`.
        let as_list = messages.as_array().map(Vec::as_slice);
        let Some(messages) = as_list.or(messages.is_null().then_some(&[])) else { continue };
        let mut invented = None;
        for message in messages {
            let element = whole(message).and_then(|it| Some(&mut elements[*places.get(&it)?]));
            match element {
                Some(it) if it.asked_us <= operation.last_us() => {
                    let now = (operation.last_us(), read);
                    it.known = Some(it.known.map_or(now, |known| known.min(now)));
                    it.first_present = Some(read);
                }
                _ => invented = invented.or(Some(message)),
            }
        }
        if let Some(message) = invented {
            let (node, item, message) =
                (&operation.node, names.item, excerpt(&message.to_string()));
            let text = format!("{node} reports the {item} {message}, which no client has sent.");
            check.blame(Fault::Invented, read, None, text);
        }
        let is_absent = |element: &Element| element.first_present != Some(read);
        for place in
            never_absent.extract_if(.., |place| is_absent(&elements[*place])).collect::<Vec<_>>()
        {
            elements[place].last_absent = Some(read);
        }
        if operation.is_final {
            let absent = (0..elements.len()).filter(|place| is_absent(&elements[*place]));
            final_reads.push((read, absent.collect::<Vec<_>>()));
        }
    }
    if final_reads.is_empty() {
        check.report_no_final_read();
    }
    for (read, absent) in final_reads.into_iter().rev() {
        blame_losses(check, names, &mut elements, read, &absent);
    }
    figures(check, names, &elements, demands)
}

fn elements(check: &Check<'_>, names: &Names) -> Vec<Element> {
    let elements = check.of_kind(names.request).filter_map(|(broadcast, operation)| {
        let is_acknowledged = check.summaries[broadcast].outcome == Outcome::Ok;
        Some(Element {
            message: whole(&operation.request[names.item])?,
            broadcast,
            asked_us: operation.asked_us,
            known: is_acknowledged.then_some((operation.last_us(), broadcast)),
            first_present: None,
            last_absent: None,
            is_lost: false,
        })
    });
    elements.collect()
}

/// One finding for a final read, about the first message that it lacks.
fn blame_losses(
    check: &mut Check<'_>,
    names: &Names,
    elements: &mut [Element],
    read: usize,
    absent: &[usize],
) {
    let operation = &check.history[read];
    let mut lost = Vec::new();
    for place in absent {
        let element = &mut elements[*place];
        if let Some((time, shown_by)) = element.known.filter(|it| it.0 <= operation.asked_us) {
            element.is_lost = true;
            lost.push((element.message, time, shown_by));
        }
    }
    let Some((message, time, shown_by)) = lost.first().copied() else { return };
    let witness = &check.history[shown_by];
    let verb = if witness.kind() == "read" { "reported" } else { "acknowledged" };
    let more = match lost.len() - 1 {
        0 => String::new(),
        1 => " It lacks one more.".to_owned(),
        count => format!(" It lacks {count} more."),
    };
    let text = format!(
        "At the end {} lacks the {} {message}, which {} {verb} at {}.{more}",
        operation.node,
        names.item,
        witness.node,
        check.time_scale.words(time)
    );
    check.blame(Fault::Lost, read, Some(shown_by), text);
}

fn figures(check: &mut Check<'_>, names: &Names, elements: &[Element], demands: &Demands) -> Value {
    let latency = |element: &Element| {
        let known =
            element.known.filter(|_| !element.is_lost && element.first_present.is_some())?;
        let missed = element.last_absent.map_or(0, |read| check.history[read].asked_us);
        Some((missed.saturating_sub(known.0) / 1_000, element.last_absent, element.broadcast))
    };
    let mut latencies: Vec<_> = elements.iter().filter_map(latency).collect();
    latencies.sort_unstable();
    if let (Some(allowed), Some(&(ms, Some(read), broadcast))) =
        (demands.stable_latency_ms_max, latencies.last())
        && ms > allowed
    {
        let (node, request) = (&check.history[read].node, &check.history[broadcast].request);
        let (item, message) = (names.item, &request[names.item]);
        let text = format!(
            "After {ms} ms {node} still lacks the {item} {message}; the limit is {allowed} ms."
        );
        check.blame(Fault::TooCostly, read, Some(broadcast), text);
    }
    let quantile = |(name, percent): (&str, usize)| {
        let place = (latencies.len() * percent / 100).min(latencies.len().checked_sub(1)?);
        Some((name.to_owned(), latencies[place].0.into()))
    };
    let points = [("0", 0), ("0.5", 50), ("0.95", 95), ("0.99", 99), ("1", 100)];
    let quantiles: Map<String, Value> = points.into_iter().filter_map(quantile).collect();
    let lost: Vec<u64> = elements.iter().filter(|it| it.is_lost).map(|it| it.message).collect();
    json!({
        "attempt-count": elements.len(),
        "stable-count": latencies.len(),
        "stale-count": latencies.iter().filter(|it| it.0 > 0).count(),
        "never-read-count": elements.len() - latencies.len() - lost.len(),
        "lost-count": lost.len(),
        "lost": lost[..lost.len().min(LISTED_MAX)],
        "stable-latencies": quantiles,
    })
}
