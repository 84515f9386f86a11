//! Any run can be written down, and its script gives the same events.

mod random_runs;
mod reader;
mod wording;

use crate::support::random_commands::settle;
use faultline_kernel::Time;
use faultline_lab::writing::write_down;
use faultline_scenario::{Input, Scenario, link, script};
use faultline_script::RemarkKind;
use faultline_session::{Command, HeadlessRun, Session, saved};
use faultline_sim::EventKind;

fn apply(session: &mut Session, command: Command) {
    session.apply(command).unwrap();
    settle(session);
}

/// The events of the protocol, and then the state of each node.
fn history(scenario: &Scenario, end: Time) -> Vec<String> {
    let mut run = HeadlessRun::begin(scenario, true).unwrap();
    assert!(run.play_until(end));
    let records = run.log().iter_from(0);
    let events = records.filter(|it| !matches!(it.kind(), EventKind::Input | EventKind::NoEffect));
    let events = events.map(|it| {
        let about = run.log().note(it).ok_or(it.other);
        format!("{} {:?} {} {} {about:?}", it.time.0, it.kind(), it.subkind(), it.node)
    });
    events.chain(run.node_views().iter().map(|view| format!("{:?}", view.fields))).collect()
}

/// The script of a session, if it plays without a failure and gives the same events.
fn written(session: &Session) -> Result<String, String> {
    let text = write_down(session).map_err(|error| error.to_string())?.text;
    let played = script::play(&text);
    let is_flaw = |kind| matches!(kind, RemarkKind::Error | RemarkKind::Fails);
    if let Some(remark) = played.remarks.iter().find(|remark| is_flaw(remark.kind)) {
        return Err(format!("{remark}\n{text}"));
    }
    // The last action may have been rounded up.
    let end = Time(session.timeline().end().time.0 + 10_000);
    let shown = saved::scenario(session.timeline()).current_branch().unwrap();
    let [own, other] = [shown, played.into_scenario().unwrap()].map(|it| history(&it, end));
    if own != other {
        return Err(format!("{:?}\n{text}", own.iter().zip(&other).find(|(a, b)| a != b)));
    }
    Ok(text)
}

/// The inputs that a script has inside `from s1=…`.
fn hidden_inputs(text: &str) -> Vec<(Time, Input)> {
    let first = faultline_script::first_line(text).unwrap();
    let record = first.strip_prefix("from ").filter(|it| it.starts_with("s1="));
    let inputs = record.into_iter().flat_map(|it| link::decode(it).unwrap().inputs);
    inputs.map(|it| (it.at, it.input)).collect()
}
