//! Writes a log with vector clocks as the text of a diagram, which shows its events and vectors.

use faultline_foreign::recording::{Action, Event, Recording, shortened};
use faultline_scenario::Error;
use faultline_scenario::base::diagram_text::{
    EVENTS_MAX, KEYWORDS, MESSAGES_MAX, NAME_CHARS_MAX, PROCESSES_MAX, event_name,
};
use faultline_scenario::words::{plain, say};

/// How many bytes of an entry's text are shown at its event.
const NOTE_BYTES_MAX: usize = 40;

/// The text of the diagram of a log. It ends at the limit, or before the first entry whose vector
/// counts an event that the log lacks, and its title then says so.
///
/// # Errors
/// If the recording is not of a log with vector clocks, has too many hosts, or begins with a gap.
pub fn diagram_text(recording: &Recording) -> Result<String, Error> {
    if recording.source != "shiviz" {
        return Err(Error::new(plain("recording-no-vectors")));
    } else if recording.nodes.len() > PROCESSES_MAX {
        return Err(Error::new(say("recording-many-hosts", &[("max", PROCESSES_MAX.into())])));
    }
    let entries = || {
        recording.events.iter().filter_map(|event| match &event.action {
            Action::Log { node, text } => Some((*node, event.at_us, text)),
            _ => None,
        })
    };
    // A diagram counts only its own events, so it would give later entries too low a vector.
    let before_gap = || {
        entries().take_while(|(_, at_us, _)| recording.first_gap_us.is_none_or(|gap| *at_us < gap))
    };
    let mut shown: Vec<_> = before_gap().take(EVENTS_MAX).collect();
    if shown.is_empty() && recording.first_gap_us.is_some() {
        return Err(Error::new(plain("recording-begins-with-gap")));
    }
    let first_from = |host, time| shown.iter().position(|(of, at, _)| *of == host && *at >= time);
    let message = |event: &Event| match &event.action {
        Action::Send { node, to, arrives_us, .. } => {
            Some([first_from(*to, (*arrives_us)?)?, first_from(*node, event.at_us)?])
        }
        _ => None,
    };
    let last_us = shown.last().map_or(0, |(_, at_us, _)| *at_us);
    let early = recording.events.iter().take_while(|event| event.at_us <= last_us);
    let mut messages: Vec<[usize; 2]> = early.filter_map(message).collect();
    messages.sort_unstable();
    // An event without one of its messages would get a wrong vector.
    shown.truncate(messages.get(MESSAGES_MAX).map_or(EVENTS_MAX, |[to, _]| *to));
    messages.retain(|[to, _]| *to < shown.len());

    let mut text = "diagram\n".to_owned();
    if shown.len() < entries().count() {
        let counts = [("shown", shown.len().into()), ("count", entries().count().into())];
        let ends_at_gap = shown.len() == before_gap().count();
        let id = if ends_at_gap { "recording-events-before-gap" } else { "recording-first-events" };
        text += &format!("title: {}\n", say(id, &counts));
    }
    for (host, name) in (0..).zip(process_names(recording)) {
        let own = shown.iter().enumerate().filter(|(_, (of, ..))| *of == host);
        let events: Vec<String> = own.map(|(index, _)| event_name(index)).collect();
        text += &format!("{name}: {}\n", events.join(" "));
    }
    for [to, from] in messages {
        text += &format!("{} -> {}\n", event_name(from), event_name(to));
    }
    for (index, (.., note)) in shown.iter().enumerate() {
        let note = shortened(note.trim(), NOTE_BYTES_MAX).replace(char::is_control, " ");
        text += &format!("note {}: {note}\n", event_name(index));
    }
    Ok(text)
}

/// The names of the hosts, without anything that has a meaning in the text of a diagram.
fn process_names(recording: &Recording) -> Vec<String> {
    let mut names = Vec::new();
    for (number, node) in (1..).zip(&recording.nodes) {
        let safe = |it: char| if it.is_alphanumeric() || "-.@".contains(it) { it } else { '_' };
        let name: String = node.name.chars().map(safe).take(NAME_CHARS_MAX - 3).collect();
        let is_keyword = KEYWORDS.iter().any(|keyword| keyword.eq_ignore_ascii_case(&name));
        let is_taken = name.is_empty() || is_keyword || names.contains(&name);
        names.push(if is_taken { format!("{name}({number})") } else { name });
    }
    names
}
