//! The types for what a protocol does not have.

use crate::{ProtocolAnswer, ProtocolRequest, RequestKind, RequestView, TimerName};
use serde::{Deserialize, Serialize};

/// The timer of a protocol without timers: `type Timer = NoTimer;`. It needs no
/// [`crate::Protocol::on_timer`] then.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoTimer {}

/// The request of a protocol without clients: `type Request = NoRequest;`. With [`NoAnswer`] it
/// needs no [`crate::Protocol::on_request`].
///
/// Users and random runs can still let a client call, which gets no answer. The sentence for that
/// is `request-none` in the protocol's texts.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NoRequest {}

/// The answer of a protocol that gives none: `type Answer = NoAnswer;`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoAnswer {}

impl TimerName for NoTimer {
    fn kind(self) -> u8 {
        match self {}
    }

    fn from_key(_key: u32) -> Self {
        unreachable!("a key comes from a timer that was set, and none can be")
    }
}

impl ProtocolRequest for NoRequest {
    const KINDS: &'static [RequestKind] = &[RequestKind { id: "none", args: &[] }];

    fn sample(_count: u32) -> Self {
        Self {}
    }

    fn view(&self) -> RequestView {
        RequestView::new(0, &[])
    }
}

impl ProtocolAnswer for NoAnswer {
    fn kind(&self) -> u8 {
        match *self {}
    }
}
