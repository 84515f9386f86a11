//! The picture: what each proposer wants and each acceptor has promised and accepted, and the
//! table of all ballots.

use super::disk::Disk;
use super::node_state::{Node, Phase};
use super::protocol_info::note;
use super::{Paxos, show};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_picture::{
    BallotTable, acceptor_rows, ballot_phrase, name, value,
};
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Figure, FigurePlace, Grid, Illustrated, Illustration, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, NodeSpec, NodeStorage, Value};

pub(super) fn illustrate(moment: &Illustrated<'_, Paxos>) -> Illustration {
    let mut picture = Illustration::default();
    for (member, NodeStorage { node, disk }) in moment.members.iter().zip(moment.storages) {
        picture.cards.push(card(member, node.as_ref(), disk));
    }
    let grid = ballots(moment);
    // Ballots need width. Above them, three acceptors have space in a column.
    if grid.rows.len() <= 3 && moment.members.len() > grid.rows.len() {
        picture.figure_place = FigurePlace::Below(30);
    }
    picture.figure = Some(Figure::Grid(grid));
    picture
}

fn card(member: &NodeSpec, node: Option<&Node>, disk: &Disk) -> Card {
    let proposer = node.and_then(|node| node.proposer.as_ref());
    let wish = proposer.and_then(|proposer| proposer.client_value);
    let chosen = Row::memory("chosen", value(node.and_then(|it| it.chosen).map(|it| it.value)));
    let named = |id| Some(name(id, member));
    let saved = acceptor_rows(disk.promised, disk.accepted);
    let mut card = Card::default();
    (card.sign, card.name, card.rows) = match member.class {
        "proposer" => {
            let rows = [Row::memory("wants", value(wish)), progress(node, chosen)];
            (Some(Sign::new("Megaphone")), named("proposer"), rows.into())
        }
        "acceptor" => (Some(Sign::new("Stamp")), named("acceptor"), saved.into()),
        "learner" => {
            (Some(Sign::new("BookOpen")), named("learner"), [progress(node, chosen)].into())
        }
        _ => {
            let [promised, accepted] = saved;
            (Some(Sign::SERVER), None, [promised, accepted, progress(node, chosen)].into())
        }
    };
    card.status = node.and_then(|node| proposer_status(node).or_else(|| status(node)));
    card.tint = Some(wish.map_or(Tint::Plain, |wish| Tint::Of(wish.into())));
    card
}

/// The replies that a node is counting, or else the chosen value.
fn progress(node: Option<&Node>, chosen: Row) -> Row {
    let Some(votes) = node.and_then(show::vote_count) else { return chosen };
    let proposer = node.and_then(|node| node.proposer.as_ref());
    let prepares = proposer.is_some_and(|it| matches!(it.phase, Phase::Preparing { .. }));
    Row::memory(if prepares { "promises" } else { "accepted" }, Content::Votes(votes))
}

fn status(node: &Node) -> Option<Phrase> {
    match (node.chosen, &node.acceptor, &node.learner) {
        (Some(_), ..) => Some(Phrase::new("knows")),
        (_, Some(it), _) if it.promised == Ballot::NONE => Some(Phrase::new("is-free")),
        (_, Some(it), _) => Some(Phrase::new("is-bound").with("ballot", it.promised)),
        (_, _, learner) => learner.as_ref().map(|_| Phrase::new("waits")),
    }
}

fn proposer_status(node: &Node) -> Option<Phrase> {
    let proposer = node.proposer.as_ref()?;
    let phrase = match proposer.phase {
        Phase::Idle => return None,
        Phase::Preparing { .. } => Phrase::new("prepares"),
        Phase::Proposing { value, .. } => Phrase::new("proposes").with("value", value),
        Phase::Preempted { .. } => Phrase::new("preempted"),
        Phase::Deferring { to } => Phrase::new("defers").with("to", to),
    };
    Some(phrase.with("ballot", proposer.tried))
}

/// An acceptor remembers only its last promise and vote, so the earlier ones come from the notes.
fn ballots(moment: &Illustrated<'_, Paxos>) -> Grid {
    let mut table = BallotTable::default();
    let kinds = [note::PROMISES, note::PROMISES_AND_REPORTS, note::ACCEPTS];
    let notes = [moment.past.notes(&[note::HAS_ACCEPTED]), moment.past.notes_made_known(&kinds)];
    for (_, acceptor, told) in notes.concat() {
        let [first, second, third, _] = told.args;
        match told.kind {
            note::ACCEPTS => table.add(first, acceptor, second),
            note::HAS_ACCEPTED => table.add(third, acceptor, second),
            _ => table.add(second, acceptor, Value::Nothing),
        }
    }
    for (member, _, disk) in moment.nodes() {
        table.add_disk(member.id, disk.promised, disk.accepted);
    }
    let acceptors: Vec<NodeId> = nodes(moment.config.roles.acceptors()).collect();
    let enough = moment.config.phase2_quorum.enough;
    table.grid(Phrase::new("ballots"), &acceptors, |ballot| (ballot_phrase(ballot), enough))
}
