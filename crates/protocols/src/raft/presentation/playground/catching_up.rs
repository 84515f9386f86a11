//! The servers that get the entries which were committed while they were away.

use super::Now;
use crate::raft::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::Noted;
use faultline_kernel::playground::{Fault, Sentence};

/// The notes that tell who leads, and how much is committed.
const OF_LEADERS: &[u8] =
    &[note::BECOMES_LEADER, note::COMMITS, note::COMMITS_ALONE, note::COMMITS_OLD_TERM];

/// A line of the journal for each server that has caught up after a repair.
pub(super) fn outcomes(now: &Now<'_>) -> impl Iterator<Item = Sentence> {
    completions(now).into_iter().map(sentence)
}

fn sentence(completion: Noted) -> Sentence {
    Sentence::normal("caught-up").reporting(completion)
}

/// For each repair, the notes with which servers got the last entry that was
/// committed before it.
fn completions(now: &Now<'_>) -> Vec<Noted> {
    // A server that comes back is no news about the others, even if one of them is a little behind.
    let repairs = now.around.faults.iter().filter_map(|&(time, fault)| {
        if let Fault::Restart(node) | Fault::Resume(node) = fault {
            return Some((time, Some(node)));
        }
        (fault == Fault::Heal).then_some((time, None))
    });
    let mut repairs = repairs.peekable();
    if repairs.peek().is_none() {
        return Vec::new();
    }
    let kinds = [OF_LEADERS, &[note::STORES_ENTRIES, note::INSTALLS_SNAPSHOT]].concat();
    let (mut leader, mut committed) = (None, 0);
    // Each repair so far, with the index that was committed before it.
    let mut repaired = Vec::new();
    let (mut completions, mut up_to_date) = (Vec::new(), Vec::new());
    for noted in now.notes(&kinds) {
        // After a violation, the leader itself may lack committed entries.
        if now.around.violations.first().is_some_and(|first| first.time <= noted.time) {
            break;
        }
        while let Some((_, only)) = repairs.next_if(|(time, _)| *time <= noted.time) {
            repaired.push((only, committed));
            up_to_date.retain(|node| only.is_some_and(|only| only != *node));
        }
        let own = repaired.iter().rfind(|(only, _)| only.is_none_or(|only| only == noted.node));
        let due = own.map_or(0, |(_, due)| *due);
        let last = noted.number("last").or(noted.number("index")).unwrap_or(0);
        if OF_LEADERS.contains(&noted.kind) {
            (leader, committed) = (Some(noted.node), committed.max(last));
        } else if last >= due
            && noted.node_id("leader") == leader
            && !up_to_date.contains(&noted.node)
        {
            up_to_date.push(noted.node);
            // A snapshot is a decision of its own.
            let kept = noted.number("count").map_or(due, |count| last.saturating_sub(count));
            completions.extend((kept < due).then_some(noted));
        }
    }
    completions
}
