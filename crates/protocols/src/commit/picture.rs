//! The picture: the coordinator's votes and decision, what each company holds for the trip, and for
//! how long it has had to hold it.

use super::config::COORDINATOR;
use super::disk::{Disk, TransactionState};
use super::node_state::{Node, Waiting};
use super::protocol_info::note;
use super::{Commit, Config};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::quorum::majority;
use crate::shared::declare::state_bars::state_bars;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, LaneEvent, LaneMessages,
    Lanes, PastNote, Phrase, Row, Sign, Tint, Trace,
};
use faultline_kernel::{NodeId, NodeSpec, Note, Value, VoteCount};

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
            "participant" => participant(config, member, node, disk),
            _ => acceptor(config, member, disk),
        });
    }
    let mut traces = Vec::new();
    for participant in config.participants() {
        let others = [COORDINATOR].into_iter().chain(config.acceptors());
        traces.extend(others.map(|other| Trace::line(participant, other).weak()));
    }
    picture.traces = Some(traces);
    picture.figure = Some(Figure::Lanes(lanes(moment)));
    picture.figure_place = FigurePlace::Below(if config.acceptors == 0 { 42 } else { 30 });
    picture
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
        card.rows.push(Row::memory("acceptors", acceptances(config, node)));
    } else if all > LISTED_VOTES_MAX {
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
fn acceptances(config: &Config, node: Option<&Node>) -> Content {
    let yes = match node.map(|node| &node.waiting) {
        Some(Waiting::Acceptances { by, .. }) => by.iter().copied().collect(),
        Some(Waiting::Promises(by)) => by.keys().copied().collect(),
        _ => return Content::Nothing,
    };
    let (of, enough) = (config.acceptors, majority(config.acceptors));
    Content::Votes(VoteCount { yes, no: Vec::new(), of, enough })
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

fn participant(config: &Config, member: &NodeSpec, node: Option<&Node>, disk: &Disk) -> Card {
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
    card
}

fn acceptor(config: &Config, member: &NodeSpec, disk: &Disk) -> Card {
    let name = Phrase::new("acceptor").with("number", member.rank + 1);
    let mut card = Card::new(Sign::new("Stamp"), Some(name));
    let (yes, all) = (disk.ballots.yes.iter().copied().collect(), config.participants);
    let votes = VoteCount { yes, no: Vec::new(), of: all, enough: all };
    card.rows.push(Row::disk("yes-votes", Content::Votes(votes)));
    card.status = Some(match disk.ballots.promised {
        Ballot::NONE => Phrase::new("keeps-votes"),
        ballot => Phrase::new("has-promised").with("ballot", ballot),
    });
    card.tint = Some(Tint::Plain);
    card
}

/// The acceptors of Paxos Commit leave the lanes little space, and blocked nodes ask again and
/// again. There the lanes show only the states, each as long as it lasts.
fn lanes(moment: &Illustrated<'_, Commit>) -> Lanes {
    const HOLDS: [u8; 3] = [note::VOTES_YES, note::VOTES_TOO_EARLY, note::RECOVERS];
    const BLOCKS: [u8; 2] = [note::IS_BLOCKED, note::LACKS_MAJORITY];
    const ENDS: [u8; 4] = [note::COMMITS, note::ABORTS, note::VOTES_NO, note::INFERS_ABORT];
    let config = moment.config;
    let mut lanes = Lanes::new([COORDINATOR].into_iter().chain(config.participants()).collect());
    let notes = moment.past.notes(&[&HOLDS[..], &BLOCKS, &ENDS].concat());
    let last_vote = notes.iter().rposition(|it| it.2.kind == note::VOTES_YES).unwrap_or(0);
    if config.acceptors > 0 || notes[last_vote..].iter().any(|it| BLOCKS.contains(&it.2.kind)) {
        lanes.messages = LaneMessages::None;
    }
    let state = |node: NodeId, Note { kind, .. }: &Note| match () {
        () if BLOCKS.contains(kind) => Some(Cell::new(Phrase::new("blocked"), Tint::Warning, true)),
        () if HOLDS.contains(kind) && node != COORDINATOR => {
            Some(Cell::new(Phrase::new("held"), Tint::Warning, false))
        }
        () => None,
    };
    let changes = notes.iter().map(|(time, node, note)| (*time, *node, state(*node, note)));
    lanes.bars = state_bars(changes, moment.past);
    for (time, node, Note { kind, .. }) in notes.iter().filter(|it| ENDS.contains(&it.2.kind)) {
        let (id, tint) = match *kind {
            note::COMMITS => ("commit", Tint::Good),
            _ => ("abort", Tint::Hue(2)),
        };
        let words = (config.acceptors == 0).then(|| Phrase::new(id));
        lanes.events.push(LaneEvent::new(*node, *time, words, tint));
    }
    lanes
}
