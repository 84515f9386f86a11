//! Histories of Jepsen, Maelstrom and `faultline test`: what clients asked and were told, without
//! any message.
//!
//! ```text
//!   entries ──timeline──► calls ──lanes──► the events of a recording
//!                           ├──registers──► the linearizability checker
//!                           └──workloads──► the checker of a workload of Maelstrom
//! ```

mod lanes;
mod registers;
mod timeline;
mod workloads;

use crate::history_file::{Entry, HistoryFile};
use crate::{Imported, Options};
use faultline_foreign::recording::{Action, Event, Recording, TEXT_BYTES_MAX, shortened};
use faultline_foreign::{Verdict, Workload};
use lanes::Lanes;
use serde_json::{Value, json};
use timeline::{Call, Timeline};

/// How many bytes of a value are kept if its entry is too long for a recording. JSON may need six
/// for each of them.
const SHORT_VALUE_BYTES: usize = 200;

/// Also says whether the history was checked against consistency models.
pub(crate) fn import(
    text: &str,
    title: &str,
    options: &Options,
) -> Result<(Imported, bool), String> {
    let file = HistoryFile::read_any(text).map_err(|error| error.to_string())?;
    if file.entries().is_empty() {
        return Err("the history has no operations of clients".to_owned());
    }
    let mut recording = Recording::new(title, "jepsen");
    recording.remarks.push("A history has what the clients saw, and no messages.".to_owned());
    recording.remarks.extend(file.remarks());
    let workload = match registers::are_in(&file) {
        true => registers::record(&file, &mut recording).map(|()| None)?,
        false => workloads::record(&file, options, &mut recording)?,
    };
    let imported = Imported { recording, events: file.entries().len(), runs: 1 };
    Ok((imported, workload.is_some_and(Workload::has_transactions)))
}

/// Gives a recording the clients of a timeline, and an event for each call and each end. `line`
/// makes the line of a call, or that of its end.
fn draw(
    timeline: &Timeline<'_>,
    recording: &mut Recording,
    line: impl Fn(&Call<'_>, Option<&Entry>) -> Value,
) -> Lanes {
    let lanes = Lanes::of(timeline);
    let mut shortened_count = 0;
    for (call, lane) in timeline.calls.iter().zip(&lanes.of_calls) {
        let Some(node) = *lane else { continue };
        let end = call.end.map(|end| (end.at_us, Some(end.entry)));
        for (at_us, end) in [(call.at_us, None)].into_iter().chain(end) {
            let mut line = line(call, end);
            shortened_count += usize::from(shorten(&mut line));
            recording.events.push(Event { at_us, action: Action::Operation { node, line } });
        }
    }
    recording.events.sort_by_key(|event| event.at_us);
    (recording.nodes, recording.is_timed) = (lanes.nodes.clone(), timeline.is_timed);
    recording.remarks.extend(timeline.remarks.iter().chain(&lanes.remarks).cloned());
    recording.remarks.extend((shortened_count > 0).then(|| {
        format!("Entries whose values are too long to be shown whole: {shortened_count}.")
    }));
    lanes
}

/// Cuts the key and the value of a line that is too long, and says whether it was.
fn shorten(line: &mut Value) -> bool {
    let is_too_long = line.to_string().len() > TEXT_BYTES_MAX;
    for name in ["key", "value"].into_iter().filter(|_| is_too_long) {
        let text = line[name].to_string();
        if text.len() > SHORT_VALUE_BYTES {
            line[name] = json!(shortened(&text, SHORT_VALUE_BYTES));
        }
    }
    is_too_long
}

/// Has each finding shown at the client whose operation it is about, by the places of the calls.
/// A finding may quote a value of any length, so its text is cut to what a recording takes.
fn point_at_lanes(verdict: &mut Verdict, lanes: &Lanes, call_of: impl Fn(usize) -> usize) {
    for finding in &mut verdict.findings {
        let lane = finding.operation.and_then(|place| lanes.of_calls[call_of(place)]);
        finding.text = shortened(&finding.text, TEXT_BYTES_MAX);
        finding.node = lane.map(|lane| lanes.nodes[lane as usize].name.clone());
    }
}
