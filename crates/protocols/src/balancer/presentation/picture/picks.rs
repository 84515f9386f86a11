//! The open requests that the balancer compares, and the server that it picks.

use super::{BALANCER, LISTED_MAX, Moment, REQUEST, known, servers, worker};
use crate::balancer::Policy;
use crate::balancer::protocol_info::note;
use crate::shared::presentation::picture_parts::show;
use crate::shared::presentation::service_cards::{counted, dots, lettered};
use crate::shared::presentation::service_graph::{fill_stage, keep_rows_of, set_rows};
use alloc::vec;
use core::iter::repeat;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Bars, Cell, Column, Density, Figure, FigurePlace, Grid, Illustration, Phrase, Row, Tint, Trail,
};

/// How high a pile is at most.
const PILE_MAX: usize = 6;
/// Bars of requests reach at least so far, so that their scale stays while they grow.
pub(super) const AXIS_MIN: u64 = 18;

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let shown = moment.subject.choose(&servers(moment), LISTED_MAX);
    if moment.config.policy == Policy::TwoChoices {
        picture.density = Some(Density::Medium);
        return fill_stage(picture, Figure::Grid(piles(moment, &shown)));
    }
    let bar = |&server: &NodeId| {
        let done = worker(moment, server).map_or(0, |worker| worker.done.into());
        let is_slow = moment.config.work_of(server) > moment.config.work;
        (Phrase::of(server), done, if is_slow { Tint::Warning } else { REQUEST })
    };
    let mut bars = Bars::new(Phrase::new("finished"), shown.iter().map(bar).collect());
    bars.axis_min = AXIS_MIN;
    keep_rows_of(picture, &[]);
    for server in servers(moment) {
        let work = Phrase::new("work-each").with("work", moment.config.work_of(server));
        picture.cards[server.index()].status = Some(work);
        let open = Row::memory("counted", dots(repeat(REQUEST), load(moment, server)));
        set_rows(picture, server, vec![open]);
    }
    if let Some(next) = mark_next(picture, moment) {
        picture.cards[next.index()].tint = Some(Tint::Good);
        picture.cards[next.index()].is_filled = true;
    }
    show(picture, Figure::Bars(bars), FigurePlace::Right(36));
}

fn load(moment: &Moment<'_>, server: NodeId) -> usize {
    known(moment, server).map_or(0, |known| known.load(moment.config) as usize)
}

/// If one server alone has the fewest requests and will get the next, only it keeps its arrow.
pub(super) fn mark_next(picture: &mut Illustration, moment: &Moment<'_>) -> Option<NodeId> {
    let mut used = servers(moment);
    used.retain(|server| known(moment, *server).is_some_and(|it| it.is_used(moment.config)));
    let least = used.iter().map(|server| load(moment, *server)).min();
    used.retain(|server| Some(load(moment, *server)) == least);
    let (&[next], Policy::LeastRequests) = (&used[..], moment.config.policy) else { return None };
    for link in picture.trails.iter_mut().flatten().filter(|it| it.from == BALANCER && it.is_arrow)
    {
        *link = match link.to == next {
            true => Trail::arrow(BALANCER, next, Tint::Good).saying(Phrase::new("is-next")),
            false => Trail::line(BALANCER, link.to),
        };
    }
    Some(next)
}

/// The open requests of each server as a pile, with a frame around the two that were drawn last.
fn piles(moment: &Moment<'_>, shown: &[NodeId]) -> Grid {
    let mut grid = Grid::with_rows(Phrase::new("piles"), vec![Default::default(); PILE_MAX]);
    let draw = moment.notes(&[note::DRAWS]).pop().filter(|_| moment.memory(BALANCER).is_some());
    let mut drawn = [("one", "load"), ("other", "other-load")]
        .map(|(server, load)| Some((draw?.node_id(server)?, draw?.number(load)? as usize)));
    // The one that was picked comes first.
    drawn.sort_by_key(|drawn| drawn.map(|(_, had)| had));
    for &server in shown {
        let load = load(moment, server);
        let had = drawn.iter().flatten().find_map(|(node, had)| (*node == server).then_some(*had));
        let is_picked = drawn[0].is_some_and(|(node, _)| node == server);
        let cell = |height: usize| {
            Some(match load.checked_sub(height)? {
                above @ 1.. if height == PILE_MAX => {
                    Cell::new(counted("more", above + 1), Tint::Warning, true)
                }
                0 if is_picked && Some(load) > had => {
                    Cell::new(Phrase::new("is-new"), Tint::Good, true)
                }
                _ => Cell::new(Phrase::default(), REQUEST, had.is_some()),
            })
        };
        let name = if moment.past.is_named(server) {
            Phrase::of(server)
        } else {
            lettered("letter", server.0 - 1, moment.config.servers)
        };
        let mut column = Column::new(name, (1..=PILE_MAX).rev().map(cell).collect());
        column.quorum = had.map(|had| ((0..PILE_MAX).collect(), counted("had", had)));
        column.quorum_tint = if is_picked { Tint::Good } else { Tint::Hue(2) };
        column.is_quorum_open = !is_picked;
        grid.columns.push(column);
    }
    grid
}
