//! How the latest nights have ended, and how many messengers were caught in them.

use super::{Moment, SENDINGS, message_number, other};
use crate::generals::node_state::FIRST;
use crate::generals::protocol_info::note;
use crate::shared::presentation::box_lines::keep_only_status;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Bars, Card, Density, Figure, FigurePlace, Illustration, Noted, Phrase, Sign, Tint, Trail,
};

/// How many of the latest nights are counted.
const NIGHTS_MAX: usize = 1_000;

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    // This view is about all nights, so a general has his rule and nothing of the last one.
    keep_only_status(picture);
    for (card, wanted) in picture.cards.iter_mut().zip(moment.config.wanted) {
        *card = Card::new(Sign::new("Tent"), card.name.take());
        card.status = Some(Phrase::new("rule").with("wanted", wanted));
    }
    picture.trails = Some(losses(moment));
    picture.has_much_traffic = true;
    picture.figure = Some(Figure::Bars(outcomes(moment)));
    picture.figure_place = FigurePlace::Below(55);
    picture.density = Some(Density::Sparse);
}

/// How many plans were caught, and how many of the first confirmations.
fn losses(moment: &Moment<'_>) -> Vec<Trail> {
    let notes = moment.notes(&SENDINGS);
    let plans = notes.iter().enumerate().filter(|(_, note)| note.kind == note::PLANS);
    let first = plans.rev().nth(NIGHTS_MAX - 1).map_or(0, |(place, _)| place);
    let sent = |number| {
        notes[first..].iter().filter(|note| message_number(note) == Some(number)).count() as u64
    };
    let arrow = |number, from, id, tint| {
        let caught = sent(number).saturating_sub(sent(number + 1));
        let words = Phrase::new(id).with("sent", sent(number)).with("caught", caught);
        Trail::arrow(from, other(from), tint).saying(words)
    };
    let plans = arrow(1, FIRST, "plans-caught", Tint::Plain);
    let replies = arrow(2, other(FIRST), "replies-caught", Tint::Warning);
    [plans, replies].into_iter().take(moment.config.last_message() as usize).collect()
}

/// A night is over when the first general has decided.
fn outcomes(moment: &Moment<'_>) -> Bars {
    let notes = moment.notes(&[note::PLANS, note::ATTACKS, note::STAYS]);
    let nights = notes.rsplit(|note| note.kind == note::PLANS);
    let nights = nights.filter(|night| night.iter().any(|note| note.node == FIRST));
    let nights: Vec<&[Noted]> = nights.take(NIGHTS_MAX).collect();
    let bar = |words, attackers: &[NodeId], tint| {
        let has_them = |night: &[Noted]| {
            let mut attacks = night.iter().filter(|note| note.kind == note::ATTACKS);
            attacks.clone().count() == attackers.len()
                && attacks.all(|attack| attackers.contains(&attack.node))
        };
        let count = nights.iter().filter(|night| has_them(night)).count() as u64;
        (words, count, if count > 0 { tint } else { Tint::Quiet })
    };
    let alone = |who| bar(Phrase::new("alone").with("general", who), &[who], Tint::Warning);
    let both = bar(Phrase::new("both"), &[FIRST, other(FIRST)], Tint::Good);
    let neither = bar(Phrase::new("neither"), &[], Tint::Quiet);
    let title = Phrase::new("nights").with("nights", nights.len() as u64);
    let mut bars = Bars::new(title, [both, neither, alone(other(FIRST)), alone(FIRST)].into());
    bars.unit = Some("night-count");
    bars
}
