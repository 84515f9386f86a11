//! The supervision tree. Its edges tell of the last failure: that points upwards, and what the
//! supervisor has done about it points downwards.

use super::{
    DECISIONS, FEW_WORKERS, Moment, RUNNING, commands, counter_row, has_failed, misaddressed,
    running_worker, workers,
};
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_cards::cells;
use crate::shared::presentation::service_graph::{keep_rows_of, set_rows};
use crate::supervision::Order;
use crate::supervision::config::{SUPERVISOR, TOP, supervisor_of};
use crate::supervision::protocol_info::note;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Cell, Content, Density, Illustration, Phrase, Region, Row, Structure, Tint, Trail,
};

pub(super) fn add_with_mailboxes(picture: &mut Illustration, moment: &Moment<'_>) {
    for worker in workers(moment) {
        let mailbox = Row::memory("mailbox", mailbox(moment, worker));
        set_rows(picture, worker, vec![mailbox, counter_row(moment, worker)]);
    }
    // Where the row of workers is wide enough, the root stands aside and leaves them the height.
    let is_root_aside = moment.config.workers >= FEW_WORKERS;
    if is_root_aside {
        picture.cards[TOP.index()].is_idle = true;
        picture.density = picture.density.map(|_| Density::Sparse);
    }
    add_tree(picture, moment, is_root_aside);
}

pub(super) fn add_with_failures(picture: &mut Illustration, moment: &Moment<'_>) {
    keep_rows_of(picture, &[TOP, SUPERVISOR]);
    add_tree(picture, moment, false);
    let chain = workers(moment).into_iter().filter_map(|worker| order_link(moment, worker));
    picture.trails.get_or_insert_default().extend(chain);
}

/// The link along which a running worker passes its orders on.
pub(super) fn order_link(moment: &Moment<'_>, worker: NodeId) -> Option<Trail> {
    running_worker(moment, worker)?.uses?;
    Some(match misaddressed(moment, worker) {
        Some(next) => Trail::arrow(worker, next, Tint::Warning).saying(Phrase::new("stale-link")),
        None => Trail::arrow(worker, NodeId(worker.0 - 1), Tint::Quiet),
    })
}

pub(super) fn places(moment: &Moment<'_>, is_root_aside: bool) -> Structure {
    let (count, level) = (moment.config.workers as u8, u8::from(!is_root_aside));
    let middle = count - 1;
    let supervisors = [[if is_root_aside { 0 } else { middle }, 0], [middle, level]];
    let workers = (0..count).map(|rank| [2 * rank, level + 1]);
    Structure::Places(supervisors.into_iter().chain(workers).collect())
}

fn add_tree(picture: &mut Illustration, moment: &Moment<'_>, is_root_aside: bool) {
    picture.structure = places(moment, is_root_aside);
    picture.trails = Some(edges(moment));
    picture.regions.extend(restarted(moment));
    picture.has_much_traffic = true;
}

/// The orders of a worker, or the number of those that its failure has cost.
pub(super) fn mailbox(moment: &Moment<'_>, actor: NodeId) -> Content {
    let Some(worker) = running_worker(moment, actor) else {
        let failure = moment.notes_of(actor, &[note::FAILS]).pop();
        let behind = failure.and_then(|it| it.number("lost")).filter(|_| has_failed(moment, actor));
        let lost = behind.map(|behind| Phrase::new("orders-lost").with("count", behind + 1));
        return lost.map(|words| Content::Words(words, Tint::Warning)).unwrap_or_default();
    };
    let cell = |(place, order): (usize, &Order)| {
        let (id, tint) =
            if order.faulty { ("faulty", Tint::Warning) } else { ("order", Tint::Good) };
        Cell::new(Phrase::new(id).with("order", order.number()), tint, place == 0)
    };
    cells(worker.mailbox.iter().enumerate().map(cell), worker.mailbox.len())
}

/// Once an order has been passed on again, the failure is no news any more.
fn edges(moment: &Moment<'_>) -> Vec<Trail> {
    let last = moment.notes(&[&DECISIONS[..], &[note::PASSES_ON, note::COMPLETES]].concat()).pop();
    let decision = last.filter(|note| DECISIONS.contains(&note.kind) && !has_failed(moment, TOP));
    let commands = decision.map(|decision| commands(moment, decision.time)).unwrap_or_default();
    let edge = |actor: NodeId| {
        let above = supervisor_of(actor);
        if has_failed(moment, actor) {
            let words = Phrase::new(if above == TOP { "gives-up" } else { "fails" });
            return Trail::arrow(actor, above, Tint::Warning).saying(words);
        }
        let own = || commands.iter().filter(|command| command.actor == actor);
        let Some(last) = own().next_back() else { return Trail::line(above, actor) };
        let words = Phrase::list(own().map(|command| command.words.clone()));
        Trail::arrow(above, actor, last.tint).saying(words)
    };
    moment.node_ids().into_iter().filter(|actor| *actor != TOP).map(edge).collect()
}

/// The actors that the last decision of a supervisor restarts, if they are several, or all actors
/// once the root has given up.
fn restarted(moment: &Moment<'_>) -> Option<Region> {
    let mut actors = moment.node_ids();
    if has_failed(moment, TOP) {
        return Some(Region::new(Phrase::new("is-down"), actors, Tint::Warning));
    }
    let decision = moment.notes(&DECISIONS).pop()?;
    let first = match decision.kind {
        note::GIVES_UP => return None,
        _ if decision.node == TOP => SUPERVISOR,
        note::ONE_FOR_ALL => *workers(moment).first()?,
        note::REST_FOR_ONE => decision.node_id("actor")?,
        _ => return None,
    };
    actors.retain(|actor| *actor >= first);
    (actors.len() > 1).then(|| Region::new(Phrase::new("restarted"), actors, RUNNING))
}
