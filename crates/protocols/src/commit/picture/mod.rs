//! The pictures: the coordinator's votes and decision, what each company holds for the trip, and
//! the same along the time.

mod acceptors;
mod timeline;

use super::Commit;
use super::config::COORDINATOR;
use super::disk::{Disk, TransactionState};
use super::message;
use super::node_state::{Node, Waiting};
use super::protocol_info::{INFO, note};
use crate::shared::consensus::quorum::majority;
use crate::shared::declare::past_messages::arrived;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Figure, FigurePlace, Illustrated, Illustration, PastNote, Phrase, Row, Sign,
    Structure, Tint, Trace,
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
            _ => acceptors::card(config, member, disk),
        });
    }
    let link = |participant: NodeId| {
        let is_told = moment.storages[participant.index()].disk.state.outcome() == Some(true)
            && arrived(moment.past, &INFO, participant, "commit")
                .iter()
                .any(|it| it.from == COORDINATOR);
        match is_told {
            true => Trace::arrow(COORDINATOR, participant, Tint::Good),
            false => Trace::line(participant, COORDINATOR),
        }
    };
    // With acceptors, the coordinator is only one of those who may decide.
    let linked = config.participants().filter(|_| config.acceptors == 0);
    picture.traces = Some(linked.map(link).collect());
    picture.has_quiet_clients = config.acceptors > 0;
    acceptors::add(moment, &mut picture);
    let (lanes, place, stage) = match moment.focus {
        "timeline" => (Some(timeline::phases(moment)), FigurePlace::Alone, [860, 500]),
        "bookings" => (Some(timeline::bookings(moment)), FigurePlace::Alone, [860, 500]),
        "disks" => (None, FigurePlace::Beside, [720, 430]),
        _ if config.acceptors > 0 => (None, FigurePlace::Beside, [860, 500]),
        _ => (Some(timeline::states(moment)), FigurePlace::Below(34), [800, 460]),
    };
    if moment.focus == "asking" {
        // In a column, the messages between companies would have no space.
        (picture.structure, picture.traces) = (Structure::Ring, Some(Vec::new()));
        picture.has_quiet_clients = true;
    }
    picture.has_quiet_clients |= moment.focus == "disks";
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

fn word(id: &'static str, tint: Tint) -> Content {
    Content::Words(Phrase::new(id), tint)
}

fn coordinator(moment: &Illustrated<'_, Commit>, node: Option<&Node>, disk: &Disk) -> Card {
    let config = moment.config;
    let mut card = Card::new(Sign::new("ClipboardList"), Some(Phrase::new("coordinator")));
    let mut sent = moment.in_flight.iter().filter(|it| it.0 == COORDINATOR);
    let aborts = sent.any(|it| it.2.content == message::Content::Outcome { commit: false });
    let at_rest = if aborts { "announces-abort" } else { "is-idle" };
    card.status = node.map(|node| Phrase::new(status(node).unwrap_or(at_rest)));
    let decision = match disk.state.outcome() {
        Some(true) => word("commit", Tint::Good),
        Some(false) => word("abort", Tint::Hue(2)),
        None => word("undecided", Tint::Quiet),
    };
    card.rows.push(Row::disk("decision", decision));
    if node.is_some_and(|node| node.blocked) {
        (card.tint, card.is_filled) = (Some(Tint::Warning), true);
    }
    let all = config.participants;
    if config.acceptors > 0 {
        card.rows.push(acceptances(moment, node));
    } else if moment.focus == "asking"
        && (has_lost_votes(moment) || disk.state.outcome() == Some(false))
    {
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

/// Whether the coordinator has crashed since it began the last transaction.
fn has_lost_votes(moment: &Illustrated<'_, Commit>) -> bool {
    let began = moment.past.notes(&[note::BEGINS]).pop().map(|it| it.0);
    moment.past.crashes().iter().any(|it| it.1 == COORDINATOR && Some(it.0) >= began)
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
fn acceptances(moment: &Illustrated<'_, Commit>, node: Option<&Node>) -> Row {
    let yes = match node.map(|node| &node.waiting) {
        Some(Waiting::Acceptances { by, .. }) => by.iter().copied().collect(),
        Some(Waiting::Promises(by)) => by.keys().copied().collect(),
        _ if node.is_some_and(|node| node.blocked) => {
            acceptors::heard(moment, COORDINATOR).unwrap_or_default()
        }
        _ => return Row::memory("acceptors", Content::Nothing),
    };
    let (of, enough) = (moment.config.acceptors, majority(moment.config.acceptors));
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
    card.rows.extend((config.acceptors > 0).then(|| acceptors::reached(moment, member.id, node)));
    card.is_filled = node.is_some_and(|node| node.blocked || node.state().outcome().is_some());
    if moment.focus == "disks" {
        add_votes(moment, member.id, &mut card, [record.state, disk.state]);
    }
    card
}

/// Rows for the vote of a participant in its memory and on its disk.
fn add_votes(
    moment: &Illustrated<'_, Commit>,
    me: NodeId,
    card: &mut Card,
    states: [TransactionState; 2],
) {
    let has_yes = |state| !matches!(state, TransactionState::Working | TransactionState::Aborted);
    let ([in_memory, on_disk], is_up) =
        (states.map(has_yes), moment.storages[me.index()].node.is_some());
    let is_forgotten = timeline::has_forgotten(moment, me);
    let yes = || word("has-yes", Tint::Good);
    let (memory, disk) = match (in_memory, on_disk) {
        _ if is_forgotten => (word("is-gone", Tint::Warning), word("never-written", Tint::Warning)),
        (_, true) => (yes(), yes()),
        (true, false) => (yes(), word("is-writing", Tint::Quiet)),
        (false, false) => (Content::Nothing, Content::Nothing),
    };
    card.rows.splice(0..0, [Row::memory("in-memory", memory), Row::disk("on-disk", disk)]);
    if is_forgotten && is_up {
        let status = if states[0].outcome().is_some() { "books-unheld" } else { "has-forgotten" };
        (card.status, card.tint) = (Some(Phrase::new(status)), Some(Tint::Warning));
        card.is_filled = true;
    } else if states[0] == TransactionState::Prepared {
        card.tint = Some(Tint::Plain);
    }
}
