//! Reads the messages of a host, executes them and answers.

use crate::host_message::{
    self, HostFieldValue, HostRequest, MessageToHost, NodeState, OutgoingMessage, State,
};
use faultline_kernel::Time;
use faultline_picture::{Moment, SceneNode};
use faultline_scenario::scenario::{JSON_BYTES_MAX, TIME_MAX};
use faultline_scenario::{Error, EventRow, ScenarioFile, link, words};
use faultline_session::{Command, Session, Tempo, describe, saved};
use faultline_sim::{Condition, MarkLevel};
use js_sys::{JsString, Reflect};
use serde::Serialize;
use wasm_bindgen::{JsCast, JsValue};

/// The types of messages that this release understands.
pub const FEATURES: &[&str] = &[
    "hello", "load", "play", "pause", "step", "stepBack", "seek", "setSpeed", "getState", "getLink",
];

/// A virtual day in microseconds, the longest time of a run.
#[expect(clippy::cast_precision_loss, reason = "a float holds this number exactly")]
const DAY_US: f64 = TIME_MAX.0 as f64;

/// Whether a message is for the lab. Other scripts send messages as well.
#[must_use]
pub fn is_ours(value: &JsValue) -> bool {
    host_message::is_ours(&|name: &str| field(value, name))
}

/// Reads a field of a message. A field whose getter throws counts as missing, and the length of a
/// text is checked before it is copied.
pub(crate) fn field(value: &JsValue, name: &str) -> Result<Option<HostFieldValue>, String> {
    let found = Reflect::get(value, &JsValue::from_str(name)).unwrap_or(JsValue::UNDEFINED);
    let short = |text: &&JsString| text.length() as usize <= JSON_BYTES_MAX;
    if let Some(number) = found.as_f64() {
        return Ok(Some(HostFieldValue::Number(number)));
    }
    if let Some(text) = found.dyn_ref().filter(short) {
        return Ok(Some(HostFieldValue::Text(text.into())));
    }
    if found.is_null() || found.is_undefined() {
        return Ok(None);
    }
    Err(format!("{name} is neither a number nor a text of at most {JSON_BYTES_MAX} characters"))
}

/// Reads a message: its id and its request.
///
/// # Errors
/// An answer with the error in the message.
pub fn read(value: &JsValue) -> Result<(Option<f64>, HostRequest), Box<OutgoingMessage>> {
    host_message::read(&|name: &str| field(value, name))
}

/// Turns an answer into a value of JavaScript.
#[must_use]
pub fn write(outgoing: &OutgoingMessage) -> JsValue {
    // The host gets plain objects and numbers instead of `Map` and `BigInt`.
    let serializer = serde_wasm_bindgen::Serializer::json_compatible();
    outgoing.serialize(&serializer).unwrap_or(JsValue::NULL)
}

/// Executes a request. Opening a scenario replaces the session.
pub fn execute(session: &mut Session, request: HostRequest) -> MessageToHost {
    let outcome = match &request {
        HostRequest::Load { scenario: Some(text), .. } => {
            ScenarioFile::from_bytes(text.as_bytes()).and_then(|file| file.scenario())
        }
        HostRequest::Load { link: Some(link), .. } => link::decode(link),
        _ => return control(session, request),
    };
    match outcome.and_then(Session::open) {
        Ok(opened) => {
            *session = opened;
            MessageToHost::Reply
        }
        Err(error) => MessageToHost::Error { code: "scenario", message: error.to_string() },
    }
}

/// Executes a request about the open run, and refuses `load`. The page opens scenarios itself, and
/// so loads the reader of files only when it needs it.
pub fn control(session: &mut Session, request: HostRequest) -> MessageToHost {
    if let Some(invalid_numbers) = invalid_numbers(&request) {
        return invalid_numbers;
    }
    let outcome = match request {
        HostRequest::Hello => return ready(),
        HostRequest::GetState => return MessageToHost::State(state(session)),
        HostRequest::GetLink => {
            return MessageToHost::Link {
                link: link::encode(&saved::scenario_for_link(session.timeline())),
            };
        }
        HostRequest::Load { .. } => {
            let message = "load is no request about the open run".to_owned();
            return MessageToHost::Error { code: "command", message };
        }
        HostRequest::Play => session.play_through(),
        HostRequest::Pause => session.apply(Command::Pause),
        HostRequest::Step => session.step_through(),
        HostRequest::StepBack => session.apply(Command::StepBack),
        HostRequest::Seek { time_us, events } => seek(session, time_us, events),
        HostRequest::SetSpeed { speed } => {
            let tempo = speed.map_or(Tempo::Adaptive, Tempo::Fixed);
            session.apply(Command::Tempo(tempo))
        }
    };
    match outcome {
        Ok(()) => MessageToHost::Reply,
        Err(error) => MessageToHost::Error { code: "command", message: error.to_string() },
    }
}

/// The error if a request lacks a field or has an invalid number: `NaN` is a number in JavaScript.
#[must_use]
pub fn invalid_numbers(request: &HostRequest) -> Option<MessageToHost> {
    let (code, message) = match request {
        HostRequest::SetSpeed { speed: Some(speed) } if !(speed.is_finite() && *speed > 0.0) => {
            ("command", "speed must be a number above 0")
        }
        HostRequest::Seek { time_us: None, events: None } => {
            ("command", "seek needs timeUs or events")
        }
        HostRequest::Seek { time_us, events }
            if [time_us, events].into_iter().flatten().any(|number| number.is_nan()) =>
        {
            ("command", "timeUs and events must be numbers")
        }
        HostRequest::Seek { time_us: Some(time), .. } if *time > DAY_US => {
            ("command", "timeUs is more than a virtual day")
        }
        HostRequest::Load { link: None, scenario: None } => {
            ("scenario", "load needs link or scenario")
        }
        _ => return None,
    };
    Some(MessageToHost::Error { code, message: message.to_owned() })
}

/// The message with which the lab reports that it is ready.
#[must_use]
pub fn ready() -> MessageToHost {
    MessageToHost::Ready { version: env!("CARGO_PKG_VERSION"), features: FEATURES }
}

fn seek(session: &mut Session, time_us: Option<f64>, events: Option<f64>) -> Result<(), Error> {
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "the conversion takes the nearest number that fits"
    )]
    let whole = |number: f64| number.max(0.0) as u64;
    match (time_us, events) {
        (Some(time), _) => session.apply(Command::RunTo(Time(whole(time)))),
        (None, events) => {
            let events = u32::try_from(whole(events.unwrap_or(0.0))).unwrap_or(u32::MAX);
            let events = session.timeline().events_at_count(events);
            // The session takes the nearest valid moment, so the time does not matter.
            session.apply(Command::Seek(Moment { events, time: Time::ZERO }))
        }
    }
}

/// The state of the session.
#[must_use]
pub fn state(session: &Session) -> State {
    let timeline = session.timeline();
    let node = |node: &SceneNode| NodeState {
        name: node.id.to_string(),
        role: words::in_english(|| words::plain(node.role_word)),
        badge: node.badge,
        condition: match timeline.simulated_condition(node.id) {
            Condition::Up => "up",
            Condition::Down => "down",
            Condition::Paused => "paused",
        },
    };
    let moment = timeline.moment();
    State {
        protocol: timeline.protocol().to_owned(),
        title: timeline.title().to_owned(),
        time_us: moment.time.0,
        events: timeline.counted_events(),
        playing: session.playback().playing(),
        sentence: describe::sentence(session).map_or_else(String::new, |row| row.text),
        nodes: describe::scene(timeline).nodes.iter().map(node).collect(),
    }
}

/// The message that the moment has changed.
#[must_use]
pub fn tick(session: &Session) -> MessageToHost {
    let moment = session.timeline().moment();
    MessageToHost::Tick { time_us: moment.time.0, events: session.timeline().counted_events() }
}

/// The message about a marked event.
#[must_use]
pub fn event(row: &EventRow) -> Option<MessageToHost> {
    let kind = match row.mark? {
        MarkLevel::Disturbance => "stirs",
        MarkLevel::Decision => "settles",
        MarkLevel::Leadership => "leads",
        MarkLevel::Intervention => "act",
        MarkLevel::Broken => "broken",
    };
    Some(MessageToHost::Event { kind, text: row.text.clone(), time_us: row.time.0 })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_invalid_request_is_an_error_and_changes_nothing() {
        let scenario = link::decode("p=raft&t=300000").expect("a good name");
        let mut session = Session::open(scenario).expect("it opens");
        let before = saved::scenario(session.timeline());
        let seek = |time_us, events| HostRequest::Seek { time_us, events };
        let load = |link: Option<&str>| HostRequest::Load {
            link: link.map(str::to_owned),
            scenario: None,
        };
        for (request, expected) in [
            (seek(None, None), "needs timeUs or events"),
            (seek(Some(1e12), None), "more than a virtual day"),
            (seek(Some(f64::INFINITY), None), "more than a virtual day"),
            (seek(Some(f64::NAN), None), "must be numbers"),
            (load(None), "needs link or scenario"),
            (load(Some("javascript:alert(1)")), "neither p="),
            (load(Some("https://example.org/lab/?embed=1")), "the link is empty"),
            (load(Some("https://example.org/lab/#c=gossip")), "concept"),
        ] {
            let reply = execute(&mut session, request.clone());
            let MessageToHost::Error { message, .. } = &reply else { panic!("{reply:?}") };
            assert!(message.contains(expected), "{request:?}: {reply:?}");
            assert_eq!(saved::scenario(session.timeline()), before);
        }
        assert_eq!(execute(&mut session, seek(Some(0.0), None)), MessageToHost::Reply);
        assert_eq!(session.timeline().moment().time, Time::ZERO);
    }

    #[test]
    fn load_takes_a_whole_link_and_any_scenario_file() {
        let address = "https://example.org/lab/?embed=1#p=echo&amp;seed=7";
        let toml = "format = 1\nprotocol = \"echo\"\nversion = 1\nseed = 7";
        for (link, scenario) in [(Some(address), None), (None, Some(toml)), (None, Some(address))] {
            let mut session = Session::open(link::decode("").expect("it is there")).expect("valid");
            let (link, scenario) = (link.map(str::to_owned), scenario.map(str::to_owned));
            let reply = execute(&mut session, HostRequest::Load { link, scenario });
            assert_eq!(reply, MessageToHost::Reply);
            assert_eq!(
                (session.timeline().protocol(), saved::scenario(session.timeline()).seed),
                ("echo", 7)
            );
        }
    }
}
