//! Hits and misses over time: which requests reach the origin, and the work that they cause there.

use super::copies::{Held, held, last_page};
use super::requests::{READING, Visit, visits};
use super::{EDGE_TINT, Moment, ORIGIN_TINT, waiting};
use crate::cache::config::ORIGIN;
use crate::cache::protocol_info::note;
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::lane_marks::LaneMarks;
use crate::shared::presentation::picture_parts::show;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_cards::{counted, dots};
use crate::shared::presentation::service_graph::{keep_rows_of, set_rows};
use crate::shared::presentation::service_lanes::{bar, next_crash, timeline};
use alloc::vec;
use alloc::vec::Vec;
use core::iter::repeat;
use faultline_kernel::illustration::{
    Band, Bar, Cell, Figure, FigurePlace, Illustration, LaneArrow, Lanes, Phrase, Row, Tint,
};
use faultline_kernel::{NodeId, Span, Time};

/// How many readers of a single edge have a lane, unless they may queue at the origin.
const READERS: u8 = 2;
/// Without such lanes the axis is linear, so that waits are true. It shows so much time.
const WINDOW_MIN: Span = Span::millis(20);
const WINDOW_MAX: Span = Span::seconds(1);

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>, edges: Vec<NodeId>) {
    let (config, reads) = (moment.config, latest(visits(moment, READING)));
    let mut lanes = timeline([&edges[..], &[ORIGIN]].concat(), &["fetch", "page"]);
    let copies = held(moment, last_page(moment));
    for edge in edges {
        let stuck = stuck(moment, edge, &reads);
        lanes.bars.extend(stuck.map_or_else(|| copy_bars(edge, &copies), |bar| Vec::from([bar])));
        for page in moment.arrived(edge, &["page"]) {
            lanes.arrows.push(LaneArrow::received(edge, page.time, None, ORIGIN_TINT));
        }
    }
    keep_rows_of(picture, &[]);
    if let Some(work) = config.work {
        lanes.bars.extend(work_bars(moment, work));
        for node in moment.node_ids() {
            let (label, tint) =
                if node == ORIGIN { ("queue", Tint::Warning) } else { ("waiting", EDGE_TINT) };
            let row = Row::memory(label, dots(repeat(tint), waiting(moment, node)));
            set_rows(picture, node, vec![row]);
        }
    }
    if config.edges == 1 && config.work.is_none() {
        lanes.clients_above = READERS;
        lanes.times_operations = true;
    } else {
        add_readers(&mut lanes, moment, &reads);
    }
    show(picture, Figure::Lanes(lanes), FigurePlace::Alone);
}

/// The oldest miss of an edge that has no answer, if the edge never asks again.
fn stuck(moment: &Moment<'_>, edge: NodeId, reads: &[Visit]) -> Option<Bar> {
    let crashes = moment.past.crashes();
    let mut open = reads.iter().filter(|read| read.edge == edge && read.answered.is_none());
    let oldest = open.find(|read| next_crash(&crashes, edge, read.asked).is_none())?;
    let cell = Cell::new(Phrase::new("never-again").with("page", oldest.page), Tint::Warning, true);
    moment.config.sabotage.ask_once.then(|| Bar::new(edge, oldest.asked, cell))
}

/// When an edge had a copy. Copies that end together are one bar.
fn copy_bars(edge: NodeId, copies: &[Held]) -> Vec<Bar> {
    let cell = Cell::new(Phrase::new("has-copy"), ORIGIN_TINT, true);
    let own = copies.iter().filter(|copy| copy.edge == edge);
    let mut bars: Vec<Bar> =
        own.map(|copy| bar(edge, copy.from, copy.until, cell.clone())).collect();
    bars.dedup_by_key(|bar| bar.until);
    bars
}

/// The origin does one fetch after the other. Those of one queue are numbered.
fn work_bars(moment: &Moment<'_>, work: Span) -> Vec<Bar> {
    let (crashes, mut bars) = (moment.past.crashes(), Vec::new());
    let (mut free, mut number) = (Time::ZERO, 0_u64);
    for fetch in moment.arrived(ORIGIN, &["fetch"]) {
        number = if fetch.time < free { number + 1 } else { 1 };
        let from = free.max(fetch.time);
        let crash = next_crash(&crashes, ORIGIN, fetch.time);
        free = crash.map_or(from + work, |crash| crash.min(from + work));
        if from < free && from <= moment.now {
            let cell = Cell::new(Phrase::new("fetch").with("number", number), Tint::Warning, true);
            bars.push(bar(ORIGIN, from, Some(free).filter(|end| *end <= moment.now), cell));
        }
    }
    bars
}

/// A dot for each reader since the last expiry. Like ones in a row are named once, with their
/// number and the longest wait.
fn add_readers(lanes: &mut Lanes, moment: &Moment<'_>, reads: &[Visit]) {
    lanes.title = Some(Phrase::new("dots-are-readers"));
    for row in reads.chunk_by(|one, next| one.edge == next.edge && one.kind == next.kind) {
        let (id, tint) = match row[0].kind {
            note::MISSES if row.iter().any(|it| it.answered.is_none()) => {
                ("open-misses", Tint::Warning)
            }
            note::MISSES => ("slow-misses", Tint::Warning),
            note::JOINS => ("joined-reads", EDGE_TINT),
            _ => ("hits", Tint::Good),
        };
        let longest = row.iter().map(|read| read.millis(moment.now)).max();
        for (count, read) in (1..).zip(row) {
            let words = (count == row.len()).then(|| counted(id, count).with("millis", longest));
            lanes.add_dot(read.edge, read.asked, words, tint);
        }
    }
    let expiries = moment.latest_notes(&[note::EXPIRES]);
    for expiry in &expiries {
        lanes.add_dot(expiry.node, expiry.time, Phrase::new("expires"), Tint::Plain);
    }
    let begin = expiries.last().map(|it| it.time).or(reads.first().map(|read| read.asked));
    let since = begin.map_or(0, |begin| moment.now.since(begin).0);
    lanes.window = Some(Span((since + since / 6).clamp(WINDOW_MIN.0, WINDOW_MAX.0)));
    lanes.bands.extend(common_wait(reads));
}

/// The time in which the last reader who had to wait did so together with others.
fn common_wait(reads: &[Visit]) -> Option<Band> {
    let last = reads.iter().rfind(|read| read.answered != Some(read.asked))?;
    let waiting = reads.iter().filter(|read| read.ended().is_none_or(|end| last.asked < end));
    let words = counted("readers-wait", waiting.clone().count());
    let mut band = Band::new(waiting.clone().next()?.asked, words, Tint::Quiet);
    band.until = last.ended();
    (waiting.count() > 1).then_some(band)
}
