//! The latest write along the time: who has it, and whose disk is still busy with it.

use super::super::protocol_info::note;
use super::{Moment, all_servers, latest_notes, logs, number, saying};
use faultline_kernel::Span;
use faultline_kernel::illustration::{Bar, Cell, LaneArrow, LaneMessages, Lanes, Phrase, Tint};

/// How much of the time before the write is shown.
const LEAD: Span = Span::millis(3);
/// How many of the longest election timeouts are shown at most.
const TIMEOUTS_MAX: u64 = 2;

pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let mut lanes = Lanes::new(all_servers(moment));
    lanes.clients_above = 1;
    lanes.messages = LaneMessages::Only(&["append-entries", "heartbeat", "request-vote"]);
    let notes = latest_notes(moment, &[note::APPENDS_ENTRY, note::STORES_ENTRIES]);
    let Some(place) = notes.iter().rposition(|it| it.2.kind == note::APPENDS_ENTRY) else {
        return lanes;
    };
    let (written, _, write) = notes[place];
    let (index, term) = (number(write.args[0]), number(write.args[1]));
    let longest = TIMEOUTS_MAX * moment.config.election_timeout.max.0;
    lanes.window = Some(Span((moment.now.since(written).0 + LEAD.0).min(longest)));
    for (time, node, note) in &notes[place..] {
        let storage = &moment.storages[node.index()];
        let is_it = |found: Option<u32>| found.map(u64::from) == Some(term);
        let has_it = is_it(logs::log_of(storage).0.term_at(index))
            && (note.kind == note::APPENDS_ENTRY || number(note.args[2]) >= index);
        if has_it && lanes.bars.iter().all(|bar| bar.node != *node) {
            let cell = match is_it(storage.disk.log.term_at(index)) {
                true => Cell::new(saying("has-write", write.args[2]), Tint::Hue(term), true),
                false => Cell::new(saying("is-writing", write.args[2]), Tint::Warning, false),
            };
            lanes.bars.push(Bar::new(*node, *time, cell));
            let reply = LaneArrow::sent(*node, *time, Some(Phrase::new("stored")), Tint::Good);
            lanes.arrows.extend((note.kind == note::STORES_ENTRIES).then(|| reply.stressed()));
        }
    }
    lanes
}
