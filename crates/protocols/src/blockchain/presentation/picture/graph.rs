//! The graph: each miner with the end of its chain and the payment that it waits for, above the
//! tree of blocks.

use super::{Miner, Moment, chip};
use crate::blockchain::message::Block;
use crate::blockchain::payments::confirmations;
use crate::shared::presentation::picture_parts::labelled;
use alloc::vec;
use alloc::vec::Vec;
use core::iter::successors;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Content, Graph, Illustration, Phrase, Row, Sign, Structure, Tint, Tree,
};

/// How many of its last blocks a miner can show.
const BLOCKS_SHOWN: usize = 4;

pub(super) fn picture(moment: &Moment<'_>, miners: &[Miner<'_>], tree: &Tree) -> Illustration {
    let longest = miners.iter().max_by_key(|miner| miner.tip.height);
    let mut graph = Graph::of_boxes(2).needing(1, moment.node_ids());
    graph.key =
        vec![labelled("on-longest", Tint::Plain, true), labelled("on-branch", Tint::Plain, false)];
    Illustration {
        cards: miners
            .iter()
            .map(|miner| card(moment, miner, longest.unwrap_or(miner), tree))
            .collect(),
        structure: Structure::Ring,
        graph: Some(graph),
        ..Illustration::default()
    }
}

/// A miner has the colour of the block on which it builds.
fn card(moment: &Moment<'_>, miner: &Miner<'_>, longest: &Miner<'_>, tree: &Tree) -> Card {
    let name = Phrase::new("miner").with("number", miner.id.0 + 1);
    let mut card = match moment.config.attacker() == Some(miner.id) {
        true => Card::new(Sign::new("VenetianMask"), Some(Phrase::new("attacker"))),
        false => Card::new(Sign::new("Pickaxe"), Some(name)),
    };
    let (status, tint) = if let Some(payment) = miner.payment {
        (chip(payment).text, chip(payment).tint)
    } else if let Some(ignored) = miner.ignored {
        (Phrase::new("ignores").with("height", ignored.value("height")), Tint::Warning)
    } else if miner.secret_tip.is_some() {
        (Phrase::new("mines-in-secret"), Tint::Warning)
    } else {
        let base = tree.branches.iter().find(|branch| branch.nodes.contains(&miner.id));
        let status = Phrase::new("mines").with("height", miner.tip.height + 1);
        (status, base.map_or(Tint::Plain, |branch| branch.cell.tint))
    };
    card.status = Some(status);
    card.tint = Some(tint);
    card.is_filled = miner.secret_tip.is_some();
    card.rows.extend(payment(moment, miner.id));
    card.rows.push(chain(miner, longest, tree));
    // The confirmations that a client waits for take the line of the status.
    if card.rows.len() > 1 {
        card.status = None;
    }
    card
}

/// The heights of the last blocks on which a miner builds, in the colours that they have in the
/// tree. Those that are not on the longest chain are hollow.
fn chain(miner: &Miner<'_>, longest: &Miner<'_>, tree: &Tree) -> Row {
    let tip = miner.secret_tip.unwrap_or(miner.tip);
    let end = tree.branches.iter().find(|branch| branch.nodes.contains(&miner.id));
    let branches = successors(end, |branch| tree.branches.get(*branch.parents.first()?));
    // A miner with a payment stands at the block that it has yet to find.
    let mut found = branches.skip(usize::from(miner.payment.is_some()));
    let cell = |block: &Block| {
        let tint = found.next().map_or(Tint::Plain, |branch| branch.cell.tint);
        Cell::new(
            Phrase::of(block.id.height),
            tint,
            longest.blocks.is_on_chain(longest.tip, block.id),
        )
    };
    let mut cells: Vec<Cell> = miner.blocks.back_from(tip).take(BLOCKS_SHOWN).map(cell).collect();
    cells.reverse();
    let hidden = u64::from(tip.height).saturating_sub(cells.len() as u64);
    Row::disk("own-chain", Content::Log(cells, hidden)).showing(&["last-miner"])
}

/// The confirmations of the payment for which the latest client of a miner waits.
fn payment(moment: &Moment<'_>, me: NodeId) -> Option<Row> {
    let node = moment.memory(me)?;
    let (_, payment) = *node.clients.last()?;
    let count = Phrase::new("depth").with("count", confirmations(node, payment));
    let count = Content::plain(count.with("needed", moment.config.confirmations));
    Some(Row::new(Phrase::new("coin").with("coin", payment.coin), count).showing(&["waits"]))
}
