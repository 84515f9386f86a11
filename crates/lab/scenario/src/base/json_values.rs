//! Inputs and values in the form that they have in JSON.

use faultline_kernel::Value;
use serde_json::Value as Json;

/// An input whose request, if it has one, is still JSON.
pub type Input = faultline_sim::Input<serde_json::Value>;

/// A value as exports and histories write it.
pub fn value_to_json(value: Value) -> Json {
    match value {
        Value::Nothing => Json::Null,
        Value::Number(number) => number.into(),
        Value::Node(node) => node.to_string().into(),
        Value::Span(span) => span.0.into(),
        Value::Word(word) => word.into(),
        Value::Label(label) => label.as_str().into(),
    }
}
