//! The playground: what is going on, and what the reader can set, do and try.

use crate::multipaxos::MultiPaxos;
use crate::multipaxos::node_state::{Leader, Role};
use crate::multipaxos::protocol_info::{note, property, role};
use crate::shared::kv::kv_playground::{read_button, write_button};
use crate::shared::presentation::sentences::{Reach, first_violation, forgotten_client, those};
use alloc::vec;
use faultline_kernel::NodeId;
use faultline_kernel::playground::{Claim, Control, Playground, Sentence, Situation, Tone};

type Now<'a> = Situation<'a, MultiPaxos>;

const VIOLATIONS: &[(u8, &str)] = &[
    (property::READS_ARE_FRESH, "stale-read"),
    (property::PROMISE_ONLY_RISES, "forgot-promise"),
    (property::ONE_VALUE_PER_BALLOT, "shared-ballot"),
    (property::APPLIED_ONCE, "applied-twice"),
];

pub(crate) fn playground(now: &Now<'_>) -> Playground {
    let (config, around, servers) = (now.config, now.around, now.node_ids());
    let leaders = servers.iter().filter_map(|id| Some((*id, now.memory(*id)?.leading()?)));
    let newest = leaders.clone().max_by_key(|(_, leader)| leader.ballot);
    let old = leaders.clone().find(|(_, it)| newest.is_some_and(|(_, new)| it.ballot < new.ballot));
    let mut leadership = match newest {
        Some((id, leader)) => Some(leadership(now, id, leader)),
        None => no_leader(now, &servers),
    };
    let sentences = [
        first_violation(around, &[(property::ONE_VALUE_CHOSEN, "two-commands")]),
        first_violation(around, VIOLATIONS),
        forgotten(now),
        old.map(|(id, leader)| as_leader(id, leader, Sentence::trouble("old-leader").about(id))),
        leadership.take_if(|sentence| sentence.tone == Tone::Trouble),
        servers.iter().find_map(|id| hopeless_candidacy(now, *id)),
        lagging(now, &servers),
        leadership,
        Some(reads(now)),
    ];
    let controls = vec![
        Control::slider("servers", 1..=7)
            .with("promises", config.phase1_quorum.enough)
            .with("overlap", config.phase1_quorum.intersects(config.phase2_quorum)),
        Control::slider("phase2_quorum", 1..=config.servers.into())
            .showing(config.phase2_quorum.enough),
        Control::slider("lease_ms", 0..=1_000),
        Control::knob("stale_reads"),
    ];
    let target = around.target_among(&[newest.map(|(id, _)| id).as_slice(), &servers].concat());
    let mut buttons = vec![write_button("write", target, now.past), read_button("read", target)];
    buttons.extend(old.filter(|(id, _)| *id != target).map(|(id, _)| read_button("read-old", id)));
    let elected = now.notes(&[note::LEADS]);
    let goals = [
        ("new-leader", elected.iter().any(|later| later.node != elected[0].node)),
        ("lease-read", now.last_note(&[note::READS_BY_LEASE]).is_some()),
        ("stale-read", around.violation_of(property::READS_ARE_FRESH).is_some()),
    ];
    Playground::new(sentences.into_iter().flatten().collect(), controls, buttons, &goals)
}

fn as_leader(id: NodeId, leader: &Leader, sentence: Sentence) -> Sentence {
    let sentence = sentence.with("ballot", leader.ballot).claim(Claim::Role(id, role::LEADER));
    sentence.claim(Claim::Badge(id, leader.ballot.0))
}

/// That the last request was proposed by a leader that has stepped down since.
fn forgotten(now: &Now<'_>) -> Option<Sentence> {
    const STEP_DOWNS: &[u8] = &[note::IS_PREEMPTED, note::LOSES_LEASE];
    let request = now.around.last_request.filter(|it| now.around.waiting_requests.contains(it))?;
    let mut proposals = now.notes(&[note::PROPOSES]).into_iter();
    let taken = proposals.find(|it| (it.node, it.time) == (request.node, request.asked))?;
    now.note_since_fault(STEP_DOWNS)?;
    forgotten_client(now, (request, taken), [STEP_DOWNS, &[note::IS_CHOSEN]], "slot")
}

fn leadership(now: &Now<'_>, id: NodeId, leader: &Leader) -> Sentence {
    let (reach, enough) =
        (Reach::of(now.around, id, &now.node_ids()), now.config.phase2_quorum.enough);
    let promise_of = |server| now.memory(server).map(|node| node.promised);
    let outbid = those(&reach.reached, &|server| promise_of(server) > Some(leader.ballot));
    let sentence = if !now.around.is_running(id) {
        Sentence::trouble("leader-paused").claim(Claim::Paused(id))
    } else if reach.has(enough) && !outbid.is_empty() {
        let sentence = Sentence::trouble("leader-is-outbid").with_nodes("others", &outbid);
        sentence.claim_each(&outbid, &|other| Claim::Connected(id, other))
    } else if reach.away.is_empty() {
        Sentence::normal("leads")
    } else if reach.has(enough) {
        Sentence::normal("enough-left")
    } else {
        Sentence::trouble("leader-cut-off")
    };
    as_leader(id, leader, reach.tell(sentence)).with("enough", enough)
}

fn no_leader(now: &Now<'_>, servers: &[NodeId]) -> Option<Sentence> {
    let (best, _) = Reach::best_and_worst(now.around, servers, servers)?;
    let enough = now.config.phase1_quorum.enough;
    let sentence = match now.last_note(&[note::LEADS]) {
        _ if !best.has(enough) && !servers.iter().any(|id| may_be_elected(now, *id)) => {
            best.tell(Sentence::trouble("no-quorum")).with("enough", enough)
        }
        Some(last) if now.around.down.contains(&last.node) => {
            Sentence::trouble("leader-down").reporting(last).claim(Claim::Down(last.node))
        }
        _ => Sentence::normal("no-leader"),
    };
    Some(sentence.claim(Claim::RoleCount(&[role::LEADER], 0)))
}

/// Whether a running candidate can get enough promises, with those from before the last fault.
fn may_be_elected(now: &Now<'_>, id: NodeId) -> bool {
    let Some(Role::Candidate(candidate)) = now.memory(id).map(|node| &node.role) else {
        return false;
    };
    let may_promise = |server: NodeId| {
        now.around.connected(id, server)
            || candidate.promised.contains(server)
            || (!now.around.is_cut(server, id) && is_sending(now, server, id))
    };
    now.around.is_running(id)
        && those(&now.node_ids(), &may_promise).len() >= now.config.phase1_quorum.enough as usize
}

/// Whether a message from one server to another is on its way, or may be waiting for the disk.
fn is_sending(now: &Now<'_>, from: NodeId, to: NodeId) -> bool {
    now.around.writing.contains(&from) || now.in_flight.iter().any(|it| (it.0, it.1) == (from, to))
}

fn hopeless_candidacy(now: &Now<'_>, id: NodeId) -> Option<Sentence> {
    let node = now.memory(id).filter(|_| now.around.is_running(id))?;
    if !matches!(node.role, Role::Candidate(_)) {
        return None;
    }
    let (reach, enough) =
        (Reach::of(now.around, id, &now.node_ids()), now.config.phase1_quorum.enough);
    let sentence = reach.tell(Sentence::trouble("prepares-in-vain")).with("enough", enough);
    (!may_be_elected(now, id)).then(|| sentence.claim(Claim::Role(id, role::CANDIDATE)))
}

/// After a fault, the servers that do not know all chosen commands.
fn lagging(now: &Now<'_>, servers: &[NodeId]) -> Option<Sentence> {
    now.around.faults.last()?;
    let chosen = |id: NodeId| now.storages[id.index()].disk.log.chosen();
    let slot = servers.iter().map(|id| chosen(*id)).max().filter(|slot| *slot > 0)?;
    let mut behind = servers.to_vec();
    behind.retain(|id| chosen(*id) < slot);
    // Those who are about to hear of the latest slot are not worth a sentence.
    let informed = *servers.iter().find(|id| chosen(**id) == slot)?;
    let is_routine = |id: &NodeId| chosen(*id) + 1 == slot && now.around.connected(informed, *id);
    if behind.is_empty() || behind.iter().any(is_routine) {
        return None;
    }
    let sentence = Sentence::normal("behind").with_nodes("behind", &behind);
    let sentence = sentence.pointing_at(&behind).with("slot", slot);
    Some(sentence.claim_each(servers, &|id| Claim::Field(id, "chosen-slots", chosen(id).into())))
}

fn reads(now: &Now<'_>) -> Sentence {
    let is_unchecked = now.config.sabotage.stale_reads;
    let sentence = match now.config.lease {
        _ if is_unchecked => Sentence::trouble("reads-are-unchecked"),
        Some(lease) => Sentence::normal("leases").with("lease", lease),
        None => Sentence::normal("reads-take-slots").claim(Claim::Knob("lease_ms", 0)),
    };
    sentence.claim(Claim::Knob("stale_reads", is_unchecked.into()))
}
