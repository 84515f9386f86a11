//! What the timelines of replicated servers share: the update that each has, and the silences
//! after which the view service has dropped one.

use crate::shared::declare::lane_bars::{end_at, switch};
use crate::shared::declare::service_cards::newest;
use crate::shared::declare::service_lanes::{arrivals, band};
use crate::shared::kv::kv_picture::{field, hue_of};
use crate::shared::replication::replica_group::{Disk, GroupConfig};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Band, Bar, Cell, Illustrated, Noted, PastRequest, Phrase};
use faultline_kernel::{NodeId, Protocol, Span, Time, Value};

/// How many of the latest updates and copies that a server has received are looked at.
const ARRIVALS_MAX: usize = 6;
/// How many of the latest silences are drawn.
const SILENCES_MAX: usize = 4;
/// How long before a request lanes begin that leave out what came earlier.
const LEAD: Span = Span::millis(10);

/// An update that has reached a server.
#[derive(Clone, Copy)]
pub(crate) struct Stored {
    pub(crate) time: Time,
    pub(crate) node: NodeId,
    pub(crate) number: Value,
    pub(crate) update: Value,
    /// The server from which it came as the end of a copy of all data.
    pub(crate) copied_from: Option<NodeId>,
}

/// The updates with which the log of each server has ended, given the notes with which servers
/// write or refuse one. A server is left out if they do not lead to what is on its disk.
pub(crate) fn stored<P: Protocol<Disk = Disk>>(
    moment: &Illustrated<'_, P>,
    group: &GroupConfig,
    writes: &[Noted],
    refusals: &[Noted],
) -> Vec<Stored> {
    let mut offers = Vec::new();
    for write @ &Noted { time, node, .. } in newest(writes, ARRIVALS_MAX) {
        let (number, update) = (write.value("number"), write.value("update"));
        offers.push(Stored { time, node, number, update, copied_from: None });
    }
    for node in group.servers() {
        let all = arrivals(moment.past, &P::INFO, node, &["update", "copy"]);
        for arrival in newest(&all, ARRIVALS_MAX) {
            let (time, fields) = (arrival.time, moment.past.carried(node, arrival.time));
            let is_copy = P::INFO.messages[usize::from(arrival.kind)].id == "copy";
            let number = field(&fields, if is_copy { "updates" } else { "number" });
            let (update, copied_from) = (field(&fields, "update"), is_copy.then_some(arrival.from));
            if refusals.iter().all(|refusal| (refusal.time, refusal.node) != (time, node)) {
                let place = offers.partition_point(|offer| offer.time <= time);
                offers.insert(place, Stored { time, node, number, update, copied_from });
            }
        }
    }
    let mut all: Vec<Stored> = Vec::new();
    for mut offer in offers {
        let last = all.iter().rfind(|it| it.node == offer.node);
        let is_new = match (offer.copied_from, last.map(|it| it.number), offer.number) {
            (Some(from), ..) => {
                let original = all.iter().rfind(|it| (it.node, it.number) == (from, offer.number));
                offer.update = original.map_or(Value::Nothing, |it| it.update);
                true
            }
            (None, Some(Value::Number(last)), Value::Number(number)) => number == last + 1,
            _ => true,
        };
        all.extend(is_new.then_some(offer));
    }
    for (member, _, Disk { log, .. }) in moment.nodes() {
        let on_disk = log.get(log.len()).map(|it| it.command.value());
        if all.iter().rfind(|it| it.node == member.id).map(|it| it.update) != on_disk {
            all.retain(|it| it.node != member.id);
        }
    }
    all
}

/// Those of these updates that change what their server has, or are its first after a crash.
pub(crate) fn changes(stored: &[Stored], crashes: &[(Time, NodeId)]) -> Vec<Stored> {
    let mut changes: Vec<Stored> = Vec::new();
    for own in stored {
        let is_repeat = changes.iter().rfind(|it| it.node == own.node).is_some_and(|last| {
            let is_between = |time| (last.time..own.time).contains(time);
            last.update == own.update
                && !crashes.iter().any(|(time, node)| *node == own.node && is_between(time))
        });
        changes.extend((!is_repeat).then_some(own));
    }
    changes
}

/// A bar for each of these updates, in the colour of its value.
pub(crate) fn holdings(stored: &[Stored], crashes: &[(Time, NodeId)]) -> Vec<Bar> {
    let mut bars = Vec::new();
    for Stored { time, node, update, .. } in changes(stored, crashes) {
        let cell = Cell::new(Phrase::new("has").with("update", update), hue_of(update), false);
        switch(&mut bars, node, time, (update != Value::Nothing).then_some(cell));
    }
    end_at(&mut bars, crashes);
    bars
}

/// Where lanes begin that show what has happened from a time on.
pub(crate) fn shortly_before(time: Time) -> Time {
    Time(time.0.saturating_sub(LEAD.0))
}

/// Shortly before the second request: the first has only given a variable its value.
pub(crate) fn after_first(requests: &[PastRequest]) -> Option<Time> {
    let (answered, ..) = requests.first()?.answer?;
    Some(shortly_before(requests.get(1)?.asked)).filter(|time| *time > answered)
}

/// The times that these notes `is-silent` are about.
pub(crate) fn silences(notes: &[Noted]) -> impl Iterator<Item = Band> {
    newest(notes, SILENCES_MAX).iter().filter_map(|note| {
        let waited = note.span("waited")?;
        let words = Phrase::new("silence").with("server", note.value("server"));
        let from = Time(note.time.0.saturating_sub(waited.0));
        Some(band(from, Some(note.time), words.with("duration", waited)))
    })
}
