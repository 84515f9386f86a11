//! Translates the first scenario of the library into Rust, so that the page can open it without the
//! code that reads scenarios. `src/scenario/written.rs` includes the result.
//!
//! Only the keys of a plain story are translated. A scenario with any other key is read from its
//! JSON instead, which makes the first load of the page larger.

use crate::ScenarioFile;
use toml::{Table, Value};

/// The keys of the scenario itself. A question mark follows those whose field is an `Option`.
const SCENARIO_KEYS: &str = "format protocol version title known_as summary seed open_us? \
    until_us? golden_us? inputs steps expect";

/// The type of the table under a key, and all of its own keys.
fn table_under(key: &str) -> Option<(&'static str, &'static str)> {
    Some(match key {
        "steps" => ("WrittenStep", "at_us text point? focus? question? exercise?"),
        "point" => ("Pointer", "on words?"),
        "question" => ("WrittenQuestion", "text known_as answers because"),
        "answers" => ("WrittenAnswer", "text known_as if?"),
        "exercise" => (
            "WrittenExercise",
            "text interventions_max? goal using start_us? within_us? hint shows",
        ),
        "goal" => ("WrittenGoal", "broken? role? nodes? waiting_us? all_up down? up settle_us?"),
        "if" | "expect" => {
            ("Expectation", "at_us node? field? of? value? role? nodes? property? holds?")
        }
        _ => return None,
    })
}

/// The source of an `Option<CompiledScenario>`.
pub(crate) fn source(protocol: &str, first: Option<ScenarioFile>, in_chunks: bool) -> String {
    let translated = first.and_then(|ScenarioFile { id, mut text, .. }| {
        if in_chunks {
            // The JSON of the page has no expectations either.
            text.remove("expect");
        }
        let fields = fields(&text, SCENARIO_KEYS)?;
        Some(format!(
            "Some(CompiledScenario {{ protocol: {protocol:?}, id: {id:?}, make: || \
             WrittenScenario {{ {fields} rng: RNG, ..Default::default() }}.into() }})"
        ))
    });
    translated.unwrap_or_else(|| "None".to_owned())
}

/// A field for each of `keys`; `None` if the table has another key.
fn fields(table: &Table, keys: &str) -> Option<String> {
    let mut unused = table.clone();
    let mut source = String::new();
    for marked in keys.split(' ') {
        let key = marked.trim_end_matches('?');
        let value = match unused.remove(key) {
            Some(value) if key == marked => expression(key, &value)?,
            Some(value) => format!("Some({})", expression(key, &value)?),
            None => "Default::default()".to_owned(),
        };
        source += &format!("{}: {value},\n", if key == "if" { "condition" } else { key });
    }
    unused.is_empty().then_some(source)
}

fn expression(key: &str, value: &Value) -> Option<String> {
    Some(match value {
        Value::String(id) if ["node", "of", "up"].contains(&key) => {
            format!("NodeId({})", id.strip_prefix('n')?.parse::<u32>().ok()?.checked_sub(1)?)
        }
        Value::String(text) => format!("String::from({text:?})"),
        Value::Integer(time) if key.ends_with("_us") => format!("Time({time})"),
        Value::Integer(number) => number.to_string(),
        Value::Boolean(switch) => switch.to_string(),
        Value::Array(items) => {
            let items: Option<Vec<_>> = items.iter().map(|item| expression(key, item)).collect();
            format!("vec![{}]", items?.join(", "))
        }
        Value::Table(table) if key == "inputs" => request(table.clone())?,
        Value::Table(table) => {
            let (name, keys) = table_under(key)?;
            format!("{name} {{ {} }}", fields(table, keys)?)
        }
        Value::Float(_) | Value::Datetime(_) => return None,
    })
}

/// An input, if it is a request.
fn request(mut input: Table) -> Option<String> {
    input.remove("do").filter(|kind| kind.as_str() == Some("request"))?;
    let at = expression("at_us", &input.remove("at_us")?)?;
    let request = serde_json::to_string(&input.remove("request")?).ok()?;
    let node = fields(&input, "node")?;
    Some(format!(
        "ScheduledInput {{ at: {at}, after: None, input: faultline_sim::Input::Request {{ {node} \
         request: Some(serde_json::json!({request})), client: None, timeout: None }} }}"
    ))
}
