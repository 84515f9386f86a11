//! All that the first loyal lieutenant has heard in up to three rounds, and what he makes of it.

use super::{Moment, is_silent, known, look, loyal_lieutenants, report, short_name, silence, tint};
use crate::byzantine::Order;
use crate::byzantine::config::COMMANDER;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Column, Figure, FigurePlace, Grid, Illustration, Phrase, Tint, Trace,
};

pub(super) fn show(moment: &Moment<'_>, picture: &mut Illustration) {
    let config = moment.config;
    let Some(&me) = loyal_lieutenants(config).first() else { return };
    let heard = || known(moment, me).into_iter().flat_map(|known| &known.heard);
    let arrow = |from: NodeId| {
        let orders = heard().filter(|(path, _)| path.last() == Some(&from));
        let orders: Vec<Order> = orders.map(|(_, order)| *order).collect();
        let Some(first) = orders.first() else {
            let arrow = Trace::arrow(from, me, Tint::Warning).weak().saying(Phrase::new("silent"));
            return is_silent(moment, from, me).then_some(arrow);
        };
        let tint = if config.is_traitor(from) { Tint::Warning } else { tint(*first) };
        let words = Phrase::new("messages").with("count", orders.len() as u64);
        Some(Trace::arrow(from, me, tint).saying(words))
    };
    picture.traces = Some(config.not_on(&[me]).filter_map(arrow).collect());
    let all = config.not_on(&[COMMANDER]).filter_map(|general| known(moment, general));
    let tally = Phrase::new("received-by").with("general", me).with("own", heard().count() as u64);
    let count: u64 = all.map(|known| known.heard.len() as u64).sum();
    picture.tally = Some((tally.with("count", count), Tint::Plain));
    picture.figure = Some(Figure::Grid(table(moment, me)));
    (picture.figure_place, picture.stage_needed) = (FigurePlace::Right(52), None);
}

/// A row for each other general: what he said himself, and what each lieutenant says that he said.
fn table(moment: &Moment<'_>, me: NodeId) -> Grid {
    let (config, known) = (moment.config, known(moment, me));
    let others: Vec<NodeId> = config.not_on(&[me]).collect();
    let has_decided = known.is_some_and(|it| it.decided.is_some());
    let is_over = has_decided || moment.in_flight.is_empty();
    let cell = |path: &[NodeId], is_missed: bool| match known?.heard.get(path) {
        Some(order) => Some(look(*order, Phrase::default())),
        None => {
            (is_missed && path.len() <= config.m as usize + 1).then(|| silence(Phrase::default()))
        }
    };
    let rows = others.iter().map(|it| (short_name(*it), Some(*it))).collect();
    let mut grid = Grid::with_rows(Phrase::new("what-each-said").with("general", me), rows);
    let direct = others.iter().map(|of| match *of {
        COMMANDER => cell(&[COMMANDER], is_over),
        of => cell(&[COMMANDER, of], is_over || is_silent(moment, of, me)),
    });
    grid.columns.push(Column::new(Phrase::new("direct"), direct.collect()));
    for via in config.not_on(&[COMMANDER, me]) {
        let passed_on = |of: &NodeId| {
            cell(&[COMMANDER, *of, via], is_over).filter(|_| ![COMMANDER, via].contains(of))
        };
        grid.columns.push(Column::new(short_name(via), others.iter().map(passed_on).collect()));
    }
    if let Some(last) = grid.columns.last_mut() {
        last.line_after = Some(Phrase::default());
    }
    let counted = |of: &NodeId| {
        let order = report(config, me, known, *of).filter(|_| has_decided)?;
        Some(look(order, Phrase::default()))
    };
    grid.columns.push(Column::new(Phrase::new("most"), others.iter().map(counted).collect()));
    grid.key = [Order::Attack, Order::Retreat].map(|it| look(it, Phrase::of(it.word()))).into();
    grid.key.push(silence(Phrase::new("counts-as-retreat")));
    grid
}
