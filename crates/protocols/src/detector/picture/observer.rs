//! What has happened to the other nodes, above the little that the observer hears of it.

use super::{Moment, PEERS_MAX, Watch, shown_peers};
use alloc::vec::Vec;
use core::iter::repeat_n;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Column, Density, Figure, FigurePlace, Grid, Illustration, Phrase, Sign, Structure,
    Tint, Trace,
};

/// How many of the latest heartbeats of each node have a cell.
const BEATS_SHOWN: usize = 7;

pub(super) fn illustrate(moment: &Moment<'_>, observer: NodeId) -> Illustration {
    let mut picture = Illustration::default();
    let (mut links, mut places, mut columns) = (Vec::new(), Vec::new(), (0..=u8::MAX).step_by(2));
    let middle = u8::try_from(moment.members.len().saturating_sub(2)).unwrap_or(0);
    for node in moment.node_ids() {
        let (sign, status, place) = match node == observer {
            true => (Sign::new("Ear"), "listens", [middle, 0]),
            false => (Sign::new("HeartPulse"), "running", [columns.next().unwrap_or(0), 1]),
        };
        let mut card = Card::new(sign, None);
        card.status = Some(Phrase::new(status));
        card.tint = Some(Tint::Plain);
        picture.cards.push(card);
        places.push(place);
        links.extend((node != observer).then(|| Trace::line(node, observer)));
    }
    if links.len() <= PEERS_MAX {
        picture.structure = Structure::Places(places);
        picture.density = Some(Density::Medium);
    }
    picture.traces = Some(links);
    picture.figure = Some(Figure::Grid(heard(moment, observer)));
    picture.figure_place = FigurePlace::Below(46);
    picture.has_much_traffic = true;
    picture
}

/// A cell for each of the latest heartbeats that were due, the last one first.
fn cells(watch: &Watch<'_>) -> Vec<Cell> {
    let interval = watch.moment.config.heartbeat_interval.0;
    let (mut cells, mut next) = (Vec::new(), watch.moment.now);
    for time in watch.beats().into_iter().rev().take(BEATS_SHOWN) {
        // One that is less than half an interval late is not missing.
        let missing = next.since(time).0.saturating_sub(interval / 2) / interval.max(1);
        let gap = Cell::new(Phrase::new("no-beat"), Tint::Warning, false);
        cells.extend(repeat_n(gap, missing.min(BEATS_SHOWN as u64) as usize));
        cells.push(Cell::new(Phrase::new("beat"), Tint::Good, false));
        next = time;
    }
    cells
}

fn heard(moment: &Moment<'_>, observer: NodeId) -> Grid {
    let peers = shown_peers(moment, observer);
    let watches = || peers.iter().map(|&watched| Watch { moment, observer, watched });
    let rows: Vec<Vec<Cell>> = watches().map(|watch| cells(&watch)).collect();
    let mut grid = Grid::new(Phrase::new("heard").with("observer", observer), &peers);
    for place in (0..BEATS_SHOWN).rev() {
        let heading = match place {
            0 => Phrase::new("latest"),
            _ if place + 1 == BEATS_SHOWN => Phrase::new("earlier"),
            _ => Phrase::default(),
        };
        let cells = rows.iter().map(|row| row.get(place).cloned());
        grid.columns.push(Column::new(heading, cells.collect()));
    }
    let verdict = |watch: Watch<'_>| match watch.peer()?.suspected {
        true => Some(Cell::new(Phrase::new("suspected"), Tint::Warning, true)),
        false => Some(Cell::new(Phrase::new("trusted"), Tint::Good, true)),
    };
    grid.columns.push(Column::new(Phrase::new("verdict"), watches().map(verdict).collect()));
    grid
}
