//! Quorums of two among four replicas, as areas: two of them may share a single replica.

use super::executed;
use crate::pbft::node_state::{Node, Replica};
use crate::pbft::{Config, Pbft};
use crate::shared::kv::kv_picture;
use crate::shared::kv::kv_store::Command;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Content, Illustrated, Illustration, Phrase, Region, Row, Structure, Tint,
};
use faultline_kernel::{NodeId, VoteCount};

/// The first primary stands between the others, and the clients stand above.
const REPLICA_PLACES: [[u8; 2]; 4] = [[2, 1], [2, 2], [0, 1], [4, 1]];
const CLIENT_PLACES: [[u8; 2]; 5] = [[1, 0], [3, 0], [0, 2], [4, 2], [2, 3]];

/// Whether quorums are too small, and all nodes have a place.
pub(super) fn is_subject(config: &Config) -> bool {
    config.sabotage.small_quorums && config.f == 1 && config.clients as usize <= CLIENT_PLACES.len()
}

/// Arranges the cards, and adds the quorums of the highest number that a correct replica was told.
pub(super) fn show(moment: &Illustrated<'_, Pbft>, picture: &mut Illustration) {
    let config = moment.config;
    let places = REPLICA_PLACES.into_iter().chain(CLIENT_PLACES).take(moment.members.len());
    picture.structure = Structure::Places(places.collect());
    picture.traces = Some(Vec::new());
    let size = Phrase::new("quorum-size").with("count", config.quorum() as u64);
    picture.tally = Some((size.with("all", config.replicas()), Tint::Plain));
    let correct: Vec<(NodeId, &Replica)> = (moment.nodes())
        .filter(|(member, ..)| !config.is_traitor(member.id))
        .filter_map(|(member, node, _)| match node? {
            Node::Replica(replica) => Some((member.id, replica)),
            Node::Client(_) => None,
        })
        .collect();
    let told = |replica: &Replica| {
        replica.log.iter().rfind(|(_, slot)| slot.proposal.is_some()).map(|(number, _)| *number)
    };
    let number = correct.iter().filter_map(|(_, replica)| told(replica)).max().unwrap_or(0);
    let mut quorums: Vec<(Command, Vec<NodeId>)> = Vec::new();
    for (me, replica) in correct {
        let slot = replica.log.get(&number).and_then(|slot| Some((slot, slot.proposal?)));
        let [mut prepares, mut commits] = [Content::Nothing, Content::Nothing];
        if let Some((slot, command)) = slot {
            let primary = config.primary(replica.view);
            let said = votes(config, Some(primary), &slot.prepares, command);
            let is_new = quorums.iter().all(|(known, _)| *known != command);
            if is_new && said.yes.len() >= config.quorum() {
                quorums.push((command, said.yes.clone()));
            }
            prepares = Content::Votes(said);
            commits = Content::Votes(votes(config, None, &slot.commits, command));
        }
        picture.cards[me.index()].rows = Vec::from([
            Row::memory("prepares", prepares),
            Row::memory("commits", commits),
            Row::disk("executed", executed(replica)),
        ]);
    }
    for card in picture.cards.iter_mut().take(REPLICA_PLACES.len()) {
        card.rows.resize(3, Row::blank());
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
    primary: Option<NodeId>,
    said: &BTreeMap<NodeId, Command>,
    command: Command,
) -> VoteCount {
    let others = said.iter().filter(|(node, it)| **it == command && Some(**node) != primary);
    let yes = primary.into_iter().chain(others.map(|(node, _)| *node)).collect();
    let enough = u32::try_from(config.quorum()).unwrap_or(u32::MAX);
    VoteCount { yes, no: Vec::new(), of: config.replicas(), enough }
}
