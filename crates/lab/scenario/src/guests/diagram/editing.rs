//! What the mouse, a finger or a button can change in a diagram.

use super::{Ask, Clock, Diagram, Event};
use crate::base::diagram_text::{COLUMNS_MAX, event_name};
use crate::catalogue::words::plain;

/// A place on the line of a process.
#[derive(Clone, PartialEq, Debug)]
pub enum Spot {
    /// An event that exists.
    Event(String),
    /// A process and a column, which may lie between two.
    Free(usize, f32),
}

/// A change to a diagram. Its columns are those of [the figure](Diagram::as_drawn).
#[derive(Clone, PartialEq, Debug)]
pub enum Edit {
    /// Adds a process at the bottom.
    AddProcess,
    /// Removes the process at the bottom, with its events.
    RemoveProcess,
    /// Adds an event to a process, at this column.
    AddEvent(usize, f32),
    /// Adds a message, and an event at each end that has none.
    AddMessage(Spot, Spot),
    /// Moves an event along its line, to this column.
    Move(String, f32),
    /// Removes an event with its messages.
    RemoveEvent(String),
    /// Removes the message between two events.
    RemoveMessage(String, String),
    /// Selects up to two events.
    Select(Vec<String>),
    /// Shows other timestamps.
    Show(Option<Clock>),
    /// Adds a cut through the middle, or removes all cuts.
    ToggleCut,
    /// Lets the last cut cross a process at this column.
    MoveCut(usize, f32),
}

impl Diagram {
    /// The diagram after a change.
    ///
    /// # Errors
    /// Why the change is impossible.
    pub fn edited(&self, edit: Edit) -> Result<Self, String> {
        let places_event =
            matches!(edit, Edit::AddEvent(..) | Edit::AddMessage(..) | Edit::Move(..));
        let mut changed = if places_event { self.as_drawn() } else { self.clone() };
        changed.apply(edit)?;
        if changed.has_cycle() {
            return Err(plain("diagram-error-move"));
        }
        changed.settle(|event, _| event.column);
        // The reader knows all limits.
        Self::read(&changed.text()).map_err(|error| error.reason)
    }

    fn apply(&mut self, edit: Edit) -> Result<(), String> {
        match edit {
            Edit::AddProcess => {
                let mut names = (self.processes.len() + 1..).map(|number| format!("p{number}"));
                let name = names.find(|name| !self.processes.contains(name));
                self.processes.extend(name);
            }
            Edit::RemoveProcess => {
                self.processes.pop();
                let events: Vec<Event> = self.events_of(self.processes.len()).cloned().collect();
                events.iter().try_for_each(|event| self.remove_event(&event.name))?;
            }
            Edit::AddEvent(process, column) => drop(self.event_at(Spot::Free(process, column))),
            Edit::AddMessage(from, to) => {
                let (from, to) = (self.event_at(from), self.event_at(to));
                self.add_message(&from, &to, "")?;
            }
            Edit::Move(name, column) => {
                let event = self.events.remove(self.named(&name)?);
                self.insert(event, column);
            }
            Edit::RemoveEvent(name) => self.remove_event(&name)?,
            Edit::RemoveMessage(from, to) => {
                self.messages.retain(|it| it.from != from || it.to != to)
            }
            Edit::Select(names) => self.selected = names,
            Edit::Show(clock) => self.clock = clock,
            Edit::ToggleCut if self.cut.is_some() => {
                (self.cut, self.earlier_cuts) = (None, Vec::new());
                self.ask.take_if(|ask| *ask == Ask::Cut);
            }
            Edit::ToggleCut => {
                let middle = self.events.last().map_or(0, |last| last.column / 2) as f32;
                (0..self.processes.len()).for_each(|process| self.move_cut(process, middle));
                self.selected.clear();
            }
            Edit::MoveCut(process, column) => {
                let mut drawn = self.as_drawn();
                drawn.move_cut(process, column);
                self.cut = drawn.cut;
            }
        }
        Ok(())
    }

    /// The name of the event at a spot, which is added if there is none.
    fn event_at(&mut self, spot: Spot) -> String {
        match spot {
            Spot::Event(name) => name,
            Spot::Free(process, column) => {
                let mut names = (0..=self.events.len()).map(event_name);
                let name = names.find(|name| self.find(name).is_none()).unwrap_or_default();
                self.insert(Event { name: name.clone(), process, ..Event::default() }, column);
                name
            }
        }
    }

    fn insert(&mut self, event: Event, column: f32) {
        let is_later = |it: &Event| it.process == event.process && it.column as f32 > column;
        let index = self.events.iter().position(is_later).unwrap_or(self.events.len());
        let column = (column.round() as usize).min(COLUMNS_MAX);
        self.events.insert(index, Event { column, ..event });
    }

    fn remove_event(&mut self, name: &str) -> Result<(), String> {
        let index = self.named(name)?;
        let previous = self.previous(&self.events[index]).map(|event| event.name.clone());
        let cuts = self.earlier_cuts.iter_mut().chain(&mut self.cut);
        for cut in cuts.filter(|cut| cut.iter().any(|it| it == name)) {
            cut.retain(|other| other != name);
            cut.extend(previous.clone());
        }
        self.events.remove(index);
        self.messages.retain(|message| message.from != name && message.to != name);
        self.selected.retain(|other| other != name);
        self.ask.take_if(|ask| ask.events().iter().any(|other| other == name));
        Ok(())
    }

    fn move_cut(&mut self, process: usize, column: f32) {
        let is_inside = |event: &&Event| match event.process == process {
            true => event.column as f32 <= column,
            false => self.is_in_cut(event),
        };
        let last = |process| Some(self.events_of(process).rfind(is_inside)?.name.clone());
        self.cut = Some((0..self.processes.len()).filter_map(last).collect());
    }
}
