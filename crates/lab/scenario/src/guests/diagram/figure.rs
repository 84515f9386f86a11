//! What the figure of a diagram shows, which is never the answer to an open question.

use super::model::{IN_TRANSIT, ORPHAN};
use super::{Ask, Clock, Diagram, Event, Message};
use crate::catalogue::words::{list, plain, say};
use faultline_kernel::Time;
use faultline_picture::Point;
use faultline_picture::event_diagram as layout;
use faultline_picture::event_diagram::{EventDiagram, Relation};

impl Diagram {
    /// The figure.
    #[must_use]
    pub fn figure(&self) -> EventDiagram {
        self.figure_at(None)
    }

    /// The diagram with the columns of its figure, where events have made space for the cuts.
    #[must_use]
    pub fn as_drawn(&self) -> Self {
        let mut drawn = self.clone();
        for (event, placed) in drawn.events.iter_mut().zip(self.figure().events) {
            event.column = placed.column;
        }
        drawn.events.sort_by_key(|event| (event.column, event.process));
        drawn
    }

    /// A size that suits a slide.
    #[must_use]
    pub fn slide_size(&self) -> Point {
        let needed = self.figure().size_needed() * 1.45;
        Point::new(needed.x.max(900.0).ceil(), needed.y.ceil())
    }

    /// In a story, timestamps appear as their events take place, and conclusions after the last.
    pub fn figure_at(&self, story_time: Option<Time>) -> EventDiagram {
        let concludes = story_time.map_or(self.ask.is_none(), |now| now >= self.end());
        let selected = self.selected.first().filter(|_| concludes).map(|name| self.event(name));
        let asked = self.ask.as_ref().map_or(&[][..], Ask::events);
        let event = |event: &Event| layout::Event {
            name: event.name.clone(),
            note: event.note.clone(),
            process: event.process,
            column: event.column,
            stamp: self.shown_stamp(event, story_time),
            relation: selected.map(|selected| event.relation_to(selected)),
            is_selected: self.selected.contains(&event.name) || asked.contains(&event.name),
            is_in_cut: self.is_in_cut(event),
        };
        let crosses = |message: &Message, ends: [bool; 2]| {
            concludes && self.cuts().any(|cut| self.ends_inside(cut, message) == ends)
        };
        let has_transit = self.messages.iter().any(|message| crosses(message, IN_TRANSIT));
        let sides = |cut: &Vec<String>| -> Vec<bool> {
            self.events.iter().map(|event| self.is_inside(cut, event)).collect()
        };
        let message = |message: &Message| layout::Message {
            ends: [self.index(&message.from), self.index(&message.to)],
            label: message.label.clone(),
            breaks_cut: crosses(message, ORPHAN),
            is_in_transit: crosses(message, IN_TRANSIT),
        };
        let events: Vec<layout::Event> = self.events.iter().map(event).collect();
        let mut figure = EventDiagram {
            title: if story_time.is_none() { self.title.clone() } else { String::new() },
            processes: self.processes.clone(),
            columns: self.events.last().map_or(1, |last| last.column + 1),
            messages: self.messages.iter().map(message).collect(),
            earlier_cuts: self.earlier_cuts.iter().map(sides).collect(),
            transit_legend: has_transit.then(|| plain("diagram-legend-in-transit")),
            has_cut: self.cut.is_some(),
            legend: self.legend(selected, concludes),
            table: self.table(&events),
            events,
        };
        figure.make_space_for_cuts();
        figure
    }

    fn shown_stamp(&self, event: &Event, story_time: Option<Time>) -> Vec<String> {
        let asked = match &self.ask {
            Some(Ask::Timestamp(clock, name)) if *name == event.name => Some(*clock),
            _ => None,
        };
        let is_known = story_time.map_or(asked.is_none(), |now| now >= self.time_of(&event.name));
        let shown = |entry: u64| match (is_known, asked) {
            (true, _) => entry.to_string(),
            (false, Some(_)) => "?".to_owned(),
            (false, None) => String::new(),
        };
        let entries = asked.or(self.clock).map(|clock: Clock| self.timestamp(event, clock));
        entries.into_iter().flatten().map(shown).collect()
    }

    fn legend(&self, selected: Option<&Event>, concludes: bool) -> Vec<(Option<Relation>, String)> {
        let entry = |(relation, id): (Relation, &str)| {
            let selected = selected?;
            self.events.iter().find(|event| event.relation_to(selected) == relation)?;
            Some((Some(relation), say(id, &[("event", selected.name.as_str().into())])))
        };
        let relations = [
            (Relation::Before, "diagram-legend-before"),
            (Relation::Concurrent, "diagram-legend-concurrent"),
            (Relation::After, "diagram-legend-after"),
        ];
        let cuts = self.about_cuts(|cut| {
            plain(match self.messages.iter().find(|it| self.ends_inside(cut, it) == ORPHAN) {
                _ if !concludes => "diagram-legend-cut",
                Some(_) => "diagram-legend-inconsistent",
                None => "diagram-legend-consistent",
            })
        });
        let cuts = cuts.into_iter().map(|text| (None, text));
        relations.into_iter().filter_map(entry).chain(cuts).collect()
    }

    /// A row for each event, without the columns that would be empty.
    fn table(&self, events: &[layout::Event]) -> Vec<Vec<String>> {
        let row = |event: &layout::Event| {
            let received = self.messages.iter().filter(|message| message.to == event.name);
            let (senders, mut labels): (Vec<_>, Vec<_>) =
                received.map(|message| (message.from.clone(), message.label.clone())).unzip();
            labels.retain(|label| !label.is_empty());
            let sides = self.about_cuts(|cut| {
                let is_inside = self.is_inside(cut, self.event(&event.name));
                plain(if is_inside { "diagram-yes" } else { "diagram-no" })
            });
            [
                self.processes[event.process].clone(),
                event.name.clone(),
                list(&senders),
                list(&labels),
                event.stamp.join(" ").trim().to_owned(),
                sides.join(", "),
                event.note.clone(),
            ]
        };
        let headings = ["process", "event", "sender", "message", "stamp", "cut", "remark"];
        let mut rows = vec![headings.map(|id| plain(&["diagram-column-", id].concat()))];
        for process in 0..self.processes.len() {
            rows.extend(events.iter().filter(|event| event.process == process).map(row));
        }
        let is_used = |column: &usize| rows[1..].iter().any(|row| !row[*column].is_empty());
        let columns: Vec<usize> = (0..headings.len()).filter(is_used).collect();
        rows.iter().map(|row| columns.iter().map(|column| row[*column].clone()).collect()).collect()
    }
}
