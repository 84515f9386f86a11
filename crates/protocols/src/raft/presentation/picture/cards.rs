//! The cards of the servers in all views but the usual one, and the rows that several views have.

use super::servers::{self, Server, running};
use super::{Moment, has_details, log_grid, overview, past, present, share, write_tints};
use crate::raft::quorum::{ServerSet, majority};
use crate::raft::{Leader, Log, Node, Role, note};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Content, Illustration, Phrase, Row, Structure, Tint};
use faultline_kernel::{NodeId, Span, Time, VoteCount};

/// The servers with these rows, and of their messages only those that a step points at.
pub(super) fn picture(moment: &Moment<'_>, rows: &dyn Fn(NodeId) -> Vec<Row>) -> Illustration {
    let mut picture = overview::without_figure(moment);
    for (member, card) in moment.members.iter().zip(&mut picture.cards) {
        card.rows = rows(member.id);
    }
    for server in running(moment) {
        let card = &mut picture.cards[server.id.index()];
        card.status = card.status.take().or_else(|| status(moment, server).map(Phrase::new));
    }
    picture.has_much_traffic = true;
    picture
}

pub(super) fn hide_terms(picture: &mut Illustration) {
    picture.cards.iter_mut().for_each(|card| card.chip = None);
}

/// A few servers stand clockwise in two columns, with an odd one below them. So the cards are wider
/// and the arrows longer than in a ring.
pub(super) fn in_two_columns(moment: &Moment<'_>) -> Structure {
    let servers = present(moment);
    let Some(count) = u8::try_from(servers.len()).ok().filter(|_| has_details(moment)) else {
        return Structure::Ring;
    };
    let place = |rank: u8| match rank {
        0 => [0, 0],
        _ if 2 * rank <= count => [2, 3 * (rank - 1)],
        _ if 2 * rank == count + 1 => [1, 3 * (rank - 1) - 1],
        _ => [0, 3 * (count - rank)],
    };
    at_places(moment, servers.into_iter().zip((0..count).map(place)))
}

/// The servers that are shown, at these places.
pub(super) fn at_places(
    moment: &Moment<'_>,
    servers: impl Iterator<Item = (NodeId, [u8; 2])>,
) -> Structure {
    let mut places = alloc::vec![[0, 0]; moment.members.len()];
    servers.for_each(|(server, place)| places[server.index()] = place);
    Structure::Places(places)
}

/// What a server's role does not say: that it has forgotten its vote, that its list of voters is
/// out of date about itself, or that it has stepped down in this term.
fn status(moment: &Moment<'_>, Server { id, node }: Server<'_>) -> Option<&'static str> {
    let has_noted = |kind| {
        let last = past::last_note(moment, id, &[kind]);
        last.is_some_and(|note| note.number("term") == Some(node.current_term.into()))
    };
    let is_member = servers::in_force(moment).members().contains(id);
    let believes_so = node.configuration().members().contains(id);
    match &node.role {
        _ if node.voted_for.is_none() && has_noted(note::GRANTS_VOTE) => Some("forgot-vote"),
        Role::Leader(_) => (!believes_so).then_some("leads-without-vote"),
        _ if believes_so && !is_member && !has_rival_list(moment, node) => Some("removed"),
        Role::Follower if is_member && !believes_so => Some("added"),
        Role::Follower | Role::Candidate(_) => {
            (has_noted(note::LOSES_QUORUM) || has_noted(note::STEPS_DOWN)).then_some("resigned")
        }
    }
}

/// Whether a server's list of voters is in an entry that the foremost log contradicts.
pub(super) fn has_rival_list(moment: &Moment<'_>, node: &Node) -> bool {
    let index = node.configurations.last().map_or(0, |(index, _)| *index);
    let other = servers::foremost(moment).and_then(|it| it.node.log.term_at(index));
    other.zip(node.log.term_at(index)).is_some_and(|(other, own)| other != own)
}

/// A server's vote, or a candidate's votes, as in the usual view.
pub(super) fn vote(moment: &Moment<'_>, me: NodeId) -> Row {
    overview::card(moment, me).rows.swap_remove(0)
}

/// How much of the longest log a server has.
pub(super) fn entries(moment: &Moment<'_>, me: NodeId) -> Row {
    let own = servers::log_of(moment, me).last_index();
    let longest = servers::logs(moment).map(Log::last_index).max().unwrap_or(0);
    Row::disk("entries", Content::plain(share("share", own, longest))).with_bar(own, longest)
}

/// A server's variables, in the colours of their writes. Several leave no space for the label.
pub(super) fn variables(moment: &Moment<'_>, me: NodeId, label: &'static str) -> Row {
    let Some(node) = moment.memory(me).filter(|node| !node.machine.variables.is_empty()) else {
        return Row::memory(label, Content::Nothing);
    };
    let variables = node.machine.variables.iter();
    let tints = variables.map(|(key, value)| write_tints::of_variable(moment, node, *key, *value));
    let all = log_grid::values_of(&node.machine).into_iter().zip(tints);
    let cells: Vec<_> = all.map(|(text, tint)| Cell::new(text, tint, true)).collect();
    let label = if cells.len() == 1 { Phrase::new(label) } else { Phrase::default() };
    Row::new(label, Content::Cells(cells, 0))
}

/// What keeps a server in its role: a follower's timer, and who replies to a leader.
pub(super) fn duty(moment: &Moment<'_>, me: NodeId) -> Row {
    let Some(node) = moment.memory(me) else { return Row::memory("timeout", Content::Timer) };
    let Some(leader) = node.leader_state() else { return Row::memory("timeout", Content::Timer) };
    let (label, these) = if leader.reads.waiting.is_empty() && past::is_new_leader(moment, me) {
        ("votes", past::votes(moment, me))
    } else if let Some(left) = time_to_resign(moment, Server { id: me, node }, leader) {
        return countdown("resigns-in", left, moment.config.election_timeout.max);
    } else {
        ("replies", in_touch(moment, me, leader))
    };
    let voters = node.configuration().all_voters();
    let (yes, of) = (voters.intersection(these).iter().collect(), voters.count());
    Row::memory(label, Content::Votes(VoteCount { yes, no: Vec::new(), of, enough: majority(of) }))
}

/// Who has replied to a leader: since the oldest read that waits or the last one that has just been
/// answered, or else recently.
pub(super) fn in_touch(moment: &Moment<'_>, me: NodeId, leader: &Leader) -> ServerSet {
    let waiting = leader.reads.waiting.front();
    let last_read = past::last_note(moment, me, &[note::CONFIRMS_LEADERSHIP]);
    let last_read = last_read.filter(|read| moment.now.since(read.time) < moment.config.heartbeat);
    if let (None, Some(read)) = (waiting, last_read) {
        return past::repliers(moment, me, "append-accepted", read.time);
    }
    let has_replied = |server: &NodeId| {
        let peer = &leader.peers[server.index()];
        match waiting {
            Some(read) => peer.round >= read.round,
            None if peer.round == 0 && peer.match_index == 0 => false,
            None => moment.clocks[me.index()].since(peer.last_heard) < past::recently(moment),
        }
    };
    moment.node_ids().into_iter().filter(has_replied).chain([me]).collect()
}

/// The time that a leader has left to hear from a majority, once that is overdue (CheckQuorum).
fn time_to_resign(moment: &Moment<'_>, server: Server<'_>, leader: &Leader) -> Option<Span> {
    let clock = moment.clocks[server.id.index()];
    let list = server.node.configuration();
    let voters = || list.all_voters().iter();
    let heard =
        |it: NodeId| if it == server.id { clock } else { leader.peers[it.index()].last_heard };
    let is_quorum_since =
        |time: &Time| list.is_quorum(voters().filter(|it| heard(*it) >= *time).collect());
    let last = voters().map(heard).filter(is_quorum_since).max()?;
    let is_overdue = moment.config.check_quorum && clock.since(last) >= past::recently(moment);
    is_overdue.then(|| (last + moment.config.election_timeout.max).since(clock))
}

pub(super) fn countdown(label: &'static str, left: Span, whole: Span) -> Row {
    let words = if left == Span::ZERO { Phrase::new("no-time-left") } else { Phrase::of(left) };
    let tint = if left.0 * 3 > whole.0 * 2 { Tint::Good } else { Tint::Warning };
    Row::memory(label, Content::Words(words, tint)).with_bar(left.0, whole.0)
}
