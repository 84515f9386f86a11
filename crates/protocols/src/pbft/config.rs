//! The knobs, and which node is which: the replicas, then the clients.

use super::protocol_info::property;
use crate::shared::declare::role_groups::{add_group, nodes};
use crate::shared::declare::traitors::traitors;
use crate::shared::kv::kv_store::CLIENTS_MAX;
use alloc::vec::Vec;
use faultline_kernel::{
    KnobSet, LINEARIZABLE, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs, require,
};

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(check)]
pub struct Config {
    /// With how many faulty replicas the protocol copes: the paper's f. There are 3f + 1 replicas.
    #[knob(count, 1..=F_MAX, default = 1, random = [1, 1, 2])]
    pub f: u32,
    /// How many clients there are.
    #[knob(count, 1..=CLIENTS_MAX, default = 2, extreme = [1, 4])]
    pub clients: u32,
    /// The traitors among the replicas.
    #[knob(
        count, id = "traitor", 0..=REPLICAS_MAX, default = 0, random = [1, 0, 2, 3],
        extreme = [0, 4],
    )]
    #[knob(count, id = "second_traitor", 0..=REPLICAS_MAX, default = 0, random = [0, 2, 5])]
    #[computed(
        traitors([traitor, second_traitor], 3 * f + 1)
            .ok_or("traitor and second_traitor are at most 3 f + 1")?
    )]
    pub traitors: Vec<NodeId>,
    /// How long a replica waits until a request is executed before it wants another primary.
    #[knob(millis, 1..=60_000, default = 250, extreme = [20, 120])]
    pub patience: Span,
    /// After how long replicas and clients repeat what may have been lost.
    #[knob(millis, 1..=60_000, default = 150, extreme = [40, 400])]
    pub retry: Span,
    /// After how many requests a replica takes a checkpoint: the paper's K.
    #[knob(count, 1..=1_000, default = 4, random = [4, 1, 10], extreme = [1, 2, 100])]
    pub checkpoint_every: u64,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show why they are needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// There may be more than f traitors.
    #[knob(breaks = property::id::SAME_ORDER)]
    pub too_many_traitors: bool,
    /// A quorum has only 2f replicas.
    #[knob(breaks = property::id::SAME_ORDER)]
    pub small_quorums: bool,
    /// A replica executes what it has prepared, before it is committed.
    #[knob(breaks = property::id::SAME_ORDER)]
    pub execute_early: bool,
    /// A client believes the first reply.
    #[knob(breaks = property::id::RIGHT_ANSWERS)]
    pub believe_first: bool,
    /// No replica ever wants another primary.
    #[knob(breaks = property::id::ANSWERED_IN_TIME)]
    pub keep_primary: bool,
}

const F_MAX: u64 = 3;
const REPLICAS_MAX: u64 = 3 * F_MAX + 1;

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        let replicas = 0..self.replicas();
        let clients = self.replicas()..self.replicas() + self.clients;
        let mut members = Vec::new();
        add_group(&mut members, "replica", &replicas, &[&replicas, &clients]);
        add_group(&mut members, "client", &clients, &[&replicas]);
        members
    }

    /// A replica that has forgotten what it said is faulty, and may be one too many.
    fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        let is_correct = self.is_replica(node) && !self.is_traitor(node);
        match is_correct && self.traitors.len() >= self.f as usize {
            true => &[
                property::id::SAME_ORDER,
                property::id::RIGHT_ANSWERS,
                property::id::ANSWERED_IN_TIME,
                LINEARIZABLE,
            ],
            false => &[],
        }
    }

    fn is_linearizable(&self) -> bool {
        self.sabotage == Sabotage::default()
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    let copes = config.sabotage.too_many_traitors || config.traitors.len() <= config.f as usize;
    require(copes, "traitor and second_traitor are more than f")
}

/// How often replicas double the time that they wait, while faulty primaries can explain the delay.
const FIRST_DOUBLINGS: u32 = 2;

/// How often they double it in all: from a millisecond to four hours.
const DOUBLINGS_MAX: u32 = 24;

impl Config {
    /// How many replicas there are.
    pub(super) fn replicas(&self) -> u32 {
        3 * self.f + 1
    }

    pub(super) fn is_replica(&self, node: NodeId) -> bool {
        node.0 < self.replicas()
    }

    /// All replicas but this one.
    pub(super) fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        nodes(0..self.replicas()).filter(move |replica| *replica != me)
    }

    /// The node of a client, which numbers its requests as the client of this number, from 1.
    pub(super) fn client(&self, client: u32) -> NodeId {
        NodeId(self.replicas() + client.saturating_sub(1))
    }

    /// The number under which a client numbers its requests.
    pub(super) fn client_number(&self, node: NodeId) -> u32 {
        node.0 + 1 - self.replicas()
    }

    /// The primary of a view. The replicas take turns.
    pub(super) fn primary(&self, view: u64) -> NodeId {
        NodeId(u32::try_from(view % u64::from(self.replicas())).unwrap_or_default())
    }

    pub(super) fn is_traitor(&self, node: NodeId) -> bool {
        self.traitors.contains(&node)
    }

    /// How many replicas are a quorum. Any two quorums share a correct replica.
    pub(super) fn quorum(&self) -> usize {
        let correct = 2 * self.f as usize;
        if self.sabotage.small_quorums { correct } else { correct + 1 }
    }

    /// How many equal replies a client wants. At least one of them is from a correct replica.
    pub(super) fn replies(&self) -> usize {
        if self.sabotage.believe_first { 1 } else { self.f as usize + 1 }
    }

    /// How many numbers after its stable checkpoint a replica uses.
    pub(super) fn window(&self) -> u64 {
        2 * self.checkpoint_every
    }

    /// How long a replica waits after so many changes of the view in a row: twice as long after
    /// each one but the first. At four times as long it stays for f + 1 views, of which one has a
    /// correct primary. If that is not enough, messages are slow, and it doubles again (§4.5.2).
    pub(super) fn patience(&self, changes: u32) -> Span {
        let first = changes.saturating_sub(1).min(FIRST_DOUBLINGS);
        let later = changes.saturating_sub(1 + FIRST_DOUBLINGS + self.f);
        Span(self.patience.0 << first.saturating_add(later).min(DOUBLINGS_MAX))
    }

    /// The longest that it waits while faulty primaries can explain the delay.
    pub(super) fn usual_patience_max(&self) -> Span {
        self.patience(1 + FIRST_DOUBLINGS)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::test_helpers::config_with;

    #[test]
    fn more_than_f_traitors_are_refused_and_two_quorums_share_a_correct_replica() {
        let fits = |knobs: &[(&str, u64)]| config_with::<Config>(knobs).is_ok();
        assert!(fits(&[("traitor", 4)]) && !fits(&[("traitor", 5)]));
        assert!(!fits(&[("traitor", 1), ("second_traitor", 2)]));
        assert!(fits(&[("f", 2), ("traitor", 1), ("second_traitor", 7)]));
        for f in 1..=F_MAX {
            let Ok(config) = config_with::<Config>(&[("f", f)]) else { panic!("it is allowed") };
            let shared = 2 * config.quorum() - config.replicas() as usize;
            assert!(shared > config.f as usize);
        }
    }
}
