//! The exact form in which links of format 1 have a situation.
//!
//! A link may have a server that is called `Índice`, or the value `down`. In a pasted text these
//! words mean something else, so a text of this form is read whatever its names and values are.

use super::ballots::{add_named_proposers, ballot, value, wishes};
use super::keys::Key;
use super::logs::{check_entries, current_term, entry};
use super::words::{BLANKS_OF_LINKS, unescaped};
use crate::state::{Acceptor, Ballots, Logs, Proposer, Server, node_id};
use faultline_kernel::NodeId;

/// `S1: 1 1 2 term 3 vote n2`; `None` if a line has another form.
pub(crate) fn logs(text: &str) -> Option<Logs> {
    let count = text.split('\n').count();
    let server = |(index, line)| {
        let (label, words) = labelled(line)?;
        let (words, vote) = match &words[..] {
            [words @ .., "vote", id] => {
                (words, Some(NodeId::parse(id).filter(|it| it.index() < count)?))
            }
            words => (words, None),
        };
        let (words, term) = match words {
            [words @ .., "term", term] => (words, current_term(term).ok()?),
            _ => (words, None),
        };
        check_entries(words.len()).ok()?;
        let log = match words {
            [only] if only.len() > 1 => {
                vec![entry(only.strip_prefix('[')?.strip_suffix(']')?).ok()?]
            }
            _ => words.iter().map(|word| entry(word).ok()).collect::<Option<_>>()?,
        };
        let name = name(label, &node_id(index).to_string())?;
        Some(Server { name, term, vote, log, ..Server::default() })
    };
    Some(Logs { servers: text.split('\n').enumerate().map(server).collect::<Option<_>>()? })
}

/// `A1: promised 5 accepted 3 X`, `P1: tried 5 wants X and Y` and `quorums 4 2`.
pub(crate) fn ballots(text: &str) -> Option<Ballots> {
    let mut table = Ballots::default();
    for line in text.split('\n') {
        if let Some((first, second)) =
            line.strip_prefix("quorums ").and_then(|it| it.split_once(' '))
        {
            table.quorums = [first.parse().ok()?, second.parse().ok()?];
            continue;
        }
        let (label, words) = labelled(line)?;
        let (number, words) = match &words[..] {
            ["promised", number, rest @ ..] if rest.first() == Some(&"accepted") => {
                (ballot(number).ok()?, rest)
            }
            ["tried", number, rest @ ..] if rest.first() == Some(&"wants") => {
                (ballot(number).ok()?, rest)
            }
            words => (None, words),
        };
        if let ["wants", wanted @ ..] = words {
            let name = name(label, &format!("P{}", table.proposers.len() + 1))?;
            let wants = wanted_values(wanted)?;
            table.proposers.push(Proposer { name, tried: number, wants, ..Proposer::default() });
            continue;
        }
        let accepted = match words {
            ["accepted", "nothing"] => None,
            ["accepted", number, word] => {
                let number = ballot(number).ok()?.filter(|it| it.round > 0)?;
                Some((number, value(&own_word(word)?).ok()?))
            }
            _ => return None,
        };
        let name = name(label, &format!("A{}", table.acceptors.len() + 1))?;
        table.acceptors.push(Acceptor { name, promised: number, accepted, ..Acceptor::default() });
    }
    (!table.proposers.is_empty()).then(|| {
        add_named_proposers(&mut table);
        table
    })
}

fn wanted_values(words: &[&str]) -> Option<Vec<String>> {
    if words == ["nothing"] {
        return Some(Vec::new());
    }
    let values = words.split(|word| *word == "and").map(|part| match part {
        [word] => own_word(word),
        _ => None,
    });
    wishes(values.collect::<Option<Vec<_>>>()?.into_iter()).ok()
}

fn labelled(line: &str) -> Option<(&str, Vec<&str>)> {
    let (label, rest) = line.split_once(':')?;
    Some((label, rest.split_whitespace().collect()))
}

/// The name that a label stands for; empty if it is the `usual` one.
fn name(label: &str, usual: &str) -> Option<String> {
    match label.split_once(' ') {
        _ if label.is_empty() || label == usual => Some(String::new()),
        Some((kind, rest)) if Key::in_links(kind) == Some(Key::Node) => {
            Some(format!("{kind} {}", own_word(rest)?))
        }
        _ => own_word(label),
    }
}

/// The name or value that a word stands for, if a link can have that word.
fn own_word(word: &str) -> Option<String> {
    let is_reserved = Key::in_links(word).is_some()
        || BLANKS_OF_LINKS.iter().any(|blank| word.eq_ignore_ascii_case(blank));
    (!is_reserved && word.chars().all(|it| it.is_alphanumeric() || it == '%'))
        .then(|| unescaped(word))
}
