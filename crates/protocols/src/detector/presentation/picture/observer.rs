//! What has happened to the other nodes, above the little that the observer hears of it.

use super::watch::{PEERS_MAX, Watch};
use super::{Moment, graph};
use crate::shared::presentation::picture_parts::{fix_places, labelled, show};
use alloc::vec::Vec;
use core::iter::repeat_n;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Column, Density, Figure, FigurePlace, Grid, Illustration, Phrase, Tint, Trail,
};

/// How many of the latest heartbeats of each node have a cell.
const BEATS_SHOWN: usize = 7;

pub(super) fn illustrate(moment: &Moment<'_>, observer: NodeId) -> Illustration {
    let (mut picture, mut links, mut places) = (graph::nodes(moment), Vec::new(), Vec::new());
    let mut columns = (0..=u8::MAX).step_by(2);
    let middle = u8::try_from(moment.members.len().saturating_sub(2)).unwrap_or(0);
    for node in moment.node_ids() {
        if node == observer {
            places.push([middle, 0]);
        } else {
            places.push([columns.next().unwrap_or(0), 1]);
            links.push(Trail::line(node, observer));
            graph::show_as_watched(&mut picture.cards[node.index()]);
        }
    }
    show(&mut picture, Figure::Grid(heard(moment, observer)), FigurePlace::Below(46));
    if links.len() <= PEERS_MAX {
        fix_places(&mut picture, places);
        picture.density = Some(Density::Medium);
    }
    picture.trails = Some(links);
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
        let gap = labelled("no-beat", Tint::Warning, false);
        cells.extend(repeat_n(gap, missing.min(BEATS_SHOWN as u64) as usize));
        cells.push(labelled("beat", Tint::Good, false));
        next = time;
    }
    cells
}

fn heard(moment: &Moment<'_>, observer: NodeId) -> Grid {
    let watches = Watch::all_of(moment, observer);
    let peers: Vec<NodeId> = watches.iter().map(|watch| watch.watched).collect();
    let rows: Vec<Vec<Cell>> = watches.iter().map(cells).collect();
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
    let verdict = |watch: &Watch<'_>| match watch.peer()?.suspected {
        true => Some(labelled("suspected", Tint::Warning, true)),
        false => Some(labelled("trusted", Tint::Good, true)),
    };
    grid.columns.push(Column::new(Phrase::new("verdict"), watches.iter().map(verdict).collect()));
    grid
}
