//! Writes a diagram as the text that gives the same diagram again.

use super::{Ask, Clock, Diagram, Message};

impl Diagram {
    /// Its text. Comments move to the top.
    #[must_use]
    pub fn text(&self) -> String {
        let line = |head: &str, rest: &str| format!("{head}: {rest}").trim_end().to_owned();
        let unless_empty = |head: &str, rest: &str| (!rest.is_empty()).then(|| line(head, rest));
        let mut lines = self.preamble.clone();
        lines.extend(unless_empty("title", &self.title));
        for (process, name) in self.processes.iter().enumerate() {
            lines.push(line(name, &self.events_with_dots(process)));
        }
        for Message { from, to, label } in &self.messages {
            let arrow = format!("{from} -> {to}");
            lines.push(unless_empty(&arrow, label).unwrap_or(arrow));
        }
        for event in &self.events {
            lines.extend(unless_empty(&format!("note {}", event.name), &event.note));
        }
        if self.clock != Some(Clock::Vector) {
            lines.push(line("show", self.clock.map_or("none", Clock::id)));
        }
        lines.extend(self.cuts().map(|cut| line("cut", &cut.join(" "))));
        lines.extend(unless_empty("select", &self.selected.join(" ")));
        if let Some(ask) = &self.ask {
            let kind = match ask {
                Ask::Timestamp(clock, _) => clock.id(),
                Ask::Order(_) => "order",
                Ask::Cut => "cut",
            };
            lines.push(line("ask", &[kind, &ask.events().join(" ")].join(" ")));
        }
        lines.join("\n") + "\n"
    }

    /// An event needs no dots if its message already puts it into its column.
    fn events_with_dots(&self, process: usize) -> String {
        let (mut words, mut free) = (Vec::new(), 0);
        for event in self.events_of(process) {
            let is_pushed = self.senders(event).iter().any(|it| it.column + 1 == event.column);
            if !is_pushed && event.column > free {
                words.push(".".repeat(event.column - free));
            }
            words.push(event.name.clone());
            free = event.column + 1;
        }
        words.join(" ")
    }
}
