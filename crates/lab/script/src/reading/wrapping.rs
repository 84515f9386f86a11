//! Finds the lines that a mail program has wrapped.
//!
//! The link after `from` is joined again. A wrapped text is only reported, because two captions in
//! a row are two steps in every stored script.

use super::lines::{self, SourceLine};
use super::prose::{self, plain_letter};
use super::{naming, origin, story_lines};

/// So many characters of base64 in a row are no word.
const CODE_CHARS_MIN: usize = 24;
/// For how many lines it is tried whether the link needs them.
const TRIES_MAX: usize = 4;
/// Mail programs wrap no line that is shorter.
const WRAPPED_CHARS_MIN: usize = 55;

/// Appends the rest of its link to a line with `from`, and returns how many lines that was.
///
/// A line that could be a statement, such as `heal`, is taken only if the link is not whole yet.
pub(super) fn join_link(
    first: &mut SourceLine,
    below: &[SourceLine],
    is_whole: &dyn Fn(&str) -> bool,
) -> usize {
    let (Some(whole), Some(written)) =
        (first.text_after(origin::KEYWORD), origin::written_in(first))
    else {
        return 0;
    };
    let has_comment = whole.trim_end_matches('.') != written;
    if has_comment || !written.is_empty() && !written.contains(['=', ':']) {
        return 0;
    }
    let mut link = whole.to_owned();
    let (mut count, mut tries) = (0, 0);
    let is_in_brackets = |link: &str| link.rfind('<') > link.rfind('>');
    for line in below {
        let closes_link = line.text == ">" && is_in_brackets(&link);
        if !may_be_piece(line) && !closes_link {
            break;
        }
        if !is_surely_piece(&line.text) && !link.ends_with('&') {
            tries += 1;
            if link.is_empty() || tries > TRIES_MAX || is_whole(&link) {
                break;
            }
        }
        link += &line.text;
        count += 1;
    }
    if count > 0 {
        first.text = [origin::KEYWORD, " ", &link].concat();
    }
    count
}

/// Whether a line has no spaces, apart from one before the copy of a link, and is no text.
pub(super) fn may_be_piece(line: &SourceLine) -> bool {
    // A piece may begin with a hyphen, as an answer does.
    let is_text = story_lines::is_story_line(line) && !line.text.starts_with('-');
    line.text.is_ascii()
        && line.text.split(' ').skip(1).all(|word| word.starts_with('<'))
        && !is_text
        && !naming::has_text(line)
}

fn is_surely_piece(text: &str) -> bool {
    let has_only =
        |marks: &str| text.chars().all(|it| it.is_ascii_alphanumeric() || marks.contains(it));
    let is_word = text.chars().all(|it| it.is_ascii_alphabetic()) && text.len() >= 3;
    has_only("-_") && !is_word
        || has_only("-_=%") && text.len() >= CODE_CHARS_MIN
        || text.contains(['&', '<', '>', '#'])
        || text.contains("://")
        || text.starts_with("s1=")
}

/// Whether a text ends like a sentence.
fn is_finished(text: &str) -> bool {
    let mut letters = text.chars().rev().map(plain_letter);
    letters.find(|it| !"\"')]*_ ".contains(*it)).is_some_and(|last| ".!?:…".contains(last))
}

fn is_long(text: &str) -> bool {
    text.chars().count() >= WRAPPED_CHARS_MIN
}

/// Whether a long line of prose goes on in the next one.
pub(super) fn goes_on(text: &str) -> bool {
    is_long(text) && !is_finished(text)
}

/// The warning for a caption that seems to be the rest of the one before it.
pub(super) fn split_caption(before: &SourceLine, line: &SourceLine) -> Option<String> {
    let (first, second) = before.caption().zip(line.caption())?;
    let is_adjacent = before.number + 1 == line.number && !first.is_empty() && !second.is_empty();
    let is_rest = second.starts_with(char::is_lowercase) || is_finished(second) || is_long(first);
    (is_adjacent && !is_finished(first) && is_rest).then(|| {
        format!(
            "this caption seems to continue line {}, but each line with > is a step of its own; \
             join the two lines, or end the first with a full stop",
            before.number
        )
    })
}

/// The advice for a line that cannot be read, if it seems to be the rest of a text or a comment.
pub(crate) fn rest_of_text(script: &str, line: &SourceLine) -> Option<String> {
    let before = lines::verbatim(script).nth(line.number.checked_sub(2)?)?.trim();
    let is_text = prose::read(before).is_some()
        || prose::text_after(before, "summary").is_some()
        || before.starts_with(['#', '/']);
    let is_cut = is_long(before) || !is_finished(before);
    let is_rest = goes_on(before) || is_cut && is_finished(&line.text);
    (is_text && is_rest)
        .then(|| format!("if this is the rest of line {}, join the two lines", line.number - 1))
}
