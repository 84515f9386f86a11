//! Settings for parts of the network: a data centre that is far away, a link that loses messages, a
//! node with a slow disk.
//!
//! ```text
//! [[network.overrides]]
//! groups = [["n1", "n2"], ["n3"]]   # or node = "n3", or from = "n1" and to = "n3"
//! latency_us = [80_000, 90_000]
//! ```
//!
//! If several apply to a message, the most specific wins: a link before a node, a node before
//! groups, groups before the whole network; of two nodes or two sets of groups, the later one.
//! Inputs (`do = "latency"`, `"loss"`, `"duplication"`, `"disk"`) name a part of the network
//! by the same keys, and follow the same order; `on = false` removes a setting.

use crate::scenario::Network;
use crate::scenario::input_validation::check_input;
use crate::{Error, Input};
use faultline_kernel::{NodeId, ProtocolInfo, Span, SpanRange};
use faultline_sim::{GROUP_OVERRIDES_MAX, MessageScope, Override};
use serde::{Deserialize, Serialize};

/// How many overrides a scenario may have.
pub(crate) const OVERRIDES_MAX: usize = 1_000;

/// The settings for a part of the network, or for one node, at the beginning.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScopedNetwork {
    /// All messages that this node sends and receives, its disk, and its clock.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeId>,
    /// Messages between nodes of different groups, such as data centres.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub groups: Option<Vec<Vec<NodeId>>>,
    /// Messages from this node
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<NodeId>,
    /// to this one,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<NodeId>,
    /// and in the other direction as well.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub both: Option<bool>,
    /// The shortest and the longest time that a message takes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub latency_us: Option<[u64; 2]>,
    /// How many of a million messages are lost.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub loss_ppm: Option<u32>,
    /// How many of a million messages arrive twice.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub duplicate_ppm: Option<u32>,
    /// With `node`: the shortest and the longest time that a write to its disk takes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disk_us: Option<[u64; 2]>,
    /// With `node`: the rate of its clock in millionths; 1 000 000 is the normal one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rate_ppm: Option<u32>,
}

impl ScopedNetwork {
    /// Every node that it names.
    pub fn nodes(&self) -> Vec<NodeId> {
        let groups = self.groups.iter().flatten().flatten();
        [self.node, self.from, self.to].iter().flatten().chain(groups).copied().collect()
    }

    /// The settings for messages and disks.
    pub(crate) fn settings(&self) -> Result<Vec<Override>, &'static str> {
        let range = |[min, max]: [u64; 2]| SpanRange { min: Span(min), max: Span(max) };
        let link = (self.from, self.to, self.both);
        let scope = MessageScope::from_keys(self.node, self.groups.as_ref(), link)?;
        let scope = || scope.clone().ok_or("it needs one of: node, groups, from and to");
        let mut settings = Vec::new();
        if let Some(latency) = self.latency_us {
            settings.push(Override::Latency(scope()?, Some(range(latency))));
        }
        if let Some(ppm) = self.loss_ppm {
            settings.push(Override::Loss(scope()?, Some(ppm)));
        }
        if let Some(ppm) = self.duplicate_ppm {
            settings.push(Override::Duplication(scope()?, Some(ppm)));
        }
        if let Some(disk) = self.disk_us {
            let node = self.node.ok_or("disk_us needs node")?;
            settings.push(Override::Disk(node, Some(range(disk))));
        }
        Ok(settings)
    }
}

impl Network {
    /// The settings for parts of the network and for single disks.
    pub fn overrides(&self) -> Result<Vec<Override>, Error> {
        let settings = self.overrides.iter().map(ScopedNetwork::settings);
        let settings = settings.collect::<Result<Vec<_>, _>>().map_err(Error::new)?;
        Ok(settings.into_iter().flatten().collect())
    }

    /// The clocks that are fast or slow, with their rates in millionths.
    pub fn clock_rates(&self) -> Vec<(NodeId, u32)> {
        self.overrides.iter().filter_map(|part| part.node.zip(part.rate_ppm)).collect()
    }
}

/// Checks every override like the input that does the same.
pub(crate) fn check_overrides(
    overrides: &[ScopedNetwork],
    about: &ProtocolInfo,
    members: usize,
) -> Result<(), Error> {
    let check = |part: &ScopedNetwork| {
        let settings = part.settings().map_err(Error::new)?;
        if let Some(rate_ppm) = part.rate_ppm {
            let node = part.node.ok_or_else(|| Error::new("rate_ppm needs node"))?;
            check_input(&Input::Clock { node, rate_ppm }, about, members)?;
        } else if settings.is_empty() {
            return Err(Error::new("it has no setting, such as latency_us"));
        }
        let check = |setting| check_input(&Input::Override(setting), about, members);
        settings.into_iter().try_for_each(check)
    };
    for (place, part) in overrides.iter().enumerate() {
        check(part).map_err(|error| error.within(place).within("overrides"))?;
    }
    let of_groups = overrides.iter().filter(|part| part.groups.is_some()).count();
    if overrides.len() > OVERRIDES_MAX || of_groups > GROUP_OVERRIDES_MAX {
        let message = format!(
            "at most {OVERRIDES_MAX} are allowed, {GROUP_OVERRIDES_MAX} of them with groups"
        );
        return Err(Error::new(message).within("overrides"));
    }
    Ok(())
}
