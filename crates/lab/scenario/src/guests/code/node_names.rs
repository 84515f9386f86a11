//! Files and links call the members what the program calls them: `n0`, `c1`, `seq-kv`. The ids of
//! the lab count from `n1`, so they are put in when a scenario is read, and taken out when it is
//! written.

use crate::Error;
use crate::base::error::quoted;
use crate::scenario::guest::Spelling;
use faultline_code::Config;
use faultline_kernel::NodeId;
use serde_json::Value;

/// The keys of a scenario below which nodes are named, and the keys there that name them.
const PARTS: [&str; 6] = ["network", "inputs", "branches", "steps", "expect", "subject"];
const NODE_KEYS: [&str; 8] = ["node", "from", "to", "about", "of", "groups", "up", "subject"];
/// The tables whose keys are nodes.
const TABLES: [&str; 4] = ["disks", "names", "places", "moved_from"];

pub(super) fn respell(scenario: &mut Value, wanted: Spelling) -> Result<(), Error> {
    let [nodes, clients] = ["nodes", "clients"].map(|knob| scenario["config"][knob].as_u64());
    let names = Config::names(nodes, clients, scenario["program"].as_str().unwrap_or_default());
    let speller = Speller { names, wanted };
    for key in PARTS {
        if let Some(part) = scenario.get_mut(key) {
            speller.value(key, part).map_err(|error| error.within(key))?;
        }
    }
    for key in TABLES {
        let Some(Value::Object(table)) = scenario.get_mut(key) else { continue };
        for (node, value) in std::mem::take(table) {
            table.insert(speller.node(&node).map_err(|it| it.within(&*node).within(key))?, value);
        }
    }
    Ok(())
}

struct Speller {
    names: Vec<String>,
    wanted: Spelling,
}

impl Speller {
    /// The value of a key, or an item of it.
    fn value(&self, key: &str, value: &mut Value) -> Result<(), Error> {
        match value {
            Value::Object(entries) => entries.iter_mut().try_for_each(|(key, value)| {
                self.value(key, value).map_err(|error| error.within(&**key))
            })?,
            Value::Array(items) => items.iter_mut().enumerate().try_for_each(|(place, item)| {
                self.value(key, item).map_err(|error| error.within(place))
            })?,
            Value::String(text) if NODE_KEYS.contains(&key) => *text = self.node(text)?,
            Value::String(text) if key == "on" => *text = self.target(text)?,
            _ => {}
        }
        Ok(())
    }

    /// What a step points at, such as `n0>n1#gossip` or `figure.n2`.
    fn target(&self, written: &str) -> Result<String, Error> {
        let (part, text) = written.split_at(written.find([':', '#']).unwrap_or(written.len()));
        let end = |end: &str| match end.strip_prefix("figure.") {
            Some(node) => Ok(["figure.", &self.node(node)?].concat()),
            None if ["*", "client", "premise", "figure"].contains(&end) => Ok(end.to_owned()),
            None => self.node(end),
        };
        Ok(part.split('>').map(end).collect::<Result<Vec<_>, _>>()?.join(">") + text)
    }

    /// Writing never fails: what is no member stays as it is.
    fn node(&self, written: &str) -> Result<String, Error> {
        if self.wanted == Spelling::Names {
            let name = NodeId::parse(written).and_then(|id| self.names.get(id.index()));
            return Ok(name.map_or(written, String::as_str).to_owned());
        }
        // The keys of a table that people wrote are respelled with underscores.
        let found = (0..).zip(&self.names).find(|(_, name)| **name == written.replace('_', "-"));
        found.map(|(place, _)| NodeId(place).to_string()).ok_or_else(|| {
            let (written, names) = (quoted(written), self.names.join(", "));
            Error::new(format!("there is no node “{written}”; there are {names}"))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn the_subject_and_targets_with_labels_have_the_names_of_the_program() {
        let scenario = |[first, second]: [&str; 2]| {
            let on = [format!("{first}>{second}#gossip"), format!("{second}:n0")];
            json!({
                "config": { "nodes": 2 }, "subject": [second], "steps": [{ "point": { "on": on } }],
            })
        };
        let mut written = scenario(["n0", "n1"]);
        respell(&mut written, Spelling::Ids).expect("it has both nodes");
        assert_eq!(written, scenario(["n1", "n2"]));
        respell(&mut written, Spelling::Names).expect("writing never fails");
        assert_eq!(written, scenario(["n0", "n1"]));
    }
}
