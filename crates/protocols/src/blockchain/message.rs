//! Payments, blocks, and the messages that carry them.

use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolMessage, Time, Value};

/// A payment. A coin can be spent only once, so of two payments with one coin only one can count.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Payment {
    /// The number of the coin.
    pub coin: u32,
    /// Whether the shop gets it. Otherwise its owner sends it to an account of his own.
    pub to_shop: bool,
}

/// The name of a block. In the paper it is the hash of its contents.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct BlockId {
    /// How many blocks the chain has up to this one. 0 is the block with which everything begins,
    /// and which all miners know.
    pub height: u32,
    /// Who has found it.
    pub miner: NodeId,
    /// When, by the clock of the miner.
    pub found_at: Time,
}

/// A block.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Block {
    /// Its name.
    pub id: BlockId,
    /// The block before it.
    pub parent: BlockId,
    /// Its payments.
    pub payments: Vec<Payment>,
}

/// A message between miners.
///
/// ```text
/// miner A                             every other miner
///  │── Payment ───────────────────────────►│  it belongs into the next block
///  │── Block ─────────────────────────────►│  A has found one: does the receiver have its parent?
///  │◄────────────── AskForBlocks { last } │  no: it asks for the parent, and for what is before
///  │── Blocks ────────────────────────────►│
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// A client wants to pay.
    #[message(Triangle, 'P', Request, fields(coin = _0.coin, receiver = _0.receiver()))]
    Payment(Payment),
    /// A block that was just found, or the last one of a chain.
    #[message(Square, 'B', Request, fields(..block_fields(_0.id), ..coin_fields(_0)))]
    Block(Block),
    /// The sender lacks blocks.
    #[message(Round, 'A', Request, fields(..last.iter().copied().flat_map(block_fields)))]
    AskForBlocks {
        /// The last one that it needs; `None` if it wants to know the end of the longest chain.
        last: Option<BlockId>,
    },
    /// Several blocks, each the parent of the next.
    #[message(Round, 'B', Reply, fields(.._0.iter().flat_map(|it| block_fields(it.id))))]
    Blocks(Vec<Block>),
}

fn block_fields(id: BlockId) -> [(&'static str, Value); 2] {
    [("height", id.height.into()), ("miner", id.miner.into())]
}

fn coin_fields(block: &Block) -> impl Iterator<Item = (&'static str, Value)> {
    block.payments.iter().map(|payment| ("coin", payment.coin.into()))
}

impl Payment {
    /// Who gets the coin, as a word of the message catalogue.
    pub(super) fn receiver(self) -> Value {
        Value::Word(if self.to_shop { "shop" } else { "owner" })
    }
}
