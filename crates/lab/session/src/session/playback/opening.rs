//! The opening of a playground is its first burst of messages, such as an election. A request that
//! the reader makes meanwhile may have to wait for it, so it then plays faster.

use crate::run::scenario_run::mean_latency;
use crate::session::command::Command;
use crate::session::timeline::Timeline;
use faultline_kernel::{ExchangeRole, Time};
use faultline_scenario::Input;
use faultline_sim::FlightView;

/// How much faster the messages are for which a request waits.
const SPEEDUP: f64 = 5.0;

/// How far the opening has been played.
#[derive(Debug, Default)]
pub(super) struct Opening {
    /// When a message of it was last seen in flight.
    busy_at: Option<Time>,
    is_over: bool,
    /// The event of the request that waits.
    request: Option<u32>,
}

impl Opening {
    /// A fault ends the opening, because the reader wants to see what it does to the messages.
    pub(super) fn begin_command(&mut self, command: &Command, timeline: &Timeline) {
        match command {
            Command::Play | Command::Pause | Command::Tempo(_) => {}
            Command::Intervene(Input::Request { .. }) => {
                self.request = Some(timeline.moment().events);
            }
            Command::Intervene(_) | Command::InterveneAll(_) => self.is_over = true,
            _ => self.request = None,
        }
    }

    /// How much faster than usual this frame plays. A request has waited until a node sends
    /// something other than a reply.
    pub(super) fn speedup(&mut self, timeline: &Timeline, followed: &[FlightView]) -> f64 {
        let now = timeline.now();
        if followed.is_empty() {
            // A node may pause to write to its disk.
            let latency = mean_latency(timeline.branch_run().play.network());
            self.is_over |= self.busy_at.is_some_and(|time| now > time + latency);
            return 1.0;
        }
        self.busy_at = Some(now);
        let Some(request) = self.request.filter(|_| !self.is_over) else { return 1.0 };
        let is_new = |message: &FlightView| {
            let kind = &timeline.about().messages[usize::from(message.kind)];
            message.sent_by >= request && kind.exchange_role == ExchangeRole::Request
        };
        if followed.iter().any(is_new) {
            self.request = None;
            return 1.0;
        }
        SPEEDUP
    }
}
