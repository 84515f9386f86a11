//! What the lanes of a sequence diagram say: why a node acts, and what it accepts or becomes.
//! Whatever the arrows and the bars already show is left out.

use super::Reading;
use super::past::Past;
use super::pseudocode::has;
use super::texts::say;
use super::texts::shortened;
use crate::picture::message_words::colour_of_leader;
use faultline_kernel::illustration::Tint;
use faultline_kernel::{Importance, NodeId, StripCell};
use faultline_picture::Colour;
use faultline_picture::sequence::{self, End, Sequence, Tag, TagLook};
use faultline_scenario::base::panels_and_rows::drawn_as;
use faultline_sim::{EventKind, MarkLevel};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// A longer text loses its middle.
const TAG_LETTERS_MAX: usize = 44;
/// How many new entries of a log are named, and how many notes of one handler.
const ENTRIES_MAX: usize = 3;
const NOTES_MAX: usize = 3;
/// How many lines are drawn that a node of a recording has logged at one moment.
const LINES_MAX: usize = 50;

pub(super) fn tag(text: String, colour: Colour, look: TagLook) -> Tag {
    Tag::new(shortened(text, TAG_LETTERS_MAX), colour, look)
}

impl Reading<'_> {
    /// `on_bars` has the requests and the answers that the lanes of clients show.
    pub(super) fn add_tags(&self, sequence: &mut Sequence, on_bars: &BTreeSet<u32>) {
        self.add_client_events(sequence, on_bars);
        let (past, told) = (&self.past, self.add_lane_events(sequence));
        for &handler in &self.traffic.handlers {
            let (at, hidden) = (past.at(handler), self.hidden(handler));
            let is_new =
                |bar: &sequence::Bar| bar.start == at && sequence.lanes[bar.lane].node.is_some();
            let is_told = told.contains(&at);
            let has_bar = sequence.bars.iter().any(is_new);
            // A node's message to itself has the colour of its copies for the others.
            let own = past.sending(handler).map(|send| past.at(past.handler(send)));
            let mut arrows = sequence.arrows.iter().filter(|arrow| !arrow.is_reply);
            let arrow = arrows.find(|it| it.end == End::Delivered(at) || Some(it.start) == own);
            let mut tags = self.of_notes(handler, arrow.map(|it| it.colour), [is_told, has_bar]);
            tags.extend(past.lines_of(handler));

            let effects = |kind| {
                let step = handler..past.log.step_end(handler);
                step.filter(move |it| past.is(*it, kind) && past.handler(*it) == handler)
            };
            let is_shown = |event: &u32| !on_bars.contains(event) && !hidden.has("clients");
            let is_cause = match past.record(handler).kind() {
                EventKind::Request => is_shown(&handler) && !is_told,
                EventKind::Timer if !hidden.has("timers") => {
                    let has_news = past.sends(handler).any(|it| !past.message_kind(it).routine);
                    let sends = sequence.arrows.iter().any(|arrow| arrow.start == at);
                    tags.is_empty() && !is_told && sends && (has_news || past.is_fired(handler))
                }
                _ => false,
            };
            let cause = is_cause.then(|| past.tag(handler, Colour::Soft, TagLook::Remark));
            let is_passing_on = past.sends(handler).any(|send| !past.is_reply(send));
            if !(hidden.has("logs") || (past.is(handler, EventKind::Request) && is_passing_on)) {
                tags.extend(past.new_entries(handler));
            }
            let answers = effects(EventKind::Answer).filter(is_shown);
            let answers = answers.filter(|_| self.keys.clients != Some(false)).take(1);
            tags.extend(answers.filter_map(|it| past.tag(it, Colour::Soft, TagLook::Remark)));
            let broken = effects(EventKind::Broken).filter(|_| !hidden.has("rules"));
            let broken = broken.filter(|it| self.run.is_promised(at.0, past.record(*it).node_id()));
            tags.extend(broken.filter_map(|it| past.tag(it, Colour::Violation, TagLook::Settled)));
            let cause = cause.flatten();
            if (cause.is_some() || !tags.is_empty())
                && let Some(event) = past.add_handler(sequence, handler)
            {
                event.tags.splice(..0, cause);
                event.tags.extend(tags);
            }
        }
    }

    /// The notes that the protocol lists, or else the main one. `colour` is that of the message
    /// that the handler has received. An event of the protocol's lanes, or a new bar, may say it
    /// already.
    fn of_notes(
        &self,
        handler: u32,
        colour: Option<Colour>,
        [is_told, has_bar]: [bool; 2],
    ) -> Vec<Tag> {
        let past = &self.past;
        let is_in = |ids, note: u32| past.note_kind(note).is_some_and(|kind| has(ids, kind.id));
        let importance = |note: u32| past.note_kind(note).map(|kind| kind.importance);
        let is_hidden = |note: u32| {
            let part = match importance(note) {
                Some(Importance::Leadership) => "roles",
                Some(Importance::Decision) => "commits",
                _ => "",
            };
            self.hidden(handler).has(part) || is_in(&self.keys.omitted, note)
        };
        let notes = past.notes(handler).filter(|it| !is_hidden(*it));
        let notes: Vec<u32> = notes.filter(|it| past.short_label(*it, false).is_some()).collect();
        let is_passing_on = past.sends(handler).any(|send| !past.is_reply(send));
        let is_timer = past.is(handler, EventKind::Timer);
        let main =
            notes.iter().copied().min_by_key(|it| Reverse((importance(*it), past.accepts(*it))));
        let main = main.filter(|note| match importance(*note) {
            _ if is_told => false,
            // The sign of a restart does not say what the node decides then.
            level if past.is(handler, EventKind::Boot) => {
                !past.is_first_boot(handler) && level > Some(Importance::Plain)
            }
            _ if has_bar && !is_timer => false,
            Some(Importance::Detail) => false,
            Some(Importance::Plain) => {
                past.accepts(*note) || is_timer || past.sends(handler).next().is_none()
            }
            _ => true,
        });
        let tag = |note: u32| match importance(note) {
            _ if past.is_election(note) => {
                past.tag(note, colour_of_leader(past.play, self.run, note), TagLook::Leader)
            }
            Some(Importance::Leadership) if is_passing_on => {
                past.tag(note, Colour::Soft, TagLook::Remark)
            }
            Some(Importance::Leadership | Importance::Decision) => {
                past.tag(note, Colour::Good, TagLook::Settled)
            }
            _ if past.accepts(note) => {
                past.tag(note, colour.unwrap_or(Colour::Soft), TagLook::Settled)
            }
            _ => past.tag(note, Colour::Soft, TagLook::Remark),
        };
        let shown =
            notes.into_iter().filter(|it| Some(*it) == main || is_in(&self.keys.notes, *it));
        shown.filter_map(tag).take(NOTES_MAX).collect()
    }
}

impl Past<'_> {
    fn tag(&self, event: u32, colour: Colour, look: TagLook) -> Option<Tag> {
        Some(tag(self.short_label(event, false)?, colour, look))
    }

    /// What the node of a recording logs in a step.
    fn lines_of(&self, handler: u32) -> Vec<Tag> {
        let lines = self.play.recorded_lines(handler..self.log.step_end(handler));
        let mut texts = lines.filter_map(|(event, _)| self.play.brief(event));
        let mut shown: Vec<String> = texts.by_ref().take(LINES_MAX).collect();
        shown.extend(texts.next().map(|_| "…".to_owned()));
        shown.into_iter().map(|text| Tag::new(text, Colour::Soft, TagLook::Remark)).collect()
    }

    /// Whether a note is drawn as a change of leadership.
    pub fn is_election(&self, note: u32) -> bool {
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
            let view = self.play.past_view(events, node)?;
            Some((view.strip_before..).zip(view.strip.iter().copied()).collect())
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
        Some(tag(text, sequence::colour(Tint::Hue(hue))?, TagLook::Stored))
    }
}
