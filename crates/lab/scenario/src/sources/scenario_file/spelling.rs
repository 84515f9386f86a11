//! Gives the keys and values of a scenario the one spelling that [`crate::Scenario`] reads. What is
//! not understood stays as it is, and the reader says what is wrong with it.

use super::values::{ambiguous_time, read_knob, read_span, switch, whole_number, without_unit};
use crate::Error;
use crate::base::error::quoted;
use crate::base::typography::{is_dash, is_invisible};
use crate::catalogue::protocol_catalogue;
use crate::catalogue::protocol_names::ProtocolName;
use crate::scenario::migrations::dotted_ballots;
use crate::scenario::protocol_entry::ProtocolEntry;
use crate::sources::library;
use faultline_kernel::NodeId;
use faultline_script::amounts;
use serde_json::{Map, Value};

/// The keys of times, without their `_us`.
const TIMES: [&str; 21] = [
    "at", "open", "begin", "until", "golden", "slice", "every", "from", "timeout", "min", "max",
    "by", "latency", "disk", "waiting", "sent", "time", "awake", "start", "within", "settle",
];
/// The keys whose values are ids, which have no capitals.
const IDS: [&str; 18] = [
    "view", "time", "do", "node", "about", "of", "from", "to", "client", "groups", "timer", "role",
    "property", "broken", "using", "up", "focus", "subject",
];
const REQUIRED: [&str; 4] = ["format", "protocol", "version", "seed"];
const SWITCHES: [&str; 7] = ["both", "on", "random", "holds", "all_up", "in_script", "copy"];
/// The keys whose values are numbers, beside times and those that end in `ppm`.
const NUMBERS: [&str; 20] = [
    "format",
    "rng",
    "version",
    "seed",
    "count",
    "clients",
    "nodes",
    "nodes_max",
    "after",
    "after_steps",
    "events",
    "steps",
    "ordinal",
    "id",
    "parent",
    "branch",
    "interventions_max",
    "down",
    "kbps",
    "queue",
];

/// The scenario as a program would have written it. `name` is what it calls its protocol.
pub(super) fn respell(scenario: &Value, name: Option<ProtocolName>) -> Result<Value, Error> {
    let protocol = name.and_then(|name| protocol_catalogue::protocol(name.id).ok());
    let mut respelled = Speller { protocol }.value("", scenario)?;
    for (knob, value) in library::variant_settings(name)? {
        let keys = respelled.as_object_mut();
        let config = keys.map(|keys| keys.entry("config").or_insert(Map::new().into()));
        if let Some(Value::Object(config)) = config {
            config.entry(knob).or_insert(value.into());
        }
    }
    if let Some(protocol) = protocol {
        dotted_ballots::renumber(&mut respelled, protocol)?;
    }
    Ok(respelled)
}

/// The list of a premise, which may be a single id, spelt as keys are.
fn settings(value: &Value) -> Value {
    let items = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
    items.iter().map(|it| it.as_str().map_or_else(|| it.clone(), |id| key(id).into())).collect()
}

/// A key in lower case, with underscores between its words.
pub fn key(written: &str) -> String {
    id(written, '_')
}

/// A key without its unit: what stays the same when it is respelled.
pub(super) fn stem(written: &str) -> String {
    split_unit(&key(written)).0.to_owned()
}

fn split_unit(key: &str) -> (&str, Option<&str>) {
    match key.rsplit_once('_') {
        Some((stem, unit @ ("us" | "ms" | "s"))) => (stem, Some(unit)),
        _ => (key, None),
    }
}

fn id(written: &str, separator: char) -> String {
    let letter = |it: char| match it {
        it if is_dash(it) || it.is_whitespace() || it == '_' => separator,
        it => it.to_ascii_lowercase(),
    };
    written.trim().chars().filter(|it| !is_invisible(*it)).map(letter).collect()
}

struct Speller {
    protocol: Option<&'static ProtocolEntry>,
}

impl Speller {
    /// The value of the key `name`, or an item of it.
    fn value(&self, name: &str, value: &Value) -> Result<Value, Error> {
        Ok(match (name, value) {
            ("request", _) => self.request(value),
            (_, Value::Object(entries)) => self.table(name, entries)?.into(),
            (_, Value::Array(items)) => list(items, &|item| self.value(name, item))?,
            ("protocol", _) => self.protocol.map_or_else(|| value.clone(), |it| it.about.id.into()),
            _ => scalar(name, value).unwrap_or_else(|| value.clone()),
        })
    }

    fn table(&self, name: &str, entries: &Map<String, Value>) -> Result<Map<String, Value>, Error> {
        let mut table = Map::new();
        for (written, value) in entries {
            // Programs write `null` for a title or a list that they do not have.
            if name.is_empty() && value.is_null() && !REQUIRED.contains(&&**written) {
                continue;
            }
            let within = |error: Error| error.within(&**written);
            let (key, value) = self.entry(name, key(written), value).map_err(within)?;
            if table.contains_key(&key) {
                let message = format!("{} is there twice, in two spellings", quoted(&key));
                return Err(within(Error::new(message)));
            }
            table.insert(key, value);
        }
        if table.get("field").is_some_and(|field| field == "role")
            && let Some(Value::String(role)) = table.get_mut("value")
        {
            *role = id(role, '-');
        }
        if table.get("do").is_some_and(|kind| kind == "damage") {
            respell_damage(&mut table);
        }
        Ok(table)
    }

    /// A key of the table `table`, with its value.
    fn entry(&self, table: &str, key: String, value: &Value) -> Result<(String, Value), Error> {
        let (stem, unit) = split_unit(&key);
        let is_time = match (table, stem, unit) {
            ("config", ..) => return self.knob(key, value),
            ("point" | "also", "on", None) => return Ok((key, targets(value))),
            ("", "premise", None) => return Ok((key, settings(value))),
            ("names" | "places" | "moved_from", ..) => return Ok((key, value.clone())),
            ("disks", ..) => return Ok((key, disk(value)?)),
            // Without a unit these are the model of time, a moment, and a node.
            ("", "time", None) | ("branches", "at", None) => false,
            (_, "from", None) => table == "load",
            _ => TIMES.contains(&stem),
        };
        if is_time {
            return Ok(([stem, "_us"].concat(), time(stem, unit, value)?));
        }
        let value = self.value(&key, value)?;
        Ok((key, value))
    }

    fn knob(&self, key: String, value: &Value) -> Result<(String, Value), Error> {
        let text = match value {
            Value::Bool(value) => Some(value.to_string()),
            _ => text_of(value),
        };
        match self.protocol.zip(text) {
            Some((protocol, text)) => {
                read_knob(protocol.about.id, &key, &text).map(|(id, value)| (id, value.into()))
            }
            // The error is about the protocol then.
            None if self.protocol.is_none() => Ok((key, 0.into())),
            None => Ok((key, value.clone())),
        }
    }

    /// The first spelling of a request that its protocol takes. Only the protocol knows which of
    /// the values are ids or numbers, and which are data and keep their capitals.
    fn request(&self, written: &Value) -> Value {
        let is_read =
            |request: &Value| self.protocol.is_some_and(|it| it.view_request(request).is_ok());
        let respelled = |value: &Value| match value.as_str() {
            // `X` may be meant as another variable than `x`.
            Some(text) if text.len() > 1 && whole_number(text).is_none() => id(text, '-').into(),
            _ => number(value).map_or_else(|| value.clone(), Value::from),
        };
        let mut spellings = vec![written.clone(), respelled(written)];
        if let Some(fields) = written.as_object().filter(|fields| fields.len() <= FIELDS_MAX) {
            for changed in 0..1_usize << fields.len() {
                let field = |(place, (name, value)): (usize, (&String, &Value))| {
                    (
                        key(name),
                        if changed >> place & 1 == 1 { respelled(value) } else { value.clone() },
                    )
                };
                let mut request = Map::new();
                request.extend(fields.iter().enumerate().map(field));
                spellings.extend((request.len() == fields.len()).then(|| request.into()));
            }
        }
        spellings.into_iter().find(is_read).unwrap_or_else(|| written.clone())
    }
}

/// The field of the input `damage` is an id, and its value is always a text.
fn respell_damage(input: &mut Map<String, Value>) {
    if let Some(Value::String(field)) = input.get_mut("field") {
        *field = id(field, '-');
    }
    if let Some(value) = input.get_mut("value").filter(|value| value.is_number()) {
        *value = value.to_string().into();
    }
}

/// Of a request with more fields no other spelling is tried.
const FIELDS_MAX: usize = 4;

fn list(items: &[Value], read: &dyn Fn(&Value) -> Result<Value, Error>) -> Result<Value, Error> {
    let item = |(place, item)| read(item).map_err(|error| error.within(place));
    items.iter().enumerate().map(item).collect::<Result<Vec<Value>, Error>>().map(Value::from)
}

/// A value that is neither a list nor a table, if it has another spelling.
fn scalar(name: &str, value: &Value) -> Option<Value> {
    if IDS.contains(&name) {
        Some(id(value.as_str()?, '-').into())
    } else if name == "field" {
        Some(value.as_str()?.trim().to_ascii_lowercase().into())
    } else if SWITCHES.contains(&name) {
        switch(&text_of(value)?).map(Value::from)
    } else if name.ends_with("ppm") {
        number(value).or_else(|| amounts::share(value.as_str()?).map(u64::from)).map(Value::from)
    } else if NUMBERS.contains(&name) {
        number(value).map(Value::from)
    } else {
        None
    }
}

/// What a step points at. One thing needs no list. Only a label or a text keeps its capitals,
/// hyphens and inner spaces.
fn targets(value: &Value) -> Value {
    let target = |value: &Value| {
        let Some(written) = value.as_str() else { return value.clone() };
        let (part, rest) = written.split_at(written.find([':', '#']).unwrap_or(written.len()));
        let (sign, text) = rest.split_at(rest.len().min(1));
        [&key(part).replace('_', ""), sign, text.trim()].concat().into()
    };
    match value {
        Value::Array(items) => items.iter().map(target).collect(),
        Value::String(_) => Value::Array(vec![target(value)]),
        _ => value.clone(),
    }
}

/// A disk has the keys of its protocol. Of them times and the names of nodes are respelled.
fn disk(value: &Value) -> Result<Value, Error> {
    let Value::Object(entries) = value else {
        return value.as_array().map_or_else(|| Ok(value.clone()), |items| list(items, &disk));
    };
    let mut table = Map::new();
    for (name, value) in entries {
        let node = value.as_str().map(key).filter(|it| NodeId::parse(it).is_some());
        let (key, value) = match (split_unit(name), node) {
            ((stem, unit), _) if unit == Some("us") || name == "at" && value.is_string() => {
                ([stem, "_us"].concat(), time(stem, unit, value))
            }
            (("voted_for", _), Some(node)) => (name.clone(), Ok(node.into())),
            _ => (name.clone(), disk(value)),
        };
        if table.insert(key, value.map_err(|error| error.within(&**name))?).is_some() {
            return Err(Error::new("it is there twice, in two spellings").within(&**name));
        }
    }
    Ok(table.into())
}

/// A time, or a list of times, in microseconds. `unit` is that of its key.
fn time(stem: &str, unit: Option<&str>, value: &Value) -> Result<Value, Error> {
    if let Value::Array(items) = value {
        return list(items, &|item| time(stem, unit, item));
    }
    let text = text_of(value)
        .filter(|_| value.is_string() || unit != Some("us") || number(value).is_some());
    let Some(text) = text else { return Ok(value.clone()) };
    if let Some(ends) = amounts::ends(&text).filter(|_| matches!(stem, "latency" | "disk")) {
        return list(&ends.map(Value::from), &|end| time(stem, unit, end));
    }
    if let Some(error) = ambiguous_time(&text, unit.unwrap_or_default()) {
        return Err(error);
    }
    let is_bare = text.trim_end().ends_with(|it: char| it.is_ascii_digit());
    let span = read_span(&[&*text, if is_bare { unit.unwrap_or("s") } else { "" }].concat());
    match span {
        Some(span) if !is_bare || unit.is_some() || span.0 == 0 => Ok(span.0.into()),
        Some(_) => Err(without_unit(&text, stem, &[stem, "_us"].concat())),
        None => Err(Error::new(format!(
            "“{}” is not a time in whole microseconds; write 10s, 1.5s, 250ms or 300us",
            quoted(&text)
        ))),
    }
}

/// A text, or a number as a text.
fn text_of(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(written) => {
            Some(number(value).map_or(written.to_string(), |it| it.to_string()))
        }
        _ => None,
    }
}

/// A whole number, also if it is written as `"5"` or `5.0`.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "it is whole and fits")]
fn number(value: &Value) -> Option<u64> {
    /// Above it a float stands for several whole numbers.
    const EXACT_MAX: f64 = 9_007_199_254_740_991.0;
    let float = value.as_f64().filter(|it| (0.0..=EXACT_MAX).contains(it) && it.fract() == 0.0);
    value.as_u64().or(float.map(|it| it as u64)).or_else(|| whole_number(value.as_str()?))
}
