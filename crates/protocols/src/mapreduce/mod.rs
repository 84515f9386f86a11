//! MapReduce: many machines do the work of one, and some of them fail.
//!
//! A text is too long for one machine, and its words are to be counted. So it is divided into
//! pieces. Each *map task* counts the words of one piece, and each *reduce task* adds up the counts
//! of some of the words, those that begin with certain letters. A coordinator gives the tasks to
//! workers. It asks them regularly whether they are still there.
//!
//! Every task gives the same result wherever it runs. So a task can be done again if its worker has
//! failed, and done twice if its worker is slow. The result is the same as that of one machine.
//!
//! In the paper the text and the results are in a distributed file system, and users write the two
//! functions themselves. Here every worker knows the text, the result of a reduce task goes to the
//! coordinator, and the functions count words, which is the paper's first example. The output of a
//! map task stays with its worker, and a crash loses it.
//!
//! Left out: checkpoints of the coordinator, so its crash ends the job, as in the paper's
//! implementation. Reduce tasks begin only when all map tasks are finished, and a reduce task that
//! cannot read from a worker does not tell the coordinator. The paper does not say how long a
//! worker may be silent: here that time grows for one that was suspected wrongly more than once.
//!
//! Source: Dean and Ghemawat, "MapReduce: simplified data processing on large clusters", 2004.
//!
//! Read [`Message`] first, then `coordinator.rs`, `map_task.rs` and `reduce_task.rs`.

mod protocol_info;
mod config;
mod coordinator;
mod map_task;
mod message;
mod node_state;
mod presentation;
mod properties;
mod reduce_task;
#[cfg(test)]
mod tests;
mod word_count;
mod worker;

pub use config::Config;
pub use coordinator::{Assignment, Coordinator, Job, WorkerRecord};
pub use message::{Content, Message, Task};
pub use node_state::{ClientAnswer, Node, Request, Timer};
pub use properties::CheckerState;
pub use word_count::Counts;
pub use worker::{TaskPhase, Worker, WorkerTask};

use core::convert::Infallible;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Choice, Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct MapReduce;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = MapReduce;

impl faultline_kernel::Protocol for MapReduce {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = ();
    type Write = Infallible;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot((): &(), member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        match member.id {
            config::COORDINATOR => Node::Coordinator(Coordinator::default()),
            _ => Node::Worker(Worker::starting_at(cx.now())),
        }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        let Message { job, content } = message;
        match (node, content) {
            (Node::Worker(worker), Content::Assign { task, sources }) => {
                worker::on_assignment(worker, job, task, sources, cx);
            }
            (Node::Worker(worker), Content::Ping { assignment }) => {
                worker::on_ping(worker, job, assignment, cx);
            }
            (Node::Worker(worker), Content::Read { partition }) => {
                map_task::on_read(worker, from, job, partition, cx);
            }
            (Node::Worker(worker), Content::Output { partition, parts }) => {
                reduce_task::on_output(worker, job, partition, parts, cx);
            }
            (Node::Coordinator(coordinator), Content::Alive { started_at }) => {
                coordinator::on_alive(coordinator, from, started_at, cx);
            }
            (Node::Coordinator(coordinator), Content::Done { started_at, task, counts }) => {
                coordinator::on_done(coordinator, (from, started_at), (job, task), counts, cx);
            }
            // No node sends any of the others there.
            (Node::Worker(_) | Node::Coordinator(_), _) => {}
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match (node, timer) {
            (Node::Coordinator(coordinator), Timer::Ping) => {
                coordinator::on_ping_time(coordinator, cx)
            }
            (Node::Worker(worker), Timer::Work) => worker::on_work_done(worker, cx),
            (Node::Worker(worker), Timer::Retry) => reduce_task::read_missing_parts(worker, cx),
            _ => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, _: Request, cx: &mut impl Cx<Self>) {
        match node {
            Node::Coordinator(coordinator) => coordinator::on_request(coordinator, id, cx),
            Node::Worker(_) => cx.answer(id, ClientAnswer::NotCoordinator),
        }
    }

    fn write((): &mut (), write: Infallible) {
        match write {}
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(config: &Config, node: Option<&Node>, (): &(), member: &NodeSpec) -> NodeView {
        show::node_view(config, node, member)
    }
}
