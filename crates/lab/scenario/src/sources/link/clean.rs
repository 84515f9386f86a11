//! Finds the link in a text as users paste it, and gives it the spelling that we write.

use super::unescape::unescape;
use super::{
    CONCEPT_TABS, NO_SCENE, PARAMETERS, READ_CHARS_MAX, SCRIPT_PREFIX, library_link, unpack,
};
use crate::Error;
use crate::base::typography::{find_name, is_dash};
use crate::catalogue::protocol_catalogue::STARTS;
use crate::catalogue::protocol_names;
use crate::sources::library;

/// Stands after a value whose end a program has left out.
pub(super) const CUT: char = '…';
/// Into how many pieces line breaks may have cut a name.
const PIECES_MAX: usize = 16;
/// How the names of the parameters begin that only count visitors.
const TRACKING: [&str; 12] = [
    "utm_", "mc_", "mtm_", "pk_", "_hs", "_ga", "_gl", "fbclid", "gclid", "msclkid", "igsh",
    "mkt_tok",
];

/// The fragment, without `#`, of the link in a text: a whole address or its end, also if mail or a
/// course system has encoded, wrapped or quoted it, or has put other text around it.
///
/// Clean the text as it came, and only once. Parameters that do not exist stay, unless they only
/// count visitors: see [`super::unknown_param`].
///
/// # Errors
/// If the text is too long, has links to different runs, or is an address with nothing after `#`.
pub fn clean(text: &str) -> Result<String, Error> {
    let length = text.strip_prefix('#').unwrap_or(text).len();
    if length > READ_CHARS_MAX {
        return Err(Error::new(format!(
            "the link has {length} characters; {READ_CHARS_MAX} are read at most"
        )));
    }
    if let Some(script) = readable_script(text) {
        return Ok(script.to_owned());
    }
    let text = unescape(text);
    let is_address = text.split(['#', '=']).next().is_some_and(|it| it.contains(['/', '?']));
    let (mut found, mut last) = (None::<String>, String::new());
    let mut pieces = text.split('#').skip(usize::from(is_address)).peekable();
    while let Some(piece) = pieces.next() {
        // Of a link in Markdown, `[text](address)`, the address counts.
        let is_label = piece.split_once("](").is_some_and(|(label, _)| !label.contains('['));
        if is_label && pieces.peek().is_some() {
            continue;
        }
        last = fragment(piece);
        match &found {
            _ if !names_a_place(&last) => {}
            None => found = Some(last.clone()),
            Some(first) if is_same_link(first, &last) => {}
            Some(_) => return Err(Error::new("there are several links; give one of them")),
        }
    }
    match found.unwrap_or(last) {
        empty if empty.is_empty() && is_address => {
            Err(Error::new("the link is empty or incomplete: no scenario follows a # in it"))
        }
        fragment => Ok(fragment),
    }
}

/// Whether a text has a link to a scenario, a concept or a tour in it, be it a broken one.
#[must_use]
pub fn is_in(text: &str) -> bool {
    text.len() <= READ_CHARS_MAX
        && (readable_script(text).is_some()
            || unescape(text).split('#').any(|piece| names_a_place(&fragment(piece))))
}

/// The fragment of a link that has a script as readable text. Such a text can have any punctuation,
/// so it ends only with its line, or with the mark that closes the link.
fn readable_script(text: &str) -> Option<&str> {
    let (before, fragment) = text.split_once('#').unwrap_or(("", text));
    let mut opened = before.chars().rev().take_while(|letter| *letter != ' ');
    let end = opened.find_map(|letter| match letter {
        '<' => Some('>'),
        '(' => Some(')'),
        '"' | '\'' => Some(letter),
        _ => None,
    });
    let line = fragment.split(['\r', '\n']).next().filter(|it| it.starts_with(SCRIPT_PREFIX))?;
    Some(end.and_then(|end| line.rsplit_once(end)).map_or(line, |(link, _)| link).trim_end())
}

/// The options with these names in a query that was treated like a link in [`clean`]. Names and
/// values are in lower case.
#[must_use]
pub fn clean_query(query: &str, names: &[&'static str]) -> Vec<(&'static str, String)> {
    let known = |part: &str| {
        let name = key(part.split('=').next().unwrap_or(part));
        names.iter().copied().find(|known| *known == name)
    };
    let mut options = Vec::new();
    for written in query.split(['&', '?']) {
        // The `&` of `&amp;` is gone with the split, and one that was encoded comes to light.
        let part = unescape(&["&", written].concat());
        let (part, has_ended) = part.split_once('#').map_or((&*part, false), |it| (it.0, true));
        // What another program has encoded in a value of its own is not for us.
        let first = part.split('&').find(|option| !option.is_empty());
        if written.contains('=') && first.is_some_and(|first| known(first).is_none()) {
            continue;
        }
        options.extend(part.split(['&', '?']).filter_map(|option| {
            let value = option.split_once('=').map_or("", |(_, value)| value);
            Some((known(option)?, without_spaces(trim_end(value)).to_ascii_lowercase()))
        }));
        if has_ended {
            break;
        }
    }
    options
}

fn names_a_place(fragment: &str) -> bool {
    let names =
        |part: &str| ["s1=", "p=", "scene=", "c=", "tour="].iter().any(|it| part.starts_with(it));
    fragment == "map" || names_a_course(fragment) || fragment.split('&').any(names)
}

/// Whether a text has a link to a course in it, in any form that [`clean`] takes.
#[must_use]
pub fn is_course(text: &str) -> bool {
    clean(text).is_ok_and(|fragment| names_a_course(&fragment))
}

pub(super) fn names_a_course(fragment: &str) -> bool {
    fragment.starts_with("k1=") || fragment.starts_with("course=")
}

/// A course or a tour stands first: elsewhere these names are those of other programs.
fn is_of_course_or_tour(name: &str, first: Option<&String>) -> bool {
    match first {
        None => matches!(name, "k1" | "course" | "tour"),
        Some(first) if first.starts_with("tour=") => name == "chapter",
        Some(first) => name == "item" && names_a_course(first),
    }
}

/// The tab of a concept's page with which a part begins, if it directly follows the concept.
fn concept_tab(part: &str, before: &[String]) -> Option<String> {
    let word = key(part.trim_start().split(|it| it == ' ' || ends_link(it)).next()?);
    let follows_concept = matches!(before, [concept] if concept.starts_with("c="));
    (follows_concept && CONCEPT_TABS.contains(&&*word)).then_some(word)
}

/// What follows a record is still part of it here.
fn is_same_link(one: &str, other: &str) -> bool {
    let json = |fragment: &str| unpack(fragment.split_once("1=")?.1).ok();
    one == other || json(one).is_some_and(|one| Some(one) == json(other))
}

/// The clean form of what follows a `#`.
fn fragment(text: &str) -> String {
    // Browsers append `:~:text=…` to a link to selected words.
    let text = text.split(":~:").next().unwrap_or(text);
    let named = |part| {
        let (name, value) = str::split_once(part, '=')?;
        Some((key(name), value))
    };
    let protocol = text.split(['&', '?']).filter_map(named).find(|(name, _)| name == "p");
    let protocol = protocol.map(|(_, written)| value("p", written, "").0).unwrap_or_default();
    let mut parts: Vec<String> = Vec::new();
    // Whether other text has begun, and whether a query was appended.
    let (mut has_ended, mut is_query) = (false, false);
    for piece in text.split('?') {
        for part in piece.split('&') {
            if let Some(tab) = concept_tab(part, &parts) {
                parts.push(tab);
                has_ended = true;
                continue;
            }
            match named(part) {
                // In a query it counts milliseconds.
                Some((name, _)) if name == "t" && is_query => parts.push(["?", part].concat()),
                Some((name, written)) if name == "c" || PARAMETERS.contains(&&*name) => {
                    let (value, is_last) = value(&name, written, protocol_names::id_of(&protocol));
                    // A record comes first.
                    let has_record = parts.first().is_some_and(|it| it.starts_with("s1="));
                    let place = if name == "s1" && !has_record { 0 } else { parts.len() };
                    parts.insert(place, [&name, "=", &value].concat());
                    has_ended |= is_last;
                }
                Some((name, written)) if is_of_course_or_tour(&name, parts.first()) => {
                    let (value, is_last) = value(&name, written, "");
                    parts.push([&name, "=", &value].concat());
                    has_ended |= is_last;
                }
                Some((name, _)) if TRACKING.iter().any(|it| name.starts_with(it)) => {
                    is_query = false;
                    has_ended |= part.contains(' ');
                }
                None if key(part) == "map" => parts.push("map".to_owned()),
                _ if has_ended || trim_end(part).is_empty() => {}
                _ => parts.push(trim_end(part).to_owned()),
            }
        }
        is_query = !parts.is_empty();
    }
    replace_alias(&mut parts, &protocol);
    parts.join("&")
}

/// Writes the protocol's id for its alias. The name of a variant adds its story if the link has
/// none, and stays in a link to a run without a story, whose knobs it sets.
fn replace_alias(parts: &mut [String], protocol: &str) {
    let Some(name) = protocol_names::find(protocol) else { return };
    let value = |key: &str| parts.iter().find_map(|part| part.strip_prefix(key));
    let replacement = match (name.story, value("scene="), value("s1=")) {
        (Some(_), Some(scene), None) if scene == NO_SCENE || STARTS.contains(&scene) => return,
        (Some(story), None, None) => library_link(name.id, story),
        _ => ["p=", name.id].concat(),
    };
    if let Some(part) = parts.iter_mut().find(|part| part.starts_with("p=")) {
        *part = replacement;
    }
}

/// As [`known_name`]. An id comes first, because the words after it may be those of a sentence.
fn protocol_name(words: &[&str]) -> (String, usize) {
    let ids = library::protocol_ids();
    let (id, count) = known_name(words, &ids);
    if ids.contains(&&*id) {
        return (id, count);
    }
    known_name(words, &protocol_names::aliases().map(|alias| alias.name).collect::<Vec<_>>())
}

/// The name of a protocol or the id of a tour, and how many words it takes. Only the page knows
/// those ids, so one that a line break has cut is joined only after a hyphen.
fn tour_name(words: &[&str]) -> (String, usize) {
    let hyphenated = words.iter().take_while(|word| word.ends_with(is_dash)).count();
    let (mut name, mut count) = protocol_name(words);
    if (count..words.len()).contains(&hyphenated) {
        count = hyphenated + 1;
        name = words[..count].concat();
    }
    (trim_end(&name).chars().map(|it| if is_dash(it) { '-' } else { it }).collect(), count)
}

/// The name of a parameter, without the punctuation before it.
fn key(written: &str) -> String {
    let name = written.trim_start_matches(|it: char| !it.is_ascii_alphanumeric());
    let name = without_spaces(trim_end(name)).to_ascii_lowercase();
    // Of `_ga` and `_t` the underscore is a part; of `_p=raft_` in Markdown it is not.
    if written.starts_with('_')
        && !["p", "s1", "c", "map", "k1", "course", "tour"].contains(&&*name)
    {
        ["_", &name].concat()
    } else {
        name
    }
}

/// The value of a known parameter, and whether other text follows it.
fn value(name: &str, written: &str, protocol: &str) -> (String, bool) {
    let written = written.trim_start_matches(ends_link);
    let (inside, outside) = written.split_at(written.find(ends_link).unwrap_or(written.len()));
    if matches!(name, "s1" | "k1") {
        // The compressed data tell where they end, so text that follows does no harm.
        let letters = inside.chars().filter(|it| !matches!(it, ' ' | '='));
        let letters = letters.map(|it| if is_dash(it) { '-' } else { it });
        let is_base64 = |it: &char| it.is_ascii_alphanumeric() || matches!(it, '-' | '_');
        let record: String = letters.take_while(is_base64).collect();
        let has_ended = record.len() < written.len();
        return (record, has_ended);
    }
    let words: Vec<&str> = inside.split(' ').filter(|word| !word.is_empty()).collect();
    let (mut value, count) = match name {
        "p" => protocol_name(&words),
        "tour" => tour_name(&words),
        "scene" => {
            known_name(&words, &[&library::scenario_ids(protocol)[..], &[NO_SCENE]].concat())
        }
        "course" => known_name(&words, &[]),
        "c" => (trim_end(&words.concat()).to_ascii_lowercase(), words.len()),
        _ => number(&words),
    };
    let (taken, rest) = words.split_at(count.min(words.len()));
    let is_parameter = |word: &&str| {
        word.split_once('=').is_some_and(|(name, _)| PARAMETERS.contains(&&*key(name)))
    };
    if rest.iter().any(is_parameter) {
        // An `&` is missing, and without what follows this would be another run.
        return (inside.to_owned(), false);
    }
    let is_cut = taken.last().is_some_and(|word| word.ends_with("..."))
        || rest.is_empty() && outside.starts_with(CUT);
    if is_cut && name != "scene" {
        value.push(CUT);
    }
    (value, !rest.is_empty() || !outside.is_empty())
}

/// The longest of the known names that the first words spell, and how many words that takes. If
/// there is none, the first word.
fn known_name(words: &[&str], known: &[&'static str]) -> (String, usize) {
    let spelled = (1..=words.len().min(PIECES_MAX)).rev().find_map(|count| {
        let joined = words[..count].concat();
        let written = trim_end(&joined);
        let is_cut = written.ends_with('-') && known.iter().any(|it| it.starts_with(written));
        Some((find_name(written, known).filter(|_| !is_cut)?, count))
    });
    let (name, count) = spelled.unwrap_or((trim_end(words.first().unwrap_or(&"")), 1));
    (name.to_owned(), count)
}

/// The number that the first words spell, and how many words that takes.
fn number(words: &[&str]) -> (String, usize) {
    let is_digits = |word: &str| !word.is_empty() && word.bytes().all(|it| it.is_ascii_digit());
    let goes_on = |pair: &&[&str]| is_digits(pair[0]) && is_digits(trim_end(pair[1]));
    let count = words.len().min(1 + words.windows(2).take_while(goes_on).count());
    // In `seed=4 2 questions` the 2 may belong to either. With its space the value is refused.
    let is_ambiguous = count < words.len() && is_digits(words[count - 1]);
    (trim_end(&words[..count].join(if is_ambiguous { " " } else { "" })).to_owned(), count)
}

/// Quotation marks, brackets, and all punctuation outside ASCII.
fn ends_link(letter: char) -> bool {
    let is_punctuation = matches!(
        letter,
        '\u{a1}'..='\u{bf}' | '\u{2016}'..='\u{206f}' | '\u{3001}'..='\u{303f}'
            | '\u{ff01}'..='\u{ff0f}'
    );
    is_punctuation || "\"'`<()[]{}".contains(letter)
}

/// Without the punctuation of the sentence around it. `-` and `%` show that a link was cut.
fn trim_end(text: &str) -> &str {
    let is_mark = |it: char| it.is_ascii_punctuation() && !matches!(it, '-' | '%');
    text.trim_end_matches(|it| is_mark(it) || it == ' ' || ends_link(it))
}

fn without_spaces(text: &str) -> String {
    text.chars().filter(|letter| *letter != ' ').collect()
}
