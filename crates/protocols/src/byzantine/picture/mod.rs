//! The picture is that of the paper: the commander's orders, and what the lieutenants say that he
//! said. Among many generals, the reports and signed orders stand in a table.

mod one_lieutenant;

use super::config::COMMANDER;
use super::protocol_info::note;
use super::{Byzantine, Config, KnownOrder, Order, show};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Column, Content, Figure, FigurePlace, Grid, Illustrated, Illustration, PastNote,
    Phrase, Row, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, Value};

/// Up to so many generals, the reports are arrows and stand on the cards; with more, in a table.
const ON_CARDS_MAX: u32 = 4;
/// With the commander between three lieutenants, no two ways cross.
const PLACES_OF_FOUR: [[u8; 2]; 4] = [[4, 3], [0, 0], [4, 7], [8, 0]];

type Moment<'a> = Illustrated<'a, Byzantine>;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let are_few = config.generals <= ON_CARDS_MAX;
    for general in config.not_on(&[]) {
        let mut card = heading(config, general, known(moment, general));
        if are_few && is_loyal_lieutenant(config, general) {
            card.rows = match config.signed {
                true => signed_orders(moment, general),
                false => reports(config, general, known(moment, general)),
            };
        }
        picture.cards.push(card);
    }
    picture.traces = Some(orders_and_reports(moment));
    (picture.structure, picture.has_quiet_clients) = (Structure::Ring, true);
    picture.has_much_traffic = true;
    picture.stage_needed = Some(if config.generals == 3 { [660, 400] } else { [780, 460] });
    if moment.focus == "one-lieutenant" && !config.signed {
        one_lieutenant::show(moment, &mut picture);
    } else if config.signed && !are_few {
        picture.figure = Some(Figure::Grid(signatures(moment)));
    } else if !are_few {
        picture.figure = Some(Figure::Grid(table(moment)));
        picture.figure_place = FigurePlace::Right(50);
        let known = config.not_on(&[COMMANDER]).filter_map(|general| known(moment, general));
        let count = known.map(|known| known.heard.len() as u64).sum::<u64>();
        picture.tally = Some((Phrase::new("received").with("count", count), Tint::Plain));
        picture.stage_needed = None;
    } else if config.generals == ON_CARDS_MAX {
        picture.structure = Structure::Places(PLACES_OF_FOUR.into());
    }
    picture
}

fn is_loyal_lieutenant(config: &Config, general: NodeId) -> bool {
    general != COMMANDER && !config.is_traitor(general)
}

fn loyal_lieutenants(config: &Config) -> Vec<NodeId> {
    config.not_on(&[]).filter(|general| is_loyal_lieutenant(config, *general)).collect()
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
        card.is_filled = true;
        if general != COMMANDER && !config.signed && !config.trust_commander {
            let votes = known.map(|known| show::votes(config, known, general)).unwrap_or_default();
            let count = votes.iter().filter(|(_, vote)| *vote == order).count() as u64;
            let id = if 2 * count == votes.len() as u64 { "tie" } else { "majority" };
            let majority = Phrase::new(id).with("order", order.word()).with("count", count);
            card.status = Some(majority.with("of", votes.len() as u64));
        } else if config.signed && known.is_some_and(|it| it.heard.len() > 1) {
            card.status = Some(Phrase::new("two-orders"));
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
        Row::new(
            Phrase::new("from").with_phrase("general", short_name(other)),
            said.unwrap_or_default(),
        )
    };
    config.not_on(&[me]).map(row).collect()
}

/// A row for each order that has come to a lieutenant, with those who have signed it.
fn signed_orders(moment: &Moment<'_>, me: NodeId) -> Vec<Row> {
    let forged = forgeries(moment);
    let row = |order: Order| {
        let path = known(moment, me)?.heard.iter().find(|it| *it.1 == order).map(|it| it.0);
        let is_it = |it: &&(NodeId, NodeId, Value)| {
            (it.1, it.2) == (me, order.word()) && path.is_none_or(|path| path.last() == Some(&it.0))
        };
        let said = Content::Words(Phrase::of(order.word()), tint(order));
        // A forgery that he believes looks to him like any other order.
        if let Some((forger, ..)) = forged.iter().find(is_it).filter(|_| path.is_none()) {
            let ignored = Content::Words(Phrase::new("ignored"), Tint::Warning);
            let label = Phrase::new("forged-by").with("general", *forger);
            return Some(Row::new(label, ignored));
        }
        let signers = Phrase::list(path?.iter().map(|it| short_name(*it)));
        let id = if moment.config.skip_signature_check { "unchecked" } else { "signed-by" };
        Some(Row::new(Phrase::new(id).with_phrase("generals", signers), said))
    };
    let rows = [Order::Attack, Order::Retreat].into_iter().filter_map(row);
    rows.chain([Row::blank(), Row::blank()]).take(2).collect()
}

/// For each loyal lieutenant and each order: from whom he has it, and whether its seal is whole.
fn signatures(moment: &Moment<'_>) -> Grid {
    let (lieutenants, forged) = (loyal_lieutenants(moment.config), forgeries(moment));
    let mut grid = Grid::new(Phrase::new("signed-orders"), &lieutenants);
    for order in [Order::Attack, Order::Retreat] {
        let cell = |me: &NodeId| {
            let heard = known(moment, *me)?.heard.iter().find(|(_, heard)| **heard == order);
            let sender = heard.and_then(|(path, _)| path.last().copied());
            let is_it = |it: &&(NodeId, NodeId, Value)| {
                (it.1, it.2) == (*me, order.word()) && sender.is_none_or(|from| from == it.0)
            };
            let forger = forged.iter().find(is_it).map(|it| it.0);
            let (id, tint, seal) = match (sender, forger) {
                (Some(_), Some(_)) => ("believed", Tint::Warning, Sign::new("Badge")),
                (None, _) => ("forged", Tint::Warning, Sign::new("BadgeX")),
                (Some(_), None) if moment.config.skip_signature_check => {
                    ("unchecked", tint(order), Sign::new("Badge"))
                }
                (Some(_), None) => ("valid", tint(order), Sign::new("BadgeCheck")),
            };
            let mut cell = Cell::new(Phrase::new(id), tint, sender.is_some());
            cell.above = Some(Phrase::new("from").with("general", sender.or(forger)?));
            cell.sign = Some(seal);
            Some(cell)
        };
        let heading = Phrase::new("order").with("order", order.word());
        grid.columns.push(Column::new(heading, lieutenants.iter().map(cell).collect()));
    }
    grid
}

/// The forgeries of the last order that have arrived: sender, receiver and order.
fn forgeries(moment: &Moment<'_>) -> Vec<(NodeId, NodeId, Value)> {
    let notes = moment.past.notes(&[note::FINDS_FORGERY, note::ACCEPTS_FORGERY, note::GIVES_ORDER]);
    let latest = notes.into_iter().rev().take_while(|(.., told)| told.kind != note::GIVES_ORDER);
    let forgery = |(_, to, told): PastNote| {
        let Value::Node(from) = told.args[0] else { return None };
        Some((from, to, told.args[1]))
    };
    latest.filter_map(forgery).collect()
}

/// What the commander has told each lieutenant, and what the loyal ones have heard of it from the
/// others. Among many generals, only the lies and the silences are drawn.
fn orders_and_reports(moment: &Moment<'_>) -> Vec<Trace> {
    let (config, forged) = (moment.config, forgeries(moment));
    let are_few = config.generals <= ON_CARDS_MAX;
    let heard = |general, path: &[NodeId]| known(moment, general)?.heard.get(path).copied();
    let arrow = |from, to, tint, id, order: Value| match are_few {
        true => Trace::arrow(from, to, tint).saying(Phrase::new(id).with("order", order)),
        false => Trace::arrow(from, to, tint),
    };
    let [given, passed_on] =
        if config.signed { ["signed", "signed-twice"] } else { ["order", "report"] };
    let mut traces = Vec::new();
    for to in config.not_on(&[COMMANDER]) {
        traces.push(match heard(to, &[COMMANDER]) {
            Some(order) => arrow(COMMANDER, to, tint(order), given, order.word()),
            None => Trace::line(COMMANDER, to).weak(),
        });
        for from in config.not_on(&[COMMANDER, to]).filter(|_| !config.is_traitor(to)) {
            if let Some((.., order)) = forged.iter().find(|it| (it.0, it.1) == (from, to)) {
                traces.push(arrow(from, to, Tint::Warning, "forgery", *order));
            } else if let Some(order) = heard(to, &[COMMANDER, from]) {
                let differs = heard(from, &[COMMANDER]).is_some_and(|told| told != order);
                if differs && config.is_traitor(from) {
                    traces.push(arrow(from, to, Tint::Warning, "lie", order.word()));
                } else if are_few {
                    traces.push(arrow(from, to, tint(order), passed_on, order.word()));
                }
            } else if !are_few && is_silent(moment, from, to) {
                traces.push(
                    Trace::arrow(from, to, Tint::Warning).weak().saying(Phrase::new("silent")),
                );
            }
        }
    }
    traces
}

/// Whether a traitor has told a lieutenant nothing, although all loyal ones have reported to him.
fn is_silent(moment: &Moment<'_>, from: NodeId, to: NodeId) -> bool {
    let (config, Some(known)) = (moment.config, known(moment, to)) else { return false };
    let has_reported = |it: NodeId| known.heard.contains_key([COMMANDER, it].as_slice());
    let mut others = config.not_on(&[]).filter(|it| *it != to && is_loyal_lieutenant(config, *it));
    let is_awaited = config.m > 0 && !config.signed && from != COMMANDER;
    is_awaited && config.is_traitor(from) && !has_reported(from) && others.all(has_reported)
}

/// A row for each loyal lieutenant, with what he counts as the word of each general.
fn table(moment: &Moment<'_>) -> Grid {
    let config = moment.config;
    let lieutenants = loyal_lieutenants(config);
    let votes = |me: &NodeId| known(moment, *me).map(|known| show::votes(config, known, *me));
    let votes: Vec<_> = lieutenants.iter().map(|me| votes(me).unwrap_or_default()).collect();
    let has_decided = |me: &NodeId| known(moment, *me).is_some_and(|it| it.decided.is_some());
    let is_counted = config.m > 1 && lieutenants.iter().any(has_decided);
    let title = Phrase::new(if is_counted { "majorities" } else { "reports" });
    let mut grid = Grid::new(title, &lieutenants);
    for general in config.not_on(&[]) {
        let cell = |(me, votes): (&NodeId, &Vec<(NodeId, Order)>)| {
            if *me == general {
                return Some(Cell::new(Phrase::new("himself"), Tint::Quiet, false));
            }
            let Some((_, order)) = votes.iter().find(|(from, _)| *from == general) else {
                return is_silent(moment, general, *me).then(|| silence(Phrase::default()));
            };
            Some(look(*order, Phrase::default()))
        };
        let cells = lieutenants.iter().zip(&votes).map(cell).collect();
        grid.columns.push(Column::new(short_name(general), cells));
    }
    grid.key = [Order::Attack, Order::Retreat].map(|it| look(it, Phrase::of(it.word()))).into();
    grid.key.push(silence(Phrase::new("silent")));
    grid
}

fn look(order: Order, text: Phrase) -> Cell {
    let mut cell = Cell::new(text, tint(order), true);
    cell.sign = Some(sign(order));
    cell
}

fn silence(text: Phrase) -> Cell {
    let mut cell = Cell::new(text, Tint::Warning, false);
    cell.sign = Some(Sign::new("VolumeX"));
    cell
}
