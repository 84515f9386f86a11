//! `messages.svg`: a line for each node, an arrow for each message, and time from top to bottom.
//!
//! Each sending, arrival and fault has a row of its own, so the picture shows order, not duration.

use super::svg::{self, ALARM, cut, escaped};
use crate::clock::seconds;
use faultline_foreign::recording::{Action, Class, Event, Recording};
use std::collections::BTreeMap;
use std::io::{self, Write};

/// How many messages and faults are drawn.
const ARROWS_MAX: usize = 5_000;
/// How many characters of a body appear under the pointer.
const TOOLTIP_CHARACTERS_MAX: usize = 400;
const ROW_HEIGHT: usize = 18;
const TOP: usize = 90;
/// The space for the times.
const LEFT: usize = 80;
/// After how many rows the names of the nodes are repeated.
const ROWS_PER_HEADING: usize = 40;

struct Layout<'a> {
    recording: &'a Recording,
    /// For each node that takes part, its column.
    columns: BTreeMap<u32, usize>,
    column_width: usize,
    /// The times of the rows, in order.
    times_us: Vec<u64>,
}

pub(super) fn write(file: &mut dyn Write, recording: &Recording) -> io::Result<()> {
    let is_drawn =
        |it: &&Event| !matches!(it.action, Action::Log { .. } | Action::Operation { .. });
    let all: Vec<&Event> = recording.events.iter().filter(is_drawn).collect();
    let finding = recording.verdict.as_ref().and_then(|verdict| verdict.findings.first());
    let focus = finding.map(|finding| all.partition_point(|it| it.at_us <= finding.at_us));
    let window = svg::window(all.len(), ARROWS_MAX, focus);
    let events = &all[window.clone()];
    let layout = Layout::new(recording, events);
    svg::begin(file, &recording.title, [layout.width(), layout.bottom() + 2 * ROW_HEIGHT])?;
    let mut legend =
        "Blue messages are to or from clients, pink ones are errors, and dashed ones were \
         lost. Point at one to see its body."
            .to_owned();
    if events.len() < all.len() {
        let (first, last, count) = (window.start + 1, window.end, all.len());
        legend +=
            &format!(" These are events {first} to {last} of {count}; faultline open plays all.");
    }
    svg::text(file, [16, 44], "start", &legend)?;
    layout.draw_nodes(file)?;
    for event in events {
        layout.draw_event(file, event)?;
    }
    if let Some(finding) = finding {
        let y = layout.y(finding.at_us) - ROW_HEIGHT / 2;
        layout.draw_rule(file, y, ALARM, &cut(&finding.text, 160))?;
    }
    svg::end(file)
}

impl<'a> Layout<'a> {
    fn new(recording: &'a Recording, events: &[&Event]) -> Self {
        let (mut nodes, mut times_us) = (Vec::new(), Vec::new());
        for event in events {
            times_us.push(event.at_us);
            if let Action::Send { node, to, arrives_us, .. } = &event.action {
                nodes.extend([*node, *to]);
                times_us.extend(*arrives_us);
            }
        }
        times_us.sort_unstable();
        // Clients, servers, services: requests then go from left to right.
        let rank = |place: &u32| {
            let node = &recording.nodes[*place as usize];
            match node.class {
                Class::Client => (0, node.name.len(), node.name.as_str(), *place),
                Class::Server => (1, 0, "", *place),
                Class::Service => (2, 0, "", *place),
            }
        };
        nodes.sort_unstable_by_key(rank);
        nodes.dedup();
        let column_width = (1_100 / nodes.len().max(1)).max(60);
        Self { recording, columns: nodes.into_iter().zip(0..).collect(), column_width, times_us }
    }

    fn width(&self) -> usize {
        (LEFT + self.columns.len() * self.column_width).max(1_200)
    }

    fn bottom(&self) -> usize {
        TOP + self.times_us.len() * ROW_HEIGHT
    }

    fn x(&self, node: u32) -> usize {
        LEFT + self.columns[&node] * self.column_width + self.column_width / 2
    }

    fn y(&self, time_us: u64) -> usize {
        TOP + self.times_us.partition_point(|time| *time < time_us) * ROW_HEIGHT
    }

    fn name(&self, node: u32) -> &str {
        &self.recording.nodes[node as usize].name
    }

    fn draw_nodes(&self, file: &mut dyn Write) -> io::Result<()> {
        let (top, bottom) = (TOP - ROW_HEIGHT, self.bottom());
        writeln!(file, r##"<g fill="#666">"##)?;
        for node in self.columns.keys().copied() {
            let x = self.x(node);
            writeln!(file, r##"<path d="M{x} {top}V{bottom}" stroke="#ccc"/>"##)?;
            for y in (top - 4..bottom).step_by(ROWS_PER_HEADING * ROW_HEIGHT) {
                svg::text(file, [x, y], "middle", self.name(node))?;
            }
        }
        for time_us in self.times_us.iter().step_by(10) {
            svg::text(file, [LEFT - 12, self.y(*time_us) + 4], "end", &seconds(*time_us))?;
        }
        writeln!(file, "</g>")
    }

    fn draw_event(&self, file: &mut dyn Write, event: &Event) -> io::Result<()> {
        let fault = match &event.action {
            Action::Cut { links } if links.is_empty() => "The network heals.".to_owned(),
            Action::Cut { links } => {
                let link = |[a, b]: &[u32; 2]| format!("{}–{}", self.name(*a), self.name(*b));
                let links: Vec<String> = links.iter().map(link).collect();
                cut(&format!("A partition cuts {}.", links.join(", ")), 160)
            }
            Action::Crash { node } => format!("{} ends.", self.name(*node)),
            Action::Restart { node } => format!("{} starts again.", self.name(*node)),
            Action::Pause { node } => format!("{} is paused.", self.name(*node)),
            Action::Resume { node } => format!("{} resumes.", self.name(*node)),
            _ => return self.draw_message(file, event),
        };
        self.draw_rule(file, self.y(event.at_us), "#8a5a00", &fault)
    }

    fn draw_rule(
        &self,
        file: &mut dyn Write,
        y: usize,
        colour: &str,
        text: &str,
    ) -> io::Result<()> {
        let width = self.width();
        writeln!(file, r#"<g fill="{colour}"><path d="M{LEFT} {y}H{width}" stroke="{colour}"/>"#)?;
        svg::text(file, [LEFT, y + 13], "start", text)?;
        writeln!(file, "</g>")
    }

    fn draw_message(&self, file: &mut dyn Write, event: &Event) -> io::Result<()> {
        let Action::Send { node, to, kind, text, arrives_us } = &event.action else {
            return Ok(());
        };
        let is_client = |node: &u32| self.recording.nodes[*node as usize].class == Class::Client;
        let colour = match kind.as_str() {
            "error" => "#d1006c",
            _ if is_client(node) || is_client(to) => "#1769c2",
            _ => "#000",
        };
        let (x, y, target_x) = (self.x(*node), self.y(event.at_us), self.x(*to));
        let (end_x, end_y, style) = match arrives_us {
            Some(time_us) => (target_x, self.y(*time_us), r#"marker-end="url(#arrow)""#),
            None => ((x + target_x) / 2, y + ROW_HEIGHT / 2, r#"stroke-dasharray="4""#),
        };
        let (from, to, time) = (self.name(*node), self.name(*to), seconds(event.at_us));
        let tooltip = format!("{from} → {to} at {time}: {}", cut(text, TOOLTIP_CHARACTERS_MAX));
        writeln!(file, r#"<g fill="{colour}"><title>{}</title>"#, escaped(&tooltip))?;
        writeln!(file, r#"<path d="M{x} {y}L{end_x} {end_y}" stroke="{colour}" {style}/>"#)?;
        let (label_x, anchor) = if target_x >= x { (x + 6, "start") } else { (x - 6, "end") };
        svg::text(file, [label_x, y - 3], anchor, &label(kind, text))?;
        writeln!(file, "</g>")
    }
}

/// The type of a message, and the beginning of its other fields.
fn label(kind: &str, body: &str) -> String {
    let Ok(serde_json::Value::Object(fields)) = serde_json::from_str(body) else {
        return cut(kind, 48);
    };
    let is_shown = |key: &str| !["type", "msg_id", "in_reply_to"].contains(&key);
    let shown = fields.iter().filter(|(key, _)| is_shown(key));
    let field =
        |(key, value)| if key == kind { format!(" {value}") } else { format!(" {key} {value}") };
    let shown: Vec<String> = shown.map(field).collect();
    cut(&format!("{kind}{}", shown.join(",")), 48)
}
