//! Values that are pairs `[key value]`, as `jepsen.independent` makes them to test many registers
//! at once. A list of two is a value as well, so the history has to show which is meant.

use super::{Entry, completions, error};
use faultline_check::{HistoryError, HistoryLine, LineKind, OpFunction};
use serde_json::{Value, json};
use std::borrow::Cow;

/// What speaks for values that are pairs `[key value]`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum PairEvidence {
    /// Nothing: there are other values, or keys in a field of their own.
    None,
    /// All values are lists of two, but no read is called with one, as it would be to name its key.
    Weak,
    /// All values are lists of two, and reads are called with what they will return.
    Ambiguous,
    /// A read is called with `[key null]`; or all values are lists of two, and a `cas` is called
    /// with `[key [expected new]]` or `[key expected new]`.
    Strong,
}

pub(super) fn evidence(entries: &[Entry]) -> PairEvidence {
    let calls = || entries.iter().map(|entry| &entry.content).filter(|line| is_call(line));
    if entries.iter().any(|entry| entry.content.key.is_some()) {
        return PairEvidence::None;
    }
    let read_pairs = || calls().filter(|call| is_read(call)).filter_map(pair);
    if read_pairs().any(|(_, value)| value.is_null()) {
        return PairEvidence::Strong;
    }
    let is_cas = |call: &&HistoryLine| call.function == Some(OpFunction::Cas);
    let is_two = |value: &Value| value.as_array().is_some_and(|parts| parts.len() == 2);
    let writes_pair = |call| pair(call).is_some_and(|(_, value)| !is_cas(&call) || is_two(&value));
    let reads_pair = |(call, end): (usize, usize)| {
        let (call, end) = (&entries[call].content, &entries[end].content);
        !is_read(call) || end.kind != LineKind::Ok || pair(end).is_some()
    };
    if !entries.iter().any(|entry| pair(&entry.content).is_some())
        || !calls().filter(|call| !is_read(call)).all(writes_pair)
        || !completions(entries).into_iter().all(reads_pair)
    {
        PairEvidence::None
    } else if calls().filter(is_cas).filter_map(pair).any(|(key, _)| !key.is_array()) {
        PairEvidence::Strong
    } else if read_pairs().next().is_some() {
        PairEvidence::Ambiguous
    } else {
        PairEvidence::Weak
    }
}

/// Moves the key of each pair into the field for it.
pub(super) fn split(entries: &mut [Entry]) -> Result<(), HistoryError> {
    for (call, end) in completions(entries) {
        if is_read(&entries[call].content) && entries[end].content.kind == LineKind::Ok {
            split_entry(&mut entries[end])?;
            if pair(&entries[call].content).is_none() {
                entries[call].content.key = entries[end].content.key.clone();
            }
        }
    }
    for entry in entries.iter_mut().filter(|entry| is_call(&entry.content)) {
        if is_read(&entry.content) && pair(&entry.content).is_none() {
            // A read that returned nothing says nothing about any key.
            entry.content.key.get_or_insert(Value::Null);
        } else {
            split_entry(entry)?;
        }
    }
    Ok(())
}

fn split_entry(Entry { line, content, .. }: &mut Entry) -> Result<(), HistoryError> {
    let Some((key, value)) = pair(content).filter(|_| content.key.is_none()) else {
        return Err(error(
            *line,
            "values are read as pairs [key value], and this entry has no such pair or a key of \
             its own; write the value of every operation as [key value], or of none",
        ));
    };
    (content.key, content.value) = (Some(key.clone()), Some(value.into_owned()));
    Ok(())
}

fn pair(line: &HistoryLine) -> Option<(&Value, Cow<'_, Value>)> {
    match line.value.as_ref()?.as_array()?.as_slice() {
        [key, value] if !key.is_null() => Some((key, Cow::Borrowed(value))),
        [key, expected, new] if !key.is_null() && line.function == Some(OpFunction::Cas) => {
            Some((key, Cow::Owned(json!([expected, new]))))
        }
        _ => None,
    }
}

fn is_call(line: &HistoryLine) -> bool {
    line.kind == LineKind::Invoke
}

fn is_read(call: &HistoryLine) -> bool {
    matches!(call.function, Some(OpFunction::Read | OpFunction::Get))
}
