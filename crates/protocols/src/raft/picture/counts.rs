//! What servers count: the votes that have reached them, and the copies of one entry.

use super::super::quorum::{ServerSet, majority};
use super::super::{Command, Node, ReadMode};
use super::history::CANDIDACIES;
use super::{Moment, latest_notes, leases, logs, note, recently, running, saying};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Grid, Phrase, Tint};

/// A server, and those whose votes have reached it since it last stood.
pub(super) fn votes(moment: &Moment<'_>, me: NodeId) -> ServerSet {
    let since = latest_notes(moment, &CANDIDACIES).iter().rfind(|it| it.1 == me).map(|it| it.0);
    let all = moment.past.arrivals(me).into_iter();
    let votes = all.filter(|it| leases::is_of(it, &["vote"]) && it.asked >= since);
    votes.map(|it| it.from).chain([me]).collect()
}

/// A server, and those who have replied to the heartbeat for its last read, if that is recent.
pub(super) fn confirmers(moment: &Moment<'_>, me: NodeId) -> Option<ServerSet> {
    let notes = latest_notes(moment, &[note::CONFIRMS_LEADERSHIP]);
    let asked = notes.iter().rfind(|it| it.1 == me).map(|it| it.0);
    let asked = asked.filter(|it| moment.now.since(*it) < moment.config.heartbeat)?;
    let all = moment.past.arrivals(me).into_iter();
    let replies =
        all.filter(|it| leases::is_of(it, &["append-accepted"]) && it.asked >= Some(asked));
    Some(replies.map(|it| it.from).chain([me]).collect())
}

/// Whether a server has been elected a moment ago, and no follower has confirmed an entry yet.
pub(super) fn is_new_leader(moment: &Moment<'_>, me: NodeId, node: &Node) -> bool {
    let is_unconfirmed = |it: NodeId| {
        it == me || node.leader_state().is_some_and(|own| own.peers[it.index()].match_index == 0)
    };
    let won = || latest_notes(moment, &[note::BECOMES_LEADER]).into_iter().rfind(|it| it.1 == me);
    moment.members.iter().all(|it| is_unconfirmed(it.id))
        && won().is_some_and(|it| moment.now.since(it.0) < recently(moment))
}

/// The servers whose disks have a server's entry at an index.
pub(super) fn holders(moment: &Moment<'_>, node: &Node, index: u64) -> ServerSet {
    let term = node.log.term_at(index).unwrap_or(0);
    let all = moment.members.iter().map(|it| it.id);
    all.filter(|it| logs::is_saved(&moment.storages[it.index()], index, term)).collect()
}

/// The index that matters for a leader: its first entry while that holds up the earlier ones, the
/// write that it commits next, or what it has just committed.
pub(super) fn in_question(moment: &Moment<'_>, me: NodeId, node: &Node) -> u64 {
    let (done, last) = (node.commit_index, node.log.last_index());
    let is_copied = |index| holders(moment, node, index).count() > 1;
    let start = node.leader_state().map(|it| it.term_start_index).filter(|it| *it > done);
    let start = start.filter(|it| moment.config.read_mode == ReadMode::Index || is_copied(*it));
    let is_write = |it: &u64| node.log.entry(*it).is_some_and(|it| is_write(it.command));
    let write = (done + 1..=last).take(logs::INDEXES_MAX as usize).find(is_write);
    let commits = latest_notes(moment, &[note::COMMITS, note::COMMITS_OLD_TERM]);
    let commit = commits.into_iter().rfind(|it| it.1 == me);
    let is_news = commit.is_some_and(|it| moment.now.since(it.0).0 < moment.config.heartbeat.0 / 2);
    match start.or(write) {
        Some(index) if index == last || is_copied(index) || !is_news => index,
        _ if is_news => done,
        _ => last,
    }
}

pub(super) fn is_write(command: Command) -> bool {
    command.written_key().is_some()
}

/// How many of a list are among these, with the words for a majority or else "too few".
pub(super) fn verdict(list: ServerSet, these: ServerSet, enough: &'static str) -> (Phrase, Tint) {
    let count = list.intersection(these).count();
    let is_enough = count >= majority(list.count());
    let (id, tint) = if is_enough { (enough, Tint::Good) } else { ("are-few", Tint::Warning) };
    (saying(id, count).with("whole", list.count()), tint)
}

/// Frames the copies that each leader counts of its entry in question: those of its own term once
/// they are confirmed to it. The commit line stays only while no leader knows where it is.
pub(super) fn frame(moment: &Moment<'_>, grid: &mut Grid, line: u64) {
    let leaders = || running(moment).filter_map(|it| Some((it.0, it.1, it.1.leader_state()?)));
    let is_known = leaders().any(|it| it.1.commit_index >= line);
    grid.columns.iter_mut().filter(|_| is_known).for_each(|it| it.line_after = None);
    for (me, node, leader) in leaders() {
        let (index, list) = (in_question(moment, me, node), node.configuration());
        let column = grid.columns.iter_mut().find(|it| it.heading == Phrase::of(index));
        let Some((column, entry)) = column.zip(node.log.entry(index)) else { continue };
        let is_taken = column.quorum.is_some() && !is_write(entry.command);
        // What an earlier list has committed is not counted by this one.
        let is_earlier = index <= node.commit_index && list != node.configuration_at(index);
        if is_taken || is_earlier || list.is_joint() || (!is_known && index <= line) {
            continue;
        }
        let (is_own, is_done) = (entry.term == node.current_term, node.commit_index >= index);
        let counts =
            |it: &NodeId| *it == me || !is_own || leader.peers[it.index()].match_index >= index;
        let stored = holders(moment, node, index);
        let counted: ServerSet = stored.iter().filter(counts).collect();
        let enough = if is_done { "are-committed" } else { "are-old" };
        let (mut words, tint) = verdict(list.voters, counted, enough);
        words.id = if is_done { Some(enough) } else { words.id };
        // More copies are drawn than counted. Five voters leave no space to say why.
        let is_unheard = list.voters.intersection(stored) != list.voters.intersection(counted);
        if is_unheard && list.voters.count() < 5 && !(is_done && moment.focus == "logs") {
            words.id = Some("are-confirmed");
        }
        let rows = list.voters.intersection(counted).iter().map(NodeId::index);
        (column.quorum, column.is_quorum_open) = (Some((rows.collect(), words)), !is_done);
        column.quorum_tint = if is_own && is_done { tint } else { Tint::Warning };
    }
}
