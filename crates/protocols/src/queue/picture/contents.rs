//! The queue as one row, and below it the payments that each consumer has taken out.

use crate::queue::protocol_info::note;
use crate::queue::{Broker, BrokerRecord, MessageQueue, QueuedPayment};
use crate::shared::declare::service_cards::counted;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, Illustrated, Phrase, Tint};

/// How many places a row has (a phone has space for no more), and how many consumers have a row.
const PLACES: usize = 8;
const CONSUMERS_MAX: usize = 4;
pub(super) const WAITING: Tint = Tint::Hue(1);

pub(super) fn grid(
    moment: &Illustrated<'_, MessageQueue>,
    record: &BrokerRecord,
    broker: Option<&Broker>,
) -> Grid {
    let cell = |queued: &QueuedPayment| {
        let is_out = broker.is_some_and(|it| it.delivered.get(queued.offset).is_some());
        let tint = if is_out { Tint::Hue(2) } else { WAITING };
        Cell::new(Phrase::of(queued.payment.label()), tint, true)
    };
    let mut names = Vec::from([(Phrase::new("the-queue"), None)]);
    let first = record.queue.iter().take(PLACES).map(cell).collect();
    let mut rows: Vec<(Vec<Cell>, usize)> = Vec::from([(first, record.queue.len())]);
    let done = moment.past.notes(&[note::DELETES]);
    for member in moment.members.iter().filter(|it| it.class == "consumer").take(CONSUMERS_MAX) {
        let own = done.iter().filter(|it| it.2.args[0] == member.id.into());
        let cells = own.clone().map(|it| Cell::new(Phrase::of(it.2.args[1]), Tint::Good, false));
        names.push((Phrase::of(member.id), Some(member.id)));
        rows.push((cells.take(PLACES).collect(), own.count()));
    }
    for (cells, count) in rows.iter_mut().filter(|row| row.1 > PLACES) {
        cells[PLACES - 1].text = counted("more", *count + 1 - PLACES);
    }
    let mut grid = Grid::with_rows(Phrase::new("contents"), names);
    for place in 0..rows.iter().map(|row| row.0.len()).max().unwrap_or(0) {
        let cells = rows.iter().map(|row| row.0.get(place).cloned());
        grid.columns.push(Column::new(Phrase::default(), cells.collect()));
    }
    let look = |id, tint, filled| Cell::new(Phrase::new(id), tint, filled);
    grid.key = Vec::from([
        look("is-checked", Tint::Hue(2), true),
        look("is-waiting", WAITING, true),
        look("is-done", Tint::Good, false),
    ]);
    grid.slots = PLACES;
    grid
}
