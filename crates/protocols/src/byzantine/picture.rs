//! The picture: what each lieutenant was told by whom, what he makes of it, and where a traitor
//! has lied.

use super::config::COMMANDER;
use super::protocol_info::note;
use super::{Byzantine, Config, KnownOrder, Order, show};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Column, Content, Figure, Grid, Illustrated, Illustration, Phrase, Row, Sign,
    Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, Value};

/// Up to so many generals, the reports are on the cards; with more, in a table.
const ON_CARDS_MAX: u32 = 4;

type Moment<'a> = Illustrated<'a, Byzantine>;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let config = moment.config;
    let has_table = !config.signed && config.generals > ON_CARDS_MAX;
    let mut picture = Illustration::default();
    picture.stage_needed = Some([660, 400]);
    picture.structure = Structure::Ring;
    for general in config.not_on(&[]) {
        let mut card = heading(config, general, known(moment, general));
        card.rows = match general {
            COMMANDER => Vec::new(),
            _ if config.signed => signed_orders(moment, general),
            _ if has_table => Vec::new(),
            _ => reports(config, general, known(moment, general)),
        };
        picture.cards.push(card);
    }
    picture.traces = Some(orders_and_lies(moment));
    picture.figure = has_table.then(|| Figure::Grid(table(moment)));
    picture
}

fn known<'a>(moment: &Moment<'a>, general: NodeId) -> Option<&'a KnownOrder> {
    moment.storages[general.index()].node.as_ref()?.known_order.as_ref()
}

fn short_name(general: NodeId) -> Phrase {
    if general == COMMANDER { Phrase::new("commander") } else { Phrase::of(general) }
}

fn tint(order: Order) -> Tint {
    Tint::Hue(if order == Order::Attack { 1 } else { 2 })
}

fn sign(order: Order) -> Sign {
    if order == Order::Attack { Sign::new("Swords") } else { Sign::new("Undo2") }
}

/// The name of a general, and what he does.
fn heading(config: &Config, general: NodeId, known: Option<&KnownOrder>) -> Card {
    let name = Phrase::new("name").with("number", general.0 + 1);
    let mut card = Card::new(Sign::new("Tent"), Some(name));
    card.tint = Some(Tint::Plain);
    if config.is_traitor(general) {
        (card.sign, card.tint) = (Some(Sign::new("VenetianMask")), Some(Tint::Warning));
    } else if let Some(order) = known.and_then(|known| known.decided) {
        (card.sign, card.tint) = (Some(sign(order)), Some(tint(order)));
        if general != COMMANDER && !config.signed && !config.trust_commander {
            let votes = known.map(|known| show::votes(config, known, general)).unwrap_or_default();
            let count = votes.iter().filter(|(_, vote)| *vote == order).count() as u64;
            let majority = Phrase::new("majority").with("order", order.word()).with("count", count);
            card.status = Some(majority.with("of", votes.len() as u64));
        }
    }
    card
}

/// What this lieutenant counts as the word of another general.
fn report(config: &Config, me: NodeId, known: Option<&KnownOrder>, of: NodeId) -> Option<Order> {
    let votes = show::votes(config, known?, me);
    votes.into_iter().find(|(from, _)| *from == of).map(|(_, order)| order)
}

fn reports(config: &Config, me: NodeId, known: Option<&KnownOrder>) -> Vec<Row> {
    let row = |other| {
        let order = report(config, me, known, other);
        let said = order.map(|order| Content::Words(Phrase::of(order.word()), tint(order)));
        Row::new(short_name(other), said.unwrap_or_default())
    };
    config.not_on(&[me]).map(row).collect()
}

/// For each order, from whom the lieutenant has it with valid signatures, or that it was forged.
fn signed_orders(moment: &Moment<'_>, me: NodeId) -> Vec<Row> {
    let row = |order: Order| {
        let content = known(moment, me).and_then(|known| {
            let path = known.heard.iter().find(|(_, heard)| **heard == order).map(|it| it.0);
            if let Some(from) = path.and_then(|path| path.last()) {
                let phrase = Phrase::new("signed").with_phrase("general", short_name(*from));
                return Some(Content::Words(phrase, tint(order)));
            }
            let is_forged =
                forgeries(moment).any(|(_, to, forged)| (to, forged) == (me, order.word()));
            is_forged.then(|| Content::Words(Phrase::new("forged"), Tint::Warning))
        });
        Row::new(Phrase::of(order.word()), content.unwrap_or_default())
    };
    [Order::Attack, Order::Retreat].map(row).into()
}

/// The forgeries of the last order that have arrived: sender, receiver and order.
fn forgeries(moment: &Moment<'_>) -> impl Iterator<Item = (NodeId, NodeId, Value)> {
    let notes = moment.past.notes(&[note::FINDS_FORGERY, note::ACCEPTS_FORGERY, note::GIVES_ORDER]);
    let latest = notes.into_iter().rev().take_while(|(.., told)| told.kind != note::GIVES_ORDER);
    latest.filter_map(|(_, to, told)| {
        let Value::Node(from) = told.args[0] else { return None };
        Some((from, to, told.args[1]))
    })
}

/// What the commander has told each lieutenant, and each report of it that is not true.
fn orders_and_lies(moment: &Moment<'_>) -> Vec<Trace> {
    let config = moment.config;
    let heard = |general, path: &[NodeId]| known(moment, general)?.heard.get(path).copied();
    let mut lies: Vec<_> = forgeries(moment).collect();
    let mut traces = Vec::new();
    for to in config.not_on(&[COMMANDER]) {
        traces.push(match heard(to, &[COMMANDER]) {
            Some(order) => {
                Trace::arrow(COMMANDER, to, tint(order)).saying(Phrase::of(order.word()))
            }
            None => Trace::line(COMMANDER, to).weak(),
        });
        for from in config.not_on(&[COMMANDER, to]).filter(|_| !config.signed) {
            if let Some(order) = heard(to, &[COMMANDER, from])
                && heard(from, &[COMMANDER]).is_some_and(|told| told != order)
                && config.is_traitor(from)
            {
                lies.push((from, to, order.word()));
            }
        }
    }
    for (from, to, order) in lies {
        if !traces.iter().any(|trace| (trace.from, trace.to) == (from, to)) {
            let words = Phrase::new("lie").with("order", order);
            traces.push(Trace::arrow(from, to, Tint::Warning).saying(words));
        }
    }
    for from in config.not_on(&[COMMANDER]).filter(|_| config.generals <= ON_CARDS_MAX) {
        for to in config.not_on(&[COMMANDER]).filter(|to| from < *to) {
            let joins = |it: &Trace| [(from, to), (to, from)].contains(&(it.from, it.to));
            if !traces.iter().any(joins) {
                traces.push(Trace::line(from, to).weak());
            }
        }
    }
    traces
}

/// A row for each lieutenant, with what he counts as the word of each general.
fn table(moment: &Moment<'_>) -> Grid {
    let config = moment.config;
    let look = |order, text| {
        let mut cell = Cell::new(text, tint(order), true);
        cell.sign = Some(sign(order));
        cell
    };
    let lieutenants: Vec<NodeId> = config.not_on(&[COMMANDER]).collect();
    let votes = |me: &NodeId| known(moment, *me).map(|known| show::votes(config, known, *me));
    let votes: Vec<_> = lieutenants.iter().map(|me| votes(me).unwrap_or_default()).collect();
    let mut grid = Grid::new(Phrase::new("reports"), &lieutenants);
    for general in config.not_on(&[]) {
        let cell = |votes: &Vec<(NodeId, Order)>| {
            let (_, order) = votes.iter().find(|(from, _)| *from == general)?;
            Some(look(*order, Phrase::default()))
        };
        let heading = short_name(general);
        grid.columns.push(Column::new(heading, votes.iter().map(cell).collect()));
    }
    grid.key = [Order::Attack, Order::Retreat].map(|it| look(it, Phrase::of(it.word()))).into();
    grid
}
