//! Finds the lines whose text is shown to the reader, such as captions and questions.
//!
//! This file imports nothing, because the build script of `faultline-languages` includes it to
//! collect the texts of the tours.

/// What a line of prose is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Prose {
    Title,
    Caption,
    Button,
    Question,
    Answer,
    Because,
    Task,
    Hint,
    Mistake,
    Move,
}

const KEYWORDS: [(&str, Prose); 8] = [
    ("button", Prose::Button),
    ("title", Prose::Title),
    ("ask", Prose::Question),
    ("because", Prose::Because),
    ("task", Prose::Task),
    ("hint", Prose::Hint),
    ("mistake", Prose::Mistake),
    ("your move", Prose::Move),
];

impl Prose {
    /// The word that begins such a line. Captions and answers begin with a sign instead.
    pub(crate) fn keyword(self) -> Option<&'static str> {
        KEYWORDS.iter().find(|(_, kind)| *kind == self).map(|(keyword, _)| *keyword)
    }
}

/// The kind of a line that has no indentation, and what follows its sign or keyword.
pub(crate) fn read(line: &str) -> Option<(Prose, &str)> {
    if let Some(caption) = line.strip_prefix(['>', '＞']) {
        return Some((Prose::Caption, caption.trim_start()));
    }
    // Word processors turn a hyphen at the beginning of a line into a bullet.
    if let Some(answer) = line.strip_prefix(|first| "-*•◦·".contains(plain_letter(first))) {
        return Some((Prose::Answer, answer.trim_start()));
    }
    KEYWORDS.iter().find_map(|(keyword, kind)| Some((*kind, text_after(line, keyword)?)))
}

/// The rest of a line, if it begins with this keyword. A colon may follow that.
pub(crate) fn text_after<'a>(line: &'a str, keyword: &str) -> Option<&'a str> {
    let (start, rest) = line.split_at_checked(keyword.len())?;
    let ends_word = rest.is_empty() || rest.starts_with([' ', ':', '：']);
    let rest = rest.trim_start().trim_start_matches([':', '：']).trim_start();
    (start.eq_ignore_ascii_case(keyword) && ends_word).then_some(rest)
}

/// Splits `Yes if x=1 is committed` into its text and the rest. An answer that has "if" in its text
/// needs quotation marks.
pub(crate) fn split_answer(answer: &str) -> (&str, &str) {
    let is_quote = |letter| plain_letter(letter) == '"';
    let quotation = answer.strip_prefix(is_quote).and_then(|rest| rest.split_once(is_quote));
    // Straight marks can enclose a text that has a typographic quotation.
    let straight = answer.strip_prefix('"').and_then(|rest| rest.split_once('"'));
    let has_pairs = |(text, _): &(&str, &str)| text.matches(is_quote).count() & 1 == 0;
    let has_condition =
        |(_, rest): &(&str, &str)| text_after(rest.trim_start_matches([' ', ',']), "if").is_some();
    let quotation = quotation.filter(has_condition).or(straight.filter(has_pairs)).or(quotation);
    let end = answer.to_ascii_lowercase().find(" if ").unwrap_or(answer.len());
    let (text, rest) = quotation.unwrap_or(answer.split_at(end));
    (text.trim_end_matches(','), rest)
}

/// The letter of ASCII that a typographic or a full-width one stands for.
pub(crate) fn plain_letter(letter: char) -> char {
    match letter {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(letter) - 0xfee0).unwrap_or(letter),
        '“' | '”' | '„' | '«' | '»' | '「' | '」' => '"',
        '‘' | '’' | '‚' | '`' => '\'',
        '\u{2010}'..='\u{2015}' | '−' => '-',
        '、' => ',',
        '。' => '.',
        '│' | '¦' => '|',
        other => other,
    }
}
