//! The lanes as text: what happened last, in the order of time.

use super::decisive::Decisive;
use super::past::RecentPast;
use super::scale::time_words;
use super::{EVENTS_MAX, arrows, clients, events, latest, periods};
use crate::input::shown_run::ShownRun;
use crate::input::space_time::ArrowEnd;
use faultline_kernel::Time;
use faultline_kernel::illustration::Lanes;

pub(super) fn of(run: &ShownRun<'_>, lanes: &Lanes) -> Vec<Vec<String>> {
    let RecentPast { past, .. } = RecentPast::of(run, lanes, &lanes.nodes, &Decisive::of(run));
    let lasting = |what: String, until: Option<Time>| {
        let until = until.filter(|it| *it < run.scene.moment.time);
        let time = until.map_or_else(|| run.plain("picture-now"), |time| time_words(run, time));
        run.shared("picture-until", &[("what", what.into()), ("time", time.into())])
    };
    let mut rows: Vec<(Time, String, String)> = Vec::new();
    let events = events::of(run, lanes, &past, Time::ZERO);
    rows.extend(events.iter().map(|event| (event.time, run.name(event.node), event.text())));
    let bars = periods::bars(run, lanes, Time::ZERO);
    for period in bars.into_iter().chain(periods::bands(run, lanes)) {
        let place = period.node.map(|node| run.name(node)).unwrap_or_default();
        rows.push((period.from, place, lasting(period.look.text, period.until)));
    }
    for it in clients::operations(run, lanes) {
        rows.push((it.called, run.client_name(it.client), lasting(it.look.text, it.ended)));
    }
    for line in past.lines.iter().filter(|line| line.paused) {
        let what = lasting(run.plain("picture-paused"), Some(line.until));
        rows.push((line.from, run.name(line.node), what));
    }
    for (from, until) in &past.partitions {
        rows.push((*from, String::new(), lasting(run.plain("picture-partition"), Some(*until))));
    }
    rows.extend(
        lanes.cut.iter().map(|(node, time)| (*time, run.name(*node), periods::cut_name(run))),
    );
    for arrow in latest(&past.arrows, EVENTS_MAX) {
        let (fate, time) = match arrow.end {
            ArrowEnd::Arrived(time) => ("arrived", time),
            ArrowEnd::Lost(time, _) => ("lost", time),
            ArrowEnd::UnderWay(_) => ("other", arrow.sent),
        };
        let arguments = [
            ("what", arrows::past_words(run, lanes, arrow).into()),
            ("to", run.name(arrow.to).into()),
            ("fate", fate.to_owned().into()),
            ("time", time_words(run, time).into()),
        ];
        rows.push((arrow.sent, run.name(arrow.from), run.shared("picture-arrow", &arguments)));
    }
    rows.retain(|row| !row.2.is_empty());
    rows.sort_by_key(|(time, ..)| *time);
    let row = |(time, place, what): &(Time, String, String)| {
        vec![time_words(run, *time), place.clone(), what.clone()]
    };
    let headings =
        ["picture-time", "picture-where", "picture-what-happened"].map(|id| run.plain(id)).into();
    std::iter::once(headings).chain(latest(&rows, EVENTS_MAX).iter().map(row)).collect()
}
