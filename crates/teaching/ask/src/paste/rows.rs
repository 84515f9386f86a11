//! Finds the rows of a text: whom each line is about, and to which field each word belongs.

use super::header::Header;
use super::keys::Key;
use super::lines::Lines;
use super::words::{is_unspaced, split, starts_with_digit};
use super::{about, faults, in_line};
use crate::state::{NODES_MAX, Presence};
use crate::texts::text;
use faultline_kernel::NodeId;
use faultline_scenario::Error;

/// Rows are compared with each other before the nodes are counted, so their number needs a bound.
const ROWS_MAX: usize = 4 * NODES_MAX;

/// How many characters a scenario allows in a name.
const NAME_CHARS: usize = 24;

/// The line of a node.
#[derive(Clone, Default)]
pub(super) struct Row {
    /// Its number in the text, from 1.
    pub(super) line: usize,
    /// Empty if it has none.
    pub(super) name: String,
    /// Its other words, each with the field to which a key or a heading assigns it.
    pub(super) words: Vec<(Option<Key>, String)>,
    /// What remarks such as `(crashed)` say about it, in their order.
    pub(super) conditions: Vec<Key>,
    /// What follows from these remarks, and from the sentences of the text.
    pub(super) presence: Presence,
    /// The first index in the header above it.
    pub(super) first_index: Option<usize>,
    /// The whole line.
    pub(super) text: String,
}

impl Row {
    /// The same error, with the number of this line.
    pub(super) fn locate(&self, error: &Error) -> Error {
        in_line(self.line, error)
    }

    /// Whether a word of this line or cell is a remark. In `wants down` it is the value.
    pub(super) fn is_condition(&self, key: Option<Key>, word: &str, text: &str) -> bool {
        let awaits_value = match (key, &self.all(&[key])[..]) {
            (Some(Key::Value | Key::Wants), []) => true,
            (Some(Key::Accepted), [ballot]) => starts_with_digit(ballot) && *ballot != "0",
            _ => false,
        };
        Key::condition(word).is_some() && (!awaits_value || text.contains(&format!("({word})")))
    }

    /// Adds a word of this line or cell to a field, or to the remarks.
    pub(super) fn add(&mut self, key: Option<Key>, word: String, text: &str) {
        match Key::condition(&word).filter(|_| self.is_condition(key, &word, text)) {
            None => self.words.push((key, word)),
            // `crashed=false` says the opposite.
            Some(key) if key == Key::Unsupported || text.contains(&format!("{word}=")) => {
                self.words.push((Some(Key::Unsupported), word));
            }
            Some(key) => self.conditions.push(key),
        }
    }

    /// The words of these fields.
    pub(super) fn all(&self, keys: &[Option<Key>]) -> Vec<&str> {
        self.words.iter().filter(|it| keys.contains(&it.0)).map(|it| it.1.as_str()).collect()
    }

    /// The word of a field that has only one; empty if the row lacks it.
    pub(super) fn one(&self, key: Key) -> Result<&str, Error> {
        match self.all(&[Some(key)])[..] {
            [] => Ok(""),
            [word] => Ok(word),
            [_, second, ..] => Err(about("ask-read-unexpected", second)),
        }
    }

    /// Whether it has a field of a proposer.
    pub(super) fn proposes(&self) -> bool {
        !self.all(&[Some(Key::Tried), Some(Key::Wants)]).is_empty()
    }

    /// Whether it is the row of a server or an acceptor.
    pub(super) fn votes(&self) -> bool {
        let is_of_voter = |(key, word): &(Option<Key>, String)| {
            !matches!(key, Some(Key::Tried | Key::Wants)) && !word.is_empty()
        };
        self.all(&[Some(Key::Quorums)]).is_empty()
            && (!self.proposes() || self.words.iter().any(is_of_voter))
    }

    /// Whether its name or a remark gives it this role.
    pub(super) fn has_role(&self, role: Key) -> bool {
        let name = split(&self.name.replace(|it: char| it.is_ascii_digit(), " "));
        self.conditions.contains(&role) || name.iter().any(|word| Key::of(word) == Some(role))
    }

    pub(super) fn is_leader(&self) -> bool {
        self.has_role(Key::Leader)
    }

    /// Whether nothing in its line says that it is about a node.
    pub(super) fn is_bare(&self) -> bool {
        let has_kind = self.name.split_once(' ').is_some_and(|it| Key::of(it.0) == Some(Key::Node));
        let has_field = split(&self.text).iter().any(|word| Key::field(word).is_some());
        !has_kind && !has_field && !self.is_leader() && !self.has_role(Key::Role)
    }

    /// Refuses the words of other fields than these.
    pub(super) fn allow(&self, keys: &[Key]) -> Result<(), Error> {
        let other = self.words.iter().find(|it| it.0.is_some_and(|key| !keys.contains(&key)));
        other.map_or(Ok(()), |it| Err(about("ask-read-unexpected", &it.1)))
    }

    /// The name that a scenario can have for it; empty if it is the `usual` one.
    pub(super) fn own_name(&self, usual: &str) -> String {
        // Ids of nodes and clients are reserved.
        let is_client = self.name.strip_prefix('c').is_some_and(starts_with_digit);
        match self.name.as_str() {
            name if name == usual => String::new(),
            name if is_client || NodeId::parse(name).is_some() => name.to_ascii_uppercase(),
            name => name.to_owned(),
        }
    }
}

/// The rows of a normalised text, of which there is at least one, and its parts that are not used.
pub(super) fn read(text: &str) -> Result<(Vec<Row>, Vec<String>), Error> {
    let Lines { rows: lines, statements, mut unused } = Lines::of(text);
    let (mut header, mut rows) = (Header::default(), Vec::<Row>::new());
    for (at, (number, line)) in lines.iter().enumerate() {
        let next = lines.get(at + 1).map(|it| it.1.as_str());
        if let Some(found) = next.and_then(|next| Header::read(line, next, rows.is_empty())) {
            header = found;
            continue;
        }
        // A single asterisk is a mark whose meaning the text keeps to itself.
        if line.trim_start().trim_start_matches("* ").matches('*').count() == 1 {
            unused.push("*".to_owned());
        }
        let (first_index, text) = (header.first_index, line.clone());
        add(&mut rows, Row { line: *number, first_index, text, ..header.row(line) })?;
        if rows.len() > ROWS_MAX {
            return Err(Error::new(text!("ask-read-too-many-rows", max = NODES_MAX)));
        }
    }
    if rows.is_empty() {
        return Err(Error::new(text!("ask-read-empty")));
    }
    let presences = faults::presences(&rows, &statements)?;
    rows.iter_mut().zip(presences).for_each(|(row, presence)| row.presence = presence);
    Ok((rows, unused))
}

/// What the names of a series have in common: `s` for `S1`, and `节点` for `节点A`.
pub(super) fn series(name: &str) -> Option<String> {
    let stem = name.trim_end_matches(|it: char| it.is_ascii_digit());
    if stem.len() < name.len() {
        return Some(stem.to_lowercase());
    }
    let stem = name.strip_suffix(|it: char| it.is_ascii_uppercase());
    if let Some(stem) = stem.filter(|it| it.ends_with(|it| it == ' ' || is_unspaced(it))) {
        return Some(stem.to_lowercase());
    }
    (name.chars().count() == 1).then(|| ".".to_owned())
}

/// Whether the other voters are named like `S1` and `S2`, and this one is not.
pub(super) fn is_out_of_series(row: &Row, rows: &[Row]) -> bool {
    let all: Vec<String> =
        rows.iter().filter(|row| row.votes()).filter_map(|row| series(&row.name)).collect();
    let size = |series: &String| all.iter().filter(|it| *it == series).count();
    let own = series(&row.name).as_ref().map_or(0, size);
    all.iter().any(|other| size(other) > own.max(1))
}

/// Whether a name is like `S1, S2`, `a and b` or `S3-5`. One with escapes is meant as it is.
fn names_several(row: &Row) -> bool {
    let name = row.name.replace("..", " ");
    let parts = name.split([' ', '-', '/', '~', '+']);
    let all: Vec<String> = parts.filter_map(series).collect();
    let continues = |pair: &[String]| pair[0] == pair[1] || pair[0] != "." && pair[1].is_empty();
    !row.text.contains('%') && all.windows(2).any(continues)
}

fn add(rows: &mut Vec<Row>, row: Row) -> Result<(), Error> {
    if let Some(word) = row.all(&[Some(Key::Unsupported)]).first() {
        return Err(row.locate(&about("ask-read-remark", word)));
    }
    if names_several(&row) {
        return Err(row.locate(&about("ask-read-several", &row.name)));
    }
    if row.name.chars().count() > NAME_CHARS {
        return Err(row.locate(&about("ask-read-long-name", &row.name)));
    }
    let is_same = |other: &Row| other.name == row.name && other.proposes() == row.proposes();
    if !row.name.is_empty() && rows.iter().any(is_same) {
        return Err(row.locate(&about("ask-read-same-name", &row.name)));
    }
    let lacks_name = row.name.is_empty()
        && !row.text.starts_with(':')
        && row.all(&[Some(Key::Quorums)]).is_empty();
    match rows.last_mut().filter(|last| lacks_name && !last.name.is_empty()) {
        None => rows.push(row),
        // Text from a slide or a PDF often has a line for each cell.
        Some(last) if is_only_short_name(last) => {
            last.words.extend(row.words);
            last.conditions.extend(row.conditions);
        }
        Some(_) => return Err(row.locate(&Error::new(text!("ask-read-no-name")))),
    }
    Ok(())
}

/// Whether a line is like `S1` or `(a)`, and so no title.
fn is_only_short_name(row: &Row) -> bool {
    split(&row.text).join(" ") == row.name
        && (row.name.len() == 1 || row.name.ends_with(|it: char| it.is_ascii_digit()))
}
