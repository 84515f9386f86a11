//! The messages in both directions.

use crate::host_message_handler::FEATURES;
use faultline_scenario::nearest_first;
use serde::Serialize;
use serde_json::Value;

/// The value of `app` in every message.
pub const APP: &str = "faultline";
/// The value of `v`: the version of the messages.
pub const VERSION: u32 = 1;

/// How many characters an error has at most: it may quote the message.
pub(crate) const ERROR_CHARS_MAX: usize = 500;

/// A request of the host.
///
/// ```text
/// host                                lab
///  │◄── ready { version, features } ───│
///  │─── load { link } ────────────────►│
///  │◄── reply { id } ──────────────────│   if the message had an id
///  │─── play, pause, seek, … ─────────►│
///  │◄── tick, event, state, error ─────│
/// ```
#[derive(Clone, PartialEq, Debug)]
pub enum HostRequest {
    /// Ask whether the lab is ready.
    Hello,
    /// Open a scenario.
    Load {
        /// A whole link, or the part after its `#`.
        link: Option<String>,
        /// The text of a scenario file, in JSON or TOML. It counts if both are given.
        scenario: Option<String>,
    },
    /// Let time run.
    Play,
    /// Stop time.
    Pause,
    /// Go one step on.
    Step,
    /// Go one step back.
    StepBack,
    /// Go to a moment: a time, or a number of events.
    Seek {
        /// Microseconds of virtual time.
        time_us: Option<f64>,
        /// How many events have happened.
        events: Option<f64>,
    },
    /// Set how fast time runs.
    SetSpeed {
        /// Virtual seconds per second, above 0; without it the speed is adaptive.
        speed: Option<f64>,
    },
    /// Ask for the state.
    GetState,
    /// Ask for a link to this run and moment.
    GetLink,
}

/// The value of a field. Only known fields are read: a value of JavaScript may be deep, or contain
/// itself.
#[derive(Clone, PartialEq, Debug)]
pub enum HostFieldValue {
    /// A string.
    Text(String),
    /// A number, which may be NaN.
    Number(f64),
}

impl HostFieldValue {
    /// A field of a message in JSON.
    ///
    /// # Errors
    /// If it is neither a text nor a number.
    pub fn of_json(message: &Value, name: &str) -> Result<Option<Self>, String> {
        match message.get(name) {
            Some(Value::String(text)) => Ok(Some(Self::Text(text.clone()))),
            Some(Value::Number(number)) => Ok(number.as_f64().map(Self::Number)),
            Some(Value::Null) | None => Ok(None),
            Some(_) => Err(format!("{name} is neither a number nor a text")),
        }
    }
}

/// Returns the field of a message with a name, or an error if it is neither a text nor a number.
pub type HostFieldReader<'a> = &'a dyn Fn(&str) -> Result<Option<HostFieldValue>, String>;

/// Whether a message is for the lab and of a known version. Other scripts send messages as well.
#[must_use]
pub fn is_ours(look: HostFieldReader) -> bool {
    message_id(look).is_some()
}

/// `None` if a message is not for the lab, else its id, which may be missing.
pub(crate) fn message_id(look: HostFieldReader) -> Option<Option<f64>> {
    let app = text(look, "app").ok()?? == APP;
    let version = number(look, "v").ok()?? == f64::from(VERSION);
    number(look, "id").ok().filter(|_| app && version)
}

/// Reads a message: its id and its request.
///
/// # Errors
/// An answer with the error in the message.
pub fn read(look: HostFieldReader) -> Result<(Option<f64>, HostRequest), Box<OutgoingMessage>> {
    let error_reply = |message: String, id| {
        let message = message.chars().take(ERROR_CHARS_MAX).collect();
        Box::new(OutgoingMessage::new(MessageToHost::Error { code: "message", message }, id))
    };
    let Some(id) = message_id(look) else {
        let message = format!("this is no message with app = \"{APP}\" and v = {VERSION}");
        return Err(error_reply(message, None));
    };
    request(look).map(|request| (id, request)).map_err(|error| error_reply(error, id))
}

fn request(look: HostFieldReader) -> Result<HostRequest, String> {
    let kind = text(look, "type")?;
    let (link, scenario) = (text(look, "link")?, text(look, "scenario")?);
    let (time_us, events) = (number(look, "timeUs")?, number(look, "events")?);
    let speed = number(look, "speed")?;
    Ok(match kind.as_deref() {
        Some("hello") => HostRequest::Hello,
        Some("load") => HostRequest::Load { link, scenario },
        Some("play") => HostRequest::Play,
        Some("pause") => HostRequest::Pause,
        Some("step") => HostRequest::Step,
        Some("stepBack") => HostRequest::StepBack,
        Some("seek") => HostRequest::Seek { time_us, events },
        Some("setSpeed") => HostRequest::SetSpeed { speed },
        Some("getState") => HostRequest::GetState,
        Some("getLink") => HostRequest::GetLink,
        Some(kind) => {
            let types = nearest_first(kind, FEATURES);
            return Err(format!("there is no message of type “{kind}”; there are {types}"));
        }
        None => return Err("type is missing".to_owned()),
    })
}

pub(crate) fn text(look: HostFieldReader, name: &str) -> Result<Option<String>, String> {
    match look(name)? {
        Some(HostFieldValue::Text(text)) => Ok(Some(text)),
        Some(HostFieldValue::Number(_)) => Err(format!("{name} is a number and must be a string")),
        None => Ok(None),
    }
}

fn number(look: HostFieldReader, name: &str) -> Result<Option<f64>, String> {
    match look(name)? {
        Some(HostFieldValue::Number(number)) => Ok(Some(number)),
        Some(HostFieldValue::Text(_)) => Err(format!("{name} is a string and must be a number")),
        None => Ok(None),
    }
}

/// A message to the host.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(tag = "type", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum MessageToHost {
    /// The lab is ready.
    Ready {
        /// The version of the release.
        version: &'static str,
        /// The types of messages that it understands.
        features: &'static [&'static str],
    },
    /// The request was executed.
    Reply,
    /// The state of the lab.
    State(State),
    /// A link to this run and moment.
    Link {
        /// The end of the link, without `#`.
        link: String,
    },
    /// The moment has changed. It is sent at most four times a second.
    Tick {
        /// Microseconds of virtual time.
        time_us: u64,
        /// How many events have happened.
        events: u32,
    },
    /// A marked event has happened.
    Event {
        /// `stirs`, `settles`, `leads`, `act` or `broken`.
        kind: &'static str,
        /// The event as a sentence.
        text: String,
        /// Microseconds of virtual time.
        time_us: u64,
    },
    /// The request failed. Nothing has changed.
    Error {
        /// The part that is wrong: `message`, `scenario` or `command`.
        code: &'static str,
        /// What is wrong.
        message: String,
    },
}

/// The state of the lab.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct State {
    /// The id of the protocol.
    pub protocol: String,
    /// The title of the scenario.
    pub title: String,
    /// Microseconds of virtual time.
    pub time_us: u64,
    /// How many events have happened.
    pub events: u32,
    /// Whether time runs.
    pub playing: bool,
    /// The last event as a sentence.
    pub sentence: String,
    /// The nodes.
    pub nodes: Vec<NodeState>,
}

/// The state of a node.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NodeState {
    /// Its name, such as `n3`.
    pub name: String,
    /// The name of its role.
    pub role: String,
    /// The number beside it, such as a term.
    pub badge: Option<u64>,
    /// `up`, `down` or `paused`.
    pub condition: &'static str,
}

/// A message to the host with the fields that all messages have.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct OutgoingMessage {
    /// Always [`APP`].
    pub app: &'static str,
    /// Always [`VERSION`].
    pub v: u32,
    /// The id of the message that this answers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<f64>,
    /// The message.
    #[serde(flatten)]
    pub content: MessageToHost,
}

impl OutgoingMessage {
    /// A message that answers the one with this id, if there is one.
    #[must_use]
    pub fn new(content: MessageToHost, id: Option<f64>) -> Self {
        Self { app: APP, v: VERSION, id, content }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn asked(message: Value) -> Result<(Option<f64>, HostRequest), Box<OutgoingMessage>> {
        read(&|name: &str| HostFieldValue::of_json(&message, name))
    }

    #[test]
    fn every_feature_is_understood() {
        for feature in FEATURES {
            let message = json!({ "app": APP, "v": VERSION, "id": 3, "type": feature });
            assert_eq!(asked(message).expect("it is a feature").0, Some(3.0), "{feature}");
        }
        let load =
            json!({ "app": APP, "v": VERSION, "type": "load", "link": "p=echo", "more": [1] });
        let link = Some("p=echo".to_owned());
        assert_eq!(
            asked(load).expect("the message is sound").1,
            HostRequest::Load { link, scenario: None }
        );
    }

    #[test]
    fn an_error_in_a_message_is_sent_back() {
        let said = |message| asked(message).expect_err("it is wrong");
        let explode = said(json!({ "app": APP, "v": VERSION, "id": 7, "type": "explode" }));
        assert_eq!(explode.id, Some(7.0));
        let number = said(json!({ "app": APP, "v": VERSION, "id": 8, "type": "load", "link": 5 }));
        let MessageToHost::Error { message, .. } = &number.content else {
            panic!("it is an error: {:?}", number.content);
        };
        assert!(message.contains("string"), "{message}");
        assert_eq!(said(json!({ "app": "other", "v": VERSION, "id": 9, "type": "play" })).id, None);
        assert_eq!(said(json!({ "app": APP, "v": 2, "id": 9, "type": "play" })).id, None);
    }
}
