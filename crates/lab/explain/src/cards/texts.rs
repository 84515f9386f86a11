//! The texts of the cards, which are loaded with them.

use faultline_scenario::words::{MessageTable, TextArgument, say_from, table};
use faultline_session::picture::sequence::texts;
use std::sync::LazyLock;

static TEXTS: LazyLock<MessageTable> =
    LazyLock::new(|| table(include_str!(concat!(env!("OUT_DIR"), "/cards.txt"))));

/// The message of this id, among those of the cards or else of the sequence diagram.
pub(super) fn say(id: &str, arguments: &[(&str, TextArgument)]) -> String {
    say_from(&TEXTS, id, arguments).unwrap_or_else(|| texts::say(id, arguments))
}
