//! Finds the numbers in a line that could name the node that has written it.

use super::lines::is_level;

/// Words for a server that stay the same throughout a run, and are therefore part of its name.
const SERVER_WORDS: &str = "s n p r server srv node peer raft replica process proc host member \
                            machine kv kvserver servidor nodo 节点 服务器";
/// Names of the variable that has a server's own number.
const ID_WORDS: &str = "me id rf";
/// `Candidate 1` and `Leader 1` are the same node.
const ROLE_WORDS: &str = "leader follower candidate";
const CLIENT_WORDS: &str = "c client clerk worker";
/// The endings of words whose numbers are small, but never those of servers.
const VALUE_ENDINGS: &str =
    "term round epoch view ballot step commit log len size count state role status test 任期";
/// A node must be mentioned within this many bytes.
const SEARCHED_BYTES_MAX: usize = 120;
/// A longer number without a word for a node is a port, a process id or a time.
const BARE_DIGITS_MAX: usize = 2;

/// How a number is written. The words are in lower case.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum Pattern {
    /// As in `S0`, `Server: 0` or `me=0`.
    Server(String),
    /// As in `Leader 0`.
    Role,
    /// As in `client 5`.
    Client(String),
    /// Before the message, as in `[0] starts`.
    Bracketed,
    /// As in `0 starts` or `0: starts`.
    Bare { has_colon: bool },
    /// After the name of a function or of a variable, as in `ticker: 0 starts`.
    Labelled,
    /// After an unknown word, as in `Index:0 starts`.
    Unknown(String),
}

/// A number that could name a node.
pub(super) struct Mention<'t> {
    pub(super) pattern: Pattern,
    /// Whether no other mention comes before it in its line.
    pub(super) is_first: bool,
    /// Whether it directly follows the previous mention, as `S0` does in `[7] S0`.
    pub(super) is_adjacent: bool,
    /// The word before the number, and what separates the two.
    pub(super) prefix: &'t str,
    pub(super) digits: &'t str,
    /// The replica group, as in `G100 S0`.
    pub(super) group: Option<&'t str>,
}

impl Mention<'_> {
    pub(super) fn number(&self) -> u64 {
        self.digits.parse().unwrap_or(u64::MAX)
    }

    /// How the names of servers begin, if this mention says so. `Server[` gives `Server `.
    pub(super) fn name_prefix(&self) -> Option<String> {
        let (Pattern::Server(word) | Pattern::Unknown(word)) = &self.pattern else { return None };
        let is_name = is_among(word, SERVER_WORDS);
        match self.prefix.split_at(word.len()) {
            (_, "" | "-" | "_") if is_name || matches!(self.pattern, Pattern::Unknown(_)) => {
                Some(self.prefix.to_owned())
            }
            (written, _) => is_name.then(|| format!("{written} ")),
        }
    }
}

/// The mentions in a line, except those of the other end of a message.
pub(super) fn mentions(text: &str) -> Vec<Mention<'_>> {
    let is_digit = |letter: char| letter.is_ascii_digit();
    let (mut found, mut end, mut last_end, mut group) = (Vec::<Mention<'_>>::new(), 0, 0, None);
    while let Some(start) = text[end..].find(is_digit).map(|offset| end + offset)
        && start <= SEARCHED_BYTES_MAX
    {
        let (before, after) = (&text[..start], text[start..].trim_start_matches(is_digit));
        end = text.len() - after.len();
        let digits = &text[start..end];
        let (before_word, word) = last_word(before);
        let prefix = &before[before_word.len()..];
        if is_value(before, &word, prefix, after) || names_other_end(before_word) {
            continue;
        }
        if is_among(&word, "g gid group") {
            group = Some(digits);
            continue;
        }
        let is_first = found.is_empty();
        let is_short = digits.len() <= BARE_DIGITS_MAX;
        let pattern = match known_pattern(&word) {
            // `C1` is a client, or else a candidate.
            _ if word == "c" && is_about_election(text) => Some(Pattern::Role),
            None if is_short => unnamed_pattern(before, word, after, is_first),
            known => known,
        };
        if let Some(pattern) = pattern {
            let between = before_word.get(last_end..).unwrap_or_default();
            let is_adjacent = !is_first && !between.contains(char::is_alphabetic);
            found.push(Mention { pattern, is_first, is_adjacent, prefix, digits, group });
            last_end = end;
        }
    }
    found
}

pub(super) fn is_client_word(word: &str) -> bool {
    is_among(&word.to_ascii_lowercase(), CLIENT_WORDS)
}

fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|known| known == word)
}

/// The text before the word that precedes a number, and that word in lower case.
fn last_word(before: &str) -> (&str, String) {
    let through_word = before.trim_end_matches(|it| " \t-_#:：=[({<【（".contains(it));
    // Chinese has no spaces between its words.
    let chinese = || {
        let mut words = SERVER_WORDS.split(' ').filter(|word| !word.is_ascii());
        words.find_map(|word| through_word.strip_suffix(word))
    };
    let before_word = match through_word.ends_with(|it: char| it.is_ascii_alphabetic()) {
        true => through_word.trim_end_matches(|it: char| it.is_alphabetic() && it < '\u{2e80}'),
        false => chinese().unwrap_or_else(|| through_word.trim_end_matches(char::is_alphabetic)),
    };
    (before_word, through_word[before_word.len()..].to_ascii_lowercase())
}

/// Whether a number has a sign or a unit, is part of a longer one, or is the value of a variable.
fn is_value(before: &str, word: &str, prefix: &str, after: &str) -> bool {
    let is_digit = |letter: char| letter.is_ascii_digit();
    let goes_on = after.starts_with(|it: char| it.is_ascii_alphabetic() && it != 'T')
        || after.strip_prefix(['.', '/']).is_some_and(|rest| rest.starts_with(is_digit));
    let is_negative = before.strip_suffix('-').is_some_and(|it| it.ends_with([' ', ':', '=', '[']));
    let is_hour = matches!(after.as_bytes(), [b':', b'0'..=b'5', b'0'..=b'9', b':', ..]);
    let is_address = before.trim_end_matches(|it: char| it.is_ascii_hexdigit()).ends_with("0x");
    // `N: 0` is a value, whereas `N0` is a node.
    let is_variable = word.len() == 1 && prefix.contains([':', '=']);
    let is_possessive = before[..before.len() - prefix.len()].ends_with('\'');
    goes_on || is_negative || is_hour || is_address || is_variable || is_possessive
}

/// Whether a node that follows this text receives or has sent a message of the line's node.
fn names_other_end(before: &str) -> bool {
    let before = before.trim_end_matches(['[', '(', '{']).trim_end();
    let last = before.split_whitespace().next_back().unwrap_or_default();
    is_among(last, "to from for")
        || ["->", "<-", "→", "给", "向", "来自"].iter().any(|end| last.ends_with(end))
}

fn is_about_election(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    text.contains("vote") || text.contains("election")
}

fn known_pattern(word: &str) -> Option<Pattern> {
    let stem = word.strip_suffix("id").filter(|stem| stem.len() > 1).unwrap_or(word);
    if is_among(stem, SERVER_WORDS) || is_among(word, ID_WORDS) {
        Some(Pattern::Server(word.to_owned()))
    } else if is_among(word, ROLE_WORDS) {
        Some(Pattern::Role)
    } else {
        is_among(word, CLIENT_WORDS).then(|| Pattern::Client(word.to_owned()))
    }
}

/// The pattern of a number that has no word for a node before it. A message must follow it.
fn unnamed_pattern(before: &str, word: String, after: &str, is_first: bool) -> Option<Pattern> {
    let preamble = before.trim_end_matches(['[', '(', '{', '<', '#', '【']);
    if !after.contains(char::is_alphabetic) {
        None
    } else if !is_preamble(preamble) {
        let is_source_line = before.ends_with(':') && is_source_file(before);
        let is_known_value = word == "t" || VALUE_ENDINGS.split(' ').any(|it| word.ends_with(it));
        let is_candidate = is_first && !word.is_empty();
        (is_candidate && !is_source_line && !is_known_value).then_some(Pattern::Unknown(word))
    } else if preamble.len() < before.len() {
        Some(Pattern::Bracketed)
    } else if preamble.split_whitespace().next_back().is_some_and(is_label) {
        Some(Pattern::Labelled)
    } else {
        Some(Pattern::Bare { has_colon: after.starts_with([':', '：']) })
    }
}

/// Whether this text has only what loggers put before a message: levels, topics and file names.
fn is_preamble(text: &str) -> bool {
    let is_tag = |word: &str| {
        let is_topic = word.len() > 2 && !word.contains(char::is_lowercase) && word.is_ascii();
        let is_term = word.to_ascii_lowercase().trim_matches(['[', ':']) == "term";
        !is_term && (is_topic || is_level(word) || word.ends_with([']', ':']) || word == "raft")
    };
    (text.is_empty() || text.ends_with([' ', '\t', ']'])) && text.split_whitespace().all(is_tag)
}

fn is_label(tag: &str) -> bool {
    tag.contains(char::is_lowercase)
        && !is_level(tag.trim_matches(['[', ']', ':']))
        && !is_source_file(tag)
}

fn is_source_file(text: &str) -> bool {
    [".go:", ".rs:", ".py:", ".java:", ".cc:", ".cpp:"].iter().any(|ending| text.contains(ending))
}
