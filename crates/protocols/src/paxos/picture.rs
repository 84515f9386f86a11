//! The picture: what each proposer wants and each acceptor has promised and accepted, and the
//! table of all ballots.

use super::disk::Disk;
use super::node_state::{Node, Phase};
use super::protocol_info::note;
use super::{Paxos, show};
use crate::shared::consensus::ballot::{Ballot, Decree};
use crate::shared::declare::role_groups::nodes;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Column, Content, Figure, FigurePlace, Grid, Illustrated, Illustration, Phrase, Row,
    Sign, Tint,
};
use faultline_kernel::{NodeId, NodeSpec, NodeStorage, ShortText, Value};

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
    let letter = char::from_u32(u32::from('A') + member.rank).unwrap_or('?');
    let letter = ShortText::format(format_args!("{letter}"));
    let named = |id| Some(Phrase::new(id).with("number", member.rank + 1).with("letter", letter));
    let mut card = Card::default();
    (card.sign, card.name, card.rows) = match member.class {
        "proposer" => {
            let rows = [Row::memory("wants", value(wish)), progress(node, chosen)];
            (Some(Sign::new("Megaphone")), named("proposer"), rows.into())
        }
        "acceptor" => (Some(Sign::new("Stamp")), named("acceptor"), acceptor_rows(disk).into()),
        "learner" => {
            (Some(Sign::new("BookOpen")), named("learner"), [progress(node, chosen)].into())
        }
        _ => {
            let [promised, accepted] = acceptor_rows(disk);
            (Some(Sign::SERVER), None, [promised, accepted, progress(node, chosen)].into())
        }
    };
    card.status = node.and_then(|node| proposer_status(node).or_else(|| status(node)));
    card.tint = Some(wish.map_or(Tint::Plain, |wish| Tint::Of(wish.into())));
    card
}

fn value(decree: Option<Decree>) -> Content {
    decree.map_or(Content::Nothing, |it| Content::Words(Phrase::of(it), Tint::Of(it.into())))
}

fn ballot_phrase(ballot: u64) -> Phrase {
    Phrase::new("ballot").with("ballot", ballot)
}

fn acceptor_rows(disk: &Disk) -> [Row; 2] {
    let promised = match disk.promised {
        Ballot::NONE => Content::Nothing,
        ballot => Content::Words(ballot_phrase(ballot.0), Tint::Plain),
    };
    let accepted = disk.accepted.map_or(Content::Nothing, |vote| {
        let phrase = Phrase::new("vote").with("ballot", vote.ballot).with("value", vote.value);
        Content::Words(phrase, Tint::Of(vote.value.into()))
    });
    [Row::disk("promised", promised), Row::disk("accepted", accepted)]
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

/// By ballot and acceptor: the values that it accepted there; none if it only promised. An
/// acceptor remembers only its last promise and vote, so the earlier ones come from the notes.
fn history(moment: &Illustrated<'_, Paxos>) -> BTreeMap<u64, BTreeMap<NodeId, Vec<Value>>> {
    let mut ballots: BTreeMap<u64, BTreeMap<NodeId, Vec<Value>>> = BTreeMap::new();
    let mut add = |ballot: Value, acceptor: NodeId, accepted: Value| {
        let Value::Number(ballot @ 1..) = ballot else { return };
        let known = ballots.entry(ballot).or_default().entry(acceptor).or_default();
        if accepted != Value::Nothing && !known.contains(&accepted) {
            known.push(accepted);
        }
    };
    let kinds = [note::PROMISES, note::PROMISES_AND_REPORTS, note::ACCEPTS];
    let notes = [moment.past.notes(&[note::HAS_ACCEPTED]), moment.past.notes_made_known(&kinds)];
    for (_, acceptor, told) in notes.concat() {
        let [first, second, third, _] = told.args;
        match told.kind {
            note::ACCEPTS => add(first, acceptor, second),
            note::HAS_ACCEPTED => add(third, acceptor, second),
            _ => add(second, acceptor, Value::Nothing),
        }
    }
    for (member, NodeStorage { disk, .. }) in moment.members.iter().zip(moment.storages) {
        add(Value::Number(disk.promised.0), member.id, Value::Nothing);
        if let Some(vote) = disk.accepted {
            add(vote.ballot.into(), member.id, vote.value.into());
        }
    }
    ballots
}

fn ballots(moment: &Illustrated<'_, Paxos>) -> Grid {
    let acceptors: Vec<NodeId> = nodes(moment.config.roles.acceptors()).collect();
    let mut grid =
        Grid::new(Phrase::new("ballots"), &acceptors).with_key("has-accepted", "has-promised");
    let quorum = moment.config.phase2_quorum;
    for (ballot, votes) in history(moment) {
        let votes: Vec<_> = acceptors.iter().map(|acceptor| votes.get(acceptor)).collect();
        let cells = votes.iter().map(|values| values.map(|values| cell(values))).collect();
        let mut column = Column::new(ballot_phrase(ballot), cells);
        let rows_with = |value: &Value| -> Vec<usize> {
            let has = |row: &usize| votes[*row].is_some_and(|values| values.contains(value));
            (0..votes.len()).filter(has).collect()
        };
        let values = votes.iter().flatten().copied().flatten();
        let chosen = values.map(rows_with).find(|rows| rows.len() >= quorum.enough as usize);
        column.quorum = chosen.map(|rows| (rows, Phrase::new("is-chosen")));
        grid.columns.push(column);
    }
    grid
}

fn cell(accepted: &[Value]) -> Cell {
    match *accepted {
        [] => Cell::new(Phrase::new("promised"), Tint::Plain, false),
        [value] => Cell::new(Phrase::of(value), Tint::Of(value), true),
        // Only if proposers share a ballot, which breaks a rule.
        [first, .., last] => {
            let both = Phrase::new("two-values").with("first", first).with("last", last);
            Cell::new(both, Tint::Plain, true)
        }
    }
}
