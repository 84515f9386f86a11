//! Finds the messages in vector clocks, and gives each entry a time that keeps their order.
//!
//! An entry receives from another host if that host's count has grown since the entry before,
//! unless another such sender already knew of that count.

use super::entries::{Entries, Entry};
use super::omissions;
use faultline_foreign::STEP_US;
use faultline_foreign::recording::{
    Action, EVENTS_MAX, Event, Recording, TEXT_BYTES_MAX, shortened,
};

/// How many bytes the texts of all messages may have.
const SENT_BYTES_MAX: u64 = 64 << 20;

pub(super) fn record(mut entries: Entries<'_>, recording: &mut Recording) -> Result<(), String> {
    entries.list.sort_by_key(own_position);
    let omitted = omissions::remarks(&entries);
    let Entries { hosts, list, .. } = entries;
    for (place, entry) in list.iter().enumerate() {
        let (host, count) = own_position(entry);
        let before = previous(&list, place).map(|before| &list[before]);
        if let Some(before) = before.filter(|before| before.number == count) {
            let (name, lines) = (&hosts.list[host as usize].name, (before.line, entry.line));
            return Err(format!(
                "lines {} and {} are both event {count} of “{name}”; if the log has several runs, \
                 put a line such as “=== second run ===” between them",
                lines.0, lines.1
            ));
        }
    }
    let first_of = |host| list.partition_point(|it| (it.host as usize) < host);
    let firsts: Vec<usize> = (0..hosts.list.len()).map(first_of).collect();
    let senders: Vec<_> = (0..list.len()).map(|place| senders(&list, &firsts, place)).collect();
    let times = times(&list, &senders)?;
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
    recording.events = events(&list, &senders, &times);
    recording.first_gap_us = omissions::first_gap_us(&list, &times, hosts.list.len());
    recording.nodes = hosts.list;
    let remarks = &mut recording.remarks;
    remarks.push("Vector clocks show no message that was lost, or that brought no news.".into());
    remarks.extend(omitted);
    Ok(())
}

/// The entries and their messages in the order of time. They are made in that order: sorting
/// finished events would move far more memory.
fn events(list: &[Entry<'_>], senders: &[Vec<usize>], times: &[u64]) -> Vec<Event> {
    let logged = (0..list.len()).map(|entry| (entry, None));
    // An event has one cause, so several messages arrive one after the other.
    let sent = (0..).zip(senders).flat_map(|(receiver, senders)| {
        (1..).zip(senders).map(move |(earlier_us, sender)| (*sender, Some((receiver, earlier_us))))
    });
    let mut order: Vec<(usize, Option<(u32, u32)>)> = logged.chain(sent).collect();
    order.sort_by_key(|(entry, _)| times[*entry]);
    let event = |(entry, arrival): (usize, Option<(u32, u32)>)| {
        let (node, text) = (list[entry].host, shortened(list[entry].text, TEXT_BYTES_MAX));
        let action = match arrival {
            None => Action::Log { node, text },
            Some((receiver, earlier_us)) => {
                let (to, kind) = (list[receiver as usize].host, "message".to_owned());
                let arrives_us = Some(times[receiver as usize] - u64::from(earlier_us));
                Action::Send { node, to, kind, text, arrives_us }
            }
        };
        Event { at_us: times[entry], action }
    };
    order.into_iter().map(event).collect()
}

/// The host of an entry, and its number among that host's events.
fn own_position(entry: &Entry<'_>) -> (u32, u64) {
    (entry.host, entry.number)
}

/// The entry before this one at its host.
fn previous(list: &[Entry<'_>], place: usize) -> Option<usize> {
    place.checked_sub(1).filter(|before| list[*before].host == list[place].host)
}

/// The last entry up to a host's event with this number. `firsts` says where each host's entries
/// begin: in a log without gaps that spares the search.
fn last_up_to(list: &[Entry<'_>], firsts: &[usize], position: (u32, u64)) -> Option<usize> {
    let (host, number) = position;
    let without_gaps = usize::try_from(number - 1).ok();
    without_gaps
        .and_then(|before| before.checked_add(firsts[host as usize]))
        .filter(|place| list.get(*place).map(own_position) == Some(position))
        .or_else(|| list.partition_point(|it| own_position(it) <= position).checked_sub(1))
}

/// The entries from which this one receives. Where the log lacks the sender's entry, the last one
/// before that stands for it.
fn senders(list: &[Entry<'_>], firsts: &[usize], place: usize) -> Vec<usize> {
    let entry = &list[place];
    let known = |host| previous(list, place).map_or(0, |before| list[before].count(host));
    let sender = |&(host, count): &(u32, u64)| {
        let known = Some(known(host)).filter(|known| host != entry.host && count > *known)?;
        let last = last_up_to(list, firsts, (host, count))?;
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
