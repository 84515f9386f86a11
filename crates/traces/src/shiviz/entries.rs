//! Finds the entries of a log: each a host, its vector clock, and a text.

use super::Part;
use crate::Nodes;
use faultline_foreign::excerpt;
use faultline_foreign::recording::{Class, EVENTS_MAX};
use regex_lite::Regex;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// How many lines an entry may have that an expression finds. A search sees twice as many, so that
/// it cannot read the whole log again for each entry.
const ENTRY_LINES_MAX: usize = 16;
/// How many times the searches together may see each byte of the log.
const PASSES_MAX: usize = 4 * ENTRY_LINES_MAX;
/// How many bytes a log may have that needs an expression.
const MATCHED_BYTES_MAX: usize = 32 << 20;

/// An entry of a log.
pub(super) struct Entry<'t> {
    pub(super) host: u32,
    /// Its number among the events of its host. Searches read it, and leave the clock alone.
    pub(super) number: u64,
    /// Hosts and their counts, in the order of the hosts.
    pub(super) clock: Box<[(u32, u64)]>,
    pub(super) text: &'t str,
    pub(super) line: usize,
}

impl Entry<'_> {
    /// How many events of a host it knows of.
    pub(super) fn count(&self, host: u32) -> u64 {
        self.clock.binary_search_by_key(&host, |it| it.0).map_or(0, |at| self.clock[at].1)
    }
}

/// The entries of a run, in the order of the log.
#[derive(Default)]
pub(super) struct Entries<'t> {
    pub(super) hosts: Nodes,
    pub(super) list: Vec<Entry<'t>>,
    /// How many lines that are not empty belong to no entry.
    pub(super) skipped_lines: usize,
}

/// The host and the clock of a line such as `a {"a":1}`, which may begin with a time.
pub(super) fn clock_line(line: &str) -> Option<(&str, &str)> {
    let (before, clock) = line.trim_end().split_at_checked(line.find(" {")?)?;
    let (time, host) = before.trim().rsplit_once(' ').unwrap_or(("", before.trim()));
    let is_time = time.bytes().all(|byte| byte.is_ascii_digit());
    let names_host = || clock.split('"').skip(1).step_by(2).any(|name| name == host);
    (is_time && clock.ends_with('}') && names_host()).then_some((host, clock))
}

impl<'t> Entries<'t> {
    /// Entries of two lines. Unless it is known whether the text comes first, the first line tells.
    pub(super) fn in_lines(run: Part<'t>, is_text_first: Option<bool>) -> Result<Self, String> {
        let begins_with_clock = run.text.trim_start().lines().next().and_then(clock_line).is_some();
        let is_text_first = is_text_first.unwrap_or(!begins_with_clock);
        let (mut entries, mut before) = (Self::default(), "");
        let mut lines = (run.line..).zip(run.text.lines()).peekable();
        while let Some((number, line)) = lines.next() {
            let Some((host, clock)) = clock_line(line) else {
                entries.skipped_lines += usize::from(!before.trim().is_empty());
                before = line;
                continue;
            };
            let text = match is_text_first {
                true => std::mem::take(&mut before),
                false => lines.next_if(|it| clock_line(it.1).is_none()).map_or("", |it| it.1),
            };
            entries.push(host, clock, text, number)?;
        }
        entries.skipped_lines += usize::from(!before.trim().is_empty());
        Ok(entries)
    }

    /// The entries that an expression finds.
    pub(super) fn matched(run: Part<'t>, expression: &Regex) -> Result<Self, String> {
        let Part { text, mut line, .. } = run;
        if text.len() > MATCHED_BYTES_MAX {
            let what = "a log with an expression of its own";
            return Err(format!("{what} has at most {MATCHED_BYTES_MAX} bytes"));
        }
        let (mut entries, mut at, mut seen) = (Self::default(), 0, 0);
        while at < text.len() {
            let middle = after_lines(text, at);
            let end = after_lines(text, middle);
            seen += end - at;
            if seen > PASSES_MAX * text.len() {
                return Err(format!("line {line}: each entry must begin in a line of its own"));
            }
            let found = expression.captures_at(&text[..end], at);
            let span = found.as_ref().and_then(|groups| Some(groups.get(0)?.range()));
            let span = span.filter(|span| span.start < middle && !span.is_empty());
            let skipped = &text[at..span.as_ref().map_or(middle, |span| span.start)];
            let whole_lines = skipped.split_inclusive('\n').filter(|it| it.ends_with('\n'));
            entries.skipped_lines += whole_lines.filter(|it| !it.trim().is_empty()).count();
            if let (Some(groups), Some(_)) = (&found, &span) {
                let group = |name| groups.name(name).map_or("", |it| it.as_str());
                let number = line + skipped.matches('\n').count();
                entries.push(group("host"), group("clock"), group("event"), number)?;
            }
            let next = span.map_or(middle, |span| span.end);
            line += text[at..next].matches('\n').count();
            at = next;
        }
        Ok(entries)
    }

    fn push(&mut self, host: &str, clock: &str, text: &'t str, line: usize) -> Result<(), String> {
        let in_line = |what: String| format!("line {line}: {what}");
        if self.list.len() == EVENTS_MAX {
            return Err(in_line(format!("a log has at most {EVENTS_MAX} entries")));
        }
        // TLA+ writes the clock inside a string.
        let is_quoted = clock.trim_start().starts_with(r#"{\""#);
        let json = if is_quoted { Cow::from(clock.replace(r#"\""#, "\"")) } else { clock.into() };
        let counts: BTreeMap<String, u64> = serde_json::from_str(&json).map_err(|_| {
            in_line(format!("{} is no vector clock such as {{\"a\":1}}", excerpt(clock.trim())))
        })?;
        let Some(number) = counts.get(host).copied().filter(|count| *count > 0) else {
            return Err(in_line(format!("the clock has no count for “{}”", excerpt(host))));
        };
        let mut place = |name: &str| self.hosts.place(name, Class::Server).map_err(in_line);
        let host = place(host)?;
        let counted = counts.iter().filter(|(_, count)| **count > 0);
        let clock = counted.map(|(name, count)| Ok((place(name)?, *count)));
        let mut clock = clock.collect::<Result<Box<[_]>, String>>()?;
        clock.sort_unstable();
        self.list.push(Entry { host, number, clock, text: text.trim(), line });
        Ok(())
    }
}

/// Where the text goes on after [`ENTRY_LINES_MAX`] lines from a place.
fn after_lines(text: &str, from: usize) -> usize {
    let end = text[from..].match_indices('\n').nth(ENTRY_LINES_MAX - 1);
    end.map_or(text.len(), |(at, _)| from + at + 1)
}
