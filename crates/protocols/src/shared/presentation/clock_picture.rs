//! Time in the pictures of leases: a server's clock, and space for the ends that lie ahead.

use faultline_kernel::illustration::{Bar, Content, Phrase, Row, Tint};
use faultline_kernel::{Span, Time};

/// How far a clock is from the true time. It needs the texts `clock`, `clock-true`, `clock-ahead`
/// and `clock-behind`.
pub(crate) fn clock_row(shown: Time, now: Time) -> Row {
    let by = Span::millis(shown.0.abs_diff(now.0) / 1_000);
    let id = if shown > now { "clock-ahead" } else { "clock-behind" };
    let content = match by {
        Span::ZERO => Content::plain(Phrase::new("clock-true")),
        _ => Content::Words(Phrase::new(id).with("by", by), Tint::Warning),
    };
    Row::memory("clock", content)
}

/// A window for lanes that begin at `since`, with which the planned ends of the bars are in sight:
/// lanes show half as much again. An end that would squeeze the past too much does not count.
pub(crate) fn window_for_ends(bars: &[Bar], since: Time, now: Time) -> Option<Span> {
    let past = now.since(since).0;
    let needed = bars.iter().filter_map(|it| it.until).map(|it| (past + it.since(now).0) * 2 / 3);
    needed.filter(|it| (past + 1..=3 * past).contains(it)).max().map(Span)
}
