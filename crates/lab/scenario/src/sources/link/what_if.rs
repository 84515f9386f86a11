//! The link to a what-if in a tour. It carries the whole run, but only names the script whose
//! captions belong to it, so it is short, and opens the same run even if the tour has changed.

use super::{RECORD_PREFIX, TOUR_KEY, clean, encode_json, unpack};
use crate::Scenario;
use crate::base::read_json::parse;
use crate::scenario::Branch;
use crate::sources::library;
use faultline_picture::Moment;
use serde_json::json;

/// The record of the branch that a scenario shows, which has left the script with this index in a
/// tour. `None` if it has not left its script, or does not open at a moment.
#[must_use]
pub fn of_what_if(scenario: &Scenario, tour: &str, script: usize) -> Option<String> {
    let mut run = scenario.current_branch().ok().filter(|it| it.moment.is_some())?;
    departure(&run).filter(|_| run.script().is_some())?;
    run.staging = run.staging.without_script();
    (run.steps, run.expect, run.summary, run.library_id) = Default::default();
    (run.open_us, run.golden_us, run.end) = (None, None, None);
    let mut record = parse(&run.to_json()).ok()?;
    record[TOUR_KEY] = json!([tour, script]);
    let link = encode_json(&record.to_string());
    let is_first = run.protocol == library::first_protocol();
    Some(if is_first { link } else { [&link, "&p=", &run.protocol].concat() })
}

/// The id of the tour and the index of the script that such a link names.
#[must_use]
pub fn tour_of_what_if(link: &str) -> Option<(String, usize)> {
    let record = parse(&unpack(clean(link).ok()?.strip_prefix(RECORD_PREFIX)?).ok()?).ok()?;
    let place = record.get(TOUR_KEY)?;
    Some((place.get(0)?.as_str()?.to_owned(), place.get(1)?.as_u64()?.try_into().ok()?))
}

/// The run of such a link as a branch of its script's story; `None` if that is now another run.
#[must_use]
pub fn as_what_if(run: &Scenario, story: &Scenario) -> Option<Scenario> {
    let (first, at) = departure(run)?;
    let is_same = (&run.protocol, run.rng, run.seed, &run.config)
        == (&story.protocol, story.rng, story.seed, &story.config)
        && (&run.network, run.workload, &run.disks, run.until_us)
            == (&story.network, story.workload, &story.disks, story.until_us)
        && story.inputs.get(..first) == Some(&run.inputs[..first])
        && story.inputs.get(first).is_none_or(|next| next.at >= at.time);
    let inputs = run.inputs[first..].to_vec();
    let mut staging = story.staging.clone();
    staging.take_places(&run.staging);
    staging.known_as.clone_from(&run.staging.known_as);
    let what_if = Scenario {
        title: run.title.clone(),
        version: run.version,
        counting: run.counting,
        end: Some(at),
        branches: vec![Branch { id: 1, parent: 0, at, inputs, end: run.moment }],
        branch: 1,
        moment: run.moment,
        check: run.check.clone(),
        staging,
        ..story.clone()
    };
    (is_same && what_if.check().is_ok()).then_some(what_if)
}

/// The index and the moment of the reader's first input.
fn departure(run: &Scenario) -> Option<(usize, Moment)> {
    let mut inputs = run.inputs.iter().enumerate();
    inputs.find_map(|(index, it)| Some((index, Moment { events: it.after?, time: it.at })))
}
