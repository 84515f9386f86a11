//! The mailbox of the recipient.

use super::StoreAndForward;
use super::message::{Mail, MailKind};
use super::node_state::{Disk, Node};
use super::protocol_info::note;
use faultline_kernel::{Cx, Note};

/// Puts a mail into the mailbox, unless it is there already. The server in front sends a mail again
/// if it has had no reply, and the reply may have been lost.
pub(super) fn deliver(node: &mut Node, mail: Mail, cx: &mut impl Cx<StoreAndForward>) {
    let is_known = !node.delivered.insert(mail.id, mail.kind);
    let ignores_ids = cx.config().sabotage.ignore_ids;
    let kind = match (is_known, mail.kind) {
        (true, _) if !ignores_ids => note::KNOWS_MAIL,
        (true, _) => note::DELIVERS_TWICE,
        (false, MailKind::Original) => note::DELIVERS,
        (false, MailKind::Bounce) => note::DELIVERS_RETURN,
    };
    cx.note(|| Note::new(kind, &[mail.text.into()]));
    if !is_known || ignores_ids {
        node.durable.mailbox = [mail].into();
        node.mailbox_len += 1;
        cx.save(Disk { mailbox: [mail].into(), ..node.durable.change() });
    }
}
