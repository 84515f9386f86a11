//! The parts of a scenario that only its protocol can read: knobs, disks and requests.

use super::input_validation::check_bounds;
use super::{Branch, Scenario};
use crate::Error;
use crate::base::unknown_names::nearest_first;
use crate::catalogue::protocol_catalogue;
use crate::scenario::protocol_entry::ProtocolEntry;
use faultline_kernel::{Knob, NodeId};
use faultline_sim::ErasedValue;
use serde_json::Value;

impl ProtocolEntry {
    /// Checks what only the protocol can read: disks and requests.
    pub(crate) fn check(&self, scenario: &Scenario, members: usize) -> Result<(), Error> {
        self.decode_disks(scenario, members)?;
        self.decode_inputs(&scenario.inputs, members).map_err(|error| error.within("inputs"))?;
        for (place, Branch { inputs, .. }) in scenario.branches.iter().enumerate() {
            let decoded = self.decode_inputs(inputs, members);
            decoded.map_err(|error| error.within("inputs").within(place).within("branches"))?;
        }
        Ok(())
    }

    /// How many nodes there are.
    pub fn members(&self, scenario: &Scenario) -> Result<usize, Error> {
        let values = self.values(scenario)?;
        match self.guest {
            Some(guest) => (guest.members)(scenario, &values),
            None if scenario.program.is_empty() => {
                (self.members)(&values).map_err(|contradiction| {
                    let switch = self.switch_that_allows(&values).map(|place| self.knobs[place].id);
                    let advice = switch.map(|id| ["; to try it anyway, set ", id, " = 1"].concat());
                    invalid_config(&[contradiction, &advice.unwrap_or_default()].concat())
                })
            }
            None => Err(Error::new("only the protocol code runs one").within("program")),
        }
    }

    /// For values that are refused because they give up a guarantee: the place of the switch that
    /// breaks the rule, and so allows them.
    pub fn switch_that_allows(&self, values: &[u64]) -> Option<usize> {
        (0..self.knobs.len()).filter(|place| self.knobs[*place].breaks.is_some()).find(|place| {
            let mut values = values.to_vec();
            values[*place] = 1;
            (self.members)(&values).is_ok()
        })
    }

    /// The disks that a scenario writes.
    pub fn decode_disks(
        &self,
        scenario: &Scenario,
        members: usize,
    ) -> Result<Vec<(NodeId, ErasedValue)>, Error> {
        let decode = |(name, disk): (&String, &Value)| {
            let node = NodeId::parse(name).filter(|node| node.index() < members);
            let node = node.ok_or_else(|| {
                Error::new(format!("there is no such node; the last one is n{members}"))
            });
            let decoded = node.and_then(|node| Ok((node, (self.decode_disk)(disk)?)));
            decoded.map_err(|error| error.within(&**name).within("disks"))
        };
        scenario.disks.iter().map(decode).collect()
    }

    /// The values of all knobs, each within its bounds.
    pub fn values(&self, scenario: &Scenario) -> Result<Vec<u64>, Error> {
        let older = scenario.version < self.about.version;
        for id in scenario.config.keys() {
            let ignored = older && self.retired_knobs.contains(&id.as_str());
            if !self.has_knob(id) && !ignored {
                return Err(self.unknown_knob(id).within(&**id).within("config"));
            }
        }
        let value = |knob: &Knob| {
            let value = scenario.config.get(knob.id).copied().unwrap_or(knob.default);
            let Knob { id, min, max, max_in_swarm, .. } = *knob;
            let max = if scenario.is_swarm() { max_in_swarm } else { max };
            if value > max && value <= max_in_swarm {
                let message = format!(
                    "{value} is more than {max}, which needs a swarm: set time = \"cycles\" or \
                     time = \"timed\", and the run keeps counts instead of events"
                );
                return Err(Error::new(message).within(id).within("config"));
            }
            let checked = check_bounds(id, value, min, max);
            checked.map(|()| value).map_err(|error| error.within("config"))
        };
        self.knobs.iter().map(value).collect()
    }

    /// The first knob of a protocol is how many nodes it has: a user who calls that by the name
    /// which another protocol has for it is told the right one first.
    pub(super) fn unknown_knob(&self, id: &str) -> Error {
        let mut known: Vec<&str> = self.knobs.iter().map(|knob| knob.id).collect();
        let mut sizes = protocol_catalogue::protocols().map(|protocol| protocol.knobs[0].id);
        let names = if sizes.any(|size| size == id) {
            let size = known.remove(0);
            format!("{size}, {}", nearest_first(id, &known))
        } else {
            nearest_first(id, &known)
        };
        Error::new(format!("{} has no such knob; it has {names}", self.about.id))
    }
}

/// The error of knobs that contradict each other.
pub(crate) fn invalid_config(contradiction: &str) -> Error {
    Error::new(contradiction).within("config")
}
