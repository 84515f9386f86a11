//! What each protocol lists, what its metrics measure, and the random faults of a seed.

use crate::commands::{call, without_sentences};
use crate::event_digests::{Checksum, events, played};
use crate::records::{Observed, Topic, number, text};
use crate::scenarios::{all, end_of, is_large_swarm};
use faultline_analysis::chaos::{random_scenario, with_clients};
use faultline_analysis::metrics;
use faultline_kernel::Time;
use faultline_lab::listing;
use faultline_scenario::{Scenario, link, protocols};
use serde_json::{Map, Value, json};
use std::path::Path;
use std::sync::OnceLock;

/// Of how many scenarios of each protocol the metrics are recorded.
const MEASURED_SCENARIOS: usize = 4;
/// How long `faultline check --chaos` plays.
const CHAOS_END: Time = Time(9_000_000);

pub(crate) const LISTING: Topic =
    Topic { file: "protocols", inputs: protocol_inputs, observe: listed };
pub(crate) const METRICS: Topic =
    Topic { file: "metrics", inputs: metric_inputs, observe: measured };
pub(crate) const RANDOM_FAULTS: Topic =
    Topic { file: "random-faults", inputs: seed_inputs, observe: random_run };

/// The protocols whose version is higher than in a release.
pub(crate) fn risen_protocols(release: &str) -> Vec<String> {
    let mut records = LISTING.records(release);
    records.retain(|record| {
        let released = number(&record.given, "version");
        protocols().any(|(it, _)| it.id == record.name && u64::from(it.version) > released)
    });
    let risen = records.into_iter().map(|record| record.name);
    risen.chain(crate::programs::risen_protocol(release)).collect()
}

fn protocol_inputs(_: &Path) -> Vec<(String, Value)> {
    let input = |id: &str, version| (id.to_owned(), json!({ "protocol": id, "version": version }));
    protocols().map(|(about, _)| input(about.id, about.version)).collect()
}

/// The protocol in `faultline list --json`, and the names in the JSON of its events.
fn listed(folder: &Path, given: &Value) -> Observed {
    static LIST: OnceLock<Value> = OnceLock::new();
    let list = LIST.get_or_init(|| {
        let said = call(folder, &["list", "--json"], b"").expect("the program starts");
        by_ids(without_sentences(serde_json::from_str(&said.stdout).expect("it is JSON")))
    });
    let id = text(given, "protocol");
    let (about, _) = protocols().find(|(about, _)| about.id == id).ok_or("the protocol is gone")?;
    let mut listed = list["protocols"][id].clone();
    listed["version"] = (listed["version"].as_u64() >= Some(number(given, "version"))).into();
    let mut names = Map::new();
    let mut add = |kind: &str, id: &str, arguments: &[&str]| {
        let arguments = arguments.iter().map(|name| ((*name).to_owned(), json!(1)));
        names.entry(kind).or_insert_with(|| json!({}))[id] = Value::Object(arguments.collect());
    };
    about.roles.iter().for_each(|it| add("roles", it.id, &[]));
    about.messages.iter().for_each(|it| add("messages", it.id, &[]));
    about.timers.iter().for_each(|it| add("timers", it.id, &[]));
    about.notes.iter().for_each(|it| add("notes", it.id, it.args));
    about.requests.iter().for_each(|it| add("requests", it.id, it.args));
    about.answers.iter().for_each(|it| add("answers", it.id, &[]));
    listed["names"] = names.into();
    Ok(listed)
}

/// Turns lists of things with ids into objects, which may gain members. Of two with the same id the
/// first one counts, as it does in a sweep.
fn by_ids(value: Value) -> Value {
    match value {
        Value::Array(rows) if rows.iter().all(|row| row["id"].is_string()) => {
            let mut object = Map::new();
            for mut row in rows {
                let id = row.as_object_mut().and_then(|row| row.remove("id")).unwrap_or_default();
                object.entry(id.as_str().unwrap_or_default()).or_insert_with(|| by_ids(row));
            }
            object.into()
        }
        Value::Object(object) => object.into_iter().map(|(key, it)| (key, by_ids(it))).collect(),
        other => other,
    }
}

fn metric_inputs(_: &Path) -> Vec<(String, Value)> {
    let (swarms, others): (Vec<_>, Vec<_>) = all().into_iter().partition(|(_, it)| it.is_swarm());
    let mut chosen: Vec<_> = swarms.iter().filter(|(_, it)| !is_large_swarm(it)).collect();
    for (about, _) in protocols() {
        let own: Vec<_> = others.iter().filter(|(_, it)| it.protocol == about.id).collect();
        chosen.extend(own.iter().step_by(own.len().div_ceil(MEASURED_SCENARIOS).max(1)));
    }
    let input = |(id, scenario): &(String, Scenario)| {
        (id.clone(), json!({ "id": id, "until_us": end_of(scenario) }))
    };
    chosen.into_iter().map(input).collect()
}

fn measured(_: &Path, given: &Value) -> Observed {
    static LISTED: OnceLock<Vec<faultline_lab::ProtocolListing>> = OnceLock::new();
    let (protocol, id) = text(given, "id").split_once('/').ok_or("an id has two parts")?;
    let scenario = faultline_scenario::library_scenario(protocol, id)?;
    let listed = LISTED.get_or_init(listing).iter().find(|it| it.id == protocol);
    let listed = listed.ok_or("the protocol is gone")?;
    let swarm = listed.swarm.as_ref().filter(|_| scenario.is_swarm());
    let ids = swarm.map_or(&listed.metrics, |swarm| &swarm.metrics).iter().map(|it| it.id);
    // `events` counts notes.
    let wanted: Vec<String> = ids.filter(|id| *id != "events").map(str::to_owned).collect();
    let values = metrics::measure(&scenario, Time(number(given, "until_us")), &wanted)?;
    // As texts: the parser of JSON does not read every fraction back exactly.
    Ok(values.into_iter().map(|(id, value)| (id, value.map(|it| it.to_string()))).collect())
}

fn seed_inputs(_: &Path) -> Vec<(String, Value)> {
    let mut inputs = Vec::new();
    for (about, _) in protocols() {
        let plain = Scenario::plain(about.id, 1).expect("the protocol is there");
        let shares_data = with_clients(&plain, 1, CHAOS_END).is_ok();
        let seeds = [(1, false), (2, false), (700_642, false)].into_iter();
        for (seed, clients) in seeds.chain(shares_data.then_some((3, true))) {
            let given = json!({ "protocol": about.id, "seed": seed, "linearizable": clients });
            inputs.push((format!("{}/{seed}", about.id), given));
        }
    }
    inputs
}

/// The scenario of `faultline check PROTOCOL --chaos`, and what happens in it.
fn random_run(_: &Path, given: &Value) -> Observed {
    let mut first = link::decode(&format!("p={}", text(given, "protocol")))?;
    first.remove_descriptions();
    let (seed, until) = (number(given, "seed"), first.default_end().max(CHAOS_END));
    let mut scenario = random_scenario(&first, seed, until)?;
    if given["linearizable"] == true {
        scenario = with_clients(&scenario, seed, until)?;
    }
    Ok(json!({ "run": {
        "knobs": scenario.config,
        "inputs": Checksum::of(&serde_json::to_string(&scenario.inputs)?),
        "events": events(&played(&scenario, until)?),
    } }))
}
