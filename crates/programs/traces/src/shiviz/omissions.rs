//! Says what a log lacks, with the host and the line that show it.

use super::entries::{Entries, Entry, no_own_count};
use faultline_foreign::excerpt;

/// For how many hosts a remark says what their logs lack.
const HOSTS_NAMED_MAX: usize = 8;

/// The remarks about entries that are sorted by their hosts and numbers.
pub(super) fn remarks(entries: &Entries<'_>) -> Vec<String> {
    let Entries { hosts, list, skipped_lines, first_without_own_count } = entries;
    let mut last_numbers = vec![0; hosts.list.len()];
    let mut gaps = vec![None; hosts.list.len()];
    for Entry { host, number, line, .. } in list {
        let last = std::mem::replace(&mut last_numbers[*host as usize], *number);
        if number - 1 > last {
            gaps[*host as usize].get_or_insert((last + 1, *line));
        }
    }
    // For each host, the first line that knows of an event after its last entry.
    let mut knowing_lines = vec![None::<usize>; hosts.list.len()];
    for Entry { clock, line, .. } in list {
        for (host, _) in clock.iter().filter(|(host, count)| *count > last_numbers[*host as usize])
        {
            let first = knowing_lines[*host as usize].get_or_insert(*line);
            *first = (*first).min(*line);
        }
    }
    let about = |host: usize| {
        let name = excerpt(&hosts.list[host].name);
        Some(match (knowing_lines[host], last_numbers[host], gaps[host]) {
            (Some(line), 0, _) => format!(
                "The clock in line {line} has heard from the host “{name}”, but the file has no \
                 entry of that host, so its messages are not drawn. Add its log to the file."
            ),
            (Some(line), last, _) => format!(
                "The log of the host “{name}” ends with its event {last}, but the clock in line \
                 {line} has heard of a later one, so messages of that host may be missing."
            ),
            (None, _, gap) => {
                let (number, line) = gap?;
                format!(
                    "The log of the host “{name}” has gaps: its event {number} is missing before \
                     line {line}. What it sent in a gap is drawn from the entry before."
                )
            }
        })
    };
    let mut remarks: Vec<String> = (0..hosts.list.len()).filter_map(about).collect();
    if remarks.len() > HOSTS_NAMED_MAX + 1 {
        let more = remarks.split_off(HOSTS_NAMED_MAX).len();
        remarks.push(format!("Entries of {more} more hosts are missing too."));
    }
    remarks.extend(skipped_lines.remark("there is no entry with a host and its clock"));
    remarks.extend(
        first_without_own_count
            .map(|(line, host)| format!("In line {line}, {}.", no_own_count(host))),
    );
    remarks
}

/// The earliest of the times of those entries whose clocks count an event that the log lacks. The
/// entries are sorted by their hosts and numbers.
pub(super) fn first_gap_us(list: &[Entry<'_>], times: &[u64], host_count: usize) -> Option<u64> {
    // For each host, up to which number its log is complete.
    let mut complete = vec![0; host_count];
    for Entry { host, number, .. } in list {
        if number - 1 == complete[*host as usize] {
            complete[*host as usize] = *number;
        }
    }
    let follows_gap = |entry: &Entry<'_>| {
        entry.clock.iter().any(|(host, count)| *count > complete[*host as usize])
    };
    list.iter().zip(times).filter(|(entry, _)| follows_gap(entry)).map(|(_, time)| *time).min()
}
