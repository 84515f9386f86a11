//! The run so far as text for other programs: a table, a log with vector clocks, a sequence
//! diagram.

use faultline_kernel::NodeId;
use faultline_scenario::EventRow;
use faultline_scenario::export_text::{csv_cell, plain_line};
use faultline_scenario::words::{say, word};
use faultline_session::{Session, describe};
use faultline_sim::{EventKind, MarkLevel, Record};

/// How many events are exported at most: the newest ones.
pub const EXPORTED_EVENTS_MAX: u32 = 20_000;
/// How many arrows a diagram has at most: Mermaid draws no more.
pub const ARROWS_MAX: u32 = 400;
/// How many bytes of arrows and notes a diagram has at most, with its participants. Mermaid refuses
/// a text of more than 50 000 characters.
const DIAGRAM_BYTES_MAX: usize = 49_800;
/// ShiViz takes the first line of a file for the pattern of an event, and the second for the
/// pattern that separates runs.
const SHIVIZ_HEADER: &str = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\n";

/// What begins a comment or a directive, a tag, and a formula in Mermaid, and its codes for them.
const MARKUP: [(&str, &str); 3] = [("%", "#37;"), ("<", "#60;"), ("$", "#36;")];

/// Mermaid ends a text at a semicolon or a hash sign. `markup` is written as codes.
fn plain_text(text: &str, markup: &[(&str, &str)]) -> String {
    let text = plain_line(text).replace([';', '#'], ",");
    markup.iter().fold(text, |text, (sign, code)| text.replace(sign, code))
}

/// The events as a table in CSV (RFC 4180).
#[must_use]
pub fn csv(session: &Session) -> String {
    let mut text = String::from("event,time_us,node,cause,text,source\r\n");
    if let Some(left_out) = left_out(session.timeline().event_count(), EXPORTED_EVENTS_MAX) {
        text.push_str(&[",,,,\"", &left_out, "\",\"\"\r\n"].concat());
    }
    let play = &session.timeline().branch_run().play;
    for row in exported_events(session) {
        let node = row.node.map(|node| match play.protocol.guest {
            Some(_) => csv_cell(&play.short_name(node)),
            None => node.to_string(),
        });
        let node = node.unwrap_or_default();
        let cause = row.cause.map(|cause| cause.to_string()).unwrap_or_default();
        let cells = [row.event.to_string(), row.time.0.to_string(), node, cause];
        text.push_str(&cells.join(","));
        for cell in [&row.text, row.source] {
            text.push(',');
            text.push_str(&csv_cell(cell));
        }
        text.push_str("\r\n");
    }
    text
}

/// The events with vector clocks for ShiViz: after its header, a line with the node and its
/// clock, and a line with the event.
#[must_use]
pub fn shiviz(session: &Session) -> String {
    let timeline = session.timeline();
    let mut text = String::from(SHIVIZ_HEADER);
    // The vector clock of each event, and that of the newest event of each node.
    let mut clocks: Vec<(u32, Vec<u32>)> = vec![];
    let mut newest = vec![vec![0; timeline.nodes()]; timeline.nodes()];
    // The name of a host has no space, and stands in JSON.
    let is_plain = |it: char| it.is_ascii_alphanumeric() || it == '-';
    let host = |node: NodeId| match timeline.short_name(node) {
        name if name.chars().all(is_plain) => name,
        name => format!("{}_{node}", name.replace(|it| !is_plain(it), "_")),
    };
    let hosts: Vec<String> = (0..).map(NodeId).take(timeline.nodes()).map(host).collect();
    for row in exported_events(session) {
        let Some(node) = row.node else { continue };
        let mut clock = newest[node.index()].clone();
        let known = |event| clocks.binary_search_by_key(&event, |(event, _)| *event).ok();
        if let Some(place) = row.cause.and_then(known) {
            for (own, count) in clock.iter_mut().zip(&clocks[place].1) {
                *own = (*own).max(*count);
            }
        }
        clock[node.index()] += 1;
        let parts: Vec<String> = hosts
            .iter()
            .zip(&clock)
            .filter(|(_, count)| **count > 0)
            .map(|(host, count)| ["\"", host, "\":", &count.to_string()].concat())
            .collect();
        let event = plain_line(&row.text);
        text.push_str(
            &[&hosts[node.index()], " {", &parts.join(","), "}\n", &event, "\n"].concat(),
        );
        newest[node.index()].clone_from(&clock);
        clocks.push((row.event, clock));
    }
    if clocks.is_empty() {
        // ShiViz refuses a log without an event.
        text.push_str(&["n1 {\"n1\":1}\n", &say("lab-no-events", &[]), "\n"].concat());
    }
    text
}

/// The messages and the marked events, as a sequence diagram for Mermaid.
#[must_use]
pub fn mermaid(session: &Session) -> String {
    let timeline = session.timeline();
    let mut text = String::from("sequenceDiagram\n");
    // Names come from outside, and any sentence may have one; so do all texts of a guest.
    let is_in_a_name = |sign| {
        timeline.protocol_entry().guest.is_some()
            || timeline.names().all().iter().any(|name| name.contains(sign))
    };
    let markup: Vec<_> = MARKUP.into_iter().filter(|(sign, _)| is_in_a_name(*sign)).collect();
    for (id, name) in (0..).map(|node| NodeId(node).to_string()).zip(timeline.names().all()) {
        let alias =
            if *name == id { String::new() } else { [" as ", &plain_text(name, &markup)].concat() };
        text.push_str(&["  participant ", &id, &alias, "\n"].concat());
    }
    let lines: Vec<String> =
        exported_events(session).iter().filter_map(|row| line_of(session, row, &markup)).collect();
    let all = u32::try_from(lines.len()).unwrap_or(u32::MAX);
    let (mut shown, mut bytes) = (0, text.len());
    for line in lines.iter().rev().take(ARROWS_MAX as usize) {
        bytes += line.len() + "  \n".len();
        shown += u32::from(bytes <= DIAGRAM_BYTES_MAX);
    }
    if let Some(left_out) = left_out(all, shown) {
        text.push_str(&["  Note over n1: ", &left_out, "\n"].concat());
    }
    for line in &lines[lines.len() - shown as usize..] {
        text.push_str(&["  ", line, "\n"].concat());
    }
    text
}

/// The line of an event in a sequence diagram, if it has one.
fn line_of(session: &Session, row: &EventRow, markup: &[(&str, &str)]) -> Option<String> {
    let timeline = session.timeline();
    let record = timeline.branch_run().play.run.log().get(row.event)?;
    let arrow = |from: NodeId, sign: &str, to: NodeId, record: &Record| {
        let about = timeline.about();
        let message =
            word(&[about.id, "message", about.messages[usize::from(record.subkind())].id]);
        let message = timeline.branch_run().play.brief(row.event).unwrap_or(message);
        let message = plain_text(&message, markup);
        Some([&from.to_string(), sign, &to.to_string(), ": ", &message].concat())
    };
    let (node, other) = (row.node?, NodeId(record.other));
    match record.kind() {
        EventKind::Deliver => arrow(other, "->>", node, record),
        EventKind::Lost => arrow(node, "--x", other, record),
        _ if row.mark.is_some_and(|mark| mark != MarkLevel::Disturbance) => {
            Some(["Note over ", &node.to_string(), ": ", &plain_text(&row.text, markup)].concat())
        }
        _ => None,
    }
}

fn exported_events(session: &Session) -> Vec<EventRow> {
    let count = session.timeline().event_count();
    let first = count.saturating_sub(EXPORTED_EVENTS_MAX);
    (first..count)
        .step_by(10_000)
        .flat_map(|at| describe::events(session.timeline(), at..count.min(at + 10_000)))
        .collect()
}

/// The note in an export that lacks its first events.
fn left_out(all: u32, max: u32) -> Option<String> {
    let count = all.checked_sub(max).filter(|count| *count > 0)?;
    Some(say("lab-left-out", &[("count", count.into())]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_session::Command;

    fn session() -> Session {
        let scenario =
            faultline_scenario::library_scenario("raft", "first-leader").expect("it is there");
        let mut session = Session::open(scenario).expect("it opens");
        session.apply(Command::NextMark).expect("there is one");
        while session.work(10_000) {}
        session
    }

    #[test]
    fn a_table_has_a_line_for_each_event_and_quoted_texts() {
        let session = session();
        let csv = csv(&session);
        assert_eq!(csv.lines().count() as u32, session.timeline().event_count() + 1);
        assert!(csv.lines().skip(1).all(|line| line.matches('"').count() >= 4));
    }

    #[test]
    fn an_export_without_the_first_events_says_so() {
        let mut session = session();
        let whole = |session: &Session| {
            let (table, diagram) = (csv(session), mermaid(session));
            (table.contains("left out"), diagram.contains("left out"))
        };
        assert_eq!(whole(&session), (false, false));
        let far = faultline_kernel::Time(3_600_000_000);
        while session.timeline().event_count() <= EXPORTED_EVENTS_MAX {
            session.advance_to(far);
        }
        assert_eq!(whole(&session), (true, true));
        let csv = csv(&session);
        let second = csv.lines().nth(1).expect("there are lines");
        let count = session.timeline().event_count() - EXPORTED_EVENTS_MAX;
        assert_eq!(second, format!(",,,,\"{count} earlier events are left out.\",\"\""));
        assert_eq!(csv.lines().count() as u32, EXPORTED_EVENTS_MAX + 2);
        let arrows = mermaid(&session).lines().filter(|line| line.contains(": ")).count();
        assert_eq!(arrows as u32, ARROWS_MAX + 1);
    }

    #[test]
    fn a_vector_clock_includes_that_of_the_cause() {
        let text = shiviz(&session());
        let lines: Vec<&str> = text.lines().collect();
        let place = lines.iter().position(|line| line.contains("receives")).expect("a delivery");
        // The receiver of a message has an entry for its sender.
        assert!(lines[place - 1].contains(','), "{}", lines[place - 1]);
    }

    #[test]
    fn a_name_is_no_markup_in_a_diagram() {
        let names = (1..=5).map(|it| (format!("n{it}"), format!("%%<b>$${it}$$").into()));
        let names: serde_json::Map<_, _> = names.collect();
        let scenario = faultline_scenario::Scenario::from_value(&serde_json::json!({
            "format": 1, "protocol": "raft", "version": 3, "seed": 1, "names": names,
        }));
        let mut session = scenario.and_then(Session::open).expect("it is sound");
        session.advance_to(faultline_kernel::Time(1_000_000));
        let diagram = mermaid(&session);
        assert!(diagram.contains("participant n1 as #37;#37;#60;b>#36;#36;1#36;#36;\n"));
        assert!(diagram.contains("Note over") && !diagram.contains(['%', '<', '$']), "{diagram}");
    }

    #[test]
    fn a_diagram_has_an_arrow_for_each_delivery() {
        let session = session();
        let delivered = |row: &&EventRow| row.text.contains(" receives ");
        let count = exported_events(&session).iter().filter(delivered).count();
        assert!(count > 0);
        assert_eq!(mermaid(&session).matches("->>").count(), count);
    }
}
