//! The network: which links are open, and the latency, loss and duplication of each message.

use crate::network_overrides::{Override, Overrides};
use faultline_kernel::{
    KeyedRng, NodeId, Probability, RngKeyPrefix, RngPurpose, RngVersion, Span, SpanRange, Time,
};
use std::rc::Rc;

/// The settings of the network and the disks. Interventions change them during a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NetworkConfig {
    /// The latency of a message.
    pub latency: SpanRange,
    /// The number of lost messages in a million.
    pub loss_ppm: u32,
    /// The number of messages in a million that arrive twice.
    pub duplicate_ppm: u32,
    /// The duration of a write to disk.
    pub disk: SpanRange,
}

/// The first random word for this purpose, where all words of a message have one key.
#[inline(always)]
const fn word_index(purpose: RngPurpose) -> u64 {
    match purpose {
        RngPurpose::Loss => 0,
        RngPurpose::Latency => 1,
        // Duplication may take two words, so it comes last.
        _ => 2,
    }
}

impl Default for NetworkConfig {
    fn default() -> Self {
        Self {
            latency: SpanRange::new(Span::millis(10), Span::millis(15)),
            loss_ppm: 0,
            duplicate_ppm: 0,
            disk: SpanRange::default(),
        }
    }
}

impl NetworkConfig {
    /// The probability that a message is lost; `None` if it is 0.
    #[inline]
    pub(crate) fn loss(&self) -> Option<Probability> {
        (self.loss_ppm > 0).then(|| Probability::new(self.loss_ppm))
    }

    /// Draws the fate of a message. `rng` returns its generator for each purpose, and `loss` is
    /// [`Self::loss`].
    #[inline(always)]
    pub(crate) fn fate(
        &self,
        loss: Option<Probability>,
        rng: impl Fn(RngPurpose) -> KeyedRng,
    ) -> Fate {
        let lost = loss.is_some_and(|loss| rng(RngPurpose::Loss).chance_of(loss));
        let mut copy = None;
        if self.duplicate_ppm > 0 {
            let mut rng = rng(RngPurpose::Duplicate);
            let is_duplicated = rng.chance(self.duplicate_ppm);
            copy = is_duplicated.then(|| rng.span(self.latency));
        }
        let SpanRange { min, max } = self.latency;
        // A constant needs no draw.
        let latency = if min == max { min } else { rng(RngPurpose::Latency).span(self.latency) };
        Fate { latency, lost, copy }
    }
}

/// The network at one moment.
#[derive(Clone, Debug, Default)]
pub struct Network {
    /// What holds for messages and disks that have no settings of their own.
    pub config: NetworkConfig,
    /// The settings for parts of the network. Most runs have none, and then a message costs one
    /// comparison.
    overrides: Option<Rc<Overrides>>,
    /// The side of each node, while the network is partitioned.
    sides: Option<Vec<u8>>,
    /// The directed links that are cut one by one, in order.
    cuts: Vec<(NodeId, NodeId)>,
    /// Whether all messages are held.
    pub(crate) holding: bool,
    /// The first of the members that no fault touches, if there are any. They are on no side.
    pub(crate) first_bystander: Option<NodeId>,
}

/// The maximum number of sides of a partition.
pub(crate) const SIDES_MAX: usize = 64;

/// What becomes of a message, decided when it is sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Fate {
    /// Its latency.
    pub(crate) latency: Span,
    /// Whether it is lost by chance.
    pub(crate) lost: bool,
    /// The latency of its copy, if it is duplicated.
    pub(crate) copy: Option<Span>,
}

impl Network {
    pub(crate) fn new(config: NetworkConfig, overrides: &[Override]) -> Self {
        let mut network = Self { config, ..Self::default() };
        overrides.iter().for_each(|setting| network.apply_override(setting));
        network
    }

    /// Sets something for a part of the network, or removes that setting.
    pub(crate) fn apply_override(&mut self, setting: &Override) {
        let mut overrides = self.overrides.take().unwrap_or_default();
        Rc::make_mut(&mut overrides).apply(setting);
        self.overrides = (!overrides.is_empty()).then_some(overrides);
    }

    /// Whether this setting can be added, or one to remove.
    pub(crate) fn accepts(&self, setting: &Override) -> bool {
        self.overrides.as_ref().map_or_else(
            || Overrides::default().accept(setting),
            |overrides| overrides.accept(setting),
        )
    }

    /// Whether some part of the network has settings of its own.
    #[inline]
    pub(crate) fn has_overrides(&self) -> bool {
        self.overrides.is_some()
    }

    /// What holds for messages from `from` to `to`.
    #[must_use]
    pub fn config_for(&self, from: NodeId, to: NodeId) -> NetworkConfig {
        let NetworkConfig { latency, loss_ppm, duplicate_ppm, disk } = self.config;
        let Some(overrides) = &self.overrides else { return self.config };
        NetworkConfig {
            latency: overrides.latency.get(from, to).unwrap_or(latency),
            loss_ppm: overrides.loss_ppm.get(from, to).unwrap_or(loss_ppm),
            duplicate_ppm: overrides.duplicate_ppm.get(from, to).unwrap_or(duplicate_ppm),
            disk,
        }
    }

    /// How long writes to the disk of a node take.
    #[inline]
    #[must_use]
    pub fn disk(&self, node: NodeId) -> SpanRange {
        let own = self.overrides.as_ref().and_then(|overrides| overrides.disk(node));
        own.unwrap_or(self.config.disk)
    }

    /// Every share of messages, in millionths, that is lost somewhere.
    pub(crate) fn loss_rates(&self) -> impl Iterator<Item = u32> + '_ {
        let own = self.overrides.iter().flat_map(|overrides| overrides.loss_ppm.values());
        own.chain([self.config.loss_ppm])
    }

    /// The longest that a message takes, including what its sender writes to disk before it: the
    /// write that the message waits for, and the one with which the disk is busy.
    pub(crate) fn max_delay(&self) -> Span {
        let overrides = || self.overrides.iter();
        let latencies = overrides().flat_map(|overrides| overrides.latency.values());
        let disks = overrides().flat_map(|overrides| overrides.disks());
        let longest = |own: Span, range: SpanRange| own.max(range.max);
        let disk = disks.fold(self.config.disk.max, longest);
        latencies.fold(self.config.latency.max, longest) + disk + disk
    }

    /// Whether a partition or a cut link blocks messages from `from` to `to`.
    #[must_use]
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        let apart = |sides: &Vec<u8>| {
            sides.get(from.index()).zip(sides.get(to.index())).is_some_and(|(one, it)| one != it)
        };
        self.sides.as_ref().is_some_and(apart)
            || (!self.cuts.is_empty() && self.cuts.binary_search(&(from, to)).is_ok())
    }

    /// Whether no fault touches this member: see [`crate::World::with_bystanders`].
    #[must_use]
    pub fn is_bystander(&self, node: NodeId) -> bool {
        self.first_bystander.is_some_and(|first| node >= first)
    }

    /// The sides of the partition, each in the order of members; empty if there is no partition.
    #[must_use]
    pub fn sides(&self) -> Vec<Vec<NodeId>> {
        let Some(sides) = &self.sides else {
            return Vec::new();
        };
        let max = sides.iter().copied().max().unwrap_or(0);
        let on = |side: u8| {
            (0..).map(NodeId).zip(sides).filter(move |(_, on)| **on == side).map(|(node, _)| node)
        };
        (0..=max).map(|side| on(side).collect()).collect()
    }

    /// The directed links that are cut one by one.
    #[must_use]
    pub fn cuts(&self) -> &[(NodeId, NodeId)] {
        &self.cuts
    }

    /// Whether all messages are held.
    #[must_use]
    pub fn holding(&self) -> bool {
        self.holding
    }

    /// Whether some link loses messages by chance.
    #[must_use]
    pub fn loses_messages(&self) -> bool {
        self.loss_rates().any(|rate| rate > 0)
    }

    /// Partitions the network; nodes in no group form one more side. If all nodes would be on one
    /// side it returns `false` and changes nothing.
    pub(crate) fn partition(&mut self, groups: &[Vec<NodeId>], members: usize) -> bool {
        let rest = u8::try_from(groups.len().min(SIDES_MAX)).expect("few sides");
        let mut sides = vec![rest; members];
        for (side, group) in (0..rest).zip(groups) {
            group.iter().for_each(|node| sides[node.index()] = side);
        }
        sides.truncate(self.first_bystander.map_or(members, NodeId::index));
        renumber(&mut sides);
        let separates = sides.iter().any(|side| *side != 0);
        if separates {
            self.sides = Some(sides);
        }
        separates
    }

    pub(crate) fn heal(&mut self) -> bool {
        let had_cuts = self.sides.take().is_some() || !self.cuts.is_empty();
        self.cuts.clear();
        had_cuts
    }

    pub(crate) fn cut_link(&mut self, from: NodeId, to: NodeId) -> bool {
        match self.cuts.binary_search(&(from, to)) {
            Ok(_) => false,
            Err(place) => {
                self.cuts.insert(place, (from, to));
                true
            }
        }
    }

    pub(crate) fn heal_link(&mut self, from: NodeId, to: NodeId) -> bool {
        let found = self.cuts.binary_search(&(from, to));
        found.map(|place| self.cuts.remove(place)).is_ok()
    }

    /// Draws the fate of a message. It depends on nothing but the arguments and the settings.
    pub(crate) fn fate(
        &self,
        (seed, rng_version): (u64, RngVersion),
        from: NodeId,
        to: NodeId,
        now: Time,
        ordinal: u16,
    ) -> Fate {
        let config = self.config_for(from, to);
        let loss = config.loss();
        match rng_version {
            RngVersion::V1 => {
                let key = [u64::from(from.0), u64::from(to.0), now.0, u64::from(ordinal)];
                config.fate(loss, |purpose| KeyedRng::new(seed, purpose, &key))
            }
            RngVersion::V2 => {
                let draws = FateDrawsV2::new(RngKeyPrefix::new(seed, RngPurpose::Fate), from, now);
                config.fate(loss, draws.draws(to, ordinal))
            }
        }
    }

    /// Whether every message arrives exactly once. `false` if parts of the network have settings of
    /// their own, whatever these are.
    #[inline]
    pub(crate) fn is_perfect(&self) -> bool {
        let NetworkConfig { loss_ppm, duplicate_ppm, .. } = self.config;
        loss_ppm == 0 && duplicate_ppm == 0 && self.is_connected() && !self.has_overrides()
    }

    /// Whether every link is open.
    #[inline]
    pub(crate) fn is_connected(&self) -> bool {
        self.sides.is_none() && self.cuts.is_empty()
    }
}

/// The key that all messages of one sender at one instant have in common, in the version of the
/// draws in which it is hashed once for all of them.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FateDrawsV2(RngKeyPrefix);

impl FateDrawsV2 {
    #[inline]
    pub(crate) fn new(fates: RngKeyPrefix, from: NodeId, now: Time) -> Self {
        Self(fates.with(from.0.into()).with(now.0))
    }

    /// The generator of one message for each purpose.
    #[inline(always)]
    pub(crate) fn draws(self, to: NodeId, ordinal: u16) -> impl Fn(RngPurpose) -> KeyedRng {
        let rng = self.0.with(u64::from(to.0) << 16 | u64::from(ordinal)).rng();
        move |purpose| rng.skip(word_index(purpose))
    }
}

/// The first part of the keys of all messages, one for each purpose.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FateKeys {
    loss: RngKeyPrefix,
    duplicate: RngKeyPrefix,
    latency: RngKeyPrefix,
}

impl FateKeys {
    pub(crate) fn new(seed: u64) -> Self {
        let key = |purpose| RngKeyPrefix::new(seed, purpose);
        let (loss, duplicate) = (key(RngPurpose::Loss), key(RngPurpose::Duplicate));
        Self { loss, duplicate, latency: key(RngPurpose::Latency) }
    }

    /// The key for one purpose.
    #[inline]
    pub(crate) fn key(&self, purpose: RngPurpose) -> RngKeyPrefix {
        match purpose {
            RngPurpose::Loss => self.loss,
            RngPurpose::Duplicate => self.duplicate,
            _ => self.latency,
        }
    }

    /// The keys with one more part.
    #[inline]
    pub(crate) fn with(&self, word: u64) -> Self {
        let Self { loss, duplicate, latency } = self;
        let (loss, duplicate) = (loss.with(word), duplicate.with(word));
        Self { loss, duplicate, latency: latency.with(word) }
    }
}

/// Renumbers the sides in the order of their first members, without gaps.
fn renumber(sides: &mut [u8]) {
    let mut seen: Vec<u8> = Vec::new();
    for side in sides {
        let place = seen.iter().position(|known| known == side).unwrap_or_else(|| {
            seen.push(*side);
            seen.len() - 1
        });
        *side = u8::try_from(place).expect("renumbering adds no side");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_partition_blocks_both_directions_and_a_cut_link_one() {
        let mut network = Network::default();
        let [one, two, three] = [NodeId(0), NodeId(1), NodeId(2)];
        assert!(network.partition(&[vec![two]], 3));
        assert!(network.is_cut(one, two) && network.is_cut(two, three));
        assert!(!network.is_cut(one, three));
        assert_eq!(network.sides(), [vec![one, three], vec![two]]);
        assert!(network.heal() && !network.heal());
        assert!(network.cut_link(one, two) && !network.cut_link(one, two));
        assert!(network.is_cut(one, two) && !network.is_cut(two, one));
        assert!(network.heal_link(one, two) && !network.heal_link(one, two));
        assert!(
            !network.partition(&[vec![one, two, three]], 3),
            "a partition with one side changes nothing"
        );
        assert!(network.partition(&[vec![one]], 3) && !network.partition(&[], 3));
        assert!(network.is_cut(one, two), "and leaves the partition that is there");
    }

    #[test]
    fn the_random_fates_never_change() {
        let latency = SpanRange::new(Span(0), Span(999_999));
        let config =
            NetworkConfig { latency, duplicate_ppm: 1_000_000, ..NetworkConfig::default() };
        let network = Network::new(config, &[]);
        let drawn = |rng_version| {
            let fate = network.fate((42, rng_version), NodeId(3), NodeId(1), Time(1_000), 2);
            [Some(fate.latency.0), fate.copy.map(|copy| copy.0)]
        };
        assert_eq!(drawn(RngVersion::V1), [Some(838_057), Some(102_920)]);
        assert_eq!(drawn(RngVersion::V2), [Some(560_546), Some(631_844)]);
    }

    #[test]
    fn loss_and_duplication_do_not_change_the_latency() {
        for rng_version in [RngVersion::V1, RngVersion::V2] {
            let mut network = Network::default();
            let fate = |network: &Network, to, ordinal| {
                network.fate((1, rng_version), NodeId(0), NodeId(to), Time(5), ordinal)
            };
            let before = fate(&network, 1, 0);
            network.config.loss_ppm = 500_000;
            assert_eq!(fate(&network, 1, 0).latency, before.latency, "loss is drawn separately");
            network.config.duplicate_ppm = 1_000_000;
            let duplicated = fate(&network, 1, 0);
            assert_eq!(duplicated.latency, before.latency, "and so is duplication");
            assert!(duplicated.copy.is_some_and(|copy| copy != duplicated.latency), "and the copy");
            assert_ne!(fate(&network, 1, 1).latency, before.latency);
            assert_ne!(fate(&network, 2, 0).latency, before.latency);
        }
    }
}
