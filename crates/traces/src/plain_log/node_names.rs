//! Finds the node that has written a line: the first that the line mentions, unless that is the
//! other end of a message.

use super::lines::{Line, is_level, node_field};
use faultline_foreign::recording::Class;

/// Words for a server that stay the same throughout a run.
const SERVER_WORDS: [&str; 18] = [
    "s",
    "n",
    "p",
    "r",
    "server",
    "srv",
    "node",
    "peer",
    "raft",
    "replica",
    "process",
    "proc",
    "host",
    "member",
    "kv",
    "kvserver",
    "节点",
    "服务器",
];
/// Other words before a server's number. `Candidate 1` and `Leader 1` are the same node.
const ROLE_WORDS: [&str; 8] =
    ["leader", "follower", "candidate", "me", "id", "rf", "nodeid", "serverid"];
const CLIENT_WORDS: [&str; 4] = ["c", "client", "clerk", "worker"];
/// A node must be mentioned within this many bytes.
const SEARCHED_BYTES_MAX: usize = 120;
/// A longer number without a word before it is a port, a process id or a time.
const BARE_DIGITS_MAX: usize = 2;

/// How a log names its nodes.
pub(super) enum Naming {
    /// In a field of each line.
    Fields,
    /// By numbers, as in `S0`, `Server 0` or `[0]`, with the word that it first uses for a server.
    Numbers { server_prefix: String },
    /// By labels, as in `[alice]` or `alice:`.
    Labels,
}

/// A node with a number.
struct Mention<'t> {
    /// The word before the number, in lower case; empty if there is none.
    word: String,
    /// That word as it is written, and what separates it from the number.
    prefix: &'t str,
    number: &'t str,
    /// The replica group, as in `G100 S0`.
    group: Option<&'t str>,
}

impl Naming {
    /// The naming that fits most of these lines.
    pub(super) fn of(lines: &[Line]) -> Self {
        if 2 * lines.iter().filter(|line| line.node.is_some()).count() > lines.len() {
            return Self::Fields;
        }
        let mentions: Vec<_> = lines.iter().filter_map(|line| mention(&line.text)).collect();
        if lines.iter().filter_map(|line| label(&line.text)).count() > 2 * mentions.len() {
            return Self::Labels;
        }
        let first = mentions.iter().find(|mention| SERVER_WORDS.contains(&&*mention.word));
        Self::Numbers { server_prefix: first.map_or("S".to_owned(), Mention::plain_prefix) }
    }

    pub(super) fn node(&self, line: &Line) -> Option<String> {
        let server_prefix = match self {
            Self::Fields => return line.node.clone(),
            Self::Labels => return label(&line.text),
            Self::Numbers { server_prefix } => server_prefix,
        };
        let Mention { word, number, group, .. } = mention(&line.text)?;
        Some(match group {
            _ if word == "c" => format!("C{number}"),
            _ if CLIENT_WORDS.contains(&&*word) => format!("{word} {number}"),
            Some(group) => format!("G{group} {server_prefix}{number}"),
            None => format!("{server_prefix}{number}"),
        })
    }
}

impl Mention<'_> {
    /// Its prefix without brackets: `Server[` becomes `Server `.
    fn plain_prefix(&self) -> String {
        match self.prefix.split_at(self.word.len()) {
            (_, "" | "-" | "_") => self.prefix.to_owned(),
            (word, _) => format!("{word} "),
        }
    }
}

pub(super) fn class(name: &str) -> Class {
    let stem = name.trim_end_matches(|it: char| it.is_ascii_digit() || " -_".contains(it));
    let is_client = stem != name && CLIENT_WORDS.iter().any(|it| stem.eq_ignore_ascii_case(it));
    if is_client { Class::Client } else { Class::Server }
}

fn mention(text: &str) -> Option<Mention<'_>> {
    let is_digit = |letter: char| letter.is_ascii_digit();
    let (mut end, mut group) = (0, None);
    loop {
        let start = end + text[end..].find(is_digit)?;
        if start > SEARCHED_BYTES_MAX {
            return None;
        }
        let (before, after) = (&text[..start], text[start..].trim_start_matches(is_digit));
        end = text.len() - after.len();
        let number = &text[start..end];
        let through_word = before.trim_end_matches(|it| " -_#:=[({<".contains(it));
        let before_word = through_word.trim_end_matches(char::is_alphabetic);
        let word = through_word[before_word.len()..].to_ascii_lowercase();
        let prefix = &before[before_word.len()..];
        let goes_on = after.starts_with(|it: char| it.is_ascii_alphabetic() && it != 'T')
            || after.strip_prefix(['.', '/']).is_some_and(|rest| rest.starts_with(is_digit));
        // `N: 0` is a value, whereas `N0` is a node.
        let is_value = word.len() == 1 && prefix.contains([':', '=']);
        if goes_on || is_value || names_other_end(before_word) || before_word.ends_with('\'') {
            continue;
        }
        if matches!(&*word, "g" | "gid" | "group") {
            group = Some(number);
        } else if [&SERVER_WORDS[..], &ROLE_WORDS, &CLIENT_WORDS]
            .iter()
            .any(|it| it.contains(&&*word))
        {
            return Some(Mention { word, prefix, number, group });
        } else if number.len() <= BARE_DIGITS_MAX && is_preamble(before) {
            return Some(Mention { word: String::new(), prefix: "", number, group });
        }
    }
}

/// Whether a node that follows this text receives or has sent a message of the line's node.
fn names_other_end(before: &str) -> bool {
    let last = before.trim_end_matches(['[', '(', '{']).split_whitespace().next_back();
    matches!(last, Some("to" | "from" | "for" | "->" | "-->" | "<-" | "→"))
}

/// Whether this text has only what loggers put before a message: levels, topics and file names.
fn is_preamble(text: &str) -> bool {
    let text = text.trim_end_matches(['[', '(', '{', '<', '#']);
    let is_tag = |word: &str| {
        let is_topic = word.len() > 2 && !word.contains(char::is_lowercase) && word.is_ascii();
        let is_term = word.to_ascii_lowercase().trim_matches(['[', ':']) == "term";
        !is_term && (is_topic || is_level(word) || word.ends_with([']', ':']) || word == "raft")
    };
    (text.is_empty() || text.ends_with([' ', '\t', ']'])) && text.split_whitespace().all(is_tag)
}

/// A field such as `node=alice`, or a first word such as `[alice]`, `alice:` or `web-1`.
fn label(text: &str) -> Option<String> {
    const MARKS: [char; 3] = ['[', ']', ':'];
    let is_skipped = |word: &str| is_level(word.trim_matches(MARKS)) || word.contains(".go:");
    let first = text.split_whitespace().find(|word| !is_skipped(word))?;
    let name = first.trim_matches(MARKS);
    let is_label = first.ends_with(|last: char| MARKS.contains(&last) || last.is_ascii_digit())
        && name.contains(|it: char| it.is_alphabetic() || it == ':')
        && name.chars().all(|letter| letter.is_alphanumeric() || "-_.:@".contains(letter));
    node_field(text).or_else(|| is_label.then(|| name.to_owned()))
}
