//! Keeps the goals that the reader reaches in a playground, for the courses that have them.
//!
//! Storing them is a chunk, for which a playground does not wait. A course loads it first.

use crate::actions::scenario_request::ScenarioRequest;
use crate::browser::chunk::chunk;
use crate::browser::clock;
use crate::opening::link_writing::link_writer;
use crate::opening::scenario_loading::{LoadOutcome, load_and_read};
use crate::state::lab_handle::{LabHandle, OpenRun};
use crate::state::progress;
use crate::state::waiting_work::WaitingWork;
use faultline_kernel::NodeId;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::protocol_catalogue::load_playground;
use faultline_session::{Session, saved};
use gloo::timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;

/// Stores that a run is at this goal.
pub(crate) type Keep = fn(&LabHandle, &str);

static KEEP: Keep = |lab, goal| {
    progress::change(|progress| {
        lab.read_displayed(|session, display| progress.note_goal(session, display.selected, goal))
    });
};

chunk!(goal_keeper, crate::playground::reached_goals::KEEP, crate::playground::reached_goals::Keep);

/// Loads the chunk, and stores the goals that have waited for it; `false` if it does not arrive.
pub(crate) async fn load_keeper() -> bool {
    if !goal_keeper::load().await {
        return false;
    }
    for (line, _guard) in WaitingWork::GOALS.lines() {
        if keep_line(&line).await {
            WaitingWork::GOALS.remove(&line);
        }
    }
    true
}

/// Loads the chunk a while after a playground has opened, because the reader may be offline by the
/// time of a goal, or the site may have been updated.
pub(super) fn load_keeper_later(delay_ms: u32) {
    let load = async {
        load_keeper().await;
    };
    Timeout::new(delay_ms, || spawn_local(load)).forget();
}

/// The run has just reached this goal.
pub(super) fn note(lab: &LabHandle, goal: &'static str) {
    if let Some(keep) = goal_keeper::loaded() {
        return keep(lab, goal);
    }
    // The run goes on while the chunk is loaded, so a copy is played up to this moment.
    let (run, selected) = lab.read_displayed(|session, display| {
        (saved::scenario_until_now(session.timeline()), display.selected)
    });
    spawn_local(store_for_reload(run.clone(), selected, goal));
    spawn_local(async move {
        clock::repeat_until_done(load_keeper).await;
        keep_copy(run, selected, goal);
    });
}

/// Its line has the goal, the index of the selected node, and the link of the run.
async fn store_for_reload(run: Scenario, selected: Option<NodeId>, goal: &str) {
    link_writer::load().await;
    if let (Some(writer), None) = (link_writer::loaded(), goal_keeper::loaded()) {
        let node = selected.map(|node| node.0.to_string()).unwrap_or_default();
        // If the storage has no space for it, it has none for the progress either.
        WaitingWork::GOALS.add(&[goal, "\t", &node, "\t", &(writer.scenario)(&run)].concat());
    }
}

/// Returns `false` if the line has to wait for its protocol. A damaged one is passed over.
async fn keep_line(line: &str) -> bool {
    let fields: Vec<&str> = line.split('\t').collect();
    let [goal, node, link] = fields[..] else { return true };
    let request = ScenarioRequest::link(link.to_owned());
    let outcome = load_and_read(&request).await;
    let LoadOutcome::Scenario(read) = outcome else { return false };
    let Ok(run) = *read else { return true };
    let is_loaded = load_playground(&run.protocol).await;
    if is_loaded {
        keep_copy(run, node.parse().ok().map(NodeId), goal);
    }
    is_loaded
}

fn keep_copy(run: Scenario, selected: Option<NodeId>, goal: &str) {
    let mut events_left = faultline_teaching::course::TASK_EVENTS_MAX;
    if let Some(keep) = goal_keeper::loaded()
        && let Ok(Some(copy)) = Session::replayed(run, &mut events_left)
    {
        let lab = LabHandle::new(OpenRun::new(copy));
        lab.select(selected);
        keep(&lab, goal);
    }
}
