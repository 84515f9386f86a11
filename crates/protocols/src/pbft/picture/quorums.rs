//! The quorums among four replicas, as areas: two of them may share only traitors.

use super::{Moment, correct, shorten_cards, stories};
use crate::pbft::Config;
use crate::pbft::node_state::Replica;
use crate::shared::kv::kv_picture;
use crate::shared::kv::kv_store::Command;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Content, Illustration, Phrase, Region, Row, Structure, Tint};
use faultline_kernel::{NodeId, VoteCount};

/// The first primary stands between the others, and the clients stand above.
const REPLICA_PLACES: [[u8; 2]; 4] = [[2, 1], [2, 2], [0, 1], [4, 1]];
const CLIENT_PLACES: [[u8; 2]; 5] = [[1, 0], [3, 0], [0, 2], [4, 2], [2, 3]];

/// Whether all nodes have a place.
pub(super) fn has_places(config: &Config) -> bool {
    config.f == 1 && config.clients as usize <= CLIENT_PLACES.len()
}

/// Arranges the cards, and adds the quorums of the highest number that a correct replica was told.
pub(super) fn show(moment: &Moment<'_>, picture: &mut Illustration) {
    let (config, correct) = (moment.config, correct(moment));
    let places = REPLICA_PLACES.into_iter().chain(CLIENT_PLACES).take(moment.members.len());
    picture.structure = Structure::Places(places.collect());
    picture.traces = Some(stories(moment));
    picture.has_much_traffic = true;
    picture.stage_needed = Some([780, 440]);
    let size = Phrase::new("quorum-size").with("count", config.quorum() as u64);
    picture.tally = Some((size.with("all", config.replicas()), Tint::Plain));
    shorten_cards(moment, picture);
    for member in moment.members.iter().filter(|member| config.is_replica(member.id)) {
        let row = match config.is_traitor(member.id) {
            true => Row::memory("may-lie", Content::Blank),
            false => Row::memory("agree", Content::Nothing),
        };
        picture.cards[member.id.index()].rows.push(row);
    }
    let told = |replica: &Replica| {
        replica.log.iter().rfind(|(_, slot)| slot.proposal.is_some()).map(|(number, _)| *number)
    };
    let number = correct.iter().filter_map(|(_, replica)| told(replica)).max().unwrap_or(0);
    let mut quorums: Vec<(Command, Vec<NodeId>)> = Vec::new();
    for (me, replica) in correct {
        let slot = replica.log.get(&number).and_then(|slot| Some((slot, slot.proposal?)));
        let Some((slot, command)) = slot else { continue };
        let said = votes(config, config.primary(replica.view), &slot.prepares, command);
        let is_new = quorums.iter().all(|(known, _)| *known != command);
        if is_new && said.yes.len() >= config.quorum() {
            quorums.push((command, said.yes.clone()));
        }
        let (card, cell) = (&mut picture.cards[me.index()], kv_picture::command(command, false));
        card.rows = Vec::from([Row::memory("agree", Content::Votes(said))]);
        card.is_filled = slot.executed.is_some();
        let status = Phrase::new(if card.is_filled { "has-executed" } else { "believes-number" });
        card.status = Some(status.with("number", number).with_phrase("command", cell.text));
        card.tint = Some(cell.tint);
    }
    let region = |(command, nodes)| {
        let cell = kv_picture::command(command, false);
        let name = Phrase::new("quorum").with("number", number).with_phrase("command", cell.text);
        Region::new(name, nodes, cell.tint)
    };
    picture.regions = quorums.into_iter().map(region).collect();
}

/// The replicas that have said this command. The primary's pre-prepare counts as a prepare.
fn votes(
    config: &Config,
    primary: NodeId,
    said: &BTreeMap<NodeId, Command>,
    command: Command,
) -> VoteCount {
    let others = said.iter().filter(|(node, it)| **it == command && **node != primary);
    let yes = core::iter::once(primary).chain(others.map(|(node, _)| *node)).collect();
    let enough = u32::try_from(config.quorum()).unwrap_or(u32::MAX);
    VoteCount { yes, no: Vec::new(), of: config.replicas(), enough }
}
