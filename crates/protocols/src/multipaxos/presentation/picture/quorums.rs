//! The servers that chose a command, and those that promised a later ballot. With leases, the
//! servers that are bound to each leader, since only the others can elect a new one.

use super::{Moment, cards, logs, notes, votes};
use crate::multipaxos::Disk;
use crate::multipaxos::node_state::Node;
use crate::multipaxos::protocol_info::note;
use crate::shared::consensus::ballot_deeds::distinct;
use crate::shared::consensus::ballot_regions::QuorumRegions;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Content, Density, Illustration, Phrase, Region, Row, SideCount, Structure, Tint,
};
use faultline_kernel::{NodeId, Span};

/// The colour of those who promised, which is far from those of the first commands.
const PROMISED: Tint = Tint::Hue(0);
/// More areas of servers with leases could not be told apart.
const CAMPS_MAX: usize = 3;

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let (config, slot) = (moment.config, inherited_slot(moment));
    let quorums = QuorumRegions {
        ballots: &votes::ballots(moment, slot),
        phase_1: config.phase1_quorum,
        phase_2: config.phase2_quorum,
        promised_tint: PROMISED,
    };
    let mut picture;
    if let Some(length) = config.lease {
        picture = with_leases(moment);
        picture.regions = camps(moment, length);
    } else {
        picture = with_slots(moment);
        picture.regions = quorums.regions(moment);
        // The promises for the only ballot are news until a server crashes or a command is chosen.
        let has_news = !quorums.ballots.choices.is_empty() || !moment.past.crashes().is_empty();
        if has_news && quorums.ballots.starts().count() == 1 {
            picture.regions.retain(|region| region.tint != PROMISED);
        }
        picture.density = picture.density.and(Some(Density::Medium));
        for region in &mut picture.regions {
            region.name = region.name.clone().with("slot", slot);
        }
    }
    picture.tally = Some((quorums.sizes(), Tint::Plain));
    // The areas say who is enough.
    if let Some(graph) = &mut picture.graph {
        graph.count = SideCount::None;
        graph.keeps_places = true;
    }
    picture.trails = Some(Vec::new());
    // In a zigzag, quorums of neighbours lie side by side.
    let columns = (0..=u8::MAX).take(moment.members.len());
    picture.structure = Structure::Places(columns.map(|column| [column, column % 2]).collect());
    picture
}

/// The last slot that was chosen before the latest ballot began, or else the latest one.
fn inherited_slot(moment: &Moment<'_>) -> u64 {
    let began = notes(moment, &[note::PREPARES]).last().map(|start| start.time);
    let chosen = notes(moment, &[note::IS_CHOSEN]);
    let inherited = chosen.iter().rfind(|choice| Some(choice.time) < began).or(chosen.last());
    inherited.and_then(|choice| choice.number("slot")).unwrap_or_else(|| votes::latest_slot(moment))
}

/// Each has the last two slots, or the only one and the replies that its server is counting.
fn with_slots(moment: &Moment<'_>) -> Illustration {
    let last = logs::last_slot(moment).max(1);
    cards::picture(moment, 2, |_, node, disk| {
        ((last - 1).max(1)..=last).map(|slot| slot_row(node, disk, slot)).collect()
    })
}

fn slot_row(node: Option<&Node>, disk: &Disk, slot: u64) -> Row {
    let content = logs::cell(node, disk, slot).map(|cell| Content::Cells([cell].into(), 0));
    Row::new(Phrase::new("slot").with("slot", slot), content.unwrap_or_default()).on_disk()
}

fn with_leases(moment: &Moment<'_>) -> Illustration {
    let mut picture = cards::picture(moment, 1, |server, node, _| {
        [cards::lease(moment, server), cards::variables(node).detail()].into()
    });
    for ignored in notes(moment, &[note::KEEPS_LEASE]) {
        let leader = bond(moment, ignored.node).map(|(leader, _)| leader);
        let is_recent = Some(moment.now.since(ignored.time)) < moment.config.lease;
        if is_recent && leader.is_some() && leader == ignored.node_id("leader") {
            picture.cards[ignored.node.index()].status = Some(Phrase::new("ignores-prepare"));
        }
    }
    picture
}

/// The leader to which a lease binds a running server, and for how long.
fn bond(moment: &Moment<'_>, server: NodeId) -> Option<(NodeId, Span)> {
    let lease = moment.memory(server)?.granted_lease?;
    let left = lease.until.since(moment.clocks[server.index()]);
    lease.leader.filter(|_| left > Span::ZERO).map(|leader| (leader, left))
}

/// The running servers that a lease binds to each leader, those whose lease has missed a renewal,
/// and those that are free.
fn camps(moment: &Moment<'_>, length: Span) -> Vec<Region> {
    let (config, all) = (moment.config, moment.node_ids());
    let fresh = Span(length.0.saturating_sub(config.heartbeat.0 * 5 / 4));
    let is_fading = |server: &NodeId| {
        bond(moment, *server).is_some_and(|(leader, left)| leader != *server && left < fresh)
    };
    let running = all.iter().copied().filter(|server| moment.memory(*server).is_some());
    let (fading, others): (Vec<NodeId>, Vec<NodeId>) = running.partition(is_fading);
    let bound_to = |server: NodeId| bond(moment, server).map(|(leader, _)| leader);
    let head_of = |server: NodeId| {
        // One that has stepped down stays with those that are still bound to it.
        let is_head = moment.memory(server).and_then(Node::leading).is_some()
            || all.iter().any(|other| bound_to(*other) == Some(server));
        bound_to(server).or(is_head.then_some(server))
    };
    let camp = |head: Option<NodeId>| {
        let servers: Vec<NodeId> =
            others.iter().copied().filter(|it| head_of(*it) == head).collect();
        let (quorum, too_few, enough) = match head {
            None => (config.phase1_quorum, "too-few-free", "enough-free"),
            Some(_) if fading.is_empty() => (config.phase2_quorum, "too-few-bound", "enough-bound"),
            Some(_) => (config.phase2_quorum, "too-few-reached", "enough-reached"),
        };
        let name =
            Phrase::new(if servers.len() < quorum.enough as usize { too_few } else { enough })
                .with("leader", head)
                .with("count", servers.len() as u64)
                .with("servers", config.servers);
        Region::new(name, servers, head.map_or(Tint::Warning, Tint::node)).tight()
    };
    let heads = distinct(others.iter().copied().map(head_of));
    let mut regions: Vec<Region> = heads.into_iter().take(CAMPS_MAX).map(camp).collect();
    if !fading.is_empty() {
        regions.push(Region::new(Phrase::new("running-out"), fading, Tint::Quiet).tight());
    }
    regions
}
