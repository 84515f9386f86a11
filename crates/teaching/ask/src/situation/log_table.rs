//! The table of Raft.

use super::table::{Cell, Edit, Group, Row, heading, no_such_cell};
use crate::answer::{Column, Place};
use crate::paste::logs::{check_entries, current_term, entry, vote};
use crate::state::{ENTRIES_MAX, Logs, NODES_MAX, Server, node_id};
use crate::texts::text;
use faultline_kernel::NodeId;
use faultline_scenario::Error;

const FIELDS: [&str; 2] = ["current_term", "voted_for"];

pub(super) fn group(logs: &Logs) -> Group {
    let row = |(index, server): (usize, &Server)| {
        let (node, name) = (node_id(index), logs.name(index));
        let texts =
            [server.term.map(|it| it.to_string()), server.vote.map(|it| logs.name(it.index()))];
        let texts = texts.map(Option::unwrap_or_default);
        let mut row = Row::new(node, name.clone(), FIELDS, texts, logs.servers.len() > 1);
        row.fields[0].is_numeric = true;
        row.log.extend((1_usize..).zip(&server.log).map(|(index, term)| Cell {
            place: Place { node, column: Column::Entry(index) },
            text: term.to_string(),
            label: text!("ask-table-entry", node = &*name, index = index),
            hue: Some(u64::from(*term)),
            is_numeric: true,
        }));
        row.append_label =
            (server.log.len() < ENTRIES_MAX).then(|| text!("ask-table-append", node = name));
        row
    };
    Group {
        title: text!("ask-table-servers"),
        headings: FIELDS.map(heading).into(),
        has_logs: true,
        rows: logs.servers.iter().enumerate().map(row).collect(),
        add_label: (logs.servers.len() < NODES_MAX).then(|| text!("ask-table-add-server")),
    }
}

pub(super) fn edit(logs: &mut Logs, edit: Edit) -> Result<(), Error> {
    let count = logs.servers.len();
    match edit {
        Edit::Set(place, typed) if place.node.index() < count => set(logs, place, &typed)?,
        Edit::Append(node) if node.index() < count => {
            let log = &logs.servers[node.index()].log;
            // The entry that another server has next, or else one more of the same term.
            let next = logs.servers.iter().find_map(|it| it.log.strip_prefix(&log[..])?.first());
            let term = next.or(log.last()).unwrap_or(&1).to_string();
            let column = Column::Entry(log.len() + 1);
            set(logs, Place { node, column }, &term)?;
        }
        Edit::AddNode(0) => logs.servers.push(Server::default()),
        Edit::RemoveNode(node) if node.index() < count => {
            logs.servers.remove(node.index());
            for server in &mut logs.servers {
                let vote = server.vote.filter(|vote| *vote != node);
                server.vote = vote.map(|vote| NodeId(vote.0 - u32::from(vote > node)));
            }
        }
        _ => return Err(no_such_cell()),
    }
    Ok(())
}

fn set(logs: &mut Logs, place: Place, typed: &str) -> Result<(), Error> {
    let names: Vec<String> = (0..logs.servers.len()).map(|index| logs.name(index)).collect();
    let server = &mut logs.servers[place.node.index()];
    match place.column {
        Column::Field("current_term") => server.term = current_term(typed)?,
        Column::Field("voted_for") => {
            server.vote = vote(typed, &Vec::from_iter(names.iter().map(String::as_str)))?;
        }
        Column::Entry(index) if (1..=server.log.len() + 1).contains(&index) => {
            let term = (!typed.is_empty()).then(|| entry(typed)).transpose()?;
            let replaced = index - 1..index.min(server.log.len());
            server.log.splice(replaced, term);
            check_entries(server.log.len())?;
            // The made-up entries keep the term of the last one, until the reader types others.
            server.has_only_last_entry &=
                server.log.len() > 1 && server.log.iter().all(|it| *it == server.log[0]);
        }
        _ => return Err(no_such_cell()),
    }
    Ok(())
}
