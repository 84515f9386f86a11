//! The commander's orders, and what the lieutenants say that he said. Among many generals only lies
//! and silences are arrows, and the reports stand in a table.

use super::{
    FEW_GENERALS_MAX, Moment, are_few, heard, is_silent, known, loyal_lieutenants, report,
    short_name, sign, silence, tint,
};
use crate::byzantine::Order;
use crate::byzantine::config::COMMANDER;
use crate::byzantine::protocol_info::note;
use crate::shared::presentation::box_lines::keep_only_status;
use crate::shared::presentation::picture_parts::show;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Figure, FigurePlace, Grid, Illustration, Noted, Phrase, Sign, Structure, Tint,
    Trail,
};

pub(super) const ORDERS: [Order; 2] = [Order::Attack, Order::Retreat];
/// With the commander in the middle of three lieutenants, no two ways cross.
const AROUND_COMMANDER: [[u8; 2]; 4] = [[4, 3], [0, 0], [4, 7], [8, 0]];

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let lieutenants = moment.config.not_on(&[COMMANDER]);
    picture.trails = Some(lieutenants.flat_map(|to| arrows(moment, to, are_few(moment))).collect());
    if !are_few(moment) && !moment.config.signed {
        keep_only_status(picture);
        show(picture, Figure::Grid(table(moment)), FigurePlace::Right(50));
    }
    if moment.config.generals == FEW_GENERALS_MAX {
        picture.structure = Structure::Places(AROUND_COMMANDER.into());
    }
}

/// The forgeries of the last order that have come to a lieutenant.
pub(super) fn forgeries(moment: &Moment<'_>, me: NodeId) -> Vec<Noted> {
    let notes = moment.notes(&[note::FINDS_FORGERY, note::ACCEPTS_FORGERY, note::GIVES_ORDER]);
    let latest = notes.into_iter().rev().take_while(|note| note.kind != note::GIVES_ORDER);
    latest.filter(|note| note.node == me).collect()
}

/// What the commander has told a lieutenant, and what a loyal one has heard of it from the others.
/// Unless `is_full`, the arrows have no words and true reports are left out.
pub(super) fn arrows(moment: &Moment<'_>, to: NodeId, is_full: bool) -> Vec<Trail> {
    let config = moment.config;
    let arrow = |from, tint, id, order| {
        let mut arrow = Trail::arrow(from, to, tint);
        arrow.words = is_full.then(|| Phrase::new(id).with("order", order));
        arrow
    };
    let [given, passed_on] =
        if config.signed { ["signed", "countersigned"] } else { ["order", "report"] };
    let mut trails = Vec::from([match heard(moment, to, &[COMMANDER]) {
        Some(order) => arrow(COMMANDER, tint(order), given, order.word()),
        None => Trail::line(COMMANDER, to).weak(),
    }]);
    let forgeries = forgeries(moment, to);
    for from in config.not_on(&[COMMANDER, to]).filter(|_| !config.is_traitor(to)) {
        if let Some(forgery) = forgeries.iter().find(|it| it.node_id("from") == Some(from)) {
            trails.push(arrow(from, Tint::Warning, "forgery", forgery.value("order")));
        } else if let Some(order) = heard(moment, to, &[COMMANDER, from]) {
            let differs = heard(moment, from, &[COMMANDER]).is_some_and(|told| told != order);
            if differs && config.is_traitor(from) {
                trails.push(arrow(from, Tint::Warning, "lie", order.word()));
            } else if is_full {
                trails.push(arrow(from, tint(order), passed_on, order.word()));
            }
        } else if !is_full && is_silent(moment, from, to) {
            trails.push(silence(from, to));
        }
    }
    trails
}

/// A row for each loyal lieutenant, with what he counts as the word of each general.
fn table(moment: &Moment<'_>) -> Grid {
    let lieutenants = loyal_lieutenants(moment);
    let has_decided = |me: &NodeId| known(moment, *me).is_some_and(|it| it.decided.is_some());
    let is_counted = moment.config.m > 1 && lieutenants.iter().any(has_decided);
    let title = Phrase::new(if is_counted { "majorities" } else { "reports" });
    let look = |order: Option<Order>, text| {
        let mut cell = Cell::new(text, order.map_or(Tint::Warning, tint), order.is_some());
        cell.sign = Some(order.map_or(Sign::new("VolumeX"), sign));
        cell
    };
    let mut grid = Grid::new(title, &lieutenants);
    for general in moment.node_ids() {
        let cell = |me: &NodeId| match report(moment, *me, general) {
            _ if *me == general => Some(Cell::new(Phrase::new("himself"), Tint::Quiet, false)),
            None if !is_silent(moment, general, *me) => None,
            order => Some(look(order, Phrase::default())),
        };
        grid.columns
            .push(Column::new(short_name(moment, general), lieutenants.iter().map(cell).collect()));
    }
    grid.key = ORDERS.map(|order| look(Some(order), Phrase::of(order.word()))).into();
    grid.key.push(look(None, Phrase::new("silent")));
    grid
}
