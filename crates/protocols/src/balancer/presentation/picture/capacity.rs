//! What the clients ask for against what the servers can do, and how long the clients wait.

use super::{BALANCER, Moment, servers};
use crate::shared::presentation::board::{add_box, add_label, part};
use crate::shared::presentation::picture_parts::show;
use crate::shared::presentation::recent_past::end_of_wait;
use crate::shared::presentation::service_cards::{counted, millis};
use crate::shared::presentation::service_graph::keep_rows_of;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Chart, Figure, FigurePlace, Histogram, Illustration, PastRequest, Phrase, Series, Tint,
    Tree,
};
use faultline_kernel::{NodeId, Span, Time};

/// The upper edge and the height of the columns of rates, and of those of waits, in percent.
const RATES: [usize; 2] = [0, 46];
const WAITS: [usize; 2] = [61, 29];
/// The height of the words below a column.
const NAME_HEIGHT: usize = 10;
/// The columns of waits reach at least so many times the work for a request.
const WORKS_MIN: u64 = 4;
/// The past has only so many of the latest requests.
const PAST_REQUESTS_MAX: usize = 4096;
const SECOND: Span = Span::seconds(1);

/// A single server has no reserve to compare with, so its figure is whether the answers keep up.
pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    keep_rows_of(picture, &moment.node_ids()[1..]);
    let mut running = servers(moment);
    running.retain(|server| moment.memory(*server).is_some());
    if moment.config.servers > 1 {
        return show(picture, reserve(moment, &running), FigurePlace::Right(56));
    }
    let words = counted("capacity", running.len()).with("rate", rate(moment, &running));
    picture.tally = Some((words, if running.is_empty() { Tint::Warning } else { Tint::Plain }));
    picture.has_quiet_clients = false;
    show(picture, answers(moment), FigurePlace::Right(56));
}

pub(super) fn requests(moment: &Moment<'_>) -> Vec<PastRequest> {
    moment.past.requests().into_iter().filter(|request| request.node == BALANCER).collect()
}

pub(super) fn answered(request: &PastRequest) -> Option<Time> {
    request.answer.map(|(time, ..)| time)
}

fn answered_waits(requests: &[PastRequest]) -> Vec<Span> {
    requests.iter().filter_map(|request| Some(answered(request)?.since(request.asked))).collect()
}

/// The mean wait as the metric has it: an unanswered request counts only if it has waited longer
/// than the answered ones did on average.
pub(super) fn mean_wait(requests: &[PastRequest], now: Time) -> Option<Span> {
    let mut waits = answered_waits(requests);
    let of_answered = mean(&waits)?;
    let unanswered = requests.iter().filter(|request| answered(request).is_none());
    let so_far = unanswered.map(|request| end_of_wait(request).unwrap_or(now).since(request.asked));
    waits.extend(so_far.filter(|wait| *wait > of_answered));
    mean(&waits)
}

fn mean(waits: &[Span]) -> Option<Span> {
    waits.iter().map(|wait| wait.0).sum::<u64>().checked_div(waits.len() as u64).map(Span)
}

/// How many requests these servers can do in a second.
fn rate(moment: &Moment<'_>, servers: &[NodeId]) -> u64 {
    servers.iter().map(|server| SECOND.0 / moment.config.work_of(*server).0.max(1)).sum()
}

/// A column that is so many percent full, with its number above it and its name below it.
struct Pillar {
    percent: u64,
    top: Cell,
    name: Phrase,
}

fn add_pillar(board: &mut Tree, place: usize, [edge, height]: [usize; 2], pillar: Pillar) {
    let [left, width] = part([0, 100], place, 3, 6);
    let column = add_box(board, [left, edge, width, height], pillar.top, Vec::new(), None);
    board.branches[column].column = u8::try_from(pillar.percent).ok();
    add_label(board, [left, edge + height, width, NAME_HEIGHT], pillar.name);
}

/// The rates of the clients, of all servers and of those that run; below them the mean waits.
fn reserve(moment: &Moment<'_>, running: &[NodeId]) -> Figure {
    let (mut board, requests) = (Tree::new(Phrase::new("rates")), requests(moment));
    let elapsed = requests.first().map_or(0, |first| moment.now.since(first.asked).0);
    let asked = requests.len() as u64 * SECOND.0 / elapsed.max(SECOND.0 / 10);
    let all = servers(moment);
    let highest = rate(moment, &all).max(asked).max(1);
    let (top, name) = (Cell::new(Phrase::of(asked), Tint::Plain, true), Phrase::new("clients-ask"));
    add_pillar(&mut board, 0, RATES, Pillar { percent: 100 * asked / highest, top, name });
    for (place, servers) in (1..).zip([&all, running]).take(if all == running { 1 } else { 2 }) {
        let (rate, name) = (rate(moment, servers), counted("can-do", servers.len()));
        let tint = if rate < asked { Tint::Warning } else { Tint::Good };
        let top = Cell::new(Phrase::of(rate), tint, servers == running);
        add_pillar(&mut board, place, RATES, Pillar { percent: 100 * rate / highest, top, name });
    }
    let crash = moment.past.crashes().last().map(|(time, _)| *time);
    let before = requests.partition_point(|request| crash.is_none_or(|time| request.asked < time));
    let means = [&requests[..before], &requests[before..]]
        .map(|part| mean(&answered_waits(part)).map(|mean| mean.0));
    let longest = means.into_iter().flatten().fold(WORKS_MIN * moment.config.work.0, u64::max);
    let names = [if crash.is_some() { "before-crash" } else { "so-far" }, "since-crash"];
    for ((place, mean), name) in (1..).zip(means).zip(names) {
        let Some(mean) = mean else { continue };
        let words = Phrase::new("millis").with("count", millis(Span(mean)));
        let top = Cell::new(words, Tint::Warning, name != "before-crash");
        let pillar = Pillar { percent: 100 * mean / longest, top, name: Phrase::new(name) };
        add_pillar(&mut board, place, WAITS, pillar);
    }
    add_label(&mut board, [0, 72, 31, 18], Phrase::new("mean-wait"));
    Figure::Tree(board)
}

/// How many requests have come, and how many were answered.
fn answers(moment: &Moment<'_>) -> Figure {
    let requests = requests(moment);
    let curve = |id, tint, mut times: Vec<Time>| {
        times.sort_unstable();
        Series::steps(Some(Phrase::new(id)), tint, times.into_iter().zip(1..).collect())
    };
    let mut asked = curve("asked", Tint::Plain, requests.iter().map(|it| it.asked).collect());
    asked.is_comparison = true;
    let answers = curve("answered", Tint::Good, requests.iter().filter_map(answered).collect());
    let is_whole = moment.past.requests().len() < PAST_REQUESTS_MAX;
    let title = counted(if is_whole { "all-requests" } else { "latest-requests" }, requests.len());
    let mut chart = Chart::new(title, vec![asked, answers]);
    chart.window = Some(moment.now.since(Time::ZERO).max(SECOND));
    let mark = |(time, node)| (time, Phrase::new("crashes").with("node", node), Tint::Warning);
    chart.marks = moment.past.crashes().into_iter().map(mark).collect();
    Figure::Chart(chart)
}

pub(super) fn waits(moment: &Moment<'_>) -> Figure {
    let requests = requests(moment);
    let mut histogram = Histogram::new(Phrase::new("waits"), answered_waits(&requests));
    let open = requests.len() - histogram.samples.len();
    histogram.others.push((open as u64, Phrase::new("unanswered")));
    histogram.marks.push((moment.config.work, Phrase::new("work")));
    histogram.axis_min = Span(10 * moment.config.work.0);
    Figure::Histogram(histogram)
}
