//! The terms in which several candidates have shared the votes, so that none of them can win.

use super::Now;
use super::leadership::{STARTS, votes_needed};
use crate::raft::presentation::spare::newest_configuration;
use crate::raft::protocol_info::note;
use crate::raft::{Configuration, EntryId, ServerSet};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Noted;
use faultline_kernel::playground::{Claim, Fault, Sentence};

const CHANGES: &[u8] = &[note::CHANGES_CONFIGURATION, note::CHANGES_JOINTLY];

/// What the notes so far say of a term.
#[derive(Default)]
struct Election {
    /// The note with which each candidate has started, and the servers that have voted for it.
    candidates: BTreeMap<NodeId, (Noted, ServerSet)>,
    /// The servers that have voted, and have not restarted since. A restart may cost them the vote.
    have_voted: ServerSet,
    /// Whether it has a leader, or its line in the journal.
    is_over: bool,
}

/// A line for each split vote, at the first refusal after which no candidate can get enough votes.
pub(super) fn outcomes(now: &Now<'_>) -> Vec<Sentence> {
    // With these rules a candidate also counts votes of other terms, or a leader changes its term.
    if now.config.changes.use_old_replies || now.config.changes.keep_leading {
        return Vec::new();
    }
    let kinds = [STARTS, &[note::GRANTS_VOTE, note::HAS_VOTED, note::BECOMES_LEADER]].concat();
    let (mut elections, mut sentences) = (BTreeMap::<Option<u64>, Election>::new(), Vec::new());
    let (mut faults, mut stopped) = (now.around.faults.iter().peekable(), ServerSet::default());
    for noted in now.notes(&kinds) {
        while let Some(&(_, fault)) = faults.next_if(|(time, _)| *time <= noted.time) {
            if let Fault::Crash(node) | Fault::Pause(node) = fault {
                stopped.insert(node);
            } else if let Fault::Resume(node) = fault {
                stopped = stopped.without(ServerSet::only(node));
            } else if let Fault::Restart(node) | Fault::Damage(node) = fault {
                stopped = stopped.without(ServerSet::only(node));
                for election in elections.values_mut() {
                    election.have_voted = election.have_voted.without(ServerSet::only(node));
                }
            }
        }
        let election = elections.entry(noted.number("term")).or_default();
        if noted.kind != note::HAS_VOTED {
            election.record(noted);
        } else if let Some(sentence) = election.split(now, noted, stopped) {
            election.is_over = true;
            sentences.push(sentence);
        }
    }
    sentences
}

impl Election {
    fn record(&mut self, noted: Noted) {
        if noted.kind == note::BECOMES_LEADER {
            self.is_over = true;
            return;
        }
        self.have_voted.insert(noted.node);
        let Some(candidate) = noted.node_id("candidate") else {
            let entry = self.candidates.entry(noted.node);
            entry.or_insert((noted, ServerSet::default())).1.insert(noted.node);
            return;
        };
        if let Some((_, votes)) = self.candidates.get_mut(&candidate) {
            votes.insert(noted.node);
        }
    }

    /// The running voters would be enough for one candidate, but too few of them are undecided.
    fn split(&self, now: &Now<'_>, refusal: Noted, stopped: ServerSet) -> Option<Sentence> {
        if self.is_over || self.candidates.len() < 2 {
            return None;
        }
        let voters = configuration_at(now, refusal).filter(|it| !it.is_joint())?.voters;
        let (running, needed) = (voters.without(stopped), votes_needed(now, voters.count()));
        let undecided = running.without(self.have_voted);
        let may_win = |votes: ServerSet| votes.union(undecided).count() >= needed;
        if running.count() < needed || self.candidates.values().any(|(_, votes)| may_win(*votes)) {
            return None;
        }
        let candidates: Vec<NodeId> = self.candidates.keys().copied().collect();
        let sentence = Sentence::trouble("vote-is-split")
            .with("term", refusal.value("term"))
            .with("needed", needed)
            .with_nodes("candidates", &candidates)
            .pointing_at(&candidates)
            .claim(Claim::Noted(refusal));
        let starts = self.candidates.values().map(|(start, _)| Claim::Noted(*start));
        Some(starts.fold(sentence, Sentence::claim))
    }
}

/// The committed configuration at the time of a note, unless a change was under way or a snapshot
/// has replaced the entry.
fn configuration_at(now: &Now<'_>, noted: Noted) -> Option<Configuration> {
    let changes = now.notes(CHANGES);
    let (earlier, later) = changes.split_at(changes.partition_point(|it| it.time <= noted.time));
    let Some(change) = earlier.last() else {
        // A scenario may have put a configuration on the disks.
        let is_first = now.last_note(&[note::STARTS_WITH_LOG]).is_none();
        let first = is_first.then(|| Configuration::of_first(now.config.group));
        return first.or_else(|| later.is_empty().then(|| newest_configuration(now)));
    };
    let (index, term) = (change.number("index")?, change.number("term")?.try_into().ok()?);
    let commits_it = |commit: &Noted| {
        commit.node == change.node
            && (change.time..=noted.time).contains(&commit.time)
            && commit.number("index") >= Some(index)
    };
    now.notes(&[note::COMMITS]).into_iter().find(commits_it)?;
    let logs = now.nodes().map(|(.., disk)| &disk.log);
    let entry =
        logs.filter(|log| log.has(EntryId { index, term })).find_map(|log| log.entry(index));
    let configuration = entry.and_then(|entry| entry.command.configuration());
    configuration.or_else(|| later.is_empty().then(|| newest_configuration(now)))
}
