//! The texts of handouts, films and saved pictures. The page loads them with that code.

use faultline_scenario::words::{MessageTable, TextArgument, say_from, table};
use std::sync::LazyLock;

static TEXTS: LazyLock<MessageTable> =
    LazyLock::new(|| table(include_str!(concat!(env!("OUT_DIR"), "/export.txt"))));

/// The message of this id in `en.ftl`, with these arguments.
pub(super) fn say(id: &str, arguments: &[(&str, TextArgument)]) -> String {
    say_from(&TEXTS, id, arguments).unwrap_or_else(|| id.to_owned())
}
