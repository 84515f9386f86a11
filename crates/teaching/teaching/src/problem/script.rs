//! Writes the scenario of a problem, plays it, and reads values from the run.

use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Error, Scenario, Step};
use faultline_session::HeadlessRun;
use faultline_session::run::stored_values;
use serde_json::{Value, json};

/// A scenario that is being written, with the keys of a scenario's JSON. Times are milliseconds.
///
/// Every message takes exactly 10 ms unless `network` is set, so a kind knows when things happen.
#[derive(Clone)]
pub(crate) struct Script(Value);

impl Script {
    /// Starts a scenario. The values of `config` are numbers, also for switches and choices.
    pub(crate) fn new(protocol: &str, config: Value) -> Result<Self, Error> {
        let Scenario { format, version, .. } = Scenario::plain(protocol, 1)?;
        Ok(Self(json!({
            "format": format, "protocol": protocol, "version": version, "seed": 1,
            "config": config, "network": { "latency_us": [10_000, 10_000] },
            "inputs": [], "steps": [],
        })))
    }

    /// Sets any key, such as `focus`, `network` or `until_us`.
    pub(crate) fn set(&mut self, key: &str, value: impl Into<Value>) {
        self.0[key] = value.into();
    }

    /// Sets the entry of a node in `disks`, `names` or `places`.
    pub(crate) fn set_for(&mut self, table: &str, node: NodeId, value: impl Into<Value>) {
        self.0[table][node.to_string()] = value.into();
    }

    /// Adds an input, such as `json!({ "do": "crash", "node": "n2" })`.
    pub(crate) fn input(&mut self, at_ms: u64, input: Value) {
        self.push("inputs", at_ms, input);
    }

    /// Lets a client send a request to a node.
    pub(crate) fn request(&mut self, at_ms: u64, node: NodeId, request: Value) {
        self.input(at_ms, json!({ "do": "request", "node": node.to_string(), "request": request }));
    }

    /// Adds a step that points at up to six targets, with `words` of at most 48 characters beside
    /// the first. Without targets it does not point.
    pub(crate) fn step(
        &mut self,
        at_ms: u64,
        text: String,
        targets: impl IntoIterator<Item = impl ToString>,
        words: String,
    ) {
        let on: Vec<String> = targets.into_iter().map(|target| target.to_string()).collect();
        let mut step = json!({ "text": text });
        if !on.is_empty() {
            step["point"] = json!({ "on": on });
            if !words.is_empty() {
                step["point"]["words"] = words.into();
            }
        }
        self.push("steps", at_ms, step);
    }

    fn push(&mut self, list: &str, at_ms: u64, mut entry: Value) {
        entry["at_us"] = (at_ms * 1_000).into();
        if let Some(list) = self.0[list].as_array_mut() {
            list.push(entry);
        }
    }

    /// The checked scenario. Unless `open_us` is set, it opens at its first step.
    pub(crate) fn scenario(&self) -> Result<Scenario, Error> {
        let mut scenario = Scenario::from_value(&self.0)?;
        scenario.open_us = scenario.open_us.or(scenario.steps.first().map(|step| step.at_us));
        Ok(scenario)
    }

    /// Plays what has been written so far.
    pub(crate) fn play(&self, until_ms: u64) -> Result<HeadlessRun, Error> {
        let mut run = HeadlessRun::begin(&self.scenario()?, true)?;
        run.play_until(Time(until_ms * 1_000));
        Ok(run)
    }
}

/// Makes a story into a worked solution: its first step begins with `opening`, and the
/// `closing` steps follow its last one.
pub(crate) fn framed(
    mut run: Scenario,
    opening: &str,
    closing: Vec<String>,
) -> Result<Scenario, Error> {
    if let Some(first) = run.steps.first_mut() {
        first.text = [opening, &first.text].join(" ");
        run.open_us = Some(first.at_us);
    }
    for text in closing {
        let at_us = Time(run.steps.last().map_or(0, |step| step.at_us.0 + 1));
        run.until_us = run.until_us.map(|until| until.max(at_us));
        run.steps.push(Step::new(at_us, text));
    }
    run.checked()
}

/// A field of a node at the end of a run, spelled as an expectation stores it.
pub(crate) fn field(run: &HeadlessRun, node: NodeId, id: &str) -> Result<String, Error> {
    let view = run.node_view(run.log().len(), node);
    let field = view.fields.iter().find(|field| field.id == id);
    let field = field.ok_or_else(|| Error::new(format!("{node} has no field `{id}`")))?;
    Ok(stored_values::store(run.about(), field.value))
}
