//! Reads the condition of an answer that names its time: `A has term 2 at 470ms`.
//!
//! It becomes an expectation of the scenario, key by key, because answers are stored under the
//! digest of that.

use super::cast::Cast;
use super::conditions::read_property;
use super::naming::take_node;
use super::words::{Word, Words};
use serde_json::{Value, json};

/// More nodes than any run has.
pub(crate) const IMPOSSIBLE_COUNT: u32 = 1_000_000;

const FORMS: &str = "with a time, write “NODE is ROLE”, “NODE has FIELD VALUE”, “at least N nodes \
    are ROLE” or “PROPERTY is violated”; any other condition is checked at the next caption";

/// An expectation that is always true, or never.
pub(crate) fn constant(cast: &Cast<'_>, at_us: u64, is_true: bool) -> Value {
    let nodes = if is_true { 0 } else { IMPOSSIBLE_COUNT };
    json!({ "at_us": at_us, "role": cast.about().roles[0].id, "nodes": nodes })
}

/// `None` if the words do not end in a time.
pub(super) fn read(cast: &Cast<'_>, words: Words<'_>) -> Option<Result<Value, String>> {
    if words.are("false") {
        return Some(Ok(constant(cast, 0, false)));
    }
    let index = words.0.iter().rposition(|word| word.is("at"))?;
    let time = cast.span(Words(&words.0[index + 1..])).ok()?;
    Some(read_keys(cast, Words(&words.0[..index])).map(|mut keys| {
        keys["at_us"] = time.0.into();
        keys
    }))
}

fn read_keys(cast: &Cast<'_>, mut words: Words<'_>) -> Result<Value, String> {
    if words.are("true|false") {
        return Ok(constant(cast, 0, words.are("true")));
    }
    let holds = words.take_end("is not violated");
    if holds || words.take_end("is violated") {
        let property = cast.about().properties[usize::from(read_property(cast, words)?)].id;
        return Ok(json!({ "property": property, "holds": holds }));
    }
    if words.take("at least") {
        let count = words.take_number().and_then(|it| u32::try_from(it).ok()).ok_or(FORMS)?;
        words.take("nodes are|node is");
        return Ok(json!({ "role": read_role(cast, words)?.1, "nodes": count }));
    }
    let node = take_node(cast, &mut words).map_err(|_| FORMS)?.to_string();
    if words.take("is") {
        return Ok(json!({ "node": node, "field": "role", "value": read_role(cast, words)?.1 }));
    }
    words.take("has").then_some(()).ok_or(FORMS)?;
    let mut keys = json!({ "node": node });
    if let [rest @ .., word, other] = words.0
        && let Some(other) = cast.node(&other.text).filter(|_| word.is("for") && rest.len() > 1)
    {
        (keys["of"], words) = (other.to_string().into(), Words(rest));
    }
    let (value, field) = words.0.split_last().filter(|it| !it.1.is_empty()).ok_or(FORMS)?;
    let fields = &cast.facts.fields;
    keys["field"] = fields[read_id(cast, Words(field), "field", fields)?].into();
    keys["value"] = stored_value(cast, value).into();
    Ok(keys)
}

/// Reads the id of a role and nothing else, and returns it after its index.
pub(super) fn read_role(cast: &Cast<'_>, words: Words<'_>) -> Result<(u8, &'static str), String> {
    let ids = Vec::from_iter(cast.about().roles.iter().map(|role| role.id));
    let index = read_id(cast, words, "role", &ids)?;
    Ok((u8::try_from(index).unwrap_or_default(), ids[index]))
}

fn read_id(cast: &Cast<'_>, words: Words<'_>, kind: &str, ids: &[&str]) -> Result<usize, String> {
    let mut rest = words;
    let index = cast.take_one_of(&mut rest, ids).filter(|_| rest.is_empty());
    index.ok_or_else(|| cast.unknown(kind, &words.text(), ids))
}

/// A scenario has a node by its id and a duration in microseconds. A quotation stays as it is.
fn stored_value(cast: &Cast<'_>, value: &Word) -> String {
    let converted = value.unquoted().and_then(|text| {
        let node = cast.nodes().find(|node| cast.name(*node) == text).map(|it| it.to_string());
        node.or_else(|| {
            Some(super::amounts::span(text).filter(|_| text.ends_with('s'))?.0.to_string())
        })
    });
    converted.unwrap_or_else(|| value.text.clone())
}
