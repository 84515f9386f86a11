//! What a client asked, and what it was told.

use crate::message::{error_code, kind_of};
use serde_json::Value;

/// A request of a client with its reply. A history lists them in the order of `asked_us`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Operation {
    /// The client.
    pub client: String,
    /// The node that it asks.
    pub node: String,
    /// The body of the request.
    pub request: Value,
    /// When it asks.
    pub asked_us: u64,
    /// When it gets the reply or gives up; `None` while it waits.
    pub ended_us: Option<u64>,
    /// The body of the reply, if that came in time.
    pub reply: Option<Value>,
    /// Whether it is one of the reads after the faults have ended and the nodes have had time.
    pub is_final: bool,
}

/// What a client knows of its operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// It took effect.
    Ok,
    /// It did not, and never will.
    Failed,
    /// It may take effect at any time, or never.
    Unknown,
}

impl Operation {
    /// The `type` of its request.
    #[must_use]
    pub fn kind(&self) -> &str {
        kind_of(&self.request)
    }

    /// The code of its reply, if that is an error. An error without a number has the code 0, a
    /// timeout, because Maelstrom's Go library leaves that code out.
    #[must_use]
    pub fn error_code(&self) -> Option<u64> {
        let error = self.reply.as_ref().filter(|reply| kind_of(reply) == "error")?;
        Some(error["code"].as_u64().unwrap_or(0))
    }

    /// How it ended. A read has no effect, so one without a result has failed.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        let is_definite = self.error_code().is_some_and(error_code::is_definite);
        match self.result() {
            Some(_) => Outcome::Ok,
            None if is_definite || self.kind() == "read" => Outcome::Failed,
            None => Outcome::Unknown,
        }
    }

    /// Its reply, if that says that it is done.
    #[must_use]
    pub fn result(&self) -> Option<&Value> {
        self.reply.as_ref().filter(|reply| kind_of(reply).strip_suffix("_ok") == Some(self.kind()))
    }

    /// Whether the node has done what was asked. That a read or a cas finds no key, or a cas
    /// another value, is a result too.
    #[must_use]
    pub fn is_served(&self) -> bool {
        let is_result = matches!(
            (self.kind(), self.error_code()),
            ("read" | "cas", Some(error_code::KEY_DOES_NOT_EXIST))
                | ("cas", Some(error_code::PRECONDITION_FAILED))
        );
        self.result().is_some() || (is_result && self.request.get("key").is_some())
    }

    /// The last moment that is known of it.
    #[must_use]
    pub fn last_us(&self) -> u64 {
        self.ended_us.unwrap_or(self.asked_us)
    }
}
