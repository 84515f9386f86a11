//! The replicas around their primary, and a table of the request that has each number at each one.

use super::{
    Moment, Numbered, below_clients, clients, correct, graph, replica, stories, story, supporters,
};
use crate::pbft::Config;
use crate::pbft::message::ViewChange;
use crate::pbft::node_state::{Replica, Slot};
use crate::shared::kv::kv_picture;
use crate::shared::presentation::recent_past::end_of_wait;
use crate::shared::presentation::service_cards::millis;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Column, Content, Density, Figure, FigurePlace, Grid, Illustration, Phrase, Region, Row,
    Tint, Trail,
};
use faultline_kernel::{NodeId, Span};

/// How many of the latest numbers the table has, and for how many it always has slots.
const NUMBERS_MAX: u64 = 6;
const SLOTS: usize = 2;

/// A new primary, and the votes for it that it has counted.
struct Change<'a> {
    primary: NodeId,
    replica: &'a Replica,
    heard: Vec<&'a ViewChange>,
}

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let config = moment.config;
    // A ring that begins at the top, and goes down on the left.
    let count = u8::try_from(config.replicas()).unwrap_or(u8::MAX);
    picture.structure = below_clients(config, |rank| {
        let column = if rank == 0 || 2 * rank == count { 2 } else { 4 * (2 * rank / count) };
        [column, 2 + 3 * rank.min(count - rank)]
    });
    let stalled = stalled(moment);
    for (me, replica) in correct(moment) {
        let timer = match moment.memory(me) {
            None => Content::Blank,
            _ if replica.changing => Content::Words(Phrase::new("expired"), Tint::Warning),
            _ if config.sabotage.keep_primary && !stalled.is_empty() => {
                let words = Phrase::new("unheeded").with("node", config.primary(replica.view));
                Content::Words(words, Tint::Warning)
            }
            _ if replica.loses_patience => Content::Timer,
            _ => Content::Nothing,
        };
        // The table has the logs and the votes.
        let card = &mut picture.cards[me.index()];
        card.status = Some(graph::role(config, me, replica));
        card.rows = [Row::memory("timeout", timer)].into();
    }
    if let Some(graph) = &mut picture.graph {
        graph.key.clear();
    }
    picture.has_much_traffic = true;
    let mut trails = [stories(moment), differences(moment), stalled].concat();
    let change = last_change(moment);
    trails.extend(change.iter().flat_map(|change| handover(moment, change)));
    picture.trails = Some(trails);
    let change = change.filter(|change| !change.replica.changing);
    if let Some(Change { primary, heard, .. }) = &change {
        let name = Phrase::new("heard").with("node", *primary).with("count", heard.len() as u64);
        let nodes = heard.iter().map(|vote| vote.from).collect();
        picture.regions.push(Region::new(name, nodes, Tint::Good).tight());
    }
    picture.figure = Some(Figure::Grid(table(moment, change.as_ref())));
    picture.figure_place = FigurePlace::Right(42);
    picture.density = (config.f == 1).then_some(Density::Dense);
}

/// An arrow to the primary from each client that has waited twice as long as the backups should.
fn stalled(moment: &Moment<'_>) -> Vec<Trail> {
    let view = correct(moment).map(|(_, replica)| replica.view).max().unwrap_or(0);
    let arrows = clients(moment).filter_map(|(me, client)| {
        let (_, command) = client.queue.front()?;
        let waited = waited(moment, me);
        let tint = kv_picture::command(*command, false).tint;
        let words = Phrase::new("unanswered").with("duration", waited);
        let arrow = Trail::arrow(me, moment.config.primary(view), tint).saying(words);
        (waited.0 > 2 * moment.config.patience(0).0).then_some(arrow)
    });
    arrows.collect()
}

/// For how long a client has waited for an answer.
fn waited(moment: &Moment<'_>, client: NodeId) -> Span {
    let mut requests = moment.past.requests().into_iter();
    let open = requests.find(|request| request.node == client && end_of_wait(request).is_none());
    Span::millis(open.map_or(0, |request| millis(moment.now.since(request.asked))))
}

/// A line between two backups next to each other, once one has heard that the other was told
/// something else.
fn differences(moment: &Moment<'_>) -> Vec<Trail> {
    let pairs = correct(moment).zip(correct(moment).skip(1));
    let lines = pairs.filter_map(|((one, first), (other, second))| {
        let told = story(moment.config, first)?;
        let has_heard = second.log.get(&told.number)?.prepares.get(&one) == Some(&told.command);
        let mut line = Trail::line(one, other).saying(Phrase::new("stories-differ"));
        line.tint = Tint::Warning;
        (has_heard && story(moment.config, second)? != told).then_some(line)
    });
    lines.collect()
}

/// The last change of the view in which a request was reported as prepared, until its primary has
/// gone on to other requests.
fn last_change<'a>(moment: &Moment<'a>) -> Option<Change<'a>> {
    let primaries = correct(moment).filter(|(me, it)| moment.config.primary(it.view) == *me);
    let (primary, replica) = primaries.max_by_key(|(_, replica)| replica.view)?;
    let proof = replica.new_view.iter().flat_map(|votes| votes.iter());
    let so_far = replica.view_changes.values().filter(|_| replica.changing);
    let heard: Vec<_> = proof.chain(so_far).filter(|vote| vote.view == replica.view).collect();
    let last = heard.iter().filter_map(|vote| Some(vote.prepared.last()?.number)).max()?;
    (replica.executed <= last + 1).then_some(Change { primary, replica, heard })
}

/// What each replica has last prepared, as it told the new primary. Once that one has executed a
/// request: the first number of the new view, as each replica has heard it.
fn handover(moment: &Moment<'_>, change: &Change<'_>) -> Vec<Trail> {
    let Change { primary, replica: own, heard } = change;
    if own.changes > 0 {
        let reports = heard.iter().filter(|vote| vote.from != *primary).filter_map(|vote| {
            let last = vote.prepared.last()?;
            let request = Numbered { number: last.number, command: last.command };
            Some(request.arrow("reports", vote.from, *primary))
        });
        return reports.collect();
    }
    let number = heard.iter().map(|vote| vote.stable.number).max().unwrap_or(0) + 1;
    let in_view = correct(moment).filter(|(_, it)| !it.changing && it.view == own.view);
    let arrows = in_view.filter(|(me, _)| me != primary).filter_map(|(me, replica)| {
        let command = replica.log.get(&number)?.proposal?;
        Some(Numbered { number, command }.arrow("new-order", *primary, me))
    });
    arrows.collect()
}

/// What a traitor believes says nothing about what it does, so it has no row.
fn table(moment: &Moment<'_>, change: Option<&Change<'_>>) -> Grid {
    let config = moment.config;
    let mut ids = moment.node_ids();
    ids.retain(|id| config.is_replica(*id) && !config.is_traitor(*id));
    let last = correct(moment).filter_map(|(_, replica)| {
        let mut slots = replica.log.iter();
        slots.rfind(|(_, slot)| cell(config, replica, slot).is_some()).map(|(number, _)| *number)
    });
    let last = last.max().unwrap_or(1);
    let mut grid = Grid::new(Phrase::new("numbers"), &ids).with_key("is-executed", "not-executed");
    grid.slots = SLOTS;
    let counts = ids.iter().map(|id| Phrase::of(replica(moment, *id).map_or(0, |it| it.executed)));
    grid.results = Some((Phrase::new("is-executed"), counts.map(|it| [it].into()).collect()));
    let reports =
        || change.iter().flat_map(|change| &change.heard).flat_map(|it| it.prepared.iter());
    for number in last.saturating_sub(NUMBERS_MAX) + 1..=last {
        let cell = |id: &NodeId| {
            let replica = replica(moment, *id)?;
            cell(config, replica, replica.log.get(&number)?)
        };
        let heading = Phrase::new("number").with("number", number);
        let mut column = Column::new(heading, ids.iter().map(cell).collect());
        if reports().any(|report| report.number >= number) {
            let count = reports().filter(|report| report.number == number).count() as u64;
            column.quorum = Some((Vec::new(), Phrase::new("reported").with("count", count)));
        }
        grid.columns.push(column);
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
        None if replica.changing => Phrase::new("not-prepared"),
        None => Phrase::new("votes")
            .with("count", supporters(config.primary(replica.view), slot, command).len() as u64)
            .with("enough", config.quorum() as u64),
    });
    Some(cell)
}
