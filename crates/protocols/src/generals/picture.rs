//! The picture: the messengers between the generals over time, and what each will do. The focus
//! `nights` counts how the nights have ended, and `messengers` what became of each messenger.

use super::node_state::FIRST;
use super::protocol_info::note;
use super::{Config, Generals, KnownPlan};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Bars, Card, Cell, Column, Content, Figure, FigurePlace, Grid, Illustrated,
    Illustration, LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Row, Sign, Tint, Trace,
};
use faultline_kernel::{NodeId, Time, Value};

/// How many of the latest nights are counted.
const NIGHTS_MAX: u64 = 1_000;
/// How many of the latest notes the lanes are made of.
const NOTES_MAX: usize = 256;
/// Up to so many messages in a night, each says what it means. More have only their numbers.
const WORDED_MAX: u32 = 3;
/// How many of the latest messages have a row for their messengers, and how many of these a cell.
const ROWS_MAX: usize = 4;
const MESSENGERS_MAX: u32 = 24;

pub(super) fn illustrate(moment: &Illustrated<'_, Generals>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    for (general, node, _) in moment.nodes() {
        picture.cards.push(card(config, general.id, node.and_then(|node| node.plan)));
    }
    if let [alone] = &mut picture.cards.iter_mut().filter(|it| it.is_filled).collect::<Vec<_>>()[..]
    {
        alone.tint = Some(Tint::Warning);
    }
    picture.has_quiet_clients = true;
    if moment.focus == "nights" {
        let notes = moment.past.notes(&[note::PLANS, note::ATTACKS, note::STAYS]);
        picture.figure = Some(Figure::Bars(nights(&notes)));
        for (card, wanted) in picture.cards.iter_mut().zip(config.wanted) {
            (card.sign, card.tint) = (Some(Sign::new("Tent")), Some(Tint::Plain));
            (card.status, card.is_filled) =
                (Some(Phrase::new("rule").with("wanted", wanted)), false);
            card.rows.clear();
        }
        (picture.traces, picture.has_much_traffic) = (Some(first_messages(moment)), true);
        picture.figure_place = FigurePlace::Below(55);
        picture.stage_needed = Some([660, 390]);
    } else if moment.focus == "messengers" {
        let (grid, traces) = messengers(moment);
        picture.figure = Some(Figure::Grid(grid));
        (picture.traces, picture.has_much_traffic) = (Some(traces), true);
        picture.figure_place = FigurePlace::Below(58);
        picture.stage_needed = Some([800, 460]);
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

/// How many of the latest plans were caught, and how many of the first confirmations. The colours
/// are those of the bars that this leads to.
fn first_messages(moment: &Illustrated<'_, Generals>) -> Vec<Trace> {
    let notes = moment.past.notes(&[note::PLANS, note::LEARNS_PLAN, note::IS_CONFIRMED]);
    let mut counts = [0_u64; 3];
    for number in notes.iter().rev().filter_map(number_of).filter(|it| *it <= 3) {
        if counts[0] < NIGHTS_MAX {
            counts[number as usize - 1] += 1;
        }
    }
    let arrow = |from: u32, id| {
        let [sent, arrived] = [from, from + 1].map(|it| counts[it as usize]);
        let words = Phrase::new(id).with("sent", sent).with("caught", sent.saturating_sub(arrived));
        Trace::arrow(NodeId(from), NodeId(1 - from), [Tint::Plain, Tint::Warning][from as usize])
            .saying(words)
    };
    let arrows = [arrow(0, "plans-caught"), arrow(1, "replies-caught")];
    arrows.into_iter().take(moment.config.last_message() as usize).collect()
}

/// What became of a messenger, as a sign.
fn fate(words: Phrase, fate: usize) -> Cell {
    let (sign, tint) = [
        (Sign::new("Check"), Tint::Good),
        (Sign::new("Footprints"), Tint::Plain),
        (Sign::new("X"), Tint::Warning),
    ][fate];
    let mut cell = Cell::new(words, tint, fate == 0);
    cell.sign = Some(sign);
    cell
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
        (alone(NodeId(1)), second, Tint::Warning),
        (alone(FIRST), first, if first > 0 { Tint::Warning } else { Tint::Quiet }),
    ];
    let mut bars = Bars::new(Phrase::new("nights").with("nights", counted), bars.into());
    bars.unit = Some("night-count");
    bars
}

/// A row for each of the latest messages, with a cell for each messenger who carried it: first
/// the caught ones, and last those who have arrived, whom a narrow stage thus keeps.
/// One message of the last night has an arrow, unless all its messengers were caught.
fn messengers(moment: &Illustrated<'_, Generals>) -> (Grid, Vec<Trace>) {
    let notes = moment.past.notes(&[note::PLANS, note::LEARNS_PLAN, note::IS_CONFIRMED]);
    let (mut night, mut sendings) = (0_u64, Vec::new());
    for past in &notes {
        night += u64::from(past.2.kind == note::PLANS);
        let number = number_of(past).filter(|it| *it <= moment.config.last_message().into());
        sendings.extend(number.map(|number| (past.0, past.1, night, number)));
    }
    let sendings = &sendings[sendings.len().saturating_sub(ROWS_MAX)..];
    let count = moment.config.messengers.min(MESSENGERS_MAX);
    let (last_night, mut traces) = (night, Vec::<Trace>::new());
    let mut grid = Grid::with_rows(Phrase::new("messengers"), Vec::new());
    grid.columns = (0..count).map(|_| Column::new(Phrase::default(), Vec::new())).collect();
    for (place, &(time, general, night, number)) in sendings.iter().enumerate() {
        let next = sendings[place + 1..].iter().find(|it| it.1 == general).map(|it| it.0);
        let arrivals = moment.past.arrivals(NodeId(u32::from(general == FIRST)));
        let is_own = |at| at >= time && next.is_none_or(|next| at < next);
        let arrived = arrivals.iter().filter(|it| is_own(it.time)).count();
        let on_way = moment.in_flight.iter().filter(|it| it.0 == general && next.is_none()).count();
        let name = Phrase::new("sending").with("night", night);
        grid.rows.push((name.with("number", general.0 + 1), None));
        let all = moment.config.messengers;
        let tally = |id| Phrase::new(id).with("count", arrived as u64).with("all", all);
        if night == last_night && next.is_none() && (on_way == 0 || traces.is_empty()) {
            let arrow = Trace::arrow(general, NodeId(u32::from(general == FIRST)), Tint::Good);
            let arrow = match on_way {
                0 => arrow.saying(tally("got-through").with("number", number)),
                _ => arrow.weak().saying(tally("under-way").with("on-way", on_way as u64)),
            };
            traces = (arrived + on_way > 0).then_some(arrow).into_iter().collect();
        }
        for (rank, column) in grid.columns.iter_mut().rev().enumerate() {
            let kind = usize::from(rank >= arrived) + usize::from(rank >= arrived + on_way);
            column.cells.push(Some(fate(Phrase::default(), kind)));
        }
    }
    let fates = ["arrived", "on-way", "caught"].into_iter().enumerate();
    grid.key = fates.map(|(kind, id)| fate(Phrase::new(id), kind)).collect();
    grid.rows.resize(ROWS_MAX, (Phrase::default(), None));
    grid.columns.iter_mut().for_each(|column| column.cells.resize(ROWS_MAX, None));
    (grid, traces)
}

/// The place in the exchange of the message that follows this note.
fn number_of(&(_, general, told): &PastNote) -> Option<u64> {
    match (told.kind, told.args[0]) {
        (note::PLANS, _) => Some(1),
        (note::LEARNS_PLAN, _) => Some(2),
        (note::IS_CONFIRMED, Value::Number(count)) => Some(2 * count + 1 + u64::from(general.0)),
        _ => None,
    }
}

/// The messages that a general sends on this note, in his colour.
fn arrow(config: &Config, past: &PastNote) -> Option<LaneArrow> {
    let (time, general, number) = (past.0, past.1, number_of(past)?);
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

/// Whether only one general has attacked in the night that has this time.
fn is_alone(notes: &[PastNote], time: Time) -> bool {
    let night =
        notes.split(|it| it.2.kind == note::PLANS).find(|it| it.iter().any(|it| it.0 == time));
    night.is_some_and(|it| it.iter().filter(|it| it.2.kind == note::ATTACKS).count() == 1)
}

/// For each general, since when he is unsure or will attack, and what he did in the end.
fn lanes(moment: &Illustrated<'_, Generals>) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|general| general.id).collect());
    let kinds = [note::PLANS, note::LEARNS_PLAN, note::IS_CONFIRMED, note::ATTACKS, note::STAYS];
    let notes = moment.past.notes(&kinds);
    lanes.bands = bands(&notes);
    if moment.config.last_message() > WORDED_MAX {
        // One night of many messages needs the whole width.
        lanes.since = lanes.bands.last().map(|night| night.from);
    }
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
                (None, note::ATTACKS) if is_alone(notes, time) => {
                    (Phrase::new("attacks-alone"), Tint::Warning)
                }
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
    match moment.config.last_message() > WORDED_MAX {
        true => mark_risks(&mut lanes.bars),
        false => name_wait(&mut lanes.bars),
    }
    lanes
}

/// The time in which a general will attack while the other is not sure is a bar of its own.
fn mark_risks(bars: &mut Vec<Bar>) {
    let doubts: Vec<Bar> = bars.iter().filter(|it| it.cell.tint != Tint::Good).cloned().collect();
    let mut risks = Vec::new();
    bars.retain_mut(|bar| {
        let lasts = |it: &&Bar| it.from <= bar.from && it.until.is_none_or(|end| end > bar.from);
        let doubt = doubts.iter().filter(|it| it.node != bar.node).find(lasts);
        let Some(doubt) = doubt.filter(|_| bar.cell.tint == Tint::Good) else { return true };
        let cell = Cell::new(Phrase::new("at-risk"), Tint::Warning, true);
        let mut risk = Bar::new(bar.node, bar.from, cell);
        risk.until = doubt.until.into_iter().chain(bar.until).min();
        let rest = risk.until.filter(|end| Some(*end) != bar.until);
        risks.push(risk);
        bar.from = rest.unwrap_or(bar.from);
        rest.is_some()
    });
    bars.extend(risks);
    bars.sort_by_key(|bar| bar.from);
}

/// The last doubt of the first general says so if a confirmation has ended it, which keeps the
/// width for its messages.
fn name_wait(bars: &mut [Bar]) {
    let is_doubt = |it: &Bar| it.node == FIRST && it.cell.tint == Tint::Warning;
    if let Some(place) = bars.iter().rposition(is_doubt)
        && let [doubt, next, ..] = &mut bars[place..]
        && (next.node, Some(next.from)) == (FIRST, doubt.until)
    {
        doubt.cell.text = Phrase::new("awaits");
    }
}
