//! A protocol without its types: tables and a few function pointers.
//!
//! This and the simulator's `DynProtocol` are all that is compiled once for each protocol.

use crate::base::error::NO_FORM_FITS;
use crate::base::read_json::read;
use crate::base::unknown_names::nearest_first;
use crate::run::scenario_run::ScenarioRun;
use crate::scenario::Branch;
use crate::scenario::input_validation::check_bounds;
use crate::scenario::stored_positions::first_late_note;
use crate::{Error, Input, Scenario};
use faultline_kernel::{
    EarlierOperation, Knob, Metric, NodeId, OpKind, Operation, Protocol, ProtocolConfig,
    ProtocolInfo, ProtocolRequest, RequestView,
};
use faultline_sim::{ErasedValue, Recipe, Run, ScheduledInput, SimConfig, World};
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::rc::Rc;

/// A protocol, as the lab sees it.
pub(crate) struct ProtocolEntry {
    pub(crate) about: &'static ProtocolInfo,
    pub(crate) knobs: &'static [Knob],
    /// The names of the values of knobs that choose.
    pub(crate) choices: &'static [(&'static str, &'static [&'static str])],
    /// Knobs that older versions had.
    retired_knobs: &'static [&'static str],
    pub(crate) metrics: &'static [Metric],
    /// How many nodes there are with these knobs, or how the knobs contradict each other.
    members: fn(&[u64]) -> Result<usize, &'static str>,
    /// Makes a world with these knobs, and says what its disks hold of shared data. A node without
    /// a disk here gets an empty one.
    world: MakeWorld,
    decode_disk: fn(&Value) -> Result<ErasedValue, Error>,
    decode_request: fn(&Value) -> Result<ErasedValue, Error>,
    encode_request: fn(&ErasedValue) -> Value,
    request_view: fn(&ErasedValue) -> RequestView,
    /// A request of each kind, as a scenario writes it.
    pub(crate) example_requests: fn() -> Vec<Value>,
    operation: fn(&ErasedValue) -> Option<Operation>,
    /// The request for an operation, as a scenario writes it.
    pub(crate) request_for: fn(&Operation) -> Option<Value>,
    /// How many of a hundred sample requests read; `None` if clients do not read and write.
    pub(crate) sample_reads: fn() -> Option<u64>,
}

type MakeWorld = fn(SimConfig, &[u64], &[Option<ErasedValue>]) -> Result<NewWorld, &'static str>;

type NewWorld = (World, Vec<EarlierOperation>);

impl ProtocolEntry {
    pub(crate) const fn of<P: Protocol>() -> Self {
        Self {
            about: const { &P::INFO },
            knobs: P::Config::KNOBS,
            choices: P::Config::CHOICES,
            retired_knobs: P::Config::RETIRED,
            metrics: P::METRICS,
            members: members::<P>,
            world: world::<P>,
            decode_disk: decode::<P::Disk>,
            decode_request: decode::<P::Request>,
            encode_request: |request| {
                let written = serde_json::to_value(request_of::<P>(request));
                written.expect("a request that was read can be written")
            },
            request_view: |request| request_of::<P>(request).view(),
            example_requests: || {
                let written = |request| serde_json::to_value(request).expect("it can be written");
                P::Request::examples().iter().map(written).collect()
            },
            operation: |request| request_of::<P>(request).operation(),
            request_for: |operation| {
                serde_json::to_value(P::Request::for_operation(operation)?).ok()
            },
            sample_reads: sample_reads::<P>,
        }
    }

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
    pub(crate) fn members(&self, scenario: &Scenario) -> Result<usize, Error> {
        let values = self.values(scenario)?;
        (self.members)(&values).map_err(invalid_config)
    }

    /// A run in which nothing has happened yet.
    pub(crate) fn open(
        &'static self,
        scenario: &Scenario,
        check_properties: bool,
    ) -> Result<ScenarioRun, Error> {
        if scenario.is_swarm() {
            return Err(Error::new("this is a swarm, which has counts and no events"));
        }
        let values = self.values(scenario)?;
        let members = (self.members)(&values).map_err(invalid_config)?;
        let mut disks = vec![None; members];
        let mut given_disks = Vec::new();
        for (node, disk) in self.decode_disks(scenario, members)? {
            disks[node.index()] = Some(disk);
            given_disks.push(node);
        }
        let setup = SimConfig {
            seed: scenario.seed,
            rng_version: scenario.rng_version(),
            network: scenario.network.config(),
            overrides: scenario.network.overrides()?,
            clock_rates: scenario.network.clock_rates(),
            workload: scenario.workload,
            check_properties,
        };
        let inputs = self.decode_inputs(&scenario.inputs, members);
        let inputs = inputs.map_err(|error| error.within("inputs"))?;
        let (world, earlier) = (self.world)(setup, &values, &disks).map_err(invalid_config)?;
        let world = world.with_counting(scenario.counting, first_late_note(self.about.id));
        Ok(ScenarioRun {
            run: Run::new(world, inputs),
            protocol: self,
            given_disks: given_disks.into(),
            earlier_operations: earlier.into(),
        })
    }

    /// What a request says, as a scenario writes it.
    pub(crate) fn view_request(&self, request: &Value) -> Result<RequestView, Error> {
        (self.decode_request)(request).map(|request| (self.request_view)(&request))
    }

    /// What a request does to shared data, if it does anything of the kind.
    pub(crate) fn operation_of(&self, request: &Value) -> Option<Operation> {
        (self.operation)(&(self.decode_request)(request).ok()?)
    }

    /// Reads the request of an input, if it has one.
    pub(crate) fn decode_input(
        &self,
        input: &Input,
        members: usize,
    ) -> Result<faultline_sim::Input<ErasedValue>, Error> {
        let decode = |request: &Value| {
            let request = (self.decode_request)(request).map_err(|it| self.with_examples(it))?;
            let nodes = (self.request_view)(&request).args;
            let missing = nodes.into_iter().find_map(|value| match value {
                faultline_kernel::Value::Node(node) if node.index() >= members => Some(node),
                _ => None,
            });
            match missing {
                None => Ok(request),
                Some(node) => {
                    Err(Error::new(format!("there is no {node}; the last node is n{members}")))
                }
            }
        };
        input.try_map(|request| decode(request).map_err(|error| error.within("request")))
    }

    /// Adds the requests that there are to an error that names no cause.
    fn with_examples(&self, error: Error) -> Error {
        if error.message() != NO_FORM_FITS {
            return error;
        }
        let examples: Vec<String> = (self.example_requests)().iter().map(as_toml).collect();
        let (id, examples) = (self.about.id, examples.join(", "));
        Error::new(format!("{id} has no request with these keys and values; it has {examples}"))
    }

    pub(crate) fn decode_inputs(
        &self,
        inputs: &[ScheduledInput<Value>],
        members: usize,
    ) -> Result<Vec<ScheduledInput<ErasedValue>>, Error> {
        let decode = |(place, scheduled): (usize, &ScheduledInput<Value>)| {
            let &ScheduledInput { at, after, ref input } = scheduled;
            let input = self.decode_input(input, members).map_err(|error| error.within(place))?;
            Ok(ScheduledInput { at, after, input })
        };
        inputs.iter().enumerate().map(decode).collect()
    }

    /// Writes the request of an input, if it has one.
    pub(crate) fn encode_input(&self, input: &faultline_sim::Input<ErasedValue>) -> Input {
        let written: Result<_, std::convert::Infallible> =
            input.try_map(|request| Ok((self.encode_request)(request)));
        let Ok(written) = written;
        written
    }

    /// The disks that a scenario writes.
    pub(crate) fn decode_disks(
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

    /// Whether the newest version has this knob.
    pub(crate) fn has_knob(&self, id: &str) -> bool {
        self.knobs.iter().any(|knob| knob.id == id)
    }

    /// The values of all knobs, each within its bounds.
    pub(crate) fn values(&self, scenario: &Scenario) -> Result<Vec<u64>, Error> {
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
    fn unknown_knob(&self, id: &str) -> Error {
        let mut known: Vec<&str> = self.knobs.iter().map(|knob| knob.id).collect();
        let mut sizes =
            crate::catalogue::protocol_catalogue::protocols().map(|protocol| protocol.knobs[0].id);
        let names = if sizes.any(|size| size == id) {
            let size = known.remove(0);
            format!("{size}, {}", nearest_first(id, &known))
        } else {
            nearest_first(id, &known)
        };
        Error::new(format!("{} has no such knob; it has {names}", self.about.id))
    }
}

/// A request as a scenario file has it: `{ put = "x", value = 1 }`.
fn as_toml(request: &Value) -> String {
    let Some(fields) = request.as_object() else { return request.to_string() };
    let fields: Vec<String> = fields.iter().map(|(key, it)| format!("{key} = {it}")).collect();
    format!("{{ {} }}", fields.join(", "))
}

fn invalid_config(contradiction: &str) -> Error {
    Error::new(contradiction).within("config")
}

/// How many nodes there are. For a million equal nodes no list of members is made.
fn members<P: Protocol>(values: &[u64]) -> Result<usize, &'static str> {
    let config = P::Config::from_values(values)?;
    let equals = config.population().map(|(count, _)| count as usize);
    Ok(equals.unwrap_or_else(|| config.members().len()))
}

fn sample_reads<P: Protocol>() -> Option<u64> {
    let operations: Vec<Operation> =
        (0..100).filter_map(|count| P::Request::sample(count).operation()).collect();
    let read = Operation { kind: OpKind::Read, name: None, ..*operations.first()? };
    P::Request::for_operation(&read)?;
    Some(operations.iter().filter(|it| it.kind == OpKind::Read).count() as u64)
}

fn world<P: Protocol>(
    setup: SimConfig,
    values: &[u64],
    disks: &[Option<ErasedValue>],
) -> Result<NewWorld, &'static str> {
    let config = P::Config::from_values(values)?;
    let disk = |disk: &Option<ErasedValue>| {
        disk.as_ref().and_then(|disk| disk.downcast_ref()).cloned().unwrap_or_default()
    };
    let disks: Vec<P::Disk> = disks.iter().map(disk).collect();
    let earlier = P::earlier_operations(&config, &disks);
    Ok((World::new(Recipe::<P> { setup, config, disks }), earlier))
}

fn decode<T: DeserializeOwned + 'static>(value: &Value) -> Result<ErasedValue, Error> {
    read::<T>(value).map(|read| Rc::new(read) as ErasedValue)
}

fn request_of<P: Protocol>(request: &ErasedValue) -> &P::Request {
    request.downcast_ref().expect("a request is read by the protocol that it goes to")
}
