//! The replicas around their primary, and a table of the request that has each number at each one.

use super::{Moment, correct, replica, saying, shorten_cards, stories, story};
use crate::pbft::Config;
use crate::pbft::message::ViewChange;
use crate::pbft::node_state::{Node, Replica, Slot};
use crate::shared::kv::kv_picture;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Column, Content, Figure, FigurePlace, Grid, Illustration, Phrase, Region, Row, Structure,
    Tint, Trace,
};
use faultline_kernel::{NodeId, NodeSpec, Span};

/// Two clients above four replicas, of which the first primary stands on top.
const PLACES: [[u8; 2]; 6] = [[2, 2], [0, 5], [2, 8], [4, 5], [0, 0], [4, 0]];
/// How many of the latest numbers the table has, and for how many it always has slots.
const NUMBERS_MAX: u64 = 6;
const SLOTS: usize = 3;

pub(super) fn show(moment: &Moment<'_>, picture: &mut Illustration) {
    let (config, count) = (moment.config, moment.members.len());
    shorten_cards(moment, picture);
    picture.structure = match config.f == 1 && count <= PLACES.len() {
        true => Structure::Places(PLACES[..count].into()),
        false => Structure::Ring,
    };
    add_rows(moment, picture);
    let change = last_change(moment);
    let news = change.iter().flat_map(|it| new_view(moment, it)).collect();
    let traces = [stories(moment), differences(moment), reports(moment), news, stalled(moment)];
    picture.traces = Some(traces.concat());
    if let Some(Change { primary, heard }) = &change {
        let name = Phrase::new("heard").with("node", *primary).with("count", heard.len() as u64);
        let nodes = heard.iter().map(|it| it.from).collect();
        picture.regions.push(Region::new(name, nodes, Tint::Good).tight());
    }
    picture.figure = Some(Figure::Grid(table(moment, change.as_ref())));
    picture.figure_place = FigurePlace::Right(42);
    picture.has_much_traffic = true;
    picture.stage_needed = Some([860, 500]);
}

/// What each backup was told by a traitor, and its timer.
fn add_rows(moment: &Moment<'_>, picture: &mut Illustration) {
    for (me, replica) in correct(moment) {
        let card = &mut picture.cards[me.index()];
        if let Some((number, command)) = story(moment, replica) {
            let cell = kv_picture::command(command, false);
            let status = Phrase::new("believes-number").with("number", number);
            (card.status, card.tint) =
                (Some(status.with_phrase("command", cell.text)), Some(cell.tint));
        }
        let word = |id| Content::Words(Phrase::new(id), Tint::Warning);
        let mut requests = moment.past.requests().into_iter().filter(|it| it.answer.is_none());
        let patience = moment.config.patience(0);
        let is_overdue = !replica.waiting.is_empty()
            && requests.any(|it| moment.now.since(it.asked).0 > 2 * patience.0);
        let timer = match replica.changing {
            _ if moment.storages[me.index()].node.is_none() => Content::Blank,
            true => word("expired"),
            false if moment.config.sabotage.keep_primary && is_overdue => {
                let words =
                    Phrase::new("unheeded").with("node", moment.config.primary(replica.view));
                Content::Words(words, Tint::Warning)
            }
            false if replica.loses_patience => Content::Timer,
            false => Content::Nothing,
        };
        card.rows.push(Row::memory("timeout", timer));
    }
}

/// An arrow from each client that waits for a primary which is never replaced, and for how long.
fn stalled(moment: &Moment<'_>) -> Vec<Trace> {
    let (config, requests) = (moment.config, moment.past.requests());
    let arrow = |(member, node, _): (&NodeSpec, Option<&Node>, _)| {
        let Node::Client(client) = node.filter(|_| config.sabotage.keep_primary)? else {
            return None;
        };
        let cell = kv_picture::command(client.queue.front()?.1, false);
        let asked = requests.iter().find(|it| it.node == member.id && it.answer.is_none())?.asked;
        let waited = Span::millis(moment.now.since(asked).0 / 1_000);
        let words = Phrase::new("unanswered").with("time", waited);
        Some(Trace::arrow(member.id, config.primary(0), cell.tint).saying(words))
    };
    moment.nodes().filter_map(arrow).collect()
}

/// A new primary, and the votes for it that it has counted.
struct Change<'a> {
    primary: NodeId,
    heard: Vec<&'a ViewChange>,
}

/// The last change of the view, until its primary has gone on to other requests.
fn last_change<'a>(moment: &Moment<'a>) -> Option<Change<'a>> {
    let is_primary = |it: &(NodeId, &Replica)| moment.config.primary(it.1.view) == it.0;
    let (primary, replica) =
        correct(moment).into_iter().filter(is_primary).max_by_key(|it| it.1.view)?;
    let proof = replica.new_view.iter().flat_map(|changes| changes.iter());
    let heard: Vec<&ViewChange> = proof.filter(|it| it.view == replica.view).collect();
    let last = heard.iter().filter_map(|it| it.prepared.last()).map(|it| it.number).max()?;
    (replica.executed <= last + 1).then_some(Change { primary, heard })
}

/// The first number of a new view, as each replica has heard it.
fn new_view(moment: &Moment<'_>, change: &Change<'_>) -> Vec<Trace> {
    let number = change.heard.iter().map(|it| it.stable.number).max().unwrap_or(0) + 1;
    let has_begun = replica(moment, change.primary).is_some_and(|it| it.changes == 0);
    let arrow = |(me, replica): (NodeId, &Replica)| {
        let is_in_view = !replica.changing && replica.view == change.heard.first()?.view;
        let command = replica.log.get(&number)?.proposal.filter(|_| is_in_view && has_begun)?;
        Some(saying("new-order", [change.primary, me], number, command))
    };
    correct(moment).into_iter().filter_map(arrow).collect()
}

/// A line between two backups next to each other, once one has heard that the other was told
/// something else.
fn differences(moment: &Moment<'_>) -> Vec<Trace> {
    let line = |pair: &[(NodeId, &Replica)]| {
        let &[(one, first), (other, second)] = pair else { return None };
        let (number, command) = story(moment, first)?;
        let has_heard = second.log.get(&number)?.prepares.get(&one) == Some(&command);
        let mut line = Trace::line(one, other).saying(Phrase::new("differ"));
        line.tint = Tint::Warning;
        (has_heard && story(moment, second)? != (number, command)).then_some(line)
    };
    correct(moment).windows(2).filter_map(line).collect()
}

/// The last request that each replica has reported as prepared to a new primary, until that one has
/// executed a request.
fn reports(moment: &Moment<'_>) -> Vec<Trace> {
    let mut traces = Vec::new();
    for (me, replica) in correct(moment) {
        if moment.config.primary(replica.view) == me && replica.changes > 0 {
            let proof = replica.new_view.iter().flat_map(|changes| changes.iter());
            let so_far = replica.view_changes.values().filter(|_| replica.changing);
            for change in proof.chain(so_far).filter(|it| it.view == replica.view) {
                let last = change.prepared.last().filter(|_| change.from != me);
                let ends = [change.from, me];
                traces.extend(last.map(|it| saying("reports", ends, it.number, it.command)));
            }
        }
    }
    traces
}

/// What a traitor believes says nothing about what it does, so it has no row.
fn table(moment: &Moment<'_>, change: Option<&Change<'_>>) -> Grid {
    let config = moment.config;
    let ids = moment.members.iter().map(|member| member.id);
    let ids: Vec<NodeId> =
        ids.filter(|id| config.is_replica(*id) && !config.is_traitor(*id)).collect();
    let last = |(_, replica): (NodeId, &Replica)| {
        let mut slots = replica.log.iter();
        slots.rfind(|(_, slot)| cell(config, replica, slot).is_some()).map(|(number, _)| *number)
    };
    let last = correct(moment).into_iter().filter_map(last).max().unwrap_or(1);
    let mut grid = Grid::new(Phrase::new("numbers"), &ids).with_key("is-executed", "not-executed");
    grid.slots = SLOTS;
    for number in last.saturating_sub(NUMBERS_MAX) + 1..=last {
        let cell = |id: &NodeId| {
            let replica = replica(moment, *id)?;
            cell(config, replica, replica.log.get(&number)?)
        };
        let heading = Phrase::new("number").with("number", number);
        let mut column = Column::new(heading, ids.iter().map(cell).collect());
        if let Some(Change { heard, .. }) = change {
            let reports = |it: &&&ViewChange| it.prepared.iter().any(|it| it.number == number);
            let is_old = heard.iter().any(|it| it.prepared.iter().any(|it| it.number >= number));
            let words =
                Phrase::new("reported").with("count", heard.iter().filter(reports).count() as u64);
            column.quorum = is_old.then(|| (Vec::new(), words));
        }
        grid.columns.push(column);
    }
    if config.sabotage.keep_primary {
        let count = |id: &NodeId| replica(moment, *id).map_or(0, |it| it.executed);
        let result = |id| Vec::from([Phrase::new("how-many").with("count", count(id))]);
        grid.results = Some((Phrase::new("is-executed"), ids.iter().map(result).collect()));
        grid.slots = 0;
    }
    grid
}

/// The request that has a number at a replica, and how far it has come.
fn cell(config: &Config, replica: &Replica, slot: &Slot) -> Option<Cell> {
    let prepared = slot.prepared.map(|prepared| prepared.command);
    let command = slot.executed.or(slot.proposal).or(prepared)?;
    let mut cell = kv_picture::command(command, slot.executed.is_some());
    cell.above = Some(match slot.executed {
        Some(_) if slot.committed.is_none() => Phrase::new("executed-early"),
        Some(_) => Phrase::new("is-executed"),
        None if prepared == Some(command) => Phrase::new("prepared"),
        None if replica.changing => Phrase::new("only-told"),
        None => {
            // The primary's pre-prepare counts as a prepare.
            let primary = config.primary(replica.view);
            let others = slot.prepares.iter().filter(|it| *it.1 == command && *it.0 != primary);
            let votes = Phrase::new("votes").with("count", others.count() as u64 + 1);
            votes.with("enough", config.quorum() as u64)
        }
    });
    Some(cell)
}
