//! The servers that chose a command, and those that promised a later ballot. Paxos is safe because
//! the two have a server in common.

use super::super::protocol_info::note;
use super::{Moment, arrivals, notes, tint_of};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::ballot_of;
use alloc::vec::Vec;
use faultline_kernel::illustration::{PastNote, Phrase, Region, Tint};
use faultline_kernel::{NodeId, Value};

/// A command that a leader has found to be chosen.
struct Choice {
    command: Value,
    slot: Value,
    ballot: Ballot,
    servers: Vec<NodeId>,
}

/// The colour of those who promised, which is far from those of the first commands.
const PROMISED: Tint = Tint::Hue(0);

/// More areas of servers with leases could not be told apart.
const CAMPS_MAX: usize = 3;

/// How many of the latest choices are looked at.
const CHOICES_MAX: usize = 16;

/// In a zigzag, quorums of neighbours lie side by side. Where a leader needs four of five, they
/// stand as on a die, so that an area around four can avoid a corner. Four stand in two halves.
pub(super) fn places(moment: &Moment<'_>) -> Vec<[u8; 2]> {
    let servers = moment.config.servers;
    if servers == 5 && moment.config.phase1_quorum.enough == 4 {
        return [[0, 0], [0, 2], [1, 1], [2, 2], [2, 0]].into();
    }
    if servers == 4 {
        return [[0, 0], [0, 1], [1, 0], [1, 1]].into();
    }
    let place = |it: u32| [it, it % 2].map(|it| u8::try_from(it).unwrap_or(u8::MAX));
    (0..servers).map(place).collect()
}

/// The running servers that a lease binds to each leader, those whose lease has missed a renewal,
/// and those that are free.
fn camps(moment: &Moment<'_>) -> Vec<Region> {
    let mut camps: Vec<(Option<NodeId>, Vec<NodeId>)> = Vec::new();
    let bound_to = |place: usize| {
        let lease = moment.storages[place].node.as_ref()?.granted_lease?;
        lease.leader.filter(|_| lease.until > moment.clocks[place])
    };
    let leaders: Vec<_> = (0..moment.members.len()).map(bound_to).collect();
    let (mut fading, period) = (Vec::new(), moment.config.heartbeat.0);
    let fresh = moment.config.lease.map_or(0, |it| it.0.saturating_sub(period + period / 4));
    for ((member, node, _), bound) in moment.nodes().zip(&leaders) {
        let Some(node) = node else { continue };
        let left = node.granted_lease.map(|it| it.until.since(moment.clocks[member.id.index()]).0);
        if bound.is_some_and(|it| it != member.id) && left < Some(fresh) {
            fading.push(member.id);
            continue;
        }
        // One that has stepped down stays with those that are still bound to it.
        let is_head = node.leading().is_some() || leaders.contains(&Some(member.id));
        let bound = bound.or(is_head.then_some(member.id));
        match camps.iter_mut().find(|it| it.0 == bound) {
            Some(camp) => camp.1.push(member.id),
            None => camps.push((bound, Vec::from([member.id]))),
        }
    }
    let region = |(leader, servers): (Option<NodeId>, Vec<NodeId>)| {
        let quorum = leader.map_or(moment.config.phase1_quorum, |_| moment.config.phase2_quorum);
        let bond = Phrase::new(if fading.is_empty() { "is-bound" } else { "is-reached" });
        let name = leader.map_or(Phrase::new("are-free"), |it| bond.with("leader", it));
        let id = if servers.len() < quorum.enough as usize { "too-few" } else { "are-enough" };
        let name = Phrase::new(id).with_phrase("who", name).with("count", servers.len() as u64);
        let tint = leader.map_or(Tint::Warning, Tint::node);
        Region::new(name.with("servers", moment.config.servers), servers, tint).tight()
    };
    let mut regions: Vec<Region> = camps.into_iter().take(CAMPS_MAX).map(region).collect();
    if !fading.is_empty() {
        regions.push(Region::new(Phrase::new("run-out"), fading, Tint::Quiet).tight());
    }
    regions
}

pub(super) fn regions(moment: &Moment<'_>) -> Vec<Region> {
    if moment.config.lease.is_some() {
        return camps(moment);
    }
    let (choices, starts) = (choices(moment), notes(moment, &[note::PREPARES]));
    let ballot = |start: &&PastNote| ballot_of(start.2.args[0]);
    let highest = starts.iter().max_by_key(ballot);
    let is_lower = |it: Ballot| highest.is_some_and(|highest| it < ballot(&highest));
    let inherited = choices.iter().rfind(|it| is_lower(it.ballot)).or(choices.last());
    let is_rival =
        |it: &&Choice| inherited.is_some_and(|to| to.slot == it.slot && to.command != it.command);
    let shown: Vec<&Choice> = inherited.into_iter().chain(choices.iter().rfind(is_rival)).collect();
    let chose = |it: &&Choice| {
        let name = Phrase::new("chose").with("command", it.command).with("slot", it.slot);
        Region::new(name, it.servers.clone(), tint_of(it.command)).tight()
    };
    // If quorums may miss each other, those of the last two ballots may be such.
    let before = starts.iter().filter(|it| is_lower(ballot(it))).max_by_key(ballot);
    let starts =
        before.filter(|_| moment.config.sabotage.quorums_may_miss).into_iter().chain(highest);
    let later = starts.filter(|start| shown.iter().all(|it| it.ballot < ballot(start)));
    let later = later.filter_map(|start| promisers(moment, start, inherited));
    shown.iter().map(chose).chain(later).collect()
}

fn choices(moment: &Moment<'_>) -> Vec<Choice> {
    let votes = notes(moment, &[note::PROPOSES, note::ACCEPTS]);
    let choice = |(time, leader, told): &PastNote| {
        let [.., command, slot] = told.args;
        let same = votes.iter().filter(|it| it.0 <= *time && it.2.args[..2] == [command, slot]);
        let ballot = same.clone().rfind(|it| it.1 == *leader)?.2.args[2];
        // A leader that has promised a higher ballot proposes without accepting.
        let has_voted = |it: &&PastNote| it.2.args[2] == ballot && it.2.args[3] != Value::Nothing;
        let servers = same.filter(has_voted).map(|it| it.1).collect();
        Some(Choice { command, slot, ballot: ballot_of(ballot), servers })
    };
    let chosen = notes(moment, &[note::IS_CHOSEN]);
    chosen[chosen.len().saturating_sub(CHOICES_MAX)..].iter().filter_map(choice).collect()
}

/// The candidate of a ballot, and those whose promises it has counted. While they are too few, the
/// servers that have no part in a choice show why so many are needed.
fn promisers(
    moment: &Moment<'_>,
    (start, candidate, told): &PastNote,
    choice: Option<&Choice>,
) -> Option<Region> {
    let ends = notes(moment, &[note::LEADS, note::PREPARES, note::IS_PREEMPTED]);
    let end = ends.iter().find(|it| {
        it.1 == *candidate && (it.0 > *start || it.2.kind == note::LEADS && it.0 == *start)
    });
    let mut servers = Vec::from([*candidate]);
    for (time, from, asked) in arrivals(moment, *candidate, &["promise", "report"]) {
        let is_in_time = asked >= Some(*start) && end.is_none_or(|end| time <= end.0);
        servers.extend((is_in_time && !servers.contains(&from)).then_some(from));
    }
    let enough = moment.config.phase1_quorum.enough as usize;
    if servers.len() >= enough {
        let running = servers.iter().filter(|it| moment.storages[it.index()].node.is_some());
        let name = Phrase::new("promisers").with("ballot", told.args[0]);
        let is_news = choice.is_some() || running.count() >= enough;
        return is_news.then(|| Region::new(name, servers, PROMISED).tight());
    }
    let choice = choice.filter(|_| servers.len() + 1 == enough && enough > 2)?;
    let mut others = super::servers(moment);
    others.retain(|it| !choice.servers.contains(it));
    let name = Phrase::new("unaware").with("command", choice.command);
    let name = name.with("count", others.len() as u64);
    (others.len() > 1).then(|| Region::new(name, others, Tint::Warning).tight())
}
