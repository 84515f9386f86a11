//! Tells the format of a text by its beginning.

use crate::{etcd, history_file, plain_log, shiviz, spans};

/// How many bytes at the beginning of a text tell its format.
const HEAD_BYTES: usize = 256 << 10;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Format {
    Recording,
    Spans,
    History,
    Log,
    PlainLog,
    Etcd,
}

impl Format {
    /// The format of a log that this expression reads.
    pub(crate) fn of_expression(expression: &str) -> Self {
        if expression.contains("<clock>") { Self::Log } else { Self::PlainLog }
    }
}

/// The part of a text that tells its format.
pub(crate) fn head(text: &str) -> &str {
    &text[..text.floor_char_boundary(HEAD_BYTES)]
}

/// Whether JSON in a text has this key.
pub(crate) fn has_key(text: &str, key: &str) -> bool {
    let quoted = format!("\"{key}\"");
    text.match_indices(&quoted)
        .any(|(at, _)| text[at + quoted.len()..].trim_start().starts_with(':'))
}

pub(crate) fn is_json(head: &str) -> bool {
    let is_opening = |letter: char| letter == '[' || letter.is_whitespace();
    let first = head.trim_start_matches(is_opening).strip_prefix('{');
    first.is_some_and(|rest| rest.trim_start().starts_with('"'))
}

/// The format of a text whose head is cleaned.
pub(crate) fn format_of(head: &str, text: &str) -> Option<Format> {
    let (is_json, has) = (is_json(head), |key| has_key(head, key));
    // Elle's examples have results without invocations.
    let has_entries = match is_json {
        true => {
            let says = |kind: &str| head.to_ascii_lowercase().contains(&format!("{kind}\""));
            let has_steps = has("value") && ["\"r", "\"w", "\"append"].into_iter().any(says);
            has("type")
                && ["invoke", "ok", "fail"].into_iter().any(says)
                && (has("process") || has("f") || has_steps)
        }
        false => {
            let has_any = |words: [&str; 2]| words.iter().any(|word| head.contains(word));
            has_any([":invoke", "\"invoke\""])
                || (has_any([":type", ":txn"]) && has_any([":ok", ":fail"]))
        }
    };
    if (is_json && has("protocol") && has("seed") && has("format")) || describe(head).is_some() {
        None
    } else if is_json
        && (has("recording") || (has("at_us") && has("node")))
        && text.contains("\"recording\"")
        && (has("timed") || has("at_us") || !spans::are_in(head))
    {
        Some(Format::Recording)
    } else if is_json && spans::are_in(head) && !(has_entries && has("f")) {
        Some(Format::Spans)
    } else if has_entries && history_file::is_history(head) && !head.contains("(?<clock>") {
        Some(Format::History)
    } else if !is_json && let (Some(expression), ..) = shiviz::split_header(head) {
        Some(Format::of_expression(expression))
    } else if etcd::is_trace(head) {
        Some(Format::Etcd)
    } else if is_json {
        plain_log::is_log(head).then_some(Format::PlainLog)
    } else if shiviz::is_log(head) {
        Some(Format::Log)
    } else if spans::are_in(head) {
        Some(Format::Spans)
    } else if plain_log::is_log(head) {
        Some(Format::PlainLog)
    } else {
        shiviz::clocks::has_clock(head).then_some(Format::Log)
    }
}

/// What a text is that Faultline or Maelstrom has written and that nothing reads again, and what to
/// do in its place.
pub(crate) fn describe(head: &str) -> Option<&'static str> {
    let start = head.trim_start();
    let first_line = start.lines().next().unwrap_or_default();
    let begins =
        |text: &str| start.get(..text.len()).is_some_and(|it| it.eq_ignore_ascii_case(text));
    let is_json = is_json(head);
    let has = |keys: &[&str]| is_json && keys.iter().all(|key| has_key(head, key));
    let is_entry = |line: &str| line.contains(":process") && line.contains(":type");
    let is_edn_of_results =
        start.starts_with("{:") && head.contains(":valid?") && !is_entry(first_line);
    let is_recording = has(&["recording"]) || has(&["at_us", "do"]);
    let is_printed = !is_json && head.lines().any(|line| line.starts_with("valid? "));
    Some(if is_recording {
        return None;
    } else if is_edn_of_results || has(&["valid?"]) || (is_printed && !shiviz::is_log(head)) {
        "these are the results of a test, and its run is in the files beside them: give their \
         folder to faultline open, or drop its recording.json or history.edn on the page"
    } else if has(&["first_seed", "last_seed"]) {
        "this is the result of faultline check; if it has found a failure, give its link to \
         faultline run or faultline open"
    } else if (start.starts_with("{\"key\":") && has(&["metrics"])) || begins("key,protocol,seed") {
        "these are the rows of faultline sweep, which continues them with --out FILE --resume; \
         faultline run SCENARIO --seed N plays one of their runs"
    } else if has(&["grades", "refused"]) || begins("name,score,max,done") {
        "these are the grades that faultline grade has written; a spreadsheet opens their CSV"
    } else if has(&["time_us", "cause", "kind", "fields"]) || has(&["slice", "time_us", "sends"]) {
        "these are the events that faultline run has printed; give their scenario to faultline \
         open to see them"
    } else if has(&["source", "messages", "runs", "remarks"]) {
        "these are the counts that faultline import has printed; with -o FILE it writes a recording"
    } else if has(&["verdict", "operations", "steps"]) {
        "this is the verdict that faultline linearize has printed; give its history to faultline \
         open to see it"
    } else if begins("<!doctype html") || begins("<html") {
        "this is a web page; open it in a browser"
    } else if begins("<svg") || (begins("<?xml") && head.contains("<svg")) {
        "this is a picture; open it in a browser"
    } else {
        return None;
    })
}
