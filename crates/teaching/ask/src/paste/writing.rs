//! Writes a situation as text.

use super::keys::Key;
use super::words::{escaped, split};
use super::{ballots, logs};
use crate::state::{Acceptor, Ballots, Logs, Presence, Proposer, Server, node_id};

/// How names and values are written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Style {
    /// As they are. This is only for people to read.
    Typed,
    /// With escapes in the values.
    Plain,
    /// With escapes in the names too, and a key before each log.
    Cautious,
}

/// The plainest text from which the same logs are read.
pub(crate) fn logs_as_text(servers: &Logs) -> String {
    let plain = log_lines(servers, Style::Plain).join("\n");
    if logs::read(&plain).is_ok_and(|(read, _)| read == *servers) {
        return plain;
    }
    log_lines(servers, Style::Cautious).join("\n")
}

/// The plainest text from which the same table is read.
pub(crate) fn ballots_as_text(table: &Ballots) -> String {
    let plain = ballot_lines(table, Style::Plain).join("\n");
    if ballots::read(&plain).is_ok_and(|(read, _)| read == *table) {
        return plain;
    }
    ballot_lines(table, Style::Cautious).join("\n")
}

pub(crate) fn log_lines(logs: &Logs, style: Style) -> Vec<String> {
    let line = |(index, server): (usize, &Server)| {
        let mut words = vec![label(&server.name, &node_id(index).to_string(), style)];
        if style == Style::Cautious && !server.has_only_last_entry {
            words.push("log".to_owned());
        }
        match server.log[..] {
            [.., term] if server.has_only_last_entry => {
                words.push(format!("last term {term} last index {}", server.log.len()));
            }
            [term] if term > 9 => words.push(format!("[{term}]")),
            _ => words.extend(server.log.iter().map(u32::to_string)),
        }
        words.extend(server.term.map(|term| format!("term {term}")));
        words.extend(server.vote.map(|vote| match style {
            Style::Typed => format!("vote {}", logs.name(vote.index())),
            Style::Plain | Style::Cautious => format!("vote {vote}"),
        }));
        words.join(" ") + remark(server.presence)
    };
    logs.servers.iter().enumerate().map(line).collect()
}

pub(crate) fn ballot_lines(table: &Ballots, style: Style) -> Vec<String> {
    let mut lines = Vec::new();
    // A node has no label if another one in its role is called as it usually would be.
    let usual = |name: String| {
        let is_taken = match name.starts_with('A') {
            true => table.acceptors.iter().any(|it| it.name == name),
            false => table.proposers.iter().any(|it| it.name == name),
        };
        if is_taken { String::new() } else { name }
    };
    let word = |value: &String| if style == Style::Typed { value.clone() } else { escaped(value) };
    for (number, Acceptor { name, promised, accepted, presence }) in (1..).zip(&table.acceptors) {
        let mut words = vec![label(name, &usual(format!("A{number}")), style)];
        words.extend(promised.map(|ballot| format!("promised {ballot}")));
        words.push(match accepted {
            Some((ballot, value)) => format!("accepted {ballot} {}", word(value)),
            None => "accepted nothing".to_owned(),
        });
        lines.push(words.join(" ") + remark(*presence));
    }
    for (number, Proposer { name, tried, wants, presence }) in (1..).zip(&table.proposers) {
        let mut words = vec![label(name, &usual(format!("P{number}")), style)];
        words.extend(tried.map(|ballot| format!("tried {ballot}")));
        let wanted: Vec<String> = wants.iter().map(word).collect();
        let wanted = if wanted.is_empty() { "nothing".to_owned() } else { wanted.join(" and ") };
        lines.push(format!("{} wants {wanted}{}", words.join(" "), remark(*presence)));
    }
    if table.quorums != [0, 0] {
        lines.push(format!("quorums {} {}", table.quorums[0], table.quorums[1]));
    }
    lines
}

/// How the line of a node begins.
fn label(name: &str, usual: &str, style: Style) -> String {
    let is_plain = |(kind, rest)| {
        Key::of(kind) == Some(Key::Node) && escaped(rest) == rest && split(name) == [kind, rest]
    };
    match name {
        "" => format!("{usual}:"),
        _ if style != Style::Cautious || name.split_once(' ').is_some_and(is_plain) => {
            format!("{name}:")
        }
        _ => format!("{}:", escaped(name)),
    }
}

/// How it ends.
fn remark(presence: Presence) -> &'static str {
    match presence {
        Presence::Up => "",
        Presence::Down => " (down)",
        Presence::CutOff => " (cut off)",
    }
}
