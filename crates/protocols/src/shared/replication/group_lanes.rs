//! What the timelines of replicated servers share: the update that each has, and the silences
//! after which the view service has dropped one.

use crate::shared::declare::lane_bars::{end_at, switch};
use crate::shared::declare::service_lanes::{arrivals, band};
use crate::shared::kv::kv_picture::{self, field, hue_of};
use crate::shared::replication::replica_group::{Disk, GroupConfig};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, Illustrated, Lanes, PastNote, PastRequest, Phrase,
};
use faultline_kernel::{NodeId, Protocol, Span, Time, Value};

/// How many of the latest updates and copies that a server has received are looked at.
const ARRIVALS_MAX: usize = 6;
/// How many of the latest silences are drawn.
const SILENCES_MAX: usize = 4;
/// How long before a request lanes begin that leave out what came earlier.
const LEAD: Span = Span(10_000);

/// An update that has reached a server.
#[derive(Clone, Copy)]
pub(crate) struct Stored {
    pub(crate) time: Time,
    pub(crate) node: NodeId,
    pub(crate) number: Value,
    pub(crate) update: Value,
}

/// The updates with which the log of each server has ended, given the notes with which servers
/// write one. A server is left out if they do not lead to what is on its disk.
pub(crate) fn stored<P: Protocol<Disk = Disk>>(
    moment: &Illustrated<'_, P>,
    group: &GroupConfig,
    writes: &[PastNote],
    refusals: &[PastNote],
) -> Vec<Stored> {
    let writes = writes[writes.len().saturating_sub(ARRIVALS_MAX)..].iter();
    let own = |&(time, node, note): &PastNote| {
        (Stored { time, node, number: note.args[1], update: note.args[0] }, None)
    };
    let mut offers: Vec<(Stored, Option<NodeId>)> = writes.map(own).collect();
    for node in group.servers() {
        let all = arrivals(moment.past, &P::INFO, node, &["update", "copy"]);
        for arrival in &all[all.len().saturating_sub(ARRIVALS_MAX)..] {
            let (time, fields) = (arrival.time, moment.past.carried(node, arrival.time));
            let is_copy = P::INFO.messages[usize::from(arrival.kind)].id == "copy";
            let number = field(&fields, if is_copy { "updates" } else { "number" });
            if refusals.iter().all(|it| (it.0, it.1) != (time, node)) {
                let offer = Stored { time, node, number, update: field(&fields, "update") };
                let place = offers.partition_point(|it| it.0.time <= time);
                offers.insert(place, (offer, is_copy.then_some(arrival.from)));
            }
        }
    }
    let mut all: Vec<Stored> = Vec::new();
    for (mut offer, copied_from) in offers {
        let last = all.iter().rfind(|it| it.node == offer.node);
        let is_new = match (copied_from, last.map(|it| it.number), offer.number) {
            (Some(from), ..) => {
                let original = all.iter().rfind(|it| (it.node, it.number) == (from, offer.number));
                offer.update = original.map_or(Value::Nothing, |it| it.update);
                last.is_none_or(|it| it.update != offer.update)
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

/// A bar for each of these updates, in the colour of its value.
pub(crate) fn holdings(stored: &[Stored], crashes: &[(Time, NodeId)]) -> Vec<Bar> {
    let mut bars = Vec::new();
    for &Stored { time, node, update, .. } in stored {
        let cell = Cell::new(Phrase::new("has").with("update", update), hue_of(update), false);
        switch(&mut bars, node, time, (update != Value::Nothing).then_some(cell));
    }
    end_at(&mut bars, crashes);
    bars
}

/// Shortly before the second request: the first has only given a variable its value.
pub(crate) fn after_first(requests: &[PastRequest]) -> Option<Time> {
    let (answered, ..) = requests.first()?.answer?;
    Some(Time(requests.get(1)?.asked.0.saturating_sub(LEAD.0))).filter(|it| *it > answered)
}

/// The times that these notes `is-silent` are about.
pub(crate) fn silences(notes: &[PastNote]) -> impl Iterator<Item = Band> {
    notes[notes.len().saturating_sub(SILENCES_MAX)..].iter().filter_map(|(time, _, note)| {
        let [server, Value::Span(waited), ..] = note.args else { return None };
        let words = Phrase::new("silence").with("server", server).with("time", waited);
        Some(band(Time(time.0.saturating_sub(waited.0)), Some(*time), words))
    })
}

/// What the clients were told, over the silences of servers.
pub(crate) fn told(silent: &[PastNote]) -> Lanes {
    let mut lanes = kv_picture::told();
    lanes.bands = silences(silent).collect();
    lanes
}
