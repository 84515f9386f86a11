//! The pings and acks: who waits in vain for an ack, and who has just had one through a helper.

use super::super::protocol_info::note;
use super::{CARDS_MAX, Moment};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Card, Density, Illustration, Phrase, Tint};

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let mut helped = moment.notes(&[note::REACHED_THROUGH]);
    helped.retain(|note| moment.now.since(note.time).0 < moment.config.period.0 / 2);
    let mut picture = Illustration::default();
    for (member, node, _) in moment.nodes() {
        let mut card = Card::default();
        if let Some(node) = node {
            let (status, tint) = if !node.suspicions.is_empty() {
                ("role-suspicious", Tint::Warning)
            } else if helped.iter().any(|note| note.node == member.id) {
                ("was-helped", Tint::Good)
            } else if node.probe.as_ref().is_some_and(|probe| probe.asked.is_some()) {
                ("asks-helpers", Tint::Hue(2))
            } else {
                ("running", Tint::Plain)
            };
            card.status = Some(Phrase::new(status));
            card.tint = Some(tint);
            card.is_filled = tint != Tint::Plain;
        }
        picture.cards.push(card);
    }
    picture.discs = true;
    picture.traces = Some(Vec::new());
    picture.density = (moment.members.len() <= CARDS_MAX).then_some(Density::Sparse);
    picture.has_much_traffic = true;
    picture
}
