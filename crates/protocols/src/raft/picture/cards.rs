//! The card of a server, with the rows that a focus needs.

use super::super::protocol_info::{INFO, note};
use super::super::quorum::majority;
use super::super::server_set_names::{server_numbers, server_ranges};
use super::super::{
    Configuration, Disk, Entry, FollowerProgress, Leader, Node, Raft, ReadMode, show,
};
use super::{Focus, Moment, leases, logs, plain, recently, saying, voters};
use alloc::format;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Card, Content, Phrase, Row, Sign, Tint};
use faultline_kernel::{NodeId, NodeStorage, Time, Value, VoteCount};

pub(super) fn card<const HAS_FOCUS: bool>(moment: &Moment<'_>, focus: Focus, me: NodeId) -> Card {
    let focus = if HAS_FOCUS { focus } else { Focus::Usual };
    let storage @ NodeStorage { node, disk } = &moment.storages[me.index()];
    let (node, count) = (node.as_ref(), moment.members.len());
    let view = show::node_view(moment.config, node, disk, me);
    let term = node.map_or(disk.current_term, |node| node.current_term);
    let leader = node.and_then(|node| Some((node, node.leader_state()?)));
    let mut card = Card::new(if leader.is_some() { Sign::CROWN } else { Sign::SERVER }, None);
    let parts = node.and_then(|node| node.partial_snapshot.as_ref());
    let parts = parts.map(|it| saying("parts", it.stored()));
    let task = view.marks.iter().find_map(|it| Some(saying(it.id, it.about?)));
    card.status = parts.or(task).or_else(|| is_behind(moment, me, node?));
    if focus != Focus::Usual && view.vote_count.is_none() && has_resigned(moment, me) {
        card.status = card.status.or(node.map(|_| Phrase::new("resigned")));
    }
    card.chip = (!focus.is_plain()).then(|| (saying("term", term), Tint::Hue(term.into())));
    let votes = view.vote_count.map(|votes| Row::memory("votes", Content::Votes(votes)));
    // A vote counts once it is on disk, and only while the server knows of it.
    let vote = disk.voted_for.filter(|_| disk.current_term == term);
    let vote = vote.filter(|_| node.is_none_or(|node| node.voted_for == vote)).map(Phrase::of);
    let vote = Row::disk("voted-for", vote.map(Content::plain).unwrap_or_default());
    let has_leases = moment.config.read_mode == ReadMode::Lease;
    let duty = match leader {
        None => Row::memory("timeout", Content::Timer),
        Some((_, leader)) if has_leases => lease(leader, moment.clocks[me.index()]),
        Some((node, leader)) if focus != Focus::Usual => replies(moment, me, node, leader),
        Some((Node { commit_index: 0, .. }, _)) => Row::memory("commit", Content::Nothing),
        Some((node, _)) => {
            Row::memory("commit", Content::plain(saying("index", node.commit_index)))
        }
    };
    let rows = match focus {
        Focus::Usual => {
            let voters = node.and_then(|node| some_voters(node.configuration(), count));
            [votes.or(voters).or(Some(vote)), Some(duty)]
        }
        Focus::Votes => [votes.or(Some(vote)), Some(duty)],
        Focus::Logs => {
            [matches!(count, 4 | 5).then(|| last_entry(logs::log_of(storage).0.last_term())), None]
        }
        Focus::Members | Focus::Joining => [Some(own_list(moment, node, disk)), None],
        Focus::Latency => [Some(last_write(storage)), None],
        Focus::Clients => {
            let is_reading = leader.is_some_and(|it| !it.1.reads.waiting.is_empty());
            let first = if is_reading || moment.config.check_quorum { duty } else { values(node) };
            [Some(first), Some(last_client(moment, me))]
        }
        Focus::Terms | Focus::Leases if has_leases => [Some(values(node)), Some(duty)],
        Focus::Terms if moment.config.sabotage.stale_reads => [Some(values(node)), None],
        Focus::Terms | Focus::Leases => [votes.or(Some(duty)), None],
        Focus::Service | Focus::Copies => [Some(plain::copy(node)), None],
        Focus::Elections | Focus::Disks | Focus::Entries | Focus::Progress => [None, None],
        Focus::Snapshots => {
            let index = saying("index", logs::log_of(storage).0.last_index());
            [Some(Row::disk("log-end", Content::plain(index))), None]
        }
    };
    card.rows = rows.into_iter().flatten().collect();
    card
}

/// The status of a server that has been added, and has not received that entry yet.
fn is_behind(moment: &Moment<'_>, me: NodeId, node: &Node) -> Option<Phrase> {
    let (index, present) = voters::in_force(moment);
    let is_added = present.members().contains(me) && !node.configuration().members().contains(me);
    (is_added && node.log.last_index() < index).then(|| Phrase::new("added"))
}

/// Whether a server has stepped down for lack of a majority, and has heard of no leader since.
fn has_resigned(moment: &Moment<'_>, me: NodeId) -> bool {
    let notes = moment.past.notes(&[note::LOSES_QUORUM, note::BECOMES_LEADER]);
    let last = notes.iter().rfind(|it| it.1 == me).filter(|it| it.2.kind == note::LOSES_QUORUM);
    last.is_some_and(|(time, ..)| {
        let heard = leases::of_leaders(moment, me, &moment.past.arrivals(me));
        heard.last().is_none_or(|it| it.time < *time)
    })
}

/// What has become of the latest request to a server.
fn last_client(moment: &Moment<'_>, me: NodeId) -> Row {
    let request = moment.past.requests().into_iter().rfind(|it| it.node == me);
    let is_done = |kind: u8| INFO.answers.get(usize::from(kind)).is_some_and(|it| it.done);
    let (words, tint) = match request.map(|it| it.answer) {
        None => return Row::memory("its-client", Content::Nothing),
        Some(None) => (Phrase::new("unanswered"), Tint::Warning),
        Some(Some((_, kind, _))) if !is_done(kind) => (Phrase::new("refused"), Tint::Warning),
        Some(Some((.., Value::Number(value)))) => (saying("got", value), Tint::Hue(value)),
        Some(Some(_)) => (Phrase::new("done"), Tint::Good),
    };
    Row::memory("its-client", Content::Words(words, tint))
}

/// The last entry on a server's disk, if it is a write.
fn last_write(storage: &NodeStorage<Raft>) -> Row {
    let log = &storage.disk.log;
    let write = log.entry(log.last_index()).filter(|it| it.command.written_key().is_some());
    let words =
        |it: Entry| Content::Words(Phrase::of(it.command.label()), Tint::Hue(log.last_index() - 1));
    Row::disk("stored", write.map(words).unwrap_or_default())
}

/// The servers that vote, unless all do.
fn some_voters(configuration: Configuration, members: usize) -> Option<Row> {
    let is_all = !(1..members).contains(&(configuration.voters.count() as usize));
    let row = || Row::memory("voters", Content::plain(short_list(configuration)));
    (configuration.is_joint() || !is_all).then(row)
}

/// The numbers of the voters, in a joint configuration the old ones first.
pub(super) fn short_list(configuration: Configuration) -> Phrase {
    let [old, new] = [configuration.old, configuration.voters].map(server_numbers);
    Phrase::text(if configuration.is_joint() { format!("{old} & {new}") } else { format!("{new}") })
}

/// The voters as this server knows them.
fn own_list(moment: &Moment<'_>, node: Option<&Node>, disk: &Disk) -> Row {
    let saved = || disk.configurations(moment.config).last().map(|it| it.1);
    let list = node.map(Node::configuration).or_else(saved).map(|it| match it.is_joint() {
        true => Phrase::new("both-lists"),
        false => Phrase::text(format!("{}", server_ranges(it.voters))),
    });
    Row::disk("own-list", list.map(Content::plain).unwrap_or_default())
}

/// The term of the last entry, by which voters compare logs first.
fn last_entry(term: u32) -> Row {
    let words = Content::Words(saying("term", term), Tint::Hue(term.into()));
    Row::disk("last-entry", if term == 0 { Content::Nothing } else { words })
}

fn values(node: Option<&Node>) -> Row {
    let first = logs::variables(node).into_iter().next();
    Row::memory("value", first.map(Content::plain).unwrap_or_default())
}

/// Who has replied to a leader: since the oldest read that waits, or else recently.
fn replies(moment: &Moment<'_>, me: NodeId, node: &Node, leader: &Leader) -> Row {
    let (voters, read) = (node.configuration().all_voters(), leader.reads.waiting.front());
    let recently = recently(moment).0;
    let is_known = |peer: &&FollowerProgress| peer.round > 0 || peer.match_index > 0;
    let has_replied = |server: &NodeId| {
        let peer = leader.peers.get(server.index()).filter(is_known);
        *server == me
            || peer.is_some_and(|peer| match read {
                Some(read) => peer.round >= read.round,
                None => moment.clocks[me.index()].since(peer.last_heard).0 < recently,
            })
    };
    let (yes, of) = (voters.iter().filter(has_replied).collect(), voters.count());
    let count = VoteCount { yes, no: Vec::new(), of, enough: majority(of) };
    let is_new = of > 1
        && !voters
            .iter()
            .any(|it| it != me && leader.peers.get(it.index()).filter(is_known).is_some());
    Row::memory("in-touch", if is_new { Content::Nothing } else { Content::Votes(count) })
}

/// What is left of a leader's lease by its own clock.
fn lease(leader: &Leader, clock: Time) -> Row {
    let rounds = &leader.heartbeat_rounds;
    let left = match !rounds.lease_void && clock < rounds.lease_until {
        true => Content::Words(Phrase::of(rounds.lease_until.since(clock)), Tint::Good),
        false => Content::Words(Phrase::new("no-lease"), Tint::Warning),
    };
    Row::memory("lease", left)
}
