//! Reads the text of a diagram. Its lines may come in any order.

use super::{Ask, Clock, Diagram, Event, Message};
use crate::Error;
use crate::base::diagram_text::{
    BYTES_MAX, COLUMNS_MAX, EVENTS_MAX, KEYWORDS, LABEL_CHARS_MAX, MESSAGES_MAX, NAME_CHARS_MAX,
    PROCESSES_MAX, is_comment, is_event_name, split_at_arrows, version_in,
};
use crate::base::error::quoted;
use crate::catalogue::words::{plain, say};
use faultline_kernel::ShortText;
use std::fmt;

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

impl Diagram {
    /// Reads a diagram, and stamps its events.
    ///
    /// # Errors
    /// What is wrong, and in which line.
    pub fn read(text: &str) -> Result<Self, TextError> {
        let at = |line: Option<usize>| move |reason| TextError { line, reason };
        at_most("bytes", text.len(), BYTES_MAX).map_err(at(None))?;
        let text = text.replace("\r\n", "\n").replace(is_invisible, "").replace('：', ":");
        let lines = || (1..).zip(text.split(['\n', '\r']).map(str::trim));
        let mut diagram = Self { clock: Some(Clock::Vector), ..Self::default() };
        let mut later = Vec::new();
        for (number, line) in lines().filter(|(_, it)| !it.is_empty() && !it.starts_with("```")) {
            if !diagram.declare(line).map_err(at(Some(number)))? {
                later.push((number, line));
            }
        }
        if diagram.processes.is_empty() {
            return Err(at(None)(plain("diagram-error-empty")));
        }
        for (number, line) in later {
            diagram.describe(line).map_err(at(Some(number)))?;
        }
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
    fn declare(&mut self, line: &str) -> Result<bool, String> {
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

    /// Reads a line that refers to events.
    fn describe(&mut self, line: &str) -> Result<(), String> {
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
        let clock =
            [Clock::Lamport, Clock::Vector].into_iter().find(|it| first.starts_with(it.id()));
        match keyword {
            "title" => self.title = label(&value, LABEL_CHARS_MAX)?,
            "show" if clock.is_some() || first == "none" => self.clock = clock,
            "show" => return Err(plain("diagram-error-show")),
            "select" if values.len() > 2 => return Err(plain("diagram-error-select")),
            "select" => self.selected = self.all_named(&values)?,
            "cut" => self.cut = Some(self.all_named(&values)?),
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
                self.events[index].note = label(rest, LABEL_CHARS_MAX)?;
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

/// The keyword with which a line begins, and what follows it before the colon.
fn keyword(head: &str) -> Option<(&'static str, &str)> {
    let (first, rest) = head.split_once(char::is_whitespace).unwrap_or((head, ""));
    Some((KEYWORDS.into_iter().find(|it| it.eq_ignore_ascii_case(first))?, rest.trim()))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| letter.is_whitespace() || letter == ',').filter(|it| !it.is_empty())
}

/// Characters that come along when text is pasted, or that would reorder the text around them.
fn is_invisible(letter: char) -> bool {
    (letter.is_control() && !letter.is_whitespace())
        || matches!(letter, '\u{feff}' | '\u{200b}')
        || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}')
}

fn label(text: &str, chars_max: usize) -> Result<String, String> {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    at_most("characters", text.chars().count(), chars_max).map(|()| text)
}

fn at_most(what: &str, count: usize, max: usize) -> Result<(), String> {
    match count <= max {
        true => Ok(()),
        false => Err(say("diagram-error-limit", &[("what", what.into()), ("max", max.into())])),
    }
}

fn about(id: &str, name: &str) -> String {
    say(id, &[("name", quoted(name).into())])
}
