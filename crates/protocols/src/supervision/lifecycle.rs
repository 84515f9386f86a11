//! How an actor starts, stops, and tells its supervisor that it has ended.

use super::config::{TOP, supervisor_of};
use super::node_state::{Disk, Life, LifeState, Node, Start, Timer};
use super::protocol_info::note;
use super::{Address, Message, Supervision, Supervisor, Worker, supervisor, worker};
use faultline_kernel::{Cx, NodeId, Note, Time};

/// The machine of an actor is switched on. The top supervisor begins at once, and all others wait
/// until they are started. One that was started before tells its supervisor that it has ended.
/// So does every machine that restarts: an empty disk may be a new one.
pub(super) fn boot(disk: &Disk, class: &str, cx: &mut impl Cx<Supervision>) -> Node {
    let mut node = match class {
        "worker" => Node::Worker(Worker::default()),
        _ => Node::Supervisor(Supervisor::default()),
    };
    if cx.me() == TOP {
        start(&mut node, cx.now(), None, cx);
    } else if disk.starts > 0 || cx.now() > Time::ZERO {
        let supervisor = supervisor_of(cx.me());
        cx.note(|| Note::new(note::WAITS_AFTER_CRASH, &[supervisor.into()]));
        *node.life_mut() = Life { address: disk.address, state: LifeState::Failed };
        report_exit(node.life(), supervisor, cx);
    }
    node
}

/// The supervisor starts this actor. The same message may come several times, and late.
pub(super) fn on_start(
    node: &mut Node,
    from: NodeId,
    address: Address,
    uses: Option<Address>,
    cx: &mut impl Cx<Supervision>,
) {
    let life = node.life();
    if address > life.address {
        start(node, address, uses, cx);
    } else if address < life.address || !life.is_running() {
        return;
    }
    cx.send(from, Message::Started { address });
}

/// The actor begins in its initial state.
fn start(node: &mut Node, address: Address, uses: Option<Address>, cx: &mut impl Cx<Supervision>) {
    let life = Life { address, state: LifeState::Running };
    cx.save(Start(address));
    cx.cancel_timer(Timer::Retry);
    cx.cancel_timer(Timer::Work);
    match node {
        Node::Worker(worker) => {
            cx.note(|| Note::new(note::BEGINS, &[]));
            *worker = Worker { life, uses, ..Worker::default() };
        }
        Node::Supervisor(node) => supervisor::begin(node, life, cx),
    }
}

/// The supervisor stops this actor. A supervisor first stops its own actors.
pub(super) fn on_stop(
    node: &mut Node,
    from: NodeId,
    address: Address,
    cx: &mut impl Cx<Supervision>,
) {
    let life = node.life();
    if address < life.address {
        return;
    }
    match node {
        Node::Supervisor(node) if life.is_running() => {
            return supervisor::end(node, LifeState::Stopped, cx);
        }
        Node::Worker(worker) if worker.cleans_up && address == life.address => return,
        Node::Worker(worker) => {
            worker.mailbox.clear();
            worker.cleans_up = false;
            if let Some(cleanup) = cx.config().cleanup.filter(|_| life.is_running()) {
                return worker::begin_cleanup(worker, address, cleanup, cx);
            }
        }
        Node::Supervisor(_) => {}
    }
    *node.life_mut() = Life { address, state: LifeState::Stopped };
    cx.cancel_timer(Timer::Retry);
    cx.cancel_timer(Timer::Work);
    cx.send(from, Message::Stopped { address });
}

/// The supervisor takes this actor to run, and its machine has lost the address with its disk.
pub(super) fn on_remind(
    node: &mut Node,
    from: NodeId,
    address: Address,
    cx: &mut impl Cx<Supervision>,
) {
    if node.life() == (Life { address: Time::ZERO, state: LifeState::Failed }) {
        node.life_mut().address = address;
        report_exit(node.life(), from, cx);
    }
}

/// The actor tells its supervisor that it has ended. It repeats that until the supervisor starts or
/// stops it.
pub(super) fn report_exit(life: Life, supervisor: NodeId, cx: &mut impl Cx<Supervision>) {
    cx.send(supervisor, Message::Exited { address: life.address });
    if !cx.config().sabotage.report_once {
        cx.set_timer(Timer::Retry, cx.config().retry);
    }
}
