//! Links to runs that their reader has edited: with a title, with changed settings, without one of
//! the actions, with branches, and as the short link to a what-if in a tour.

use crate::records::{Observed, Topic, text};
use crate::sessions::{execute, go_to, opened};
use crate::{shared_runs, what_ifs};
use faultline_explain::playground::gist::{has_senders_title, with_title};
use faultline_explain::playground::other_actions::with_dropped_actions;
use faultline_explain::playground::{self, ControlChange};
use faultline_kernel::{NodeId, Span, Time};
use faultline_scenario::catalogue::protocol_catalogue::start_scene;
use faultline_scenario::{Input, Scenario, link};
use faultline_session::{Command, Session, saved};
use faultline_teaching::tour::Tour;
use serde_json::{Value, json};
use std::error::Error;
use std::path::Path;

pub(crate) const EDITED_RUNS: Topic = Topic { file: "edited-runs", inputs, observe };

type Links = Result<Vec<(String, String)>, Box<dyn Error>>;

/// How long the reader watches after each action.
const WATCHED: Span = Span::millis(150);
const TITLE: &str = "¿Y si cae <n2>? 如果 & \"then\"";

/// A protocol, one control of its playground, and a new value.
const CHANGES: [(&str, &str, u64); 7] = [
    ("raft", "heartbeat_ms", 120),
    ("raft", "servers", 7),
    ("raft", "loss", 20),
    ("paxos", "phase1_quorum", 1),
    ("paxos", "ignore_accepted", 1),
    ("rumour", "k", 5),
    ("rumour", "fanout", 3),
];

fn observe(folder: &Path, given: &Value) -> Observed {
    let link = text(given, "link");
    let scenario = link::decode(link)?;
    let Scenario { config, network, seed, title, view, .. } = &scenario;
    let mut gives = shared_runs::observe(folder, given)?;
    gives["settings"] = json!({ "config": config, "network": network, "seed": seed });
    gives["title"] = json!(has_senders_title(&scenario).then_some(title));
    gives["tour"] = json!(link::tour_of_what_if(link).map(|(tour, _)| tour));
    gives["view"] = json!(view);
    Ok(gives)
}

fn inputs(_: &Path) -> Vec<(String, Value)> {
    let kinds = [changed_settings(), titled(), in_tours(), with_lower_view()];
    let links = kinds.into_iter().flat_map(|links| links.expect("the runs can be edited"));
    links.map(|(name, link)| (name, json!({ "link": link }))).collect()
}

fn act(session: &mut Session, input: Input) -> Result<(), Box<dyn Error>> {
    execute(session, Command::Intervene(input))?;
    let until = session.timeline().moment().time + WATCHED;
    Ok(go_to(session, until)?)
}

/// Makes a request and two crashes, and then goes back to between the crashes for another action.
fn branch(session: &mut Session) -> Result<(), Box<dyn Error>> {
    act(session, Input::request(NodeId(0), None))?;
    act(session, Input::Crash { node: NodeId(2) })?;
    let between = Time(session.timeline().moment().time.0 - WATCHED.0 / 2);
    act(session, Input::Crash { node: NodeId(0) })?;
    go_to(session, between)?;
    act(session, Input::cut(&[vec![NodeId(1)]]))
}

fn playground(protocol: &str) -> Result<Session, Box<dyn Error>> {
    let mut session =
        opened(link::decode(&format!("p={protocol}&scene={}", start_scene(protocol)))?)?;
    go_to(&mut session, Time(400_000))?;
    Ok(session)
}

/// Each run has a changed setting, and after that a branch.
fn changed_settings() -> Links {
    let mut links = Vec::new();
    for (protocol, id, value) in CHANGES {
        let mut session = playground(protocol)?;
        act(&mut session, Input::request(NodeId(0), None))?;
        let control =
            playground::controls_of(&session).into_iter().find(|control| control.id == id);
        match playground::control_change(&session, &control.ok_or(id)?, value)? {
            ControlChange::Scenario(replay) => session = opened(*replay)?,
            ControlChange::Inputs(inputs) => execute(&mut session, Command::InterveneAll(inputs))?,
        }
        let later = session.timeline().moment().time + WATCHED;
        go_to(&mut session, later)?;
        branch(&mut session)?;
        links.push((
            format!("{protocol}/{id}"),
            link::shortest(&saved::scenario_for_link(session.timeline())),
        ));
    }
    let mut session = playground("raft")?;
    branch(&mut session)?;
    let with_all = opened(with_dropped_actions(&session)?)?;
    links.push(("raft/later-actions-kept".to_owned(), saved::fragment(with_all.timeline())));
    Ok(links)
}

fn titled() -> Links {
    let mut story = what_ifs::at_first_step(link::decode("p=raft&scene=first-leader")?)?;
    act(&mut story, Input::Crash { node: NodeId(1) })?;
    let mut own = playground("paxos")?;
    branch(&mut own)?;
    let mut links = Vec::new();
    for session in [story, own] {
        let (protocol, run) = (
            session.timeline().protocol(),
            with_title(saved::scenario_for_link(session.timeline()), TITLE),
        );
        links.push((format!("{protocol}/title-short"), link::shortest(&run)));
        links.push((format!("{protocol}/title-whole"), link::encode(&run)));
    }
    Ok(links)
}

/// Every other one has a title.
fn in_tours() -> Links {
    let mut links = Vec::new();
    for (index, id) in ["raft", "paxos", "rumour", "commit", "services"].into_iter().enumerate() {
        let story = Tour::with_id(id).ok_or("the tour is gone")?.play(1)?;
        let mut session = what_ifs::at_first_step(story)?;
        act(&mut session, Input::Crash { node: NodeId(1) })?;
        let run = with_title(saved::scenario_for_link(session.timeline()), ["", TITLE][index % 2]);
        let link = link::of_what_if(&run, id, 1).ok_or("it is no what-if")?;
        links.push((format!("{}/what-if-in-{id}", session.timeline().protocol()), link));
    }
    Ok(links)
}

/// The key applies only to a story.
fn with_lower_view() -> Links {
    let link = |view| {
        let run = json!({
            "format": 1, "protocol": "raft", "version": 3, "seed": 1, "open_us": 400_000,
            "view": view, "steps": [{ "at_us": 400_000, "text": "A leader was elected." }],
        });
        (format!("raft/view-{view}"), link::encode_json(&run.to_string()))
    };
    Ok(["logs", "space-time"].map(link).into())
}
