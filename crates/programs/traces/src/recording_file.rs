//! Reads the file of a recording, and says in our own words what is wrong with a damaged one.

use crate::text::json_problem;
use faultline_foreign::recording::{Event, FORMAT, Node, Recording};
use faultline_foreign::{Verdict, excerpt};
use serde::de::DeserializeOwned;
use serde_json::Value;

pub(crate) fn read(text: &str) -> Result<Recording, String> {
    Recording::from_json(text).map_err(|error| {
        let advice = "make it again with faultline test or faultline import";
        damage(text).map_or(error, |what| format!("the recording is damaged: {what}; {advice}"))
    })
}

/// What is wrong with its JSON, or with the form of one of its parts.
fn damage(text: &str) -> Option<String> {
    let file: Value = match serde_json::from_str(text) {
        Ok(file) => file,
        Err(error) if error.is_eof() => return Some("it is cut off".to_owned()),
        Err(error) => {
            return Some(format!("line {}: {}", error.line(), json_problem(text, &error)));
        }
    };
    if file["recording"].as_u64().is_some_and(|format| format != u64::from(FORMAT)) {
        return None;
    }
    let is_texts = |list: &Value| list.as_array().is_some_and(|it| it.iter().all(Value::is_string));
    let keys = [
        ("recording", "the number 1", file["recording"].is_u64()),
        ("title", "a text", file["title"].is_string()),
        ("source", "a text", file["source"].is_string()),
        ("timed", "true or false", file["timed"].is_boolean()),
        ("remarks", "a list of texts", file.get("remarks").is_none_or(is_texts)),
        (
            "verdict",
            "a validity with findings and figures",
            is::<Option<Verdict>>(&file["verdict"]),
        ),
        ("nodes", "a list", file["nodes"].is_array()),
        ("events", "a list", file["events"].is_array()),
    ];
    let wrong_key = keys.iter().find(|(.., is_right)| !is_right);
    let wrong_key = wrong_key.map(|(key, form, _)| format!("“{key}” must be {form}"));
    let twice =
        || serde_json::from_str::<Recording>(text).is_err().then(|| "it has a key twice".into());
    wrong_key
        .or_else(|| wrong_item::<Node>(&file["nodes"], "node", "a name and a class"))
        .or_else(|| wrong_item::<Event>(&file["events"], "event", "at_us, do and the keys of that"))
        .or_else(twice)
}

fn wrong_item<T: DeserializeOwned>(list: &Value, noun: &str, needs: &str) -> Option<String> {
    let (number, item) = (1..).zip(list.as_array()?).find(|(_, item)| !is::<T>(item))?;
    Some(format!("{noun} {number} needs {needs}, and is {}", excerpt(&item.to_string())))
}

fn is<T: DeserializeOwned>(value: &Value) -> bool {
    T::deserialize(value).is_ok()
}
