//! The messages of the last round, beside what all messages have cost.

use super::past::{self, NOTES_MAX};
use super::rounds::last_round_start;
use super::{Moment, TRACED_MAX, spread, with_figure};
use crate::rumour::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Chart, Figure, FigurePlace, Illustration, Noted, Phrase, Series, Tint, Trail,
};

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let received = past::received(moment);
    let mut arrows: Vec<Trail> = Vec::new();
    let mut sent = alloc::vec![0; moment.members.len()];
    let latest = received.iter().rev();
    let since = last_round_start(moment);
    for told in latest.take_while(|told| told.time >= since) {
        let Some(from) = told.node_id("from") else { continue };
        sent[from.index()] += 1;
        if sent[from.index()] <= moment.config.fanout {
            arrows.push(match told.kind {
                note::LEARNS => Trail::arrow(from, told.node, Tint::Good),
                _ => Trail::arrow(from, told.node, Tint::Warning).weak(),
            });
        }
    }
    let all = arrows.len() as u64;
    let vain = arrows.iter().filter(|arrow| arrow.is_weak).count() as u64;
    // If sites never stop there is no final cost to divide up, but only one that keeps growing.
    let figure = match moment.config.sabotage.keep_interest {
        true => Figure::Chart(over_time(moment, &received)),
        false => Figure::Bars(by_quarter(moment, &received)),
    };
    let mut picture = with_figure(moment, figure, FigurePlace::Right(42));
    arrows.truncate(2 * TRACED_MAX);
    picture.trails = Some(arrows);
    let words = Phrase::new("round-in-vain").with("vain", vain).with("all", all);
    picture.tally = Some((words, if 2 * vain > all { Tint::Warning } else { Tint::Plain }));
    picture
}

/// How many messages it took to reach each quarter of the sites.
fn by_quarter(moment: &Moment<'_>, received: &[Noted]) -> Bars {
    let all = past::sites(moment).len() as u64;
    let (mut messages, mut known) = ([0; 4], 1);
    // Once the past has dropped some, there is nothing true to show.
    for told in received.iter().filter(|_| received.len() < NOTES_MAX) {
        messages[(4 * known / all).min(3) as usize] += 1;
        known += u64::from(told.kind == note::LEARNS);
    }
    let bar = |(quarter, count): (u64, u64)| {
        let [first, last] = [quarter, quarter + 1].map(|end| (end * all).div_ceil(4));
        let name = Phrase::new("quarter").with("quarter", quarter).with("count", last - first);
        let tint = if quarter == 3 { Tint::Warning } else { Tint::Good };
        (if count > 0 { name } else { Phrase::default() }, count, tint)
    };
    let mut bars = Bars::new(Phrase::new("by-quarter"), (0..).zip(messages).map(bar).collect());
    bars.axis_min = 3 * all / 2;
    bars
}

/// How many messages have brought news, and how many were in vain.
fn over_time(moment: &Moment<'_>, received: &[Noted]) -> Chart {
    let curve = |name, tint, kind| {
        let times = received.iter().filter(|told| told.kind == kind).map(|told| told.time);
        Series::steps(Some(Phrase::new(name)), tint, times.zip(1..).collect())
    };
    let series =
        [curve("with-news", Tint::Good, note::LEARNS), curve("in-vain", Tint::Warning, note::KNEW)];
    let title = match received.first().filter(|_| received.len() >= NOTES_MAX) {
        Some(first) => Phrase::new("latest-messages").with("span", moment.now.since(first.time)),
        None => Phrase::new("messages"),
    };
    let mut chart = Chart::new(title, series.into());
    let last_news = received.iter().rfind(|told| told.kind == note::LEARNS);
    if let Some(last) = last_news.filter(|_| past::unaware(moment).is_empty()) {
        chart.marks.push((last.time, Phrase::new("all-know"), Tint::Good));
    }
    chart.window = Some(spread::window(moment));
    chart
}
