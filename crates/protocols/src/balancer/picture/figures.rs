//! The figures: the queues, what each server has done, how many were answered, and how soon.

use super::{Draw, Moment, OVERLOADED_MIN};
use crate::balancer::config::BALANCER;
use crate::balancer::forwarding::number;
use crate::balancer::{Balancer, Node, Worker};
use crate::shared::declare::service_cards::{counted, lettered};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Cell, Chart, Column, Grid, Histogram, PastRequest, Phrase, Series, Tint,
};
use faultline_kernel::{NodeId, NodeSpec, Span, Time};

/// How many places of a queue are shown.
const PLACES: usize = 10;
/// How high a pile is at most.
const PILE_MAX: usize = 6;
/// Bars of requests reach at least so far, so that their scale stays while they grow.
const AXIS_MIN: u64 = 18;
/// The past has only so many of the latest requests.
const PAST_REQUESTS_MAX: usize = 4096;

/// The numbers of the requests in the queue of a node.
pub(super) fn queue_of(moment: &Moment<'_>, node: NodeId) -> Vec<u32> {
    match &moment.storages[node.index()].node {
        Some(Node::Worker(worker)) => worker.queue.iter().map(|it| number(it.request)).collect(),
        Some(Node::Balancer(_)) | None => Vec::new(),
    }
}

/// A row for each queue, as long as it is.
pub(super) fn queues(moment: &Moment<'_>) -> Grid {
    let workers: Vec<NodeId> = moment.members.iter().skip(1).map(|it| it.id).collect();
    let queues: Vec<Vec<u32>> = workers.iter().map(|it| queue_of(moment, *it)).collect();
    let mut grid = Grid::new(Phrase::new("queues"), &workers);
    let look = |id, tint| Cell::new(Phrase::new(id), tint, true);
    grid.key = Vec::from([look("in-work", Tint::Good), look("waits-in-queue", Tint::Hue(1))]);
    grid.slots = if workers.len() > 8 { PLACES / 2 + 1 } else { PLACES };
    let longest = queues.iter().map(Vec::len).max().unwrap_or(0);
    grid.key.extend((longest >= OVERLOADED_MIN).then(|| look("in-long-queue", Tint::Warning)));
    for place in 0..longest.min(grid.slots) {
        let cell = |queue: &Vec<u32>| {
            queue.get(place)?;
            Some(match queue.len() - place {
                rest @ 2.. if place + 1 == grid.slots => {
                    Cell::new(counted("more", rest), Tint::Warning, true)
                }
                _ if place == 0 => Cell::new(Phrase::default(), Tint::Good, true),
                _ if queue.len() >= OVERLOADED_MIN => {
                    Cell::new(Phrase::default(), Tint::Warning, true)
                }
                _ => Cell::new(Phrase::default(), Tint::Hue(1), true),
            })
        };
        let cells = queues.iter().map(cell).collect();
        grid.columns.push(Column::new(Phrase::default(), cells));
    }
    let totals = queues.iter().map(|it| Vec::from([Phrase::of(it.len() as u64)]));
    grid.results = Some((Phrase::new("in-all"), totals.collect()));
    grid
}

/// The requests that the balancer counts for each server as a pile, with the last two that it drew.
pub(super) fn piles(moment: &Moment<'_>, balancer: Option<&Balancer>, draw: Option<Draw>) -> Grid {
    let (config, rows) = (moment.config, (0..PILE_MAX).map(|_| Default::default()));
    let mut grid = Grid::with_rows(Phrase::new("piles"), rows.collect());
    for rank in 0..config.servers {
        let known = balancer.and_then(|it| it.servers.get(rank as usize));
        let load = known.map_or(0, |it| it.load(config) as usize);
        let drawn = draw.iter().flatten().enumerate().find(|it| it.1.0 == NodeId(rank + 1));
        let is_new = |height: usize| {
            drawn.is_some_and(|(place, it)| place == 0 && height == load && load as u64 > it.1)
        };
        let cell = |height: usize| match load.checked_sub(height)? {
            rest @ 1.. if height == PILE_MAX => {
                Some(Cell::new(counted("more", rest + 1), Tint::Warning, true))
            }
            _ if is_new(height) => Some(Cell::new(Phrase::new("is-new"), Tint::Good, true)),
            _ => Some(Cell::new(Phrase::default(), Tint::Hue(1), drawn.is_some())),
        };
        let name = lettered("letter", rank, config.servers);
        let mut column = Column::new(name, (1..=PILE_MAX).rev().map(cell).collect());
        if let Some((place, (_, had))) = drawn {
            let (id, tint) =
                if place == 0 { ("has-won", Tint::Good) } else { ("loses", Tint::Hue(2)) };
            column.quorum = Some(((0..PILE_MAX).collect(), Phrase::new(id).with("count", *had)));
            (column.quorum_tint, column.is_quorum_open) = (tint, place > 0);
        }
        grid.columns.push(column);
    }
    grid
}

/// A bar for each server, and for the database.
fn per_worker(moment: &Moment<'_>, title: &'static str, of: fn(&Worker) -> u64) -> Bars {
    let bar = |(member, node, ()): (&NodeSpec, Option<&Node>, &())| {
        let (count, queue) = match node {
            Some(Node::Worker(it)) => (of(it), it.queue.len()),
            Some(Node::Balancer(_)) | None => (0, 0),
        };
        let is_slow = moment.config.work_of(member.id) > moment.config.work;
        let tint = if is_slow || queue >= OVERLOADED_MIN { Tint::Warning } else { Tint::Hue(1) };
        (Phrase::of(member.id), count, tint)
    };
    let mut bars = Bars::new(Phrase::new(title), moment.nodes().skip(1).map(bar).collect());
    bars.axis_min = AXIS_MIN;
    bars
}

pub(super) fn shares(moment: &Moment<'_>) -> Bars {
    per_worker(moment, "shares", |it| it.done.into())
}

pub(super) fn queue_lengths(moment: &Moment<'_>) -> Bars {
    per_worker(moment, "queues", |it| it.queue.len() as u64)
}

pub(super) fn requests(moment: &Moment<'_>) -> Vec<PastRequest> {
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
    chart.window = Some(Span(moment.now.0.max(Span::seconds(1).0)));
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
