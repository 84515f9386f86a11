//! What a server keeps in memory and on disk, its timer, and what clients may ask.

use super::MailSet;
use super::message::{Mail, MailId, MailKind};
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolAnswer, ProtocolRequest, ShortText, Time, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Node {
    /// The same as on disk, but of the mailbox only the newest mail.
    pub durable: Disk,
    /// How many mails are in the mailbox.
    pub mailbox_len: u64,
    /// The Message-IDs in the mailbox.
    pub delivered: MailSet,
    /// Whether it has restarted, and may have lost its disk.
    pub has_restarted: bool,
}

/// Disk: survives a crash. A change has the same form: the new queue and the new number, and what
/// is added to the other two lists.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(from = "EmptyDisk", into = "EmptyDisk")]
pub struct Disk {
    /// The mails for other servers, the oldest first.
    pub queue: Vec<QueuedMail>,
    /// The mails for people with a mailbox here.
    pub mailbox: Vec<Mail>,
    /// Returns that could not be delivered either. The administrator has to look after them.
    pub undeliverable: Vec<Mail>,
    /// The number of the last mail that a client has handed to this server.
    pub sent: u32,
}

/// A mail that waits for the next server.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct QueuedMail {
    /// The mail.
    pub mail: Mail,
    /// When it came, by the server's own clock.
    pub since: Time,
}

/// In a scenario all disks are empty at first.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct EmptyDisk {}

impl From<EmptyDisk> for Disk {
    fn from(_: EmptyDisk) -> Self {
        Self::default()
    }
}

impl From<Disk> for EmptyDisk {
    fn from(_: Disk) -> Self {
        Self {}
    }
}

impl Disk {
    /// A change that adds nothing to the mailbox or to the undeliverable mails.
    pub(super) fn change(&self) -> Self {
        Self { queue: self.queue.clone(), sent: self.sent, ..Self::default() }
    }

    pub(super) fn apply(&mut self, change: Self) {
        (self.queue, self.sent) = (change.queue, change.sent);
        self.mailbox.extend(change.mailbox);
        self.undeliverable.extend(change.undeliverable);
    }

    /// Whether a mail waits for the next server.
    pub(super) fn is_queued(&self, id: MailId, kind: MailKind) -> bool {
        self.queue.iter().any(|queued| (queued.mail.id, queued.mail.kind) == (id, kind))
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The mails in the queue are sent again.
    #[timer(shown)]
    Retry,
}

/// What a client asks for: `{ to = "n3", text = "Lunch?" }`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(try_from = "RawRequest", into = "RawRequest")]
#[request(id = "send", fields(to, mail = text), sample)]
pub struct Request {
    /// The server on which the recipient has a mailbox.
    pub to: NodeId,
    /// What the mail says.
    pub text: ShortText,
}

/// Clients of which a scenario says nothing write to the first two servers, in turn.
fn sample(count: u32) -> Request {
    Request { to: NodeId(count % 2), text: ShortText::format(format_args!("mail {count}")) }
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct RawRequest {
    to: NodeId,
    text: alloc::string::String,
}

impl TryFrom<RawRequest> for Request {
    type Error = &'static str;

    fn try_from(raw: RawRequest) -> Result<Self, Self::Error> {
        match raw.text.len() <= ShortText::MAX {
            true => Ok(Self { to: raw.to, text: ShortText::new(&raw.text) }),
            false => Err("text: at most 15 bytes"),
        }
    }
}

impl From<Request> for RawRequest {
    fn from(request: Request) -> Self {
        Self { to: request.to, text: request.text.as_str().into() }
    }
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The mail is accepted.
    #[answer(done)]
    Accepted,
    /// There is no such server.
    Unknown,
    /// Too many mails wait here.
    Full,
}
