//! The view service: one node that watches the servers and decides on the next view.
//!
//! A server that is silent for too long, or that has restarted, loses its place. One that is heard
//! from again gets the last place. The first place needs a server that has all the data: every
//! update that was confirmed in a view is on all servers of that view, so each of them will do.
//!
//! A server that has lost its disk no longer counts as one that has the data. A view service that
//! has lost its own learns the view from the pings of the servers.
//!
//! The view service is a single node here. If it is down, the servers go on in the last view, but
//! none of them can be replaced. In practice it is replicated itself, by Raft or Paxos.

use crate::shared::replication::replica_group::{
    Disk, ReplicaGroup, ServerStatus, Timer, View, names,
};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, Time};

/// The memory of a node; `S` is that of a server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node<S> {
    /// The node that decides on the view.
    ViewService(ViewService),
    /// A node that keeps the data.
    Server(S),
}

/// The memory of the view service.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ViewService {
    /// What is on its disk as well, or on the way there.
    pub durable: Disk,
    /// The servers that it takes to be running.
    pub running: BTreeSet<NodeId>,
    /// The servers that have shown since the view began that they do not know it. At first the
    /// message that tells them may still be on its way.
    pub behind: BTreeSet<NodeId>,
    /// What it has heard, while it knows no view.
    pub(crate) recovery: Option<Recovery>,
}

/// What a view service has heard since it started with an empty disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Recovery {
    since: Time,
    /// The last ping of each server: its view, and whether it has the data.
    pings: BTreeMap<NodeId, (u64, ServerStatus)>,
}

/// Starts the view service. It gives every server of the view time to show that it runs.
pub(crate) fn start<P: ReplicaGroup>(disk: &Disk, cx: &mut impl Cx<P>) -> ViewService {
    let mut durable = disk.clone();
    let mut recovery = None;
    if durable.view.number == 0 && cx.now() > Time::ZERO {
        cx.note(|| Note::new(P::NOTES.forgets_view, &[]));
        recovery = Some(Recovery { since: cx.now(), pings: BTreeMap::new() });
    } else if durable.view.number == 0 {
        durable.view = P::group(cx.config()).first_view();
        durable.up_to_date = durable.view.servers().collect();
        cx.save(durable.clone());
    }
    let running: BTreeSet<NodeId> = durable.view.servers().collect();
    for server in &running {
        cx.set_timer(Timer::Silence(*server), P::group(cx.config()).timeout);
    }
    ViewService { durable, running, behind: BTreeSet::new(), recovery }
}

/// A server shows that it runs. `view` is the last view that it knows.
pub(crate) fn on_ping<P: ReplicaGroup>(
    service: &mut ViewService,
    from: NodeId,
    (view, status): (u64, ServerStatus),
    cx: &mut impl Cx<P>,
) {
    cx.set_timer(Timer::Silence(from), P::group(cx.config()).timeout);
    service.running.insert(from);
    if let Some(recovery) = &mut service.recovery {
        recovery.pings.insert(from, (view, status));
        recover(service, cx);
        return;
    }
    let current = service.durable.view.number;
    let is_member = service.durable.view.servers().any(|server| server == from);
    if view == 0 && is_member {
        on_empty_server(service, from, cx);
        return;
    }
    let has_restarted = is_member && view == current && status == ServerStatus::Restarted;
    if has_restarted {
        service.set_back(from);
    } else if is_member
        && view == current
        && status == ServerStatus::UpToDate
        && service.durable.up_to_date.insert(from)
    {
        cx.save(service.durable.clone());
    }
    if (has_restarted || service.needs_view()) && service.next_view().is_some() {
        if has_restarted {
            cx.note(|| Note::new(P::NOTES.has_restarted, &[from.into()]));
        } else if !is_member {
            cx.note(|| Note::new(P::NOTES.lets_join, &[from.into()]));
        }
        begin_view(service, cx);
    } else if view < current && (status == ServerStatus::Restarted || !service.behind.insert(from))
    {
        cx.send(from, P::new_view(service.durable.view.clone()));
    }
}

/// A server of the view has lost its disk. It gets the data in a new view, from a server that has
/// all of it. If it was the last such server, what the others still have is the best there is.
fn on_empty_server<P: ReplicaGroup>(
    service: &mut ViewService,
    server: NodeId,
    cx: &mut impl Cx<P>,
) {
    let had_data = service.durable.up_to_date.remove(&server);
    if had_data {
        cx.note(|| Note::new(P::NOTES.is_empty, &[server.into()]));
    }
    if service.durable.up_to_date.is_empty() {
        let others = service.running.iter().copied().filter(|other| *other != server);
        let joining: Vec<NodeId> = others.chain([server]).collect();
        cx.note(|| Note::new(P::NOTES.loses_data, &[joining[0].into()]));
        let number = service.durable.view.number + 1;
        announce(service, View { number, ready: Vec::new(), joining }, cx);
    } else if service.next_view().is_some() {
        begin_view(service, cx);
    } else if had_data {
        cx.save(service.durable.clone());
        begin_view(service, cx);
    }
}

/// Begins a view after the highest one that a server knows, once all of them have pinged. It
/// listens for one timeout at least, because its own last view may still be on the way to them.
fn recover<P: ReplicaGroup>(service: &mut ViewService, cx: &mut impl Cx<P>) {
    let Some(Recovery { since, pings }) = &service.recovery else { return };
    let config = P::group(cx.config());
    if pings.len() < config.servers as usize || cx.now().since(*since) < config.timeout {
        return;
    }
    let rank = |(_, (view, status)): &(&NodeId, &(u64, ServerStatus))| {
        (*status != ServerStatus::Behind, *view, *status == ServerStatus::UpToDate)
    };
    let Some((&first, &(view, _))) = pings.iter().rev().max_by_key(rank) else { return };
    let last = pings.values().map(|(view, _)| *view).max().unwrap_or(0);
    cx.note(|| Note::new(P::NOTES.learns_view, &[last.into(), first.into()]));
    let mut ready = Vec::from([first]);
    let mut joining: Vec<NodeId> =
        service.running.iter().copied().filter(|it| *it != first).collect();
    if view == 0 {
        // Not even this one has anything.
        joining.insert(0, first);
        ready.clear();
    }
    service.recovery = None;
    if service.running.insert(first) {
        cx.set_timer(Timer::Silence(first), P::group(cx.config()).timeout);
    }
    announce(service, View { number: last.max(1) + 1, ready, joining }, cx);
}

/// A server has been silent for too long.
pub(crate) fn on_silence<P: ReplicaGroup>(
    service: &mut ViewService,
    server: NodeId,
    cx: &mut impl Cx<P>,
) {
    let waited = P::group(cx.config()).timeout;
    service.running.remove(&server);
    cx.note_timeout(Note::new(P::NOTES.is_silent, &[server.into(), waited.into()]));
    if service.recovery.is_none() && service.needs_view() {
        begin_view(service, cx);
    }
}

/// Begins a view of the servers that run, if one of them has all the data.
fn begin_view<P: ReplicaGroup>(service: &mut ViewService, cx: &mut impl Cx<P>) {
    let Some(view) = service.next_view() else {
        let number = service.durable.view.number;
        cx.note(|| Note::new(P::NOTES.lacks_data, &[number.into()]));
        return;
    };
    announce(service, view, cx);
}

fn announce<P: ReplicaGroup>(service: &mut ViewService, view: View, cx: &mut impl Cx<P>) {
    cx.note(|| {
        let servers: Vec<NodeId> = view.servers().collect();
        let (others, all) = (names(&servers[1..]).into(), names(&servers).into());
        let args = [view.number.into(), view.first().into(), others, all];
        Note::new(P::NOTES.begins_view, &args)
    });
    service.durable.up_to_date = view.ready.iter().copied().chain(view.first()).collect();
    service.durable.view = view.clone();
    service.behind.clear();
    cx.save(service.durable.clone());
    for server in view.servers() {
        cx.send(server, P::new_view(view.clone()));
    }
}

impl<S> Node<S> {
    /// The memory of a server; `None` if the node is the view service.
    #[must_use]
    pub fn server(&self) -> Option<&S> {
        match self {
            Self::Server(server) => Some(server),
            Self::ViewService(_) => None,
        }
    }
}

impl ViewService {
    /// Whether others run than those of the view.
    fn needs_view(&self) -> bool {
        self.durable.view.servers().collect::<BTreeSet<_>>() != self.running
    }

    /// The next view: first the servers that have all the data, in their old order. `None` if there
    /// is no such server.
    fn next_view(&self) -> Option<View> {
        let Disk { view, up_to_date, .. } = &self.durable;
        let ready: Vec<NodeId> = view
            .servers()
            .filter(|server| self.running.contains(server) && up_to_date.contains(server))
            .collect();
        let old = view.servers().filter(|server| self.running.contains(server));
        let new = self.running.iter().copied();
        let mut joining: Vec<NodeId> = Vec::new();
        for server in old.chain(new) {
            if !ready.contains(&server) && !joining.contains(&server) {
                joining.push(server);
            }
        }
        (!ready.is_empty()).then(|| View { number: view.number + 1, ready, joining })
    }

    /// A server has restarted. If another one has all the data, this one gets it from there, and
    /// the last place.
    fn set_back(&mut self, server: NodeId) {
        let mut others = self.durable.up_to_date.iter().filter(|other| **other != server);
        if others.any(|other| self.running.contains(other)) {
            self.durable.up_to_date.remove(&server);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(servers: &[u32]) -> BTreeSet<NodeId> {
        servers.iter().copied().map(NodeId).collect()
    }

    fn list(servers: &[u32]) -> Vec<NodeId> {
        servers.iter().copied().map(NodeId).collect()
    }

    /// A service in a view of these servers.
    fn service(ready: &[u32], joining: &[u32], running: &[u32]) -> ViewService {
        let view = View { number: 4, ready: list(ready), joining: list(joining) };
        let durable = Disk { view, up_to_date: set(ready), ..Disk::default() };
        ViewService { durable, running: set(running), behind: BTreeSet::new(), recovery: None }
    }

    fn next(service: &ViewService) -> Option<(Vec<NodeId>, Vec<NodeId>)> {
        service.next_view().map(|view| (view.ready, view.joining))
    }

    #[test]
    fn the_next_server_that_has_the_data_takes_the_first_place() {
        assert_eq!(next(&service(&[2, 0, 1], &[], &[0, 1])), Some((list(&[0, 1]), list(&[]))));
        assert_eq!(next(&service(&[2, 0], &[1], &[0, 1, 2])), Some((list(&[2, 0]), list(&[1]))));
        assert_eq!(next(&service(&[2], &[1], &[0, 1])), None, "the others lack updates");
    }

    #[test]
    fn a_server_that_has_the_data_by_now_is_no_longer_behind() {
        let mut service = service(&[2], &[1, 0], &[0, 1]);
        service.durable.up_to_date.insert(NodeId(0));
        assert_eq!(next(&service), Some((list(&[0]), list(&[1]))));
    }

    #[test]
    fn a_server_that_has_restarted_goes_to_the_end_unless_it_alone_has_the_data() {
        let mut one = service(&[0, 1], &[], &[0, 1]);
        one.set_back(NodeId(0));
        assert_eq!(next(&one), Some((list(&[1]), list(&[0]))));
        let mut last = service(&[0, 1], &[], &[0]);
        last.set_back(NodeId(0));
        assert_eq!(next(&last), Some((list(&[0]), list(&[]))));
    }
}
