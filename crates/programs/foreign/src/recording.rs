//! A recording: what nodes did outside the simulator, in a test of the terminal or in a trace.
//!
//! Its file is JSON and begins with the key `recording`, the version of the format.

use crate::time_scale::TimeScale;
use crate::verdict::Verdict;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The version of the format.
pub const FORMAT: u32 = 1;
/// How many bytes its file may have.
pub const BYTES_MAX: usize = 256 << 20;
/// How many nodes it may have.
pub const NODES_MAX: usize = 256;
/// How many events it may have.
pub const EVENTS_MAX: usize = 1_000_000;
/// How many bytes a name or the type of a message may have.
pub const NAME_BYTES_MAX: usize = 200;
/// How many bytes any other text may have.
pub const TEXT_BYTES_MAX: usize = 4_096;
/// The latest time that it may name: a day.
pub const TIME_US_MAX: u64 = 86_400_000_000;

/// A recording. Later releases may add keys, which this one ignores.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Recording {
    /// The version of the format.
    #[serde(rename = "recording")]
    pub format: u32,
    /// What it is called.
    pub title: String,
    /// What it was made from: `test`, `shiviz`, `log`, `etcd`, `jepsen`, `opentelemetry`, `jaeger`
    /// or `zipkin`.
    pub source: String,
    /// Whether its times were measured. If not, they only give an order.
    #[serde(rename = "timed")]
    pub is_timed: bool,
    /// For a log with vector clocks: the time of the first entry whose clock counts an event that
    /// the log lacks. From then on, the messages do not explain the clocks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first_gap_us: Option<u64>,
    /// What a reader should know, such as what was left out: a sentence each.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub remarks: Vec<String>,
    /// What a checker has found. It opens at the first finding.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub verdict: Option<Verdict>,
    /// The nodes. Events name them by their places here.
    pub nodes: Vec<Node>,
    /// What happened, in the order of time.
    pub events: Vec<Event>,
}

/// A node of a recording.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Node {
    /// Its name.
    pub name: String,
    /// What it is.
    pub class: Class,
}

/// What a node is.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Class {
    /// A part of the system.
    Server,
    /// A user of it.
    Client,
    /// One of Maelstrom's services.
    Service,
}

/// Something that happens at one moment.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Event {
    /// When, from the beginning of the recording.
    pub at_us: u64,
    /// What.
    #[serde(flatten)]
    pub action: Action,
}

/// What happens. What a node does follows from the last message that had reached it by then.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(tag = "do", rename_all = "kebab-case")]
pub enum Action {
    /// A node sends a message.
    Send {
        /// The sender.
        node: u32,
        /// The receiver.
        to: u32,
        /// The kind of message.
        #[serde(rename = "type")]
        kind: String,
        /// What it says.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        text: String,
        /// When it arrives, which is later; `None` if it never does.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        arrives_us: Option<u64>,
    },
    /// A node writes something for the reader.
    Log {
        /// The node.
        node: u32,
        /// What it writes.
        text: String,
    },
    /// A client begins an operation on a register, or learns how that ended.
    Operation {
        /// The client.
        node: u32,
        /// A line of a history, as `faultline linearize` reads it: `type`, `f`, `key`, `value`
        /// and `error`.
        line: Value,
    },
    /// A node ends.
    Crash {
        /// The node.
        node: u32,
    },
    /// A node that has ended starts again.
    Restart {
        /// The node.
        node: u32,
    },
    /// A node is paused.
    Pause {
        /// The node.
        node: u32,
    },
    /// A paused node goes on.
    Resume {
        /// The node.
        node: u32,
    },
    /// From now on nothing passes between these pairs of nodes, and all other links are open.
    Cut {
        /// The pairs. Without any the network is healed.
        links: Vec<[u32; 2]>,
    },
}

impl Recording {
    /// A recording without nodes.
    #[must_use]
    pub fn new(title: &str, source: &str) -> Self {
        Self {
            format: FORMAT,
            title: shortened(title, NAME_BYTES_MAX),
            source: source.to_owned(),
            is_timed: true,
            first_gap_us: None,
            remarks: Vec::new(),
            verdict: None,
            nodes: Vec::new(),
            events: Vec::new(),
        }
    }

    /// Reads a recording and checks it.
    ///
    /// # Errors
    /// What is wrong, and where.
    pub fn from_json(text: &str) -> Result<Self, String> {
        #[derive(Deserialize)]
        struct Version {
            recording: u32,
        }
        if text.len() > BYTES_MAX {
            return Err(format!("a recording has at most {BYTES_MAX} bytes"));
        }
        let recording: Self =
            serde_json::from_str(text).map_err(|error| {
                match serde_json::from_str::<Version>(text) {
                    Ok(Version { recording }) if recording != FORMAT => unknown_format(recording),
                    _ => {
                        format!("the recording is damaged: {}", crate::excerpt(&error.to_string()))
                    }
                }
            })?;
        recording.check().map(|()| recording)
    }

    /// Its file.
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("every part of a recording has a form in JSON")
    }

    /// What its times mean.
    #[must_use]
    pub fn time_scale(&self) -> TimeScale {
        TimeScale::of(self.is_timed)
    }

    /// How many messages it has.
    #[must_use]
    pub fn message_count(&self) -> usize {
        self.events.iter().filter(|it| matches!(it.action, Action::Send { .. })).count()
    }

    /// Checks every number and every text, so that nothing can fail later.
    ///
    /// # Errors
    /// What is wrong, and where.
    pub fn check(&self) -> Result<(), String> {
        if self.format != FORMAT {
            return Err(unknown_format(self.format));
        }
        if !(1..=NODES_MAX).contains(&self.nodes.len()) {
            return Err(format!("it has {} nodes; 1 to {NODES_MAX} are allowed", self.nodes.len()));
        }
        if self.events.len() > EVENTS_MAX {
            return Err(format!("it has {} events; {EVENTS_MAX} are allowed", self.events.len()));
        }
        let mut names = self.nodes.iter().map(|node| &node.name).chain([&self.title, &self.source]);
        names.try_for_each(|name| check_length(name, NAME_BYTES_MAX))?;
        let findings = self.verdict.iter().flat_map(|verdict| &verdict.findings);
        if self.remarks.len().max(findings.clone().count()) > crate::FINDINGS_MAX {
            return Err(format!("it has more than {} remarks or findings", crate::FINDINGS_MAX));
        }
        let mut texts = self.remarks.iter().chain(findings.map(|finding| &finding.text));
        texts.try_for_each(|text| check_length(text, TEXT_BYTES_MAX))?;
        let mut before = 0;
        for (number, event) in (1..).zip(&self.events) {
            event.check(before, self.nodes.len()).map_err(|it| format!("event {number}: {it}"))?;
            before = event.at_us;
        }
        Ok(())
    }
}

impl Event {
    fn check(&self, before_us: u64, nodes: usize) -> Result<(), String> {
        if !(before_us..=TIME_US_MAX).contains(&self.at_us) {
            return Err("its time is before that of the last event, or after a day".to_owned());
        }
        let exists = |node: &u32| match (*node as usize) < nodes {
            true => Ok(()),
            false => Err(format!("there is no node {node}; they count from 0")),
        };
        match &self.action {
            Action::Send { node, to, kind, text, arrives_us } => {
                if arrives_us.is_some_and(|time| time <= self.at_us || time > TIME_US_MAX) {
                    return Err("its message must arrive later, and within a day".to_owned());
                }
                exists(node).and(exists(to))?;
                check_length(kind, NAME_BYTES_MAX).and(check_length(text, TEXT_BYTES_MAX))
            }
            Action::Log { node, text } => exists(node).and(check_length(text, TEXT_BYTES_MAX)),
            Action::Operation { node, line } => {
                exists(node).and(check_length(&line.to_string(), TEXT_BYTES_MAX))
            }
            Action::Crash { node }
            | Action::Restart { node }
            | Action::Pause { node }
            | Action::Resume { node } => exists(node),
            Action::Cut { links } => links.iter().flatten().try_for_each(exists),
        }
    }
}

/// A text within so many bytes: if it has more, its beginning and an ellipsis.
#[must_use]
pub fn shortened(text: &str, bytes_max: usize) -> String {
    if text.len() <= bytes_max {
        return text.to_owned();
    }
    format!("{}…", &text[..text.floor_char_boundary(bytes_max.saturating_sub('…'.len_utf8()))])
}

fn check_length(text: &str, bytes_max: usize) -> Result<(), String> {
    match text.len() <= bytes_max {
        true => Ok(()),
        false => Err(format!("“{}” has more than {bytes_max} bytes", crate::excerpt(text))),
    }
}

fn unknown_format(format: u32) -> String {
    format!("the recording has format {format}; this release reads {FORMAT}")
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOUND: &str = concat!(
        r#"{"recording":1,"title":"t","source":"test","timed":true,"#,
        r#""nodes":[{"name":"a","class":"server"},{"name":"b","class":"client"}],"#,
        r#""events":[{"at_us":1,"do":"send","node":0,"to":1,"type":"x","arrives_us":2},"#,
        r#"{"at_us":3,"do":"cut","links":[[0,1]]}]}"#
    );

    #[test]
    fn a_recording_is_written_as_it_was_read() {
        let recording = Recording::from_json(SOUND).expect("it is sound");
        assert_eq!((recording.to_json().as_str(), recording.message_count()), (SOUND, 1));
    }

    #[test]
    fn a_wrong_recording_is_refused_with_the_cause() {
        for (right, wrong, cause) in [
            (r#""recording":1,"title":"t""#, r#""recording":2"#, "has format 2"),
            (r#""to":1"#, r#""to":2"#, "event 1: there is no node 2"),
            (r#""arrives_us":2"#, r#""arrives_us":1"#, "must arrive later"),
            (r#""at_us":3"#, r#""at_us":0"#, "event 2: its time"),
            ("[[0,1]]}]}", "[[0,", "damaged"),
        ] {
            let error = Recording::from_json(&SOUND.replace(right, wrong)).expect_err(cause);
            assert!(error.contains(cause), "{error}");
        }
    }

    #[test]
    fn a_long_text_is_cut_between_characters() {
        assert_eq!((shortened("äöüß", 8), shortened("äöüßx", 8)), ("äöüß".into(), "äö…".into()));
    }
}
