//! The graph: each replica with its copy, and the quorums of the last write and of the last read.

use super::super::show;
use super::requests::{self, ClientRequest};
use super::{Moment, quorums, versions, waits};
use crate::leaderless::node_state::{Disk, Node, RequestPhase};
use crate::leaderless::{Config, Versions};
use crate::shared::kv::kv_store::Key;
use crate::shared::presentation::service_cards::cells;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Graph, Illustration, Phrase, Region, Row, SideCount, Sign, Structure, Tint,
};
use faultline_kernel::{NodeId, Span};

/// The nodes, to which each view adds the quorums that it is about.
pub(super) fn picture(moment: &Moment<'_>, requests: &[ClientRequest]) -> Illustration {
    let (config, gaps) = (moment.config, requests::gaps(moment, requests));
    let mut picture = Illustration::default();
    for (member, node, disk) in moment.nodes() {
        let is_behind = gaps.iter().any(|gap| gap.node == member.id && gap.until.is_none());
        let behind = is_behind.then(|| {
            Row::memory("last-write", Content::Words(Phrase::new("missed"), Tint::Warning))
        });
        let mut card = match config.is_replica(member.id) {
            true => Card::new(Sign::new("Database"), None),
            false => Card::new(Sign::new("Handshake"), Some(Phrase::new("stand-in"))),
        };
        card.rows.push(copies(disk));
        card.rows.extend(config.relaxations.clock_versions.then(|| stamps(disk)));
        // A hint is the point of a stand-in, but only a detail of a coordinator.
        let hints = |node| {
            hints(node).map(|row| if config.is_replica(member.id) { row.detail() } else { row })
        };
        card.rows
            .extend(node.and_then(|node| replies(config, node).or(behind).or_else(|| hints(node))));
        card.tint = is_behind.then_some(Tint::Warning);
        picture.cards.push(card);
    }
    let needed = [config.read_quorum.enough, config.write_quorum.enough];
    let mut graph = Graph::of_boxes(lines(config));
    graph.count = SideCount::Quorums(needed.map(|it| (moment.node_ids(), it as usize)).to_vec());
    picture.graph = Some(graph);
    let old_reads = waits::old_reads(requests);
    picture.wrong_answers = old_reads.filter_map(|read| Some((read.done?, read.node))).collect();
    picture.structure = Structure::Ring;
    picture.hue_field = Some("copy value");
    picture.has_much_traffic = true;
    picture.trails = Some(Vec::new());
    picture
}

/// How many rows a node has at most.
pub(super) fn lines(config: &Config) -> u8 {
    if config.relaxations.clock_versions { 3 } else { 2 }
}

pub(super) fn add_last_quorums(
    picture: &mut Illustration,
    moment: &Moment<'_>,
    requests: &[ClientRequest],
) {
    // A quorum stays until a later request has one, so a request that fails hides nothing.
    let done = || requests.iter().filter(|request| request.done.is_some());
    let last = done().next_back();
    let read = last.filter(|request| request.is_read());
    let write =
        done().rfind(|write| !write.is_read() && last.is_some_and(|it| it.key == write.key));
    add_quorums(picture, moment, write, read);
    picture.tally = Some((quorums::sizes(moment.config, write, read), Tint::Plain));
}

/// Adds an area around the nodes whose replies have completed each request.
pub(super) fn add_quorums(
    picture: &mut Illustration,
    moment: &Moment<'_>,
    write: Option<&ClientRequest>,
    read: Option<&ClientRequest>,
) {
    let area = |request: &ClientRequest| {
        // Any other colour for a read could be that of the written value.
        let (name, tint) = match request.written {
            None => (Phrase::new("read-quorum"), Tint::Plain),
            Some(value) => {
                let name = Phrase::new("write-quorum").with("key", request.key);
                (name.with("value", value), Tint::Hue(value))
            }
        };
        Some(Region::new(name, request.quorum_members(moment)?, tint).tight())
    };
    let areas = [write, read].map(|request| request.and_then(area));
    for (card, me) in picture.cards.iter_mut().zip(moment.node_ids()) {
        let id = match areas.each_ref().map(|area| area.iter().any(|it| it.nodes.contains(&me))) {
            [true, true] => "in-w-and-r",
            // One area alone says who is in it.
            _ if areas.iter().any(Option::is_none) => continue,
            [true, false] => "in-w",
            [false, true] => "in-r",
            [false, false] => continue,
        };
        card.chip = Some((Phrase::new(id), Tint::Plain));
    }
    picture.regions = areas.into_iter().flatten().collect();
}

/// A cell for each variable, which siblings share.
fn copies(disk: &Disk) -> Row {
    let cell = |(key, copy): (&Key, &Versions)| {
        let tint = Tint::Hue(copy.iter().next()?.value.into());
        Some(Cell::new(Phrase::of(copy.label(*key)), tint, !copy.has_siblings()))
    };
    Row::disk("copy", cells(disk.copies.iter().filter_map(cell), disk.copies.len()))
        .showing(&["copy"])
}

/// The time of each version. A copy with which a run begins has none.
fn stamps(disk: &Disk) -> Row {
    let stamped = || versions(disk).filter(|(_, version)| version.stamp.counter > 0);
    let stamps = stamped().map(|(_, version)| {
        let time = Phrase::of(Span(version.stamp.counter));
        Cell::new(time, Tint::Hue(version.value.into()), false)
    });
    Row::disk("stamp", cells(stamps, stamped().count()))
}

/// The replies to the oldest request that a node coordinates.
fn replies(config: &Config, node: &Node) -> Option<Row> {
    let open = node.operations.values().find(|it| it.phase != RequestPhase::Answered)?;
    let label = if open.phase == RequestPhase::Reading { "answers" } else { "stored" };
    Some(Row::memory(label, Content::Votes(show::vote_count(config, node)?)))
}

/// The replicas for which a node keeps a write.
fn hints(node: &Node) -> Option<Row> {
    let replicas: BTreeSet<NodeId> =
        node.durable.hints.keys().map(|(replica, _)| *replica).collect();
    let names = replicas.iter().map(|replica| Cell::new(Phrase::of(*replica), Tint::Plain, false));
    (!replicas.is_empty()).then(|| Row::memory("hint-for", cells(names, replicas.len())))
}
