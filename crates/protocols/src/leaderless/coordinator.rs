//! The node that a client asks sends the request to all replicas, and waits for a quorum (Gifford
//! 1979; Attiya, Bar-Noy and Dolev 1995; DeCandia and others 2007 §4.5).

use super::node_state::{
    ClientAnswer, CoordinatedRequest, Disk, FinishedRequest, Node, Request, RequestPhase, Timer,
};
use super::protocol_info::note;
use super::versions::{Stamp, Version, Versions};
use super::{Config, Leaderless, Message, StorePurpose, hinted_handoff};
use crate::shared::kv::kv_requests::name;
use crate::shared::kv::kv_store::Key;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, RequestId, Span};

/// How many clients may wait for a node.
const OPERATIONS_MAX: usize = 1_000;

impl CoordinatedRequest {
    /// How many replicas have to answer in this phase: R or W, unless the client has said it.
    pub(super) fn enough(&self, config: &Config) -> u32 {
        let quorum = match self.phase {
            RequestPhase::Reading => config.read_quorum,
            RequestPhase::Storing | RequestPhase::Answered => config.write_quorum,
        };
        self.request.replicas.map_or(quorum.enough, |replicas| replicas.min(quorum.of))
    }
}

fn count<T>(found: impl ExactSizeIterator<Item = T>) -> u32 {
    u32::try_from(found.len()).unwrap_or(u32::MAX)
}

/// A client wants to read or write. Both begin by asking for the copies that there are: a writer
/// has to choose a higher version.
pub(super) fn on_request(
    node: &mut Node,
    id: RequestId,
    request: Request,
    cx: &mut impl Cx<Leaderless>,
) {
    if node.operations.len() >= OPERATIONS_MAX {
        cx.answer(id, ClientAnswer::Busy);
        return;
    }
    let operation = CoordinatedRequest {
        request,
        phase: RequestPhase::Reading,
        found: BTreeMap::new(),
        stored: BTreeSet::new(),
        versions: Versions::default(),
        is_sloppy: false,
    };
    let enough = operation.enough(cx.config());
    node.operations.insert(id, operation);
    cx.set_timer(Timer::Quorum(id), cx.config().timeout);
    if request.value.is_some()
        && (cx.config().relaxations.clock_versions || cx.config().read_context)
    {
        let context = node.contexts.get(&request.key).cloned().unwrap_or_default();
        begin_to_store(node, id, &context, cx);
        return;
    }
    let args = [name(request.key), enough.into()];
    let kind = if request.value.is_some() { note::ASKS_FOR_VERSIONS } else { note::ASKS_TO_READ };
    cx.note(|| Note::new(kind, &args));
    for replica in cx.config().replicas() {
        cx.send(replica, Message::Read { request: id, key: request.key });
    }
}

/// A replica has answered with its copy.
pub(super) fn on_found(
    node: &mut Node,
    from: NodeId,
    id: RequestId,
    versions: Versions,
    cx: &mut impl Cx<Leaderless>,
) {
    let Some(operation) = node.operations.get_mut(&id) else { return };
    operation.found.insert(from, versions);
    let found = count(operation.found.iter());
    match operation.phase {
        RequestPhase::Reading if found >= operation.enough(cx.config()) => {
            let newest = merge_all(operation.found.values());
            match operation.request.value {
                Some(_) => begin_to_store(node, id, &newest, cx),
                None => on_read_quorum(node, id, newest, cx),
            }
        }
        RequestPhase::Answered if found >= cx.config().replica_count() => repair(node, id, cx),
        RequestPhase::Reading | RequestPhase::Storing | RequestPhase::Answered => {}
    }
}

fn merge_all<'a>(copies: impl Iterator<Item = &'a Versions>) -> Versions {
    let mut all = Versions::default();
    copies.for_each(|copy| all.merge(copy));
    all
}

/// The coordinator knows the newest copy of a read quorum.
///
/// The next read may ask other replicas. So that it does not return an older version, W replicas
/// must have this one before the client gets it: the reader writes, too (Attiya, Bar-Noy and Dolev
/// 1995).
fn on_read_quorum(node: &mut Node, id: RequestId, newest: Versions, cx: &mut impl Cx<Leaderless>) {
    let Some(operation) = node.operations.get_mut(&id) else { return };
    let key = operation.request.key;
    let has_newest = |(from, copy): (&NodeId, &Versions)| copy.covers(&newest).then_some(*from);
    operation.stored = operation.found.iter().filter_map(has_newest).collect();
    operation.phase = RequestPhase::Storing;
    operation.versions = newest.clone();
    let found = count(operation.found.iter());
    cx.note(|| Note::new(note::FINDS, &[found.into(), newest.label(key).into()]));
    let stored = count(operation.stored.iter());
    let is_stored = newest.is_empty() || stored >= operation.enough(cx.config());
    if is_stored || cx.config().relaxations.early_reads {
        operation.phase = RequestPhase::Answered;
        let is_complete = found >= cx.config().replica_count();
        answer(node, id, cx);
        match is_complete {
            true => repair(node, id, cx),
            false => cx.set_timer(Timer::LateCopies(id), cx.config().timeout),
        }
        return;
    }
    let missing: Vec<_> =
        cx.config().replicas().filter(|node| !operation.stored.contains(node)).collect();
    cx.note(|| Note::new(note::WRITES_BACK, &[newest.label(key).into(), stored.into()]));
    store(missing, id, operation, cx);
}

/// Chooses a version for a write and sends it to all replicas.
///
/// First it writes to its own disk which nodes are to get it. If it crashes half-way, it goes on
/// later.
fn begin_to_store(node: &mut Node, id: RequestId, seen: &Versions, cx: &mut impl Cx<Leaderless>) {
    let request = node.operations.get(&id).map(|operation| operation.request);
    let Some(Request { key, value: Some(value), .. }) = request else { return };
    let by_clock = cx.config().relaxations.clock_versions;
    let older = match by_clock {
        true => cx.now().0.saturating_sub(1),
        false => seen.counter(),
    };
    let counter = node.durable.counter.max(older).saturating_add(1);
    let mut clock = BTreeMap::new();
    let mut versions = Versions::default();
    if cx.config().siblings {
        clock = seen.joined_clock();
        let known = *clock.entry(cx.me()).or_default();
        versions = unknown_to_writer(node, key, known, cx);
    }
    let Some(operation) = node.operations.get_mut(&id) else { return };
    let version = Version { stamp: Stamp { counter, by: cx.me() }, value, clock };
    operation.phase = RequestPhase::Storing;
    versions.merge(&Versions::of(version));
    operation.versions = versions;
    let operation = operation.clone();
    let (copy, enough) = (operation.versions.label(key), operation.enough(cx.config()));
    cx.note(|| match by_clock {
        true => {
            Note::new(note::WRITES_BY_CLOCK, &[copy.into(), Span(counter).into(), enough.into()])
        }
        false => Note::new(note::WRITES, &[copy.into(), counter.into(), enough.into()]),
    });
    node.durable.counter = counter;
    for replica in cx.config().replicas() {
        hinted_handoff::keep_hint(node, replica, key, &operation.versions, cx);
    }
    cx.save(node.durable.clone());
    store(cx.config().replicas(), id, &operation, cx);
    if operation.is_sloppy {
        ask_stand_in(id, &operation, cx);
    }
}

/// What this node has coordinated after the version with the counter `known`. It travels with the
/// new version: a later writer that finds one version of a node replaces its earlier ones too, and
/// so it must find them as well.
fn unknown_to_writer(node: &Node, key: Key, known: u64, cx: &impl Cx<Leaderless>) -> Versions {
    let Disk { copies, hints, .. } = &node.durable;
    let hints = cx.config().replicas().filter_map(|replica| hints.get(&(replica, key)));
    merge_all(hints.chain(copies.get(&key))).after(cx.me(), known)
}

/// Sends these replicas the copy of an operation.
fn store(
    replicas: impl IntoIterator<Item = NodeId>,
    id: RequestId,
    operation: &CoordinatedRequest,
    cx: &mut impl Cx<Leaderless>,
) {
    let message = Message::Store {
        purpose: StorePurpose::Client(id),
        key: operation.request.key,
        versions: operation.versions.clone(),
        stands_in_for: None,
    };
    replicas.into_iter().for_each(|replica| cx.send(replica, message.clone()));
}

/// A replica has the copy on disk. With a write quorum the request is done.
pub(super) fn on_stored(
    node: &mut Node,
    from: NodeId,
    id: RequestId,
    cx: &mut impl Cx<Leaderless>,
) {
    let Some(operation) = node.operations.get_mut(&id) else { return };
    operation.stored.insert(from);
    let stored = count(operation.stored.iter());
    if operation.phase == RequestPhase::Storing && stored >= operation.enough(cx.config()) {
        let copy = operation.versions.label(operation.request.key);
        cx.note(|| Note::new(note::IS_STORED, &[stored.into(), copy.into()]));
        answer(node, id, cx);
        node.operations.remove(&id);
    }
}

/// Answers the client with what was read or written.
fn answer(node: &mut Node, id: RequestId, cx: &mut impl Cx<Leaderless>) {
    let Some(CoordinatedRequest { request, versions, .. }) = node.operations.get(&id) else {
        return;
    };
    let answer = match request.value {
        Some(_) => ClientAnswer::Stored,
        None => {
            node.last_read = versions.label(request.key);
            if cx.config().read_context {
                node.contexts.insert(request.key, versions.clone());
            }
            ClientAnswer::Found(versions.clone())
        }
    };
    node.finished =
        Some(FinishedRequest { id, request: *request, versions: Some(versions.clone()) });
    cx.cancel_timer(Timer::Quorum(id));
    cx.answer(id, answer);
}

/// Read repair: the client has its answer, and now the replicas with an older copy get the newest
/// one (DeCandia and others 2007 §5).
pub(super) fn repair(node: &mut Node, id: RequestId, cx: &mut impl Cx<Leaderless>) {
    let Some(mut operation) = node.operations.remove(&id) else { return };
    cx.cancel_timer(Timer::LateCopies(id));
    let key = operation.request.key;
    // Its own copy may be newer by now.
    if let Some((own, copy)) = operation.found.get_mut(&cx.me()).zip(node.durable.copies.get(&key))
    {
        own.merge(copy);
    }
    let newest = merge_all(operation.found.values());
    for (replica, _) in operation.found.iter().filter(|(_, copy)| !copy.covers(&newest)) {
        let args = [(*replica).into(), newest.label(key).into()];
        cx.note(|| Note::new(note::REPAIRS, &args));
        let (purpose, versions) = (StorePurpose::ReadRepair, newest.clone());
        cx.send(*replica, Message::Store { purpose, key, versions, stands_in_for: None });
    }
}

/// The coordinator has waited for long enough.
pub(super) fn on_timeout(node: &mut Node, id: RequestId, cx: &mut impl Cx<Leaderless>) {
    let Some(operation) = node.operations.get_mut(&id) else { return };
    if cx.config().relaxations.sloppy && !operation.is_sloppy {
        operation.is_sloppy = true;
        ask_stand_in(id, operation, cx);
        return;
    }
    let heard = match operation.phase {
        RequestPhase::Reading => count(operation.found.iter()),
        RequestPhase::Storing | RequestPhase::Answered => count(operation.stored.iter()),
    };
    let stand_in = cx.config().stand_in().into();
    let enough = operation.enough(cx.config());
    let args = [cx.config().timeout.into(), heard.into(), enough.into(), stand_in];
    cx.note_timeout(Note::new(note::LACKS_QUORUM, &args));
    node.finished = Some(FinishedRequest { id, request: operation.request, versions: None });
    node.operations.remove(&id);
    cx.answer(id, ClientAnswer::NoQuorum);
}

/// A sloppy quorum: another node takes the place of a replica that does not answer (DeCandia and
/// others 2007 §4.6).
fn ask_stand_in(id: RequestId, operation: &CoordinatedRequest, cx: &mut impl Cx<Leaderless>) {
    cx.set_timer(Timer::Quorum(id), cx.config().timeout);
    let key = operation.request.key;
    // A replica that has answered the question for its copy is probably up.
    let missing = cx.config().replicas().filter(|node| !operation.stored.contains(node));
    let silent = missing.min_by_key(|node| operation.found.contains_key(node));
    let Some((stand_in, replica)) = cx.config().stand_in().zip(silent) else { return };
    cx.note(|| Note::new(note::ASKS_STAND_IN, &[replica.into(), stand_in.into()]));
    let message = match operation.phase {
        RequestPhase::Reading => Message::Read { request: id, key },
        RequestPhase::Storing | RequestPhase::Answered => Message::Store {
            purpose: StorePurpose::Client(id),
            key,
            versions: operation.versions.clone(),
            stands_in_for: Some(replica),
        },
    };
    cx.send(stand_in, message);
}
