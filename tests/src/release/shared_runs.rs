//! Links with interventions and branches, as the page writes them: with `after`, `moment`, `end`
//! and `check`.

use crate::commands::call;
use crate::event_digests::{events, played};
use crate::records::{Observed, Topic, file_names, text};
use crate::scenarios::{all, end_of, is_large_swarm};
use crate::sessions::{execute, finish, moment, opened, slice};
use faultline_analysis::swarm::SwarmSession;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Error, Input, Scenario, ScenarioFile, link, protocols};
use faultline_session::{Command, Session, describe, saved};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

/// How many scenarios of each protocol are intervened in. Every other one gets branches.
const SCENARIOS_PER_PROTOCOL: usize = 4;

pub(crate) const SHARED_RUNS: Topic = Topic { file: "shared-runs", inputs, observe };

pub(crate) fn observe(folder: &Path, given: &Value) -> Observed {
    let fragment = text(given, "link");
    let scenario = link::decode(fragment)?;
    if scenario.is_swarm() {
        return slice(scenario);
    }
    let mut session = opened(scenario.clone())?;
    let (opens, page_warns) = (moment(&session), session.timeline().notice().is_some());
    let again = opened(link::decode(&saved::fragment(session.timeline()))?)?;
    let can_be_shared = moment(&again) == opens && again.timeline().notice().is_none();
    let mut branches = Vec::new();
    for row in describe::branches(session.timeline()) {
        execute(&mut session, Command::Branch(row.id))?;
        execute(&mut session, Command::End)?;
        let (id, end) = (row.id, moment(&session));
        branches.push(json!({ "id": id, "from": row.forked_at, "shown": row.current, "end": end }));
    }
    let shown = scenario.current_branch()?;
    let terminal = events(&played(&shown, shown.default_end())?);
    let said = call(folder, &["run", fragment, "--log", "none"], b"")?;
    // One line counts the events, and one tells of each property that broke. Inputs without effect
    // are named too, but are no sign of another run.
    let lines = 1 + terminal["broken"].as_array().map_or(0, Vec::len);
    let of_run = said.stderr.lines().filter(|line| !line.contains("had no effect"));
    let terminal_warns = of_run.count() > lines;
    // Under a newer version both say so.
    let warns = scenario.runs_by().is_none() && (page_warns || terminal_warns);
    // The page shows the run. Where the terminal played another one, it was wrong.
    Ok(json!({
        "run": { "opens": opens, "branches": branches, "warns": warns },
        "terminal": terminal,
        "exit": said.exit,
        "can_be_shared": can_be_shared,
    }))
}

fn inputs(folder: &Path) -> Vec<(String, Value)> {
    let (swarms, others): (Vec<_>, Vec<_>) = all().into_iter().partition(|(_, it)| it.is_swarm());
    let mut links = Vec::new();
    for (about, _) in protocols() {
        let own: Vec<_> = others.iter().filter(|(_, it)| it.protocol == about.id).collect();
        let stride = own.len().div_ceil(SCENARIOS_PER_PROTOCOL).max(1);
        for (place, (id, scenario)) in own.into_iter().step_by(stride).enumerate() {
            links.push((id.clone(), shared(scenario, links.len(), place % 2 == 1)));
        }
    }
    for (id, scenario) in swarms.into_iter().filter(|(_, scenario)| !is_large_swarm(scenario)) {
        links.push((id, shared_swarm(scenario)));
    }
    for name in file_names(&folder.join("files/inputs")) {
        let file = fs::read(folder.join("files/inputs").join(&name)).expect("it can be read");
        links.push((name.replacen('-', "/", 1), shared_file(&file)));
    }
    let input = |(id, link): (String, Result<String, Error>)| {
        (id, json!({ "link": link.expect("the library is sound") }))
    };
    links.into_iter().map(input).collect()
}

/// Shares the end of a scenario file.
fn shared_file(file: &[u8]) -> Result<String, Error> {
    let scenario = ScenarioFile::from_bytes(file)?.scenario()?;
    if scenario.is_swarm() {
        return shared_swarm(scenario);
    }
    let end = end_of(&scenario);
    let mut session = opened(scenario)?;
    execute(&mut session, Command::RunTo(end))?;
    Ok(saved::fragment(session.timeline()))
}

/// Intervenes four times, then twice in the past if `branches` is set, and shares an earlier step.
fn shared(scenario: &Scenario, number: usize, branches: bool) -> Result<String, Error> {
    let tenths = |tenths: u64| Time(end_of(scenario).0 / 10 * tenths);
    let mut session = opened(scenario.clone())?;
    let times: &[u64] = if branches { &[1, 3, 4, 6, 2, 5] } else { &[1, 3, 4, 6] };
    for (turn, time) in times.iter().enumerate() {
        execute(&mut session, Command::RunTo(tenths(*time)))?;
        // After a step the intervention has its time, and only `after` says which came first.
        execute(&mut session, Command::StepForward)?;
        let offered = offered(&session);
        let first = (number * 7 + turn * 11) % offered.len();
        let mut choices = offered.iter().cycle().skip(first).take(offered.len());
        let accepted =
            choices.any(|it| execute(&mut session, Command::Intervene(it.clone())).is_ok());
        assert!(accepted, "{}: no intervention is possible", scenario.library_id);
        if turn >= 3 {
            execute(&mut session, Command::RunTo(tenths(9)))?;
        }
    }
    execute(&mut session, Command::StepBack)?;
    execute(&mut session, Command::StepBack)?;
    Ok(saved::fragment(session.timeline()))
}

/// What the page offers for a node, for a message and for the network.
fn offered(session: &Session) -> Vec<Input> {
    let timeline = session.timeline();
    let scene = describe::scene(timeline);
    let nodes =
        scene.nodes.iter().take(3).filter_map(|node| describe::node_panel(timeline, node.id));
    let messages =
        scene.messages.iter().take(2).filter_map(|it| describe::message_panel(timeline, &it.name));
    let actions = nodes.flat_map(|it| it.actions).chain(messages.flat_map(|it| it.actions));
    let network = [Input::cut(&[vec![NodeId(0)]]), Input::Heal, Input::Loss { ppm: 200_000 }];
    actions.map(|action| action.input).chain(network).collect()
}

fn shared_swarm(scenario: Scenario) -> Result<String, Error> {
    let mut swarm = SwarmSession::open(scenario)?;
    for command in [
        Command::RunTo(Time(500_000)),
        Command::Intervene(Input::CrashSome { ppm: 300_000 }),
        Command::RunTo(Time(1_200_000)),
    ] {
        finish(&mut swarm);
        swarm.apply(command)?;
    }
    finish(&mut swarm);
    Ok(link::encode(&swarm.scenario_here()))
}
