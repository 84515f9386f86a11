//! A service as a member of a run: it answers at once, until its replies fill their memory.

use crate::Code;
use crate::limits::SERVICE_REPLY_BYTES_MAX;
use crate::message::{Envelope, send};
use crate::transcript::PARSED_TIMES;
use faultline_foreign::{Service, ServiceKind, error_body, error_code};
use faultline_kernel::{Cx, NodeId};
use std::rc::Rc;

/// The memory of a service. It never crashes.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct RunningService {
    /// Snapshots share it until it changes.
    pub(crate) data: Rc<Service>,
    /// How many replies it has sent.
    pub(crate) replies: u64,
    /// The memory that they take.
    bytes: usize,
}

impl RunningService {
    pub(crate) fn new(kind: ServiceKind) -> Self {
        Self { data: Rc::new(Service::new(kind)), replies: 0, bytes: 0 }
    }

    pub(crate) fn on_message(&mut self, from: NodeId, it: &Envelope, cx: &mut impl Cx<Code>) {
        let request = it.parsed();
        let reply = if self.bytes > SERVICE_REPLY_BYTES_MAX {
            let megabytes = SERVICE_REPLY_BYTES_MAX >> 20;
            let text = format!("the replies of this service fill its {megabytes} MB");
            request.reply(error_body(error_code::UNAVAILABLE, &text))
        } else {
            Rc::make_mut(&mut self.data).handle(&request, &mut |n| cx.choose(n))
        };
        // A program may pass on a message under the name of its first sender. Under that of a
        // service, the services would answer each other for ever.
        let config = &cx.config().config;
        let named = config.member(&reply.dest).filter(|it| config.service(*it).is_none());
        let (to, reply) = (named.unwrap_or(from), Envelope::of(&reply));
        let times = if config.is_client(to) { PARSED_TIMES } else { 1 };
        self.bytes = self.bytes.saturating_add(reply.text.len() * times);
        self.replies += 1;
        send(to, reply, false, cx);
    }
}
