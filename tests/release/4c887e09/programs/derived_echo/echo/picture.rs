//! The picture: a card for each node, and below them the messages along the time. A phrase `ID` has
//! its text `picture-ID` in `en.ftl`.

use super::protocol_info::note;
use super::{Disk, Echo, Node};
use alloc::vec;
use faultline_kernel::illustration::{
    Card, Content, Figure, FigurePlace, Illustrated, Illustration, LaneEvent, Lanes, Phrase,
    Row, Sign, Tint,
};

pub(super) fn illustrate(moment: &Illustrated<'_, Echo>) -> Illustration {
    let mut picture = Illustration::default();
    picture.cards = moment.nodes().map(|(_, node, disk)| card(node, disk)).collect();
    let lanes = lanes(moment);
    (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Below(52));
    picture.stage_needed = Some([780, 460]);
    picture
}

/// The messages along the time, and the timeouts.
fn lanes(moment: &Illustrated<'_, Echo>) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|member| member.id).collect());
    // No node remembers when its timer ran out, but the notes of the run tell it.
    for (time, node, _) in moment.past.notes(&[note::ASKS_AGAIN]) {
        let words = Some(Phrase::new("timeout"));
        lanes.events.push(LaneEvent::new(node, time, words, Tint::Warning));
    }
    lanes
}

/// `node` is `None` while the node is down. A card has the same rows at every moment.
fn card(node: Option<&Node>, disk: &Disk) -> Card {
    let asking = disk.asking.map_or(Content::Nothing, |number| Content::plain(Phrase::of(number)));
    // Without a name of its own, a node is called by its id.
    let mut card = Card::new(Sign::SERVER, None);
    // Without a status it shows its role.
    let replies = node.map(|node| node.echoes).filter(|count| *count > 0 && disk.asking.is_none());
    card.status = replies.map(|count| Phrase::new("replies").with("count", count));
    card.rows = vec![Row::disk("waits-for", asking), Row::memory("retry", Content::Timer)];
    card
}
