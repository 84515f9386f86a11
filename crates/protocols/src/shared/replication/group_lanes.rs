//! What the timelines of replicated servers share: the update that each has, and the silences
//! after which the view service has dropped one.

use crate::shared::kv::kv_picture::hue_of;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_cards::newest;
use crate::shared::presentation::service_lanes::{band, next_crash};
use crate::shared::replication::replica_group::{Disk, GroupConfig};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Band, Cell, Illustrated, Noted, Phrase};
use faultline_kernel::{NodeId, Protocol, Span, Time, Value};

/// How many of the latest updates and copies that a server has received are looked at.
const ARRIVALS_MAX: usize = 6;
/// How many of the latest silences are drawn.
const SILENCES_MAX: usize = 4;
/// How long before a request lanes begin that leave out what came earlier.
pub(crate) const LEAD: Span = Span::millis(10);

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

impl Stored {
    /// What its server has from then on, in the colour of the value.
    pub(crate) fn state(&self) -> (Time, NodeId, Option<Cell>) {
        let words = Phrase::new("has").with("update", self.update);
        let cell = Cell::new(words, hue_of(self.update), false);
        (self.time, self.node, (self.update != Value::Nothing).then_some(cell))
    }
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
        for arrival in newest(&moment.arrived(node, &["update", "copy"]), ARRIVALS_MAX) {
            let time = arrival.time;
            let field = |id| moment.carried_field(node, arrival.reached, id);
            let is_copy = P::INFO.messages[usize::from(arrival.kind)].id == "copy";
            let number = field(if is_copy { "updates" } else { "number" });
            let copied_from = is_copy.then_some(arrival.from);
            offers.push(Stored { time, node, number, update: field("update"), copied_from });
        }
    }
    offers.retain(|offer| refusals.iter().all(|it| (it.time, it.node) != (offer.time, offer.node)));
    offers.sort_by_key(|offer| offer.time);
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
    without_repeats(all, &moment.past.crashes())
}

/// Those of these updates that change what their server has, or are its first after a crash.
fn without_repeats(all: Vec<Stored>, crashes: &[(Time, NodeId)]) -> Vec<Stored> {
    let mut changes: Vec<Stored> = Vec::new();
    for own in all {
        let is_repeat = changes.iter().rfind(|it| it.node == own.node).is_some_and(|last| {
            let crash = next_crash(crashes, own.node, last.time);
            last.update == own.update && crash.is_none_or(|crash| own.time <= crash)
        });
        changes.extend((!is_repeat).then_some(own));
    }
    changes
}

/// The times that these notes `is-silent` are about.
pub(crate) fn silences(notes: &[Noted]) -> impl Iterator<Item = Band> {
    newest(notes, SILENCES_MAX).iter().filter_map(|note| {
        let waited = note.span("waited")?;
        let words = Phrase::new("silence").with("server", note.value("server"));
        Some(band(note.time - waited, Some(note.time), words.with("duration", waited)))
    })
}
