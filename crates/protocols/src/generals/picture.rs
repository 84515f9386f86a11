//! The picture: what each general knows and will do, and the messengers between them over time.

use super::node_state::FIRST;
use super::protocol_info::note;
use super::{Config, Generals, KnownPlan};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, LaneEvent, Lanes,
    PastNote, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, Value};

/// How many of the latest nights are counted.
const NIGHTS_MAX: u64 = 1_000;
/// How many of the latest notes the lanes are made of.
const NOTES_MAX: usize = 256;

pub(super) fn illustrate(moment: &Illustrated<'_, Generals>) -> Illustration {
    let mut picture = Illustration::default();
    for (general, node, _) in moment.nodes() {
        picture.cards.push(card(moment.config, general.id, node.and_then(|node| node.plan)));
    }
    picture.tally = Some(nights(&moment.past.notes(&[note::PLANS, note::ATTACKS, note::STAYS])));
    picture.figure = Some(Figure::Lanes(lanes(moment)));
    picture.figure_place = FigurePlace::Below(52);
    picture
}

fn card(config: &Config, general: NodeId, plan: Option<KnownPlan>) -> Card {
    let is_ready = plan.map(|plan| plan.is_confirmed_for(general, config));
    let (status, sign, tint) = match (plan.and_then(|plan| plan.attacked), is_ready) {
        (Some(true), _) => ("attacks", Sign::new("Swords"), Tint::Good),
        (Some(false), _) => ("stays", Sign::new("Tent"), Tint::Plain),
        (None, Some(true)) => ("ready", Sign::new("Flag"), Tint::Good),
        (None, Some(false)) => ("unsure", Sign::new("CircleHelp"), Tint::Warning),
        (None, None) => ("no-plan", Sign::new("Tent"), Tint::Plain),
    };
    let mut card = Card::new(sign, Some(Phrase::new("general").with("number", general.0 + 1)));
    (card.status, card.tint) = (Some(Phrase::new(status)), Some(tint));
    let count = Phrase::new("count").with("wanted", config.wanted[general.index()]);
    let count = count.with("has", plan.map_or(0, KnownPlan::confirmations));
    card.rows.push(Row::memory("confirmations", Content::plain(count)));
    card.rows.push(Row::memory("attack-in", Content::Timer));
    card
}

/// How the nights have ended. One is over when the first general has decided.
fn nights(notes: &[PastNote]) -> (Phrase, Tint) {
    let (mut by_attackers, mut counted) = ([0_u64; 3], 0);
    for night in notes.rsplit(|(.., told)| told.kind == note::PLANS) {
        if counted < NIGHTS_MAX && night.iter().any(|(_, general, _)| *general == FIRST) {
            let attackers = night.iter().filter(|(.., told)| told.kind == note::ATTACKS).count();
            by_attackers[attackers.min(2)] += 1;
            counted += 1;
        }
    }
    let [neither, alone, both] = by_attackers;
    let phrase = Phrase::new("nights").with("nights", counted).with("neither", neither);
    (phrase.with("alone", alone).with("both", both), Tint::Plain)
}

/// For each general, since when he is unsure or will attack, and what he did in the end.
fn lanes(moment: &Illustrated<'_, Generals>) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|general| general.id).collect());
    let kinds = [note::PLANS, note::LEARNS_PLAN, note::IS_CONFIRMED, note::ATTACKS, note::STAYS];
    let notes = moment.past.notes(&kinds);
    let (notes, crashes) = (&notes[notes.len().saturating_sub(NOTES_MAX)..], moment.past.crashes());
    for general in moment.members.iter().map(|general| general.id) {
        let wanted = moment.config.wanted[general.index()];
        let mut bars: Vec<Bar> = Vec::new();
        for &(time, _, told) in notes.iter().filter(|(_, node, _)| *node == general) {
            let is_ready = match told.kind {
                note::PLANS | note::LEARNS_PLAN => Some(wanted == 0),
                note::IS_CONFIRMED if wanted > 0 && told.args[0] == Value::from(wanted) => {
                    Some(true)
                }
                note::IS_CONFIRMED => continue,
                _ => None,
            };
            if let Some(last) = bars.last_mut() {
                last.until.get_or_insert(time);
            }
            let (words, tint) = match (is_ready, told.kind) {
                (Some(true), _) => (Phrase::new("ready"), Tint::Good),
                (Some(false), _) => (Phrase::new("unsure"), Tint::Warning),
                (None, note::ATTACKS) => (Phrase::new("attacks"), Tint::Good),
                (None, _) => (Phrase::new("stays"), Tint::Plain),
            };
            match is_ready {
                Some(_) => bars.push(Bar::new(general, time, Cell::new(words, tint, false))),
                None => lanes.events.push(LaneEvent::new(general, time, Some(words), tint)),
            }
        }
        // A crash makes him forget the plan.
        for bar in &mut bars {
            let crash = crashes.iter().find(|(time, node)| *node == general && *time >= bar.from);
            bar.until = crash.map(|(time, _)| *time).into_iter().chain(bar.until).min();
        }
        lanes.bars.extend(bars);
    }
    lanes.events.sort_by_key(|event| event.time);
    lanes
}
