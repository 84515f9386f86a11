//! Finds the entries of a log: each a host, its vector clock, and a text.

use super::Part;
use super::expression::for_each_match;
use crate::Nodes;
use crate::text::LeftOut;
use faultline_foreign::excerpt;
use faultline_foreign::recording::{Class, EVENTS_MAX};
use regex_lite::Regex;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The text of the first entry that GoVector writes for a host.
const GOVECTOR_FIRST_TEXT: &str = "Initialization Complete";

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
    /// The lines that are not empty and belong to no entry.
    pub(super) skipped_lines: LeftOut,
    /// The first of those that has a host and a clock which lacks that host, and its host.
    pub(super) first_without_own_count: Option<(usize, &'t str)>,
}

/// The host and the clock of a line such as `a {"a":1}`, which may begin with a time.
pub(super) fn clock_line(line: &str) -> Option<(&str, &str)> {
    let (before, clock) = before_clock(line)?;
    let is_named = |host: &&str| clock.split('"').skip(1).step_by(2).any(|name| name == *host);
    [without_time(before), before].into_iter().find(is_named).map(|host| (host, clock))
}

/// What stands before the braces with which a line ends, and the braces.
fn before_clock(line: &str) -> Option<(&str, &str)> {
    let (before, clock) = line.trim_end().split_at(line.find(" {").or_else(|| line.find("\t{"))?);
    clock.ends_with('}').then_some((before.trim(), clock))
}

fn without_time(text: &str) -> &str {
    match text.split_once([' ', '\t']) {
        Some((time, rest)) if is_time(time) => rest.trim_start(),
        _ => text,
    }
}

fn is_time(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

/// What is wrong with a clock that lacks its own host.
pub(super) fn no_own_count(host: &str) -> String {
    let host = excerpt(host);
    format!(
        "the clock of the host “{host}” has no count for “{host}”; a host counts its own events \
         from 1, under the name that is written before its clock"
    )
}

/// Whether each text stands before its clock. Both forms alternate between the two, so only the
/// ends of a log tell them apart, and a title may stand above it.
fn has_text_first(log: &str) -> bool {
    let lines = || log.lines().map(str::trim);
    let is_clock = |line: &str| clock_line(line).is_some();
    let is_title =
        |line: &str| ["#", "//", "==", "--", "$ ", "```"].iter().any(|it| line.starts_with(it));
    let above = lines().take_while(|line| !is_clock(line)).last().unwrap_or_default();
    let below = lines().skip_while(|line| !is_clock(line)).nth(1).unwrap_or_default();
    let ends_with_clock = lines().rfind(|line| !line.is_empty()).is_some_and(is_clock);
    let begins_with_clock = lines().find(|line| !line.is_empty()).is_some_and(is_clock);
    let has_title = above.is_empty() || is_title(above) || below == GOVECTOR_FIRST_TEXT;
    !begins_with_clock && (ends_with_clock || !has_title)
}

impl<'t> Entries<'t> {
    /// Adds entries of two lines.
    pub(super) fn add_lines(
        &mut self,
        part: Part<'t>,
        is_text_first: Option<bool>,
    ) -> Result<(), String> {
        let is_text_first = is_text_first.unwrap_or_else(|| has_text_first(part.text));
        let mut before = None;
        let mut lines = (part.line..).zip(part.text.lines()).peekable();
        while let Some((number, line)) = lines.next() {
            let Some((host, clock)) = clock_line(line) else {
                self.skip(before.replace((number, line)));
                continue;
            };
            let text = match is_text_first {
                true => before.take(),
                false => lines.next_if(|it| clock_line(it.1).is_none()),
            };
            self.push(host, clock, text.map_or("", |it| it.1), number)?;
        }
        // Above a heading GoVector writes a time without a host.
        self.skip(before.filter(|(_, line)| !is_time(line.trim())));
        Ok(())
    }

    /// Notes a line that belongs to no entry.
    fn skip(&mut self, line: Option<(usize, &'t str)>) {
        let Some((number, line)) = line.filter(|(_, line)| !line.trim().is_empty()) else { return };
        self.skipped_lines.add(number);
        if let Some((before, clock)) = before_clock(line)
            && let host = without_time(before)
            && !host.is_empty()
            && !host.contains(' ')
            && serde_json::from_str::<BTreeMap<String, u64>>(clock).is_ok()
        {
            self.first_without_own_count.get_or_insert((number, host));
        }
    }

    /// Adds the entries that an expression finds.
    pub(super) fn add_matched(&mut self, part: Part<'t>, expression: &Regex) -> Result<(), String> {
        let mut skipped_lines = self.skipped_lines;
        for_each_match(part, expression, &mut skipped_lines, |groups, line| {
            let group = |name| groups.name(name).map_or("", |it| it.as_str());
            self.push(group("host"), group("clock"), group("event"), line)
        })?;
        self.skipped_lines = skipped_lines;
        Ok(())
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
            in_line(format!("{} is not a vector clock such as {{\"a\":1}}", excerpt(clock.trim())))
        })?;
        let Some(number) = counts.get(host).copied().filter(|count| *count > 0) else {
            return Err(in_line(no_own_count(host)));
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
