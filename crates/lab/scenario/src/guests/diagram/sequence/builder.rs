//! Makes the events and messages of one run from the statements of a sequence diagram.

use super::headings::{self, Heading};
use super::markup::plain_text;
use super::{Arrow, Block, Delivery, Line, Participant, Statement, unknown};
use crate::base::diagram_text::{
    EVENTS_MAX, LABEL_CHARS_MAX, NAME_CHARS_MAX, NOTE_CHARS_MAX, PROCESSES_MAX, event_name,
    is_comment, keyword,
};
use crate::base::export_text::shortened;
use crate::catalogue::words::{plain, say};
use crate::guests::diagram::reading::{about, at, at_most};
use crate::guests::diagram::{Clock, Diagram, Event, Message, TextError};

#[derive(Default)]
pub(super) struct Builder<'a> {
    diagram: Diagram,
    /// The participant of each process, and the line that has named it.
    participants: Vec<(Participant<'a>, usize)>,
    /// The first line of each open block, and whether its current branch is left out.
    blocks: Vec<(Line<'a>, bool)>,
    /// The number of the current line.
    line: usize,
    /// The column of the next statement, so that the figure keeps their order.
    column: usize,
    /// The names of the events of the previous message.
    last_message: Vec<String>,
    row: Row,
    /// Each heading with its line and its participants, and how many events there were before it.
    headings: Vec<(Line<'a>, Vec<Participant<'a>>, String, usize)>,
    is_full: bool,
}

/// The latest statements that take place at the same time. All their messages are sent before the
/// first of them arrives.
#[derive(Default)]
struct Row {
    column: usize,
    /// The slants of its messages, in ascending order. Their receipts are the last events.
    slants: Vec<u32>,
    /// Whether the current line belongs to it.
    is_open: bool,
}

impl<'a> Builder<'a> {
    pub(super) fn add(
        &mut self,
        line: Line<'a>,
        statement: Statement<'a>,
    ) -> Result<(), TextError> {
        let (number, written) = line;
        self.row.is_open &= self.line == number;
        self.line = number;
        let is_skipped = self.is_full || self.blocks.last().is_some_and(|(_, skipped)| *skipped);
        let remark = match statement {
            Statement::Open(block) => {
                self.blocks.push((line, is_skipped || block == Block::Exception));
                match block {
                    Block::Plain => None,
                    Block::Once => Some("diagram-remark-once"),
                    Block::Parallel => Some("diagram-remark-in-turn"),
                    Block::Exception => Some("diagram-remark-branch"),
                }
            }
            Statement::Else => {
                let (opening, _) = self.blocks.pop().ok_or_else(|| unknown(line))?;
                // An earlier branch that is left out must not hide the remark on this one.
                self.add(line, Statement::Open(Block::Exception))?;
                self.blocks.pop();
                self.blocks.push((opening, true));
                None
            }
            Statement::End => self.blocks.pop().map(|_| None).ok_or_else(|| unknown(line))?,
            _ if is_skipped => None,
            Statement::Heading(named, text) => {
                let (text, count) = (plain_text(&text), self.diagram.events.len());
                self.headings.extend((!text.is_empty()).then_some((line, named, text, count)));
                None
            }
            other => self.draw(other).map_err(at(Some(number)))?,
        };
        if !is_skipped && let Some(id) = remark {
            self.diagram.remark(number, id, written);
        }
        Ok(())
    }

    pub(super) fn finish(mut self) -> Result<Diagram, TextError> {
        self.draw_headings();
        let Self { mut diagram, participants, blocks, is_full, .. } = self;
        if let Some(((number, written), _)) = blocks.last() {
            return Err(at(Some(*number))(about("diagram-error-no-end", written)));
        } else if participants.is_empty() {
            return Err(at(None)(plain("diagram-error-no-participants")));
        }
        for (Participant { id, name }, line) in participants {
            // These characters would end the name in our own notation.
            let name = plain_text(name.unwrap_or(id)).replace([':', '：', '<', '>', '→', '⟶'], " ");
            let name = name.split_whitespace().collect::<Vec<_>>().join(" ");
            let name = diagram.fitted(line, &name, NAME_CHARS_MAX);
            let name = unambiguous(name, &diagram.processes);
            diagram.processes.push(name);
        }
        diagram.remarks[usize::from(is_full)..].sort_by_key(|remark| remark.line);
        diagram.clock = Some(Clock::Vector);
        diagram.settle(|event, _| event.column);
        Ok(diagram)
    }

    /// A participant that only a note names has a line too, after all others.
    fn draw_headings(&mut self) {
        let mut headings = Vec::new();
        for (line, named, text, events_before) in std::mem::take(&mut self.headings) {
            let mut processes: Vec<usize> =
                named.into_iter().filter_map(|it| self.process(it).ok()).collect();
            processes.dedup();
            headings.push(Heading { line, processes, text, events_before });
        }
        headings::draw(&mut self.diagram, &headings, self.participants.len());
    }

    /// Returns the id of the remark on the statement, if it needs one.
    fn draw(&mut self, statement: Statement<'a>) -> Result<Option<&'static str>, String> {
        match statement {
            Statement::Title(text) if self.diagram.title.is_empty() => {
                self.diagram.title = self.label(&text);
            }
            Statement::Declare(participant) => _ = self.process(participant)?,
            Statement::Message(arrow) => return self.message(&arrow),
            Statement::Note(participant, text) => {
                let process = self.process(participant)?;
                self.local_event(process, &text);
            }
            Statement::NoteAtMessage { is_left, text } if !self.last_message.is_empty() => {
                self.last_message.sort_by_key(|name| self.diagram.event(name).process);
                let side = if is_left { 0 } else { self.last_message.len() - 1 };
                let event = self.diagram.index(&self.last_message[side]);
                self.diagram.add_note(self.line, event, &plain_text(&text));
            }
            Statement::Parallel => self.row.is_open = true,
            Statement::Remark(id) => return Ok(Some(id)),
            Statement::Style => {}
            _ => return Ok(Some("diagram-remark-left-out")),
        }
        Ok(None)
    }

    fn process(&mut self, participant: Participant<'a>) -> Result<usize, String> {
        let known = self.participants.iter().position(|(other, _)| other.id == participant.id);
        let process = known.unwrap_or(self.participants.len());
        at_most("processes", process + 1, PROCESSES_MAX)?;
        if known.is_none() {
            self.participants.push((participant, self.line));
        } else if participant.name.is_some() {
            self.participants[process] = (participant, self.line);
        }
        Ok(process)
    }

    fn message(&mut self, arrow: &Arrow<'a>) -> Result<Option<&'static str>, String> {
        let [from, to] = arrow.ends.map(|end| end.map(|it| self.process(it)).transpose());
        let first_event = self.diagram.events.len();
        let remark = match (from?, to?, arrow.delivery) {
            (None, None, _) | (None, _, Delivery::Lost) => Some("diagram-remark-left-out"),
            (Some(from), Some(to), Delivery::Arrives | Delivery::BothWays) if from == to => {
                self.local_event(from, arrow.label);
                None
            }
            (Some(from), Some(to), Delivery::Arrives) => {
                let is_in_doubt = self.row.is_open && self.receives_at_once(from);
                self.send([from, to], arrow.label, arrow.slant);
                is_in_doubt.then_some("diagram-remark-parallel")
            }
            (Some(from), Some(to), Delivery::BothWays) => {
                self.send([from, to], arrow.label, arrow.slant);
                self.row.is_open = false;
                self.send([to, from], "", 0);
                Some("diagram-remark-both-ways")
            }
            (Some(from), _, Delivery::Lost) => {
                self.local_event(from, &say("diagram-lost", &[("label", arrow.label.into())]));
                Some("diagram-remark-one-end")
            }
            (Some(process), None, _) | (None, Some(process), _) => {
                self.local_event(process, arrow.label);
                Some("diagram-remark-one-end")
            }
        };
        self.last_message = (first_event..self.diagram.events.len()).map(event_name).collect();
        Ok(remark)
    }

    /// Whether a process receives a message of the row that has no delay. What it sends in the same
    /// row could then also be meant as its reaction.
    fn receives_at_once(&self, process: usize) -> bool {
        let mut receipts = self.diagram.events.iter().rev().zip(self.row.slants.iter().rev());
        receipts.any(|(event, slant)| event.process == process && *slant == 0)
    }

    fn send(&mut self, [sender, receiver]: [usize; 2], label: &str, slant: u32) {
        if self.has_space(2) {
            let from = self.event_in_row(sender, String::new());
            let earlier = self.row.slants.partition_point(|other| *other <= slant);
            let index = self.diagram.events.len() - self.row.slants.len() + earlier;
            let to = self.insert(index, receiver, self.row.column + 1, String::new());
            self.row.slants.insert(earlier, slant);
            let label = self.label(label);
            self.diagram.messages.push(Message { from, to, label });
            // The next statement may share the column of the receipt.
            self.column = self.column.max(self.diagram.events[index].column);
        }
    }

    fn local_event(&mut self, process: usize, note: &str) {
        if self.has_space(1) {
            let note = self.diagram.fitted(self.line, &plain_text(note), NOTE_CHARS_MAX);
            self.event_in_row(process, note);
        }
    }

    /// Adds an event before the receipts of the open row, or begins a row with it.
    fn event_in_row(&mut self, process: usize, note: String) -> String {
        if !self.row.is_open {
            self.row = Row { column: self.column, ..Row::default() };
        }
        let index = self.diagram.events.len() - self.row.slants.len();
        let name = self.insert(index, process, self.row.column, note);
        self.row.column = self.diagram.events[index].column;
        self.column = self.column.max(self.row.column + 1);
        name
    }

    /// Inserts an event in this column or the next free one, and returns its name.
    fn insert(&mut self, index: usize, process: usize, column: usize, note: String) -> String {
        let previous = self.diagram.events[..index].iter().rfind(|it| it.process == process);
        let column = column.max(previous.map_or(0, |it| it.column + 1));
        let name = event_name(self.diagram.events.len());
        let event = Event { name: name.clone(), process, column, note, ..Event::default() };
        self.diagram.events.insert(index, event);
        name
    }

    /// A diagram that is too long is cut off, and its first remark says so.
    fn has_space(&mut self, events: usize) -> bool {
        if !self.is_full && self.diagram.events.len() + events > EVENTS_MAX {
            self.is_full = true;
            let reason = say("diagram-remark-full", &[("max", EVENTS_MAX.into())]);
            self.diagram.remarks.insert(0, TextError { line: Some(self.line), reason });
        }
        !self.is_full
    }

    fn label(&mut self, text: &str) -> String {
        self.diagram.fitted(self.line, &plain_text(text), LABEL_CHARS_MAX)
    }
}

/// Numbers a name that is taken, or that would begin another kind of line in our own notation.
fn unambiguous(name: String, taken: &[String]) -> String {
    let is_reserved = is_comment(&name) || keyword(&name).is_some() || name.starts_with("```");
    if !(name.is_empty() || is_reserved || taken.contains(&name)) {
        return name;
    }
    let name = shortened(&name, NAME_CHARS_MAX - "(10) ".len());
    let numbers = taken.len() + 1..=2 * PROCESSES_MAX;
    let mut names = numbers.map(|number| format!("({number}) {name}").trim_end().to_owned());
    names.find(|name| !taken.contains(name)).expect("there are more numbers than names")
}
