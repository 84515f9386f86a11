//! Reads the value in a condition by the forms that its protocol declares, such as `{node}` or
//! `{number} of {number}`. The README lists the slots.

use super::cast::{Cast, Who};
use super::words::{self, Word, Words};
use crate::base::wording::{is_same_name, is_shown_as};
use faultline_kernel::{NodeId, Span, Value};
use std::ops::RangeInclusive;

/// One way to read the value in a condition.
pub(crate) enum Wanted {
    Nothing,
    Node(Who),
    /// Nodes, and the signs between groups of them.
    Nodes {
        parts: Vec<Value>,
        is_ordered: bool,
    },
    Span(Span),
    /// A number within these bounds.
    Within(RangeInclusive<u64>),
    /// One of the protocol's own words.
    Word(&'static str),
    /// A text that a request has brought.
    Text(String),
    /// A text whose letters requests have brought.
    Letters(String),
    /// A field has each of these values, which are split into [`tokens`].
    Values(Vec<Vec<String>>),
    /// Texts from requests, which are compared with all values of a field.
    List(Vec<String>, ListTest),
}

/// How some texts are among the values of a field.
#[derive(Clone, Copy)]
pub(crate) enum ListTest {
    /// In this order. A denial of that is [`Self::HasAny`].
    Has,
    HasAny,
    /// In this order, which is also all that a denial denies.
    HasInOrder,
    /// In this order, and without any others.
    Is,
}

/// The signs between groups of nodes.
const SIGNS: [&str; 2] = ["→", "+"];

/// All readings of a value; none if no field with these forms can ever have it.
pub(crate) fn read(cast: &Cast<'_>, forms: &'static str, words: Words<'_>) -> Vec<Wanted> {
    let text = words.text();
    let mut readings =
        Vec::from_iter(forms.split(" or ").filter_map(|it| read_as(cast, it, words)));
    // In quotation marks, "none" can be a text like any other.
    let is_text = forms.contains("{text}") && words.0.iter().any(|word| word.unquoted().is_none());
    let is_none =
        !is_text && ["none", "nothing", "nobody"].iter().any(|word| is_same_name(word, &text));
    if is_none || (forms.contains("{count}") && text.parse() == Ok(0_u64)) {
        readings.push(Wanted::Nothing);
    }
    if is_none && forms.contains("{count}") {
        readings.push(Wanted::Values(vec![tokens("0")]));
    }
    let mut rest = words;
    if forms.split(" or ").any(|form| matches!(form, "{number}" | "{count}"))
        && let Some(bounds) = take_bounds(&mut rest).filter(|_| rest.is_empty())
    {
        let takes_none = forms.contains("{count}") && bounds.contains(&0);
        readings.extend(takes_none.then_some(Wanted::Nothing));
        readings.push(Wanted::Within(bounds));
    }
    // Where no list is possible, `1,500` is one number.
    let joined = super::amounts::without_grouping(&words.written()).filter(|_| readings.is_empty());
    match joined.and_then(|text| words::split(&text).ok()).filter(|it| it.len() < words.0.len()) {
        Some(joined) => read(cast, forms, Words(&joined)),
        None => readings,
    }
}

/// Reads `at least 3`, `at most 3`, `more than 3` or `fewer than 3`.
pub(super) fn take_bounds(words: &mut Words<'_>) -> Option<RangeInclusive<u64>> {
    let mut rest = *words;
    let bounds = if rest.take("at least") {
        rest.take_number()?..=u64::MAX
    } else if rest.take("more than") {
        rest.take_number()?.checked_add(1)?..=u64::MAX
    } else if rest.take("at most") {
        0..=rest.take_number()?
    } else {
        rest.take("fewer than|less than").then_some(())?;
        0..=rest.take_number()?.checked_sub(1)?
    };
    *words = rest;
    Some(bounds)
}

fn read_as(cast: &Cast<'_>, form: &'static str, words: Words<'_>) -> Option<Wanted> {
    let text = words.text();
    let fitting = |form, text: &str| Some(tokens(text)).filter(|tokens| fits(form, tokens));
    Some(match form {
        "{node}" if cast.has_leaders() && words.are("the leader") => Wanted::Node(Who::Leader),
        "{node}" => Wanted::Node(Who::Node(cast.node_without_zeros(&text)?)),
        "{nodes}" | "{chain}" => {
            Wanted::Nodes { parts: read_nodes(cast, words)?, is_ordered: form == "{chain}" }
        }
        "{duration}" => Wanted::Span(cast.span(words).ok()?),
        "{text}" => Wanted::Text(text),
        "{letters}" => Wanted::Letters(text),
        "{list}" => read_list(words)?,
        "{variables}" => {
            let variables = text.split(' ').map(|variable| fitting("{letter}={number}", variable));
            Wanted::Values(variables.collect::<Option<_>>()?)
        }
        _ if form.contains('{') => Wanted::Values(vec![fitting(form, &text)?]),
        word => {
            let mut names = cast.vocabulary.shown_values.iter().filter(|(_, id)| *id == word);
            let is_meant = names.any(|(name, _)| is_shown_as(&text, name));
            (is_meant || is_same_name(word, &text)).then_some(Wanted::Word(word))?
        }
    })
}

/// Reads `m1 m2`, `only m1`, `m1 before m2` or `m1 twice`.
fn read_list(mut words: Words<'_>) -> Option<Wanted> {
    if words.are("none|nothing|nobody") {
        return None;
    }
    let is_whole = words.take("only|exactly") || words.take_end("only");
    let mut is_ordered = words.take_end("in this order|in that order|in order");
    let mut items = Vec::new();
    for word in words.0 {
        if word.is("twice") {
            items.push(String::clone(items.last()?));
        } else if !(word.is("before") || word.is("then")) {
            items.push(word.text.clone());
            continue;
        }
        is_ordered = true;
    }
    let test = match (is_whole, is_ordered) {
        (true, _) => ListTest::Is,
        (false, true) => ListTest::HasInOrder,
        (false, false) => ListTest::Has,
    };
    (!items.is_empty()).then_some(Wanted::List(items, test))
}

/// Reads `A B`, `S1-S3 + S4` or `A B → A C`. A node can also be given by its id or its number.
fn read_nodes(cast: &Cast<'_>, words: Words<'_>) -> Option<Vec<Value>> {
    let mut parts = Vec::new();
    for word in words.0 {
        let spaced = word.text.replace("->", "→").replace('→', " → ").replace('+', " + ");
        let is_name = cast.node(&word.text).is_some();
        for piece in if is_name { vec![word.clone()] } else { words::split(&spaced).ok()? } {
            match SIGNS.into_iter().find(|sign| piece.is(sign)) {
                Some(sign) => parts.push(Value::Word(sign)),
                None => parts.extend(read_range(cast, &piece)?.map(NodeId).map(Value::Node)),
            }
        }
    }
    Some(parts)
}

fn read_range(cast: &Cast<'_>, word: &Word) -> Option<impl Iterator<Item = u32> + use<>> {
    let node = |name: &str| {
        let number = name.trim_start_matches('n').parse::<usize>().ok();
        cast.node(name).or_else(|| cast.nodes().nth(number?.checked_sub(1)?))
    };
    let range = || word.text.split_once('-').and_then(|(first, last)| node(first).zip(node(last)));
    let (first, last) = node(&word.text).map(|only| (only, only)).or_else(range)?;
    (first <= last).then_some(first.0..=last.0)
}

/// The numbers, words and signs of a value. Spaces, commas, capitals and leading zeros are lost.
pub(crate) fn tokens(text: &str) -> Vec<String> {
    let (mut tokens, mut before) = (Vec::<String>::new(), ' ');
    for letter in text.chars().map(|letter| letter.to_ascii_lowercase()) {
        let continues = (letter.is_ascii_digit() && before.is_ascii_digit())
            || (letter.is_ascii_lowercase() && before.is_ascii_lowercase());
        match tokens.last_mut() {
            Some(token) if continues && token == "0" => *token = letter.into(),
            Some(token) if continues => token.push(letter),
            _ if " ,“”".contains(letter) => {}
            _ => tokens.push(letter.into()),
        }
        before = letter;
    }
    tokens
}

/// Whether these tokens have a form.
fn fits(form: &str, value: &[String]) -> bool {
    let Some((literal, rest)) = form.split_once('{') else { return tokens(form) == value };
    let (slot, rest) = rest.split_once('}').unwrap_or_default();
    let Some([first, after @ ..]) = value.strip_prefix(&tokens(literal)[..]) else { return false };
    let is_number = |token: &String| token.parse::<u64>().is_ok();
    match slot {
        "numbers" => is_number(first) && after.iter().all(|it| is_number(it) || it == "|"),
        "number" | "count" => is_number(first) && fits(rest, after),
        "letter" => matches!(first.as_bytes(), [b'a'..=b'z']) && fits(rest, after),
        words => words.split('|').any(|word| is_same_name(word, first)) && fits(rest, after),
    }
}

/// Forms in words, for an error and for the manual.
pub(crate) fn described(forms: &str) -> String {
    let placeholders =
        [("{numbers}", "N …"), ("{number}", "N"), ("{letter}", "x"), ("{", "("), ("}", ")")];
    let describe = |form: &str| match form {
        "{number}" | "{count}" => "a number".to_owned(),
        "{numbers}" => "a list of numbers".to_owned(),
        "{node}" => "a node".to_owned(),
        "{nodes}" => "a list of nodes".to_owned(),
        "{chain}" => "a list of nodes in their order".to_owned(),
        "{duration}" => "a duration".to_owned(),
        "{text}" | "{letters}" => "a text from a request".to_owned(),
        "{list}" => "a list of texts from requests".to_owned(),
        "{variables}" => "“x=N”".to_owned(),
        _ => {
            let fill = |text: String, (slot, shown)| str::replace(&text, slot, shown);
            placeholders.into_iter().fold(["“", form, "”"].concat(), fill)
        }
    };
    Vec::from_iter(forms.split(" or ").map(describe)).join(" or ")
}
