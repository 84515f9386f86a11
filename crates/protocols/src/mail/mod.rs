//! Electronic mail: servers store messages, and pass them on when the next server can take them.
//!
//! A client hands a mail to its own server. From there it goes from server to server, until it is
//! at that of the recipient. A server that has accepted a mail is responsible for it: it keeps it
//! on disk until the next one has accepted it, tries again and again, and if that takes too long,
//! it returns the mail to its sender (RFC 5321 §4.5.4.1, §6.1). So sender and recipient need never
//! be online at the same time.
//!
//! If the reply of the next server is lost, the mail is sent once more, and is there twice. The
//! server of the recipient recognises it by its Message-ID (RFC 5322 §3.6.4). Not all servers do
//! that.
//!
//! In practice a server tries again after 30 minutes or more, and gives up after 4 or 5 days. Here
//! all of it is faster. The servers stand in a row, and each knows only its neighbours.
//!
//! Left out: other routes and backup servers, refusals, and pauses that grow between attempts.
//! Mails may overtake one another, as real ones do. A real Message-ID contains the time or a random
//! number; here it is a count, which skips ahead at a server that restarts without one.
//!
//! Read [`Message`] first, then `queue.rs` and `mailbox.rs`.

mod protocol_info;
mod config;
mod mail_set;
mod mailbox;
mod message;
mod node_state;
mod presentation;
mod properties;
mod queue;
#[cfg(test)]
mod tests;

pub use config::{Config, Sabotage};
pub use mail_set::MailSet;
pub use message::{Mail, MailId, MailKind, Message};
pub use node_state::{ClientAnswer, Disk, Node, QueuedMail, Request, Timer};
pub use properties::CheckerState;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Choice, Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct StoreAndForward;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = StoreAndForward;

impl faultline_kernel::Protocol for StoreAndForward {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    /// A change: see [`Disk`].
    type Write = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        queue::start(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Mail(mail) => queue::on_mail(node, from, mail, cx),
            Message::Accepted { id, kind } => queue::on_accepted(node, id, kind, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Retry => queue::on_retry(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        queue::on_request(node, id, request, cx);
    }

    fn write(disk: &mut Disk, write: Disk) {
        disk.apply(write);
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(_: &Config, node: Option<&Node>, disk: &Disk, _: &NodeSpec) -> NodeView {
        show::node_view(node, disk)
    }
}
