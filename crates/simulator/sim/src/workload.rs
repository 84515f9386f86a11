//! A load: clients that make requests at a steady pace, or at random times.

use crate::client_state::CLIENTS_MAX;
use faultline_kernel::{NodeId, Span, Time};
use serde::{Deserialize, Serialize};

/// A load of requests, dealt out to its clients in turn.
///
/// The load is open: a request is made when its time has come, whether or not earlier ones were
/// answered. A cluster that stands still is asked as often as one that works, so what it costs its
/// clients can be compared (Schroeder, Wierman and Harchol-Balter, "Open versus closed: a
/// cautionary tale", NSDI 2006). A client may therefore wait for several answers at once.
///
/// A client asks a random node each time, until a node sends it to another, or leaves it without an
/// answer for as long as its time-out: from then on it stays with the node that serves it. If the
/// load names a node, all clients begin with that one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Workload {
    /// How long from one request to the next.
    #[serde(rename = "every_us")]
    pub every: Span,
    /// Whether the requests do not depend on one another, as those of many people do (a Poisson
    /// process). Then `every` is the average.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub random: bool,
    /// The node that clients ask first; any node if none is named.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeId>,
    /// When the first one is made.
    #[serde(rename = "from_us", default)]
    pub from: Time,
    /// How many are made.
    #[serde(default = "no_limit")]
    pub count: u32,
    /// How many of a million requests read, if clients read and write data that they share; the
    /// others write. Without it the protocol's samples are asked for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reads_ppm: Option<u32>,
    /// How many clients take turns.
    #[serde(default = "one_client", skip_serializing_if = "is_one_client")]
    pub clients: u16,
    /// How long a client waits for an answer before it gives a request up.
    #[serde(
        rename = "timeout_us",
        default = "default_timeout",
        skip_serializing_if = "is_default_timeout"
    )]
    pub timeout: Span,
}

/// How long clients of a load wait for an answer: longer than a cluster with the usual time-outs
/// takes to elect another leader.
const DEFAULT_TIMEOUT: Span = Span::millis(500);

impl Workload {
    /// How many clients may take turns.
    pub const CLIENTS_MAX: u16 = CLIENTS_MAX;

    /// One client that asks `count` times, with the usual time-out.
    #[must_use]
    pub const fn new(every: Span, from: Time, count: u32) -> Self {
        Self {
            every,
            random: false,
            node: None,
            from,
            count,
            reads_ppm: None,
            clients: 1,
            timeout: DEFAULT_TIMEOUT,
        }
    }
}

fn no_limit() -> u32 {
    u32::MAX
}

fn one_client() -> u16 {
    1
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
fn is_one_client(clients: &u16) -> bool {
    *clients == 1
}

fn default_timeout() -> Span {
    DEFAULT_TIMEOUT
}

fn is_default_timeout(timeout: &Span) -> bool {
    *timeout == DEFAULT_TIMEOUT
}
