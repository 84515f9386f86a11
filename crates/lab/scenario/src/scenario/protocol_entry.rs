//! A protocol without its types: tables and a few function pointers.
//!
//! This and its function in `worlds` are all that is compiled once for each protocol.

use super::guest::Guest;
use crate::base::error::{NO_FORM_FITS, quoted};
use crate::base::read_json::read;
use crate::base::unknown_names::nearest_first;
use crate::{Error, Input};
use faultline_kernel::{
    Damage, DamageKind, DamageValue, Knob, Metric, OpKind, Operation, Protocol, ProtocolConfig,
    ProtocolInfo, ProtocolRequest, RequestView, Spread,
};
use faultline_sim::{ErasedValue, ScheduledInput};
use faultline_worlds::WorldFactory;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::rc::Rc;

/// A protocol, as the lab sees it.
pub struct ProtocolEntry {
    /// Its id, roles, messages and other tables.
    pub about: &'static ProtocolInfo,
    /// Its settings.
    pub knobs: &'static [Knob],
    /// The names of the values of knobs that choose.
    pub(crate) choices: &'static [(&'static str, &'static [&'static str])],
    /// The switches that give a rule another wording.
    pub(crate) rule_changes: &'static [Knob],
    /// Knobs that older versions had.
    pub(crate) retired_knobs: &'static [&'static str],
    /// What it measures beside the general metrics.
    pub metrics: &'static [Metric],
    /// The fields of a node that can be damaged.
    pub damages: &'static [DamageKind],
    /// How to tell which nodes know the news, if it spreads some.
    pub spread: Option<&'static Spread>,
    /// How many nodes there are with these knobs, or how the knobs contradict each other.
    pub members: fn(&[u64]) -> Result<usize, &'static str>,
    pub(crate) world: WorldFactory,
    pub(crate) decode_disk: fn(&Value) -> Result<ErasedValue, Error>,
    decode_request: fn(&Value) -> Result<ErasedValue, Error>,
    encode_request: fn(&ErasedValue) -> Value,
    request_view: fn(&ErasedValue) -> RequestView,
    /// A request of each kind, as a scenario writes it.
    pub example_requests: fn() -> Vec<Value>,
    operation: fn(&ErasedValue) -> Option<Operation>,
    /// The request for an operation, as a scenario writes it.
    pub request_for: fn(&Operation) -> Option<Value>,
    /// How many of a hundred sample requests read; `None` if clients do not read and write.
    pub sample_reads: fn() -> Option<u64>,
    /// For a protocol outside the catalogue: its hooks.
    pub guest: Option<&'static Guest>,
}

impl ProtocolEntry {
    pub(crate) const fn of<P: Protocol>(world: WorldFactory) -> Self {
        Self {
            about: const { &P::INFO },
            knobs: P::Config::KNOBS,
            choices: P::Config::CHOICES,
            rule_changes: P::Config::RULE_CHANGES,
            retired_knobs: P::Config::RETIRED,
            metrics: P::METRICS,
            damages: P::DAMAGES,
            spread: P::SPREAD,
            members: members::<P>,
            world,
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
            guest: None,
        }
    }

    /// A protocol outside the catalogue, whose worlds these hooks make.
    pub(crate) const fn guest<P: Protocol>(hooks: &'static Guest) -> Self {
        Self { guest: Some(hooks), ..Self::of::<P>(|_| Err("its knobs do not determine a world")) }
    }

    /// What a request says, as a scenario writes it.
    pub fn view_request(&self, request: &Value) -> Result<RequestView, Error> {
        (self.decode_request)(request).map(|request| (self.request_view)(&request))
    }

    /// What a request does to shared data, if it does anything of the kind.
    pub fn operation_of(&self, request: &Value) -> Option<Operation> {
        (self.operation)(&(self.decode_request)(request).ok()?)
    }

    /// Reads the request of an input, or checks its damage.
    pub fn decode_input(
        &self,
        input: &Input,
        members: usize,
    ) -> Result<faultline_sim::Input<ErasedValue>, Error> {
        if let Input::Damage { ref damage, .. } = *input {
            self.check_damage(damage, members)?;
        }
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

    fn check_damage(&self, damage: &Damage, members: usize) -> Result<(), Error> {
        let Some(kind) = self.damages.iter().find(|kind| kind.field == damage.field) else {
            let known: Vec<&str> = self.damages.iter().map(|kind| kind.field).collect();
            let (field, names) = (quoted(&damage.field), nearest_first(&damage.field, &known));
            let message = match known.is_empty() {
                true => format!("no field of {} can be damaged", self.about.id),
                false => format!("“{field}” cannot be damaged; these can: {names}"),
            };
            return Err(Error::new(message).within("field"));
        };
        let (key, problem) = match (kind.is_per_peer, damage.about, kind.value) {
            (true, None, _) => ("field", "it needs about, such as \"n3\""),
            (false, Some(_), _) => ("about", "this field is not about another node"),
            (.., DamageValue::Number) if damage.number(0, u64::MAX).is_err() => {
                ("value", "it must be a number from 0 to 1000000")
            }
            (.., DamageValue::Node | DamageValue::Source) if damage.node(members).is_err() => {
                ("value", "there is no such node")
            }
            _ if damage.text().is_err() => ("value", "it may have at most 15 bytes"),
            _ => return Ok(()),
        };
        Err(Error::new(problem).within(key))
    }

    /// Whether a request is wrong in a way for which its reader names no cause.
    pub(crate) fn has_no_form_for(&self, request: &Value) -> bool {
        (self.decode_request)(request).is_err_and(|error| error.message() == NO_FORM_FITS)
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

    /// Reads the requests of these inputs, and checks their damages.
    pub fn decode_inputs(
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
    pub fn encode_input(&self, input: &faultline_sim::Input<ErasedValue>) -> Input {
        let written: Result<_, std::convert::Infallible> =
            input.try_map(|request| Ok((self.encode_request)(request)));
        let Ok(written) = written;
        written
    }

    /// Whether the newest version has this knob.
    pub fn has_knob(&self, id: &str) -> bool {
        self.knobs.iter().any(|knob| knob.id == id)
    }

    /// Whether a knob is a switch that breaks a rule or gives it another wording.
    pub fn alters_rule(&self, knob: &Knob) -> bool {
        knob.breaks.is_some() || self.rule_changes.iter().any(|change| change.id == knob.id)
    }
}

/// A request as a scenario file has it: `{ put = "x", value = 1 }`.
fn as_toml(request: &Value) -> String {
    let Some(fields) = request.as_object() else { return request.to_string() };
    let fields: Vec<String> = fields.iter().map(|(key, it)| format!("{key} = {it}")).collect();
    format!("{{ {} }}", fields.join(", "))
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

fn decode<T: DeserializeOwned + 'static>(value: &Value) -> Result<ErasedValue, Error> {
    read::<T>(value).map(|read| Rc::new(read) as ErasedValue)
}

fn request_of<P: Protocol>(request: &ErasedValue) -> &P::Request {
    request.downcast_ref().expect("a request is read by the protocol that it goes to")
}
