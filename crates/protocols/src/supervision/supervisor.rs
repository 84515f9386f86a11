//! A supervisor starts its actors one after the other, and restarts them when one has failed.

use super::config::{Strategy, TOP, supervisor_of};
use super::lifecycle::report_exit;
use super::node_state::{Life, LifeState, Timer};
use super::protocol_info::note;
use super::{Address, Message, Supervision};
use crate::shared::declare::progress_deadlines::waiting_since;
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use faultline_kernel::{Cx, NodeId, Note, Span, Time, Value};

/// The memory of a supervisor.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Supervisor {
    /// Whether it runs.
    pub life: Life,
    /// Its actors, in the order in which it starts them.
    pub children: Vec<Child>,
    /// When it has restarted actors within the last period.
    pub restarts: VecDeque<Time>,
    /// What it will be when all its actors have stopped, if it is about to end.
    pub ending: Option<LifeState>,
    /// The address of the worker that it has last told to stop, and when it first did; only if
    /// there is a time for shutdown.
    pub stopping: Option<((NodeId, Address), Time)>,
}

/// An actor as its supervisor knows it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Child {
    /// The actor.
    pub node: NodeId,
    /// Its last address.
    pub address: Address,
    /// Whether it runs.
    pub state: ChildState,
    /// How often it was started.
    pub starts: u32,
    /// How often it has failed.
    pub failures: u32,
    /// When it has failed last.
    pub failed_at: Time,
}

/// Whether an actor runs, as far as its supervisor knows.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ChildState {
    /// It does not run.
    Down,
    /// It was told to start.
    Starting,
    /// It runs.
    Running,
    /// It has to stop.
    Stopping,
}

/// The supervisor begins. Actors that still run from an earlier time begin again, too.
pub(super) fn begin(supervisor: &mut Supervisor, life: Life, cx: &mut impl Cx<Supervision>) {
    let child = |node| Child {
        node,
        address: Time::ZERO,
        state: ChildState::Down,
        starts: 0,
        failures: 0,
        failed_at: Time::ZERO,
    };
    let children = cx.config().children(cx.me()).into_iter().map(child).collect();
    *supervisor = Supervisor { life, children, ..Supervisor::default() };
    take_next_step(supervisor, cx);
}

/// The supervisor stops all its actors, and then itself.
pub(super) fn end(supervisor: &mut Supervisor, ending: LifeState, cx: &mut impl Cx<Supervision>) {
    supervisor.ending = Some(ending);
    for child in &mut supervisor.children {
        child.stop();
    }
    take_next_step(supervisor, cx);
}

impl Child {
    fn stop(&mut self) {
        if matches!(self.state, ChildState::Starting | ChildState::Running) {
            self.state = ChildState::Stopping;
        }
    }
}

/// Does what comes next, and waits for the reply: first it stops actors, the last one first. Then
/// it starts those that do not run, in their order.
pub(super) fn take_next_step(supervisor: &mut Supervisor, cx: &mut impl Cx<Supervision>) {
    cx.set_timer(Timer::Retry, cx.config().retry);
    if stop_next(supervisor, cx) {
        return;
    }
    if let Some(state) = supervisor.ending.take() {
        supervisor.life.state = state;
        finish(supervisor, cx);
        return;
    }
    let mut uses = None;
    for child in &mut supervisor.children {
        if child.state == ChildState::Running {
            uses = Some(child.address);
            continue;
        }
        if child.state == ChildState::Down {
            // Even the first address is above zero, which stands for no address.
            child.address = cx.now() + Span(1);
            child.starts = child.starts.saturating_add(1);
            child.state = ChildState::Starting;
            let node = child.node.into();
            cx.note(|| Note::new(note::STARTS, &[node]));
        }
        cx.send(child.node, Message::Start { address: child.address, uses });
        return;
    }
    cx.cancel_timer(Timer::Retry);
}

/// Tells the last actor to stop that has to, and returns whether there is one to wait for.
///
/// A worker that needs longer than the time for shutdown is killed. A supervisor gets all the time
/// that it needs, because it has to stop its own actors first (OTP design principles).
fn stop_next(supervisor: &mut Supervisor, cx: &mut impl Cx<Supervision>) -> bool {
    let (now, shutdown) = (cx.now(), cx.config().shutdown.filter(|_| cx.me() != TOP));
    let children = supervisor.children.iter_mut().rev();
    for child in children.filter(|child| child.state == ChildState::Stopping) {
        let Child { node, address, .. } = *child;
        if let Some(shutdown) = shutdown {
            supervisor.stopping = waiting_since(supervisor.stopping, Some((node, address)), now);
            let waited = supervisor.stopping.map_or(Span::ZERO, |(_, since)| now.since(since));
            if waited >= shutdown {
                cx.note(|| Note::new(note::KILLS, &[node.into(), waited.into()]));
                cx.send(node, Message::Kill { address });
                child.state = ChildState::Down;
                continue;
            }
            cx.set_timer(Timer::Retry, cx.config().retry.min(Span(shutdown.0 - waited.0)));
        }
        cx.send(node, Message::Stop { address });
        return true;
    }
    false
}

/// All actors have stopped, so the supervisor ends. The top one has no supervisor that could start
/// it again.
fn finish(supervisor: &Supervisor, cx: &mut impl Cx<Supervision>) {
    cx.cancel_timer(Timer::Retry);
    let above = supervisor_of(cx.me());
    if cx.me() == TOP {
        cx.note(|| Note::new(note::ALL_STOPS, &[]));
    } else if supervisor.life.state == LifeState::Stopped {
        cx.send(above, Message::Stopped { address: supervisor.life.address });
    } else {
        report_exit(supervisor.life, above, cx);
    }
}

/// An actor says that it runs, or that it has stopped.
pub(super) fn on_reply(
    supervisor: &mut Supervisor,
    from: NodeId,
    address: Address,
    [expected, next]: [ChildState; 2],
    cx: &mut impl Cx<Supervision>,
) {
    let mut children = supervisor.children.iter_mut();
    let child = children.find(|child| (child.node, child.address) == (from, address));
    if let Some(child) = child.filter(|child| child.state == expected) {
        child.state = next;
        take_next_step(supervisor, cx);
    }
}

/// An actor has ended without having been told to. It says so until it is started or stopped.
pub(super) fn on_exited(
    supervisor: &mut Supervisor,
    from: NodeId,
    address: Address,
    cx: &mut impl Cx<Supervision>,
) {
    if !supervisor.life.is_running() {
        cx.send(from, Message::Stop { address });
        return;
    }
    let runs = |child: &&Child| child.node == from && child.state == ChildState::Running;
    if let Some(child) = supervisor.children.iter().find(runs).filter(|_| address == Time::ZERO) {
        // The report may be older than the start. Only the actor can tell.
        cx.send(from, Message::Remind { address: child.address });
        return;
    }
    let mut children = supervisor.children.iter();
    let found = children.position(|child| (child.node, child.address) == (from, address));
    let Some(failed) = found else { return };
    let child = &mut supervisor.children[failed];
    match core::mem::replace(&mut child.state, ChildState::Down) {
        ChildState::Down => return,
        ChildState::Stopping => return take_next_step(supervisor, cx),
        ChildState::Starting | ChildState::Running => {}
    }
    child.failures = child.failures.saturating_add(1);
    child.failed_at = cx.now();
    restart(supervisor, failed, cx);
}

/// Restarts the actors that the strategy names, unless that has been necessary too often.
fn restart(supervisor: &mut Supervisor, failed: usize, cx: &mut impl Cx<Supervision>) {
    let (now, config) = (cx.now(), cx.config());
    let (max, period, strategy) = (config.restarts_max, config.period, config.strategy);
    let sabotage = config.sabotage;
    supervisor.restarts.retain(|time| now.since(*time) < period);
    supervisor.restarts.push_back(now);
    let failures = supervisor.restarts.len() as u32;
    let child: Value = supervisor.children[failed].node.into();
    if failures > max && !sabotage.never_give_up {
        cx.note(|| Note::new(note::GIVES_UP, &[child, failures.into(), period.into()]));
        return end(supervisor, LifeState::Failed, cx);
    }
    let kind = match strategy {
        _ if sabotage.restart_one => note::RESTARTS_ONE,
        Strategy::OneForOne => note::ONE_FOR_ONE,
        Strategy::OneForAll => note::ONE_FOR_ALL,
        Strategy::RestForOne => note::REST_FOR_ONE,
    };
    cx.note(|| Note::new(kind, &[child]));
    for (place, child) in supervisor.children.iter_mut().enumerate() {
        if strategy.restarts(place, failed) && !sabotage.restart_one {
            child.stop();
        }
    }
    take_next_step(supervisor, cx);
}

/// No reply has come in time, so the supervisor repeats its last step. One that has failed tells
/// its own supervisor again.
pub(super) fn on_retry_time(supervisor: &mut Supervisor, cx: &mut impl Cx<Supervision>) {
    match supervisor.life.state {
        LifeState::Running => take_next_step(supervisor, cx),
        LifeState::Failed if cx.me() != TOP => {
            report_exit(supervisor.life, supervisor_of(cx.me()), cx);
        }
        LifeState::Failed | LifeState::Stopped => {}
    }
}
