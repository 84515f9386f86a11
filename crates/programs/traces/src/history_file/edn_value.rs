//! Turns a value of EDN into one of JSON, so that two are equal if they were equal before.

use super::edn_forms::{Forms, Token};
use clojure_reader::edn::{Edn, read_string};
use clojure_reader::error::Code;
use serde_json::{Number, Value, json};

/// How deeply a value may be nested, with its tags.
const DEPTH_MAX: usize = 100;

/// Reads one form. What JSON lacks becomes an object that names its kind: `{"keyword":"x"}`.
pub(super) fn read(form: &str) -> Result<Value, String> {
    let plain = plain_edn(form)?;
    let edn = read_string(&plain).map_err(|wrong| match wrong.code {
        Code::InvalidNumber | Code::InvalidRadix(_) => "a number is malformed or too large",
        Code::HashMapDuplicateKey | Code::SetDuplicateKey => "a map or a set has a key twice",
        Code::InvalidEscape => "a text has an unknown escape",
        _ => "it is not EDN",
    })?;
    to_json(&edn, DEPTH_MAX)
}

/// A value that [`read`] has given, as a node would have sent it: a keyword is a text, a set is a
/// list, and a map is an object.
pub(crate) fn plain(value: &Value) -> Value {
    // A key that is a collection stays as it is: a map in a key in a key would double in length
    // with each level, because the text of each is escaped again.
    let field = |pair: &Value| {
        let name = pair[0].as_object().and_then(|kinds| kinds.values().next());
        let name = name.unwrap_or(&pair[0]).as_str();
        (name.map_or_else(|| pair[0].to_string(), str::to_owned), plain(&pair[1]))
    };
    match value {
        Value::Array(items) => items.iter().map(plain).collect(),
        Value::Object(fields) => match fields.iter().next() {
            Some((kind, Value::Array(pairs))) if kind == "map" => {
                Value::Object(pairs.iter().map(field).collect())
            }
            Some((kind, tagged)) if kind == "tagged" => plain(&tagged[1]),
            Some((_, inside)) => plain(inside),
            None => Value::Null,
        },
        _ => value.clone(),
    }
}

/// The form without what the parser does not take: the suffix of `3N` and `3M`, and rare escapes.
/// Also bounds the prefixes that it would stack up.
fn plain_edn(form: &str) -> Result<String, String> {
    let (mut forms, mut plain) = (Forms { rest: form }, String::new());
    let (mut tags_in_a_row, mut discards) = (0, 0);
    while let Some((token, text)) = forms.token()? {
        tags_in_a_row = if token == Token::Tag { tags_in_a_row + 1 } else { 0 };
        discards += usize::from(token == Token::Discard);
        if tags_in_a_row.max(discards) > DEPTH_MAX {
            return Err(too_deep());
        }
        let is_number =
            text.trim_start_matches(['-', '+']).starts_with(|d: char| d.is_ascii_digit());
        match token {
            Token::Text => push_text(text, &mut plain),
            Token::Atom if is_number => {
                plain.push_str(text.strip_suffix(['N', 'M']).unwrap_or(text))
            }
            _ => plain.push_str(text),
        }
        plain.push(' ');
    }
    Ok(plain)
}

/// Copies a text in quotes, with `\b`, `\f` and `\u00e9` as the characters that they stand for.
fn push_text(mut rest: &str, plain: &mut String) {
    while let Some((before, after)) = rest.split_once('\\') {
        plain.push_str(before);
        let Some(kind) = after.chars().next() else { return };
        let code = || char::from_u32(u32::from_str_radix(after.get(1..5)?, 16).ok()?);
        let (letter, length) = match kind {
            'b' => (Some('\u{8}'), 1),
            'f' => (Some('\u{c}'), 1),
            'u' if code().is_some() => (code(), 5),
            _ => (None, kind.len_utf8()),
        };
        if matches!(letter, None | Some('"' | '\\')) {
            plain.push('\\');
        }
        plain.push(letter.unwrap_or(kind));
        rest = &after[length..];
    }
    plain.push_str(rest);
}

fn to_json(edn: &Edn<'_>, depth_left: usize) -> Result<Value, String> {
    let depth_left = depth_left.checked_sub(1).ok_or_else(too_deep)?;
    let part = |edn: &Edn<'_>| to_json(edn, depth_left);
    let of_kind =
        |kind: &str, value: Value| Value::Object([(kind.into(), value)].into_iter().collect());
    let sorted = |parts: Result<Vec<Value>, String>| {
        parts.map(|mut parts| {
            parts.sort_by_cached_key(Value::to_string);
            Value::Array(parts)
        })
    };
    Ok(match edn {
        Edn::Nil => Value::Null,
        Edn::Bool(value) => json!(value),
        Edn::Int(number) => json!(number),
        Edn::Double(number) => Number::from_f64(number.0).ok_or("a number is too large")?.into(),
        Edn::Str(text) => json!(text),
        Edn::Vector(parts) | Edn::List(parts) => {
            parts.iter().map(part).collect::<Result<_, _>>()?
        }
        Edn::Key(name) => of_kind("keyword", json!(name)),
        Edn::Set(parts) => of_kind("set", sorted(parts.iter().map(part).collect())?),
        Edn::Map(fields) => {
            let field = |(key, value)| Ok(Value::Array(vec![part(key)?, part(value)?]));
            of_kind("map", sorted(fields.iter().map(field).collect())?)
        }
        Edn::Tagged(tag, value) => of_kind("tagged", Value::Array(vec![json!(tag), part(value)?])),
        // A symbol, a character or a ratio.
        other => of_kind("edn", other.to_string().into()),
    })
}

fn too_deep() -> String {
    format!("it is nested more than {DEPTH_MAX} deep")
}
