//! Reads a line as a header, or as a row below one.

use super::keys::{Key, is_small_word, mentions_fault};
use super::rows::Row;
use super::words::{is_blank, is_entry, split, starts_with_digit, unescaped};

/// What may separate the cells of a table. The first that its header has counts.
const DELIMITERS: [char; 4] = ['|', '\t', ';', ','];
/// What a remark may say about a leader.
const OF_LEADERS: [&str; 7] = ["old", "new", "former", "current", "antiguo", "nuevo", "actual"];

/// The headings of a table.
#[derive(Default)]
pub(super) struct Header {
    /// What separates its cells, unless spaces do.
    delimiter: Option<char>,
    /// The field of each column. Names and empty headings have none.
    columns: Vec<Option<Key>>,
    pub(super) first_index: Option<usize>,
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

/// The cells of a line.
fn cells(line: &str, delimiter: char) -> Vec<&str> {
    let mut is_enclosed = false;
    let ends_cell = |letter: char| {
        is_enclosed ^= letter == '"';
        letter == delimiter && !is_enclosed
    };
    line.split(ends_cell).collect()
}

fn is_heading(word: &str) -> bool {
    Key::of(word).is_some() && Key::condition(word).is_none()
}

/// The field of the cells below a heading.
fn column(word: &str) -> Option<Key> {
    if is_heading(word) { Key::field(word) } else { Some(Key::Log) }
}

/// The field below a heading of several words. `accepted value` is a value, as `已接受的值` is.
fn column_of_cell(cell: &str) -> Option<Key> {
    let keys: Vec<Key> = split(cell).iter().filter_map(|word| column(word)).collect();
    match keys[..] {
        [Key::Accepted, part @ (Key::Ballot | Key::Value)] => Some(part),
        [Key::Index, key, ..] => Some(key),
        _ => keys.first().copied(),
    }
}

impl Header {
    /// The header that a line is: keys, and then indexes that count up.
    pub(super) fn read(line: &str, next: &str, is_first: bool) -> Option<Self> {
        let mended = with_known_corner(line, next);
        let line = mended.as_deref().unwrap_or(line);
        let (words, below) = (split(line), Self::default().row(next));
        let has = |key: Key| words.iter().any(|word| Key::of(word) == Some(key));
        let says_index = has(Key::Index);
        let is_part_of_heading = |word: &str| is_heading(word) || says_index && is_small_word(word);
        let numbers = words.iter().filter(|word| !is_part_of_heading(word));
        let indexes: Vec<usize> =
            numbers.map(|it| it.trim_end_matches(".0").parse().ok()).collect::<Option<_>>()?;
        let counts_up = indexes.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1]));
        // `1 2 3` and `Server 1 2 3` are rows if the next line is of their kind.
        let first = words.first()?;
        let is_unlike_next = (!below.name.is_empty() || Key::of(first) == Some(Key::Node))
            && !line.contains(':')
            && (split(next).first() != Some(first) || line.contains(DELIMITERS))
            && !line.split(DELIMITERS).any(|cell| is_numbered_node(&split(cell)));
        let is_only_name = words.len() == 1 && Key::of(first) == Some(Key::Filler);
        if is_only_name
            || !(indexes.is_empty() || counts_up && (says_index || is_first && is_unlike_next))
        {
            return None;
        }
        let delimiter = DELIMITERS.into_iter().find(|it| line.contains(*it));
        let delimiter = delimiter.filter(|it| next.contains(*it) && !next.contains(':'));
        let mut columns: Vec<Option<Key>> = match delimiter {
            Some(delimiter) => cells(line, delimiter).into_iter().map(column_of_cell).collect(),
            None => words.iter().filter(|it| is_heading(it)).map(|it| column(it)).collect(),
        };
        // Beside `term`, and without numbers of its own, `index` is a field and no corner.
        if !indexes.is_empty() || !has(Key::Term) {
            columns.iter_mut().filter(|it| **it == Some(Key::Index)).for_each(|it| *it = None);
        }
        Some(Self { delimiter, columns, first_index: indexes.first().copied() })
    }

    pub(super) fn row(&self, line: &str) -> Row {
        let Some(delimiter) = self.delimiter else { return self.free_row(line) };
        let (mut row, last) = (Row::default(), self.columns.last().copied().flatten());
        for (at, cell) in cells(line, delimiter).into_iter().enumerate() {
            let words = split(cell);
            match self.columns.get(at).copied().unwrap_or(last) {
                None if row.name.is_empty() && row.words.is_empty() => row = named(cell, &words),
                key @ Some(Key::Log | Key::Promised) if words.is_empty() => {
                    row.words.push((key, String::new()));
                }
                key => words.into_iter().for_each(|word| row.add(key, word, cell)),
            }
        }
        row
    }

    /// A line whose words follow their keys, or else the order of the headings.
    fn free_row(&self, line: &str) -> Row {
        let (mut row, rest) = head_and_rest(line);
        let mut headings = self.columns.iter().copied().flatten();
        let mut current = None;
        for (at, word) in rest.iter().enumerate() {
            let next = rest.get(at + 1);
            match (Key::field(word), Key::of(word)) {
                (Some(Key::Value), _) if current == Some(Key::Wants) => {}
                (Some(Key::Ballot), _) if matches!(current, Some(Key::Promised | Key::Tried)) => {}
                (Some(key), _) => current = Some(key),
                (_, Some(Key::Filler)) => {}
                (_, Some(Key::Caption)) if next.is_some_and(|it| Key::condition(it).is_some()) => {}
                // In a list of messages, those after a crash show that the node is back.
                _ if word == "crash" && next.is_some() => row.words.push((current, word.clone())),
                _ if row.is_condition(current, word, line) => row.add(current, word.clone(), line),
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

/// A row with what the beginning of a line says about its node, and the other words.
fn head_and_rest(line: &str) -> (Row, Vec<String>) {
    if let Some((head, rest)) = line.split_once(':') {
        let words = split(head);
        if words.iter().all(|word| Key::field(word).is_none()) {
            return (named(head, &words), split(rest));
        }
    }
    let mut words = split(line);
    let rest = words.split_off(name_length(line, &words));
    (named("", &words), rest)
}

/// How many of the first words of a line are the name of its node, if no colon follows it.
fn name_length(line: &str, words: &[String]) -> usize {
    let Some(first) = words.first() else { return 0 };
    if words.get(..2).is_some_and(is_numbered_node) {
        return 2;
    }
    // The items of a numbered list begin with `1.` or `1)`.
    let is_item = words.len() > 1
        && line.split_whitespace().next().is_some_and(|it| {
            it.trim_start_matches('(').strip_suffix(['.', ')']) == Some(first.as_str())
        });
    let is_data = is_entry(first) && !first.starts_with(char::is_alphabetic)
        || is_blank(first)
        || Key::field(first).is_some();
    usize::from(is_item || !is_data)
}

/// A row with the name that these words give, and the remarks after it, as in `S1 (crashed)`.
fn named(head: &str, words: &[String]) -> Row {
    let ends_name = |(at, word): (usize, &String)| {
        let is_letter = word.len() == 1 && word.starts_with(char::is_alphabetic);
        let is_item = at == 0 && starts_with_digit(word);
        (is_letter || word.ends_with(|it: char| it.is_ascii_digit()) && !is_item).then_some(at + 1)
    };
    let before_bracket = head.split_once(['(', '[']).map(|(before, _)| split(before).len());
    let is_numbered = |length: &usize| {
        words[..*length].last().is_some_and(|it| it.ends_with(|it: char| it.is_ascii_digit()))
    };
    let end = before_bracket.filter(|length| *length <= words.len() && is_numbered(length));
    let end = end.or_else(|| words.iter().enumerate().rev().find_map(ends_name));
    let end = end.or(before_bracket.filter(|length| *length > 0)).unwrap_or(words.len());
    let is_leader = words.iter().any(|word| Key::of(word) == Some(Key::Leader));
    let (mut row, mut name) = (Row::default(), Vec::new());
    for (at, word) in words.iter().enumerate() {
        let is_name = at < end && !mentions_fault(word) && !word.contains("~~");
        match Key::condition(word) {
            Some(Key::Unsupported) => row.words.push((Some(Key::Unsupported), word.clone())),
            _ if is_name => name.push(word.as_str()),
            // In `Down: 1 5`, the numbers are no log.
            Some(key) if words.len() > 1 => row.conditions.push(key),
            None if Key::of(word) == Some(Key::Filler) => {}
            None if is_leader && OF_LEADERS.contains(&word.to_lowercase().as_str()) => {}
            _ => row.words.push((Some(Key::Unsupported), word.clone())),
        }
    }
    Row { name: unescaped(&name.join(" ")), ..row }
}
