//! The picture: a card for each node. A phrase `ID` has its text `picture-ID` in `en.ftl`.

use super::{Disk, Echo, Node};
use alloc::vec;
use faultline_kernel::illustration::{Card, Content, Illustrated, Illustration, Phrase, Row, Sign};

pub(super) fn illustrate(moment: &Illustrated<'_, Echo>) -> Illustration {
    let mut picture = Illustration::default();
    picture.cards = moment.nodes().map(|(_, node, disk)| card(node, disk)).collect();
    picture
}

/// `node` is `None` while the node is down. A card has the same rows at every moment.
fn card(node: Option<&Node>, disk: &Disk) -> Card {
    let number = |number: Option<u32>| {
        number.map_or(Content::Nothing, |number| Content::plain(Phrase::of(number)))
    };
    // Without a name of its own, a node is called by its id.
    let mut card = Card::new(Sign::SERVER, None);
    card.rows = vec![
        Row::disk("waits-for", number(disk.asking)),
        Row::memory("retry", Content::Timer),
        Row::memory("replies", number(node.map(|node| node.echoes))),
    ];
    card
}
