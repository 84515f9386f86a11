//! The pings and acks: who waits in vain for an ack, and who has just had one through a helper.

use super::{CARDS_MAX, Moment, SUSPECTING, graph};
use crate::swim::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Density, Illustration, Phrase, Tint};

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let mut helped = moment.notes(&[note::REACHED_THROUGH]);
    helped.retain(|note| moment.now.since(note.time).0 < moment.config.period.0 / 2);
    let mut picture = graph::nodes_saying(moment, |member, node| {
        let (status, tint) = if !node.suspicions.is_empty() {
            ("role-suspicious", SUSPECTING)
        } else if helped.iter().any(|note| note.node == member) {
            ("was-helped", Tint::Good)
        } else if node.probe.as_ref().is_some_and(|probe| probe.asked.is_some()) {
            ("asks-helpers", Tint::Hue(2))
        } else {
            ("running", Tint::Plain)
        };
        (Phrase::new(status), tint, tint != Tint::Plain)
    });
    picture.trails = Some(Vec::new());
    picture.density = (moment.members.len() <= CARDS_MAX).then_some(Density::Sparse);
    picture
}
