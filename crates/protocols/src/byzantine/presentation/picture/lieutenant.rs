//! All that one loyal lieutenant has heard in up to three rounds, and what he makes of it.

use super::{
    Moment, heard, is_silent, known, loyal_lieutenants, overview, report, share, short_name,
    silence, tint,
};
use crate::byzantine::Order;
use crate::byzantine::config::COMMANDER;
use crate::shared::presentation::box_lines::keep_only_status;
use crate::shared::presentation::picture_parts::show;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustration, Phrase, Trail,
};

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>, me: NodeId) {
    if moment.config.signed {
        // He counts no reports, so there is nothing for a table.
        picture.trails = Some(overview::arrows(moment, me, true));
    } else {
        picture.trails = Some(arrows(moment, me));
        keep_only_status(picture);
        show(picture, Figure::Grid(table(moment, me)), FigurePlace::Right(55));
    }
}

/// The last round of which a lieutenant has a message, from 1.
fn round(moment: &Moment<'_>, me: NodeId) -> usize {
    known(moment, me).and_then(|known| known.heard.keys().map(Vec::len).max()).unwrap_or(0)
}

/// His latest round: the orders, then the reports to him, and once these are passed on, what a
/// traitor has told each loyal lieutenant, and how one of them has passed that on to him.
fn arrows(moment: &Moment<'_>, me: NodeId) -> Vec<Trail> {
    let config = moment.config;
    let told = |from: NodeId, to: NodeId| {
        let path: &[NodeId] = if from == COMMANDER { &[from] } else { &[COMMANDER, from] };
        let arrow =
            |order: Order| Trail::arrow(from, to, tint(order)).saying(Phrase::of(order.word()));
        let silence = || is_silent(moment, from, to).then(|| silence(from, to));
        heard(moment, to, path).map(arrow).or_else(silence)
    };
    let traitors: Vec<_> =
        config.not_on(&[COMMANDER]).filter(|it| config.is_traitor(*it)).collect();
    match (round(moment, me), moment.subject.first_of(&traitors).or(traitors.last().copied())) {
        (..=1, _) => config.not_on(&[COMMANDER]).filter_map(|to| told(COMMANDER, to)).collect(),
        (2, _) | (_, None) => config.not_on(&[me]).filter_map(|from| told(from, me)).collect(),
        (_, Some(traitor)) => {
            let loyal = loyal_lieutenants(moment);
            let passed_on = loyal.iter().find_map(|via| {
                let order = heard(moment, me, &[COMMANDER, traitor, *via])?;
                let words = Phrase::new("passed-on").with("general", traitor);
                Some(Trail::arrow(*via, me, tint(order)).saying(words.with("order", order.word())))
            });
            loyal.iter().filter_map(|to| told(traitor, *to)).chain(passed_on).collect()
        }
    }
}

/// A row for each other general: what he said himself, and what each lieutenant says that he said.
fn table(moment: &Moment<'_>, me: NodeId) -> Grid {
    let (config, known) = (moment.config, known(moment, me));
    let others: Vec<NodeId> = config.not_on(&[me]).collect();
    let decided = known.and_then(|known| known.decided);
    let is_over = decided.is_some() || known.is_some() && moment.in_flight.is_empty();
    let cell = |path: &[NodeId], is_missed: bool| {
        let is_silent = is_missed && path.len() <= config.m as usize + 1;
        heard(moment, me, path).map(word).or_else(|| is_silent.then(|| missing("silent")))
    };
    let title = match decided {
        Some(order) => Phrase::new("decided-by").with("order", order.word()),
        None => Phrase::new("received-by"),
    };
    let title =
        title.with("general", me).with("count", known.map_or(0, |it| it.heard.len() as u64));
    let name = |of: &NodeId| {
        (Phrase::new("said").with_phrase("general", short_name(moment, *of)), Some(*of))
    };
    let mut grid = Grid::with_rows(title, others.iter().map(name).collect());
    grid.key.push(missing("counts-as-retreat"));
    grid.slots = if config.m > 1 { others.len() + 1 } else { 2 };
    let direct = others.iter().map(|of| match *of {
        COMMANDER => cell(&[COMMANDER], is_over),
        of => cell(&[COMMANDER, of], is_over || is_silent(moment, of, me)),
    });
    grid.columns.push(Column::new(Phrase::new("direct"), direct.collect()));
    let are_passed_on = config.m > 1 && (is_over || round(moment, me) > 2);
    for via in config.not_on(&[COMMANDER, me]).filter(|_| are_passed_on) {
        let passed_on = |of: &NodeId| {
            cell(&[COMMANDER, *of, via], is_over).filter(|_| ![COMMANDER, via].contains(of))
        };
        let heading = Phrase::new("via").with("general", via);
        let mut column = Column::new(heading, others.iter().map(passed_on).collect());
        column.quorum = config.is_traitor(via).then(|| (Vec::new(), Phrase::new("is-traitor")));
        grid.columns.push(column);
    }
    if let Some(order) = decided {
        let column = majorities(moment, me, &grid, order);
        // The reports recede behind what he has made of them.
        let reports = grid.columns.iter_mut().flat_map(|column| &mut column.cells);
        reports.flatten().for_each(|report| report.filled = false);
        grid.columns.push(column);
    }
    grid
}

/// What he counts as the word of each general, with a frame around the rows that have decided.
fn majorities(moment: &Moment<'_>, me: NodeId, grid: &Grid, decided: Order) -> Column {
    let orders: Vec<_> = moment.config.not_on(&[me]).map(|of| report(moment, me, of)).collect();
    let cell = |row: usize| {
        let mut cell = word(orders[row]?);
        let all = grid.columns.iter().filter_map(|column| column.cells[row].as_ref());
        let agreeing = all.clone().filter(|other| other.tint == cell.tint).count();
        // With more rounds, the table lacks some of what he has counted.
        cell.above = (moment.config.m == 2).then(|| share("share", agreeing, all.count()));
        Some(cell)
    };
    let mut column = Column::new(Phrase::new("most"), (0..orders.len()).map(cell).collect());
    let rows: Vec<usize> = (0..orders.len()).filter(|row| orders[*row] == Some(decided)).collect();
    let count = share("share", rows.len(), orders.len());
    column.quorum = Some((rows, count));
    column.quorum_tint = tint(decided);
    column
}

fn word(order: Order) -> Cell {
    Cell::new(Phrase::of(order.word()), tint(order), true)
}

/// A report that has not come counts as one for a retreat.
fn missing(id: &'static str) -> Cell {
    Cell::new(Phrase::new(id), tint(Order::Retreat), false)
}
