//! Numbers over time: the length of the queue, and how many payments have come and gone.

use super::{Moment, WAITING};
use crate::queue::BrokerRecord;
use crate::queue::protocol_info::note;
use crate::shared::declare::service_cards::counted;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Chart, Phrase, Series, Tint};
use faultline_kernel::{Time, Value};

/// The length of the queue. It is counted back from now, as the first notes may be gone.
pub(super) fn lengths(moment: &Moment<'_>, record: &BrokerRecord) -> Chart {
    let kinds = [note::STORES, note::DELETES, note::DELIVERS_AND_DELETES, note::SETS_ASIDE];
    let (mut points, mut length) = (Vec::new(), record.queue.len() as u64);
    for (time, _, told) in moment.past.notes(&kinds).into_iter().rev() {
        points.push((time, length));
        length = match (told.kind, told.args[1]) {
            (note::STORES, Value::Number(ahead)) => ahead,
            _ => length + 1,
        };
    }
    points.extend((length == 0).then_some((Time::ZERO, 0)));
    points.reverse();
    let mut chart = Chart::new(Phrase::new("lengths"), vec![Series::steps(None, WAITING, points)]);
    let capacity = counted("capacity", moment.past.notes(&[note::REFUSES]).len());
    chart.threshold = moment.config.capacity.map(|max| (max.into(), capacity));
    chart
}

/// The same beside the payments that a limited queue has refused, or else beside those that have
/// been accepted and recorded.
pub(super) fn totals(moment: &Moment<'_>, record: &BrokerRecord) -> Chart {
    let mut chart = lengths(moment, record);
    (chart.title, chart.series[0].name) = (Phrase::new("payments"), Some(Phrase::new("waiting")));
    // The time before the first payment is left out.
    chart.series[0].points.retain(|it| it.0 > Time::ZERO);
    let begin = chart.series[0].points.first().map_or(moment.now, |it| it.0);
    let total = |name, tint, kinds: &[u8], all: Option<u64>| {
        let notes = moment.past.notes(kinds);
        let earlier = all.map_or(0, |all| all.saturating_sub(notes.len() as u64));
        let start =
            (earlier == 0).then_some((notes.first().map_or(begin, |it| it.0.min(begin)), 0));
        let counts = notes.iter().map(|it| it.0).zip(earlier + 1..);
        Series::steps(Some(Phrase::new(name)), tint, start.into_iter().chain(counts).collect())
    };
    if let Some((_, words)) = &mut chart.threshold {
        *words = counted("capacity", 0);
        let refused = total("refused", Tint::Warning, &[note::REFUSES], None);
        chart.series.extend((refused.points.len() > 1).then_some(refused));
    } else {
        let recorded = moment.storages[moment.config.ledger().index()].disk.ledger.len() as u64;
        let records = [note::RECORDS, note::RECORDS_AGAIN];
        chart.series.extend([
            total("accepted", Tint::Plain, &[note::STORES], Some(record.stored.into())),
            total("done", Tint::Good, &records, Some(recorded)),
        ]);
        chart.series[1].is_comparison = true;
    }
    chart
}
