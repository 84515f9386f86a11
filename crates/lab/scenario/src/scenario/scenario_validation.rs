//! Checks a whole scenario: its versions, its names, its times and its branches.

use crate::Error;
use crate::catalogue::protocol_catalogue;
use crate::scenario::input_validation::{check_inputs, check_network, check_time, check_workload};
use crate::scenario::scoped_network::check_overrides;
use crate::scenario::story::check_steps;
use crate::scenario::swarm_validation;
use crate::scenario::{BRANCHES_MAX, Branch, FORMAT, Scenario};
use faultline_kernel::{ProtocolInfo, RngVersion};

impl Scenario {
    /// Checks every number and every name, so that nothing can fail later.
    ///
    /// # Errors
    /// What is wrong and where.
    pub fn check(&self) -> Result<(), Error> {
        self.check_versions()?;
        let protocol = protocol_catalogue::protocol(&self.protocol)
            .map_err(|error| error.within("protocol"))?;
        check_network(&self.network).map_err(|error| error.within("network"))?;
        let members = protocol.members(self)?;
        check_overrides(&self.network.overrides, protocol.about, members)
            .map_err(|error| error.within("network"))?;
        if let Some(workload) = &self.workload {
            check_workload(workload, members).map_err(|error| error.within("load"))?;
        }
        swarm_validation::check(self, protocol)?;
        check_inputs(&self.inputs, protocol.about, members)
            .map_err(|error| error.within("inputs"))?;
        self.check_branches(protocol.about, members)?;
        protocol.check(self, members)?;
        self.check_times()?;
        self.staging.check(members)?;
        self.staging.check_premise(protocol).map_err(|error| error.within("premise"))?;
        check_steps(self, protocol.about, members).map_err(|error| error.within("steps"))?;
        for (place, expected) in self.expect.iter().enumerate() {
            let checked = expected.check(protocol.about, members);
            checked.map_err(|error| error.within(place).within("expect"))?;
        }
        Ok(())
    }

    fn check_versions(&self) -> Result<(), Error> {
        if self.format != FORMAT {
            let message = format!("{} is unknown; this release reads {FORMAT}", self.format);
            return Err(Error::new(message).within("format"));
        }
        if RngVersion::from_number(self.rng).is_none() {
            return Err(Error::new(format!("{} is unknown; it is 1 or 2", self.rng)).within("rng"));
        }
        let newest =
            protocol_catalogue::protocol(&self.protocol).map(|protocol| protocol.about.version);
        match newest {
            Ok(newest) if !(1..=newest).contains(&self.version) => {
                let (version, protocol) = (self.version, &self.protocol);
                Err(Error::new(format!(
                    "it was made with version {version} of {protocol}; this release has {newest}"
                ))
                .within("version"))
            }
            _ => Ok(()),
        }
    }

    fn check_times(&self) -> Result<(), Error> {
        check_time("open_us", self.open_us)?;
        check_time("until_us", self.until_us)?;
        check_time("golden_us", self.golden_us)?;
        check_time("moment", self.moment.map(|moment| moment.time))?;
        check_time("end", self.end.map(|end| end.time))?;
        Ok(())
    }

    fn check_branches(&self, about: &ProtocolInfo, members: usize) -> Result<(), Error> {
        if self.branches.len() > BRANCHES_MAX {
            let message = format!("at most {BRANCHES_MAX} are allowed");
            return Err(Error::new(message).within("branches"));
        }
        let mut known = vec![0];
        for (place, branch) in self.branches.iter().enumerate() {
            let checked = branch.check(&known, about, members);
            checked.map_err(|error| error.within(place).within("branches"))?;
            known.push(branch.id);
        }
        match known.contains(&self.branch) {
            true => Ok(()),
            false => {
                Err(Error::new(format!("there is no branch {}", self.branch)).within("branch"))
            }
        }
    }
}

impl Branch {
    /// Checks a branch against the ids of those before it.
    fn check(&self, known: &[u32], about: &ProtocolInfo, members: usize) -> Result<(), Error> {
        if !known.contains(&self.parent) {
            let message = format!("there is no branch {} before this one", self.parent);
            return Err(Error::new(message).within("parent"));
        }
        if known.contains(&self.id) {
            return Err(Error::new(format!("there is a branch {} already", self.id)).within("id"));
        }
        check_time("at", Some(self.at.time))?;
        check_time("end", self.end.map(|end| end.time))?;
        check_inputs(&self.inputs, about, members).map_err(|error| error.within("inputs"))
    }
}
