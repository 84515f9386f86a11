//! How long a peer has waited for one piece, from each peer that it has asked for it.

use super::super::protocol_info::note;
use super::{FROM_OTHERS, Moment, overdue};
use crate::shared::declare::lane_bars::latest;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bars, PastNote, Phrase, Tint};
use faultline_kernel::{Span, Value};

/// How many of the latest requests for the piece have a bar.
const REQUESTS: usize = 2;

fn millis(span: Span) -> u64 {
    span.0 / Span::millis(1).0
}

/// The piece is one that is overdue, or else the one that arrived last.
pub(super) fn bars(moment: &Moment<'_>) -> Bars {
    let arrivals = latest(moment.past.notes(&[note::HAS_PIECE]));
    let late = overdue(moment).first().map(|it| (it.1, Value::from(it.2)));
    let subject = late.or_else(|| arrivals.last().map(|it| (it.1, it.2.args[0])));
    let is_it = |it: &PastNote| Some((it.1, it.2.args[0])) == subject;
    let got = arrivals.iter().rfind(|it| is_it(it)).map(|it| it.0).filter(|_| late.is_none());
    let mut asks = moment.past.notes(&[note::ASKS, note::ASKS_ANOTHER]);
    asks.retain(is_it);
    let came = subject.zip(got).and_then(|((peer, _), time)| {
        moment.past.arrivals(peer).iter().rfind(|it| it.time == time).map(|it| Value::from(it.from))
    });
    let bar = |(asked, _, told): &PastNote| {
        let has_come = came == Some(told.args[1]);
        let (id, tint) = if has_come { ("came", FROM_OTHERS) } else { ("not-come", Tint::Warning) };
        let waited = got.unwrap_or(moment.now).since(*asked);
        (Phrase::new(id).with("peer", told.args[1]), millis(waited), tint)
    };
    let mut all: Vec<_> = asks[asks.len().saturating_sub(REQUESTS)..].iter().map(bar).collect();
    all.resize_with(REQUESTS, Default::default);
    let title = subject.map_or(Phrase::new("no-wait"), |(peer, piece)| {
        Phrase::new("waited").with("peer", peer).with("piece", piece)
    });
    let mut bars = Bars::new(title, all);
    bars.unit = Some("millis");
    let patience = (millis(moment.config.patience()), Phrase::new("may-ask"));
    bars.level = (!moment.config.ask_once).then_some(patience);
    bars
}
