//! The limits and the vocabulary of a diagram's text, for all code that recognises or writes one.

/// How many bytes the text may have.
pub(crate) const BYTES_MAX: usize = 64 << 10;
/// How many processes a diagram may have.
pub const PROCESSES_MAX: usize = 8;
/// How many events a diagram may have.
pub const EVENTS_MAX: usize = 100;
/// How many messages a diagram may have.
pub const MESSAGES_MAX: usize = 100;
pub(crate) const CUTS_MAX: usize = 6;
pub(crate) const COLUMNS_MAX: usize = 120;
/// How many characters the name of a process may have, and a title, label or note.
pub const NAME_CHARS_MAX: usize = 24;
pub(crate) const LABEL_CHARS_MAX: usize = 80;
pub(crate) const NOTE_CHARS_MAX: usize = 240;

/// The words that begin a line which is not about a process.
pub const KEYWORDS: [&str; 6] = ["title", "show", "select", "cut", "ask", "note"];

/// The keyword with which a line begins, and what follows it before the colon.
pub(crate) fn keyword(head: &str) -> Option<(&'static str, &str)> {
    let (first, rest) = head.split_once(char::is_whitespace).unwrap_or((head, ""));
    Some((KEYWORDS.into_iter().find(|it| it.eq_ignore_ascii_case(first))?, rest.trim()))
}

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

/// A dot may come before a digit, as in `e1.2`. Any other dot is a gap that lacks its spaces.
pub(crate) fn is_event_name(name: &str) -> bool {
    name.starts_with(char::is_alphabetic)
        && name.chars().all(|letter| letter.is_alphanumeric() || "._'’′".contains(letter))
        && name.split('.').skip(1).all(|part| part.starts_with(char::is_numeric))
}

/// The names that events get when the user gives none: a to z, then a2 to z2, and so on.
pub fn event_name(index: usize) -> String {
    let letter = char::from(b'a' + (index % 26) as u8);
    if index < 26 { letter.to_string() } else { format!("{letter}{}", index / 26 + 1) }
}

/// The notation of another tool.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Notation {
    Mermaid,
    PlantUml,
    /// One of their diagrams that is not a sequence diagram.
    Other,
}

/// The notation of the diagram that begins with this line.
pub(crate) fn notation_in(line: &str) -> Option<Notation> {
    const OTHERS: &str = "graph flowchart classdiagram statediagram statediagram-v2 erdiagram \
                          gantt gitgraph journey mindmap pie timeline zenuml kanban \
                          classdiagram-v2 requirementdiagram quadrantchart c4context c4container \
                          c4component c4dynamic c4deployment";
    let statement = line.split([';', '%']).next().unwrap_or(line).trim().to_ascii_lowercase();
    match statement.split([' ', '\t', '(']).next()? {
        // A process or an event may have any of these names.
        _ if statement.contains([':', '>', '→', '⟶']) => None,
        "sequencediagram" if statement == "sequencediagram" => Some(Notation::Mermaid),
        "@startuml" | "```plantuml" | "```puml" => Some(Notation::PlantUml),
        word if word.starts_with("@start") => Some(Notation::Other),
        _ if statement.contains('=') => None,
        word if word.ends_with("-beta") => Some(Notation::Other),
        word => OTHERS.split(' ').any(|other| other == word).then_some(Notation::Other),
    }
}
