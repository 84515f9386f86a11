//! Matches words against the forms of a phrasebook, such as `sends/pays N to NODE`, and writes the
//! general words that they stand for. The README lists the slots.

use super::cast::{Cast, Who};
use super::patterns::as_word;
use super::words::{Word, Words};

/// The slots that are numbers. A form can have each of them once.
const NUMBERS: [&str; 3] = ["N", "SLOT", "BALLOT"];

/// What the slots of a form have read, as a line would write it.
#[derive(Clone, Default)]
pub(super) struct Slots {
    texts: Vec<(&'static str, String)>,
    /// The nodes among them.
    pub(super) nodes: Vec<Who>,
    /// The words such as `x=1` among them.
    pub(super) assignments: Vec<String>,
}

impl Slots {
    pub(super) fn with(mut self, slot: &'static str, text: String) -> Self {
        self.texts.push((slot, text));
        self
    }

    pub(super) fn get(&self, slot: &str) -> Option<&str> {
        self.texts.iter().find(|(known, _)| *known == slot).map(|(_, text)| text.as_str())
    }

    /// The same as a value of JSON.
    pub(super) fn value(&self, slot: &str) -> Option<serde_json::Value> {
        let text = self.get(slot)?;
        match NUMBERS.contains(&slot) {
            true => text.parse::<u64>().ok().map(Into::into),
            false => Some(text.into()),
        }
    }

    /// General words, with each slot replaced by what it has read.
    pub(super) fn fill(&self, meaning: &str) -> String {
        let filled = meaning.split_inclusive([' ', '=']).map(|part| {
            let word = part.trim_end_matches([' ', '=']);
            [self.get(word).unwrap_or(word), &part[word.len()..]].concat()
        });
        filled.collect()
    }
}

/// Words as a line would write them, so that they are read as the same words again.
pub(super) fn written(words: &[Word]) -> String {
    let write = |word: &Word| match word.unquoted() {
        Some(text) => as_word(text),
        None if word.text.contains('"') => ["'", &word.text, "'"].concat(),
        None => ["\"", &word.text, "\""].concat(),
    };
    Vec::from_iter(words.iter().map(write)).join(" ")
}

/// The slots of a form, if one of its spellings is all of these words.
pub(super) fn read_all(cast: &Cast<'_>, form: &'static str, words: Words<'_>) -> Option<Slots> {
    readings(cast, form, words).into_iter().find(|(_, rest)| rest.is_empty()).map(|it| it.0)
}

/// Each way in which a form can read the start of these words, with the words that are left.
pub(super) fn readings<'w>(
    cast: &Cast<'_>,
    form: &'static str,
    words: Words<'w>,
) -> Vec<(Slots, Words<'w>)> {
    let mut all = Vec::new();
    for spelling in form.split(" | ") {
        let mut open = vec![(Slots::default(), words)];
        for (index, part) in spelling.split(' ').enumerate() {
            let optional = part.strip_prefix('[').and_then(|part| part.strip_suffix(']'));
            let step = |(slots, mut rest): (Slots, Words<'w>)| {
                let skipped = optional.map(|_| (slots.clone(), rest));
                let read = take(cast, optional.unwrap_or(part), index == 0, slots, &mut rest);
                read.map(|slots| (slots, rest)).into_iter().chain(skipped)
            };
            open = open.into_iter().flat_map(step).collect();
        }
        all.append(&mut open);
    }
    all
}

/// Reads one part of a form. The first one is a verb.
fn take(
    cast: &Cast<'_>,
    part: &'static str,
    is_verb: bool,
    mut slots: Slots,
    words: &mut Words<'_>,
) -> Option<Slots> {
    let all = words.0;
    if let Some((key_slot, value_slot)) = part.split_once('=') {
        let word = &words.next()?.text;
        let (key, value) = word.split_once('=')?;
        let is_number = value.parse::<u64>().is_ok();
        (!key.is_empty() && !value.is_empty() && (is_number || value_slot == "TEXT"))
            .then_some(())?;
        slots.assignments.push(word.clone());
        return Some(slots.with(key_slot, key.to_owned()).with(value_slot, value.to_owned()));
    }
    match part {
        _ if NUMBERS.contains(&part) => {
            let amount = words.first_text().trim_matches(['$', '€', '£', '%']).parse().ok();
            let number = words.next()?.number().or(amount)?;
            return Some(slots.with(part, number.to_string()));
        }
        "TEXT" => words.next().map(drop)?,
        "TEXTS" => (!std::mem::take(&mut words.0).is_empty()).then_some(())?,
        "NODE" | "NODES" | "FIRST" => {
            let nodes = cast.take_nodes(words);
            let fits = match (part, &nodes[..]) {
                ("NODES", [_, ..]) | ("NODE", [Who::Node(_) | Who::Leader]) => true,
                ("FIRST", [Who::Node(node)]) => node.index() == 0,
                _ => false,
            };
            fits.then(|| slots.nodes.extend(nodes))?;
        }
        _ => {
            let word = words.next()?;
            let is_it = |known: &str| word.is(known) || is_verb && is_form_of(word, known);
            return part.split('/').any(is_it).then_some(slots);
        }
    }
    Some(slots.with(part, written(&all[..all.len() - words.0.len()])))
}

/// Whether a word is the plural of a verb such as `sends`, which is also its infinitive.
fn is_form_of(word: &Word, verb: &str) -> bool {
    match verb {
        "has" => word.is("have"),
        "is" => word.is("are"),
        _ => word.unquoted().is_some_and(|stem| is_conjugated(verb, stem)),
    }
}

/// Whether a verb is the third person of another: `sends`, `pushes` or `retries`.
pub(super) fn is_conjugated(verb: &str, stem: &str) -> bool {
    let (verb, stem) = (verb.to_ascii_lowercase(), stem.to_ascii_lowercase());
    let needs_e = stem.ends_with(['s', 'x', 'h', 'o']);
    verb.strip_prefix(&stem) == Some(if needs_e { "es" } else { "s" })
        || verb.strip_suffix("ies").is_some_and(|start| stem.strip_suffix('y') == Some(start))
}

/// Whether a form begins with this verb.
pub(super) fn begins_with(form: &str, word: &Word) -> bool {
    let verbs = form.split(" | ").filter_map(|spelling| spelling.split(' ').next());
    verbs.flat_map(|verbs| verbs.split('/')).any(|verb| word.is(verb) || is_form_of(word, verb))
}
