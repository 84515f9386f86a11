//! Makes any text fit for a format of another program, so that it stays text there.

/// How many bytes of a title a file name has at most. File systems allow 255 for the whole name.
const FILE_STEM_BYTES_MAX: usize = 100;

/// A text on one line that XML allows: control characters, separators of lines, overrides of the
/// direction of writing, and U+FFFE and U+FFFF become spaces.
#[must_use]
pub fn plain_line(text: &str) -> String {
    let is_unfit = |letter: char| {
        letter.is_control()
            || matches!(letter, '\u{2028}' | '\u{2029}' | '\u{202d}' | '\u{202e}')
            || matches!(letter, '\u{fffe}' | '\u{ffff}')
    };
    text.chars().map(|letter| if is_unfit(letter) { ' ' } else { letter }).collect()
}

/// A text on one line, for an element or a quoted attribute of XML or HTML.
#[must_use]
pub fn xml_text(text: &str) -> String {
    let mut escaped = String::new();
    for letter in plain_line(text).chars() {
        match letter {
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '&' => escaped.push_str("&amp;"),
            '"' => escaped.push_str("&quot;"),
            letter => escaped.push(letter),
        }
    }
    escaped
}

/// The beginning of a text, of at most so many characters with the `…` that marks a cut.
#[must_use]
pub fn shortened(text: &str, chars_max: usize) -> String {
    match text.chars().nth(chars_max) {
        None => text.to_owned(),
        Some(_) => text.chars().take(chars_max.saturating_sub(1)).chain(['…']).collect(),
    }
}

/// A text as a quoted cell of CSV (RFC 4180). Spreadsheets compute a cell that begins like a
/// formula even if it is quoted, so such a text gets an apostrophe before it. So does a formula
/// after a semicolon, where a spreadsheet in much of Europe begins a new cell.
#[must_use]
pub fn csv_cell(text: &str) -> String {
    let mut cell = String::from('"');
    for part in plain_line(text).split_inclusive(';') {
        let start = part.trim_start_matches(|it: char| it.is_whitespace() || it == '"');
        if start.starts_with(['=', '+', '-', '@']) {
            cell.push('\'');
        }
        cell += &part.replace('"', "\"\"");
    }
    cell + "\""
}

/// A name for a file: the words of a title in any script, joined by hyphens, and an ending.
#[must_use]
pub fn file_name(title: &str, ending: &str) -> String {
    // `char::is_alphanumeric` would split a word at its combining marks.
    let is_letter = |letter: char| match letter {
        '×' | '÷' | '\u{61c}' | '\u{1680}' | '\u{180e}' | '\u{2000}'..='\u{2bff}' => false,
        '\u{3000}'..='\u{3003}' | '\u{e000}'..='\u{f8ff}' | '\u{fdd0}'..='\u{fdef}' => false,
        '\u{fe00}'..='\u{fe6f}' | '\u{feff}'..='\u{ff0f}' | '\u{fff0}'..='\u{ffff}' => false,
        '\u{1f000}'..='\u{1ffff}' | '\u{e0000}'.. => false,
        '\u{c0}'.. => true,
        _ => letter.is_ascii_alphanumeric(),
    };
    let mut name = String::new();
    for letter in title.chars() {
        if name.len() + letter.len_utf8() > FILE_STEM_BYTES_MAX {
            break;
        } else if is_letter(letter) {
            name.push(letter.to_ascii_lowercase());
        } else if !name.is_empty() && !name.ends_with('-') {
            name.push('-');
        }
    }
    // A name that is only an ending is a hidden file, which browsers rename.
    [if name.is_empty() { "run" } else { name.trim_end_matches('-') }, ending].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_title_gives_a_usable_file_name() {
        for (title, name) in [
            ("The first leader", "the-first-leader.svg"),
            ("", "run.svg"),
            (" ?! \u{1f600}", "run.svg"),
            ("Выборы лидера", "Выборы-лидера.svg"),
            ("领导者选举。", "领导者选举.svg"),
            ("Exercice 1\u{a0}: aller et retour", "exercice-1-aller-et-retour.svg"),
            ("../a/b\\c:d.exe", "a-b-c-d-exe.svg"),
            ("a\u{202e}b\u{1b}c\u{fffe}d\n", "a-b-c-d.svg"),
        ] {
            assert_eq!(file_name(title, ".svg"), name);
        }
        for letter in ["a", "я", "选", "\u{20000}", "a "] {
            let name = file_name(&letter.repeat(1_000), ".svg");
            assert!((100..=104).contains(&name.len()) && !name.ends_with("-.svg"), "{name}");
        }
    }

    #[test]
    fn a_cell_is_text_in_a_spreadsheet() {
        assert_eq!(csv_cell("n1 says \"a, b\"\r\n"), "\"n1 says \"\"a, b\"\"  \"");
        for formula in ["=1+1", "+1", "-1", "@A1", " =1", "\t=1"] {
            assert!(csv_cell(formula).starts_with("\"'"), "{formula}");
        }
        assert_eq!(csv_cell("a;=3+3; b;\"@c"), "\"a;'=3+3; b;'\"\"@c\"");
        assert_eq!(csv_cell("x = 1"), "\"x = 1\"");
    }

    #[test]
    fn a_long_text_is_cut_between_characters() {
        assert_eq!([shortened("лидер", 5), shortened("лидеры", 5)], ["лидер", "лиде…"]);
    }
}
