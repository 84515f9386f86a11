//! The steps of a transaction as JSON, such as `[["r", 5, [1, 2]], ["append", 5, 3]]`.

use super::super::whole;
use crate::message::excerpt;
use faultline_check::transactions::{DataType, MicroOp};
use serde_json::Value;
use std::collections::BTreeMap;

/// The first number that stands for something other than itself.
const FIRST_OTHER: u64 = 1 << 63;

/// Reads steps. Keys and values may be any JSON, and the checker takes numbers for them.
pub(super) struct StepReader {
    pub(super) data_type: DataType,
    /// The number of each key or value that is not a whole number, by its JSON.
    numbers: BTreeMap<String, u64>,
    /// Their JSON, in the order of their numbers.
    texts: Vec<String>,
}

impl StepReader {
    pub(super) fn new(data_type: DataType) -> Self {
        Self { data_type, numbers: BTreeMap::new(), texts: Vec::new() }
    }

    /// The word with which a write begins.
    pub(super) fn write_word(&self) -> &'static str {
        if self.data_type == DataType::List { "append" } else { "w" }
    }

    /// The steps of a request or reply, or what is wrong with them as a part of a sentence.
    pub(super) fn read(&mut self, body: &Value) -> Result<Vec<MicroOp>, String> {
        let steps = body.get("txn").and_then(list).ok_or("it has no list “txn”")?;
        steps.iter().map(|step| self.read_step(step)).collect()
    }

    /// The JSON that a number stands for.
    pub(super) fn text(&self, number: u64) -> String {
        match number.checked_sub(FIRST_OTHER) {
            Some(index) => excerpt(&self.texts[index as usize]),
            None => number.to_string(),
        }
    }

    fn read_step(&mut self, step: &Value) -> Result<MicroOp, String> {
        let quoted = || excerpt(&step.to_string());
        let Some([function, key, value]) = list(step) else {
            return Err(format!("the step {} is not a list of function, key and value", quoted()));
        };
        let (key, write) = (self.number(key), self.write_word());
        if function == write {
            return Ok(MicroOp::Write { key, value: self.number(value) });
        }
        if function != "r" {
            return Err(format!("the step {} must begin with “r” or “{write}”", quoted()));
        }
        let values = match self.data_type {
            DataType::Register if !value.is_null() => std::slice::from_ref(value),
            _ => list(value)
                .ok_or_else(|| format!("the read {} must have a list or null", quoted()))?,
        };
        Ok(MicroOp::Read { key, values: values.iter().map(|value| self.number(value)).collect() })
    }

    fn number(&mut self, value: &Value) -> u64 {
        whole(value).filter(|number| *number < FIRST_OTHER).unwrap_or_else(|| {
            *self.numbers.entry(value.to_string()).or_insert_with_key(|text| {
                self.texts.push(text.clone());
                FIRST_OTHER + self.texts.len() as u64 - 1
            })
        })
    }
}

/// Go writes a list without items as `null`, and Maelstrom accepts that.
fn list(value: &Value) -> Option<&[Value]> {
    match value {
        Value::Array(items) => Some(items),
        Value::Null => Some(&[]),
        _ => None,
    }
}
