//! The knobs.

use super::protocol_info::property;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeSpec, ProtocolConfig, Span, derived_knobs, require};

/// The limit on members.
pub(super) const MEMBERS_MAX: u64 = 1_000;
/// The limit on members that are asked to ping in one probe.
pub(super) const INDIRECT_MAX: u64 = 8;

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(check)]
pub struct Config {
    /// How many processes there are, including those that join later.
    #[knob(count, 2..=MEMBERS_MAX, default = 5, extreme = [2, 3, 8])]
    pub members: u32,
    /// How many of them form the group at the start, and know one another.
    #[knob(count, 0..=MEMBERS_MAX, default = 0, extreme = [1, 2])]
    #[computed(if founders == 0 { members } else { founders })]
    pub founders: u32,
    /// The protocol period.
    #[knob(millis, 1..=60_000, default = 200)]
    pub period: Span,
    /// How long to wait for an ack before other members are asked to ping.
    #[knob(millis, 1..=60_000, default = 50)]
    pub ping_timeout: Span,
    /// How many members are asked: the paper's k.
    #[knob(count, 0..=INDIRECT_MAX, default = 2, extreme = [0, 1])]
    pub indirect: u32,
    /// Whether a member is suspected before it is confirmed as faulty.
    #[knob(switch, default = true, extreme = [false])]
    pub suspicion: bool,
    /// The time to refute a suspicion, in periods, before it is scaled with the size of the group.
    #[knob(count, 1..=20, default = 4, extreme = [1])]
    pub suspicion_multiplier: u32,
    /// How often an update is sent, before that is scaled with the size of the group.
    #[knob(count, 1..=20, default = 4, extreme = [1])]
    pub retransmit_multiplier: u32,
    /// Whether each ping target is chosen at random, instead of by round robin.
    #[knob(switch, extreme = [true])]
    pub random_probes: bool,
    /// After how many periods a faulty member gets a join request; 0 is never.
    #[knob(count, 0..=1_000, default = 5, extreme = [0, 1])]
    pub knock_periods: u32,
    /// Whether members use Lifeguard.
    #[knob(switch, extreme = [true])]
    pub lifeguard: bool,
    /// The rules that are broken on purpose.
    #[knob(flatten)]
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show what each of them is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, KnobSet)]
pub struct Sabotage {
    /// A member that learns of a suspicion refutes it for the suspected one.
    #[knob(breaks = property::id::OWN_INCARNATION)]
    pub others_raise: bool,
    /// A member that learns that it is suspected does not refute that.
    #[knob(breaks = property::id::SUSPICION_REFUTED)]
    pub no_refutation: bool,
    /// A member that receives no ack sends no ping-req.
    #[knob(breaks = property::id::INDIRECT_PROBES_FIRST)]
    pub no_indirect: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.members, "member")
    }
}

fn check(config: &Config) -> Result<(), &'static str> {
    require(config.founders <= config.members, "founders is above members")?;
    require(config.ping_timeout < config.period, "ping_timeout_ms is not below period_ms")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(changes: &[(usize, u64)]) -> Result<Config, &'static str> {
        let mut values = Config::defaults();
        changes.iter().for_each(|(place, value)| values[*place] = *value);
        Config::from_values(&values)
    }

    #[test]
    fn all_members_are_founders_by_default() {
        assert_eq!(read(&[(0, 7)]).map(|config| config.founders), Ok(7));
        assert_eq!(read(&[(0, 7), (1, 3)]).map(|config| config.founders), Ok(3));
        assert_eq!(read(&[(1, 6)]).err(), Some("founders is above members"));
    }

    #[test]
    fn the_ping_timeout_must_be_shorter_than_the_period() {
        assert_eq!(read(&[(2, 50), (3, 50)]).err(), Some("ping_timeout_ms is not below period_ms"));
        assert!(read(&[(2, 51), (3, 50)]).is_ok());
    }
}
