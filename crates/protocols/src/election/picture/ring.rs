//! The ring with the number that each server has sent last, and how far each number has come.

use super::super::protocol_info::note;
use super::super::{Config, Election, Message, RingMessage};
use super::hue;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Cell, Column, Figure, FigurePlace, Grid, Illustrated, Illustration, Phrase, Sign, Tint,
    Trace,
};
use faultline_kernel::{NodeId, Value};

/// With more servers than these, the way of a number is a bar.
const TABLE_MAX: u32 = 8;
/// How many numbers a link lists: the latest.
const LISTED_MAX: usize = 3;

/// What a server has done with a number: the server, the kind of its note, and the number.
type Deed = (NodeId, u8, u64);

/// Those of the last election.
fn deeds(moment: &Illustrated<'_, Election>) -> Vec<Deed> {
    let kinds = [
        note::STARTS,
        note::PASSES_ON,
        note::PASSES_ALL,
        note::STOPS,
        note::REPLACES,
        note::COMES_BACK,
    ];
    let notes = moment.past.notes(&kinds);
    let last_start = notes.iter().rposition(|told| told.2.kind == note::STARTS).unwrap_or(0);
    let before = notes[..last_start].iter().rposition(|told| told.2.kind == note::COMES_BACK);
    let deeds = notes[before.map_or(0, |it| it + 1)..].iter().filter_map(|(_, node, told)| {
        if let Value::Number(number) = told.args[0] {
            Some((*node, told.kind, number))
        } else {
            None
        }
    });
    deeds.collect()
}

fn is_sending(deed: &&Deed) -> bool {
    matches!(deed.1, note::STARTS | note::PASSES_ON | note::PASSES_ALL)
}

/// The number of the leader that both ends of a link know, once their election is over.
fn announced(moment: &Illustrated<'_, Election>, ends: [NodeId; 2]) -> Option<u64> {
    let known =
        |id: NodeId| moment.storages[id.index()].node.as_ref().filter(|it| !it.takes_part)?.leader;
    let leader = known(ends[0]).filter(|it| Some(*it) == known(ends[1]))?;
    Some(moment.config.number(leader).into())
}

pub(super) fn add(picture: &mut Illustration, moment: &Illustrated<'_, Election>) {
    let (config, deeds) = (moment.config, deeds(moment));
    let mut traces = Vec::new();
    for ((member, node, _), card) in moment.nodes().zip(&mut picture.cards) {
        let own = || deeds.iter().rev().filter(|deed| deed.0 == member.id);
        let next = config.after(member.id, 1);
        // A number may still wait for the message before it to be acknowledged.
        let waits = node.is_some_and(|node| node.outgoing.len() > 1);
        let mut on_way = moment.in_flight.iter().filter(|it| (it.0, it.1) == (member.id, next));
        let is_in_use = waits
            || on_way
                .any(|it| matches!(it.2, Message::Ring { content: RingMessage::Candidate(_), .. }));
        let leader = announced(moment, [member.id, next]).unwrap_or(0);
        traces.push(match own().find(is_sending).filter(|_| !is_in_use) {
            Some(_) if leader > 0 => {
                let words = Phrase::new("announced").with("number", leader);
                Trace::arrow(member.id, next, hue(config, leader)).saying(words)
            }
            Some(&(.., number)) => {
                // Where no number is stopped, several go the same way.
                let all = own().filter(is_sending).take(if config.sabotage.pass_all {
                    LISTED_MAX
                } else {
                    1
                });
                let words = Phrase::list(all.map(|it| Phrase::of(it.2)));
                let fate = deeds.iter().rfind(|it| (it.0, it.2) == (next, number));
                let arrow = Trace::arrow(member.id, next, hue(config, number));
                let ended = |id| Phrase::new(id).with("number", number);
                match fate.map(|it| it.1) {
                    Some(note::STOPS) => arrow.weak().saying(ended("is-stopped")),
                    Some(note::REPLACES) => arrow.weak().saying(ended("is-replaced")),
                    _ => arrow.saying(words),
                }
            }
            None => Trace::arrow(member.id, next, Tint::Quiet),
        });
        let takes_part = node.is_some_and(|node| node.takes_part);
        // A server that replaces a number starts with its own in the same step.
        let replaced = own().nth(1).filter(|it| {
            it.1 == note::REPLACES && own().next().is_some_and(|it| it.1 == note::STARTS)
        });
        if let Some(&(_, kind, number)) = replaced.or(own().next()).filter(|_| takes_part) {
            let (id, own) = (status(kind), config.number(member.id));
            card.status = Some(Phrase::new(id).with("number", number).with("own", own));
            card.tint = Some(match kind {
                note::PASSES_ALL => Tint::Warning,
                note::PASSES_ON => Tint::Plain,
                _ => hue(config, own.into()),
            });
        }
    }
    let sent = || deeds.iter().filter(is_sending);
    let title = Phrase::new("hops").with("count", sent().count() as u64);
    let bar = |number: u64| {
        (name(number), sent().filter(|it| it.2 == number).count() as u64, hue(config, number))
    };
    picture.figure = Some(match config.servers <= TABLE_MAX {
        true => Figure::Grid(ways(config, title, &deeds)),
        false => Figure::Bars(Bars::new(title, numbers(config).map(bar).collect())),
    });
    picture.has_much_traffic = true;
    (picture.traces, picture.figure_place) = (Some(traces), FigurePlace::Right(46));
}

/// A column for each number that was sent, with the servers that it has reached, in their order.
pub(super) fn visits(moment: &Illustrated<'_, Election>) -> Grid {
    let (config, deeds) = (moment.config, deeds(moment));
    let hops = config.servers.min(TABLE_MAX) as usize;
    let rows = (1..=hops as u64).map(|count| (Phrase::new("hop").with("count", count), None));
    let mut grid = Grid::with_rows(Phrase::new("visits"), rows.collect());
    for number in numbers(config) {
        let Some(start) = deeds.iter().rposition(|it| (it.1, it.2) == (note::STARTS, number))
        else {
            continue;
        };
        let cell = |&(node, kind, _): &Deed| {
            let (id, tint) = match kind {
                note::PASSES_ALL => ("visit-higher", Tint::Warning),
                note::COMES_BACK => ("visit-back", hue(config, number)),
                note::PASSES_ON => ("visit-passes", hue(config, number)),
                _ => ("visit-stops", Tint::Plain),
            };
            let words = Phrase::new(id).with("own", config.number(node));
            let mut cell = Cell::new(words, tint, kind != note::PASSES_ON);
            cell.sign = (kind == note::COMES_BACK).then_some(Sign::CROWN);
            Some(cell)
        };
        let mut cells: Vec<_> =
            deeds[start + 1..].iter().filter(|it| it.2 == number).map(cell).collect();
        cells.resize(hops, None);
        grid.columns.push(Column::new(name(number), cells));
    }
    grid.slots = 2;
    grid
}

fn status(kind: u8) -> &'static str {
    match kind {
        note::STARTS => "sends-own",
        note::STOPS => "stops",
        note::REPLACES => "replaces",
        note::PASSES_ALL => "passes-lower",
        _ => "passes",
    }
}

fn numbers(config: &Config) -> impl Iterator<Item = u64> {
    (1..=u64::from(config.servers)).rev()
}

fn name(number: u64) -> Phrase {
    Phrase::new("number").with("number", number)
}

/// A row for each number, with a cell for each server that it has reached since it was last sent.
fn ways(config: &Config, title: Phrase, deeds: &[Deed]) -> Grid {
    let look = |text, tint, kind| {
        let mut cell = Cell::new(text, tint, !matches!(kind, note::STOPS | note::REPLACES));
        cell.sign = match kind {
            note::STOPS | note::REPLACES => Some(Sign::new("Hand")),
            note::COMES_BACK => Some(Sign::CROWN),
            _ => None,
        };
        cell
    };
    let way = |number: u64| -> Vec<Cell> {
        let start = deeds.iter().rposition(|it| (it.1, it.2) == (note::STARTS, number));
        let reached = deeds[start.map_or(0, |it| it + 1)..].iter().filter(|it| it.2 == number);
        let cell = |&(_, kind, _): &Deed| {
            let tint = if kind == note::PASSES_ALL { Tint::Warning } else { hue(config, number) };
            look(Phrase::default(), tint, kind)
        };
        let is_under_way = deeds.iter().rfind(|it| it.2 == number).as_ref().is_some_and(is_sending);
        let next =
            is_under_way.then(|| Cell::new(Phrase::new("under-way"), hue(config, number), false));
        reached.take(config.servers as usize).map(cell).chain(next).collect()
    };
    let ways: Vec<Vec<Cell>> = numbers(config).map(way).collect();
    let mut grid = Grid::with_rows(title, numbers(config).map(|it| (name(it), None)).collect());
    for step in 0..config.servers as usize {
        let cells = ways.iter().map(|way| way.get(step).cloned()).collect();
        grid.columns.push(Column::new(Phrase::new("hop").with("count", step as u64 + 1), cells));
    }
    let key = [("key-passes", note::PASSES_ON), ("key-stops", note::STOPS)];
    grid.key = key.map(|(id, kind)| look(Phrase::new(id), Tint::Plain, kind)).into();
    if deeds.iter().any(|it| it.1 == note::PASSES_ALL) {
        grid.key[1] = look(Phrase::new("key-passes-all"), Tint::Warning, note::PASSES_ALL);
    }
    let hops = ways.iter().map(|way| Vec::from([Phrase::of(way.len() as u64)]));
    grid.results = Some((Phrase::new("total"), hops.collect()));
    grid
}
