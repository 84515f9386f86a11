//! The picture: each replica's copy with its version, the replicas of the last write and those of
//! the last read as areas that may overlap, and what the clients were told.

mod quorums;

use super::config::Relaxations;
use super::node_state::{CoordinatedRequest, Disk, Node, RequestPhase};
use super::versions::{Version, Versions};
use super::{Config, Leaderless, show};
use crate::shared::kv::kv_picture;
use crate::shared::kv::kv_requests::name;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign,
    Structure, Tint,
};
use faultline_kernel::{NodeId, Span};

/// How many versions a card lists; none has space for more.
const VERSIONS_MAX: usize = 6;
/// More cards than these have no space for their rows, and would leave none for the clients.
const CARDS_MAX: usize = 7;

pub(super) fn illustrate(moment: &Illustrated<'_, Leaderless>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    for (member, node, disk) in moment.nodes() {
        picture.cards.push(card(config, member.id, node, disk));
    }
    let requests = moment.past.requests();
    picture.discs = moment.members.len() > CARDS_MAX;
    picture.structure = Structure::Ring;
    picture.tally = Some((quorums::sizes(config, &requests), Tint::Plain));
    picture.regions = quorums::regions(moment, &requests);
    // Where a promise is given up, the order of requests matters more than how long they take.
    let (figure, share) = if config.relaxations == Relaxations::default() {
        (Figure::Bars(kv_picture::waits(moment, &requests)), 20)
    } else {
        let nodes = moment.members.iter().map(|member| member.id).collect();
        let share = if config.relaxations.sloppy { 36 } else { 30 };
        (Figure::Lanes(kv_picture::history::<Leaderless>(nodes, &requests)), share)
    };
    picture.figure = Some(figure);
    picture.figure_place = FigurePlace::Below(share);
    picture
}

fn card(config: &Config, me: NodeId, node: Option<&Node>, disk: &Disk) -> Card {
    let mut card = match config.is_replica(me) {
        true => Card::new(Sign::new("Database"), None),
        false => Card::new(Sign::new("Handshake"), Some(Phrase::new("stand-in"))),
    };
    let all = || disk.copies.iter().flat_map(|(key, copy)| copy.iter().map(move |it| (*key, it)));
    let more = all().count().saturating_sub(VERSIONS_MAX) as u64;
    let values = all().take(VERSIONS_MAX).map(|(key, it)| kv_picture::variable(key, it.value));
    let versions = all().take(VERSIONS_MAX).filter_map(|(_, it)| version(config, it));
    let label = match (config.siblings, config.relaxations.clock_versions) {
        (true, _) => "clock",
        (false, true) => "time",
        (false, false) => "version",
    };
    card.rows = Vec::from([
        Row::disk("copy", Content::Cells(values.collect(), more)),
        Row::disk(label, Content::Cells(versions.collect(), more)),
        match node.and_then(|node| show::vote_count(config, node)) {
            Some(votes) => Row::memory("replies", Content::Votes(votes)),
            None => hint(node.map_or(disk, |node| &node.durable)),
        },
    ]);
    let mut operations = node.iter().flat_map(|node| node.operations.values());
    let is_no_replica = (!config.is_replica(me)).then(|| Phrase::new("is-no-replica"));
    card.status = operations.find_map(status).or(is_no_replica);
    card.tint = Some(Tint::Plain);
    card
}

/// What orders a version: its number, its time, or its vector clock.
fn version(config: &Config, version: &Version) -> Option<Cell> {
    let text = if config.siblings {
        let clock = Versions::of(version.clone()).joined_clock();
        let entry = |(node, counter): (&NodeId, &u64)| {
            Phrase::new("clock-entry").with("node", *node).with("counter", *counter)
        };
        (!clock.is_empty()).then(|| Phrase::list(clock.iter().map(entry)))?
    } else if config.relaxations.clock_versions {
        (version.stamp.counter > 0).then(|| Phrase::of(Span(version.stamp.counter)))?
    } else {
        Phrase::of(version.stamp.counter)
    };
    Some(Cell::new(text, Tint::Hue(version.value.into()), false))
}

/// The replicas for which a node keeps a copy that they have not confirmed.
fn hint(disk: &Disk) -> Row {
    let mut replicas: Vec<NodeId> = disk.hints.keys().map(|(replica, _)| *replica).collect();
    replicas.dedup();
    let cell = |replica| Cell::new(Phrase::of(replica), Tint::Plain, false);
    Row::disk("hints", Content::Cells(replicas.into_iter().map(cell).collect(), 0))
}

fn status(operation: &CoordinatedRequest) -> Option<Phrase> {
    let CoordinatedRequest { request, phase, versions, .. } = operation;
    let id = match (phase, request.value) {
        (RequestPhase::Answered, _) => return None,
        (RequestPhase::Reading, None) => "reading",
        (RequestPhase::Reading, Some(_)) => "asking",
        (RequestPhase::Storing, None) => "writing-back",
        (RequestPhase::Storing, Some(_)) => "writing",
    };
    Some(Phrase::new(id).with("key", name(request.key)).with("copy", versions.label(request.key)))
}
