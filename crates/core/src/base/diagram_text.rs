//! The limits and the vocabulary of a diagram's text, for all code that recognises or writes one.

/// How many bytes the text may have.
pub(crate) const BYTES_MAX: usize = 64 << 10;
pub(crate) const PROCESSES_MAX: usize = 8;
pub(crate) const EVENTS_MAX: usize = 100;
pub(crate) const MESSAGES_MAX: usize = 100;
pub(crate) const COLUMNS_MAX: usize = 120;
/// How many characters the name of a process may have, and a title, label or note.
pub(crate) const NAME_CHARS_MAX: usize = 24;
pub(crate) const LABEL_CHARS_MAX: usize = 80;

/// The words that begin a line which is not about a process.
pub(crate) const KEYWORDS: [&str; 6] = ["title", "show", "select", "cut", "ask", "note"];

/// Whether a line is a comment.
pub(crate) fn is_comment(line: &str) -> bool {
    ["#", "//", "%%"].iter().any(|start| line.starts_with(start))
}

/// The version, if this line is the header: `diagram` or `diagram 1`.
pub(crate) fn version_in(line: &str) -> Option<u64> {
    let (word, number) = line.split_once(char::is_whitespace).unwrap_or((line, "1"));
    number.trim().parse().ok().filter(|_| word.eq_ignore_ascii_case("diagram"))
}

/// The parts between the arrows of a text, which people and word processors write in many ways.
pub(crate) fn split_at_arrows(text: &str) -> Vec<&str> {
    let is_shaft = |letter: char| letter.is_whitespace() || "-–—=".contains(letter);
    let parts = text.split(">>").flat_map(|part| part.split(['>', '→', '⟶']));
    parts.map(|part| part.trim_end_matches(is_shaft).trim_start()).collect()
}

pub(crate) fn is_event_name(name: &str) -> bool {
    name.starts_with(char::is_alphabetic)
        && name.chars().all(|letter| letter.is_alphanumeric() || "_'’′".contains(letter))
}

/// The names that events get when the user gives none: a to z, then a2 to z2, and so on.
pub(crate) fn event_name(index: usize) -> String {
    let letter = char::from(b'a' + (index % 26) as u8);
    if index < 26 { letter.to_string() } else { format!("{letter}{}", index / 26 + 1) }
}

/// Whether a file is meant as a diagram: it has the header, or else begins with a process or a
/// message, and has a message.
pub(crate) fn is_diagram(text: &str) -> bool {
    let lines = text.split(['\n', '\r']).map(str::trim);
    let mut lines = lines.filter(|it| !(it.is_empty() || is_comment(it) || it.starts_with("```")));
    let is_message = |line: &str| {
        let ends = split_at_arrows(line.split([':', ';']).next().unwrap_or(line));
        ends.len() > 1 && ends.into_iter().all(is_event_name)
    };
    let Some(first) = lines.next() else { return false };
    let begins_well =
        first.split_once(':').is_some_and(|(name, _)| !name.contains(['=', '{', '[']));
    // Logs have JSON in them, and mails have links.
    let is_other = text.contains("{\"") || lines.clone().any(|line| line.contains("://"));
    version_in(first).is_some()
        || !is_other && (is_message(first) || begins_well && lines.any(is_message))
}
