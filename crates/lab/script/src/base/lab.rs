//! What a script needs of the lab, which knows the protocols and reads scenarios.

use super::vocabulary::Vocabulary;
use faultline_kernel::{Knob, ProtocolInfo};
use faultline_sim::{ErasedValue, Input, Run, ScheduledInput};
use serde_json::Value;

/// The lab. Each error is a sentence for the author of the script.
pub trait Lab {
    /// Whether this is the id or an alias of a protocol.
    fn has_protocol(&self, name: &str) -> bool;

    /// The protocol with this id or alias.
    ///
    /// # Errors
    /// If there is none, or it is not loaded.
    fn protocol(&self, name: &str) -> Result<ProtocolFacts, String>;

    /// The id and the value of a knob that is set with these words.
    ///
    /// # Errors
    /// If the knob does not take this value.
    fn knob(&self, protocol: &str, name: &str, value: &str) -> Result<(String, u64), String>;

    /// The names of a knob's values, if they have any.
    fn choices(&self, protocol: &str, knob: &str) -> Vec<String>;

    /// Whether a knob holds the number of a node, or 0 for none.
    fn holds_node(&self, protocol: &str, knob: &str) -> bool;

    /// The ids of the labels in the pictures of a protocol.
    fn labels(&self, protocol: &str) -> Vec<&'static str>;

    /// How many nodes there are with these values of all knobs.
    ///
    /// # Errors
    /// How the values contradict each other.
    fn members(&self, protocol: &str, values: &[u64]) -> Result<usize, String>;

    /// The run of a scenario, before anything has happened.
    ///
    /// # Errors
    /// What is wrong with the scenario.
    fn start(&self, scenario: &Value) -> Result<Run, String>;

    /// An input in the form that a run of so many nodes takes.
    ///
    /// # Errors
    /// What is wrong with it.
    fn decode(
        &self,
        protocol: &str,
        input: &Input<Value>,
        members: usize,
    ) -> Result<Input<ErasedValue>, String>;

    /// The scenario that `from` names or carries: its shown branch, with planned inputs only.
    ///
    /// # Errors
    /// Why no script can start from it.
    fn origin(&self, written: &str) -> Result<Value, String>;

    /// The names that `from` takes for the playgrounds.
    fn playgrounds(&self) -> Vec<String>;

    /// Reads one of the inputs of a scenario.
    ///
    /// # Errors
    /// What is wrong with it.
    fn read_input(&self, input: &Value) -> Result<ScheduledInput<Value>, String>;

    /// A scenario whose number of nodes was changed, without its story and all that is about nodes
    /// which it no longer has.
    ///
    /// # Errors
    /// What is wrong with it.
    fn resized(&self, scenario: Value) -> Result<Value, String>;

    /// What the pictures of a scenario call each node, in the reader's language and in English.
    fn shown_names(&self, scenario: &Value) -> Vec<[String; 2]>;

    /// Checks something that a step points at, in a run of so many nodes.
    ///
    /// # Errors
    /// What is wrong with it.
    fn check_target(&self, target: &str, members: usize) -> Result<(), String>;

    /// The kind by which a task allows an input.
    fn input_kind(&self, input: &Input<Value>) -> Option<&'static str>;

    /// Examples of the protocol's requests, if this one has none of their forms.
    fn examples_instead(&self, protocol: &str, request: &Value) -> Option<Vec<Value>>;

    /// Whether nothing is missing at the end of a link. Its protocol need not be loaded.
    fn is_whole_link(&self, link: &str) -> bool;

    /// These names as a list for an error, with the nearest to the wanted one first.
    fn nearest_first(&self, wanted: &str, known: &[&str]) -> String;
}

/// What the lab knows of a protocol.
pub struct ProtocolFacts {
    /// Its roles, messages, timers and properties.
    pub about: &'static ProtocolInfo,
    /// Its words. Programs, recordings and diagrams have none.
    pub vocabulary: Option<&'static Vocabulary>,
    /// Its knobs.
    pub knobs: &'static [Knob],
    /// The knobs that follow from the name by which it was called, as from `3pc`.
    pub settings: Vec<(String, u64)>,
    /// The ids of the fields of its nodes and of its messages.
    pub fields: Vec<&'static str>,
    /// The ids of its views, with `graph` among them.
    pub views: Vec<&'static str>,
}
