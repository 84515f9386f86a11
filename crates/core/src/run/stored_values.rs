//! The values of fields as expectations and questions store them.
//!
//! A new one stores the value itself: a number, a node, microseconds, the id of a word. Older ones
//! store what the inspector showed, and those spellings hold for good, whatever it shows today.

use crate::catalogue::words::{self, decimal};
use crate::run::event_text;
use faultline_kernel::{ProtocolInfo, Span, Value};

/// How [`Value::Nothing`] is stored. A word with this id is stored by its spelling.
const NOTHING: &str = "none";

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

/// How a new expectation stores a value.
pub fn store(about: &ProtocolInfo, value: Value) -> String {
    match value {
        Value::Nothing => NOTHING.to_owned(),
        Value::Span(span) => span.0.to_string(),
        Value::Word(NOTHING) => released_word(about, NOTHING).unwrap_or(NOTHING).to_owned(),
        Value::Word(id) => id.to_owned(),
        Value::Label(label) => label.as_str().to_owned(),
        Value::Number(_) | Value::Node(_) => event_text::value(about, value),
    }
}

/// A stored value as the page shows it.
pub(crate) fn show(about: &ProtocolInfo, stored: &str) -> String {
    let word = words::id(&[about.id, "word", stored]).filter(|_| stored != NOTHING);
    word.map_or_else(|| words::data(stored), words::plain)
}

/// Whether a stored text means this value of a field.
pub(crate) fn means(about: &ProtocolInfo, field: &str, stored: &str, value: Value) -> bool {
    let is_released_spelling = match value {
        Value::Word(id) => released_word(about, id) == Some(stored),
        Value::Span(span) => released_span(span) == stored,
        Value::Label(label) if NODE_SETS.contains(&[about.id, field]) => {
            node_sets_as_digits(label.as_str()) == stored
        }
        _ => false,
    };
    is_released_spelling
        || store(about, value) == stored
        || crate::words::in_english(|| event_text::value(about, value)) == stored
}

fn released_word(about: &ProtocolInfo, id: &str) -> Option<&'static str> {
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
    use faultline_kernel::ShortText;

    fn about(protocol: &str) -> &'static ProtocolInfo {
        crate::catalogue::protocol_catalogue::protocol(protocol).expect("it is there").about
    }

    #[test]
    fn both_spellings_of_a_set_of_servers_hold() {
        let label = |text| Value::Label(ShortText::new(text));
        for (shown, first) in
            [("1–4", "1234"), ("1–3→1,4,5", "123→145"), ("1–3+4", "123+4"), ("1,2→9–11", "12→9–11")]
        {
            assert!(means(about("raft"), "group", first, label(shown)), "{first}");
            assert!(means(about("raft"), "group", shown, label(shown)), "{shown}");
        }
        assert!(!means(about("raft"), "group", "124", label("1–4")));
        assert!(!means(about("raft"), "variable", "1234", label("1–4")));
    }

    #[test]
    fn a_word_is_stored_by_its_id_and_its_spellings_hold() {
        let (swim, dead) = (about("swim"), Value::Word("dead"));
        assert_eq!((store(swim, dead), show(swim, "dead")), ("dead".into(), "faulty".into()));
        assert!(["dead", "faulty"].iter().all(|stored| means(swim, "member", stored, dead)));
        assert!(!means(swim, "member", "alive", dead));
        let (dns, missing) = (about("dns"), Value::Word("none"));
        assert!(means(dns, "entry", &store(dns, missing), missing));
        assert!(
            !means(dns, "entry", "none", missing) && means(dns, "entry", "none", Value::Nothing)
        );
        for [protocol, id, _] in RELEASED_WORDS {
            assert!(words::id(&[protocol, "word", id]).is_some(), "{protocol} has no word {id}");
        }
    }

    #[test]
    fn a_time_holds_in_microseconds_and_as_it_was_rounded() {
        let means = |stored, us| means(about("raft"), "lease-until", stored, Span(us).into());
        assert!(means("378529", 378_529) && means("379 ms", 378_529) && !means("378 ms", 378_529));
        assert!(means("7 µs", 7) && means("2.5 ms", 2_480) && means("2 s", 2_040_000));
        assert!(!means("2 s", 2_060_000));
    }
}
