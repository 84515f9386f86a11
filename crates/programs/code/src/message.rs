//! Messages, timers, and what a program writes for the reader.

use crate::Code;
use crate::limits::{DELAY_MIN, TEXT_CHARS_MAX};
use crate::protocol_info::{message, timer};
use crate::shown::{brief, shortened};
use faultline_foreign::Message as Parsed;
use faultline_kernel::{
    Cx, Detail, Digest, GivenFate, MessageView, NodeId, ProtocolMessage, ProtocolRequest,
    RequestView, Span, TimerName,
};
use serde::{Deserialize, Serialize};
use std::cell::OnceCell;
use std::cmp::Ordering;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// How long a message between a client and a server takes: just long enough to be seen.
const CLIENT_LATENCY: Span = Span::millis(4);

/// A line that is a message, as its sender wrote it, and what the simulator needs of it.
pub(crate) struct Envelope {
    pub(crate) text: Box<str>,
    pub(crate) msg_id: Option<u64>,
    pub(crate) in_reply_to: Option<u64>,
    pub(crate) is_error: bool,
    pub(crate) is_of_program: bool,
    /// Whether its body has more than a type and the numbers of messages.
    pub(crate) has_content: bool,
    /// The digest of its body without the numbers of messages.
    pub(crate) fingerprint: u64,
    line: Option<u32>,
    brief: OnceCell<String>,
}

/// A message on its way.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Message {
    pub(crate) envelope: Rc<Envelope>,
    kind: u8,
    /// How long it takes, if it does not cross the network.
    latency: Option<Span>,
}

/// An entry of a program's log, the reason of its failure, or a finding.
#[derive(PartialEq, Eq, Hash, Debug)]
pub struct Remark {
    pub(crate) text: String,
    pub(crate) line: Option<u32>,
}

/// The name of a timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// One that a program has set, by its number.
    Program(u32),
    /// A client has waited long enough for the request with this number.
    Timeout(u32),
    /// Its next request is due; at a server, the next one that has waited for the set-up.
    Next,
    /// The time limit, the final reads, or the end.
    Phase,
}

/// The user makes no requests.
#[derive(Clone, Serialize, Deserialize)]
pub struct NoRequest {}

/// Sends a message. What passes between a client and a server arrives once, and in a fixed time.
pub(crate) fn send(to: NodeId, envelope: Rc<Envelope>, is_repeat: bool, cx: &mut impl Cx<Code>) {
    let (config, me) = (&cx.config().config, cx.me());
    let kind = match () {
        () if config.is_client(me) => message::REQUEST,
        () if envelope.is_error => message::ERROR,
        () if config.is_client(to) => message::ANSWER,
        () if is_repeat => message::REPEAT,
        () if envelope.in_reply_to.is_some() => message::REPLY,
        () => message::MESSAGE,
    };
    let of_client = (config.is_client(me) || config.is_client(to)).then_some(CLIENT_LATENCY);
    // If it took no time, a node that answers itself would never let the step end.
    let latency = of_client.or((to == me).then_some(DELAY_MIN));
    cx.send(to, Message { envelope, kind, latency });
}

impl Envelope {
    /// A message of a client or a service.
    pub(crate) fn of(message: &Parsed) -> Rc<Self> {
        Rc::new(Self { is_of_program: false, ..Self::new(message.to_line(), message, None) })
    }

    /// A message of a program. `message` is what `text` says.
    pub(crate) fn new(text: String, message: &Parsed, line: Option<u32>) -> Self {
        let (mut digest, mut has_content) = (Digest::default(), false);
        for (key, value) in message.body.as_object().into_iter().flatten() {
            if !matches!(key.as_str(), "msg_id" | "in_reply_to") {
                has_content |= key != "type";
                digest.bytes(key.as_bytes());
                digest.bytes(value.to_string().as_bytes());
            }
        }
        Self {
            text: text.into(),
            is_of_program: true,
            msg_id: message.body["msg_id"].as_u64(),
            in_reply_to: message.in_reply_to(),
            is_error: message.kind() == "error",
            has_content,
            fingerprint: digest.value(),
            line,
            brief: OnceCell::new(),
        }
    }

    /// It is kept as text, which takes a small part of the memory.
    pub(crate) fn parsed(&self) -> Parsed {
        Parsed::parse(&self.text).unwrap_or_else(|_| {
            // Only a service's reply can be too long to be read again.
            let body = faultline_foreign::error_body(0, "the message is too long");
            Parsed { src: String::new(), dest: String::new(), body }
        })
    }
}

impl Detail for Envelope {
    fn brief(&self) -> String {
        self.brief.get_or_init(|| brief(&self.parsed().body)).clone()
    }

    fn full(&self) -> String {
        self.parsed().body.to_string()
    }

    fn line(&self) -> Option<u32> {
        self.line
    }
}

impl PartialEq for Envelope {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other) || self.text == other.text
    }
}

impl Eq for Envelope {}

impl PartialOrd for Envelope {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Envelope {
    fn cmp(&self, other: &Self) -> Ordering {
        self.text.cmp(&other.text)
    }
}

/// Without its text, which snapshots share: see [`faultline_kernel::content_bytes`].
impl Hash for Envelope {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.fingerprint.hash(state);
    }
}

impl Remark {
    pub(crate) fn new(text: &str, line: Option<u32>) -> Rc<Self> {
        Rc::new(Self { text: shortened(text, TEXT_CHARS_MAX), line })
    }

    pub(crate) fn digest(&self) -> u64 {
        let mut digest = Digest::default();
        digest.bytes(self.text.as_bytes());
        digest.value()
    }
}

impl Detail for Remark {
    fn brief(&self) -> String {
        faultline_foreign::excerpt(&self.text)
    }

    fn full(&self) -> String {
        self.text.clone()
    }

    fn line(&self) -> Option<u32> {
        self.line
    }
}

impl ProtocolMessage for Message {
    fn kind(&self) -> u8 {
        self.kind
    }

    fn view(&self) -> MessageView {
        self.envelope.line.map(|line| ("line", line.into())).into_iter().collect()
    }

    fn detail(&self) -> Option<Rc<dyn Detail>> {
        Some(self.envelope.clone())
    }

    fn given_fate(&self) -> Option<GivenFate> {
        self.latency.map(|latency| GivenFate { latency, is_lost: false })
    }
}

impl Timer {
    /// The number of a timer is below this. The kind is in the bits above.
    pub(crate) const NUMBERS: u32 = 1 << 30;
}

impl TimerName for Timer {
    fn kind(self) -> u8 {
        match self {
            Self::Program(_) => timer::PROGRAM,
            Self::Timeout(_) => timer::TIMEOUT,
            Self::Next => timer::NEXT,
            Self::Phase => timer::PHASE,
        }
    }

    fn key(self) -> u32 {
        let number = if let Self::Program(it) | Self::Timeout(it) = self { it } else { 0 };
        u32::from(self.kind()) * Self::NUMBERS + number
    }

    fn from_key(key: u32) -> Self {
        match (key / Self::NUMBERS) as u8 {
            timer::PROGRAM => Self::Program(key),
            timer::TIMEOUT => Self::Timeout(key % Self::NUMBERS),
            timer::NEXT => Self::Next,
            _ => Self::Phase,
        }
    }
}

impl ProtocolRequest for NoRequest {
    fn sample(_count: u32) -> Self {
        Self {}
    }

    fn examples() -> Vec<Self> {
        Vec::new()
    }

    fn view(&self) -> RequestView {
        RequestView::new(0, &[])
    }
}
