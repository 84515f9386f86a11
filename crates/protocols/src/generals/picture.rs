//! The picture: the messengers between the generals over time, and what each will do. The focus
//! `nights` counts how the nights have ended.

use super::node_state::FIRST;
use super::protocol_info::note;
use super::{Config, Generals, KnownPlan};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Bars, Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration,
    LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, Value};

/// How many of the latest nights are counted.
const NIGHTS_MAX: u64 = 1_000;
/// How many of the latest notes the lanes are made of.
const NOTES_MAX: usize = 256;
/// Up to so many messages in a night, each says what it means. More have only their numbers.
const WORDED_MAX: u32 = 3;

pub(super) fn illustrate(moment: &Illustrated<'_, Generals>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    for (general, node, _) in moment.nodes() {
        picture.cards.push(card(config, general.id, node.and_then(|node| node.plan)));
    }
    picture.has_quiet_clients = true;
    if moment.focus == "nights" {
        let notes = moment.past.notes(&[note::PLANS, note::ATTACKS, note::STAYS]);
        picture.figure = Some(Figure::Bars(nights(&notes)));
        picture.figure_place = FigurePlace::Below(55);
        picture.stage_needed = Some([660, 390]);
    } else {
        picture.figure = Some(Figure::Lanes(lanes(moment)));
        picture.figure_place = FigurePlace::Alone;
        let is_busy = config.last_message() > WORDED_MAX || config.messengers > 1;
        picture.stage_needed = Some(if is_busy { [880, 420] } else { [790, 420] });
    }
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
    card.is_filled = status == "attacks";
    let count = Phrase::new("count").with("wanted", config.wanted[general.index()]);
    let count = count.with("has", plan.map_or(0, KnownPlan::confirmations));
    card.rows.push(Row::memory("confirmations", Content::plain(count)));
    card
}

/// How the nights have ended. One is over when the first general has decided.
fn nights(notes: &[PastNote]) -> Bars {
    let (mut counts, mut counted) = ([[0_u64; 2]; 2], 0);
    for night in notes.rsplit(|(.., told)| told.kind == note::PLANS) {
        if counted < NIGHTS_MAX && night.iter().any(|(_, general, _)| *general == FIRST) {
            let attacks = |is_first: bool| {
                let mut own = night.iter().filter(|it| (it.1 == FIRST) == is_first);
                usize::from(own.any(|(.., told)| told.kind == note::ATTACKS))
            };
            counts[attacks(true)][attacks(false)] += 1;
            counted += 1;
        }
    }
    let [[neither, second], [first, both]] = counts;
    let alone = |general: NodeId| Phrase::new("alone").with("general", general);
    let bars = [
        (Phrase::new("both"), both, Tint::Good),
        (Phrase::new("neither"), neither, Tint::Quiet),
        (alone(FIRST), first, Tint::Warning),
        (alone(NodeId(1)), second, Tint::Warning),
    ];
    let mut bars = Bars::new(Phrase::new("nights").with("nights", counted), bars.into());
    bars.unit = Some("night-count");
    bars
}

/// The messages that a general sends on this note, in his colour.
fn arrow(config: &Config, &(time, general, told): &PastNote) -> Option<LaneArrow> {
    let number = match (told.kind, told.args[0]) {
        (note::PLANS, _) => 1,
        (note::LEARNS_PLAN, _) => 2,
        (note::IS_CONFIRMED, Value::Number(count)) => 2 * count + 1 + u64::from(general.0),
        _ => return None,
    };
    let id = if config.last_message() > WORDED_MAX { "numbered" } else { "message" };
    let words = Phrase::new(id).with("number", number);
    Some(LaneArrow::sent(general, time, Some(words), Tint::node(general)))
}

/// Each night, from the plan to the time of the attack.
fn bands(notes: &[PastNote]) -> Vec<Band> {
    let (mut bands, mut count) = (Vec::<Band>::new(), 0_u64);
    for (time, _, told) in notes.iter().filter(|it| it.1 == FIRST) {
        let is_over = [note::PLANS, note::ATTACKS, note::STAYS].contains(&told.kind);
        if let Some(last) = bands.last_mut().filter(|_| is_over) {
            last.until.get_or_insert(*time);
        }
        if told.kind == note::PLANS {
            count += 1;
            let name = Phrase::new("night").with("number", count);
            bands.push(Band::new(*time, name, Tint::Plain));
        }
    }
    bands
}

/// For each general, since when he is unsure or will attack, and what he did in the end.
fn lanes(moment: &Illustrated<'_, Generals>) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|general| general.id).collect());
    let kinds = [note::PLANS, note::LEARNS_PLAN, note::IS_CONFIRMED, note::ATTACKS, note::STAYS];
    let notes = moment.past.notes(&kinds);
    lanes.bands = bands(&notes);
    let (notes, crashes) = (&notes[notes.len().saturating_sub(NOTES_MAX)..], moment.past.crashes());
    lanes.arrows = notes.iter().filter_map(|note| arrow(moment.config, note)).collect();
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
            let cell = Cell::new(words, tint, is_ready.is_none());
            if is_ready.is_some() {
                bars.push(Bar::new(general, time, cell));
            } else {
                let mut event = LaneEvent::new(general, time, None, tint);
                event.stamp.push(cell);
                lanes.events.push(event);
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
