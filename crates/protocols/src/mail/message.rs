//! The messages.

use faultline_kernel::{NodeId, ProtocolMessage, ShortText};

/// A message between neighbours.
///
/// ```text
/// client      its server            next server            recipient's server
///  │── mail ───►│  writes it to disk                        │
///  │◄ accepted ─│── Mail ─────────────►│  writes it to disk │
///               │◄─────────── Accepted │                    │
///               deletes it             │── Mail ───────────►│  puts it into the mailbox
///                                      │◄───────── Accepted │
///                                      deletes it
/// ```
///
/// In SMTP (RFC 5321) a `Mail` is a dialogue of several lines, which ends with the text of the
/// mail, and `Accepted` is the reply 250 to that.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// Hands a mail over.
    #[message(
        Square, 'M', Request,
        when = (Mail { kind: MailKind::Original, .. }),
        fields(text = _0.text, to = _0.to),
    )]
    #[message(Triangle, 'B', Request, id = "bounce", when = (Mail { kind: MailKind::Bounce, .. }))]
    Mail(Mail),
    /// The server has the mail on disk, and is responsible for it from now on.
    #[message(Square, 'M', Reply, fields(from = id.from, number = id.number))]
    Accepted {
        /// The mail.
        id: MailId,
        /// Whether it is a mail or its return.
        kind: MailKind,
    },
}

/// A mail.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Mail {
    /// Its Message-ID.
    pub id: MailId,
    /// Whether it is a mail or its return.
    pub kind: MailKind,
    /// The server on which the recipient has a mailbox.
    pub to: NodeId,
    /// What it says.
    pub text: ShortText,
}

/// The Message-ID of a mail: the same mail has the same one everywhere.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct MailId {
    /// The server of the sender.
    pub from: NodeId,
    /// The number that it gave the mail.
    pub number: u32,
}

/// Whether a mail is on its way to the recipient or back.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum MailKind {
    /// It is on its way to the recipient.
    Original,
    /// It could not be delivered, and is on its way back: a bounce.
    Bounce,
}
