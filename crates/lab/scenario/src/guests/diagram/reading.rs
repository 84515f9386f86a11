//! Reads the text of a diagram. Its lines may come in any order.

use super::{Ask, Clock, Diagram, Event, Message, sequence};
use crate::Error;
use crate::base::diagram_text::{
    BYTES_MAX, COLUMNS_MAX, CUTS_MAX, EVENTS_MAX, LABEL_CHARS_MAX, MESSAGES_MAX, NAME_CHARS_MAX,
    NOTE_CHARS_MAX, PROCESSES_MAX, is_comment, is_event_name, keyword, split_at_arrows, version_in,
};
use crate::base::error::quoted;
use crate::base::export_text::shortened;
use crate::catalogue::words::{plain, say};
use faultline_kernel::ShortText;
use std::fmt;

/// How many remarks are listed.
const REMARKS_MAX: usize = 20;

/// What is wrong with the text of a diagram.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TextError {
    /// The line, counted from 1, unless it is about the whole text.
    pub line: Option<usize>,
    /// What is wrong there.
    pub reason: String,
}

impl fmt::Display for TextError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(line) = self.line else { return f.write_str(&self.reason) };
        let arguments = [("line", line.into()), ("reason", self.reason.as_str().into())];
        f.write_str(&say("diagram-error-in-line", &arguments))
    }
}

impl From<TextError> for Error {
    fn from(error: TextError) -> Self {
        Self::new(error.to_string())
    }
}

/// Makes the error of a line, or of the whole text, from its reason.
pub(super) fn at(line: Option<usize>) -> impl Fn(String) -> TextError {
    move |reason| TextError { line, reason }
}

impl Diagram {
    /// Reads a diagram, also a sequence diagram of Mermaid or PlantUML, and stamps its events.
    ///
    /// # Errors
    /// What is wrong, and in which line.
    pub fn read(text: &str) -> Result<Self, TextError> {
        at_most("bytes", text.len(), BYTES_MAX).map_err(at(None))?;
        let text = text.replace("\r\n", "\n").replace(is_invisible, "").replace('：', ":");
        let lines = (1..).zip(text.split(['\n', '\r']).map(str::trim));
        let lines: Vec<(usize, &str)> = lines.filter(|(_, line)| !line.is_empty()).collect();
        Self::read_lines(&lines).or_else(|error| sequence::read(&lines).unwrap_or(Err(error)))
    }

    /// A sentence about each line of the text that is not drawn as it was written.
    #[must_use]
    pub fn remarks(&self) -> Vec<String> {
        let listed = self.remarks.iter().take(REMARKS_MAX).map(ToString::to_string);
        let count = self.remarks.len().saturating_sub(REMARKS_MAX);
        let more = (count > 0).then(|| say("diagram-remark-more", &[("count", count.into())]));
        listed.chain(more).collect()
    }

    pub(super) fn remark(&mut self, line: usize, id: &str, text: &str) {
        self.remarks.push(TextError { line: Some(line), reason: about(id, text) });
    }

    fn read_lines(lines: &[(usize, &str)]) -> Result<Self, TextError> {
        let mut diagram = Self { clock: Some(Clock::Vector), ..Self::default() };
        let mut later = Vec::new();
        for &(number, line) in lines.iter().filter(|(_, it)| !it.starts_with("```")) {
            if !diagram.declare(number, line).map_err(at(Some(number)))? {
                later.push((number, line));
            }
        }
        if diagram.processes.is_empty() {
            return Err(at(None)(plain("diagram-error-empty")));
        }
        for (number, line) in later.iter().copied() {
            diagram.describe(number, line).map_err(at(Some(number)))?;
        }
        diagram.remark_on_replaced(&later);
        if diagram.ask == Some(Ask::Cut) && diagram.cut.is_none() {
            return Err(at(None)(plain("diagram-error-no-cut")));
        }
        // Until now, the column of an event was the number of dots before it.
        diagram.settle(|event, free| free + event.column);
        let columns = diagram.events.last().map_or(0, |last| last.column + 1);
        at_most("columns", columns, COLUMNS_MAX).map_err(at(None))?;
        Ok(diagram)
    }

    /// Reads a comment, the header or a process. Returns `false` for any other line.
    fn declare(&mut self, number: usize, line: &str) -> Result<bool, String> {
        if version_in(line).is_some_and(|version| version != 1) {
            return Err(plain("diagram-error-version"));
        } else if is_comment(line) || version_in(line).is_some() {
            self.preamble.push(line.to_owned());
            return Ok(true);
        }
        let (head, rest) = parts(line);
        if split_at_arrows(head).len() > 1 || keyword(head).is_some() {
            return Ok(false);
        } else if head.is_empty() || !line.contains(':') {
            return Err(plain("diagram-error-line"));
        }
        let name = label(head, NAME_CHARS_MAX)?;
        if name.contains("<-") || name.contains('←') {
            self.remark(number, "diagram-remark-backwards", &name);
        }
        let known = self.processes.iter().position(|other| *other == name);
        let process = known.unwrap_or(self.processes.len());
        at_most("processes", process + 1, PROCESSES_MAX)?;
        self.processes.extend(known.is_none().then_some(name));
        let mut dots = 0;
        for word in words(&rest.replace('…', "...")) {
            if word.bytes().all(|letter| letter == b'.') {
                dots += word.len();
                continue;
            } else if split_at_arrows(word).len() > 1 {
                return Err(plain("diagram-error-arrow-in-process"));
            } else if !is_event_name(word) || word.len() > ShortText::MAX {
                return Err(about("diagram-error-name", word));
            } else if self.find(word).is_some() {
                return Err(about("diagram-error-name-taken", word));
            }
            at_most("events", self.events.len() + 1, EVENTS_MAX)?;
            let (name, column) = (word.to_owned(), std::mem::take(&mut dots));
            self.events.push(Event { name, process, column, ..Event::default() });
        }
        Ok(true)
    }

    /// Of more lines of one kind than a diagram can show, the last ones count.
    fn remark_on_replaced(&mut self, lines: &[(usize, &str)]) {
        let limits = [("title", 1), ("show", 1), ("select", 1), ("ask", 1), ("cut", CUTS_MAX)];
        for (kind, max) in limits {
            let is_of_kind = |(_, line): &&(usize, &str)| {
                let (head, _) = parts(line);
                split_at_arrows(head).len() == 1 && keyword(head).is_some_and(|it| it.0 == kind)
            };
            for (number, line) in lines.iter().rev().filter(is_of_kind).skip(max) {
                self.remark(*number, "diagram-remark-replaced", line);
            }
        }
        self.remarks.sort_by_key(|remark| remark.line);
    }

    /// Adds to the note of an event.
    pub(super) fn add_note(&mut self, line: usize, event: usize, text: &str) {
        let parts =
            [self.events[event].note.as_str(), text].into_iter().filter(|part| !part.is_empty());
        let joined = parts.collect::<Vec<_>>().join("; ");
        self.events[event].note = self.fitted(line, &joined, NOTE_CHARS_MAX);
    }

    /// A text, shortened with a remark if it is too long.
    pub(super) fn fitted(&mut self, line: usize, text: &str, chars_max: usize) -> String {
        let short = shortened(text, chars_max);
        if short != text {
            self.remark(line, "diagram-remark-shortened", &short);
        }
        short
    }

    /// Reads a line that refers to events.
    fn describe(&mut self, number: usize, line: &str) -> Result<(), String> {
        let (head, rest) = parts(line);
        let ends = split_at_arrows(head);
        let Some((keyword, subject)) = keyword(head).filter(|_| ends.len() == 1) else {
            let label = label(rest, LABEL_CHARS_MAX)?;
            return ends.windows(2).try_for_each(|it| self.add_message(it[0], it[1], &label));
        };
        // The colon may be missing.
        let value = [subject, rest].join(" ");
        let values: Vec<&str> = words(&value).collect();
        let first = values.first().map(|word| word.to_lowercase()).unwrap_or_default();
        let clock = clock_in(&first);
        match keyword {
            "title" => self.title = label(&value, LABEL_CHARS_MAX)?,
            "show" if clock.is_some() || first == "none" => {
                self.clock = clock;
                if let Some(other) = values[1..].iter().find(|word| clock_in(word).is_some()) {
                    self.remark(number, "diagram-remark-left-out", other);
                }
            }
            "show" => return Err(plain("diagram-error-show")),
            "select" if values.len() > 2 => return Err(plain("diagram-error-select")),
            "select" => self.selected = self.all_named(&values)?,
            "cut" => {
                let cut = self.all_named(&values)?;
                self.earlier_cuts.extend(self.cut.replace(cut));
                if self.earlier_cuts.len() == CUTS_MAX {
                    self.earlier_cuts.remove(0);
                }
            }
            "ask" => {
                let events = self.all_named(values.get(1..).unwrap_or_default())?;
                self.ask = Some(match (clock, first.as_str(), &events[..]) {
                    (Some(clock), _, [event]) => Ask::Timestamp(clock, event.clone()),
                    (_, "order", [one, other]) => Ask::Order([one.clone(), other.clone()]),
                    (_, "cut", []) => Ask::Cut,
                    _ => return Err(plain("diagram-error-ask")),
                });
            }
            _ => {
                let index = self.named(subject)?;
                self.add_note(number, index, &label(rest, NOTE_CHARS_MAX)?);
            }
        }
        Ok(())
    }

    /// After an error, the diagram must not be used any more.
    pub(super) fn add_message(&mut self, from: &str, to: &str, label: &str) -> Result<(), String> {
        let (sender, receiver) = (&self.events[self.named(from)?], &self.events[self.named(to)?]);
        let refuse = |id| Err(say(id, &[("from", from.into()), ("to", to.into())]));
        if sender.process == receiver.process {
            return refuse("diagram-error-same-process");
        } else if self.messages.iter().any(|message| message.from == from && message.to == to) {
            return refuse("diagram-error-message-twice");
        }
        at_most("messages", self.messages.len() + 1, MESSAGES_MAX)?;
        self.messages.push(Message { from: from.into(), to: to.into(), label: label.into() });
        if self.has_cycle() { refuse("diagram-error-cycle") } else { Ok(()) }
    }

    pub(super) fn named(&self, name: &str) -> Result<usize, String> {
        self.find(name).ok_or_else(|| match self.processes.iter().any(|it| it == name) {
            true => about("diagram-error-process-as-event", name),
            false if name.is_empty() => plain("diagram-error-missing-event"),
            false => about("diagram-error-unknown-event", name),
        })
    }

    /// These events, each once.
    fn all_named(&self, names: &[&str]) -> Result<Vec<String>, String> {
        let mut all = Vec::new();
        for name in names {
            let name = &self.events[self.named(name)?].name;
            if !all.contains(name) {
                all.push(name.clone());
            }
        }
        Ok(all)
    }
}

/// What comes before the first colon of a line, and what follows it.
fn parts(line: &str) -> (&str, &str) {
    let line = line.trim_end_matches(|letter: char| letter == ';' || letter.is_whitespace());
    let (head, rest) = line.split_once(':').unwrap_or((line, ""));
    (head.trim(), rest.trim())
}

fn clock_in(word: &str) -> Option<Clock> {
    [Clock::Lamport, Clock::Vector].into_iter().find(|it| word.to_lowercase().starts_with(it.id()))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| letter.is_whitespace() || letter == ',').filter(|it| !it.is_empty())
}

/// Characters that come along when text is pasted, or that would reorder the text around them.
pub(super) fn is_invisible(letter: char) -> bool {
    (letter.is_control() && !letter.is_whitespace())
        || matches!(letter, '\u{feff}' | '\u{200b}')
        || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}')
}

fn label(text: &str, chars_max: usize) -> Result<String, String> {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    at_most("characters", text.chars().count(), chars_max).map(|()| text)
}

pub(super) fn at_most(what: &str, count: usize, max: usize) -> Result<(), String> {
    match count <= max {
        true => Ok(()),
        false => Err(say("diagram-error-limit", &[("what", what.into()), ("max", max.into())])),
    }
}

pub(super) fn about(id: &str, name: &str) -> String {
    say(id, &[("name", quoted(name).into())])
}
