//! The values of fields as expectations and questions store them.
//!
//! A new one stores the value itself: a number, a node, microseconds, the id of a word. The
//! spellings in `migrations/former_values.rs` hold as well.

use crate::run::event_text;
use faultline_kernel::{ProtocolInfo, Value};
use faultline_scenario::scenario::migrations::former_values::{is_former_spelling, released_word};

/// How [`Value::Nothing`] is stored. A word with this id is stored by its spelling.
const NOTHING: &str = "none";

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

/// Whether a stored text means this value of a field.
pub(crate) fn means(about: &ProtocolInfo, field: &str, stored: &str, value: Value) -> bool {
    is_former_spelling(about, field, stored, value)
        || store(about, value) == stored
        || faultline_scenario::words::in_english(|| event_text::value(about, value)) == stored
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::{ShortText, Span};

    fn about(protocol: &str) -> &'static ProtocolInfo {
        faultline_scenario::catalogue::protocol_catalogue::protocol(protocol)
            .expect("it is there")
            .about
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
        assert_eq!(store(swim, dead), "dead");
        assert!(["dead", "faulty"].iter().all(|stored| means(swim, "member", stored, dead)));
        assert!(!means(swim, "member", "alive", dead));
        let (dns, missing) = (about("dns"), Value::Word("none"));
        assert!(means(dns, "entry", &store(dns, missing), missing));
        assert!(
            !means(dns, "entry", "none", missing) && means(dns, "entry", "none", Value::Nothing)
        );
    }

    #[test]
    fn a_time_holds_in_microseconds_and_as_it_was_rounded() {
        let means = |stored, us| means(about("raft"), "lease-until", stored, Span(us).into());
        assert!(means("378529", 378_529) && means("379 ms", 378_529) && !means("378 ms", 378_529));
        assert!(means("7 µs", 7) && means("2.5 ms", 2_480) && means("2 s", 2_040_000));
        assert!(!means("2 s", 2_060_000));
    }
}
