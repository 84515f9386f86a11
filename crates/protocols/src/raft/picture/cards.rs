//! The card of a server, with the rows that a focus needs.

use super::super::quorum::majority;
use super::super::{FollowerProgress, Leader, Log, Node, ReadMode, Role, show};
use super::logs::{self, log_of};
use super::{Moment, counts, latest_notes, note, plain, recently, running, saying, voters};
use crate::shared::declare::clock_picture::clock_row;
use alloc::{vec, vec::Vec};
use faultline_kernel::illustration::Content::Words;
use faultline_kernel::illustration::{Card, Content, PastNote, Phrase, Row, Sign, Tint};
use faultline_kernel::{NodeId, Span, Time, VoteCount};

/// The usual card: a server's vote or its votes, and its timer or what it does as the leader.
pub(super) fn card(moment: &Moment<'_>, me: NodeId) -> Card {
    let storage = &moment.storages[me.index()];
    let (node, disk) = (storage.node.as_ref(), &storage.disk);
    let view = show::node_view(moment.config, node, disk, me);
    let term = node.map_or(disk.current_term, |node| node.current_term);
    let leader = node.and_then(Node::leader_state);
    let mut card = Card::new(if leader.is_some() { Sign::CROWN } else { Sign::SERVER }, None);
    card.status = view.marks.iter().find_map(|it| Some(saying(it.id, it.about?)));
    card.chip = Some((saying("term", term), Tint::Hue(term.into())));
    let votes = view.vote_count.map(|votes| Row::memory("votes", Content::Votes(votes)));
    // A vote counts once it is on disk, and only while the server knows of it.
    let vote = disk.voted_for.filter(|_| disk.current_term == term);
    let vote = vote.filter(|_| node.is_none_or(|node| node.voted_for == vote)).map(Phrase::of);
    let vote = Row::disk("voted-for", vote.map(Content::plain).unwrap_or_default());
    let index = Some(log_of(storage).1).filter(|it| *it > 0).map(|it| saying("index", it));
    let duty = match leader {
        None => Row::memory("timeout", Content::Timer),
        Some(_) => Row::memory("commit", index.map(Content::plain).unwrap_or_default()),
    };
    card.rows = Vec::from([votes.unwrap_or(vote), duty]);
    card
}

/// Gives the usual card what another picture needs.
pub(super) fn adapt(moment: &Moment<'_>, me: NodeId, card: &mut Card) {
    let (config, storage) = (moment.config, &moment.storages[me.index()]);
    let (node, log, is_few) = (storage.node.as_ref(), log_of(storage).0, moment.members.len() <= 3);
    let leader = node.and_then(|node| Some((node, node.leader_state()?)));
    let stands = |node: &Node| matches!(node.role, Role::Candidate(_));
    let [vote, usual] = [0, 1].map(|row| card.rows[row].clone());
    let (votes, copy) =
        (node.filter(|it| stands(it)).map(|_| vote.clone()), plain::copy(moment.focus, node));
    let duty = leader.map_or(usual.clone(), |it| replies(moment, me, it));
    let alone =
        leader.filter(|_| config.check_quorum).and_then(|it| without_majority(moment, me, it));
    card.status = card.status.take().or_else(|| status(moment, me, node?));
    if let (Content::Votes(it), "terms", 6..) = (&duty.content, moment.focus, moment.members.len())
    {
        card.status = Some(saying("hears", it.yes.len() as u64).with("whole", it.of));
    }
    let with_terms = ["votes", "logs", "members", "clients", "terms", "leases"];
    card.chip.take_if(|_| !with_terms.contains(&moment.focus));
    card.rows = match moment.focus {
        "votes" if config.pre_vote => {
            vec![alone.or(votes).unwrap_or(stored(log, log.last_term().into())), duty]
        }
        "votes" => vec![vote, duty],
        "logs" | "entries" | "compared" if is_few => vec![copy],
        // Voters compare the terms of the last entries first.
        "logs" if running(moment).any(|it| stands(it.1)) && log.last_term() > 0 => {
            let term = log.last_term();
            vec![Row::disk("last-entry", Words(saying("term", term), Tint::Hue(term.into())))]
        }
        "logs" if leader.is_some_and(|it| counts::is_new_leader(moment, me, it.0)) => vec![duty],
        "logs" => vec![usual],
        "members" => {
            let saved = || storage.disk.configurations(config).last().map(|it| it.1);
            let list = node.map(Node::configuration).or_else(saved).map(logs::list_name);
            vec![Row::disk("own-list", list.map(Content::plain).unwrap_or_default())]
        }
        "disks" if config.window == 1 => Vec::new(),
        "disks" => leader.map_or(vec![entries(moment, log), copy], |it| window(moment, it)),
        "joining" if config.catch_up => Vec::new(),
        "joining" | "snapshots" => vec![entries(moment, log)],
        "latency" => vec![stored(log, log.last_index().saturating_sub(1))],
        "clients" if config.check_quorum => vec![alone.unwrap_or(duty)],
        "clients" => vec![copy, duty],
        "terms" | "leases" if config.read_mode == ReadMode::Lease => {
            vec![copy, lease(moment, me, node), clock_row(moment.clocks[me.index()], moment.now)]
        }
        "terms" | "leases" if !config.sabotage.stale_reads => vec![votes.unwrap_or(duty)],
        "entries" | "compared" => Vec::new(),
        _ => vec![copy],
    };
}

/// What its role does not say: its latest session, that its list of voters is out of
/// date about itself, or that it has stepped down in this term.
fn status(moment: &Moment<'_>, me: NodeId, node: &Node) -> Option<Phrase> {
    let session = node.machine.sessions.iter().rfind(|it| it.1.sequence > 0);
    if let Some((client, it)) = session.filter(|_| moment.focus == "entries") {
        return Some(saying("session", client.get()).with("number", it.sequence));
    }
    let [all, own] = [voters::in_force(moment), node.configuration()].map(|it| it.members());
    let resigned = |it: &PastNote| it.1 == me && it.2.args[0] == node.current_term.into();
    let has_voted = |it: &PastNote| it.1 == me && it.2.args[1] == node.current_term.into();
    let may_forget = moment.config.sabotage.forget_vote && node.voted_for.is_none();
    if may_forget && latest_notes(moment, &[note::GRANTS_VOTE]).iter().any(has_voted) {
        return Some(Phrase::new("forgot"));
    }
    match &node.role {
        Role::Leader(_) => (!own.contains(me)).then(|| Phrase::new("no-voter")),
        Role::Candidate(it) if moment.focus != "terms" && !it.is_pre_vote => None,
        Role::Follower | Role::Candidate(_) => match (all.contains(me), own.contains(me)) {
            (true, false) => Some(Phrase::new("added")),
            (false, true) if !moment.config.sabotage.early_change => Some(Phrase::new("removed")),
            _ => latest_notes(moment, &[note::LOSES_QUORUM])
                .iter()
                .any(resigned)
                .then(|| Phrase::new("resigned")),
        },
    }
}

/// How many entries a log has, of those of the longest.
fn entries(moment: &Moment<'_>, log: &Log) -> Row {
    let all = moment.storages.iter().map(|it| log_of(it).0.last_index());
    let (count, whole) = (log.last_index(), all.max().unwrap_or(0));
    let words = Content::plain(saying("share", count).with("whole", whole));
    Row::disk("entries", words).with_bar(count, whole)
}

/// A leader's messages that are under way to one follower, and the entries that wait behind them.
fn window(moment: &Moment<'_>, (node, leader): (&Node, &Leader)) -> Vec<Row> {
    let peers = || leader.peers.iter().filter(|it| !it.probing);
    let next = peers().map(|it| it.next_index).min();
    let count = next.map_or(0, |it| (node.log.last_index() + 1).saturating_sub(it));
    let dots = count.min(logs::INDEXES_MAX);
    let waiting = Content::Dots(vec![Tint::Warning; dots as usize], count - dots);
    let (used, whole) = (peers().map(|it| it.in_flight).max().unwrap_or(0), moment.config.window);
    let words = Content::plain(saying("share", used).with("whole", whole));
    let window = Row::memory("under-way", words).with_bar(used.into(), whole.into());
    vec![window, Row::memory("held-back", waiting)]
}

/// The last entry of a log, if it is a write.
fn stored(log: &Log, hue: u64) -> Row {
    let write = log.entry(log.last_index()).filter(|it| it.command.written_key().is_some());
    let words = write.map(|it| Content::Words(Phrase::of(it.command.label()), Tint::Hue(hue)));
    Row::disk("stored", words.unwrap_or_default())
}

/// Who has replied to a leader: since the oldest read that waits, or else recently. A new one still
/// shows its votes.
fn replies(moment: &Moment<'_>, me: NodeId, (node, leader): (&Node, &Leader)) -> Row {
    let (voters, read) = (node.configuration().all_voters(), leader.reads.waiting.front());
    let has_replied = |peer: &FollowerProgress| match read {
        Some(read) => peer.round >= read.round,
        None if peer.round == 0 && peer.match_index == 0 => false,
        None => moment.clocks[me.index()].since(peer.last_heard) < recently(moment),
    };
    let votes = counts::is_new_leader(moment, me, node).then(|| counts::votes(moment, me));
    let known = votes.or_else(|| counts::confirmers(moment, me)).filter(|_| read.is_none());
    let yes = voters.iter().filter(|it| match known {
        Some(known) => known.contains(*it),
        None => *it == me || has_replied(&leader.peers[it.index()]),
    });
    let of = voters.count();
    let count = VoteCount { yes: yes.collect(), no: Vec::new(), of, enough: majority(of) };
    Row::memory(
        if votes.is_some() && read.is_none() { "votes" } else { "in-touch" },
        Content::Votes(count),
    )
}

/// The time that a leader has left to hear from a majority, once that is overdue.
fn without_majority(moment: &Moment<'_>, me: NodeId, own: (&Node, &Leader)) -> Option<Row> {
    let (node, leader) = own;
    let (clock, list) = (moment.clocks[me.index()], node.configuration());
    let heard = |it: NodeId| if it == me { clock } else { leader.peers[it.index()].last_heard };
    let since = |time: Time| list.all_voters().iter().filter(|it| heard(*it) >= time).collect();
    let last = list.all_voters().iter().map(heard).filter(|it| list.is_quorum(since(*it))).max();
    let whole = moment.config.election_timeout.max;
    let last = last.filter(|it| clock.since(*it) >= recently(moment))?;
    Some(countdown("resigns-in", Some(last + whole), clock, whole))
}

/// What is left of a leader's lease or of a follower's promise.
fn lease(moment: &Moment<'_>, me: NodeId, node: Option<&Node>) -> Row {
    let whole = moment.config.election_timeout.min;
    let (id, until) = match node.and_then(Node::leader_state).map(|it| &it.heartbeat_rounds) {
        Some(rounds) => ("lease", (!rounds.lease_void).then_some(rounds.lease_until)),
        None => ("promised", node.and_then(|it| Some(it.last_heard_leader? + whole))),
    };
    countdown(id, until, moment.clocks[me.index()], whole)
}

fn countdown(id: &'static str, until: Option<Time>, clock: Time, whole: Span) -> Row {
    let left = until.map_or(Span::ZERO, |it| it.since(clock));
    let words = if left == Span::ZERO { Phrase::new("is-over") } else { Phrase::of(left) };
    let tint = if left.0 * 3 > whole.0 * 2 { Tint::Good } else { Tint::Warning };
    Row::memory(id, Words(words, tint)).with_bar(left.0, whole.0)
}
