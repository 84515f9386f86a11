//! The objects of a scenario, with the kind of each key. The manual has their descriptions.

use super::Definitions;
use super::values::{add_key, any_of_keys, refer, require, spellings, written};
use crate::manual::tables::{code_in, names, row, rows_under, set};
use faultline_picture::Moment;
use faultline_scenario::scenario::{Branch, Network};
use faultline_scenario::{Expectation, Pointer, Scenario, ScopedNetwork};
use faultline_sim::{MessageId, ScheduledInput, Workload};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::collections::BTreeSet;

pub(super) const SCENARIOS: &str = "docs/scenarios.md";
const STORIES: &str = "docs/stories.md";

struct Object {
    name: &'static str,
    /// The page and the heading of its table in the manual.
    section: (&'static str, &'static str),
    /// Each as `key:kind`, with a `!` after a key that is required.
    keys: &'static str,
    /// The keys of its type.
    read_keys: fn() -> BTreeSet<String>,
}

const OBJECTS: [Object; 15] = [
    Object {
        name: "scenario",
        section: (SCENARIOS, "Keys"),
        keys: "format!:format protocol!:protocol version!:positive seed!:number title:text \
               summary:text open:time until:time view:view config:config network:network load:load \
               disks:disks inputs:[input] expect:[expectation] steps:[step] captions:[step] \
               branches:[branch] time:time-model slice:time rng:rng branch:number moment:moment \
               end:moment check:text counting:counting scene:text golden:time order:order \
               names:names places:places focus:text premise:premise program:text engine:positive \
               known_as:text subject:subject moved_from:former-places script:text",
        // `ScenarioFile` takes `order` away.
        read_keys: || keys_of::<Scenario>(&["order"]),
    },
    Object {
        name: "network",
        section: (SCENARIOS, "Network"),
        keys: "latency:range loss_ppm:ppm duplicate_ppm:ppm disk:range overrides:[override]",
        read_keys: || keys_of::<Network>(&[]),
    },
    Object {
        name: "override",
        section: (SCENARIOS, "Parts of the network"),
        keys: "node:node groups:[[node]] from:node to:node both:switch latency:range loss_ppm:ppm \
               duplicate_ppm:ppm disk:range rate_ppm:rate",
        read_keys: || keys_of::<ScopedNetwork>(&[]),
    },
    Object {
        name: "input",
        section: (SCENARIOS, "Inputs"),
        keys: "at!:time do!:text after:number after_steps:number",
        read_keys: || {
            let of_kinds = super::inputs::keys_of_kinds();
            &keys_of::<ScheduledInput<Value>>(&["after_steps"]) - &of_kinds
        },
    },
    Object {
        name: "message",
        section: (SCENARIOS, "Naming a message"),
        keys: "from!:node to!:node sent!:time ordinal:number copy:switch",
        read_keys: || keys_of::<MessageId>(&[]),
    },
    Object {
        name: "load",
        section: (SCENARIOS, "Workload"),
        keys: "every!:time random:switch from:time count:number clients:positive node:node \
               reads_ppm:ppm timeout:time",
        read_keys: || keys_of::<Workload>(&[]),
    },
    Object {
        name: "expectation",
        section: (SCENARIOS, "Expectations"),
        keys: "at!:time node:node field:text value:text of:node role:text nodes:number \
               property:text holds:switch",
        read_keys: || keys_of::<Expectation>(&[]),
    },
    Object {
        name: "branch",
        section: (SCENARIOS, "Branches"),
        keys: "id!:positive parent:number at!:moment inputs!:[input] end:moment",
        read_keys: || keys_of::<Branch>(&[]),
    },
    Object {
        name: "moment",
        section: (SCENARIOS, "Moments"),
        keys: "time!:time events:number steps:number",
        read_keys: || keys_of::<Moment>(&["steps"]),
    },
    Object {
        name: "step",
        section: (STORIES, "Steps"),
        keys: "at!:time text!:text point:point focus:text hide:[text] button:text begin:time \
               your_move:text question:question exercise:exercise",
        read_keys: || expected_by::<Scenario>(r#"{"steps":[{"?":0}]}"#),
    },
    Object {
        name: "point",
        section: (STORIES, "Pointing"),
        keys: "on!:targets words:words also:[point]",
        read_keys: || keys_of::<Pointer>(&[]),
    },
    Object {
        name: "question",
        section: (STORIES, "Questions"),
        keys: "text!:text answers!:[answer] because!:text known_as:text",
        read_keys: || expected_by::<Scenario>(r#"{"steps":[{"question":{"?":0}}]}"#),
    },
    Object {
        name: "answer",
        section: (STORIES, "Answers"),
        keys: "text!:text if:expectation known_as:text mistake:text",
        read_keys: || expected_by::<Scenario>(r#"{"steps":[{"question":{"answers":[{"?":0}]}}]}"#),
    },
    Object {
        name: "exercise",
        section: (STORIES, "Tasks"),
        keys: "text!:text goal!:goal interventions_max:number using:[kind-of-input] start:time \
               within:time hint:text mistakes:[text] shows:text",
        read_keys: || expected_by::<Scenario>(r#"{"steps":[{"exercise":{"?":0}}]}"#),
    },
    Object {
        name: "goal",
        section: (STORIES, "Goals"),
        keys: "broken:text role:text nodes:number waiting:time all_up:switch down:number up:[node] \
               settle:time nodes_max:number in_script:switch",
        read_keys: || expected_by::<Scenario>(r#"{"steps":[{"exercise":{"goal":{"?":0}}}]}"#),
    },
];

impl Object {
    /// Each key with its kind, and whether it is required.
    fn keys(&self) -> impl Iterator<Item = (&'static str, &'static str, bool)> {
        self.keys.split_whitespace().map(|entry| {
            let (key, kind) = entry.split_once(':').expect("a key has a kind");
            (key.trim_end_matches('!'), kind, key.ends_with('!'))
        })
    }

    fn schema(&self) -> Value {
        let rows = rows_under(self.section.0, self.section.1);
        let mut schema = json!({ "type": "object", "additionalProperties": false });
        let mut conditions = Vec::new();
        for (key, kind, is_required) in self.keys() {
            add_key(&mut schema, key, kind, &description(row(&rows, key)));
            conditions.extend(is_required.then(|| require(key, kind)));
        }
        if !conditions.is_empty() {
            schema["allOf"] = conditions.into();
        }
        schema
    }
}

pub(super) fn definitions() -> Definitions {
    let mut all: Definitions = OBJECTS.iter().map(|it| (it.name.into(), it.schema())).collect();
    let forms = [&["node", "field", "value"][..], &["role", "nodes"], &["property", "holds"]];
    all["expectation"]["oneOf"] = forms.iter().map(|keys| json!({ "required": keys })).collect();
    all["moment"]["oneOf"] = json!([require("events", ""), require("steps", "")]);
    all["question"]["properties"]["answers"]["minItems"] = json!(2);
    let goals = [vec!["broken".into(), "role".into()], spellings("waiting", "time")].concat();
    all["goal"]["allOf"] = json!([any_of_keys(&goals)]);
    all["input"]["properties"]["do"] = refer("kind-of-input");
    all.insert("kind-of-input".into(), super::inputs::kinds());
    all
}

/// The last cell of a row as plain text, with the default if the table has one.
pub(super) fn description(row: &[String]) -> String {
    let mut text = row[row.len() - 1].clone();
    while let Some((before, rest)) = text.split_once("](") {
        let (start, label) = before.rsplit_once('[').expect("a link has a label");
        text = [start, label, rest.split_once(')').expect("a link ends").1].concat();
    }
    if row.len() == 3 && !["", "required"].contains(&&*row[1]) && !row[1].contains('`') {
        text = format!("{text}; default: {}", row[1]);
    }
    text.replace('`', "")
}

/// What serde expects in place of the unknown name in this JSON.
pub(super) fn expected_by<T: DeserializeOwned>(json: &str) -> BTreeSet<String> {
    let error = serde_json::from_str::<T>(json).err().expect("the name is unknown").to_string();
    set(code_in(&error).skip(1))
}

/// The keys of a type, and those that are read before the type is.
fn keys_of<T: DeserializeOwned>(more: &[&str]) -> BTreeSet<String> {
    &expected_by::<T>(r#"{"?":0}"#) | &set(more)
}

#[test]
fn the_manual_and_the_schema_have_the_keys_of_the_reader() {
    for object in &OBJECTS {
        let listed = names(&rows_under(object.section.0, object.section.1));
        assert_eq!(listed, set(object.keys().map(|(key, ..)| key)), "{}", object.name);
        let written = set(object.keys().map(|(key, kind, _)| written(key, kind)));
        assert_eq!(written, (object.read_keys)(), "{}", object.name);
    }
}
