//! Reads what a condition says about nodes: `is leader`, `does not have term 3`.

use super::cast::{Cast, Who};
use super::data_tests::{self, DataTest, Qualifier};
use super::phrases;
use super::values::{self, Wanted};
use super::words::{Word, Words};
use crate::base::vocabulary::look_up;
use crate::base::wording::{is_shown_as, quoted};
use faultline_sim::Condition as Health;

pub(crate) enum NodeTest {
    Role(u8),
    Health(Health),
    /// Each entry by its term or its command.
    Log(Vec<String>),
    Field(FieldTest),
    Data(DataTest),
    /// It cannot be true of any node in any run, for this reason.
    Senseless(String),
}

pub(crate) struct FieldTest {
    pub(crate) id: &'static str,
    /// The other nodes that it is about.
    pub(crate) of: Vec<Who>,
    /// The readings of the value, of which there is at least one.
    pub(crate) readings: Vec<Wanted>,
}

impl NodeTest {
    pub(super) fn qualified(self, qualifier: Qualifier) -> Self {
        match self {
            Self::Senseless(_) => self,
            _ => Self::Data(DataTest::Qualified(qualifier, Box::new(self))),
        }
    }

    pub(super) fn unqualified(&self) -> &Self {
        match self {
            Self::Data(DataTest::Qualified(_, test)) => test.unqualified(),
            _ => self,
        }
    }

    /// The same test, for which the past does not count.
    fn at_present(self) -> Self {
        match self {
            Self::Data(DataTest::Qualified(Qualifier::Ever, test)) => *test,
            Self::Data(DataTest::Qualified(other, test)) => test.at_present().qualified(other),
            _ => self,
        }
    }
}

const HEALTH: [(&str, Health); 3] =
    [("up|running", Health::Up), ("down|crashed", Health::Down), ("paused", Health::Paused)];

const VERBS: &str = "is|are|has|have";
const ONE_THING: &str = "a condition checks one thing; write a line for each";

/// Reads a test in general words or in a phrase of the protocol, and whether nodes are to pass it.
pub(super) fn read(cast: &Cast<'_>, words: Words<'_>) -> Result<(NodeTest, bool), String> {
    let (test, is_wanted) = read_in_own_tense(cast, words)?;
    let mut start = words;
    start.take(VERBS);
    let is_present =
        start.take("still|now|no longer|does not have|do not have") && !start.take("not");
    Ok((if is_present { test.at_present() } else { test }, is_wanted))
}

fn read_in_own_tense(cast: &Cast<'_>, words: Words<'_>) -> Result<(NodeTest, bool), String> {
    let read = read_role_or_field(cast, words);
    if matches!(read, Err(_) | Ok((NodeTest::Senseless(_), _))) {
        let mut words = words;
        words.take_end("yet");
        let (plain, is_wanted) = without_denial(words);
        if let Some(test) = data_tests::read(cast, Words(&plain), !is_wanted) {
            return Ok((test, is_wanted));
        }
        // `has no x` denies `has x`.
        if is_wanted
            && let [verb, no, rest @ ..] = &plain[..]
            && no.is("no")
            && let plain = [std::slice::from_ref(verb), rest].concat()
            && let Some(test) = data_tests::read(cast, Words(&plain), true)
        {
            return Ok((test, false));
        }
    }
    let (test, is_wanted) = read?;
    Ok((in_time_of_phrase(cast, words, &test, is_wanted).unwrap_or(test), is_wanted))
}

/// Words such as `has accepted x` name a field or a role, but the phrasebook knows their time.
fn in_time_of_phrase(
    cast: &Cast<'_>,
    mut words: Words<'_>,
    general: &NodeTest,
    is_wanted: bool,
) -> Option<NodeTest> {
    words.take_end("yet");
    let (plain, is_affirmed) = without_denial(words);
    let phrase = phrases::read(cast, Words(&plain), !is_affirmed)?;
    let is_same = match (general, phrase.unqualified()) {
        (NodeTest::Field(one), NodeTest::Field(other)) => one.id == other.id,
        (NodeTest::Role(one), NodeTest::Role(other)) => one == other,
        _ => false,
    };
    // The denial can be a part of the general test, as in `has not heard`.
    is_same
        .then(|| if is_affirmed == is_wanted { phrase } else { phrase.qualified(Qualifier::Not) })
}

/// The words without "not", and whether they had none.
fn without_denial(words: Words<'_>) -> (Vec<Word>, bool) {
    let (mut rest, mut verb) = (words, &words.0[..0]);
    if rest.take(VERBS) {
        verb = &words.0[..1];
    }
    rest.take("still|now");
    let is_wanted = !rest.take("not|no longer|does not|do not|did not");
    rest.take("yet");
    ([verb, rest.0].concat(), is_wanted)
}

fn read_role_or_field(cast: &Cast<'_>, words: Words<'_>) -> Result<(NodeTest, bool), String> {
    if let Some(general) = cast.rephrased(words)
        && let test = read_general(cast, Words(&general))
        && (shown_role(cast, words).is_none() || has_sense(&test))
    {
        return test.map(|test| (test, true));
    }
    let (plain, is_wanted) = without_denial(words);
    if let Some(role) = shown_role(cast, Words(&plain)) {
        return Ok((role, is_wanted));
    }
    let general = cast.rephrased(Words(&plain)).unwrap_or(plain);
    // The name of a role can itself begin with "not", as in "not a member".
    let as_role = |error| whole_role(cast, words).map(|role| (role, true)).ok_or(error);
    read_general(cast, Words(&general)).map(|test| (test, is_wanted)).or_else(as_role)
}

fn has_sense(test: &Result<NodeTest, String>) -> bool {
    !matches!(test, Err(_) | Ok(NodeTest::Senseless(_)))
}

fn role_ids(cast: &Cast<'_>) -> Vec<&'static str> {
    cast.about().roles.iter().map(|role| role.id).collect()
}

fn take_role(cast: &Cast<'_>, words: &mut Words<'_>) -> Option<NodeTest> {
    u8::try_from(cast.take_one_of(words, &role_ids(cast))?).ok().map(NodeTest::Role)
}

/// The role whose id or shown name is all of these words, with or without "is".
pub(super) fn whole_role(cast: &Cast<'_>, words: Words<'_>) -> Option<NodeTest> {
    let mut rest = words;
    rest.take("is|are");
    let by_id = take_role(cast, &mut rest);
    if by_id.is_some() && rest.is_empty() { by_id } else { shown_role(cast, words) }
}

/// The role that pictures call so: `is a pre-candidate`, `has a value`, `has no posts`.
fn shown_role(cast: &Cast<'_>, mut words: Words<'_>) -> Option<NodeTest> {
    if words.take("is|are") {
        words.take("a|an|the");
    }
    let has = words.take("has|have");
    let is_meant = |name: &str| match name.strip_prefix("has ") {
        Some(rest) => has && is_shown_as(&words.text(), rest),
        None => (!has || name.starts_with("no ")) && is_shown_as(&words.text(), name),
    };
    let (_, id) = cast.vocabulary.shown_roles.iter().find(|(name, _)| is_meant(name))?;
    let index = role_ids(cast).iter().position(|known| known == id)?;
    u8::try_from(index).ok().map(NodeTest::Role)
}

pub(super) fn read_general(cast: &Cast<'_>, mut words: Words<'_>) -> Result<NodeTest, String> {
    if words.take("is|are") {
        words.take("a|an|the");
        if let Some((_, health)) = HEALTH.iter().find(|(names, _)| words.are(names)) {
            return Ok(NodeTest::Health(*health));
        }
        let written = words.text();
        let role = take_role(cast, &mut words);
        let role = role.ok_or_else(|| cast.unknown("role", &written, &role_ids(cast)))?;
        return words.finish(role).map_err(|text| [&text, "; ", ONE_THING].concat());
    }
    if !words.take("has|have") {
        let rule = "after the nodes comes “is” or “has”";
        return Err(match words.is_empty() {
            true => rule.to_owned(),
            false => format!("{rule}, not {}", quoted(&words.text())),
        });
    }
    let test = read_log(cast, words).map_or_else(|| read_field(cast, words), Ok);
    // Only a word of the protocol, such as "has left", can have a verb in it.
    let is_word = |field: &FieldTest| matches!(field.readings[..], [Wanted::Word(_)]);
    let has_word = matches!(&test, Ok(NodeTest::Field(field)) if is_word(field));
    if words.split_at(VERBS).is_some() && !has_word { Err(ONE_THING.to_owned()) } else { test }
}

fn read_log(cast: &Cast<'_>, mut words: Words<'_>) -> Option<NodeTest> {
    if !cast.vocabulary.has_logs {
        return None;
    }
    if words.are("no log|an empty log|empty logs|log empty") {
        return Some(NodeTest::Log(Vec::new()));
    }
    let is_field = cast.take_one_of(&mut { words }, &cast.facts.fields).is_some();
    if is_field || !words.take("the log|logs|log") {
        return None;
    }
    Some(match words.0 {
        [] => NodeTest::Senseless("list the entries of the log, or write “has no log”".to_owned()),
        entries => NodeTest::Log(entries.iter().map(|entry| entry.text.clone()).collect()),
    })
}

/// Reads `commit index 2` or `next index 3 for B`.
fn read_field(cast: &Cast<'_>, words: Words<'_>) -> Result<NodeTest, String> {
    // These include the fields of messages, about which a script that plays may ask in vain.
    let fields = &cast.facts.fields;
    // `term=3` is one word.
    let spaced = super::words::split(&words.text().replacen('=', " ", 1))?;
    let mut words = words;
    let field = cast.take_one_of(&mut words, fields).or_else(|| {
        let mut rest = Words(&spaced);
        cast.take_one_of(&mut rest, fields).inspect(|_| words = rest)
    });
    let unknown = || cast.unknown("field", words.first_text(), &cast.vocabulary.field_ids());
    let id = fields[field.ok_or_else(unknown)?];
    let (value, of) = match words.split_at("for") {
        Some((value, of)) => (value, cast.only_nodes(of)?),
        None => (words, Vec::new()),
    };
    if value.is_empty() {
        return Err(format!("the value of {id} is missing"));
    }
    Ok(check_field(cast, id, of, value).map_or_else(NodeTest::Senseless, NodeTest::Field))
}

/// Checks a field and its value against what the protocol declares.
pub(super) fn check_field(
    cast: &Cast<'_>,
    id: &'static str,
    of: Vec<Who>,
    value: Words<'_>,
) -> Result<FieldTest, String> {
    let vocabulary = cast.vocabulary;
    let forms = match (look_up(vocabulary.fields, id), look_up(vocabulary.peer_fields, id)) {
        (_, Some(forms)) => forms,
        (Some(forms), None) if of.is_empty() => forms,
        (Some(_), None) => {
            return Err(format!("{id} is not about another node, so leave out “for”"));
        }
        (None, None) => {
            let known = cast.lab.nearest_first(id, &vocabulary.field_ids());
            return Err(format!("only messages have the field {id}; nodes have {known}"));
        }
    };
    check_value(cast, id, forms, of, value)
}

pub(super) fn check_value(
    cast: &Cast<'_>,
    id: &'static str,
    forms: &'static str,
    of: Vec<Who>,
    value: Words<'_>,
) -> Result<FieldTest, String> {
    let readings = values::read(cast, forms, value);
    if readings.is_empty() {
        let (forms, value) = (values::described(forms), quoted(&value.text()));
        return Err(format!("{id} is {forms}, and never {value}"));
    }
    Ok(FieldTest { id, of, readings })
}
