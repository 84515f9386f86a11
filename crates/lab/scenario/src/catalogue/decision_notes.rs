//! Which notes of a protocol are decisions: those that it marks as important, and those in the
//! table `[journal]` of its `guidance.toml`. A mark is part of the checksum of a run, so a released
//! note can become a decision only through that table.

use faultline_kernel::{Importance, NoteKind, ProtocolInfo, RoleShape};
use faultline_sim::{EventKind, MarkLevel, Record};

/// What kind of news a decision is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum News {
    /// An attempt begins or goes on.
    Step,
    /// An attempt has failed or is disturbed.
    Setback,
    /// Something is decided or achieved.
    Success,
    /// A node has become the leader.
    Leader,
}

const LISTS: [(&str, News); 3] =
    [("steps", News::Step), ("setbacks", News::Setback), ("successes", News::Success)];

/// The news of each kind of note that is a decision.
#[derive(Clone)]
pub struct DecisionNotes(Vec<Option<News>>);

impl DecisionNotes {
    /// Those of a protocol.
    pub fn of(about: &ProtocolInfo) -> Self {
        let has_leaders = about.roles.iter().any(|role| role.shape == RoleShape::Crowned);
        let marked = |note: &NoteKind| match note.importance {
            Importance::Detail | Importance::Plain => None,
            Importance::Disturbance => Some(News::Setback),
            Importance::Leadership if has_leaders => Some(News::Leader),
            Importance::Decision | Importance::Leadership => Some(News::Success),
        };
        let mut all: Vec<Option<News>> = about.notes.iter().map(marked).collect();
        for (list, news) in LISTS {
            let start = [about.id, "journal", list, ""].join("\t");
            let mut lines = include_str!(concat!(env!("OUT_DIR"), "/journals.txt")).lines();
            let ids = lines.find_map(|line| line.strip_prefix(&start)).unwrap_or_default();
            for (note, own) in about.notes.iter().zip(&mut all) {
                if ids.split('\t').any(|id| id == note.id) {
                    *own = Some(news);
                }
            }
        }
        Self(all)
    }

    /// The kinds of notes that are decisions.
    pub fn kinds(&self) -> impl Iterator<Item = (u8, News)> {
        (0..=u8::MAX).zip(&self.0).filter_map(|(kind, news)| Some((kind, (*news)?)))
    }

    /// The mark of an event on the timeline, if it has one.
    pub fn mark(&self, record: &Record) -> Option<MarkLevel> {
        if record.mark().is_some() || record.kind() != EventKind::Note {
            return record.mark();
        }
        Some(match (*self.0.get(usize::from(record.subkind()))?)? {
            News::Step | News::Setback => MarkLevel::Disturbance,
            News::Success | News::Leader => MarkLevel::Decision,
        })
    }
}
