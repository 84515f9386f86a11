//! The pictures: the coordinator's votes and decision, what each company holds for the trip, and
//! the same along the time.

mod timeline;

use super::config::COORDINATOR;
use super::disk::{Disk, TransactionState};
use super::node_state::{Node, Waiting};
use super::protocol_info::{INFO, note};
use super::{Commit, Config};
use crate::shared::consensus::quorum::majority;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, PastNote, Phrase, Region,
    Row, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, NodeSpec, Value, VoteCount};

/// The companies, in the order of the participants. The texts select by their numbers.
const SIGNS: [Sign; 9] = [
    Sign::new("Plane"),
    Sign::new("Hotel"),
    Sign::new("Car"),
    Sign::new("TrainFront"),
    Sign::new("Ship"),
    Sign::new("Bus"),
    Sign::new("Landmark"),
    Sign::new("Drama"),
    Sign::new("Utensils"),
];
/// The votes of more participants are only counted.
const LISTED_VOTES_MAX: u32 = 4;

pub(super) fn illustrate(moment: &Illustrated<'_, Commit>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    for (member, node, disk) in moment.nodes() {
        picture.cards.push(match member.class {
            "coordinator" => coordinator(moment, node, disk),
            "participant" => participant(moment, member, node, disk),
            _ => acceptor(member, disk),
        });
    }
    let link = |participant| Trace::line(participant, COORDINATOR);
    // With acceptors, the coordinator is only one of those who may decide.
    let linked = config.participants().filter(|_| config.acceptors == 0);
    picture.traces = Some(linked.map(link).collect());
    picture.has_quiet_clients = config.acceptors > 0;
    picture.regions.extend(deciding_acceptors(moment));
    let (lanes, place, stage) = match moment.focus {
        "timeline" => (Some(timeline::phases(moment)), FigurePlace::Alone, [860, 500]),
        "bookings" => (Some(timeline::bookings(moment)), FigurePlace::Alone, [860, 500]),
        _ if config.acceptors > 0 => (None, FigurePlace::Beside, [860, 500]),
        _ => (Some(timeline::states(moment)), FigurePlace::Below(34), [800, 460]),
    };
    if moment.focus == "asking" {
        // In a column, the messages between companies would have no space.
        (picture.structure, picture.traces) = (Structure::Ring, Some(Vec::new()));
        picture.has_quiet_clients = true;
    }
    picture.has_much_traffic = place != FigurePlace::Alone;
    if place == FigurePlace::Alone {
        picture.has_quiet_clients = lanes.as_ref().is_some_and(|it| it.clients_above == 0);
        picture.tally = (moment.focus == "bookings").then(|| (found(moment), Tint::Plain));
        // The lanes show the votes.
        picture.cards.iter_mut().for_each(|card| card.rows.truncate(1));
    }
    (picture.figure, picture.figure_place) = (lanes.map(Figure::Lanes), place);
    picture.stage_needed = (config.participants.max(config.acceptors) <= 3).then_some(stage);
    picture
}

/// What a look at the first companies' disks would find.
fn found(moment: &Illustrated<'_, Commit>) -> Phrase {
    let companies = moment.nodes().filter(|it| it.0.class == "participant");
    let count = |(member, _, disk): (&NodeSpec, _, &Disk)| {
        let place = Phrase::new("place").with("number", member.id.0);
        Phrase::new("found").with("count", disk.booked).with_phrase("place", place)
    };
    let counts = Phrase::list(companies.take(LISTED_VOTES_MAX as usize).map(count));
    Phrase::new("reader-finds").with_phrase("counts", counts)
}

/// The majority of the acceptors that was heard last in this transaction.
fn deciding_acceptors(moment: &Illustrated<'_, Commit>) -> Option<Region> {
    const FINDS: [u8; 2] = [note::FINDS_ALL_VOTES, note::LACKS_VOTES];
    let kinds = [FINDS[0], FINDS[1], note::YES_IS_CHOSEN, note::NO_IS_CHOSEN, note::BEGINS];
    let (time, node, last) = moment.past.notes(&kinds).pop()?;
    let reply = match last.kind {
        note::BEGINS => return None,
        kind if FINDS.contains(&kind) => "promise",
        _ => "accepted",
    };
    let (all, mut nodes) = (moment.config.acceptors, Vec::new());
    for arrival in moment.past.arrivals(node).iter().rev().filter(|it| it.time <= time) {
        let is_reply = INFO.messages[usize::from(arrival.kind)].id == reply;
        if is_reply && nodes.len() < majority(all) as usize && !nodes.contains(&arrival.from) {
            nodes.push(arrival.from);
        }
    }
    let name = Phrase::new("majority").with("count", majority(all)).with("all", all);
    (nodes.len() == majority(all) as usize).then(|| Region::new(name, nodes, Tint::Good))
}

fn word(id: &'static str, tint: Tint) -> Content {
    Content::Words(Phrase::new(id), tint)
}

fn coordinator(moment: &Illustrated<'_, Commit>, node: Option<&Node>, disk: &Disk) -> Card {
    let config = moment.config;
    let mut card = Card::new(Sign::new("ClipboardList"), Some(Phrase::new("coordinator")));
    card.status = node.map(|node| Phrase::new(status(node).unwrap_or("is-idle")));
    let decision = match disk.state.outcome() {
        Some(true) => word("commit", Tint::Good),
        Some(false) => word("abort", Tint::Hue(2)),
        None => word("undecided", Tint::Quiet),
    };
    card.rows.push(Row::disk("decision", decision));
    let all = config.participants;
    if config.acceptors > 0 {
        card.rows.push(acceptances(config, node));
    } else if moment.focus == "asking" && (node.is_none() || disk.state.outcome() == Some(false)) {
        card.rows.push(Row::memory("votes", Content::Nothing));
    } else if moment.focus == "asking" || all > LISTED_VOTES_MAX {
        let yes = config.participants().filter(|it| node.is_some_and(|node| has_yes(node, *it)));
        let votes = VoteCount { yes: yes.collect(), no: Vec::new(), of: all, enough: all };
        card.rows.push(Row::memory("yes-votes", Content::Votes(votes)));
    } else if let Some(node) = node {
        let last = moment.past.notes(&[note::BEGINS, note::HEARS_NO, note::LACKS_VOTE]).pop();
        let row = |voter| Row::new(Phrase::of(voter), vote(node, voter, last.as_ref()));
        card.rows.extend(config.participants().map(row));
    } else {
        card.rows.push(Row::memory("votes", Content::Nothing));
        card.rows.extend((1..all).map(|_| Row::blank()));
    }
    card
}

/// Whether the coordinator knows that a participant has voted yes.
fn has_yes(node: &Node, voter: NodeId) -> bool {
    matches!(&node.waiting, Waiting::Votes(missing) if !missing.contains(&voter))
        || matches!(node.state(), TransactionState::PreCommitted | TransactionState::Committed)
}

/// A vote as the coordinator knows it. Only its last note says which one made it abort.
fn vote(node: &Node, voter: NodeId, last: Option<&PastNote>) -> Content {
    let reason = last.map(|(.., it)| it).filter(|it| it.args.contains(&Value::Node(voter)));
    match reason.map(|it| it.kind) {
        _ if has_yes(node, voter) => word("yes", Tint::Good),
        Some(note::HEARS_NO) => word("no", Tint::Warning),
        Some(note::LACKS_VOTE) => word("is-late", Tint::Warning),
        _ if matches!(node.waiting, Waiting::Votes(_)) => word("is-asked", Tint::Quiet),
        _ => Content::Nothing,
    }
}

/// The acceptors that have answered a node in its present ballot.
fn acceptances(config: &Config, node: Option<&Node>) -> Row {
    let yes = match node.map(|node| &node.waiting) {
        Some(Waiting::Acceptances { by, .. }) => by.iter().copied().collect(),
        Some(Waiting::Promises(by)) => by.keys().copied().collect(),
        _ => return Row::blank(),
    };
    let (of, enough) = (config.acceptors, majority(config.acceptors));
    Row::memory("acceptors", Content::Votes(VoteCount { yes, no: Vec::new(), of, enough }))
}

/// What a node is waiting for.
fn status(node: &Node) -> Option<&'static str> {
    Some(match node.waiting {
        _ if node.blocked => "is-blocked",
        Waiting::Idle => return None,
        Waiting::Votes(_) => "collects-votes",
        Waiting::PreCommits(_) => "precommits",
        Waiting::Acknowledgements(_) => "announces",
        Waiting::Outcome if node.state() == TransactionState::PreCommitted => "knows-all-yes",
        Waiting::Outcome => "is-prepared",
        Waiting::Reports(_) => "inquires",
        Waiting::Promises(_) | Waiting::Acceptances { .. } => "needs-acceptors",
    })
}

/// The acceptors that a participant has heard from since it last asked them, while it is in doubt.
fn reached(moment: &Illustrated<'_, Commit>, me: NodeId, node: Option<&Node>) -> Row {
    let mut notes = moment.past.notes(&[note::STARTS_BALLOT, note::VOTES_YES]).into_iter();
    let asked = notes.rfind(|it| it.1 == me).filter(|it| it.2.kind == note::STARTS_BALLOT);
    let is_in_doubt = node.is_some_and(|node| node.state() == TransactionState::Prepared);
    let Some((since, ..)) = asked.filter(|_| is_in_doubt) else { return Row::blank() };
    let mut yes = Vec::new();
    for arrival in moment.past.arrivals(me).iter().filter(|it| it.time >= since) {
        if INFO.messages[usize::from(arrival.kind)].id == "promise" && !yes.contains(&arrival.from)
        {
            yes.push(arrival.from);
        }
    }
    let (of, enough) = (moment.config.acceptors, majority(moment.config.acceptors));
    Row::memory("acceptors", Content::Votes(VoteCount { yes, no: Vec::new(), of, enough }))
}

fn participant(
    moment: &Illustrated<'_, Commit>,
    member: &NodeSpec,
    node: Option<&Node>,
    disk: &Disk,
) -> Card {
    let config = moment.config;
    let numbered = |id| Phrase::new(id).with("number", member.id.0);
    let sign = SIGNS.get(member.rank as usize).copied().unwrap_or(Sign::SERVER);
    let mut card = Card::new(sign, Some(numbered("company")));
    let record = node.map_or(disk, |node| &node.record);
    let place = match record.state {
        TransactionState::Prepared | TransactionState::PreCommitted => word("held", Tint::Warning),
        TransactionState::Committed => word("booked", Tint::Good),
        _ if record.booked >= config.places => word("sold-out", Tint::Plain),
        TransactionState::Working | TransactionState::Aborted => word("free", Tint::Plain),
    };
    let row = Row::new(numbered("place"), place);
    card.rows.push(if record.state == disk.state { row.on_disk() } else { row });
    let state = node.map(Node::state);
    let at_rest = (state == Some(TransactionState::Working)).then_some("has-not-voted");
    card.status = node.and_then(status).or(at_rest).map(Phrase::new);
    card.tint = (state == Some(TransactionState::Aborted)).then_some(Tint::Hue(2));
    if state == Some(TransactionState::PreCommitted) {
        card.tint = Some(Tint::Hue(1));
    }
    card.rows.extend((config.acceptors > 0).then(|| reached(moment, member.id, node)));
    card.is_filled = node.is_some_and(|node| node.blocked || node.state().outcome().is_some());
    card
}

fn acceptor(member: &NodeSpec, disk: &Disk) -> Card {
    let name = Phrase::new("acceptor").with("number", member.rank + 1);
    let mut card = Card::new(Sign::new("Stamp"), Some(name));
    let place =
        |it: &NodeId| Cell::new(Phrase::new("place").with("number", it.0), Tint::Good, true);
    card.rows
        .push(Row::disk("yes", Content::Cells(disk.ballots.yes.iter().map(place).collect(), 0)));
    card.status = Some(Phrase::new("keeps-votes"));
    card.tint = Some(Tint::Plain);
    card
}
