//! Finds a script in a text that does not begin like one: it has a greeting, a slip in its first
//! line, or the marks of a quoted mail.
//!
//! Such a text must not be taken for the link in it, which would drop its lines without a word. But
//! a mail about a link has to keep opening, so only lines that are clearly no prose count.

use super::lines::{self, SourceLine};
use super::recognition::{FindVocabulary, Opening};
use super::words::{self, Word, Words};
use super::{actions, amounts, direct, origin, prose, ranges, story_lines, timing, wrapping};
use crate::base::limits::LINES_MAX;
use crate::base::wording::is_misspelling;

/// Within how many lines a script has to begin, unless it has a link.
const GREETING_LINES_MAX: usize = 40;
/// Words that people write to each other, and that hardly any statement has.
const CONVERSATION: &str = "i|you|your|we|me|my|our|it|this|these|those|what|why|how|when|where|\
    which|who|please|see|look|watch|try|here|there|will|would|should|can|could|because|but|so|\
    if|then|again|browser|never|always|still|just|was|were|seems";
/// The keywords that count even with a slip, if a node or a value follows.
const OFTEN_MISSPELT: &str = "expect crash restart partition";
/// How many words a statement has at most, if it is written like a sentence or a heading.
const SENTENCE_WORDS_MAX: usize = 4;

/// A line without the marks of a quotation or a list.
struct Unmarked {
    line: SourceLine,
    /// How many `>` it had. A caption has one more than the lines around it.
    depth: usize,
}

/// Whether a script begins within a text, or lines of one come with its link. If the text has a
/// link, `protocol` is that of the link.
#[must_use]
pub fn is_in_mail(text: &str, find: FindVocabulary<'_>, protocol: Option<&str>) -> bool {
    // A line that has only the end of a link is no comment.
    let text = text.replace("#s1=", "<s1=").replace("#p=", "<p=");
    let all = Vec::from_iter(lines::all(&text).take(LINES_MAX).filter_map(unmarked));
    // A text with a link is searched to its end, because only there would a miss be silent.
    let searched = if protocol.is_some() { all.len() } else { all.len().min(GREETING_LINES_MAX) };
    let named = SourceLine { number: 0, indent: 0, text: protocol.unwrap_or_default().to_owned() };
    let opening = Opening::of(&named, find);
    let is_beside_link = || match all.iter().position(|it| has_link(&it.line)) {
        Some(index) => {
            let has_from = origin::written_in(&all[index].line).is_some();
            (protocol.is_some() || has_from) && has_lines(&all, index, &opening)
        }
        // The link is in a comment.
        None => {
            let mut lines = all.iter().filter(|it| !wrapping::may_be_piece(&it.line));
            protocol.is_some() && lines.any(|it| is_statement(&opening, &it.line))
        }
    };
    (0..searched).any(|index| begins_script(&all[index..], find)) || is_beside_link()
}

fn unmarked(line: SourceLine) -> Option<Unmarked> {
    let rest = line.text.trim_start_matches(['>', '＞', ' ']);
    let depth = line.text[..line.text.len() - rest.len()].matches(['>', '＞']).count();
    let line = line.with_text(rest)?;
    let line = line.with_text(line.list_mark().map_or(&line.text, |(_, rest)| rest))?;
    Some(Unmarked { line, depth })
}

/// Whether a link begins in a line. A wrapped one may have only its address there.
fn has_link(line: &SourceLine) -> bool {
    line.text.split(' ').any(is_link)
}

fn is_link(word: &str) -> bool {
    let has_key = |part: &str| ["s1=", "p="].iter().any(|key| part.starts_with(key));
    word.contains("://") || word.split(['#', '<', '(']).any(has_key)
}

/// Whether the first of these lines names a protocol or a playground, and a statement follows.
fn begins_script(lines: &[Unmarked], find: FindVocabulary<'_>) -> bool {
    let Some((first, below)) = lines.split_first() else { return false };
    let playground = origin::written_in(&first.line).filter(|it| !it.contains([' ', ':', '=']));
    let protocol = playground.and_then(|it| it.split_once('/')).map(|(protocol, _)| protocol);
    let named = SourceLine { text: protocol.unwrap_or(&first.line.text).to_owned(), ..first.line };
    let opening = Opening::of(&named, find);
    let is_told = |it: &&Unmarked| it.depth > first.depth || story_lines::is_story_line(&it.line);
    let next = || below.iter().take(GREETING_LINES_MAX).find(|it| !is_told(it));
    let is_from = protocol.is_some() && first.line.text.starts_with(origin::KEYWORD);
    opening.names_protocol()
        && (is_from || next().is_some_and(|it| is_statement(&opening, &it.line)))
}

/// Whether lines of a script come with the link in the line with this index.
fn has_lines(all: &[Unmarked], index: usize, opening: &Opening<'_>) -> bool {
    let first = &all[index];
    let is_from = |line: &SourceLine| {
        let word = line.text.split([' ', ':']).next().unwrap_or_default().to_ascii_lowercase();
        word == origin::KEYWORD || word == "frm" || is_misspelling(&word, origin::KEYWORD)
    };
    let follows_from = index.checked_sub(1).is_some_and(|it| all[it].line.text == origin::KEYWORD);
    let has_from = follows_from || is_from(&first.line);
    let is_clear = |index: usize| {
        let before = index.checked_sub(1).map(|before| &all[before]);
        let is_wrapped = before.is_some_and(|Unmarked { line, depth }| {
            let is_prose = line.text.matches(' ').count() > 5 && prose::read(&line.text).is_none();
            (line.number + 1, *depth) == (all[index].line.number, all[index].depth)
                && is_prose
                && !has_link(line)
                && wrapping::goes_on(&line.text)
        });
        !is_wrapped && (is_statement(opening, &all[index].line) || tells_story(&all[index].line))
    };
    // The rest of a wrapped link may look like `seed=7`.
    let pieces = all[index + 1..].iter().take_while(|it| wrapping::may_be_piece(&it.line));
    let below = index + 1 + pieces.count();
    let has_caption = all.get(below).is_some_and(|next| {
        let is_adjacent = all[below - 1].line.number + 1 == next.line.number;
        next.depth > first.depth && (has_from || index == 0 && is_adjacent)
    });
    let may_go_on = has_from || first.line.text.contains(" expect ");
    // Programs print the steps of a run above its link, so such lines count only with `from`.
    (if has_from { 0 } else { below }..all.len()).any(is_clear)
        || has_caption
        || may_go_on && has_statement_after_link(opening, &first.line)
}

/// Whether the line breaks after a link have become spaces or semicolons.
fn has_statement_after_link(opening: &Opening<'_>, line: &SourceLine) -> bool {
    let words = line.text.split(' ').skip_while(|word| !is_link(word));
    let rest = Vec::from_iter(words.skip_while(|word| is_link(word))).join(" ");
    let mut parts = rest.split([';', '>']).filter_map(|part| line.with_text(part));
    parts.any(|part| is_statement(opening, &part))
}

/// Whether a line begins with the keyword of a text, in the small letters of a script.
fn tells_story(line: &SourceLine) -> bool {
    let keywords = ["title ", "task ", "goal ", "your move ", "point at "];
    let is_question = line.text.starts_with("ask ") && line.text.ends_with('?');
    let is_short = line.text.matches(' ').count() == 1;
    let is_command = is_short && ["view ", "hide "].iter().any(|it| line.text.starts_with(it));
    keywords.iter().any(|keyword| line.text.starts_with(keyword)) || is_question || is_command
}

/// Whether a line is a statement, and hardly a sentence or a heading that only looks like one.
fn is_statement(opening: &Opening<'_>, line: &SourceLine) -> bool {
    let after_time = timing::after_time(&line.text);
    let all = words::split(after_time.unwrap_or(&line.text)).unwrap_or_default();
    let words = Words(&all);
    let is_conversation = words.split_at(CONVERSATION).is_some();
    let is_command = actions::has_keyword(words) || { words }.take(direct::KEYWORDS);
    let is_slip = |keyword: &str| is_misspelling(words.first_text(), keyword);
    let has_slip = OFTEN_MISSPELT.split(' ').any(is_slip) && all.iter().any(is_technical);
    let is_known = is_command || has_slip || opening.is_statement(words);
    if { words }.take("expect|wait until") {
        return words.0.len() > 1 && (!is_conversation || all.get(1).is_some_and(is_technical));
    }
    let has_actor = after_time.is_none() && opening.begins_with_node(words);
    if !line.text.starts_with(char::is_uppercase) || has_actor {
        let is_prose = after_time.is_none() && line.text.ends_with(['.', '?', '!', ',', ':']);
        let is_short = words.0.len() <= SENTENCE_WORDS_MAX;
        let is_plain = !is_conversation && (is_short || !is_prose && all.iter().any(is_technical));
        return is_known && is_plain || after_time.is_some() && !is_conversation;
    }
    let other_words = all.iter().filter(|word| !is_technical(word) && !word.is("|")).count();
    let is_technical = after_time.is_some() || all.iter().any(is_technical);
    let is_short = words.0.len() <= SENTENCE_WORDS_MAX || other_words == 1;
    (is_known || words.is_empty()) && is_technical && is_short && !is_conversation
}

/// Whether a word is the name of a node, a value, a time or a share.
fn is_technical(word: &Word) -> bool {
    let text = &word.text;
    text.contains(['=', '%', '_'])
        || amounts::is_time(text)
        || ranges::numbered(text).is_some_and(|(stem, _)| stem.len() == 1)
        || text.len() == 1 && text.starts_with(char::is_uppercase)
}
