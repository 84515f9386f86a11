//! The sliders and buttons of the playground.

use super::spare::{is_absent, newest_configuration};
use crate::raft::quorum::{ServerSet, majority};
use crate::raft::{Command, Configuration, Key, Node, Raft, Request};
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use core::cmp::Reverse;
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{Button, Control, Controlled, Resize, Situation};
use faultline_kernel::{NodeId, Value};

type Now<'a> = Situation<'a, Raft>;

/// The slider ends at this many servers.
const SLIDER_MAX: u32 = 9;

pub(super) fn controls(now: &Now<'_>) -> Vec<Control> {
    let size = size(now);
    let voters = size.value.and_then(|it| u32::try_from(it).ok()).unwrap_or(now.config.servers);
    let half_timeout_ms = now.config.election_timeout.min.0 / 2_000;
    let latency = Control::of(Controlled::Latency, 5..=200).without_replay();
    vec![
        size.with("majority", majority(voters)).with("may_fail", voters.saturating_sub(1) / 2),
        Control::slider("heartbeat_ms", 10..=400),
        Control::of(Controlled::Loss, 0..=80).without_replay(),
        latency.with("half_timeout_ms", half_timeout_ms),
    ]
}

/// Clients ask the selected server, or else the newest leader. If there are two leaders, the
/// reader will want to write at the other one too.
pub(super) fn buttons(now: &Now<'_>) -> Vec<Button> {
    let leaders: Vec<NodeId> = leaders(now).into_iter().map(|(id, _)| id).collect();
    let mut candidates = [&leaders[..], &now.node_ids()].concat();
    candidates.retain(|server| !is_absent(now, *server));
    let server = now.around.target_among(&candidates);
    let (key, value) = (Key::sample(0), next_value(now));
    let put = Request::Execute { command: Command::Put { key, value }, command_id: None };
    let write = |id, node| Button::request::<Raft>(Phrase::new(id).with("value", value), node, put);
    let read = Button::request::<Raft>(Phrase::new("read"), server, Request::Get { key });
    let mut buttons = vec![write("write", server), read];
    match leaders[..] {
        [new, old, ..] if old == server => buttons.push(write("write-at-new-leader", new)),
        [_, old, ..] => buttons.push(write("write-at-old-leader", old)),
        _ => {}
    }
    buttons
}

/// A value that no client has written yet.
fn next_value(now: &Now<'_>) -> u32 {
    let written = now.past.requests().into_iter().filter_map(|asked| match asked.args {
        [_, Value::Number(value), _] => u32::try_from(value).ok(),
        _ => None,
    });
    written.max().unwrap_or(0).saturating_add(1)
}

/// The servers that take themselves for the leader, the newest first.
fn leaders<'a>(now: &Now<'a>) -> Vec<(NodeId, &'a Node)> {
    let servers = now.nodes().filter_map(|(member, node, _)| Some((member.id, node?)));
    let mut leaders: Vec<_> = servers.filter(|(_, node)| node.leader_state().is_some()).collect();
    leaders.sort_by_key(|(_, node)| Reverse(node.current_term));
    leaders
}

/// With spares, the slider changes the membership.
fn size(now: &Now<'_>) -> Control {
    if now.config.spares == 0 {
        return Control::slider("servers", 1..=SLIDER_MAX.into());
    }
    let voters = newest_configuration(now).voters.count();
    let all = now.config.servers.min(SLIDER_MAX).max(voters);
    let mut control = Control::slider("servers", 2..=all.into()).showing(voters);
    control.resizes = (2..=all).map(|size| (size.into(), resize(now, size))).collect();
    control
}

/// Servers that leave are shut down at once, because they are not told and would start one election
/// after the other (diss. §4.2.3). So the others must be able to commit the change.
fn resize(now: &Now<'_>, size: u32) -> Result<Resize, &'static str> {
    let leader = leaders(now).into_iter().next().filter(|(id, _)| now.around.is_running(*id));
    let (leader, node) = leader.ok_or("no-leader")?;
    let (state, before) = (node.leader_state().ok_or("no-leader")?, node.configuration());
    let all = ServerSet::first(now.config.servers);
    let reached: ServerSet = all.iter().filter(|id| now.around.connected(leader, *id)).collect();
    if !before.is_quorum(reached) {
        return Err("no-majority");
    }
    let is_changing = node.configurations.last().is_some_and(|last| last.0 > node.commit_index);
    if is_changing || state.catching_up.is_some() || state.transfer.is_some() {
        return Err("change-under-way");
    }
    if node.commit_index < state.term_start_index {
        return Err("leader-is-new");
    }
    let mut ranked: Vec<NodeId> = all.iter().collect();
    ranked.sort_by_key(|id| match before.voters.contains(*id) {
        true => (false, *id != leader, !reached.contains(*id)),
        false => (true, false, false),
    });
    let voters: ServerSet = ranked.into_iter().take(size as usize).collect();
    let joining: Vec<NodeId> = voters.without(before.voters).iter().collect();
    let leaving: Vec<NodeId> = before.voters.without(voters).iter().collect();
    let joint = Configuration { old: before.voters, voters, ..before };
    if !leaving.is_empty() && !joint.is_quorum(reached.intersection(voters)) {
        return Err("too-many-leave");
    }
    let request = match (&joining[..], &leaving[..]) {
        ([server], []) => format!(r#"{{"add":"{server}"}}"#),
        ([], [server]) => format!(r#"{{"remove":"{server}"}}"#),
        _ if !now.config.joint => return Err("one-at-a-time"),
        _ => {
            let names: Vec<String> = voters.iter().map(|id| format!(r#""{id}""#)).collect();
            format!(r#"{{"voters":[{}]}}"#, names.join(","))
        }
    };
    Ok(Resize::new(leader, Some(request), joining, leaving))
}
