//! The texts of this crate, from its files `en.ftl`.

use faultline_scenario::words::{MessageTable, TextArgument, say_from, table};
use std::sync::LazyLock;

static TEXTS: LazyLock<MessageTable> =
    LazyLock::new(|| table(include_str!(concat!(env!("OUT_DIR"), "/texts.txt"))));

/// A message with named arguments: `text!("ask-too-many-nodes", max = 9_u32)`.
macro_rules! text {
    ($id:expr $(, $name:ident = $value:expr)* $(,)?) => {
        $crate::texts::say($id, &[$((stringify!($name), $value.into())),*])
    };
}
pub(crate) use text;

/// The message of this id; the id itself if there is none. A line break is a space, so a long
/// message can be wrapped in its file.
pub(crate) fn say(id: &str, arguments: &[(&str, TextArgument)]) -> String {
    say_from(&TEXTS, id, arguments).map_or_else(|| id.to_owned(), |it| it.replace('\n', " "))
}

/// The message of this id, if there is one.
pub(crate) fn optional(id: &str) -> Option<String> {
    Some(say(id, &[])).filter(|text| text != id)
}

/// A list within a sentence: `a, b and c`, or `none`.
pub(crate) fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    let mut items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    match items.pop() {
        None => text!("ask-none"),
        Some(last) if items.is_empty() => last,
        Some(last) => text!("ask-list", first = items.join(", "), last = last),
    }
}
