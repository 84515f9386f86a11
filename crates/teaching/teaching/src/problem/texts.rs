//! The texts of problems: `en.ftl`, and every `.ftl` file in `kinds/`.

use faultline_scenario::words::{MessageTable, TextArgument, say_from, table};
use std::sync::LazyLock;

static TEXTS: LazyLock<MessageTable> =
    LazyLock::new(|| table(include_str!(concat!(env!("OUT_DIR"), "/problem_texts.txt"))));

/// A message with named arguments: `text!("problem-too-long", max = 400_u32)`.
macro_rules! text {
    ($id:expr $(, $name:ident = $value:expr)* $(,)?) => {
        $crate::problem::texts::say($id, &[$((stringify!($name), $value.into())),*])
    };
}
pub(super) use text;

/// The message of this id; the id itself if there is none. A single line break is a space, so a
/// long message can be wrapped in its file.
pub(super) fn say(id: &str, arguments: &[(&str, TextArgument)]) -> String {
    let said = say_from(&TEXTS, id, arguments).unwrap_or_else(|| id.to_owned());
    said.split("\n\n").map(|it| it.replace('\n', " ")).collect::<Vec<_>>().join("\n\n")
}

/// A list within a sentence: `a, b and c`, or `none`.
pub(super) fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    let mut items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    match items.pop() {
        None => text!("problem-none"),
        Some(last) if items.is_empty() => last,
        Some(last) => text!("problem-list", first = items.join(", "), last = last),
    }
}
