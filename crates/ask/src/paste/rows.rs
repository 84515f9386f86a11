//! Finds the rows of a text: whom each line is about, and to which field each word belongs.

use super::about;
use super::words::{Key, escaped, is_blank, normalised, split, starts_with_digit, unescaped};
use crate::texts::text;
use faultline_core::{Error, NodeId};

/// How many bytes a text may have.
const PASTED_BYTES_MAX: usize = 16_384;
/// How many characters a scenario allows in a name.
const NAME_CHARS: usize = 24;
/// A line with so many ordinary words is a sentence.
const SENTENCE_WORDS: usize = 3;
/// What may separate the cells of a table. The first that its header has counts.
const DELIMITERS: [char; 4] = ['|', '\t', ';', ','];

/// The line of a node.
#[derive(Clone, Default)]
pub(super) struct Row {
    /// Its number in the text, from 1.
    line: usize,
    /// Empty if it has none.
    pub(super) name: String,
    /// Its other words, each with the field to which a key or a heading assigns it.
    pub(super) words: Vec<(Option<Key>, String)>,
    /// The first index in the header above it.
    pub(super) first_index: Option<usize>,
    /// The whole line.
    pub(super) text: String,
}

impl Row {
    /// The same error, with the number of this line.
    pub(super) fn locate(&self, error: &Error) -> Error {
        Error::new(text!("ask-read-line", line = self.line, cause = error.to_string()))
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

/// How the line of a node begins.
pub(super) fn label(name: &str, usual: &str) -> String {
    let is_plain = |(kind, rest)| {
        Key::of(kind) == Some(Key::Node) && escaped(rest) == rest && split(name) == [kind, rest]
    };
    match name {
        "" => format!("{usual}:"),
        _ if name.split_once(' ').is_some_and(is_plain) => format!("{name}:"),
        _ => format!("{}:", escaped(name)),
    }
}

/// The headings of a table.
#[derive(Default)]
struct Header {
    /// What separates its cells, unless spaces do.
    delimiter: Option<char>,
    /// The field of each column. Names and empty headings have none.
    columns: Vec<Option<Key>>,
    first_index: Option<usize>,
}

/// The rows of a text. There is at least one.
pub(super) fn read(text: &str) -> Result<Vec<Row>, Error> {
    if text.len() > PASTED_BYTES_MAX {
        return Err(Error::new(text!("ask-read-too-long", max = PASTED_BYTES_MAX)));
    }
    let text = normalised(text);
    let lines = (1..).zip(text.lines()).map(|(number, line)| (number, content(line).to_owned()));
    let mut lines: Vec<(usize, String)> = lines.filter(|it| !is_decoration(&it.1)).collect();
    if let [(number, line)] = &lines[..] {
        lines = unfolded(line).into_iter().map(|part| (*number, part)).collect();
    }
    let (mut header, mut rows) = (Header::default(), Vec::<Row>::new());
    for (at, (number, line)) in lines.iter().enumerate() {
        let next = lines.get(at + 1).map(|it| it.1.as_str());
        if let Some(found) = next.and_then(|next| Header::read(line, next, rows.is_empty())) {
            header = found;
            continue;
        }
        let (first_index, text) = (header.first_index, line.clone());
        add(&mut rows, Row { line: *number, first_index, text, ..header.row(line) })?;
    }
    if rows.is_empty() { Err(Error::new(text!("ask-read-empty"))) } else { Ok(rows) }
}

fn add(rows: &mut Vec<Row>, row: Row) -> Result<(), Error> {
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
        Some(last) if is_only_short_name(last) => last.words.extend(row.words),
        Some(_) => return Err(row.locate(&Error::new(text!("ask-read-no-name")))),
    }
    Ok(())
}

/// Whether a line is like `S1` or `(a)`, and so no title.
fn is_only_short_name(row: &Row) -> bool {
    name(&split(&row.text)) == row.name
        && (row.name.len() == 1 || row.name.ends_with(|it: char| it.is_ascii_digit()))
}

/// A line with a known heading in its first cell, if another cell shows that it is a header.
fn with_known_corner(line: &str, next: &str) -> Option<String> {
    let delimiter = DELIMITERS.into_iter().find(|it| line.contains(*it))?;
    let corner = line.split(delimiter).find(|cell| !cell.trim().is_empty())?;
    let has_field = |text: &str| split(text).iter().any(|word| Key::field(word).is_some());
    let is_heading = |cell: &str| has_field(cell) && split(cell).len() == 1;
    let is_unknown = !has_field(corner) && corner.contains(char::is_alphabetic);
    (is_unknown && line.split(delimiter).any(is_heading) && !has_field(next))
        .then(|| line.replacen(corner, "node", 1))
}

/// A line without its comment and its bullet.
fn content(line: &str) -> &str {
    let line = ["#", "//"].iter().fold(line, |line, sign| line.split(sign).next().unwrap_or(line));
    line.trim_start().strip_prefix("- ").filter(|rest| rest.contains(':')).unwrap_or(line)
}

/// Whether a line is empty, a rule, a fence, a caption or a sentence.
fn is_decoration(line: &str) -> bool {
    let (words, line) = (split(line), line.trim());
    if !line.contains(char::is_alphanumeric) {
        return !matches!(line.trim_end_matches(','), "-" | "[]" | "∅" | "⊥");
    }
    let is_ordinary = |word: &&String| {
        word.len() > 1 && word.chars().all(char::is_alphabetic) && Key::of(word).is_none()
    };
    // A row with a remark must be read or refused, but never skipped.
    let has_data = words.iter().take(3).any(|it| it.contains(|it: char| it.is_ascii_digit()))
        || words.iter().filter(|it| starts_with_digit(it)).count() > 1
        || line.split_once(':').is_some_and(|(_, rest)| !split(rest).is_empty());
    line.starts_with("```")
        || words.first().is_some_and(|it| Key::of(it) == Some(Key::Caption))
        || !has_data && words.iter().filter(is_ordinary).count() >= SENTENCE_WORDS
}

/// The rows of a text that has lost its line breaks, or was typed on one line.
fn unfolded(line: &str) -> Vec<String> {
    let mut text = String::new();
    for part in line.split_inclusive(' ') {
        let name = part.split_once(':').map_or("", |it| it.0);
        if name.starts_with(char::is_alphabetic) && name.ends_with(|it: char| it.is_ascii_digit()) {
            // In `Server S1:`, the row begins with the word before.
            let before = text.trim_end().rsplit([' ', ',', ';', '/']).next().unwrap_or_default();
            let kind = if Key::of(before) == Some(Key::Node) { before.len() } else { 0 };
            text.insert(text.trim_end().len() - kind, ';');
        }
        text += part;
    }
    if !text.contains(char::is_alphabetic) {
        let has_groups = text.split(',').any(|part| part.trim().contains(' '));
        text = match text.contains('[') {
            true => text.replace(']', "];"),
            false if has_groups && !text.contains([';', '/']) => text.replace(',', ";"),
            false => text,
        };
    }
    let parts = text.split([';', '/']).map(|part| part.trim_start_matches([',', ' ']));
    parts.filter(|part| !is_decoration(part)).map(str::to_owned).collect()
}

/// The words in each cell of a line.
fn cells(line: &str, delimiter: char) -> Vec<Vec<String>> {
    let mut is_enclosed = false;
    let ends_cell = |letter: char| {
        is_enclosed ^= letter == '"';
        letter == delimiter && !is_enclosed
    };
    line.split(ends_cell).map(split).collect()
}

impl Header {
    /// The header that a line is: keys, and then indexes that count up.
    fn read(line: &str, next: &str, is_first: bool) -> Option<Self> {
        let mended = with_known_corner(line, next);
        let line = mended.as_deref().unwrap_or(line);
        let (words, below) = (split(line), Self::default().row(next));
        let numbers = words.iter().filter(|word| Key::of(word).is_none());
        let indexes: Vec<usize> =
            numbers.map(|it| it.trim_end_matches(".0").parse().ok()).collect::<Option<_>>()?;
        let counts_up = indexes.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1]));
        // `1 2 3` and `Server 1 2 3` are rows if the next line is of their kind.
        let first = words.first()?;
        let is_unlike_next = (!below.name.is_empty() || Key::of(first) == Some(Key::Node))
            && !line.contains(':')
            && (split(next).first() != Some(first) || line.contains(DELIMITERS))
            && !line.split(DELIMITERS).any(|cell| is_numbered_node(&split(cell)));
        let says_index = words.iter().any(|word| Key::of(word) == Some(Key::Index));
        if !(indexes.is_empty() || counts_up && (says_index || is_first && is_unlike_next)) {
            return None;
        }
        let delimiter = DELIMITERS.into_iter().find(|it| line.contains(*it));
        let delimiter = delimiter.filter(|it| next.contains(*it) && !next.contains(':'));
        let column = |word: &String| match Key::of(word) {
            None => Some(Key::Log),
            Some(_) => Key::field(word).filter(|key| *key != Key::Index),
        };
        let columns = match delimiter {
            Some(it) => cells(line, it).iter().map(|cell| cell.iter().find_map(column)).collect(),
            None => words.iter().filter(|it| Key::of(it).is_some()).map(column).collect(),
        };
        Some(Self { delimiter, columns, first_index: indexes.first().copied() })
    }

    fn row(&self, line: &str) -> Row {
        let Some(delimiter) = self.delimiter else { return self.free_row(line) };
        let (mut row, last) = (Row::default(), self.columns.last().copied().flatten());
        for (at, cell) in cells(line, delimiter).into_iter().enumerate() {
            match self.columns.get(at).copied().unwrap_or(last) {
                None if row.name.is_empty() && row.words.is_empty() => row.name = name(&cell),
                key @ Some(Key::Log | Key::Promised) if cell.is_empty() => {
                    row.words.push((key, String::new()));
                }
                key => row.words.extend(cell.into_iter().map(|word| (key, word))),
            }
        }
        row
    }

    /// A line whose words follow their keys, or else the order of the headings.
    fn free_row(&self, line: &str) -> Row {
        let words = split(line);
        let (named, rest) = words.split_at(name_length(line, &words));
        let mut row = Row { name: name(named), ..Row::default() };
        let mut headings = self.columns.iter().copied().flatten();
        let mut current = None;
        for word in rest {
            match (Key::field(word), Key::of(word)) {
                (Some(Key::Value), _) if current == Some(Key::Wants) => {}
                (Some(Key::Ballot), _) if matches!(current, Some(Key::Promised | Key::Tried)) => {}
                (Some(key), _) => current = Some(key),
                (_, Some(Key::Filler)) => {}
                (_, kind) => {
                    let key = current.or_else(|| headings.next());
                    row.words.push((key, word.clone()));
                    let is_list = |key: &Key| {
                        matches!(key, Key::Log | Key::Accepted | Key::Wants | Key::Quorums)
                    };
                    current = key.filter(|key| is_list(key) || kind == Some(Key::Node));
                }
            }
        }
        row
    }
}

/// Whether these words are a name such as `Server 2` or `Proposer B`.
fn is_numbered_node(words: &[String]) -> bool {
    matches!(words, [kind, number] if Key::of(kind) == Some(Key::Node) && number.len() == 1)
}

/// How many of the first words of a line are the name of its node.
fn name_length(line: &str, words: &[String]) -> usize {
    let head = line.split_once(':').map(|(head, _)| split(head));
    if let Some(head) = head.filter(|head| head.iter().all(|it| Key::field(it).is_none())) {
        return head.len().min(words.len());
    }
    let Some(first) = words.first() else { return 0 };
    if words.get(..2).is_some_and(is_numbered_node) {
        return 2;
    }
    // The items of a numbered list begin with `1.` or `1)`.
    let is_item = words.len() > 1
        && line.split_whitespace().next().is_some_and(|it| {
            it.trim_start_matches('(').strip_suffix(['.', ')']) == Some(first.as_str())
        });
    let is_data = starts_with_digit(first) || is_blank(first) || Key::field(first).is_some();
    usize::from(is_item || !is_data)
}

fn name(words: &[String]) -> String {
    unescaped(&words.join(" "))
}
