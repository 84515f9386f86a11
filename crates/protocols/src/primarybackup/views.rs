//! How a server gets its part: the view service, or another server, tells it of a view (Oki and
//! Liskov 1988).

use super::node_state::{Primary, Server};
use super::protocol_info::note;
use super::{Disk, PrimaryBackup, ServerStatus, View, primary};
use crate::shared::replication::replica_group;
use faultline_kernel::{Cx, Note};

/// Starts a server.
pub(super) fn start(disk: &Disk, cx: &mut impl Cx<PrimaryBackup>) -> Server {
    let replica = replica_group::start(disk, cx);
    let view = &replica.durable.view;
    let leads = replica.status == ServerStatus::UpToDate && view.first() == Some(cx.me());
    // In the first view nobody has any data, so there is nothing to copy.
    let backups = view.servers().skip(1).map(|backup| (backup, Some(0)));
    let primary = leads.then(|| Primary { confirmed: backups.collect(), sent_before: None });
    Server { replica, primary }
}

/// The server hears of a view. If it is newer than its own, it follows it.
pub(super) fn on_view(server: &mut Server, view: View, cx: &mut impl Cx<PrimaryBackup>) {
    if !replica_group::adopt_view(&mut server.replica, view, cx) {
        return;
    }
    let (me, view) = (cx.me(), server.replica.durable.view.clone());
    let number = view.number.into();
    if view.first() == Some(me) {
        server.replica.status = ServerStatus::UpToDate;
        primary::begin(server, cx);
        return;
    }
    server.primary = None;
    match view.servers().any(|other| other == me) {
        true => cx.note(|| Note::new(note::FOLLOWS, &[number, view.first().into()])),
        false => cx.note(|| Note::new(note::IS_LEFT_OUT, &[number])),
    }
    primary::refer_reads(server, cx);
}

/// The server shows that it runs. A primary sends again what is not confirmed.
pub(super) fn on_ping_due(server: &mut Server, cx: &mut impl Cx<PrimaryBackup>) {
    replica_group::ping(&server.replica, cx);
    primary::send_again(server, cx);
}
