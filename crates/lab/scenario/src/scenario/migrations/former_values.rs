//! Expectations and questions that store a value as the inspector once showed it. Those spellings
//! hold for good, whatever it shows today.

use faultline_kernel::{ProtocolInfo, Span, Value};
use faultline_picture::decimal;

/// Words that release 0.1 did not spell like their ids: protocol, id, spelling.
const RELEASED_WORDS: [[&str; 3]; 15] = [
    ["blockchain", "shop", "the shop"],
    ["blockchain", "owner", "its owner"],
    ["commit", "working", "not voted"],
    ["detector", "suspect", "suspected"],
    ["dns", "root", "the root"],
    ["dns", "org", "“org”"],
    ["dns", "example", "“example.org”"],
    ["dns", "none", "does not exist"],
    ["multipaxos", "no-op", "a no-op"],
    ["pbft", "never-set", "never set"],
    ["pbft", "differs", "not the expected value"],
    ["pbft", "no-op", "a request that does nothing"],
    ["swim", "suspect", "suspected"],
    ["swim", "dead", "faulty"],
    ["swim", "left", "has left"],
];

/// Fields whose sets of nodes were first written without commas and ranges, `145` for `1,4,5`:
/// protocol and field.
const NODE_SETS: [[&str; 2]; 1] = [["raft", "group"]];

/// Whether a stored text is a former spelling of this value of a field.
pub fn is_former_spelling(about: &ProtocolInfo, field: &str, stored: &str, value: Value) -> bool {
    match value {
        Value::Word(id) => released_word(about, id) == Some(stored),
        Value::Span(span) => released_span(span) == stored,
        Value::Label(label) if NODE_SETS.contains(&[about.id, field]) => {
            node_sets_as_digits(label.as_str()) == stored
        }
        _ => false,
    }
}

/// The former spelling of a word, if that differs from its id.
pub fn released_word(about: &ProtocolInfo, id: &str) -> Option<&'static str> {
    let row = RELEASED_WORDS.iter().find(|row| row[..2] == [about.id, id]);
    row.map(|[.., spelling]| *spelling)
}

fn released_span(Span(us): Span) -> String {
    match us {
        0..1_000 => format!("{us} µs"),
        1_000..10_000 => format!("{} ms", decimal(us, 1_000)),
        10_000..1_000_000 => format!("{} ms", (us + 500) / 1_000),
        _ => format!("{} s", decimal(us, 1_000_000)),
    }
}

/// `123→145` for `1–3→1,4,5`. A set with a number above 9 stays as it is.
fn node_sets_as_digits(label: &str) -> String {
    let mut text = String::new();
    for part in label.split_inclusive(['→', '+']) {
        let set = part.trim_end_matches(['→', '+']);
        let mut numbers = Vec::new();
        for range in set.split(',') {
            let (first, last) = range.split_once('–').unwrap_or((range, range));
            if let (Ok(first), Ok(last)) = (first.parse::<u8>(), last.parse()) {
                numbers.extend((first..=last).map(|number| number.to_string()));
            }
        }
        match numbers.iter().all(|number| number.len() == 1) {
            true => text += &(numbers.concat() + &part[set.len()..]),
            false => text += part,
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::words;

    #[test]
    fn every_former_spelling_is_that_of_a_word() {
        for [protocol, id, _] in RELEASED_WORDS {
            assert!(words::id(&[protocol, "word", id]).is_some(), "{protocol} has no word {id}");
        }
    }
}
