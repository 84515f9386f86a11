//! Reads a situation from the disks of a scenario, or from the nodes of its run.

use super::run_conditions::{changed_rules, has_faults, lost_disks, members, presences};
use super::{Origin, State, no_questions};
use crate::answer::Question;
use crate::paste::ballots::{ballot, wishes};
use crate::paste::logs::{check_commands, check_entries, check_servers, current_term, entry, vote};
use crate::state::{Acceptor, Ballots, FAULTS_BEGIN, Logs, Proposer, Server, node_id};
use crate::texts::text;
use faultline_kernel::{NodeId, NodeView, StripCell, Value as FieldValue};
use faultline_scenario::{Error, Input, Scenario};
use faultline_session::HeadlessRun;
use faultline_sim::World;
use serde_json::{Value, json};

pub(super) fn at_start(scenario: &Scenario) -> Result<(State, Origin), Error> {
    let disk = |node: NodeId| scenario.disks.get(&node.to_string()).cloned().unwrap_or_default();
    let requested = |proposer: NodeId| {
        let requests = scenario.inputs.iter().filter_map(|scheduled| match &scheduled.input {
            Input::Request { node, request, .. } if *node == proposer => request.as_ref(),
            _ => None,
        });
        requests.map(|request| word(&request["propose"])).collect()
    };
    let mut state = match scenario.protocol.as_str() {
        "raft" => {
            let group = knob(scenario, "group");
            let count = if group == 0 { knob(scenario, "servers") } else { group };
            let is_spare = |id: &String| NodeId::parse(id).is_some_and(|it| it.index() >= count);
            if scenario.disks.keys().any(is_spare) {
                return Err(Error::new(text!("ask-read-membership")));
            }
            logs(scenario, count, &disk)?
        }
        "paxos" => ballots(scenario, &disk, &requested)?,
        other => return Err(no_questions(other)),
    };
    let mut notes = Vec::from_iter(changed_rules(scenario));
    let (has_faults_at_once, has_later_faults) = has_faults(scenario);
    if has_faults_at_once {
        let mut run = HeadlessRun::begin(scenario, false)?;
        run.play_until(FAULTS_BEGIN);
        notes.extend(add_presences(&mut state, scenario, run.world()));
    }
    notes.extend(has_later_faults.then(|| text!("ask-note-later-faults")));
    Ok((state, Origin { notes, had_other_members: false }))
}

pub(super) fn at_moment(scenario: &Scenario, world: &World) -> Result<(State, Origin), Error> {
    if Question::of(&scenario.protocol).is_empty() {
        return Err(no_questions(&scenario.protocol));
    }
    let views: Vec<NodeView> = world.members().iter().map(|it| world.node_view(it.id)).collect();
    let mut notes = Vec::from_iter(changed_rules(scenario));
    notes.extend(lost_disks(scenario, world));
    let (mut state, had_other_members) = if scenario.protocol == "raft" {
        if views.iter().any(|view| field(view, "snapshot-index").is_some_and(|index| index != 0)) {
            return Err(Error::new(text!("ask-read-snapshot")));
        }
        let (count, had_other_members) = members(world, &views)?;
        if (0..count).any(|server| world.writing(node_id(server))) {
            notes.push(text!("ask-note-writing"));
        }
        let disk = |node: NodeId| server_as_disk(&views[node.index()], &world.full_strip(node));
        (logs(scenario, count, &disk)?, had_other_members)
    } else {
        let field = |node: NodeId, id: &str| field(views.get(node.index())?, id);
        let disk = |node| {
            let [tried, promised] =
                ["tried", "promised"].map(|id| field(node, id).unwrap_or(0.into()));
            let [ballot, value] = ["accepted-ballot", "accepted-value"].map(|id| field(node, id));
            let accepted = json!({ "ballot": ballot, "value": value });
            json!({ "tried": tried, "promised": promised, "accepted": accepted })
        };
        (ballots(scenario, &disk, &|node| field(node, "wish").iter().map(word).collect())?, false)
    };
    notes.extend(add_presences(&mut state, scenario, world));
    Ok((state, Origin { notes, had_other_members }))
}

fn field(view: &NodeView, id: &str) -> Option<Value> {
    match view.fields.iter().find(|field| field.id == id)?.value {
        FieldValue::Number(number) => Some(json!(number)),
        FieldValue::Node(node) => Some(json!(node.to_string())),
        FieldValue::Label(label) => Some(json!(label.as_str())),
        _ => None,
    }
}

/// The disk of a server once its writes have finished. Its badge and log are ahead of its fields.
fn server_as_disk(view: &NodeView, log: &[StripCell]) -> Value {
    let term = view.badge.as_ref().map(|badge| json!(badge.number));
    let vote = if term == field(view, "current-term") { field(view, "voted-for") } else { None };
    let entry = |cell: &StripCell| json!({ "term": cell.hue, "command": cell.text.as_str() });
    json!({ "current_term": term, "voted_for": vote, "log": Vec::from_iter(log.iter().map(entry)) })
}

/// Marks the nodes that are down or cut off, and returns notes on the other faults of the network.
fn add_presences(state: &mut State, scenario: &Scenario, world: &World) -> Vec<String> {
    let first = match state {
        State::Paxos(table) if knob(scenario, "shared") == 0 => table.proposers.len(),
        _ => 0,
    };
    let (all, notes) = presences(world, first + state.voters(), |node| node >= first);
    match state {
        State::Raft(logs) => {
            logs.servers.iter_mut().zip(all).for_each(|(it, own)| it.presence = own)
        }
        State::Paxos(Ballots { proposers, acceptors, .. }) => {
            proposers.iter_mut().zip(&all).for_each(|(it, own)| it.presence = *own);
            acceptors.iter_mut().zip(&all[first..]).for_each(|(it, own)| it.presence = *own);
        }
    }
    notes
}

fn logs(scenario: &Scenario, count: usize, disk: &dyn Fn(NodeId) -> Value) -> Result<State, Error> {
    check_servers(count)?;
    let server = |node| {
        let disk = disk(node);
        let entries = disk["log"].as_array().map_or(&[][..], Vec::as_slice);
        if !disk["snapshot"].is_null() {
            return Err(Error::new(text!("ask-read-snapshot")));
        }
        if entries.iter().any(|it| !it["voters"].is_null()) {
            return Err(Error::new(text!("ask-read-membership")));
        }
        check_entries(entries.len())?;
        let terms = entries.iter().map(|it| entry(&word(it.get("term").unwrap_or(it))));
        Ok(Server {
            name: name(scenario, node),
            term: current_term(&word(&disk["current_term"]))?,
            vote: vote(&word(&disk["voted_for"]), &vec![""; count])?,
            log: terms.collect::<Result<_, _>>()?,
            ..Server::default()
        })
    };
    let logs = Logs { servers: (0..count).map(node_id).map(server).collect::<Result<_, _>>()? };
    // An entry that is only a term stands for any command.
    let command = |entry: &Value| if entry.is_object() { entry.to_string() } else { String::new() };
    let commands = |node| disk(node)["log"].as_array().into_iter().flatten().map(command).collect();
    check_commands(&logs, &(0..count).map(node_id).map(commands).collect::<Vec<Vec<String>>>())?;
    Ok(State::Raft(logs))
}

/// A node that plays several roles gets a row for each. Learners have no disk, and are left out.
fn ballots(
    scenario: &Scenario,
    disk: &dyn Fn(NodeId) -> Value,
    requested: &dyn Fn(NodeId) -> Vec<String>,
) -> Result<State, Error> {
    let (acceptors, is_shared) = (knob(scenario, "acceptors"), knob(scenario, "shared") == 1);
    let proposers = if is_shared { acceptors } else { knob(scenario, "proposers") };
    let first = if is_shared { 0 } else { proposers };
    let quorums = ["phase1_quorum", "phase2_quorum"].map(|id| knob(scenario, id));
    let mut table = Ballots { quorums, ..Ballots::default() };
    for node in (0..proposers).map(node_id) {
        table.proposers.push(Proposer {
            name: if is_shared { String::new() } else { name(scenario, node) },
            tried: ballot(&word(&disk(node)["tried"]))?,
            wants: wishes(requested(node).into_iter())?,
            ..Proposer::default()
        });
    }
    for node in (first..first + acceptors).map(node_id) {
        let disk = disk(node);
        let vote = &disk["accepted"];
        table.acceptors.push(Acceptor {
            name: name(scenario, node),
            promised: ballot(&word(&disk["promised"]))?,
            accepted: ballot(&word(&vote["ballot"]))?.map(|it| (it, word(&vote["value"]))),
            ..Acceptor::default()
        });
    }
    Ok(State::Paxos(table))
}

/// A value as the reader would type it, so that it passes the same checks.
fn word(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}

fn name(scenario: &Scenario, node: NodeId) -> String {
    let own = scenario.staging.name(node).filter(|name| NodeId::parse(name).is_none());
    own.unwrap_or_default().to_owned()
}

fn knob(scenario: &Scenario, id: &str) -> usize {
    let knobs = scenario.protocol_knobs().unwrap_or_default();
    let default = knobs.iter().find(|knob| knob.id == id).map_or(0, |knob| knob.default);
    scenario.config.get(id).copied().unwrap_or(default) as usize
}
