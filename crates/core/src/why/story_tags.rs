//! What the lanes of a story's sequence diagram say: why a node acts, and what it accepts or
//! becomes. Whatever the arrows already show is left out.

use super::past::Past;
use super::texts::say;
use crate::base::panels_and_rows::drawn_as;
use crate::catalogue::words::truncate_middle;
use crate::picture::Colour;
use faultline_kernel::{Importance, NodeId, StripCell};
use faultline_picture::sequence::story::{Tag, TagLook};
use faultline_sim::{EventKind, MarkLevel};
use std::cmp::Reverse;

/// A longer text loses its middle.
const TAG_LETTERS_MAX: usize = 44;
/// How many new entries of a log are named: the last ones.
const ENTRIES_MAX: usize = 3;
/// How many events are replayed to see a log.
const REPLAYED_MAX: u32 = 4_000;

pub(super) fn tag(text: String, colour: Colour, look: TagLook) -> Tag {
    Tag { text: truncate_middle(text, TAG_LETTERS_MAX), colour, look }
}

impl Past<'_> {
    /// The tags of a handler. `colour` is that of the message that it has received, and `crown`
    /// gives the colour of the term of a note.
    pub(super) fn tags(
        &self,
        handler: u32,
        colour: Option<Colour>,
        crown: &dyn Fn(u32) -> Colour,
    ) -> Vec<Tag> {
        let worded = |event, colour, look| Some(tag(self.short_label(event, false)?, colour, look));
        let remark = |event| worded(event, Colour::Soft, TagLook::Remark);
        let effects = |kind| {
            let step = handler..self.log.step_end(handler);
            step.filter(move |it| self.is(*it, kind) && self.handler(*it) == handler)
        };
        let is_request = self.is(handler, EventKind::Request);
        let mut tags = Vec::from_iter(is_request.then(|| remark(handler)).flatten());
        let importance = |note: &u32| self.note_kind(*note).map(|kind| kind.importance);
        let notes = self.notes(handler).filter(|note| self.short_label(*note, false).is_some());
        let main = notes.min_by_key(|note| Reverse((importance(note), self.accepts(*note))));
        let settled = |note| worded(note, colour.unwrap_or(Colour::Soft), TagLook::Settled);
        let is_passing_on = self.sends(handler).any(|send| !self.is_reply(send));
        let result = match main.map(|note| (note, importance(&note))) {
            Some((note, _)) if self.is_election(note) => worded(note, crown(note), TagLook::Leader),
            Some((note, Some(Importance::Leadership))) if is_passing_on => remark(note),
            Some((note, Some(Importance::Leadership | Importance::Decision))) => {
                worded(note, Colour::Good, TagLook::Settled)
            }
            Some((note, _)) if self.accepts(note) => settled(note),
            Some((note, Some(Importance::Disturbance))) if tags.is_empty() => remark(note),
            _ => None,
        };
        let is_crowned = result.as_ref().is_some_and(|tag| tag.look == TagLook::Leader);
        let is_silent = result.is_none() && tags.is_empty();
        tags.extend(result);
        if !(is_crowned || (is_request && is_passing_on)) {
            tags.extend(self.new_entries(handler));
        }
        tags.extend(effects(EventKind::Answer).filter(|_| is_silent).take(1).filter_map(remark));
        let violation = |event| worded(event, Colour::Violation, TagLook::Settled);
        tags.extend(effects(EventKind::Broken).filter_map(violation));
        tags
    }

    fn is_election(&self, note: u32) -> bool {
        let level = self.record(note).mark().map(|level| drawn_as(self.about, level));
        level == Some(MarkLevel::Leadership)
    }

    /// Whether a note writes a value into the state of its node, and reads none.
    fn accepts(&self, note: u32) -> bool {
        let Some(kind) = self.note_kind(note) else { return false };
        let states = || self.states().iter().filter(|state| !state.is_log);
        kind.args.contains(&"value")
            && states().flat_map(|state| &state.written_by).any(|it| it.note == kind.id)
            && states().flat_map(|state| &state.read_by).all(|it| it.note != kind.id)
    }

    /// The entries that a handler has put into the log of its node.
    fn new_entries(&self, handler: u32) -> Option<Tag> {
        let writers = || self.states().iter().filter(|it| it.is_log).flat_map(|it| &it.written_by);
        let mut kinds = self.notes(handler).filter_map(|note| self.note_kind(note));
        kinds.find(|kind| writers().any(|access| access.note == kind.id))?;
        let node = NodeId(self.record(handler).node);
        let log = |events| -> Option<Vec<(u64, StripCell)>> {
            let view = self.play.node_view_at(events, node, REPLAYED_MAX)?;
            Some((view.strip_before..).zip(view.strip).collect())
        };
        let (before, mut new) =
            (log(self.log.step_begin(handler))?, log(self.log.step_end(handler))?);
        new.retain(|(index, cell)| {
            !before.iter().any(|(at, old)| (at, old.hue, old.text) == (index, cell.hue, cell.text))
        });
        // A dash is an entry without a command.
        new.retain(|(_, cell)| cell.text.as_str() != "–");
        let hue = new.last()?.1.hue;
        let skipped = new.len().saturating_sub(ENTRIES_MAX);
        let mut texts: Vec<String> =
            new[skipped..].iter().map(|(_, cell)| self.play.cell_text(cell)).collect();
        if skipped > 0 {
            texts.insert(0, "…".to_owned());
        }
        let text = say("why-stores", &[("entries", texts.join(", ").into())]);
        Some(Tag::of_entries(truncate_middle(text, TAG_LETTERS_MAX), hue))
    }
}
