//! The knobs, who is a traitor, and with how many of them the algorithms cope.

use super::protocol_info::property;
use crate::shared::declare::role_groups::{add_group, nodes};
use crate::shared::declare::traitors::traitors;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs, require};

/// The general who gives the orders. The others are his lieutenants.
pub(super) const COMMANDER: NodeId = NodeId(0);

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(check, random(signed), extreme(signed, generals, traitor))]
pub struct Config {
    /// How many generals there are, with the commander: the paper's n.
    #[knob(count, 3..=GENERALS_MAX, default = 4, random = [4, 5, 7, 3], extreme = [3, 4])]
    pub generals: u32,
    /// With how many traitors the algorithm is to cope. Messages are passed on so many times.
    #[knob(count, 0..=3, default = 1, random = [1, 2], extreme = [0, 3])]
    pub m: u32,
    /// Whether orders are signed: SM(m) instead of OM(m).
    #[knob(switch, random = [false, true], extreme = [true])]
    pub signed: bool,
    /// The traitors.
    #[knob(
        count, id = "traitor", 0..=GENERALS_MAX, default = 3, random = [3, 1, 2], extreme = [0, 1],
    )]
    #[knob(count, id = "second_traitor", 0..=GENERALS_MAX, default = 0, random = [0, 2, 4])]
    #[computed(
        traitors([traitor, second_traitor], generals)
            .ok_or("traitor and second_traitor are at most generals")?
    )]
    pub traitors: Vec<NodeId>,
    /// The longest that a message takes, and how far clocks differ: the paper's μ + τ.
    #[knob(millis, 1..=60_000, default = 20, extreme = [15, 200])]
    pub round: Span,
    /// There may be more traitors than the algorithm copes with.
    #[knob(breaks = property::id::LOYAL_COMMANDER)]
    pub too_many_traitors: bool,
    /// A lieutenant does what the commander tells him, whatever the others say.
    #[knob(breaks = property::id::SAME_ORDER)]
    pub trust_commander: bool,
    /// The generals do not check signatures.
    #[knob(breaks = property::id::LOYAL_COMMANDER)]
    pub skip_signature_check: bool,
}

/// With ten generals and m = 3, an order takes 3609 messages.
const GENERALS_MAX: u64 = 10;

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        let (commander, lieutenants) = (0..1, 1..self.generals);
        let mut members = Vec::new();
        add_group(&mut members, "commander", &commander, &[&lieutenants]);
        add_group(&mut members, "lieutenant", &lieutenants, &[&lieutenants]);
        members
    }

    fn needs_synchrony(&self) -> bool {
        true
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    let copes = config.too_many_traitors || config.copes_with(config.traitors.len());
    require(copes, "generals or m is too small for so many traitors")
}

impl Config {
    pub(super) fn is_traitor(&self, general: NodeId) -> bool {
        self.traitors.contains(&general)
    }

    /// The generals who are not on this path.
    pub(super) fn not_on(&self, path: &[NodeId]) -> impl Iterator<Item = NodeId> {
        nodes(0..self.generals).filter(|general| !path.contains(general))
    }

    /// How long it takes until no general can receive another message about an order.
    pub(super) fn all_rounds(&self) -> Span {
        self.rounds(self.m as usize + 1)
    }

    /// How long a message may take that so many generals have sent, one after the other.
    pub(super) fn rounds(&self, count: usize) -> Span {
        Span(self.round.0 * count as u64)
    }

    /// Whether the algorithm copes with so many faulty generals: SM(m) by the paper's Theorem 2.
    /// For OM(m), Theorem 1 wants more than 3m generals. By Lemma 1 more than 2k + m are enough
    /// if there are only k traitors, and the proof of the theorem holds for these as well.
    pub(super) fn copes_with(&self, faulty: usize) -> bool {
        let (generals, m) = (self.generals as usize, self.m as usize);
        faulty == 0 || (faulty <= m && (self.signed || generals > 2 * faulty + m))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::test_helpers::config_with;

    #[test]
    fn too_many_traitors_are_refused() {
        let copes = |knobs: &[(&str, u64)]| config_with::<Config>(knobs).is_ok();
        assert!(copes(&[("generals", 4)]) && !copes(&[("generals", 3)]));
        assert!(copes(&[("generals", 3), ("signed", 1)]));
        let two = |generals| [("generals", generals), ("m", 2), ("second_traitor", 2)];
        assert!(copes(&two(7)) && !copes(&two(6)));
        assert!(!copes(&[("m", 0)]) && copes(&[("m", 0), ("traitor", 0)]));
    }
}
