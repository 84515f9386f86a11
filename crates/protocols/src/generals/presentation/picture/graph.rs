//! The graph: what each general will do, his confirmations, and what became of his last message.

use super::messengers::{Sending, latest_sendings};
use super::{Moment, newest_plan, other};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustration, Phrase, Row, Sign, Structure, Tint,
};

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let (generals, sendings) = (moment.node_ids(), latest_sendings(moment));
    Illustration {
        cards: generals.iter().map(|me| card(moment, *me, &sendings)).collect(),
        structure: Structure::Places(vec![[0, 0], [2, 0]]),
        has_quiet_clients: true,
        graph: Some(Graph::of_boxes(3).needing(generals.len(), generals)),
        ..Illustration::default()
    }
}

/// How long it is until the attack.
pub(super) fn countdown(moment: &Moment<'_>) -> Phrase {
    let plans =
        Vec::from_iter(moment.node_ids().into_iter().filter_map(|me| newest_plan(moment, me)));
    // A script or the reader can let a general's timer run out early.
    let is_decided = |time| plans.iter().any(|it| it.attack_at == time && it.attacked.is_some());
    match plans.first() {
        None => Phrase::new("nothing-planned"),
        Some(plan) if plan.attack_at <= moment.now || is_decided(plan.attack_at) => {
            Phrase::new("time-is-up")
        }
        Some(plan) => Phrase::new("attack-in")
            .with("count", plan.attack_at.since(moment.now).0.div_ceil(1_000)),
    }
}

fn card(moment: &Moment<'_>, me: NodeId, sendings: &[Sending]) -> Card {
    let plan = newest_plan(moment, me);
    let is_joined = newest_plan(moment, other(me)).is_some_and(|it| it.attacked == Some(true));
    let attacked = plan.and_then(|plan| plan.attacked);
    let is_ready = plan.map(|plan| plan.is_confirmed_for(me, moment.config));
    let (status, sign, tint) = match (attacked, is_ready) {
        (Some(true), _) if is_joined => ("attacks", Sign::new("Swords"), Tint::Good),
        (Some(true), _) => ("attacks-alone", Sign::new("Swords"), Tint::Warning),
        (Some(false), _) | (None, None) => ("stays", Sign::new("Tent"), Tint::Plain),
        (None, Some(true)) => ("ready", Sign::new("Flag"), Tint::Good),
        (None, Some(false)) => ("unsure", Sign::new("CircleHelp"), Tint::Plain),
    };
    let mut card = Card::new(sign, Some(Phrase::new("general").with("number", me.0 + 1)));
    card.status = Some(Phrase::new(status));
    card.tint = Some(tint);
    card.is_filled = attacked == Some(true);
    let Some(plan) = plan else {
        card.rows.push(Row::memory("no-plan", Content::Blank).showing(&["attack-at"]));
        return card;
    };
    let count = Phrase::new("has-of-wanted").with("count", plan.confirmations());
    let count = count.with("wanted", moment.config.wanted[me.index()]);
    card.rows.push(Row::memory("confirmations", Content::plain(count)).showing(&["wanted"]));
    card.rows.extend(sendings.iter().rfind(|it| it.general == me).map(|it| fate(moment, it)));
    card
}

/// What became of the messengers of a message. Its sender does not know this.
fn fate(moment: &Moment<'_>, sending: &Sending) -> Row {
    let all = u64::from(moment.config.messengers);
    let (id, tint) = match (sending.arrived, sending.on_way) {
        (0, 0) => ("all-lost", Tint::Warning),
        (0, _) => ("is-sent", Tint::Plain),
        (arrived, _) if arrived < all => ("some-arrived", Tint::Good),
        _ => ("arrived", Tint::Good),
    };
    let words = Phrase::new(id).with("count", sending.arrived);
    Row::memory(
        if sending.number == 1 { "his-plan" } else { "his-reply" },
        Content::Words(words, tint),
    )
}
