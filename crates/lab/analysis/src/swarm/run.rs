//! A run of a swarm, slice by slice, with the counts of each.

use super::SwarmEntry;
use faultline_kernel::{Digest, NodeId, ProtocolInfo, Span, Time};
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::scenario::TIME_MAX;
use faultline_scenario::scenario::protocol_entry::ProtocolEntry;
use faultline_scenario::scenario::swarm_validation::DEFAULT_SLICE;
use faultline_scenario::{Error, Input, Scenario};
use faultline_sim::swarm::{DynSwarm, SLICES_MAX, SliceCounts, StopReason, TimeModel};
use faultline_sim::{ScheduledInput, SimConfig};
use faultline_swarms::SwarmConfig;

/// A run of a scenario as a swarm.
pub struct SwarmRun {
    pub(crate) protocol: &'static ProtocolEntry,
    pub(crate) swarm: Box<dyn DynSwarm>,
    time_model: TimeModel,
    slice_length: Span,
    /// The run ends here.
    end: Time,
    slices: Vec<SliceCounts>,
    /// Whether a part of the next slice has been played.
    mid_slice: bool,
    /// Whether no event is left, or there are as many slices as there may be.
    over: bool,
}

/// How far a call of [`SwarmRun::step`] came.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SliceProgress {
    /// The budget ran out within a slice.
    InProgress,
    /// One more slice is complete.
    SliceDone,
    /// The run is over.
    Finished,
}

impl SwarmRun {
    /// Begins a run.
    ///
    /// # Errors
    /// What is wrong with the scenario, or that it is no swarm.
    pub fn begin(scenario: &Scenario) -> Result<Self, Error> {
        scenario.check()?;
        let protocol = protocol_catalogue::protocol(&scenario.protocol)?;
        let no_swarm =
            || Error::new("this is not a swarm: it has no time = \"cycles\" or \"timed\"");
        let (time_model, swarm_entry) =
            scenario.time.zip(SwarmEntry::find(protocol.about.id)).ok_or_else(no_swarm)?;
        let slice_length = scenario.slice_us.unwrap_or(DEFAULT_SLICE);
        let members = protocol.members(scenario)?;
        let disks = protocol.decode_disks(scenario, members)?;
        let mut inputs = protocol.decode_inputs(&scenario.inputs, members)?;
        inputs.sort_by_key(|input| input.at);
        let network = scenario.network.config();
        let recipe = SwarmConfig {
            setup: SimConfig {
                seed: scenario.seed,
                rng_version: scenario.rng_version(),
                network,
                overrides: scenario.network.overrides()?,
                clock_rates: scenario.network.clock_rates(),
                ..SimConfig::default()
            },
            knobs: &protocol.values(scenario)?,
            disks,
            inputs,
            time_model,
            slice: slice_length,
        };
        let swarm = (swarm_entry.factory)(recipe).map_err(Error::new)?;
        let (slices, mid_slice, over) = (Vec::new(), false, false);
        let end = scenario.until_us.unwrap_or(TIME_MAX);
        Ok(Self { protocol, swarm, time_model, slice_length, end, slices, mid_slice, over })
    }

    /// Plays to the end of the next slice, or until about `budget` messages and timers are handled.
    pub fn step(&mut self, budget: u64) -> SliceProgress {
        if self.over || self.played() > self.slice_at(self.end) {
            return SliceProgress::Finished;
        }
        let next = self.played();
        match self.swarm.advance(self.time_of(next), budget) {
            StopReason::Budget => {
                self.mid_slice = true;
                return SliceProgress::InProgress;
            }
            StopReason::SliceLimit => {
                self.over = true;
                return SliceProgress::Finished;
            }
            StopReason::Quiescent => self.over = true,
            StopReason::Time => {}
        }
        self.mid_slice = false;
        self.slices.push(self.swarm.slice(next as usize));
        SliceProgress::SliceDone
    }

    /// Plays to the end of the slice that contains this time, or to the end of the run.
    pub fn play_until(&mut self, time: Time) {
        let last = self.slice_at(time);
        while self.played() <= last && self.step(u64::MAX) != SliceProgress::Finished {}
    }

    /// How many slices are complete.
    #[must_use]
    pub fn played(&self) -> u32 {
        u32::try_from(self.slices.len()).expect("a run has at most 100,000 slices")
    }

    /// The counts of the complete slices.
    #[must_use]
    pub fn slices(&self) -> &[SliceCounts] {
        &self.slices
    }

    /// Whether the run is over.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.over || self.played() > self.slice_at(self.end)
    }

    /// Whether a part of the next slice has been played.
    pub(crate) fn is_mid_slice(&self) -> bool {
        self.mid_slice
    }

    /// How many nodes there are.
    #[must_use]
    pub fn count(&self) -> u32 {
        self.swarm.count()
    }

    /// How many nodes are down at the end of a slice.
    #[must_use]
    pub fn down(&self, slice: &SliceCounts) -> u32 {
        self.count() - slice.roles.iter().sum::<u32>()
    }

    /// The description of the protocol.
    #[must_use]
    pub fn about(&self) -> &'static ProtocolInfo {
        self.protocol.about
    }

    /// How time passes.
    #[must_use]
    pub(crate) fn time_model(&self) -> TimeModel {
        self.time_model
    }

    /// The length of a slice.
    #[must_use]
    pub(crate) fn slice_length(&self) -> Span {
        self.slice_length
    }

    /// The time to which the counts of a slice belong: the time of a cycle, or the end of a slice.
    #[must_use]
    pub fn time_of(&self, slice: u32) -> Time {
        let number = u64::from(slice) + u64::from(self.time_model == TimeModel::EventDriven);
        Time(number.saturating_mul(self.slice_length.0))
    }

    /// The slice that contains a time.
    #[must_use]
    pub fn slice_at(&self, time: Time) -> u32 {
        let number = self.unclamped_slice_at(time).min(SLICES_MAX as u64 - 1);
        u32::try_from(number).expect("a run has at most 100,000 slices")
    }

    /// The same without the limit on slices.
    fn unclamped_slice_at(&self, time: Time) -> u64 {
        match self.time_model {
            TimeModel::Cycles => time.0 / self.slice_length.0,
            TimeModel::EventDriven => time.0.saturating_sub(1) / self.slice_length.0,
        }
    }

    /// Whether the run had to end before this time because it has as many slices as there may be.
    #[must_use]
    pub fn is_truncated_before(&self, time: Time) -> bool {
        let max = SLICES_MAX as u64;
        !self.over
            && u64::from(self.played()) == max
            && self.unclamped_slice_at(time.min(self.end)) >= max
    }

    /// Adds an input that acts later in the run.
    pub(crate) fn add_input(&mut self, at: Time, input: &Input) -> Result<(), Error> {
        let input = self.protocol.decode_input(input, self.count() as usize)?;
        let input = ScheduledInput { at, after: None, input };
        self.swarm.add_input(input).map_err(Error::new)?;
        self.over = false;
        Ok(())
    }

    /// The slice in which an input of this time acts. One between two cycles acts in the later one.
    pub fn slice_of_input(&self, at: Time) -> u32 {
        match self.time_model {
            TimeModel::Cycles => self.slice_at(Time(at.0.saturating_add(self.slice_length.0 - 1))),
            TimeModel::EventDriven => self.slice_at(at),
        }
    }

    /// What is equal if two runs are: the counts of all slices as little-endian 32-bit words, then
    /// the present role of each node as a byte.
    #[must_use]
    pub fn canonical(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        for slice in &self.slices {
            let SliceCounts { sends, copies, deliveries, losses, timers, roles, roles_entered } =
                slice;
            let counts = [sends, copies, deliveries, losses, timers].into_iter();
            let counts = counts.chain(roles).chain(roles_entered);
            bytes.extend(counts.flat_map(|count| count.to_le_bytes()));
        }
        let begin = bytes.len();
        bytes.resize(begin + self.count() as usize, 0);
        self.swarm.write_roles(NodeId(0), &mut bytes[begin..]);
        bytes
    }

    /// A hash of [`SwarmRun::canonical`].
    #[must_use]
    pub fn check_value(&self) -> String {
        let mut digest = Digest::default();
        digest.bytes(&self.canonical());
        faultline_scenario::scenario::saved_run::check_text(digest.value())
    }

    /// Plays a scenario to the end of its golden file, else to its own end, else to `default_end`.
    ///
    /// # Errors
    /// What is wrong with the scenario, or that it is no swarm.
    pub fn of(scenario: &Scenario, default_end: Time) -> Result<Self, Error> {
        let mut run = Self::begin(scenario)?;
        run.play_until(scenario.golden_us.or(scenario.until_us).unwrap_or(default_end));
        Ok(run)
    }
}
