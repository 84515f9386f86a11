//! Raft's logs, terms and votes as text.

use super::keys::Key;
use super::rows::{self, Row, is_out_of_series, series};
use super::tuples::Tuples;
use super::words::{TUPLE, is_blank, split, starts_with_digit};
use super::{about, note_on_unused, prepared};
use crate::state::{ENTRIES_MAX, Logs, NODES_MAX, Presence, Server, TERM_MAX, node_id};
use crate::texts::{list, text};
use faultline_kernel::NodeId;
use faultline_scenario::{Error, is_same_name, quoted};

/// A first line that counts up this far is more likely to be the indexes than a log.
const LIKELY_INDEXES: usize = 4;

/// The logs, and notes on what was assumed or left out.
pub(crate) fn read(text: &str) -> Result<(Logs, Vec<String>), Error> {
    let (tuples, simplified) = Tuples::take_from(&prepared(text)?);
    let restore = |error: Error| Error::new(tuples.restored(&error.to_string()));
    let (mut rows, unused) = rows::read(&simplified).map_err(restore)?;
    if let [row] = &rows[..]
        && is_list_of_logs(row)
    {
        let (words, mut row) = (row.words.clone(), row.clone());
        check_servers(words.len())?;
        rows.clear();
        for word in words {
            row.words = vec![word];
            rows.push(row.clone());
        }
    }
    check_servers(rows.len())?;
    tuples.put_into(&mut rows).map_err(restore)?;
    let logs = servers(&rows).map_err(restore)?;
    if !text.contains(char::is_numeric) && !simplified.contains([':', '-', '[']) {
        return Err(Error::new(text!("ask-read-empty")));
    }
    let commands: Vec<Vec<String>> = rows.iter().map(commands).collect();
    check_commands(&logs, &commands)?;
    let mut notes = notes(&rows, &logs);
    notes.extend(note_on_unused(unused.iter().map(|it| tuples.restored(it)).collect()));
    Ok((logs, notes))
}

fn servers(rows: &[Row]) -> Result<Logs, Error> {
    // `112` is three entries only if no log in the text has separators, or a term such as 10.
    let is_one_word = |words: Vec<&str>| words.len() <= 1 && !words.concat().contains('0');
    let is_compact =
        rows.iter().all(|row| is_one_word(entries(row)) && !row.text.contains(['[', TUPLE]));
    let names: Vec<&str> = rows.iter().map(|row| row.name.as_str()).collect();
    let server = |index: usize, row: &Row| {
        if !row.all(&[Some(Key::Index)]).is_empty() {
            return Err(Error::new(text!("ask-read-last-entry")));
        }
        row.allow(&[Key::Term, Key::Vote, Key::Log, Key::LastTerm, Key::LastIndex, Key::Commit])?;
        if row.text.contains(TUPLE) && row.name.contains(TUPLE) {
            return Err(about("ask-read-unexpected", &row.name));
        }
        if may_list_terms(row) {
            return Err(Error::new(text!("ask-read-term-or-log")));
        }
        let made_up = log_from_last_entry(row)?;
        let has_only_last_entry = made_up.as_ref().is_some_and(|log| log.len() > 1);
        let log = made_up.map_or_else(|| log(row, is_compact), Ok)?;
        if may_be_no_server(index, rows, &log) {
            return Err(about("ask-read-server-or-heading", row.text.trim()));
        }
        Ok(Server {
            name: row.own_name(&node_id(index).to_string()),
            term: current_term(row.one(Key::Term)?)?,
            vote: vote(&row.all(&[Some(Key::Vote)]).join(" "), &names)?,
            log,
            has_only_last_entry,
            presence: row.presence,
        })
    };
    let servers = rows.iter().enumerate();
    let servers = servers.map(|(index, row)| server(index, row).map_err(|it| row.locate(&it)));
    Ok(Logs { servers: servers.collect::<Result<_, _>>()? })
}

/// Whether the word `term` may stand before the terms of all entries, as in `S1: term 1 1 2`.
fn may_list_terms(row: &Row) -> bool {
    let [(Some(Key::Term), first), (None, second), ..] = &row.words[..] else { return false };
    let rest = row.text.split_once(':').map_or("", |(_, rest)| rest);
    let is_in_rest = split(rest).first().is_some_and(|word| Key::of(word) == Some(Key::Term));
    let is_set_apart = rest.contains([')', '|', ';']);
    row.name.is_empty() || is_in_rest && !is_set_apart && entry(first).ok() <= entry(second).ok()
}

/// Whether a row may be a line of indexes, a title or a setting, in words that are not known.
fn may_be_no_server(index: usize, rows: &[Row], log: &[u32]) -> bool {
    let row = &rows[index];
    let counts_up = log.windows(2).all(|pair| pair[0] + 1 == pair[1]);
    if row.name.is_empty() {
        // Such as `term: 4` or `log: 1 2 3` above the servers.
        let has_names = rows.iter().any(|row| !row.name.is_empty());
        return has_names && counts_up && !row.text.starts_with(':');
    }
    let is_above_all = index == 0 && rows.len() > 1 && log.len() >= LIKELY_INDEXES;
    // A title such as `Part 2:` has a number too.
    let is_title = index == 0 && log.len() <= 1 && NodeId::parse(&row.name).is_none();
    counts_up
        && row.is_bare()
        && (is_title || !row.name.ends_with(|it: char| it.is_ascii_digit()))
        && (is_out_of_series(row, rows) || is_above_all && series(&row.name).is_none())
}

/// A log with the last term and the last index that a row gives, if it does.
fn log_from_last_entry(row: &Row) -> Result<Option<Vec<u32>>, Error> {
    let (term, index) = (row.one(Key::LastTerm)?, row.one(Key::LastIndex)?);
    if term.is_empty() && index.is_empty() {
        return Ok(None);
    }
    let length = index.parse().ok().filter(|_| !term.is_empty() && entries(row).is_empty());
    let length = length.ok_or_else(|| Error::new(text!("ask-read-last-entry")))?;
    check_entries(length)?;
    Ok(Some(if length == 0 { Vec::new() } else { vec![entry(term)?; length] }))
}

/// What a reader must know about how these rows were read.
fn notes(rows: &[Row], logs: &Logs) -> Vec<String> {
    let note = |id: &str, is_meant: &dyn Fn(&Row, &Server) -> bool| {
        let meant = (0..rows.len()).filter(|it| is_meant(&rows[*it], &logs.servers[*it]));
        let names: Vec<String> = meant.map(|server| logs.name(server)).collect();
        (!names.is_empty()).then(|| text!(id, servers = list(names)))
    };
    let lacks_log = |row: &Row, server: &Server| {
        let says_nothing = row.all(&[None, Some(Key::Log)]).is_empty() && !row.text.contains("[]");
        server.presence != Presence::Up && server.log.is_empty() && says_nothing
    };
    let first_index = rows.iter().filter_map(|row| row.first_index).max().filter(|it| *it > 1);
    let notes = [
        first_index.map(|index| text!("ask-note-first-index", index = index)),
        note("ask-note-no-log", &lacks_log),
        rows.iter().any(Row::is_leader).then(|| text!("ask-note-leader")),
        note("ask-note-commit", &|row, _| !row.all(&[Some(Key::Commit)]).is_empty()),
    ];
    notes.into_iter().flatten().collect()
}

fn is_command(word: &str) -> bool {
    word.contains('←') && word.starts_with(char::is_alphabetic)
}

/// The command of each entry; none unless all entries have one.
fn commands(row: &Row) -> Vec<String> {
    let mut words = row.all(&[None, Some(Key::Log)]);
    words.retain(|word| is_command(word));
    if words.is_empty() || words.len() != entries(row).len() {
        return Vec::new();
    }
    let omitted = row.first_index.unwrap_or(1).saturating_sub(1);
    std::iter::repeat_n("", omitted).chain(words).map(str::to_owned).collect()
}

/// A situation has no commands, so it cannot tell two entries of the same index and term apart. An
/// empty command is unknown.
pub(crate) fn check_commands(logs: &Logs, commands: &[Vec<String>]) -> Result<(), Error> {
    let entry = |server: usize, at: usize| {
        let command = commands[server].get(at).filter(|command| !command.is_empty());
        logs.servers[server].log.get(at).zip(command)
    };
    let pairs = (0..commands.len()).flat_map(|other| (0..other).map(move |one| (one, other)));
    for (one, other) in pairs {
        let differs = |at: &usize| {
            entry(one, *at).zip(entry(other, *at)).is_some_and(|(a, b)| a.0 == b.0 && a.1 != b.1)
        };
        if let Some(at) = (0..commands[one].len()).find(differs) {
            let servers = list([logs.name(one), logs.name(other)]);
            return Err(Error::new(text!("ask-read-commands", servers = servers, index = at + 1)));
        }
    }
    Ok(())
}

/// Whether a line is like `34, 33, 355`, and not a single log.
fn is_list_of_logs(row: &Row) -> bool {
    let is_bare =
        row.name.is_empty() && !row.text.contains(['[', TUPLE]) && row.first_index.is_none();
    is_bare
        && row.conditions.is_empty()
        && row.words.iter().all(|(key, word)| key.is_none() && !word.contains('0'))
        && row.words.iter().any(|(_, word)| word.len() > 1)
}

/// The words of a log, without commands such as `x←3` and without the empty cells at its end.
fn entries(row: &Row) -> Vec<&str> {
    let mut words = row.all(&[None, Some(Key::Log)]);
    words.retain(|word| !is_command(word));
    words.truncate(words.iter().rposition(|word| !is_blank(word)).map_or(0, |last| last + 1));
    words
}

/// Whether entries are written like `(2, 1)` or `2:1`, in which either number may be the term.
fn has_pairs(line: &str) -> bool {
    let is_pair = |text: &str, sign: char| {
        text.split_once(sign).is_some_and(|(one, other)| {
            starts_with_digit(one.trim()) && starts_with_digit(other.trim())
        })
    };
    let groups = line.split(['(', '<', '⟨', '[']).skip(1);
    let groups = groups.filter_map(|rest| rest.split([')', '>', '⟩', ']']).next());
    let joins_numbers =
        |word: &str| [':', '@', '=', '*', '('].iter().any(|sign| is_pair(word, *sign));
    groups.filter(|group| is_pair(group, ',') || is_pair(group.trim(), ' ')).count() > 1
        || line.split_once(':').is_some_and(|(_, rest)| rest.split_whitespace().any(joins_numbers))
        || line.split_whitespace().skip(1).filter(|word| is_pair(word, ':')).count() > 1
}

fn log(row: &Row, is_compact: bool) -> Result<Vec<u32>, Error> {
    if has_pairs(&row.text) {
        return Err(Error::new(text!("ask-read-pairs")));
    }
    let mut words = entries(row);
    if let [word] = words[..]
        && is_compact
        && word.bytes().all(|digit| (b'1'..=b'9').contains(&digit))
    {
        words = (0..word.len()).map(|at| &word[at..=at]).collect();
    }
    if words.iter().any(|word| is_blank(word)) {
        return Err(Error::new(text!("ask-read-gap")));
    }
    // Exams leave out a beginning that all logs share.
    let omitted = row.first_index.unwrap_or(1).checked_sub(1);
    let omitted = omitted.ok_or_else(|| Error::new(text!("ask-read-index-zero")))?;
    check_entries(omitted.saturating_add(words.len()))?;
    std::iter::repeat_n("1", omitted).chain(words).map(entry).collect()
}

pub(crate) fn check_servers(count: usize) -> Result<(), Error> {
    let error = || Error::new(text!("ask-read-servers", count = count, max = NODES_MAX));
    (1..=NODES_MAX).contains(&count).then_some(()).ok_or_else(error)
}

pub(crate) fn check_entries(count: usize) -> Result<(), Error> {
    let error = || Error::new(text!("ask-read-entries", count = count, max = ENTRIES_MAX));
    (count <= ENTRIES_MAX).then_some(()).ok_or_else(error)
}

/// The term of an entry: `3`, `T3`, or `3.0` from a spreadsheet.
pub(crate) fn entry(word: &str) -> Result<u32, Error> {
    let digits = word.strip_prefix(['t', 'T']).unwrap_or(word);
    let term = digits.strip_suffix(".0").unwrap_or(digits).parse().ok();
    term.filter(|term| (1..=TERM_MAX).contains(term))
        .ok_or_else(|| Error::new(text!("ask-read-term", text = quoted(word), max = TERM_MAX)))
}

pub(crate) fn current_term(word: &str) -> Result<Option<u32>, Error> {
    match word {
        "0" => Ok(Some(0)),
        _ if is_blank(word) => Ok(None),
        _ => entry(word).map(Some),
    }
}

/// The server with this name, id or number.
pub(crate) fn vote(word: &str, names: &[&str]) -> Result<Option<NodeId>, Error> {
    if is_blank(word) {
        return Ok(None);
    }
    let by_id = |id: &str| NodeId::parse(id).map(NodeId::index).filter(|it| *it < names.len());
    let has_number = |name: &&str| name.trim_start_matches(|it: char| !it.is_ascii_digit()) == word;
    let found = (names.iter().position(|name| *name == word))
        .or_else(|| by_id(word))
        .or_else(|| names.iter().position(|name| is_same_name(name, word)))
        .or_else(|| names.iter().position(has_number))
        .or_else(|| by_id(&format!("n{word}")));
    found.map(|index| Some(node_id(index))).ok_or_else(|| about("ask-read-vote", word))
}
