//! What has happened to the other nodes, above the little that the observer hears of it.

use super::super::Detector;
use super::{Beat, OBSERVER, PEERS_MAX, beats, shown_peers};
use alloc::vec::Vec;
use core::iter::repeat_n;
use faultline_kernel::illustration::{
    Card, Cell, Column, Figure, FigurePlace, Grid, Illustrated, Illustration, Phrase, Sign,
    Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, Span, Time};

/// How many of the latest heartbeats of each node have a cell.
const BEATS_SHOWN: usize = 7;

pub(super) fn illustrate(moment: &Illustrated<'_, Detector>) -> Illustration {
    let mut picture = Illustration::default();
    for member in moment.members {
        let (sign, status) = match member.id {
            OBSERVER => (Sign::new("Ear"), "listens"),
            _ => (Sign::new("HeartPulse"), "running"),
        };
        let mut card = Card::new(sign, None);
        (card.status, card.tint) = (Some(Phrase::new(status)), Some(Tint::Plain));
        picture.cards.push(card);
    }
    let others = moment.members.iter().skip(1);
    picture.traces = Some(others.map(|it| Trace::line(it.id, OBSERVER)).collect());
    picture.structure = match u8::try_from(moment.members.len() - 1) {
        Ok(others) if usize::from(others) <= PEERS_MAX => {
            let below = (0..others).map(|place| [2 * place, 1]);
            Structure::Places([[others.saturating_sub(1), 0]].into_iter().chain(below).collect())
        }
        Ok(_) | Err(_) => Structure::Ring,
    };
    picture.figure = Some(Figure::Grid(heard(moment)));
    (picture.figure_place, picture.stage_needed) = (FigurePlace::Below(46), Some([740, 470]));
    picture.has_much_traffic = true;
    picture
}

/// For the latest heartbeats that were due, whether they have come. The last one is first.
fn arrivals(beats: &[Beat], now: Time, interval: Span) -> Vec<bool> {
    let (mut all, mut next) = (Vec::new(), None);
    for &(time, _) in beats.iter().rev().take(BEATS_SHOWN) {
        // One that is less than half an interval late is not missing.
        let silence = next.unwrap_or(now).since(time).0.saturating_sub(interval.0 / 2);
        let missing = (silence / interval.0.max(1)).min(BEATS_SHOWN as u64);
        all.extend(repeat_n(false, missing as usize).chain([true]));
        next = Some(time);
    }
    all
}

fn heard(moment: &Illustrated<'_, Detector>) -> Grid {
    let peers: Vec<NodeId> = shown_peers(moment.config, OBSERVER).collect();
    let (beats, interval) = (beats(moment), moment.config.heartbeat_interval);
    let rows: Vec<_> =
        peers.iter().map(|it| arrivals(&beats[it.index()], moment.now, interval)).collect();
    let mut grid = Grid::new(Phrase::new("heard").with("observer", OBSERVER), &peers);
    let cell = |has_come: &bool| match has_come {
        true => Cell::new(Phrase::new("beat"), Tint::Good, false),
        false => Cell::new(Phrase::new("no-beat"), Tint::Warning, false),
    };
    for place in (0..BEATS_SHOWN).rev() {
        let cells = rows.iter().map(|row| row.get(place).map(cell)).collect();
        let heading = match place {
            0 => Phrase::new("latest"),
            _ if place + 1 == BEATS_SHOWN => Phrase::new("earlier"),
            _ => Phrase::default(),
        };
        grid.columns.push(Column::new(heading, cells));
    }
    let observer = moment.storages[OBSERVER.index()].node.as_ref();
    let verdict = |about: &NodeId| {
        Some(match observer?.peers[about.index()].suspected {
            true => Cell::new(Phrase::new("suspected"), Tint::Warning, true),
            false => Cell::new(Phrase::new("trusted"), Tint::Good, true),
        })
    };
    grid.columns.push(Column::new(Phrase::new("verdict"), peers.iter().map(verdict).collect()));
    grid
}
