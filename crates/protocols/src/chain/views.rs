//! How a server gets its place in the chain (van Renesse and Schneider 2004, failures of the head,
//! of the tail and of other servers).

use super::node_state::Server;
use super::protocol_info::note;
use super::{Chain, Disk, ServerStatus, View, reads, updates};
use crate::shared::replication::replica_group;
use faultline_kernel::{Cx, Note};

/// Starts a server.
pub(super) fn start(disk: &Disk, cx: &mut impl Cx<Chain>) -> Server {
    let replica = replica_group::start(disk, cx);
    let acknowledged = replica.durable.log.len();
    Server { id: cx.me(), replica, acknowledged, next_has_data: true, sent_before: None }
}

/// The server hears of a view. If it is newer than its own, it takes its place there.
pub(super) fn on_view(server: &mut Server, view: View, cx: &mut impl Cx<Chain>) {
    if !replica_group::adopt_view(&mut server.replica, view, cx) {
        return;
    }
    let view = &server.replica.durable.view;
    let number = view.number.into();
    let is_ready = view.ready.contains(&server.id) || view.first() == Some(server.id);
    let [before, after] = server.neighbours();
    let is_in_chain = server.is_in_chain();
    cx.note(|| match (before, after) {
        _ if !is_in_chain => Note::new(note::IS_LEFT_OUT, &[number]),
        _ if !is_ready => Note::new(note::JOINS, &[number, before.into()]),
        (None, None) => Note::new(note::IS_ALONE, &[number]),
        (None, Some(_)) => Note::new(note::IS_HEAD, &[number, after.into()]),
        (Some(_), None) => Note::new(note::IS_TAIL, &[number, before.into()]),
        (Some(_), Some(_)) => Note::new(note::IS_MIDDLE, &[number, before.into(), after.into()]),
    });
    (server.next_has_data, server.sent_before) = (false, None);
    if is_ready {
        server.replica.status = ServerStatus::UpToDate;
        updates::connect(server, cx);
    }
    reads::begin_again(server, cx);
}

/// The server shows that it runs, and sends again what is not confirmed.
pub(super) fn on_ping_due(server: &mut Server, cx: &mut impl Cx<Chain>) {
    replica_group::ping(&server.replica, cx);
    let before = server.sent_before.replace(server.replica.sent());
    if let Some(before) = before.filter(|_| server.is_ready()) {
        updates::send_again(server, before.update, cx);
        reads::ask_again(server, before.read, cx);
    }
}
