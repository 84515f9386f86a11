//! The knobs.

use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeSpec, ProtocolConfig, Span};

/// The limit on members.
pub(super) const MEMBERS_MAX: u64 = 1_000;
/// The limit on members that are asked to ping in one probe.
pub(super) const INDIRECT_MAX: u64 = 8;

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many processes there are, including those that join later.
    pub members: u32,
    /// How many of them form the group at the start, and know one another.
    pub founders: u32,
    /// The protocol period.
    pub period: Span,
    /// How long to wait for an ack before other members are asked to ping.
    pub ping_timeout: Span,
    /// How many members are asked: the paper's k.
    pub indirect: u32,
    /// Whether a member is suspected before it is confirmed as faulty.
    pub suspicion: bool,
    /// The time to refute a suspicion, in periods, before it is scaled with the size of the group.
    pub suspicion_multiplier: u32,
    /// How often an update is sent, before that is scaled with the size of the group.
    pub retransmit_multiplier: u32,
    /// Whether each ping target is chosen at random, instead of by round robin.
    pub random_probes: bool,
    /// After how many periods a faulty member gets a join request; 0 is never.
    pub knock_periods: u32,
    /// Whether members use Lifeguard.
    pub lifeguard: bool,
    /// The rules that are broken on purpose.
    pub sabotage: Sabotage,
}

/// Rules that can be broken on purpose, to show what each of them is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Sabotage {
    /// A member that learns of a suspicion refutes it for the suspected one.
    pub others_raise: bool,
    /// A member that learns that it is suspected does not refute that.
    pub no_refutation: bool,
    /// A member that receives no ack sends no ping-req.
    pub no_indirect: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("members", 2, 5, MEMBERS_MAX),
        Knob::count("founders", 0, 0, MEMBERS_MAX),
        Knob::millis("period_ms", 1, 200, 60_000),
        Knob::millis("ping_timeout_ms", 1, 50, 60_000),
        Knob::count("indirect", 0, 2, INDIRECT_MAX),
        Knob { default: 1, ..Knob::switch("suspicion") },
        Knob::count("suspicion_multiplier", 1, 4, 20),
        Knob::count("retransmit_multiplier", 1, 4, 20),
        Knob::switch("random_probes"),
        Knob::count("knock_periods", 0, 5, 1_000),
        Knob::switch("lifeguard"),
        Knob::sabotage("others_raise", "own-incarnation"),
        Knob::sabotage("no_refutation", "suspicion-answered"),
        Knob::sabotage("no_indirect", "second-opinion"),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("members", &[2, 3, 8]),
        ("founders", &[1, 2]),
        ("indirect", &[0, 1]),
        ("suspicion", &[0]),
        ("suspicion_multiplier", &[1]),
        ("retransmit_multiplier", &[1]),
        ("random_probes", &[1]),
        ("knock_periods", &[0, 1]),
        ("lifeguard", &[1]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let small = |place: usize| u32::try_from(values[place]).map_err(|_| Self::KNOBS[place].id);
        let members = small(0)?;
        if values[1] > values[0] {
            return Err("founders is above members");
        }
        if values[3] >= values[2] {
            return Err("ping_timeout_ms is not below period_ms");
        }
        Ok(Self {
            members,
            founders: if values[1] == 0 { members } else { small(1)? },
            period: Span::millis(values[2]),
            ping_timeout: Span::millis(values[3]),
            indirect: small(4)?,
            suspicion: values[5] != 0,
            suspicion_multiplier: small(6)?,
            retransmit_multiplier: small(7)?,
            random_probes: values[8] != 0,
            knock_periods: small(9)?,
            lifeguard: values[10] != 0,
            sabotage: Sabotage {
                others_raise: values[11] != 0,
                no_refutation: values[12] != 0,
                no_indirect: values[13] != 0,
            },
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.members, "member")
    }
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
