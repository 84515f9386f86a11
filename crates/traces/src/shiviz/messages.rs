//! Finds the messages in vector clocks, and gives each entry a time that keeps their order.
//!
//! An entry receives from another host if that host's count has grown since the entry before,
//! unless another such sender already knew of that count.

use super::entries::{Entries, Entry};
use faultline_foreign::recording::{
    Action, EVENTS_MAX, Event, Recording, TEXT_BYTES_MAX, shortened,
};

/// The time from an entry to the next one that follows from it.
const STEP_US: u64 = 10_000;
/// How many bytes the texts of all messages may have.
const SENT_BYTES_MAX: u64 = 64 << 20;

pub(super) fn record(entries: Entries<'_>, recording: &mut Recording) -> Result<(), String> {
    let Entries { hosts, mut list, skipped_lines } = entries;
    list.sort_by_key(own_position);
    let mut missing = 0;
    for (place, entry) in list.iter().enumerate() {
        let (host, count) = own_position(entry);
        let before = previous(&list, place).map(|before| &list[before]);
        if let Some(before) = before.filter(|before| before.count(host) == count) {
            let (name, lines) = (&hosts.list[host as usize].name, (before.line, entry.line));
            return Err(format!(
                "lines {} and {} are both event {count} of “{name}”; has the log several runs?",
                lines.0, lines.1
            ));
        }
        missing += usize::from(before.map_or(0, |before| before.count(host)) + 1 < count);
    }
    let senders: Vec<Vec<usize>> = (0..list.len()).map(|place| senders(&list, place)).collect();
    let times = times(&list, &senders)?;
    let text = |entry: &Entry<'_>| shortened(entry.text, TEXT_BYTES_MAX);
    for (entry, at_us) in list.iter().zip(times.iter().copied()) {
        let action = Action::Log { node: entry.host, text: text(entry) };
        recording.events.push(Event { at_us, action });
    }
    // Each receiver gets a copy of its sender's text.
    let sent = || senders.iter().flatten().map(|it| list[*it].text.len().min(TEXT_BYTES_MAX));
    if list.len() + sent().count() > EVENTS_MAX
        || sent().map(|it| it as u64).sum::<u64>() > SENT_BYTES_MAX
    {
        return Err(format!(
            "with its messages the log has more than {EVENTS_MAX} events, or they have more than \
             {SENT_BYTES_MAX} bytes"
        ));
    }
    for (receiver, senders) in senders.iter().enumerate() {
        // An event has one cause, so several messages arrive one after the other.
        for (earlier_us, sender) in (1..).zip(senders) {
            let (node, to) = (list[*sender].host, list[receiver].host);
            let (kind, text) = ("message".to_owned(), text(&list[*sender]));
            let arrives_us = Some(times[receiver] - earlier_us);
            let action = Action::Send { node, to, kind, text, arrives_us };
            recording.events.push(Event { at_us: times[*sender], action });
        }
    }
    recording.events.sort_by_key(|event| event.at_us);
    recording.nodes = hosts.list;
    let remarks = &mut recording.remarks;
    remarks.push("Vector clocks show no message that was lost, or that brought no news.".into());
    remarks.extend((missing > 0).then(|| format!("Gaps in the counts of the hosts: {missing}.")));
    remarks.extend((skipped_lines > 0).then(|| format!("Lines of no entry: {skipped_lines}.")));
    Ok(())
}

/// The host of an entry, and its number among that host's events.
fn own_position(entry: &Entry<'_>) -> (u32, u64) {
    (entry.host, entry.count(entry.host))
}

/// The entry before this one at its host.
fn previous(list: &[Entry<'_>], place: usize) -> Option<usize> {
    place.checked_sub(1).filter(|before| list[*before].host == list[place].host)
}

/// The entries from which this one receives. Where the log lacks the sender's entry, the last one
/// before that stands for it.
fn senders(list: &[Entry<'_>], place: usize) -> Vec<usize> {
    let entry = &list[place];
    let known = |host| previous(list, place).map_or(0, |before| list[before].count(host));
    let sender = |&(host, count): &(u32, u64)| {
        let known = Some(known(host)).filter(|known| host != entry.host && count > *known)?;
        let last = list.partition_point(|it| own_position(it) <= (host, count)).checked_sub(1)?;
        (own_position(&list[last]) > (host, known)).then_some(last)
    };
    let all: Vec<usize> = entry.clock.iter().filter_map(sender).collect();
    let is_direct = |sender: &usize| {
        let (host, count) = own_position(&list[*sender]);
        !all.iter().any(|other| other != sender && list[*other].count(host) >= count)
    };
    all.iter().copied().filter(is_direct).collect()
}

/// For each entry, a step after the latest of those that it follows from.
fn times(list: &[Entry<'_>], senders: &[Vec<usize>]) -> Result<Vec<u64>, String> {
    const OPEN: u64 = u64::MAX;
    let mut times = vec![0; list.len()];
    let mut path = Vec::new();
    for start in 0..list.len() {
        path.extend((times[start] == 0).then_some(start));
        while let Some(place) = path.last().copied() {
            times[place] = OPEN;
            let causes = || senders[place].iter().copied().chain(previous(list, place));
            match causes().find(|cause| matches!(times[*cause], 0 | OPEN)) {
                Some(cause) if times[cause] == OPEN => {
                    let lines = (list[place].line, list[cause].line);
                    return Err(format!(
                        "by their clocks, lines {} and {} each come before the other",
                        lines.0, lines.1
                    ));
                }
                Some(cause) => path.push(cause),
                None => {
                    times[place] = causes().map(|cause| times[cause]).max().unwrap_or(0) + STEP_US;
                    path.pop();
                }
            }
        }
    }
    Ok(times)
}
