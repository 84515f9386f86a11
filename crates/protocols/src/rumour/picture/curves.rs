//! The curves of the epidemic, and of the messages that it takes.

use super::super::protocol_info::note;
use super::super::{Message, Rumour, State};
use super::TRACED_MAX;
use super::rounds::was_pushed;
use super::states::{changes, knows};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Chart, Illustrated, Phrase, Series, Tint};
use faultline_kernel::{Span, Time};

/// The axis shows at least so many rounds, so that short epidemics can be compared.
const ROUNDS_SHOWN_MIN: u64 = 16;
/// With push and pull together, half as many.
const WAYS_ROUNDS_MIN: u64 = ROUNDS_SHOWN_MIN / 2;
/// After so many rounds it stops growing, and moves on.
const ROUNDS_SHOWN_MAX: u64 = 400;
/// The past has no more notes than these, and no more arrivals at a site.
pub(super) const NOTES_MAX: usize = 4_096;
pub(super) const ARRIVALS_MAX: usize = 512;
/// Of so many of the first sites that hear it, the way is looked up.
const LEARNERS_MAX: usize = 128;

fn window(moment: &Illustrated<'_, Rumour>) -> Span {
    let round = moment.config.round.0;
    Span(moment.now.0.clamp(ROUNDS_SHOWN_MIN * round, ROUNDS_SHOWN_MAX * round))
}

/// How many sites know the rumour, and how many of them spread it.
pub(super) fn epidemic(moment: &Illustrated<'_, Rumour>) -> Chart {
    let changes = changes(moment);
    let curve = |name, tint, counts: fn(State) -> bool| {
        let (mut counted, mut count) = (vec![false; moment.members.len()], 0);
        let mut points = Vec::new();
        for (time, site, state) in &changes {
            if core::mem::replace(&mut counted[site.index()], counts(*state)) != counts(*state) {
                count = if counts(*state) { count + 1 } else { count - 1 };
                points.push((*time, count));
            }
        }
        Series::steps(Some(Phrase::new(name)), tint, points)
    };
    let series = vec![
        curve("knowing", Tint::Plain, |state| state != State::Susceptible),
        curve("spreading", Tint::Good, |state| state == State::Infective),
    ];
    let arrived = moment.past.notes(&[note::LEARNS, note::KNEW]).len();
    let title = match arrived {
        2..NOTES_MAX if moment.focus == "rounds" => {
            Phrase::new("epidemic-after").with("count", arrived as u64)
        }
        _ => Phrase::new("epidemic"),
    };
    let mut chart = Chart::new(title, series);
    chart.whole = Some(moment.members.len() as u64);
    chart.window = Some(window(moment));
    chart
}

/// How many sites have got the rumour unasked, and how many by asking.
pub(super) fn by_way(moment: &Illustrated<'_, Rumour>) -> Chart {
    let mut notes = moment.past.notes(&[note::LEARNS]);
    notes.truncate(LEARNERS_MAX);
    let curve = |name, tint, is_push| {
        let own = notes.iter().filter(|it| was_pushed(moment, it.1, it.0) == is_push);
        Series::steps(Some(Phrase::new(name)), tint, own.map(|it| it.0).zip(1..).collect())
    };
    let series = vec![curve("pushed", Tint::Good, true), curve("pulled", Tint::Hue(2), false)];
    let mut chart = Chart::new(Phrase::new("ways"), series);
    chart.whole = Some(moment.members.len() as u64);
    chart.window = Some(Span(moment.now.0.max(WAYS_ROUNDS_MIN * moment.config.round.0)));
    chart
}

/// How many messages have brought news, how many were in vain, and how often sites have asked. Once
/// the past has dropped some, all are counted from the time since which it is complete.
pub(super) fn messages(moment: &Illustrated<'_, Rumour>) -> Chart {
    let notes = moment.past.notes(&[note::LEARNS, note::KNEW]);
    let mut since = notes.first().filter(|_| notes.len() >= NOTES_MAX).map(|it| it.0);
    let noted = |kind| notes.iter().filter(|it| it.2.kind == kind).map(|it| it.0).collect();
    let mut counted: Vec<(_, _, Vec<Time>)> = vec![
        ("with-news", Tint::Good, noted(note::LEARNS)),
        ("weak-trace", Tint::Warning, noted(note::KNEW)),
    ];
    if moment.config.pull && moment.config.nodes <= TRACED_MAX {
        let mut times = Vec::new();
        for all in moment.members.iter().map(|member| moment.past.arrivals(member.id)) {
            since = since.max(all.first().filter(|_| all.len() >= ARRIVALS_MAX).map(|it| it.time));
            times.extend(all.iter().filter(|it| it.kind == Message::Pull as u8).map(|it| it.time));
        }
        times.sort_unstable();
        counted.push(("questions", Tint::Hue(2), times));
    }
    let count = |(name, tint, times): (_, _, Vec<Time>)| {
        let points = times.into_iter().filter(|time| Some(*time) >= since).zip(1..);
        Series::steps(Some(Phrase::new(name)), tint, points.collect())
    };
    let title = match since {
        Some(time) => Phrase::new("latest-messages").with("span", moment.now.since(time)),
        None => Phrase::new("messages"),
    };
    let mut chart = Chart::new(title, counted.into_iter().map(count).collect());
    let mut learners = notes.iter().filter(|it| it.2.kind == note::LEARNS);
    let all_know = moment.nodes().all(|(_, node, disk)| knows(node, disk));
    let last = learners.next_back().filter(|_| all_know);
    chart.marks.extend(last.map(|it| (it.0, Phrase::new("all-know"), Tint::Good)));
    chart.window = Some(window(moment));
    chart
}
