//! The edit with which an editor gives a script its title.

use crate::reading::lines;

/// The script with this title, or with an empty one without any.
#[must_use]
pub fn with_title(text: &str, title: &str) -> String {
    let title = super::one_line(title);
    let new_line = ["title ", &title].concat();
    let mut written = Vec::from_iter(lines::verbatim(text));
    let mut from_title = lines::all(text).skip_while(|line| !line.is_title());
    match from_title.next() {
        Some(line) if title.is_empty() => {
            // It is a mistake without the title above it.
            if let Some(below) = from_title.next().filter(|it| it.text_after("known_as").is_some())
            {
                written.remove(below.number - 1);
            }
            written.remove(line.number - 1);
        }
        Some(line) => written[line.number - 1] = &new_line,
        None if title.is_empty() => {}
        None => written.insert(lines::all(text).next().map_or(0, |it| it.number - 1), &new_line),
    }
    written.join("\n")
}

#[cfg(test)]
mod tests {
    use super::with_title;

    #[test]
    fn a_title_is_added_replaced_and_removed() {
        for (text, title, expected) in [
            ("# Mine\nraft A B\n", " Two\nof us ", "# Mine\ntitle Two of us\nraft A B\n"),
            ("raft A B\nTitle: Old\nknown_as X", "New", "raft A B\ntitle New\nknown_as X"),
            ("raft A B\ntitle Old\nknown_as X\ncrash A", " ", "raft A B\ncrash A"),
            ("raft A B", "", "raft A B"),
        ] {
            assert_eq!(with_title(text, title), expected);
        }
    }
}
