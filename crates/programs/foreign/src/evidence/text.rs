//! Evidence as lines of text, for a terminal.

use super::{Call, Edge, Evidence, LogEntry, Status};
use crate::TimeScale;

impl Evidence {
    /// A few lines for a terminal. They may contain whatever characters the nodes have written.
    #[must_use]
    pub fn to_text(&self, scale: TimeScale) -> String {
        let marked = |call| marked(call, scale);
        let lines: Vec<String> = match self {
            Self::Cycle { transactions, edges } => {
                let named =
                    |(number, call): (usize, &Call)| format!("T{number}  {}", call.line(scale));
                (1..).zip(transactions).map(named).chain(edges.iter().map(Edge::line)).collect()
            }
            Self::Log { key, entries, calls } => {
                let lines = entries.iter().map(LogEntry::line).chain(calls.iter().map(marked));
                [format!("The log of key {key}:")].into_iter().chain(lines).collect()
            }
            Self::History { key, calls } => {
                let title = format!("The operations on key {key}:");
                [title].into_iter().chain(calls.iter().map(marked)).collect()
            }
        };
        lines.join("\n")
    }
}

impl Call {
    fn line(&self, scale: TimeScale) -> String {
        let Self { client, node, .. } = self;
        let (from, to) = (scale.words(self.asked_us), scale.words(self.ended_us));
        let status = match self.status {
            Status::Ok => "",
            Status::Failed => " (failed)",
            Status::Unknown => " (outcome unknown)",
        };
        // A history of another tool may not say which node a client has asked.
        let place = if node == client { String::new() } else { format!(" at {node}") };
        format!("{client}{place}, {from} to {to}: {}{status}", self.text.replace('\n', ", "))
    }
}

fn marked(call: &Call, scale: TimeScale) -> String {
    format!("{} {}", if call.is_culprit { '✗' } else { ' ' }, call.line(scale))
}

impl Edge {
    fn line(&self) -> String {
        format!("T{} → T{} ({}): {}", self.from + 1, self.to + 1, self.kind, self.text)
    }
}

impl LogEntry {
    fn line(&self) -> String {
        let Self { offset, message, problem, .. } = self;
        match problem {
            Some(problem) => format!("✗ offset {offset}: message {message} ({problem})"),
            None => format!("  offset {offset}: message {message}"),
        }
    }
}
