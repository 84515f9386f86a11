//! What a miner keeps in memory and on disk, its timer, and what clients may ask.

use super::attacker::SecretChain;
use super::block_tree::BlockTree;
use super::mempool::Mempool;
use super::message::{Block, BlockId, Message, Payment};
use super::{Blockchain, longest_chain, mining};
use alloc::vec::Vec;
use faultline_kernel::{Cx, ProtocolAnswer, ProtocolRequest, RequestId, Time, TimerName};
use serde::{Deserialize, Serialize};

/// The memory of a miner.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Node {
    /// All blocks that it knows. They are on disk as well.
    pub blocks: BlockTree,
    /// The last block of the longest chain.
    pub tip: BlockId,
    /// Blocks whose parent it has asked for.
    pub waiting: Vec<Block>,
    /// The payments that it has heard of, in this order.
    pub payments: Vec<Payment>,
    /// The clients that wait until their payments are confirmed.
    pub clients: Vec<(RequestId, Payment)>,
    /// The payments that it has told a client are confirmed.
    pub confirmed: Vec<Payment>,
    /// What an attacker keeps to himself.
    pub secret: Option<SecretChain>,
    /// Which payments may still belong into a block.
    pub mempool: Mempool,
}

/// Disk: survives a crash. A run begins with empty disks.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Disk {
    /// All blocks that the miner knows.
    #[serde(skip)]
    pub blocks: BlockTree,
}

/// Starts a miner with the blocks on its disk. It asks the others what it has missed.
pub(super) fn boot(disk: &Disk, cx: &mut impl Cx<Blockchain>) -> Node {
    let blocks = disk.blocks.clone();
    let node = Node { tip: blocks.longest(), blocks, ..Node::default() };
    // An empty disk does not mean that there is no chain yet: the disk may have been lost.
    if node.tip != BlockId::default() || cx.now() > Time::ZERO {
        longest_chain::send_to_all(&Message::AskForBlocks { last: None }, cx);
    }
    mining::begin(cx);
    node
}

/// The only timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The miner finds a block.
    Mine,
}

/// What a client may ask. A scenario writes `{ pay = 1 }` or `{ keep = 1 }`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(untagged, deny_unknown_fields)]
#[request(sample, examples = || [Self::Pay { pay: 1 }, Self::Keep { keep: 1 }].into())]
pub enum Request {
    /// To pay the shop.
    #[request(id = "pay-shop", fields(coin = self.payment().coin))]
    Pay {
        /// The number of the coin.
        pay: u32,
    },
    /// To send the coin to another account of its owner.
    #[request(id = "pay-back", fields(coin = self.payment().coin))]
    Keep {
        /// The number of the coin.
        keep: u32,
    },
}

impl Request {
    pub(super) fn payment(self) -> Payment {
        match self {
            Self::Pay { pay } => Payment { coin: pay, to_shop: true },
            Self::Keep { keep } => Payment { coin: keep, to_shop: false },
        }
    }
}

/// Each has a coin of its own, but every fourth spends the last one again.
fn sample(count: u32) -> Request {
    match count % 4 {
        3 => Request::Keep { keep: count },
        _ => Request::Pay { pay: count + 1 },
    }
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The payment is confirmed.
    #[answer(done, outcome = Done)]
    Confirmed,
    /// Another payment with the same coin is confirmed.
    #[answer(outcome = Refused)]
    SpentElsewhere,
}
