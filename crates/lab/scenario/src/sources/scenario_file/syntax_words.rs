//! Mistakes of syntax in the writer's terms. The parsers name what their grammar expects, as in
//! `EOF while parsing a value` or `invalid basic string`, and not what has to be changed.

/// How the parser of JSON begins a message, and what we say.
pub(super) const JSON: &[(&str, &str)] = &[
    ("EOF", "the file ends too early; close every bracket and quotation mark"),
    ("trailing characters", "more text follows the last closing bracket; remove it"),
    ("trailing comma", "a comma has nothing after it; remove it"),
    ("key must be", "a key needs double quotation marks"),
    ("expected `:`", "a key needs a colon after it"),
    ("expected `,`", "a comma or a closing bracket is missing"),
    ("expected", "a value is missing, or a text has no quotation marks"),
    ("control character", "a text is not closed, or has a line break that is not written as \\n"),
    ("invalid escape", "a backslash in a text must be written twice"),
    ("invalid number", "a number is written wrongly"),
];

/// The same for TOML.
pub(super) const TOML: &[(&str, &str)] = &[
    ("invalid basic string", "a text has no closing quotation mark in its line"),
    ("invalid literal string", "a text has no closing quotation mark in its line"),
    ("invalid multi-line", "a text that begins with three quotation marks is never closed"),
    ("string values must be quoted", "a text needs quotation marks"),
    ("missing opening quote", "a text needs quotation marks at both ends"),
    ("missing escaped value", "a backslash in a text must be written twice"),
    ("key with no value", "a line needs the form key = value"),
    ("unexpected key or value", "more follows the value; give each key a line of its own"),
    ("unclosed array table", "a heading that begins with [[ must end with ]]"),
    ("unclosed table", "a heading that begins with [ must end with ]"),
    ("unclosed array", "a list has no closing ]"),
    ("unclosed inline table", "a { has no closing }"),
    ("missing comma", "a comma is missing"),
    ("duplicate key", "this key is there twice"),
    ("recursion limit", "a key has too many parts"),
    ("cannot recurse further", "a key has too many parts, or brackets are nested too deeply"),
];

/// Our words for a parser's message. A rare one that is not in the table stays as it is.
pub(super) fn plain<'a>(table: &[(&str, &'static str)], message: &'a str) -> &'a str {
    table.iter().find(|(start, _)| message.starts_with(start)).map_or(message, |(_, words)| words)
}

#[cfg(test)]
mod tests {
    use crate::ScenarioFile;

    #[test]
    fn a_mistake_of_syntax_is_named_with_what_to_change_and_its_line() {
        for (text, advice) in [
            ("{\"protocol\": \"raft\",\n\"seed\": [1", "close every bracket"),
            ("{\"protocol\": \"raft\"\n} more", "more text follows"),
            ("{\"protocol\": \"raft\",\n\"seed\": 1 \"format\": 1}", "a comma or a closing"),
            ("protocol = \"raft\"\ntitle = \"Open\n", "no closing quotation mark"),
            ("protocol = \"raft\"\nseed\n", "the form key = value"),
            ("protocol = \"raft\"\nprotocol = \"echo\"\n", "is there twice"),
            ("protocol = \"raft\"\n[config\n", "must end with ]"),
        ] {
            let error = ScenarioFile::from_bytes(text.as_bytes()).expect_err(text).to_string();
            assert!(error.contains(advice) && error.contains("line 2"), "{text}: {error}");
        }
    }
}
