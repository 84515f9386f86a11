//! Pictures of what a finding shows: Elle's graph of a cycle, and Knossos's `linear.svg`.

use super::svg::{self, ALARM, colour, cut, escaped};
use crate::clock::seconds;
use faultline_foreign::Outcome;
use faultline_foreign::evidence::{Call, Edge, Status};
use std::io::{self, Write};

const LINE_HEIGHT: usize = 16;
/// How many characters a line of a sentence has.
const LINE_CHARACTERS: usize = 130;
const WIDTH: usize = 900;
const BOX_WIDTH: usize = 420;
const BOX_LEFT: usize = 200;
/// The space between two transactions.
const GAP: usize = 44;
/// The space for the names of the clients.
const TRACKS_LEFT: usize = 110;
/// The distance between two moments of a register's history.
const STEP_WIDTH: usize = 70;
const TRACK_HEIGHT: usize = 32;

/// The transactions one below the other, an arrow for each dependency, and then their sentences.
pub(super) fn write_cycle(
    file: &mut dyn Write,
    finding: &str,
    transactions: &[Call],
    edges: &[Edge],
) -> io::Result<()> {
    let heading = wrapped(finding);
    let mut bottom = 48 + heading.len() * LINE_HEIGHT;
    let mut spans = Vec::new();
    for call in transactions {
        let height = (call.text.lines().count() + 2) * LINE_HEIGHT;
        spans.push([bottom, bottom + height]);
        bottom += height + GAP;
    }
    let sentence = |it: &Edge| {
        wrapped(&format!("T{} → T{} ({}): {}", it.from + 1, it.to + 1, it.kind, it.text))
    };
    let sentences: Vec<String> = edges.iter().flat_map(sentence).collect();
    let size = [WIDTH, bottom + sentences.len() * LINE_HEIGHT];
    svg::begin(file, "Transactions and their dependencies", size)?;
    write_lines(file, [16, 44], &heading)?;
    for (number, (call, [top, end])) in (1..).zip(transactions.iter().zip(&spans)) {
        write_box(file, call, [BOX_LEFT, *top, BOX_WIDTH, end - top])?;
        let mut lines = vec![format!("T{number}: {}", origin(call))];
        lines.extend(call.text.lines().map(|line| cut(line, 64)));
        write_lines(file, [BOX_LEFT + 10, top + LINE_HEIGHT + 4], &lines)?;
    }
    for edge in edges {
        write_edge(file, edge, spans[edge.from], spans[edge.to])?;
    }
    write_lines(file, [16, bottom], &sentences)?;
    svg::end(file)
}

/// An arrow to the next transaction is straight; the others bend around the boxes.
fn write_edge(
    file: &mut dyn Write,
    edge: &Edge,
    from: [usize; 2],
    to: [usize; 2],
) -> io::Result<()> {
    let (start, end) = (from[0].midpoint(from[1]), to[0].midpoint(to[1]));
    let (right, middle) = (BOX_LEFT + BOX_WIDTH, BOX_LEFT + BOX_WIDTH / 2);
    let (path, label) = if edge.to == edge.from + 1 {
        (format!("M{middle} {}V{}", from[1], to[0]), [middle + 36, from[1] + GAP / 2 + 4])
    } else {
        let (side, bend, label_x) = match edge.to > edge.from {
            true => (right, right + 100, right + 110),
            false => (BOX_LEFT, BOX_LEFT - 100, BOX_LEFT - 110),
        };
        (
            format!("M{side} {start}C{bend} {start} {bend} {end} {side} {end}"),
            [label_x, start.midpoint(end)],
        )
    };
    writeln!(file, r#"<path d="{path}" fill="none" stroke="black" marker-end="url(#arrow)"/>"#)?;
    svg::text(file, label, "middle", &edge.kind)
}

/// A track for each client, with time from left to right.
pub(super) fn write_register(
    file: &mut dyn Write,
    finding: &str,
    key: &str,
    calls: &[Call],
) -> io::Result<()> {
    let mut times_us: Vec<u64> = calls.iter().flat_map(|it| [it.asked_us, it.ended_us]).collect();
    times_us.sort_unstable();
    let x = |time_us: u64| TRACKS_LEFT + times_us.partition_point(|it| *it < time_us) * STEP_WIDTH;
    let mut tracks: Vec<&Call> = calls.iter().collect();
    tracks.sort_by_key(|call| (call.client.len(), &call.client));
    tracks.dedup_by_key(|call| &call.client);
    let heading = wrapped(finding);
    let top = 48 + heading.len() * LINE_HEIGHT;
    let size = [(x(u64::MAX) + 16).max(WIDTH), top + tracks.len() * TRACK_HEIGHT + 16];
    svg::begin(file, &format!("The operations on key {key}, from left to right"), size)?;
    write_lines(file, [16, 44], &heading)?;
    for (row, Call { client, node, .. }) in tracks.into_iter().enumerate() {
        let y = top + row * TRACK_HEIGHT;
        svg::text(file, [16, y + 17], "start", &cut(&format!("{client} at {node}"), 14))?;
        for call in calls.iter().filter(|call| call.client == *client) {
            let (left, width) =
                (x(call.asked_us), x(call.ended_us) - x(call.asked_us) + STEP_WIDTH - 6);
            writeln!(
                file,
                "<g><title>{}: {}</title>",
                escaped(&origin(call)),
                escaped(&call.text)
            )?;
            write_box(file, call, [left, y, width, TRACK_HEIGHT - 6])?;
            svg::text(file, [left + 6, y + 17], "start", &cut(&call.text, width / 6))?;
            writeln!(file, "</g>")?;
        }
    }
    svg::end(file)
}

fn write_box(
    file: &mut dyn Write,
    call: &Call,
    [x, y, width, height]: [usize; 4],
) -> io::Result<()> {
    let fill = colour(match call.status {
        Status::Ok => Outcome::Ok,
        Status::Failed => Outcome::Failed,
        Status::Unknown => Outcome::Unknown,
    });
    let stroke = if call.is_culprit { ALARM } else { "none" };
    write!(file, r#"<rect x="{x}" y="{y}" width="{width}" height="{height}" rx="4" "#)?;
    writeln!(file, r#"fill="{fill}" stroke="{stroke}" stroke-width="3"/>"#)
}

fn origin(call: &Call) -> String {
    let (start, end) = (seconds(call.asked_us), seconds(call.ended_us));
    format!("{} at {}, {start} to {end}", call.client, call.node)
}

fn write_lines(file: &mut dyn Write, [x, y]: [usize; 2], lines: &[String]) -> io::Result<()> {
    let mut rows = lines.iter().enumerate();
    rows.try_for_each(|(row, line)| svg::text(file, [x, y + row * LINE_HEIGHT], "start", line))
}

/// A sentence, broken into lines between its words.
fn wrapped(text: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut().filter(|line| line.len() + word.len() < LINE_CHARACTERS) {
            Some(line) => *line += &format!(" {word}"),
            None => lines.push(word.to_owned()),
        }
    }
    lines
}
