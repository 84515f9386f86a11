//! The texts of the search and of all questions, which are loaded with the search.

use faultline_scenario::base::typography::group_digits;
use faultline_scenario::words::{MessageTable, TextArgument, say_from, table};
use std::sync::LazyLock;

static TEXTS: LazyLock<MessageTable> =
    LazyLock::new(|| table(include_str!(concat!(env!("OUT_DIR"), "/explore.txt"))));

/// The message of this id; the id itself if there is none.
pub(super) fn say(id: &str, arguments: &[(&str, TextArgument)]) -> String {
    say_from(&TEXTS, id, arguments).unwrap_or_else(|| id.to_owned())
}

/// A number that may be large.
pub(super) fn count(number: u64) -> TextArgument {
    group_digits(number).into()
}

pub(super) fn megabytes(bytes: usize) -> TextArgument {
    count(bytes.div_ceil(1_000_000) as u64)
}
