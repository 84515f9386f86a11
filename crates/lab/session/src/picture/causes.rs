//! The messages that a panel of a strip must show: those that have caused the decisions of its
//! step.

use super::run_reader::RunReader;
use faultline_kernel::{ExchangeRole, Importance};
use faultline_picture::{Sending, Source};
use faultline_sim::{EventKind, MarkLevel, Record};

/// How many of the last events of a step are read.
const EVENTS_MAX: u32 = 2_000;

/// What is known of a message that has to be shown. An earlier reason is the stronger one.
#[derive(Clone, Copy)]
enum Reason {
    ArrivedLate,
    Elected,
    Decided,
    Disturbed,
    Changed,
    SentByLine,
}

/// The messages behind the decisions from the event `first` on, the most telling first. Without a
/// decision, it is the message behind the last change that a node has noted.
pub(super) fn of_decisions(reader: &RunReader<'_>, first: u32) -> Vec<Sending> {
    let begin = first.max(reader.scene.moment.events.saturating_sub(EVENTS_MAX));
    let (log, events) = (reader.log(), Vec::from_iter(reader.events_from(begin)));
    let (mut found, mut has_change) = (Vec::new(), false);
    for (index, &(event, record)) in events.iter().enumerate().rev() {
        let cause = |record: &Record| log.get(record.caused_by()?);
        let (reason, sendings) = match record.kind() {
            EventKind::Deliver if record.cause < first => {
                let late = reader.sending(record.cause).filter(|it| !it.kind.routine);
                (Reason::ArrivedLate, Vec::from_iter(late))
            }
            EventKind::Send => {
                let timer = cause(record).filter(|it| it.kind() == EventKind::Timer);
                let is_fired =
                    timer.and_then(cause).is_some_and(|it| it.kind() == EventKind::Input);
                let sent = reader.sending(event).filter(|it| is_fired && it.kind.routine);
                (Reason::SentByLine, Vec::from_iter(sent))
            }
            _ => match reason_of(reader, record) {
                Some(Reason::Changed) if has_change => continue,
                Some(reason) => (reason, counted(reader, event, &events[..index], reason)),
                None => continue,
            },
        };
        has_change |= matches!(reason, Reason::Changed) && !sendings.is_empty();
        found.extend(sendings.into_iter().map(|sending| (reason, sending)));
    }
    found.sort_by_key(|(reason, _)| *reason as u64);
    found.into_iter().map(|(_, sending)| sending).collect()
}

fn reason_of(reader: &RunReader<'_>, record: &Record) -> Option<Reason> {
    let is_change = match record.kind() {
        EventKind::Note => {
            reader.about().notes[usize::from(record.subkind())].importance > Importance::Detail
        }
        kind => kind == EventKind::Answer,
    };
    match reader.play.decision_notes.mark(record) {
        Some(MarkLevel::Leadership) => Some(Reason::Elected),
        Some(MarkLevel::Decision) => Some(Reason::Decided),
        Some(MarkLevel::Disturbance) => Some(Reason::Disturbed),
        _ => is_change.then_some(Reason::Changed),
    }
}

/// The message whose arrival has caused an event. A reply that decides comes with the `earlier`
/// ones that its receiver has counted since it last sent a request.
fn counted(
    reader: &RunReader<'_>,
    event: u32,
    earlier: &[(u32, &Record)],
    reason: Reason,
) -> Vec<Sending> {
    let Some(last) = reader.arrival_behind(event) else { return Vec::new() };
    let is_reply = last.kind.exchange_role != ExchangeRole::Request;
    if !is_reply || !matches!(reason, Reason::Elected | Reason::Decided) {
        return vec![last];
    }
    let own = earlier.iter().rev().filter(|(_, record)| record.node == last.way.1.0);
    let is_request = |it: Sending| it.kind.exchange_role == ExchangeRole::Request;
    let since_request =
        own.take_while(|(event, _)| !reader.sending(*event).is_some_and(is_request));
    let arrivals = since_request.filter(|(_, record)| record.kind() == EventKind::Deliver);
    let replies = arrivals.filter_map(|(_, record)| reader.sending(record.cause));
    let others = replies.filter(|it| it.kind.id == last.kind.id && it.event != last.event);
    std::iter::once(last).chain(others).collect()
}
