//! A worker reads the value, works with it, and writes the new one, under the protection of the
//! lock.

use super::config::{LOCK_SERVICE, STORE};
use super::node_state::{ClientAnswer, Timer};
use super::protocol_info::note;
use super::{Locks, Message};
use faultline_kernel::{Cx, Note, RequestId, Span, Time};

/// How long it takes from the check of the lease until the message to the store is ready. Neither
/// is ever in one step with the other: a program can be paused between any two of its steps.
const WRITE_DELAY: Span = Span::millis(5);

/// What a worker does for a client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct WorkerTask {
    /// The request of the client.
    pub request: RequestId,
    /// How far it is.
    pub phase: TaskPhase,
    /// Its lease of the lock. It may be over.
    pub lease: Option<Lease>,
    /// When it began, or began again. It can use a grant for any request since then.
    pub began_at: Time,
    /// The highest token that it was granted since then. Only this one releases the lock.
    pub newest_token: u64,
}

/// A lease, as the worker sees it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Lease {
    /// The fencing token.
    pub token: u64,
    /// When it ends, by the clock of the worker.
    pub until: Time,
}

/// How far the work is.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum TaskPhase {
    /// It has last asked for the lock at this time.
    Asking(Time),
    /// Another worker has the lock.
    WaitsForLock,
    /// It has asked for the value.
    Reading,
    /// It works with this value.
    Working(u32),
    /// It has done its work, and has found its lease valid.
    Checked(u32),
    /// It has sent the new value; this is the old one.
    Writing(u32),
}

impl WorkerTask {
    /// The token of its lease; 0 if it works without the lock.
    pub(super) fn token(&self) -> u64 {
        self.lease.map_or(0, |lease| lease.token)
    }

    /// The value that it has read.
    pub(super) fn value(&self) -> Option<u32> {
        match self.phase {
            TaskPhase::Working(value) | TaskPhase::Checked(value) | TaskPhase::Writing(value) => {
                Some(value)
            }
            TaskPhase::Asking(_) | TaskPhase::WaitsForLock | TaskPhase::Reading => None,
        }
    }
}

/// A client wants the number to rise by one.
pub(super) fn on_request(
    worker: &mut Option<WorkerTask>,
    request: RequestId,
    cx: &mut impl Cx<Locks>,
) {
    if worker.is_some() {
        cx.answer(request, ClientAnswer::Busy);
        return;
    }
    let (phase, began_at) = (TaskPhase::Reading, cx.now());
    begin(worker.insert(WorkerTask { request, phase, lease: None, began_at, newest_token: 0 }), cx);
}

/// Begins, or begins again: the value that was read is worth nothing without the lock.
fn begin(work: &mut WorkerTask, cx: &mut impl Cx<Locks>) {
    *work = WorkerTask { lease: None, began_at: cx.now(), newest_token: 0, ..*work };
    if cx.config().compare_and_set { read(work, cx) } else { ask(work, cx) }
}

fn ask(work: &mut WorkerTask, cx: &mut impl Cx<Locks>) {
    let asked_at = cx.now();
    work.phase = TaskPhase::Asking(asked_at);
    cx.note(|| Note::new(note::ASKS_FOR_LOCK, &[]));
    cx.send(LOCK_SERVICE, Message::Acquire { asked_at });
    cx.set_timer(Timer::Retry, cx.config().retry);
}

/// The worker has the lock. The lease began some time after it had asked, so it counts from there
/// and is on the safe side (Gray and Cheriton 1989).
///
/// If the lock service is far away, the worker has asked again by now. It uses the first grant that
/// comes. The others only make its lease longer, and it must not give them back while it works.
pub(super) fn on_grant(
    worker: &mut Option<WorkerTask>,
    asked_at: Time,
    token: u64,
    cx: &mut impl Cx<Locks>,
) {
    let Some(work) = worker.as_mut().filter(|work| asked_at >= work.began_at) else {
        // The grant is for work that is done, or was given up.
        cx.send(LOCK_SERVICE, Message::Release { token });
        return;
    };
    work.newest_token = work.newest_token.max(token);
    if work.lease.is_some() {
        return;
    }
    let until = asked_at + cx.config().usable_lease();
    if cx.now() >= until {
        let waited = cx.now().since(asked_at);
        cx.note(|| Note::new(note::GRANT_IS_LATE, &[token.into(), waited.into()]));
        // If it has asked since, the lock service lends it the lock again.
        if work.phase == TaskPhase::Asking(asked_at) {
            ask(work, cx);
        }
        return;
    }
    work.lease = Some(Lease { token, until });
    let left = until.since(cx.now());
    cx.note(|| Note::new(note::HAS_LOCK, &[token.into(), left.into()]));
    read(work, cx);
}

/// Another worker has the lock. This one asks again when its timer runs out.
pub(super) fn on_taken(worker: &mut Option<WorkerTask>, asked_at: Time) {
    if let Some(work) = worker.as_mut().filter(|work| work.phase == TaskPhase::Asking(asked_at)) {
        work.phase = TaskPhase::WaitsForLock;
    }
}

fn read(work: &mut WorkerTask, cx: &mut impl Cx<Locks>) {
    work.phase = TaskPhase::Reading;
    cx.send(STORE, Message::Read { request: work.request, token: work.token() });
    cx.set_timer(Timer::Retry, cx.config().retry);
}

/// The store has sent the value. The work begins.
pub(super) fn on_value(
    worker: &mut Option<WorkerTask>,
    (request, token): (RequestId, u64),
    value: u32,
    cx: &mut impl Cx<Locks>,
) {
    let is_wanted = |work: &&mut WorkerTask| {
        work.request == request && work.token() == token && work.phase == TaskPhase::Reading
    };
    let Some(work) = worker.as_mut().filter(is_wanted) else { return };
    work.phase = TaskPhase::Working(value);
    cx.note(|| Note::new(note::WORKS, &[value.into()]));
    cx.cancel_timer(Timer::Retry);
    cx.set_timer(Timer::Work, cx.config().work);
}

/// The work is done. Without a valid lease the worker may not write.
pub(super) fn on_work_done(work: &mut WorkerTask, cx: &mut impl Cx<Locks>) {
    let TaskPhase::Working(value) = work.phase else { return };
    if let Some(lease) = work.lease {
        if cx.now() >= lease.until {
            cx.note(|| Note::new(note::LEASE_IS_OVER, &[]));
            begin(work, cx);
            return;
        }
        let left = lease.until.since(cx.now());
        cx.note(|| Note::new(note::FINDS_LEASE_VALID, &[left.into()]));
    }
    work.phase = TaskPhase::Checked(value);
    cx.set_timer(Timer::Write, WRITE_DELAY);
}

/// Sends the new value, for the first time or again.
pub(super) fn write(work: &mut WorkerTask, cx: &mut impl Cx<Locks>) {
    let (TaskPhase::Checked(expected) | TaskPhase::Writing(expected)) = work.phase else { return };
    work.phase = TaskPhase::Writing(expected);
    let value = expected.saturating_add(1);
    let message = Message::Write { request: work.request, token: work.token(), expected, value };
    cx.send(STORE, message);
    cx.set_timer(Timer::Retry, cx.config().retry);
}

/// The store has the new value.
pub(super) fn on_written(
    worker: &mut Option<WorkerTask>,
    request: RequestId,
    cx: &mut impl Cx<Locks>,
) {
    let Some(work) = worker.take_if(|work| work.request == request) else { return };
    [Timer::Retry, Timer::Work, Timer::Write].into_iter().for_each(|timer| cx.cancel_timer(timer));
    if work.lease.is_some() {
        cx.send(LOCK_SERVICE, Message::Release { token: work.newest_token });
    }
    cx.answer(request, ClientAnswer::Added);
}

/// The store has refused the token, or the value is not what the worker has read.
pub(super) fn on_refused(
    worker: &mut Option<WorkerTask>,
    request: RequestId,
    token: u64,
    cx: &mut impl Cx<Locks>,
) {
    let waits =
        |work: &WorkerTask| matches!(work.phase, TaskPhase::Reading | TaskPhase::Writing(_));
    let is_meant =
        |work: &&mut WorkerTask| work.request == request && work.token() == token && waits(work);
    if let Some(work) = worker.as_mut().filter(is_meant) {
        cx.note(|| Note::new(note::BEGINS_AGAIN, &[]));
        begin(work, cx);
    }
}

/// A message may be lost, or the lock may be free by now.
pub(super) fn on_retry(work: &mut WorkerTask, cx: &mut impl Cx<Locks>) {
    match work.phase {
        TaskPhase::Asking(_) | TaskPhase::WaitsForLock => ask(work, cx),
        TaskPhase::Reading => read(work, cx),
        TaskPhase::Writing(_) => write(work, cx),
        TaskPhase::Working(_) | TaskPhase::Checked(_) => {}
    }
}
