//! The figures: the queues, where each request went, how many were answered, and how soon.

use super::{Draw, OVERLOADED_MIN};
use crate::balancer::config::BALANCER;
use crate::balancer::forwarding::number;
use crate::balancer::protocol_info::note;
use crate::balancer::{Balancer, Config, LoadBalancing, Node, Policy};
use crate::shared::declare::role_groups::nodes;
use crate::shared::declare::service_cards::counted;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Chart, Column, Grid, Histogram, Illustrated, PastNote, PastRequest, Phrase, Series, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// How many places of a queue are shown, and how many of the latest requests.
const PLACES: usize = 10;
const PASSES_SHOWN: usize = 11;
/// The past has only so many of the latest requests.
const PAST_REQUESTS_MAX: usize = 4096;
/// A request that no queue holds is overdue after so many times the work for it, and this time.
const OVERDUE_WORKS: u64 = 10;
const OVERDUE_MIN: Span = Span(100_000);

type Moment<'a> = Illustrated<'a, LoadBalancing>;

/// The numbers of the requests in the queue of a node.
fn queue_of(moment: &Moment<'_>, node: NodeId) -> Vec<u32> {
    match &moment.storages[node.index()].node {
        Some(Node::Worker(worker)) => worker.queue.iter().map(|it| number(it.request)).collect(),
        Some(Node::Balancer(_)) | None => Vec::new(),
    }
}

/// Whether the balancer picks by its own counts, and the servers have the only queues.
pub(super) fn stay_short(config: &Config) -> bool {
    config.policy == Policy::LeastRequests && !config.reported_loads && config.database.is_none()
}

/// A row for each queue, as long as it is.
pub(super) fn queues(moment: &Moment<'_>, balancer: Option<&Balancer>, draw: Option<Draw>) -> Grid {
    let workers: Vec<NodeId> = moment.members.iter().skip(1).map(|it| it.id).collect();
    let queues: Vec<Vec<u32>> = workers.iter().map(|it| queue_of(moment, *it)).collect();
    let mut grid = Grid::new(Phrase::new("queues"), &workers);
    let look = |id, tint| Cell::new(Phrase::new(id), tint, true);
    grid.key = Vec::from([look("in-work", Tint::Good), look("waits-in-queue", Tint::Hue(1))]);
    let stay_short = stay_short(moment.config);
    let is_narrow = draw.is_some() || workers.len() > 8 || stay_short;
    grid.slots = if is_narrow { PLACES / 2 + 1 } else { PLACES };
    if workers.iter().any(|it| moment.config.work_of(*it) > moment.config.work) {
        let done = |node: &NodeId| match &moment.storages[node.index()].node {
            Some(Node::Worker(worker)) => Vec::from([Phrase::of(worker.done)]),
            Some(Node::Balancer(_)) | None => Vec::new(),
        };
        grid.results = Some((Phrase::new("done"), workers.iter().map(done).collect()));
    }
    let longest = queues.iter().map(Vec::len).max().unwrap_or(0);
    grid.key.extend((longest >= OVERLOADED_MIN).then(|| look("in-long-queue", Tint::Warning)));
    for place in 0..longest.min(grid.slots) {
        let cell = |queue: &Vec<u32>| {
            let request = queue.get(place)?;
            Some(match queue.len() - place {
                rest @ 2.. if place + 1 == grid.slots => {
                    Cell::new(counted("more", rest), Tint::Warning, true)
                }
                _ if place == 0 => Cell::new(Phrase::of(*request), Tint::Good, true),
                _ if queue.len() >= OVERLOADED_MIN => {
                    Cell::new(Phrase::of(*request), Tint::Warning, true)
                }
                _ => Cell::new(Phrase::of(*request), Tint::Hue(1), true),
            })
        };
        let cells = queues.iter().map(cell).collect();
        grid.columns.push(Column::new(Phrase::default(), cells));
    }
    if stay_short {
        add_travelling(&mut grid, moment, balancer);
    }
    grid
}

/// The balancer also counts the requests that are on their way to a server, or back.
fn add_travelling(grid: &mut Grid, moment: &Moment<'_>, balancer: Option<&Balancer>) {
    let look = |words| Cell::new(words, Tint::Hue(1), false);
    let rows = grid.rows.len();
    for (row, server) in balancer.iter().flat_map(|it| &it.servers).enumerate().take(rows) {
        for place in 0..(server.load(moment.config) as usize).min(grid.slots) {
            if place == grid.columns.len() {
                grid.columns.push(Column::new(Phrase::default(), alloc::vec![None; rows]));
            }
            grid.columns[place].cells[row].get_or_insert_with(|| look(Phrase::default()));
        }
    }
    grid.key.push(look(Phrase::new("travels")));
}

/// The balancer has passed a request to a server.
struct Pass {
    time: Time,
    request: u64,
    server: NodeId,
}

fn pass_of((time, _, note): &PastNote) -> Option<Pass> {
    let place = if note.kind == note::PASSES_AGAIN { 3 } else { 1 };
    let (Value::Number(request), Value::Node(server)) = (note.args[0], note.args[place]) else {
        return None;
    };
    Some(Pass { time: *time, request, server })
}

/// A column for each of the latest requests, with a cell at the server that it was passed to. The
/// oldest one that is overdue stays.
pub(super) fn passes(moment: &Moment<'_>, balancer: Option<&Balancer>) -> Grid {
    let servers: Vec<NodeId> = nodes(moment.config.server_numbers()).collect();
    let notes = moment.past.notes(&[note::PASSES, note::PASSES_BY_REPORT, note::PASSES_AGAIN]);
    let all: Vec<Pass> = notes.iter().filter_map(pass_of).collect();
    let open = balancer.into_iter().flat_map(|it| &it.open);
    let open: Vec<u64> = open.map(|(request, _)| number(*request).into()).collect();
    let crashes = moment.past.crashes();
    let is_open = |pass: &Pass| open.binary_search(&pass.request).is_ok();
    let is_lost = |pass: &Pass| {
        let overdue = OVERDUE_MIN.0.max(OVERDUE_WORKS * moment.config.work.0);
        let is_queued =
            || queue_of(moment, pass.server).iter().any(|it| pass.request == (*it).into());
        is_open(pass)
            && (moment.storages[pass.server.index()].node.is_none()
                || (moment.now.since(pass.time).0 > overdue && !is_queued()))
    };
    let first = all.len().saturating_sub(PASSES_SHOWN);
    let oldest = open.first().and_then(|it| all.iter().rposition(|pass| pass.request == *it));
    let oldest = oldest.filter(|place| *place < first && is_lost(&all[*place]));
    let mut grid = Grid::new(Phrase::new("passes"), &servers);
    grid.slots = PASSES_SHOWN;
    for place in oldest.into_iter().chain(first + usize::from(oldest.is_some())..all.len()) {
        let (pass, later) = (&all[place], &all[place + 1..]);
        let is_forgotten = crashes.iter().any(|it| it.1 == BALANCER && it.0 >= pass.time);
        let (tint, filled) = match later.iter().any(|it| it.request == pass.request) {
            true => (Tint::Warning, true),
            false if is_lost(pass) => (Tint::Warning, true),
            false if is_open(pass) || is_forgotten => (Tint::Plain, false),
            false => (Tint::Good, true),
        };
        let cell = Cell::new(Phrase::of(pass.request), tint, filled);
        let cells = servers.iter().map(|it| (*it == pass.server).then(|| cell.clone()));
        grid.columns.push(Column::new(Phrase::default(), cells.collect()));
    }
    let look = |id, tint, filled| Cell::new(Phrase::new(id), tint, filled);
    grid.key = Vec::from([
        look("answered", Tint::Good, true),
        look("awaited", Tint::Plain, false),
        look("in-vain", Tint::Warning, true),
    ]);
    grid
}

fn requests(moment: &Moment<'_>) -> Vec<PastRequest> {
    let mut requests = moment.past.requests();
    requests.retain(|request| request.node == BALANCER);
    requests
}

/// How many requests have come, and how many were answered.
pub(super) fn answers(moment: &Moment<'_>) -> Chart {
    let requests = requests(moment);
    let mut answered: Vec<Time> = requests.iter().filter_map(|it| Some(it.answer?.0)).collect();
    answered.sort_unstable();
    let asked = requests.iter().map(|it| it.asked).zip(1..).collect();
    let mut asked = Series::steps(Some(Phrase::new("asked")), Tint::Plain, asked);
    asked.is_comparison = true;
    let answered = answered.into_iter().zip(1..).collect();
    let answered = Series::steps(Some(Phrase::new("answered")), Tint::Good, answered);
    let is_whole = moment.past.requests().len() < PAST_REQUESTS_MAX;
    let title = if is_whole { Phrase::new("requests") } else { counted("latest", requests.len()) };
    let mut chart = Chart::new(title, Vec::from([asked, answered]));
    let mark =
        |it: (Time, NodeId)| (it.0, Phrase::new("crashes").with("node", it.1), Tint::Warning);
    chart.marks = moment.past.crashes().into_iter().map(mark).collect();
    chart
}

pub(super) fn waits(moment: &Moment<'_>) -> Histogram {
    let requests = requests(moment);
    let wait = |request: &PastRequest| Some(request.answer?.0.since(request.asked));
    let mut histogram =
        Histogram::new(Phrase::new("waits"), requests.iter().filter_map(wait).collect());
    let open = requests.len() - histogram.samples.len();
    histogram.others.push((open as u64, Phrase::new("unanswered")));
    histogram.marks.push((moment.config.work, Phrase::new("work")));
    histogram.axis_min = Span(10 * moment.config.work.0);
    histogram
}
