//! The pictures: the tree of all blocks, the way of one coin, and two copies of the chain.

mod graph;
mod chain;
mod coin;
mod copies;
mod traffic;

use crate::blockchain::Blockchain;
use crate::blockchain::block_tree::BlockTree;
use crate::blockchain::message::{BlockId, Payment};
use crate::blockchain::protocol_info::note;
use crate::shared::presentation::picture_parts::show;
use crate::shared::presentation::service_graph::keep_rows_of;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Density, Figure, FigurePlace, Illustrated, Illustration, Noted, Phrase, Structure, Tint,
};
use faultline_kernel::{Choice, NodeId, ShortText};

type Moment<'a> = Illustrated<'a, Blockchain>;

/// How many blocks or payments of one miner are looked at.
const BLOCKS_MAX: usize = 96;
/// So many miners stand in one row.
const ROW_MAX: usize = 5;
/// The colour of a branch that leaves the trunk.
const RIVAL: Tint = Tint::Hue(2);

#[derive(Clone, Copy, Choice)]
pub(crate) enum View {
    /// Each miner with the end of its chain, above the tree of blocks.
    Graph,
    /// The miners with their messages, above the tree of blocks.
    Network,
    /// The same tree, large.
    Chain,
    /// The payments with the latest coin, and who has it in the end.
    Coin,
    /// The copy of one miner below the longest chain.
    Copies,
}

/// What a miner knows; while it is down, what its disk has.
struct Miner<'a> {
    id: NodeId,
    blocks: &'a BlockTree,
    /// The end of the public chain that it follows, and that of its secret one.
    tip: BlockId,
    secret_tip: Option<BlockId>,
    /// The first payment that it would put into its next block.
    payment: Option<Payment>,
    /// The last block that it has ignored, if its chain has not come so far since.
    ignored: Option<Noted>,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let miners = miners(moment);
    let tree = chain::tree(&miners, moment.config.confirmations);
    let mut picture = graph::picture(moment, &miners, &tree);
    // Two rows in a zigzag leave space for messages.
    let zigzag = (2, FigurePlace::Below(62));
    let compact = if miners.len() <= ROW_MAX { (1, FigurePlace::Below(72)) } else { zigzag };
    let (figure, (rows, place)) = match moment.view() {
        View::Graph => {
            show(&mut picture, Figure::Tree(tree), FigurePlace::Below(46));
            return traffic::with_traffic(picture);
        }
        View::Network => (tree, zigzag),
        View::Chain => (tree, compact),
        View::Coin => (coin::board(moment), (2, FigurePlace::Alone)),
        View::Copies => (copies::board(moment, &miners), compact),
    };
    let places = (0..=u8::MAX).take(miners.len()).map(|column| [column, column % rows]);
    picture.structure = Structure::Places(places.collect());
    keep_rows_of(&mut picture, &[]);
    if let Some(graph) = &mut picture.graph {
        // The key is about the blocks in the boxes.
        graph.key.clear();
        graph.keeps_places = true;
    }
    show(&mut picture, Figure::Tree(figure), place);
    picture.trails = Some(Vec::new());
    picture.has_quiet_clients = true;
    picture.has_much_traffic = true;
    picture.density = Some(Density::Medium);
    picture
}

fn miners<'a>(moment: &Moment<'a>) -> Vec<Miner<'a>> {
    let (ignored, mut miners) = (moment.notes(&[note::IGNORES_BLOCK]), Vec::new());
    for (member, node, disk) in moment.nodes() {
        let blocks = node.map_or(&disk.blocks, |node| &node.blocks);
        let tip = node.map_or_else(|| blocks.longest(), |node| node.tip);
        let secret = node.and_then(|node| node.secret.as_ref());
        let secret_tip = secret.map(|secret| secret.tip);
        let payment = node.and_then(|node| {
            let open = node.mempool.open.iter().take(BLOCKS_MAX).map(|it| node.payments[*it]);
            let mut payments = secret.map(|secret| secret.payment).into_iter().chain(open);
            payments.find(|payment| !blocks.is_spent(secret_tip.unwrap_or(tip), payment.coin))
        });
        let ignored = ignored.iter().copied().rfind(|it| it.node == member.id);
        let ignored = ignored.filter(|it| it.number("height") > Some(tip.height.into()));
        miners.push(Miner { id: member.id, blocks, tip, secret_tip, payment, ignored });
    }
    miners
}

fn chip(payment: Payment) -> Cell {
    let words = Phrase::new("payment").with("coin", payment.coin);
    let tint = if payment.to_shop { Tint::Good } else { Tint::Warning };
    Cell::new(words.with("receiver", payment.receiver()), tint, true)
}

fn heading(height: u32, tint: Tint, filled: bool) -> Cell {
    Cell::new(Phrase::new("block").with("height", height), tint, filled)
}

/// The colour of a chain without payments.
fn trunk() -> Tint {
    Tint::Of(ShortText::new("blue").into())
}
