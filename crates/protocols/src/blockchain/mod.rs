//! Blockchain: strangers keep one list of payments, and nobody is in charge of it.
//!
//! Payments are collected in blocks, and each block names the one before it. To add a block, a
//! *miner* has to find the answer to a puzzle by trying. That takes a long time, and nobody knows
//! who will be next. If two miners find a block at nearly the same time, the chain forks. Then all
//! follow the longest chain, and a block that is not on it counts for nothing.
//!
//! So a payment is never quite certain. But the more blocks come after it, the more work it would
//! take to replace them. A shop waits for a number of *confirmations* before it hands over the
//! goods. An attacker who wants his money back has to find blocks faster than all others together.
//!
//! The puzzle is a matter of chance, and here it is drawn by lot: each try succeeds with the same
//! small probability. The paper searches for a number that gives a block a certain hash. Coins are
//! numbers here, all exist from the beginning, and nobody can spend the coin of another.
//!
//! Left out: the difficulty, which is constant, so the longest chain is the one with the most work;
//! fees and a limit on the size of a block; and passing blocks on, because each miner sends to all
//! others. A miner that is far behind goes on mining, and only confirms nothing until it has caught
//! up.
//!
//! Source: Nakamoto, "Bitcoin: a peer-to-peer electronic cash system", 2008.
//!
//! Read [`Message`] first, then `mining.rs`, `longest_chain.rs`, `payments.rs` and `attacker.rs`.

mod protocol_info;
mod attacker;
mod block_tree;
mod config;
mod longest_chain;
mod mempool;
mod message;
mod mining;
mod node_state;
mod payments;
mod presentation;
mod properties;
#[cfg(test)]
mod tests;

pub use attacker::SecretChain;
pub use block_tree::BlockTree;
pub use config::{Config, Sabotage};
pub use mempool::Mempool;
pub use message::{Block, BlockId, Message, Payment};
pub use node_state::{ClientAnswer, Disk, Node, Request, Timer};
pub use properties::CheckerState;

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, KeyedRng, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Blockchain;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Blockchain;

impl faultline_kernel::Protocol for Blockchain {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    /// A block.
    type Write = Block;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        node_state::boot(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Block(block) => longest_chain::on_blocks(node, from, [block].into(), cx),
            Message::Blocks(blocks) => longest_chain::on_blocks(node, from, blocks, cx),
            Message::AskForBlocks { last } => longest_chain::on_question(node, from, last, cx),
            Message::Payment(payment) => payments::on_payment(node, payment, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Mine => mining::on_success(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        payments::on_request(node, id, request.payment(), cx);
    }

    fn write(disk: &mut Disk, block: Block) {
        disk.blocks.insert(block);
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn whole_field(
        _: &Config,
        storage: &NodeStorage<Self>,
        _: &NodeSpec,
        id: &str,
    ) -> Option<Vec<WholeValue>> {
        let values = storage.node.iter().filter_map(show::confirmations);
        (id == "confirmations").then(|| values.collect())
    }

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, member.id, node, disk)
    }

    /// Some coins are spent twice.
    fn random_request(_: &Config, _: u64, _: u64, rng: &mut KeyedRng) -> Option<Request> {
        const COINS: u32 = 40;
        let coin = 1 + rng.below_u32(COINS);
        Some(match rng.below_u32(2) {
            0 => Request::Pay { pay: coin },
            _ => Request::Keep { keep: coin },
        })
    }
}
