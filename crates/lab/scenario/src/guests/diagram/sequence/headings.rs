//! Places the texts that go across several participants. Such a text is no event, so it changes no
//! timestamp: it becomes the title, or a note at events that are there anyway.

use super::Line;
use crate::base::diagram_text::{EVENTS_MAX, LABEL_CHARS_MAX, event_name};
use crate::guests::diagram::{Diagram, Event};

pub(super) struct Heading<'a> {
    pub(super) line: Line<'a>,
    /// The processes that it names. Without any it is about all.
    pub(super) processes: Vec<usize>,
    pub(super) text: String,
    /// How many events were written before it.
    pub(super) events_before: usize,
}

/// The only heading is the title, if it is above all events and about all processes.
pub(super) fn draw(diagram: &mut Diagram, headings: &[Heading<'_>], process_count: usize) {
    if let [only @ Heading { line: (number, _), text, events_before: 0, .. }] = headings
        && only.spans(process_count)
        && diagram.title.is_empty()
        && text.chars().count() <= LABEL_CHARS_MAX
    {
        diagram.title = diagram.fitted(*number, text, LABEL_CHARS_MAX);
        return;
    }
    for heading in headings {
        let (number, written) = heading.line;
        let events: Vec<usize> = match heading.spans(process_count) {
            true if let Some(event) = heading.nearest(diagram, &heading.processes) => vec![event],
            _ => heading.processes.iter().filter_map(|it| heading.on(diagram, *it)).collect(),
        };
        events.iter().for_each(|event| diagram.add_note(number, *event, &heading.text));
        let id =
            if events.is_empty() { "diagram-remark-left-out" } else { "diagram-remark-heading" };
        diagram.remark(number, id, written);
    }
}

impl Heading<'_> {
    /// Whether it reaches from the first process to the last.
    fn spans(&self, process_count: usize) -> bool {
        let ends = [0, process_count.saturating_sub(1)];
        self.processes.is_empty() || ends.iter().all(|end| self.processes.contains(end))
    }

    /// Its event at one process, which gets one if it has none.
    fn on(&self, diagram: &mut Diagram, process: usize) -> Option<usize> {
        let count = diagram.events.len();
        self.nearest(diagram, &[process]).or_else(|| {
            let before = diagram.events[..self.events_before].iter().map(|it| it.column).max();
            let (name, column) = (event_name(count), before.unwrap_or(0));
            (count < EVENTS_MAX).then(|| {
                diagram.events.push(Event { name, process, column, ..Event::default() });
                count
            })
        })
    }

    /// Its event among those of some processes: the next one, if the next line is about this
    /// heading's processes and has no note of its own, and otherwise the last one before it.
    fn nearest(&self, diagram: &Diagram, processes: &[usize]) -> Option<usize> {
        let is_among = |processes: &[usize], event: usize| {
            processes.is_empty() || processes.contains(&diagram.events[event].process)
        };
        // Events are named in the order in which they were written.
        let index = |written: usize| diagram.index(&event_name(written));
        let mut later = (self.events_before..diagram.events.len()).map(index).peekable();
        let mut earlier = (0..self.events_before).rev().map(index);
        let introduces = later.peek().is_some_and(|next| is_among(&self.processes, *next));
        let next = later.find(|event| is_among(processes, *event));
        let last = earlier.find(|event| is_among(processes, *event));
        let is_free = |event: &usize| diagram.events[*event].note.is_empty();
        next.filter(|event| introduces && is_free(event)).or(last).or(next)
    }
}
