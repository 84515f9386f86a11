//! The changed rules of Raft and Paxos: their knobs, how the nodes behave under them, and the links
//! that their answers have printed. The verdicts are not compared, since a wider search may find
//! more.

use crate::event_digests::{events, played};
use crate::records::{Observed, Topic, text, texts};
use crate::scenarios::outcome_of_link;
use faultline_analysis::chaos::random_scenario;
use faultline_ask::changes::{self, Change, Inquiry};
use faultline_kernel::Time;
use faultline_scenario::{Scenario, link};
use serde_json::{Value, json};
use std::path::Path;

/// The seeds and the end of the runs with random faults.
const SEEDS: [u64; 3] = [1, 2, 3];
const END: Time = Time(4_000_000);

pub(crate) const CHANGED_RULES: Topic = Topic { file: "changed-rules", inputs, observe };

fn inputs(_: &Path) -> Vec<(String, Value)> {
    let all = ["raft", "paxos"].into_iter().flat_map(changes::changes);
    let input = |change: Change| {
        let finding = Inquiry::start(&change).expect(change.id).finish();
        let runs = [finding.run, finding.original, finding.puzzle];
        let links: Vec<String> = runs.iter().flatten().map(link::encode).collect();
        let given = json!({ "protocol": change.protocol, "change": change.id, "links": links });
        (format!("{}/{}", change.protocol, change.id), given)
    };
    all.map(input).collect()
}

/// The events of a run with random faults, in which the nodes follow a changed rule.
fn with_random_faults(change: &Change, seed: u64) -> Observed {
    let mut scenario = Scenario::plain(change.protocol, seed)?;
    scenario.config.extend(change.knobs.iter().map(|(id, value)| ((*id).to_owned(), *value)));
    Ok(events(&played(&random_scenario(&scenario, seed, END)?, END)?))
}

fn observe(_: &Path, given: &Value) -> Observed {
    let change = changes::change(text(given, "protocol"), text(given, "change"))?;
    let links: Observed = texts(given, "links").into_iter().map(outcome_of_link).collect();
    let random: Observed = SEEDS.iter().map(|seed| with_random_faults(&change, *seed)).collect();
    let knobs: Value = change.knobs.into_iter().collect();
    Ok(json!({ "knobs": knobs, "run": { "links": links?, "random": random? } }))
}
