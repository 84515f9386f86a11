//! Reads a scenario from JSON.

use crate::base::read_json::{parse, read};
use crate::scenario::JSON_BYTES_MAX;
use crate::scenario::guest::{Spelling, hooks_of};
use crate::scenario::migrations::stored_positions::read_step_keys;
use crate::scenario::node_ranges;
use crate::{Error, Scenario};
use serde_json::Value;

impl Scenario {
    /// Reads a scenario and checks it.
    ///
    /// # Errors
    /// What is wrong, and at which key. A scenario that is accepted cannot fail later.
    pub fn from_json(text: &str) -> Result<Self, Error> {
        if text.len() > JSON_BYTES_MAX {
            return Err(Error::new(format!(
                "the scenario has {} bytes; {JSON_BYTES_MAX} are allowed",
                text.len()
            )));
        }
        if !text.trim_start().starts_with('{') {
            return Err(Error::new("this is not a JSON object: a scenario file begins with {"));
        }
        Self::from_value(&parse(text)?)
    }

    /// Reads a scenario that was parsed, and checks it.
    ///
    /// # Errors
    /// See [`Self::from_json`].
    pub fn from_value(value: &Value) -> Result<Self, Error> {
        let mut changed = read_step_keys(value)?;
        if let Some(guest) = value.get("protocol").and_then(Value::as_str).and_then(hooks_of) {
            (guest.respell)(changed.get_or_insert_with(|| value.clone()), Spelling::Ids)?;
        }
        let value = changed.as_ref().unwrap_or(value);
        match value.get("time") {
            Some(_) => node_ranges::read(value)?.checked(),
            None => read::<Self>(value)?.checked(),
        }
    }
}
