//! Broadcast: a message that a node has acknowledged, or that a read has shown, is in every final
//! read. Its stable latency is the time from then to the last read that lacks it.

use super::{Check, Demands, seconds, whole};
use crate::message::excerpt;
use crate::operation::Outcome;
use crate::verdict::Fault;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

/// How many lost messages the figures list.
const LISTED_MAX: usize = 100;

/// What is known of one message.
struct Element {
    message: u64,
    /// The operation that broadcast it.
    broadcast: usize,
    /// When a client first learned that a node has it, and in which operation.
    known: Option<(u64, usize)>,
    /// The last read that has it.
    last_present: Option<usize>,
    /// The last read that lacks it.
    last_absent: Option<usize>,
    is_lost: bool,
}

pub(super) fn check(check: &mut Check<'_>, demands: &Demands) -> Value {
    let mut elements = elements(check);
    let places: BTreeMap<u64, usize> = elements.iter().map(|it| it.message).zip(0..).collect();
    let mut final_reads = Vec::new();
    for (read, operation, messages) in check.results("read", "messages") {
        let Some(messages) = messages.as_array() else { continue };
        let mut invented = None;
        for message in messages {
            let element = whole(message).and_then(|it| Some(&mut elements[*places.get(&it)?]));
            match element {
                Some(it) if check.history[it.broadcast].asked_us <= operation.last_us() => {
                    let now = (operation.last_us(), read);
                    it.known = Some(it.known.map_or(now, |known| known.min(now)));
                    it.last_present = Some(read);
                }
                _ => invented = invented.or(Some(message)),
            }
        }
        if let Some(message) = invented {
            let (node, message) = (&operation.node, excerpt(&message.to_string()));
            let text = format!("{node} reports the message {message}, which no client has sent.");
            check.blame(Fault::Invented, read, None, text);
        }
        let mut absent = Vec::new();
        for (place, element) in elements.iter_mut().enumerate() {
            if element.last_present != Some(read) {
                element.last_absent = Some(read);
                absent.extend(operation.is_final.then_some(place));
            }
        }
        final_reads.extend(operation.is_final.then_some((read, absent)));
    }
    if final_reads.is_empty() {
        check.report_no_final_read();
    }
    for (read, absent) in final_reads {
        blame_losses(check, &mut elements, read, &absent);
    }
    figures(check, &elements, demands)
}

fn elements(check: &Check<'_>) -> Vec<Element> {
    let elements = check.of_kind("broadcast").filter_map(|(broadcast, operation)| {
        let is_acknowledged = operation.outcome() == Outcome::Ok;
        Some(Element {
            message: whole(&operation.request["message"])?,
            broadcast,
            known: is_acknowledged.then_some((operation.last_us(), broadcast)),
            last_present: None,
            last_absent: None,
            is_lost: false,
        })
    });
    elements.collect()
}

/// One finding for a final read, about the first message that it lacks.
fn blame_losses(check: &mut Check<'_>, elements: &mut [Element], read: usize, absent: &[usize]) {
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
        "At the end {} lacks the message {message}, which {} {verb} at {}.{more}",
        operation.node,
        witness.node,
        seconds(time)
    );
    check.blame(Fault::Lost, read, Some(shown_by), text);
}

fn figures(check: &mut Check<'_>, elements: &[Element], demands: &Demands) -> Value {
    let latency = |element: &Element| {
        let known = element.known.filter(|_| !element.is_lost && element.last_present.is_some())?;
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
        let message = &request["message"];
        let text = format!(
            "After {ms} ms {node} still lacks the message {message}; {allowed} are allowed."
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
