//! Reads the first line and the settings, which together decide the protocol and its nodes.

use super::amounts;
use super::cast::Cast;
use super::lines::SourceLine;
use super::ranges::{self, Range};
use super::role_words::{self, group_of};
use super::words::{self, Word, Words};
use crate::base::lab::Lab;
use crate::base::limits::{NAME_CHARS_MAX, NODES_MAX};
use crate::base::report::{Remark, RemarkKind};
use crate::base::wording::{is_name_or_plural, is_same_name, list, quoted};
use faultline_kernel::{Knob, NodeId, Span, Unit};

pub(super) const ADVICE: &str =
    "a script begins with the protocol and its nodes, as in “raft A B C”";

/// The words that no node may be called. This list never grows: a word that a later release adds to
/// the grammar has to give way to a node of that name.
const KEYWORDS: &str = "all are ask at ballot because crash cut deliver everyone expect \
    from goal has have heal hide hint in is isolate late leader lost no not nothing only out \
    partition pause request restart resume round rounds seed set show task the time times title to \
    until using view wait within";

/// Some nodes of the first line.
#[derive(Default)]
struct Group {
    /// The index of its knob among the groups of the protocol, if the line names one.
    kind: Option<usize>,
    words: Vec<Word>,
}

impl Group {
    /// A single number counts the nodes, and several numbers are names.
    fn number(&self) -> Option<u64> {
        if let [only] = &self.words[..] { only.number() } else { None }
    }

    fn count(&self) -> u64 {
        self.number().unwrap_or(self.words.len() as u64)
    }
}

/// Returns the cast, and the warnings about the first line.
pub(super) fn read<'a>(
    lab: &'a dyn Lab,
    first: &SourceLine,
    others: &[SourceLine],
) -> Result<(Cast<'a>, Vec<Remark>), Remark> {
    let at_first = |text: String| Remark::error(first.number, text);
    let all = split(first).map_err(at_first)?;
    let mut words = Words(&all);
    let mut cast = read_protocol(lab, first, others.first(), &mut words).map_err(at_first)?;
    let protocol = Words(&all[..all.len() - words.0.len()]).text();
    words.take("with");
    if words.0.len() > 1 {
        words.take("nodes");
    }
    let stray_role = role_words::check(&cast, &protocol, words.0, others).map_err(at_first)?;
    let groups = read_groups(&cast, words).map_err(at_first)?;
    let has_groups = groups.iter().any(|group| group.kind.is_some());
    if !has_groups && !groups.is_empty() {
        for (knob, value) in cast.vocabulary.without_groups {
            set(&mut cast, knob, *value).map_err(at_first)?;
        }
    }
    let mut settings = Vec::new();
    for line in others {
        let knob =
            read_setting(&mut cast, line).map_err(|text| Remark::error(line.number, text))?;
        settings.extend(knob.map(|id| (line.number, id)));
    }
    let given = Vec::from_iter(settings.iter().map(|(_, id)| cast.value_of(id)));
    match &groups[..] {
        [all] if !has_groups => set_size(&mut cast, all.count()).map_err(at_first)?,
        _ => {
            for group in &groups {
                let knob = knob_of(&cast, group);
                set(&mut cast, knob, group.count()).map_err(at_first)?;
            }
        }
    }
    for ((line, id), value) in settings.iter().zip(given) {
        if cast.value_of(id) != value {
            return Err(Remark::error(*line, format!("the first line already decides {id}")));
        }
    }
    let last_setting = settings.last().map_or(first.number, |(line, _)| *line);
    let members = lab.members(cast.about().id, &cast.values);
    let members = members.map_err(|text| Remark::error(last_setting, text))?;
    name_nodes(&mut cast, &groups, members).map_err(at_first)?;
    let of_groups = groups.iter().find_map(|it| broken_range(it).or_else(|| split_number(it)));
    let warnings = [stray_role, miscount(&cast, words), of_groups];
    let warning = |text| Remark::new(first.number, RemarkKind::Warning, text);
    Ok((cast, warnings.into_iter().flatten().map(warning).collect()))
}

/// The words of a first line, without its colons, its comment, and the braces of `{A, B, C}`.
pub(super) fn split(line: &SourceLine) -> Result<Vec<Word>, String> {
    let mut words = words::split(&line.text)?;
    let is_comment = |word: &Word| word.unquoted().is_some_and(|text| text.starts_with("//"));
    words.truncate(words.iter().position(is_comment).unwrap_or(words.len()));
    for word in words.iter_mut().filter(|word| word.unquoted().is_some()) {
        word.text = word.text.trim_matches(['{', '}']).to_owned();
    }
    words.retain(|word| !word.is(":") && !word.is(""));
    Ok(words)
}

/// The warning for `3 participants`, where one of the three nodes is the coordinator.
fn miscount(cast: &Cast<'_>, mut words: Words<'_>) -> Option<String> {
    let (count, knob) = (words.take_number()?, size_knob(cast));
    let value = cast.value_of(knob);
    (words.are(knob) && value != count)
        .then(|| format!("the number counts all nodes, so {knob} is {value}, not {count}"))
}

/// The warning for a single name such as `S5-S1` or `S1-Sn`.
fn broken_range(group: &Group) -> Option<String> {
    let [name] = &group.words[..] else { return None };
    let Range { first, last, .. } = Range::at_start(&group.words)?;
    let is_letter = |end: &str| end.parse().is_ok_and(char::is_alphabetic);
    (ranges::numbered(&first).is_some() || is_letter(&first) && is_letter(&last)).then(|| {
        format!("{} is the name of one node; a range is written “S1-S5”", quoted(&name.text))
    })
}

/// The warning for `1,000`, which is a list of two names.
fn split_number(group: &Group) -> Option<String> {
    let text = Words(&group.words).written();
    let count = amounts::whole(&text).filter(|_| group.words.len() > 1 && text.contains(",0"))?;
    Some(format!("{} is a list of names here, not {count}; {}", quoted(&text), too_many_nodes()))
}

pub(super) fn read_protocol<'a>(
    lab: &'a dyn Lab,
    line: &SourceLine,
    next: Option<&SourceLine>,
    words: &mut Words<'_>,
) -> Result<Cast<'a>, String> {
    let name = words.take_name(|name| lab.has_protocol(name).then(|| name.to_owned()));
    // Hyphens make no difference in the name of a protocol, so `- raft` is found.
    let is_dashed = |line: &SourceLine| line.text.starts_with("- ");
    if let Some((mark, _)) = line.list_mark()
        && (name.is_none() || is_dashed(line) && next.is_some_and(is_dashed))
    {
        return Err(format!(
            "{ADVICE}, not with {}; remove any line numbers or marks of a list or a quotation",
            quoted(mark)
        ));
    }
    let facts = lab.protocol(name.as_deref().unwrap_or(words.first_text()));
    let facts =
        facts.map_err(|text| if name.is_some() { text } else { [ADVICE, "; ", &text].concat() })?;
    let vocabulary =
        facts.vocabulary.ok_or_else(|| format!("{} has no scripts", facts.about.id))?;
    let (values, settings) =
        (facts.knobs.iter().map(|it| it.default).collect(), facts.settings.clone());
    let mut cast = Cast {
        lab,
        facts,
        vocabulary,
        values,
        seed: 1,
        names: Vec::new(),
        has_roles: false,
        classes: Vec::new(),
        has_actor_lines: false,
        labels: Vec::new(),
        disk: faultline_kernel::SpanRange::default(),
        origin: None,
    };
    let settings = settings.iter().map(|(knob, value)| (knob.as_str(), *value));
    for (knob, value) in vocabulary.defaults.iter().copied().chain(settings) {
        set(&mut cast, knob, value)?;
    }
    Ok(cast)
}

/// Reads `A B C`, `5`, `5 servers`, `proposers P1 P2, acceptors A B C` or `2 proposers`.
fn read_groups(cast: &Cast<'_>, mut words: Words<'_>) -> Result<Vec<Group>, String> {
    let kind_of = |word: &Word| group_of(cast, word);
    if let [number, noun] = words.0
        && number.number().is_some()
        && (noun.is("nodes") || noun.is("servers") || noun.is(size_knob(cast)))
        && cast.vocabulary.groups.is_empty() | kind_of(noun).is_none()
    {
        words.0 = &words.0[..1];
    }
    let numbers_first = words.0.last().and_then(kind_of).is_some();
    let mut groups = vec![Group::default()];
    for word in words.0 {
        let last = groups.len() - 1;
        match kind_of(word) {
            None => groups[last].words.push(word.clone()),
            kind if groups.iter().any(|group| group.kind == kind) => {
                return Err(format!("{} is there twice", quoted(&word.text)));
            }
            kind if numbers_first => {
                groups[last].kind = kind;
                groups.push(Group::default());
            }
            kind => groups.push(Group { kind, words: Vec::new() }),
        }
    }
    groups.retain(|group| group.kind.is_some() || !group.words.is_empty());
    for group in &mut groups {
        group.words = ranges::expanded(&group.words);
        if let Some(mark) = group.words.iter().find(|word| is_punctuation(word)) {
            return Err(format!(
                "{} is no name; write a list such as “A B C” or a range such as “S1-S5”, and begin \
                 a comment with #",
                quoted(&mark.text)
            ));
        }
    }
    let is_number = |word: &Word| word.number().is_some();
    let is_mixed = |it: &Group| it.words.iter().any(is_number) && !it.words.iter().all(is_number);
    match groups.iter().any(is_mixed) {
        true => Err("write either the number of nodes, or their names".to_owned()),
        false => Ok(groups),
    }
}

/// Other symbols, such as emoji, can be names.
pub(super) fn is_punctuation(word: &Word) -> bool {
    let is_mark = |letter: char| letter.is_ascii_punctuation() || "…⋯·•→←↔⇒".contains(letter);
    word.unquoted().is_some_and(|text| text.chars().all(is_mark))
}

fn size_knob(cast: &Cast<'_>) -> &'static str {
    cast.vocabulary.size.unwrap_or(cast.facts.knobs[0].id)
}

/// Nodes before the first name of a group belong to the first group.
fn knob_of(cast: &Cast<'_>, group: &Group) -> &'static str {
    cast.vocabulary.groups[group.kind.unwrap_or(0)]
}

/// Whether a line is `set` or `seed`, and not about a message with such a name.
pub(super) fn is_setting(words: Words<'_>) -> bool {
    let keyword = words.first_text().split('=').next().unwrap_or_default();
    ["set", "seed"].iter().any(|known| keyword.eq_ignore_ascii_case(known))
        && words.split_at("is lost|are lost|is late|are late|only to").is_none()
}

/// Reads `set` or `seed`, and returns the id of the knob that the line sets.
pub(super) fn read_setting(
    cast: &mut Cast<'_>,
    line: &SourceLine,
) -> Result<Option<String>, String> {
    let words = words::split(&line.text).unwrap_or_default();
    let mut words = Words(&words);
    if !is_setting(words) {
        return Ok(None);
    }
    if !words.take("set :|set") {
        let text = words.written();
        let number = text.trim_start_matches(|it: char| it.is_alphabetic() || " :=+".contains(it));
        cast.seed = amounts::whole(number).ok_or("the seed is a whole number, as in “seed 7”")?;
        return Ok(None);
    }
    let text = words.written().replacen(" to ", "=", 1);
    let parts = text.split_once('=').or(split_value(&text).filter(|_| !has_knob(cast, &text)));
    let (name, value) = parts.unwrap_or((&text, "1"));
    let mut other_names = cast.vocabulary.phrasebook.settings.iter();
    let name = other_names.find(|(other, _)| is_same_name(other, name)).map_or(name, |it| it.1);
    let knob = cast.lab.knob(cast.about().id, name, value);
    let is_knob = knob.as_ref().is_ok_and(|(id, _)| has_knob(cast, id));
    if !is_knob && super::network_settings::read(cast, words)? {
        return Ok(None);
    }
    let (id, value) = knob?;
    let knob = cast.facts.knobs.iter().find(|knob| knob.id == id);
    if parts.is_none() && knob.is_some_and(|knob| knob.unit != Unit::Switch) {
        return Err(format!("{id} needs a value, as in “set {id} = {}”", cast.value_of(&id)));
    }
    set(cast, &id, value).map(|()| Some(id))
}

/// Splits a setting without `=` before its value, which may have several words, as `1 500 ms` has.
fn split_value(text: &str) -> Option<(&str, &str)> {
    let is_value = |rest: &str| {
        amounts::is_time(rest) || amounts::share(rest).is_some() || amounts::whole(rest).is_some()
    };
    let mut splits = text.match_indices(' ').map(|(at, _)| (&text[..at], &text[at + 1..]));
    splits.find(|(_, rest)| is_value(rest)).or(text.rsplit_once(' '))
}

/// The value of a knob, with its unit if it is a time.
pub(crate) fn value_text(knob: &Knob, value: u64) -> String {
    match knob.unit {
        Unit::Millis => amounts::span_text(Span(value.saturating_mul(1_000))),
        Unit::Count | Unit::Switch => value.to_string(),
    }
}

pub(super) fn has_knob(cast: &Cast<'_>, name: &str) -> bool {
    cast.facts.knobs.iter().any(|knob| is_name_or_plural(name, knob.id))
}

pub(super) fn set(cast: &mut Cast<'_>, id: &str, value: u64) -> Result<(), String> {
    let knobs = cast.facts.knobs;
    let Some(index) = knobs.iter().position(|knob| knob.id == id) else {
        return Err(cast.unknown("setting", id, &Vec::from_iter(knobs.iter().map(|it| it.id))));
    };
    let (min, max) = (knobs[index].min, knobs[index].max);
    if !(min..=max).contains(&value) {
        let [min, max, value] = [min, max, value].map(|it| value_text(&knobs[index], it));
        return Err(format!("{id} goes from {min} to {max}, so it cannot be {value}"));
    }
    cast.values[index] = value;
    Ok(())
}

/// Finds the value of the size knob with which there are so many nodes in all.
fn set_size(cast: &mut Cast<'_>, count: u64) -> Result<(), String> {
    if count > NODES_MAX as u64 {
        return Err(too_many_nodes());
    }
    let (id, knob) = (cast.about().id, size_knob(cast));
    // If a protocol always has the same nodes, its first knob is about something else.
    if cast.lab.members(id, &cast.values).is_ok_and(|members| members as u64 == count) {
        return Ok(());
    }
    let (mut sizes, mut objection) = (Vec::new(), None);
    for value in 0..=NODES_MAX as u64 {
        if set(cast, knob, value).is_err() {
            continue;
        }
        match cast.lab.members(id, &cast.values) {
            Ok(members) if members as u64 == count => return Ok(()),
            Ok(members) => sizes.push(members),
            Err(text) if value == count || objection.is_none() => objection = Some(text),
            Err(_) => {}
        }
    }
    sizes.dedup();
    let possible = match &sizes[..] {
        [] => return Err(objection.unwrap_or_default()),
        [first, .., last] if first + sizes.len() == last + 1 => format!("{first} to {last}"),
        _ => list(&Vec::from_iter(sizes.iter().map(usize::to_string))).replace(" and ", " or "),
    };
    let objection = objection.map(|text| [", because ", &text].concat()).unwrap_or_default();
    Err(format!("with these settings {id} has {possible} nodes, not {count}{objection}"))
}

pub(super) fn too_many_nodes() -> String {
    format!("a script has at most {NODES_MAX} nodes")
}

fn name_nodes(cast: &mut Cast<'_>, groups: &[Group], members: usize) -> Result<(), String> {
    if members > NODES_MAX {
        return Err(too_many_nodes());
    }
    cast.names = (0..).map(NodeId).take(members).map(|node| node.to_string()).collect();
    for group in groups.iter().filter(|group| group.number().is_none()) {
        let before = cast.vocabulary.groups.iter().take(group.kind.unwrap_or(0));
        let first: u64 = before.map(|knob| cast.value_of(knob)).sum();
        for (index, word) in (usize::try_from(first).unwrap_or(members)..).zip(&group.words) {
            check_name(cast, &word.text)?;
            let name =
                cast.names.get_mut(index).ok_or("the settings leave fewer nodes than this")?;
            name.clone_from(&word.text);
        }
    }
    check_distinct(cast)
}

pub(super) fn check_distinct(cast: &Cast<'_>) -> Result<(), String> {
    match (0..cast.names.len()).find(|index| cast.names[..*index].contains(&cast.names[*index])) {
        Some(index) => Err(format!("two nodes are called {}", quoted(&cast.names[index]))),
        None => Ok(()),
    }
}

pub(crate) fn is_keyword(word: &Word) -> bool {
    KEYWORDS.split(' ').any(|keyword| word.is(keyword))
}

pub(super) fn check_name(cast: &Cast<'_>, name: &str) -> Result<(), String> {
    let verbs = cast.vocabulary.requests.iter().filter_map(|(it, _)| it.split(' ').next());
    let mut keywords = KEYWORDS.split(' ').chain(verbs);
    let problem = if keywords.any(|keyword| keyword.eq_ignore_ascii_case(name)) {
        "it is a keyword".to_owned()
    } else if name.contains(['|', '=']) {
        "a name has no | or =".to_owned()
    } else if name.chars().count() > NAME_CHARS_MAX {
        format!("a name has at most {NAME_CHARS_MAX} characters")
    } else {
        return Ok(());
    };
    Err(format!("a node cannot be called {}: {problem}", quoted(name)))
}
