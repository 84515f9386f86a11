//! Splits a log into its runs.
//!
//! A heading usually begins a run. But when GoVector appends to its files, each host writes a
//! heading of its own whenever it starts, and the files of the hosts are then put one after the
//! other. Such sections are joined into runs again.

use super::Part;
use super::entries::clock_line;
use regex_lite::Regex;
use std::collections::BTreeMap;

/// The runs of a log, each with its sections; at least one run, with at least one section.
pub(super) fn split<'t>(log: Part<'t>, delimiter: Option<&Regex>) -> Vec<Vec<Part<'t>>> {
    let sections = sections(log, delimiter);
    let joined = by_host(&sections).and_then(|hosts| join(&hosts));
    joined.unwrap_or_else(|| sections.into_iter().map(|section| vec![section]).collect())
}

/// The parts between delimiters that have a brace, as a clock does; at least one part.
fn sections<'t>(log: Part<'t>, delimiter: Option<&Regex>) -> Vec<Part<'t>> {
    let is_delimiter = |line: &str| match delimiter {
        Some(delimiter) => delimiter.is_match(line),
        None => line.trim_start().starts_with("=== ") && line.ends_with(" ==="),
    };
    let (mut parts, mut open, mut start, mut at) = (Vec::new(), log, 0, 0);
    for (number, line) in (log.line..).zip(log.text.split_inclusive('\n')) {
        if is_delimiter(line.trim_end()) {
            parts.push(Part { text: &log.text[start..at], ..open });
            open = Part { line: number + 1, heading: line.trim(), ..log };
            start = at + line.len();
        }
        at += line.len();
    }
    parts.push(Part { text: &log.text[start..], ..open });
    parts.retain(|part| part.text.contains('{'));
    if parts.is_empty() { vec![log] } else { parts }
}

/// The sections of each host, if there are several sections and each is that of one host.
fn by_host<'t>(sections: &[Part<'t>]) -> Option<BTreeMap<&'t str, Vec<Part<'t>>>> {
    let mut hosts = BTreeMap::<_, Vec<_>>::new();
    for section in (sections.len() > 1).then_some(sections)? {
        let mut entries = section.text.lines().filter_map(clock_line);
        let (owner, _) = entries.next()?;
        // Hosts that share a file write below each other's headings, but each starts below its own.
        if entries.any(|(host, clock)| host != owner && count(clock, host) == Some(1)) {
            return None;
        }
        hosts.entry(owner).or_default().push(*section);
    }
    Some(hosts)
}

fn count(clock: &str, host: &str) -> Option<u64> {
    serde_json::from_str::<BTreeMap<String, u64>>(clock).ok()?.get(host).copied()
}

/// Puts the sections of the hosts into runs, if GoVector has written their headings or if their
/// clocks show that they belong together.
fn join<'t>(hosts: &BTreeMap<&'t str, Vec<Part<'t>>>) -> Option<Vec<Vec<Part<'t>>>> {
    let knows_another = |(owner, sections): (&&str, &Vec<Part<'_>>)| {
        let clocks = sections.iter().flat_map(|it| it.text.lines()).filter_map(clock_line);
        let mut names = clocks.flat_map(|(_, clock)| clock.split('"').skip(1).step_by(2));
        names.any(|name| name != *owner && hosts.contains_key(name))
    };
    let is_of_govector = hosts.values().flatten().all(|it| start_seconds(it).is_some());
    if !is_of_govector && !hosts.iter().any(knows_another) {
        return None;
    }
    // There are as many runs as the host has that was started most often.
    let most = hosts.values().max_by_key(|sections| sections.len())?;
    let starts: Vec<i64> = most.iter().map(|it| start_seconds(it).unwrap_or(0)).collect();
    let mut runs = vec![Vec::new(); most.len()];
    for sections in hosts.values() {
        let mut run = 0;
        for (place, section) in sections.iter().enumerate() {
            // It goes to the run that is nearest in time, and leaves runs for its later sections.
            let (last, start) = (most.len() - (sections.len() - place), start_seconds(section));
            let distance = |run: usize| start.map(|start| starts[run].abs_diff(start));
            while run < last && distance(run + 1) < distance(run) {
                run += 1;
            }
            runs[run].push(*section);
            run += 1;
        }
    }
    runs.iter_mut().for_each(|run| run.sort_by_key(|section| section.line));
    Some(runs)
}

/// When a host was started, if its heading is GoVector's:
/// `=== Execution #Mon Jan  1 10:00:00 UTC 2024  ===`.
fn start_seconds(section: &Part<'_>) -> Option<i64> {
    const MONTHS: [&str; 12] =
        ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let words: Vec<&str> =
        section.heading.split_once("Execution #")?.1.split_whitespace().collect();
    let [_, month, day, time, _, year, ..] = words[..] else { return None };
    let month = MONTHS.iter().position(|name| *name == month)? + 1;
    let date =
        humantime::parse_rfc3339_weak(&format!("{year}-{month:02}-{day:0>2} {time}")).ok()?;
    date.duration_since(std::time::UNIX_EPOCH).ok()?.as_secs().try_into().ok()
}
