//! Reads the lines about messages: which ones are meant, and what becomes of them.

use super::cast::{Cast, Who};
use super::words::{Gap, Words};
use crate::base::limits::{LABELS_MAX, TRAVEL_MAX};
use crate::base::vocabulary::look_up;
use crate::base::wording::is_shown_as;
use faultline_kernel::Span;

const LOST: &str = "is lost|are lost";
const LATE: &str = "is late|are late|is delayed|are delayed";
const ONLY: &str = "only to|only reaches|reaches only";
const DUPLICATED: &str = "is duplicated|are duplicated|arrives twice|arrive twice";
const TAKES: &str = "takes|take";

const POSITIONS: [(&str, Position); 4] = [
    ("first", Position::Nth(0)),
    ("second", Position::Nth(1)),
    ("third", Position::Nth(2)),
    ("last", Position::Last),
];

/// Some messages: `Accept from P1 to A B`.
#[derive(Default)]
pub(crate) struct Selection {
    /// What the script calls them, and their kinds. `None` stands for all.
    pub(crate) kinds: Option<(String, Vec<u8>)>,
    /// An empty list stands for all nodes.
    pub(crate) from: Vec<Who>,
    pub(crate) to: Vec<Who>,
    /// A name from the pictures that its words spell, although they are read as other kinds.
    pub(crate) shadowed_name: Option<&'static str>,
    /// If only one of them is meant, or one for each receiver that is named.
    pub(crate) position: Option<Position>,
    /// Whether it is about the copies that the network has made.
    pub(crate) is_copy: bool,
    /// The value that they carry, as an index into the labels of the cast.
    pub(crate) label: Option<usize>,
}

/// The position of a message in the order in which they were sent.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Position {
    /// From 0.
    Nth(usize),
    Last,
}

impl Position {
    pub(crate) fn word(self) -> String {
        match (POSITIONS.iter().find(|(_, position)| *position == self), self) {
            (None, Self::Nth(index)) => {
                let ending = ["st", "nd", "rd"].get(index % 10).filter(|_| index % 100 / 10 != 1);
                format!("{}{}", index + 1, ending.unwrap_or(&"th"))
            }
            (known, _) => known.map_or("", |(word, _)| word).to_owned(),
        }
    }

    /// Reads `second`, `last` or `12th`.
    fn take(words: &mut Words<'_>) -> Option<Self> {
        if let Some((_, position)) = POSITIONS.iter().find(|(word, _)| words.take(word)) {
            return Some(*position);
        }
        let text = words.first_text();
        let digits =
            ["st", "nd", "rd", "th"].iter().find_map(|ending| text.strip_suffix(ending))?;
        let index = digits.parse::<usize>().ok()?.checked_sub(1)?;
        words.next().map(|_| Self::Nth(index))
    }
}

/// A line that changes what becomes of messages.
pub(crate) struct Fate {
    pub(crate) selection: Selection,
    pub(crate) kind: FateKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FateKind {
    Lost,
    Late,
    /// Those to the selected receivers arrive, and the rest are lost.
    Only,
    /// A copy arrives a little after the message.
    Duplicated,
    /// They arrive after this time.
    Takes(Span),
}

/// The names of the protocol's messages: those that it declares, and then the ids.
pub(crate) fn names(cast: &Cast<'_>) -> Vec<&'static str> {
    let mut names: Vec<&str> = cast.vocabulary.messages.iter().map(|(name, _)| *name).collect();
    for kind in cast.about().messages {
        if !names.iter().any(|name| crate::base::wording::is_same_name(name, kind.id)) {
            names.push(kind.id);
        }
    }
    names
}

/// The kinds that one of these names stands for.
pub(crate) fn kinds_of(cast: &Cast<'_>, name: &str) -> Vec<u8> {
    let declared = cast.vocabulary.messages.iter().find(|(known, _)| *known == name);
    let includes = look_up(cast.vocabulary.phrasebook.message_includes, name);
    let includes = includes.filter(|_| cast.has_actor_lines).unwrap_or_default();
    let is_meant = |id: &str| {
        declared.map_or(id == name, |(_, ids)| ids.contains(&id)) || includes.contains(&id)
    };
    let kinds = (0..=u8::MAX).zip(cast.about().messages);
    kinds.filter(|(_, kind)| is_meant(kind.id)).map(|(number, _)| number).collect()
}

/// The name by which a script calls a kind.
pub(crate) fn name_of(cast: &Cast<'_>, kind: u8) -> &'static str {
    let id = cast.about().messages[usize::from(kind)].id;
    let declared = cast.vocabulary.messages.iter().find(|(_, ids)| ids.contains(&id));
    declared.map_or(id, |(name, _)| name)
}

/// Whether a line is about the fate of messages.
pub(super) fn has_fate(mut words: Words<'_>) -> bool {
    let is_duration = |(_, rest): (Words<'_>, Words<'_>)| super::amounts::is_time(&rest.written());
    [LOST, LATE, DUPLICATED].iter().any(|fate| words.take_end(fate))
        || words.split_at(ONLY).is_some()
        || words.split_at(TAKES).is_some_and(is_duration)
}

/// Reads a line about the fate of messages; `None` if it is about something else.
pub(crate) fn read_fate(cast: &Cast<'_>, mut words: Words<'_>) -> Option<Result<Fate, String>> {
    let kind = if words.take_end(LOST) {
        FateKind::Lost
    } else if words.take_end(LATE) {
        FateKind::Late
    } else if let Some((before, receivers)) = words.split_at(ONLY) {
        return Some(read_only_to(cast, before, receivers));
    } else if words.take_end(DUPLICATED) {
        FateKind::Duplicated
    } else {
        let (before, duration) = words.split_at(TAKES)?;
        words = before;
        match cast.span(duration) {
            Ok(span) => FateKind::Takes(span),
            Err(error) => return read_selection(cast, words).ok().map(|_| Err(error)),
        }
    };
    Some(read_selection(cast, words).and_then(|selection| checked(Fate { selection, kind })))
}

fn read_only_to(cast: &Cast<'_>, before: Words<'_>, receivers: Words<'_>) -> Result<Fate, String> {
    let selection = read_selection(cast, before)?;
    if !selection.to.is_empty() {
        return Err("name the receivers once, after “only to”".to_owned());
    }
    let selection = Selection { to: cast.only_nodes(receivers)?, ..selection };
    checked(Fate { selection, kind: FateKind::Only })
}

fn checked(fate: Fate) -> Result<Fate, String> {
    Err(match (fate.kind, fate.selection.position) {
        (_, Some(Position::Last)) => {
            "only “deliver” can pick the last message; write “the first” or “the second”".to_owned()
        }
        (FateKind::Only, Some(position)) => {
            format!("“only to” is about all such messages, so leave out “{}”", position.word())
        }
        (FateKind::Duplicated, _) if fate.selection.is_copy => {
            "a duplicate cannot be duplicated again".to_owned()
        }
        (FateKind::Takes(span), _) if !(1_000..=TRAVEL_MAX.0).contains(&span.0) => {
            format!("a message takes from 1 ms to {} s", TRAVEL_MAX.0 / 1_000_000)
        }
        _ => return Ok(fate),
    })
}

pub(super) type TakeName = fn(&Cast<'_>, &mut Words<'_>) -> Option<Named>;
/// The name of some messages, and their kinds.
type Named = (&'static str, Vec<u8>);

/// Reads an id or a name of the table `messages`.
pub(super) fn take_name(cast: &Cast<'_>, words: &mut Words<'_>) -> Option<Named> {
    let names = names(cast);
    let name = names[cast.take_one_of(words, &names)?];
    Some((name, kinds_of(cast, name)))
}

/// Reads the longest name that pictures show for messages.
fn take_shown_name(cast: &Cast<'_>, words: &mut Words<'_>) -> Option<Named> {
    let shown = cast.vocabulary.shown_messages;
    let longest = shown.iter().map(|(name, _)| name.split(' ').count()).max()?;
    let (length, (name, ids)) = (1..=words.0.len().min(longest)).rev().find_map(|length| {
        let written = Words(&words.0[..length]).text();
        Some((length, shown.iter().find(|(name, _)| is_shown_as(&written, name))?))
    })?;
    words.0 = &words.0[length..];
    let kinds = (0..=u8::MAX).zip(cast.about().messages).filter(|(_, it)| ids.contains(&it.id));
    Some((name, kinds.map(|(number, _)| number).collect()))
}

/// Reads the longest name of either sort.
pub(crate) fn take_any_name(cast: &Cast<'_>, words: &mut Words<'_>) -> Option<Named> {
    let mut after_shown = *words;
    let (shown, plain) = (take_shown_name(cast, &mut after_shown), take_name(cast, words));
    if after_shown.0.len() < words.0.len() {
        *words = after_shown;
        return shown;
    }
    plain
}

/// Reads `[the last] [duplicate of] [KIND] [from NODES] [to NODES]`, and nothing else. If a kind
/// is itself called like one of these words, the kind counts.
pub(crate) fn read_selection(cast: &Cast<'_>, mut words: Words<'_>) -> Result<Selection, String> {
    words.take("the|all|every");
    read_kinds_and_ends(cast, words).or_else(|error| {
        let position = Position::take(&mut words);
        let of_kind = read_kinds_and_ends(cast, words).ok().filter(|_| position.is_some());
        if let Some(selection) = of_kind {
            return Ok(Selection { position, ..selection });
        }
        let is_copy = words.take("copy|copies|duplicate|duplicates");
        if is_copy {
            words.take("of the|of");
        } else if position.is_none() {
            return Err(error);
        }
        Ok(Selection { position, is_copy, ..read_kinds_and_ends(cast, words)? })
    })
}

/// A stored script keeps its meaning, so the names in pictures count only if the words cannot be
/// read without them.
fn read_kinds_and_ends(cast: &Cast<'_>, mut words: Words<'_>) -> Result<Selection, String> {
    let plain = read_with(cast, words, take_name);
    let Ok(mut selection @ Selection { label: None, .. }) = plain else {
        return read_with(cast, words, take_any_name).or_else(|error| plain.map_err(|_| error));
    };
    let is_list = words.0.get(1).is_some_and(|word| matches!(word.gap, Gap::And | Gap::Comma));
    if let Some((name, kinds)) = take_shown_name(cast, &mut words)
        && !is_list
        && selection.kinds.as_ref().is_some_and(|(_, read)| *read != kinds)
    {
        selection.shadowed_name = Some(name);
    }
    Ok(selection)
}

fn read_with(cast: &Cast<'_>, mut words: Words<'_>, take: TakeName) -> Result<Selection, String> {
    let mut selection = Selection::default();
    while let Some((next, more)) = take(cast, &mut words) {
        let (name, kinds) = selection.kinds.get_or_insert_default();
        *name = [name.as_str(), if name.is_empty() { "" } else { " or " }, next].concat();
        kinds.extend(more);
    }
    words.take("everything|messages|message");
    let mut after_label = words;
    after_label.take("with|of|for");
    if let Some(word) = after_label.next().filter(|word| !word.is("from") && !word.is("to")) {
        selection.label = cast.labels.iter().take(LABELS_MAX).position(|it| *it == word.text);
        words = selection.label.map_or(words, |_| after_label);
    }
    while !words.is_empty() {
        let end = match (words.take("from"), words.take("to")) {
            (true, false) if selection.from.is_empty() => &mut selection.from,
            (false, true) if selection.to.is_empty() => &mut selection.to,
            (false, false) if selection.from.is_empty() && selection.to.is_empty() => {
                return Err(cast.unknown("message", words.first_text(), &names(cast)));
            }
            _ => return Err(cast.no_node(words)),
        };
        *end = cast.take_nodes(&mut words);
        if end.is_empty() {
            return Err(cast.no_node(words));
        }
    }
    Ok(selection)
}
