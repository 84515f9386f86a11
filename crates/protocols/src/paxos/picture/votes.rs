//! The acceptors between the proposers, each with its promise and its votes, and an area around
//! those that have chosen a value.

use super::super::disk::Disk;
use super::super::node_state::{Node, Phase};
use super::cards::{self, Rows};
use super::{Moment, quorums};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deed, Deeds};
use crate::shared::consensus::ballot_picture::ballot_phrase;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Illustration, Phrase, Region, Row, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, Value};

/// The most acceptors that have a row on the card of a proposer.
const LISTED_MAX: u32 = 5;

/// What a proposer has heard from an acceptor: `None` if nothing, and else its last vote.
type Report = Option<Option<(Ballot, Value)>>;

pub(super) fn show(moment: &Moment<'_>, deeds: &Deeds, choices: &[Choice], to: &mut Illustration) {
    let roles = moment.config.roles;
    let has_reports = moment.focus == "reports" && roles.acceptors <= LISTED_MAX;
    to.cards = cards::all(moment, Rows::All);
    to.regions = choices.iter().map(quorums::chose).collect();
    for (card, (member, node, disk)) in to.cards.iter_mut().zip(moment.nodes()) {
        let me = member.id;
        match member.class {
            "proposer" if has_reports => {
                let reports = reports(moment, deeds, me).filter(|_| node.is_some());
                card.rows.truncate(1);
                card.rows.extend(heard(moment, reports.as_ref()));
                let doubt = reports.filter(|it| it.1 && choices.is_empty());
                to.regions.extend(doubt.and_then(|it| may_have_chosen(moment, me, &it.0)));
            }
            "proposer" => card.rows[0] = own_ballot(deeds, me),
            "acceptor" => {
                card.rows = [promise(deeds, me, disk), votes(deeds, me)].into();
                if node.is_some() {
                    mark_forgetful(card, deeds, me);
                }
                if let Some(Act::Refuses(value)) = own(deeds, me).next_back().map(|it| it.act) {
                    card.status = node.map(|_| Phrase::new("refuses").with("value", value));
                }
            }
            "learner" => {}
            _ => {
                card.rows[1].content = promised(disk.promised, "has-promised");
                card.rows.insert(2, last_answer(deeds, me));
            }
        }
    }
    to.traces = Some(if roles.shared { Vec::new() } else { sources(deeds, choices) });
    if roles.shared {
        to.stage_needed = (roles.acceptors <= 3).then_some([720, 430]);
    } else {
        to.structure = tiers(moment);
        to.stage_needed = (roles.acceptors <= 3).then_some([820, 490]);
    }
}

/// The acceptors between the first proposer and all others.
pub(super) fn tiers(moment: &Moment<'_>) -> Structure {
    let roles = moment.config.roles;
    let others = nodes(1..roles.proposers).chain(nodes(roles.learners())).collect();
    Structure::Tiers([nodes(0..1).collect(), nodes(roles.acceptors()).collect(), others].into())
}

/// An acceptor that has forgotten a promise says so, and later that it has voted against it.
fn mark_forgetful(card: &mut Card, deeds: &Deeds, me: NodeId) {
    let Some(lost) = lost_promise(deeds, me) else { return };
    card.sign = Some(Sign::new("RotateCcw"));
    if own(deeds, me).any(|it| it.time > lost.time && vote_of(it).is_some()) {
        card.status = Some(Phrase::new("broke-promise"));
    } else {
        card.status = Some(Phrase::new("has-restarted"));
        (card.tint, card.is_filled) = (Some(Tint::Warning), false);
    }
}

fn own(deeds: &Deeds, me: NodeId) -> impl DoubleEndedIterator<Item = &Deed> {
    deeds.0.iter().filter(move |deed| deed.node == me)
}

fn last_ballot(deeds: &Deeds, me: NodeId) -> Option<Ballot> {
    own(deeds, me).rfind(|deed| deed.act == Act::Starts).map(|deed| deed.ballot)
}

/// The last ballot of a proposer. It is a warning if another one has begun it too.
pub(super) fn own_ballot(deeds: &Deeds, me: NodeId) -> Row {
    let words = |ballot| {
        let is_shared = deeds.in_ballot(ballot).any(|it| it.act == Act::Starts && it.node != me);
        Content::Words(ballot_phrase(ballot), if is_shared { Tint::Warning } else { Tint::Plain })
    };
    Row::disk("uses", last_ballot(deeds, me).map(words).unwrap_or_default())
}

fn promised(ballot: Ballot, id: &'static str) -> Content {
    let words = (ballot != Ballot::NONE).then(|| Phrase::new(id).with("ballot", ballot));
    words.map(Content::plain).unwrap_or_default()
}

/// The promise that an acceptor has forgotten, until it is bound as much again.
fn lost_promise(deeds: &Deeds, me: NodeId) -> Option<&Deed> {
    let kept = |lost: &&Deed| {
        let mut later = own(deeds, me).filter(|it| it.time > lost.time && it.ballot >= lost.ballot);
        later.any(|it| matches!(it.act, Act::Promises(_) | Act::Accepts(_)))
    };
    own(deeds, me).rfind(|it| it.act == Act::Forgets).filter(|it| !kept(it))
}

/// The promise of an acceptor, unless it has forgotten a higher one.
fn promise(deeds: &Deeds, me: NodeId, disk: &Disk) -> Row {
    let content = match lost_promise(deeds, me) {
        Some(lost) => {
            Content::Words(Phrase::new("forgotten").with("ballot", lost.ballot), Tint::Warning)
        }
        None => promised(disk.promised, "ballot"),
    };
    Row::disk("promised", content)
}

/// The last value that an acceptor has accepted, after the one that this has replaced.
fn votes(deeds: &Deeds, me: NodeId) -> Row {
    let mut values = own(deeds, me).rev().filter_map(vote_of);
    let Some(last) = values.next() else { return Row::disk("accepted", Content::Nothing) };
    let cell = |value| Cell::new(Phrase::of(value), Tint::Of(value), value == last);
    let cells = values.find(|it| *it != last).into_iter().chain([last]).map(cell);
    Row::disk("accepted", Content::Log(cells.collect(), 0))
}

fn vote_of(deed: &Deed) -> Option<Value> {
    if let Act::Accepts(value) = deed.act { Some(value) } else { None }
}

pub(super) fn as_proposer(node: Option<&Node>) -> Content {
    let Some(proposer) = node.and_then(|node| node.proposer.as_ref()) else {
        return Content::Nothing;
    };
    let (id, decree) = match proposer.phase {
        Phase::Preparing { .. } => ("prepares", proposer.client_value),
        Phase::Proposing { value, .. } => ("proposes", Some(value)),
        Phase::Preempted { .. } => ("is-beaten", None),
        Phase::Idle | Phase::Deferring { .. } => return Content::Nothing,
    };
    let words = Phrase::new(id).with("ballot", proposer.tried).with("value", decree);
    Content::Words(words, decree.map_or(Tint::Plain, |it| Tint::Of(it.into())))
}

/// What a server has said to the value of the highest ballot.
fn last_answer(deeds: &Deeds, me: NodeId) -> Row {
    let answer = |deed: &Deed| {
        let said = |id, value: Value| Phrase::new(id).with("value", value);
        if let Act::Refuses(value) = deed.act {
            return Some(Content::Words(said("refuses", value), Tint::Warning));
        }
        vote_of(deed).map(|value| Content::Words(said("has-voted", value), Tint::Of(value)))
    };
    let answers = own(deeds, me).filter_map(|deed| Some((deed.ballot, answer(deed)?)));
    Row::memory("its-vote", answers.max_by_key(|it| it.0).map(|it| it.1).unwrap_or_default())
}

/// The reports that a proposer has counted in its last ballot, and whether it has proposed.
fn reports(moment: &Moment<'_>, deeds: &Deeds, me: NodeId) -> Option<(Vec<Report>, bool)> {
    let ballot = last_ballot(deeds, me)?;
    let (counted, has_proposed) = deeds.counted(moment, ballot);
    let report = |acceptor: NodeId| {
        let mut own = own(deeds, acceptor).filter(|it| it.ballot == ballot);
        let report =
            own.find_map(|it| if let Act::Promises(vote) = it.act { Some(vote) } else { None });
        report.filter(|_| counted.contains(&acceptor))
    };
    Some((nodes(moment.config.roles.acceptors()).map(report).collect(), has_proposed))
}

/// A row for what a proposer knows of each acceptor.
fn heard(moment: &Moment<'_>, reports: Option<&(Vec<Report>, bool)>) -> Vec<Row> {
    let is_ignored = moment.config.sabotage.ignore_accepted && reports.is_some_and(|it| it.1);
    let row = |(rank, acceptor): (usize, NodeId)| {
        let content = match reports.map(|it| it.0[rank]) {
            None => Content::Blank,
            Some(None) => Content::Words(Phrase::new("unheard"), Tint::Quiet),
            Some(Some(None)) => Content::plain(Phrase::new("no-vote")),
            Some(Some(Some((_, value)))) => {
                let (id, tint) = if is_ignored {
                    ("ignores", Tint::Warning)
                } else {
                    ("reported", Tint::Of(value))
                };
                Content::Words(Phrase::new(id).with("value", value), tint)
            }
        };
        Row::new(Phrase::of(acceptor), content)
    };
    nodes(moment.config.roles.acceptors()).enumerate().map(row).collect()
}

/// Those that have reported the highest vote and those that are unheard, if they are a quorum.
fn may_have_chosen(moment: &Moment<'_>, me: NodeId, reports: &[Report]) -> Option<Region> {
    let vote = *reports.iter().flatten().flatten().max_by_key(|vote| vote.0)?;
    let all = nodes(moment.config.roles.acceptors()).zip(reports);
    let possible = all.filter(|it| it.1.is_none_or(|it| it == Some(vote)));
    let possible: Vec<NodeId> = possible.map(|it| it.0).collect();
    let name = Phrase::new("may-have-chosen").with("proposer", me).with("value", vote.1);
    let is_quorum = possible.len() >= moment.config.phase2_quorum.enough as usize;
    is_quorum.then(|| Region::new(name, possible, Tint::Warning).tight())
}

/// An arrow from each proposer to those that have accepted its value: in a ballot that has chosen
/// it, or else in the last one with a vote.
pub(super) fn sources(deeds: &Deeds, choices: &[Choice]) -> Vec<Trace> {
    let last = deeds.0.iter().rfind(|it| vote_of(it).is_some()).map(|it| it.ballot);
    let is_shown = |it: &&Deed| {
        Some(it.ballot) == last || choices.iter().any(|choice| choice.ballot == it.ballot)
    };
    let mut traces: Vec<Trace> = Vec::new();
    for vote in deeds.0.iter().rev().filter(is_shown) {
        let proposal = deeds.proposals(vote.ballot).find(|it| Some(it.1) == vote_of(vote));
        let is_new = |from| traces.iter().all(|it| (it.from, it.to) != (from, vote.node));
        if let Some((from, value)) = proposal.filter(|it| is_new(it.0)) {
            traces.push(Trace::arrow(from, vote.node, Tint::Of(value)));
        }
    }
    traces
}
