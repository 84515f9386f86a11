//! Says in which cluster a verdict was found.

use crate::texts::text;
use faultline_scenario::{Input, Scenario};

/// The size of the cluster of a run, and the settings that are not the usual ones.
pub(super) fn describe(run: &Scenario) -> Vec<String> {
    let knobs = run.protocol_knobs().unwrap_or_default();
    let value = |id: &str| {
        let default = knobs.iter().find(|knob| knob.id == id).map(|knob| knob.default);
        run.config.get(id).copied().or(default).unwrap_or(0)
    };
    let count = |is_meant: &dyn Fn(&Input) -> bool| {
        run.inputs.iter().filter(|scheduled| is_meant(&scheduled.input)).count()
    };
    let requests = |key: &str| {
        count(&|input| match input {
            Input::Request { request: Some(request), .. } => request.get(key).is_some(),
            _ => false,
        }) > 0
    };
    let cluster = if run.protocol == "paxos" {
        text!("ask-change-in-paxos", acceptors = value("acceptors"), proposers = value("proposers"))
    } else {
        let membership = if requests("remove") { "removal" } else { "fixed" };
        text!("ask-change-in-raft", servers = value("servers"), membership = membership)
    };
    // A leader with stale reads answers at once, whatever the read mode is.
    let reads = requests("get") || run.workload.is_some_and(|it| it.reads_ppm.is_some());
    let read_mode = if reads && value("stale_reads") == 0 { value("read_mode") } else { 0 };
    let stays_down = count(&|input| matches!(input, Input::Crash { .. }))
        > count(&|input| matches!(input, Input::Restart { .. }));
    let settings = [
        (value("batch") == 1, "ask-change-with-single-entries"),
        (value("snapshot_every") == 1, "ask-change-with-snapshots"),
        (read_mode == 1, "ask-change-with-read-index"),
        (read_mode == 2, "ask-change-with-leases"),
        (stays_down, "ask-change-with-node-down"),
    ];
    let settings = settings.into_iter().filter(|it| it.0).map(|(_, id)| text!(id));
    [cluster].into_iter().chain(settings).collect()
}
