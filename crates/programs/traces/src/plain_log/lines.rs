//! Finds the time in a line of a log. The page recognises a log before it loads the engine for
//! regular expressions, so none are used here.

use crate::spans::values::{field, text};
use serde_json::Value;

/// The keys under which structured logs name their node, as [`field`] takes them, the most
/// telling first. The bar stands for the prefix of `docker compose logs`.
pub(super) const NODE_KEYS: [&str; 13] = [
    "|",
    "node",
    "nodeid",
    "me",
    "server",
    "serverid",
    "replica",
    "replicaid",
    "local-member-id",
    "instance",
    "process",
    "host",
    "hostname",
];
const TIME_KEYS: [&str; 5] = ["time", "ts", "timestamp", "@timestamp", "t"];
/// A time of day must begin within this many bytes of its line.
const PREFIX_BYTES_MAX: usize = 64;

/// A line that could be an entry.
pub(super) struct Line {
    /// Empty in a log without times.
    pub(super) time: String,
    /// The fields that could name its node, each with the index of its key in [`NODE_KEYS`].
    pub(super) fields: Vec<(usize, String)>,
    /// The rest of the line.
    pub(super) text: String,
}

impl Line {
    /// A line of a log without times. The lines of JSON and TOML are none.
    pub(super) fn without_time(line: &str) -> Option<Self> {
        let text = line.replace('\u{a0}', " ").trim().trim_start_matches("> ").to_owned();
        let is_data = ["\":", " = \"", " = '"].iter().any(|sign| text.contains(sign));
        let has_word = text.split(|it: char| !it.is_alphabetic()).any(|word| word.len() > 3);
        (has_word && !is_data).then_some(Self { time: String::new(), fields: Vec::new(), text })
    }

    pub(super) fn with_time(line: &str) -> Option<Self> {
        Some(Self::of_any(line)).filter(|line| !line.time.is_empty())
    }

    /// Any line, with its time if it has one.
    pub(super) fn of_any(line: &str) -> Self {
        let line = line.replace('\u{a0}', " ");
        let line = line.trim().trim_start_matches("> ");
        let (container, rest) = container(line).map_or((None, line), |it| (Some(it.0), it.1));
        let is_json = rest.starts_with("{\"");
        let record = is_json.then(|| serde_json::from_str(rest).ok()).flatten();
        let read = record.as_ref().and_then(Self::from_json);
        let read =
            read.or_else(|| Self::from_text(rest).filter(|_| !is_json || container.is_some()));
        let mut read = read.unwrap_or_else(|| Self {
            time: String::new(),
            fields: node_fields(rest),
            text: rest.to_owned(),
        });
        if let Some(container) = container {
            read.fields = vec![(0, container.to_owned())];
        }
        read
    }

    fn from_json(record: &Value) -> Option<Self> {
        let read = |keys: &[&str]| {
            let value = field(record, keys);
            (value.is_string() || value.is_number()).then(|| text(value))
        };
        let text = read(&["msg", "message", "event", "text"])?;
        let fields = (1..NODE_KEYS.len()).filter_map(|key| Some((key, read(&[NODE_KEYS[key]])?)));
        Some(Self { time: read(&TIME_KEYS).unwrap_or_default(), fields: fields.collect(), text })
    }

    fn from_text(line: &str) -> Option<Self> {
        let [before, time, after] = time_of_day(line).or_else(|| counter(line))?;
        // In `[12:00:00 INFO raft] starts` the bracket is not only around the time.
        let rest = after.trim_start();
        let closes = rest.find(['[', ']']).is_some_and(|at| at > 0 && rest[at..].starts_with(']'));
        let opens = before.ends_with('[') && closes;
        let before = before.trim_end_matches(['[', '(', '"', ' ']);
        let is_logfmt = before.ends_with('=');
        let before = match before.strip_suffix('=') {
            Some(with_key) => with_key.trim_end_matches(char::is_alphabetic),
            None => before,
        };
        let after = after.trim_start_matches([']', ')', '"', ':', ',', '|', ' ', '\t']);
        let bracket = if opens { "[" } else { "" };
        let text = format!("{before} {bracket}{after}").trim().to_owned();
        let fields = if is_logfmt { node_fields(&text) } else { Vec::new() };
        after.contains(char::is_alphabetic).then(|| Self { time: time.to_owned(), fields, text })
    }
}

/// The prefix of `docker compose logs`, and the rest of its line.
pub(super) fn container(line: &str) -> Option<(&str, &str)> {
    let (name, rest) = line.split_once(" | ").or_else(|| Some((line.strip_suffix(" |")?, "")))?;
    let name = name.trim_end();
    (name.starts_with(char::is_lowercase) && !name.contains(' ')).then_some((name, rest.trim()))
}

/// The fields such as `node=alice`, each with the index of its key in [`NODE_KEYS`].
pub(super) fn node_fields(text: &str) -> Vec<(usize, String)> {
    let field = |word: &str| {
        let (key, name) = word.split_once('=')?;
        let key = key.replace('_', "").to_ascii_lowercase();
        let key = NODE_KEYS.iter().position(|known| *known == key)?;
        Some((key, name.trim_matches(['"', ',']).to_owned()))
    };
    text.split_whitespace().filter_map(field).collect()
}

/// Splits a line around `12:00:00`, with its date, fraction and zone if it has them.
fn time_of_day(line: &str) -> Option<[&str; 3]> {
    let bytes = line.as_bytes();
    let fits = |at: usize, shape: &str| {
        let is_like = |(byte, wanted): (&u8, u8)| match wanted {
            b'0' => byte.is_ascii_digit(),
            b'/' => b"/-".contains(byte),
            b'T' => b"T ".contains(byte),
            b'.' => b".,".contains(byte),
            b'+' => b"+-".contains(byte),
            _ => *byte == wanted,
        };
        bytes.get(at..at + shape.len()).is_some_and(|it| it.iter().zip(shape.bytes()).all(is_like))
    };
    let clock = (0..PREFIX_BYTES_MAX.min(line.len())).find(|at| fits(*at, "00:00:00"))?;
    let date = clock.checked_sub("0000/00/00T".len()).filter(|at| fits(*at, "0000/00/00T"));
    let mut end = clock + "00:00:00".len();
    if fits(end, ".0") {
        end += 1 + bytes[end + 1..].iter().take_while(|byte| byte.is_ascii_digit()).count();
    }
    if date.is_some() {
        let zones = ["Z", "+00:00", "+0000", " +0000"];
        end += zones.into_iter().find(|zone| fits(end, zone)).map_or(0, str::len);
    }
    let (before, time) = line[..end].split_at(date.unwrap_or(clock));
    // In `000310 S0 sleeps until 12:00:00` it is only a part of the text.
    let follows_counter =
        counter(before).is_some_and(|[prefix, number, _]| prefix.is_empty() && number.len() > 4);
    (!follows_counter).then_some([before, time, &line[end..]])
}

/// Splits a line around a number such as `000310`, `[ 1.25]` or `t=12ms`. Only a level such as
/// `[INFO]`, a node such as `S1`, or the `raft_test.go:12:` of Go's tests, may come before it.
fn counter(line: &str) -> Option<[&str; 3]> {
    let (first, others) = line.split_once([' ', '\t'])?;
    let word = first.trim_matches(['[', ']', ':']);
    let is_node = word.starts_with(char::is_alphabetic)
        && word.trim_start_matches(char::is_alphabetic).parse::<u8>().is_ok()
        && !first.ends_with(':');
    let has_prefix = is_node || is_level(word) || first.contains(".go:");
    let start = if has_prefix { others } else { line }.trim_start_matches(['[', '(', '+', ' ']);
    let after_key = TIME_KEYS.iter().find_map(|key| start.strip_prefix(key)?.strip_prefix('='));
    let start = after_key.unwrap_or(start);
    let (time, after) = start.split_at(start.find([' ', '\t', ']', ')'])?);
    // A short number with a colon is a label, as in the text of a diagram.
    let time = if time.len() > 3 { time.trim_end_matches(':') } else { time };
    let units = ["ms", "us", "µs", "ns", "s"];
    let number = units.iter().find_map(|unit| time.strip_suffix(unit)).unwrap_or(time);
    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit());
    let is_time = number.splitn(3, ['.', ':', 'm']).all(is_digits);
    is_time.then_some([&line[..line.len() - start.len()], time, after])
}

pub(super) fn is_level(word: &str) -> bool {
    const LEVELS: [&str; 8] =
        ["trace", "debug", "info", "notice", "warn", "warning", "error", "fatal"];
    LEVELS.iter().any(|level| word.eq_ignore_ascii_case(level))
}
