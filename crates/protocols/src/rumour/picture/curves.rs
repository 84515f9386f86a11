//! The curves of the epidemic, and of the messages that it takes.

use super::super::protocol_info::note;
use super::super::{Message, Rumour, State};
use super::TRACED_MAX;
use super::states::changes;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Chart, Illustrated, Phrase, Series, Tint};
use faultline_kernel::{Span, Time};

/// The axis shows at least so many rounds, so that short epidemics can be compared.
const ROUNDS_SHOWN_MIN: u64 = 16;
/// After so many rounds it stops growing, and moves on.
const ROUNDS_SHOWN_MAX: u64 = 400;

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
    let mut chart = Chart::new(Phrase::new("epidemic"), series);
    chart.whole = Some(moment.members.len() as u64);
    chart.window = Some(window(moment));
    chart
}

/// How many messages have brought news, how many were in vain, and how often sites have asked.
pub(super) fn messages(moment: &Illustrated<'_, Rumour>) -> Chart {
    let count = |name, tint, times: Vec<Time>| {
        Series::steps(Some(Phrase::new(name)), tint, times.into_iter().zip(1..).collect())
    };
    let noted = |kind| moment.past.notes(&[kind]).into_iter().map(|(time, ..)| time).collect();
    let mut series = vec![
        count("with-news", Tint::Good, noted(note::LEARNS)),
        count("weak-trace", Tint::Warning, noted(note::KNEW)),
    ];
    if moment.config.pull && moment.config.nodes <= TRACED_MAX {
        let arrivals = moment.members.iter().flat_map(|member| moment.past.arrivals(member.id));
        let pulls = arrivals.filter(|it| it.kind == Message::Pull as u8);
        let mut times: Vec<Time> = pulls.map(|it| it.time).collect();
        times.sort_unstable();
        series.push(count("questions", Tint::Hue(1), times));
    }
    let mut chart = Chart::new(Phrase::new("messages"), series);
    chart.window = Some(window(moment));
    chart
}
