//! `docs/scenario.schema.json` is generated: its keys and their descriptions from the manual, what
//! belongs to a protocol from the catalogue. `FAULTLINE_UPDATE=1` writes it anew.
//!
//! The tests here hold the keys against the reader of scenarios, and
//! `tests/page/scenario-schema.test.mjs` validates files with the schema.

mod inputs;
mod keys;
mod protocols;
mod values;

use super::generated::assert_current;
use super::scenario_examples::open;
use serde::Deserialize;
use serde_json::{Map, Value, json};

/// An object whose JSON is longer has a line for each key.
const LINE_BYTES_MAX: usize = 240;

fn schema() -> Value {
    let mut definitions = values::definitions();
    definitions.extend(keys::definitions());
    let mut schema = definitions.remove("scenario").expect("it is the first table");
    definitions["input"] = inputs::with_kinds(definitions["input"].take());
    let conditions = schema["allOf"].as_array_mut().expect("some keys are required");
    conditions.extend(protocols::add_all(&mut definitions));
    schema["$schema"] = json!("http://json-schema.org/draft-07/schema#");
    schema["title"] = json!("A scenario of Faultline");
    schema["description"] =
        json!("Generated from docs/scenarios.md, docs/stories.md and the code.");
    schema["properties"]["$schema"] = json!({ "type": "string" });
    schema["definitions"] = definitions.into();
    schema
}

fn write(value: &Value, indent: &str) -> String {
    let (line, inner) = (value.to_string(), format!("{indent} "));
    let entry =
        |(key, value): (&String, &Value)| format!("{}:{}", json!(key), write(value, &inner));
    let (open, items, close): (_, Vec<String>, _) = match value {
        _ if line.len() <= LINE_BYTES_MAX => return line,
        Value::Object(entries) => ('{', entries.iter().map(entry).collect(), '}'),
        Value::Array(items) if items.iter().any(Value::is_object) => {
            ('[', items.iter().map(|item| write(item, &inner)).collect(), ']')
        }
        _ => return line,
    };
    format!("{open}\n{inner}{}\n{indent}{close}", items.join(&format!(",\n{inner}")))
}

/// The schemas that others refer to, by their names.
type Definitions = Map<String, Value>;

#[test]
fn the_schema_is_current() {
    assert_current("docs/scenario.schema.json", &(write(&schema(), "") + "\n"));
}

#[test]
fn the_reader_accepts_and_refuses_the_same_spellings_as_the_schema() {
    #[derive(Deserialize)]
    struct Spellings {
        accepted: Vec<String>,
        refused: Vec<String>,
    }
    let spellings: Spellings = toml::from_str(include_str!("spellings.toml")).expect("it is TOML");
    for text in spellings.accepted {
        open(&text).unwrap_or_else(|error| panic!("{text}: {error}"));
    }
    for text in spellings.refused {
        assert!(text.parse::<toml::Table>().is_ok() && open(&text).is_err(), "{text}");
    }
}
