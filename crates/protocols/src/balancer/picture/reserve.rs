//! What a crash costs: the requests that the servers can do against those that come, and below
//! them how long the clients wait.

use super::Moment;
use super::figures::requests;
use crate::shared::declare::board::{add_box, add_label, part};
use crate::shared::declare::role_groups::nodes;
use crate::shared::declare::service_cards::counted;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, PastRequest, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, Span};

/// The upper edge and the height of the columns of rates, and of those of waits.
const RATES: [usize; 2] = [0, 46];
const WAITS: [usize; 2] = [61, 29];
/// The height of the words below a column.
const NAME: usize = 10;
/// The columns of waits reach at least so many times the work for a request.
const WORKS_MIN: u64 = 4;

/// How many requests these servers can do in a second.
pub(super) fn rate(moment: &Moment<'_>, servers: &[NodeId]) -> u64 {
    servers.iter().map(|it| Span::seconds(1).0 / moment.config.work_of(*it).0.max(1)).sum()
}

pub(super) fn running(moment: &Moment<'_>) -> Vec<NodeId> {
    let all = nodes(moment.config.server_numbers());
    all.filter(|it| moment.storages[it.index()].node.is_some()).collect()
}

fn mean_wait(requests: &[PastRequest]) -> Option<u64> {
    let waits = requests.iter().filter_map(|it| Some(it.answer?.0.since(it.asked).0));
    let mean = waits.clone().sum::<u64>().checked_div(waits.count() as u64)?;
    Some(mean / Span::millis(1).0)
}

fn add_column(
    board: &mut Tree,
    (place, [top, height]): (usize, [usize; 2]),
    [value, most]: [u64; 2],
    look: Cell,
    name: Phrase,
) {
    let [left, width] = part([0, 100], place, 3, 6);
    let column = add_box(board, [left, top, width, height], look, Vec::new(), None);
    board.branches[column].column = u8::try_from(100 * value / most.max(1)).ok();
    add_label(board, [left, top + height, width, NAME], name);
}

pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let (mut board, requests) = (Tree::new(Phrase::new("reserve")), requests(moment));
    let (all, left): (Vec<_>, _) =
        (nodes(moment.config.server_numbers()).collect(), running(moment));
    let second = Span::seconds(1).0;
    let elapsed = requests.first().map_or(0, |it| moment.now.since(it.asked).0);
    let asked = requests.len() as u64 * second / elapsed.max(second / 10);
    let (most, is_reduced) = (rate(moment, &all).max(asked), left.len() < all.len());
    let look = |rate: u64, tint, filled| Cell::new(Phrase::of(rate), tint, filled);
    let name = Phrase::new("come");
    add_column(&mut board, (0, RATES), [asked, most], look(asked, Tint::Plain, true), name);
    for (place, servers) in (1..).zip([&all, &left]).take(1 + usize::from(is_reduced)) {
        let rate = rate(moment, servers);
        let tint = if rate < asked { Tint::Warning } else { Tint::Good };
        let (look, name) = (look(rate, tint, *servers == left), counted("can-do", servers.len()));
        add_column(&mut board, (place, RATES), [rate, most], look, name);
    }
    let crash = moment.past.crashes().first().map(|it| it.0);
    let (before, since) =
        requests.split_at(requests.partition_point(|it| crash.is_none_or(|at| it.asked < at)));
    let waits = [before, since].map(mean_wait);
    let least = WORKS_MIN * moment.config.work.0 / Span::millis(1).0;
    let most = waits.into_iter().flatten().fold(least, u64::max);
    let names = [if crash.is_some() { "before-crash" } else { "so-far" }, "since-crash"];
    for ((place, wait), name) in (1..).zip(waits).zip(names) {
        let Some(wait) = wait else { continue };
        let words = Phrase::new("millis").with("count", wait);
        let look = Cell::new(words, Tint::Warning, name != "before-crash");
        add_column(&mut board, (place, WAITS), [wait, most], look, Phrase::new(name));
    }
    add_label(&mut board, [0, 72, 31, 18], Phrase::new("mean-wait"));
    board
}
