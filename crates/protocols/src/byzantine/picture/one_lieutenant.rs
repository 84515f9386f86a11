//! All that the first loyal lieutenant has heard in up to three rounds, and what he makes of it.

use super::{Moment, is_silent, known, loyal_lieutenants, report, short_name, tint};
use crate::byzantine::Order;
use crate::byzantine::config::COMMANDER;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustration, Phrase, Tint, Trace,
};

pub(super) fn show(moment: &Moment<'_>, picture: &mut Illustration) {
    let config = moment.config;
    let Some(&me) = loyal_lieutenants(config).first() else { return };
    let heard = || known(moment, me).into_iter().flat_map(|known| &known.heard);
    picture.traces = Some(traces(moment, me));
    let title = match known(moment, me).and_then(|it| it.decided) {
        Some(order) => Phrase::new("decided-by").with("order", order.word()),
        None => Phrase::new("received-by"),
    };
    let title = title.with("general", me).with("count", heard().count() as u64);
    picture.figure = Some(Figure::Grid(table(moment, me, title)));
    (picture.figure_place, picture.stage_needed) = (FigurePlace::Right(55), None);
}

/// His latest round: the orders, then the reports to him, and once these are passed on,
/// what a traitor has told each loyal lieutenant, and how one of them has passed that on to him.
fn traces(moment: &Moment<'_>, me: NodeId) -> Vec<Trace> {
    let config = moment.config;
    let heard = |to, path: &[NodeId]| known(moment, to)?.heard.get(path).copied();
    let round = known(moment, me).and_then(|it| it.heard.keys().map(Vec::len).max()).unwrap_or(0);
    let told = |from: NodeId, to: NodeId| {
        let order = heard(to, &[COMMANDER, from][usize::from(from == COMMANDER)..]);
        let silence = || Trace::arrow(from, to, Tint::Warning).weak().saying(Phrase::new("silent"));
        let arrow = order.map(|it| Trace::arrow(from, to, tint(it)).saying(Phrase::of(it.word())));
        arrow.or_else(|| is_silent(moment, from, to).then(silence))
    };
    let traitor = config.not_on(&[COMMANDER]).filter(|it| config.is_traitor(*it)).last();
    match traitor.filter(|_| round > 2) {
        Some(from) => {
            let loyal = loyal_lieutenants(config);
            let passed_on = loyal.iter().find_map(|via| {
                let order = heard(me, &[COMMANDER, from, *via])?;
                let words = Phrase::new("passed-on").with("general", from);
                Some(Trace::arrow(*via, me, tint(order)).saying(words.with("order", order.word())))
            });
            loyal.iter().filter_map(|to| told(from, *to)).chain(passed_on).collect()
        }
        None if round > 1 => {
            config.not_on(&[COMMANDER, me]).filter_map(|from| told(from, me)).collect()
        }
        None => config.not_on(&[COMMANDER]).filter_map(|to| told(COMMANDER, to)).collect(),
    }
}

/// A row for each other general: what he said himself, and what each lieutenant says that he said.
fn table(moment: &Moment<'_>, me: NodeId, title: Phrase) -> Grid {
    let (config, known) = (moment.config, known(moment, me));
    let others: Vec<NodeId> = config.not_on(&[me]).collect();
    let decided = known.and_then(|it| it.decided);
    let is_over = decided.is_some() || known.is_some() && moment.in_flight.is_empty();
    let word =
        |order: Order, is_filled| Cell::new(Phrase::of(order.word()), tint(order), is_filled);
    let cell = |path: &[NodeId], is_missed: bool| match known?.heard.get(path) {
        Some(order) => Some(word(*order, true)),
        None => (is_missed && path.len() <= config.m as usize + 1)
            .then(|| Cell::new(Phrase::new("silent"), tint(Order::Retreat), false)),
    };
    let said =
        |it: &NodeId| (Phrase::new("said").with_phrase("general", short_name(*it)), Some(*it));
    let mut grid = Grid::with_rows(title, others.iter().map(said).collect());
    let direct = others.iter().map(|of| match *of {
        COMMANDER => cell(&[COMMANDER], is_over),
        of => cell(&[COMMANDER, of], is_over || is_silent(moment, of, me)),
    });
    grid.columns.push(Column::new(Phrase::new("direct"), direct.collect()));
    grid.key.push(Cell::new(Phrase::new("counts-as-retreat"), tint(Order::Retreat), false));
    grid.slots = others.len() + 1;
    if !is_over && known.is_none_or(|it| it.heard.keys().all(|path| path.len() < 3)) {
        return grid;
    }
    for via in config.not_on(&[COMMANDER, me]) {
        let passed_on = |of: &NodeId| {
            cell(&[COMMANDER, *of, via], is_over).filter(|_| ![COMMANDER, via].contains(of))
        };
        let heading = Phrase::new("via").with("general", via);
        let mut column = Column::new(heading, others.iter().map(passed_on).collect());
        column.quorum = config.is_traitor(via).then(|| (Vec::new(), Phrase::new("is-traitor")));
        grid.columns.push(column);
    }
    let Some(decided) = decided else { return grid };
    let counted = |(row, of): (usize, &NodeId)| {
        let order = report(config, me, known, *of)?;
        let cells = grid.columns.iter().filter_map(|column| column.cells[row].as_ref());
        let agrees = |it: &&Cell| (it.tint == tint(Order::Attack)) == (order == Order::Attack);
        let count = Phrase::new("count").with("count", cells.clone().filter(agrees).count() as u64);
        let mut cell = word(order, true);
        // With more rounds, the table lacks some of what he has counted.
        cell.above = (config.m <= 2).then(|| count.with("of", cells.count() as u64));
        Some(cell)
    };
    let mut most =
        Column::new(Phrase::new("most"), others.iter().enumerate().map(counted).collect());
    let agrees = |row: &usize| most.cells[*row].as_ref().is_some_and(|it| it.tint == tint(decided));
    let rows: Vec<usize> = (0..others.len()).filter(agrees).collect();
    let count =
        Phrase::new("count").with("count", rows.len() as u64).with("of", others.len() as u64);
    (most.quorum, most.quorum_tint) = (Some((rows, count)), tint(decided));
    grid.columns.push(most);
    grid
}
