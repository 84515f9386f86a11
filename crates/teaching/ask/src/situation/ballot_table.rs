//! The table of Paxos.

use super::table::{Edit, Group, Row, heading, no_such_cell};
use crate::answer::{Column, Place};
use crate::paste::ballots::{add_named_proposers, ballot, value, wishes};
use crate::paste::{NOTHING, is_blank};
use crate::state::{Acceptor, Ballot, Ballots, NODES_MAX, Proposer, node_id};
use crate::texts::text;
use faultline_scenario::Error;

const OF_ACCEPTOR: [&str; 3] = ["promised", "ballot", "value"];
const OF_PROPOSER: [&str; 2] = ["tried", "wants"];
/// The value of the first vote, until the reader types another.
const FIRST_VALUE: &str = "blue";

pub(super) fn groups(table: &Ballots) -> Vec<Group> {
    let shown = |ballot: Option<Ballot>| match ballot.map(|it| table.number(it)) {
        None => String::new(),
        Some(0) => NOTHING.to_owned(),
        Some(number) => table.label(number),
    };
    let acceptors = table.acceptors.iter().enumerate().map(|(index, acceptor)| {
        let (voted, value) =
            acceptor.accepted.clone().unwrap_or_else(|| (Ballot::whole(0), NOTHING.to_owned()));
        let texts = [shown(acceptor.promised), shown(Some(voted)), value];
        let (node, name) = (table.acceptor_id(index), table.acceptor_name(index));
        let mut row = Row::new(node, name, OF_ACCEPTOR, texts, table.acceptors.len() > 1);
        row.fields[2].hue = (voted.round > 0).then(|| table.number(voted).into());
        row
    });
    let proposers =
        table.proposers.iter().enumerate().map(|(index, Proposer { tried, wants, .. })| {
            let wants = if wants.is_empty() { NOTHING.to_owned() } else { wants.join(", ") };
            let (name, texts) = (table.proposer_name(index), [shown(*tried), wants]);
            Row::new(node_id(index), name, OF_PROPOSER, texts, is_spare(table, index))
        });
    let group = |title, add, fields: &[&str], rows: Vec<Row>| Group {
        title: text!(title),
        headings: fields.iter().copied().map(heading).collect(),
        has_logs: false,
        add_label: (rows.len() < NODES_MAX).then(|| text!(add)),
        rows,
    };
    vec![
        group("ask-table-acceptors", "ask-table-add-acceptor", &OF_ACCEPTOR, acceptors.collect()),
        group("ask-table-proposers", "ask-table-add-proposer", &OF_PROPOSER, proposers.collect()),
    ]
}

/// Whether a proposer can go without giving a dotted ballot to another one.
fn is_spare(table: &Ballots, proposer: usize) -> bool {
    let count = table.proposers.len();
    count > 1 && (table.last_named_proposer().unwrap_or(0)..count).contains(&proposer)
}

pub(super) fn edit(table: &mut Ballots, edit: Edit) -> Result<(), Error> {
    let first = table.proposers.len();
    let acceptors = first..first + table.acceptors.len();
    match edit {
        Edit::Set(Place { node, column }, typed) if acceptors.contains(&node.index()) => {
            set_of_acceptor(table, node.index() - first, column, &typed)?;
        }
        Edit::Set(Place { node, column }, typed) if node.index() < first => {
            let proposer = &mut table.proposers[node.index()];
            let words = typed.split(',').map(str::trim).filter(|word| !is_blank(word));
            match column {
                Column::Field("tried") => proposer.tried = ballot(&typed)?,
                Column::Field("wants") => proposer.wants = wishes(words.map(str::to_owned))?,
                _ => return Err(no_such_cell()),
            }
        }
        Edit::AddNode(0) => table.acceptors.push(Acceptor::default()),
        Edit::AddNode(1) => table.proposers.push(Proposer::default()),
        Edit::RemoveNode(node) if acceptors.contains(&node.index()) => {
            table.acceptors.remove(node.index() - first);
        }
        Edit::RemoveNode(node) if is_spare(table, node.index()) => {
            table.proposers.remove(node.index());
        }
        _ => return Err(no_such_cell()),
    }
    if table.acceptors.len() != acceptors.len() {
        // Other sizes than a majority were meant for that number of acceptors.
        table.quorums = [0, 0];
    }
    add_named_proposers(table);
    Ok(())
}

/// A vote has a ballot and a value, so typing one of them fills in the other.
fn set_of_acceptor(
    table: &mut Ballots,
    index: usize,
    column: Column,
    typed: &str,
) -> Result<(), Error> {
    let votes: Vec<_> = table.acceptors.iter().filter_map(|it| it.accepted.clone()).collect();
    let Acceptor { promised, accepted, .. } = &mut table.acceptors[index];
    match column {
        Column::Field("promised") => *promised = ballot(typed)?,
        Column::Field("ballot") => {
            *accepted = ballot(typed)?.filter(|it| it.round > 0).map(|ballot| {
                let alike = votes.iter().find(|vote| vote.0 == ballot).or(votes.first());
                let value = accepted.as_ref().or(alike).map_or(FIRST_VALUE, |vote| &vote.1);
                (ballot, value.to_owned())
            });
        }
        Column::Field("value") if is_blank(typed) => *accepted = None,
        Column::Field("value") => {
            let alike = accepted.as_ref().or(votes.iter().find(|vote| vote.1 == typed));
            let ballot = alike.map(|vote| vote.0).or(promised.filter(|it| it.round > 0));
            *accepted = Some((ballot.unwrap_or(Ballot::whole(1)), value(typed)?));
        }
        _ => return Err(no_such_cell()),
    }
    Ok(())
}
