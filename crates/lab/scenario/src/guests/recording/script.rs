//! A recording as the simulator needs it: for each node, what it does and when.

use super::faults::Faults;
use super::operations::Operations;
use crate::Input;
use faultline_code::one_line;
use faultline_foreign::Evidence;
use faultline_foreign::recording::{Action, Class, Event, Node, Recording, TIME_US_MAX, shortened};
use faultline_kernel::{NodeId, Span, Time};
use faultline_sim::ScheduledInput;

/// How many bytes of a name are shown: half from its beginning, and half from its end.
const NAME_BYTES_SHOWN: usize = 22;

/// A recording with its index. Members are the servers, then the clients, then the services.
pub struct Script {
    /// The recording itself.
    pub recording: Recording,
    pub(super) members: Vec<Member>,
    /// For each node of the recording, its member.
    pub(super) ids: Vec<NodeId>,
    /// From this member on, no fault touches any.
    pub(super) first_bystander: NodeId,
    /// The findings, each with the time at which it is shown.
    pub findings: Vec<(Time, String)>,
    /// What each of them shows.
    pub evidence: Vec<Option<Evidence>>,
    /// The operations of its clients.
    pub operations: Operations,
    /// How many messages it has.
    pub message_count: usize,
    /// How long a typical message takes.
    pub latency: Span,
    /// The time at which its run ends.
    pub end: Time,
    /// Whether it has more faults than a scenario may.
    pub lacks_faults: bool,
}

/// A node.
pub(super) struct Member {
    pub(super) name: String,
    pub(super) class: Class,
    /// What it does, in the order of time.
    pub(super) steps: Vec<Step>,
    /// When messages reach it, in order.
    pub(super) arrivals: Vec<u64>,
    /// For a server: the servers with which it exchanges messages.
    pub(super) links: Vec<NodeId>,
    pub(super) has_log: bool,
}

/// Something that a node does.
#[derive(Clone, Copy)]
pub(super) struct Step {
    pub(super) at_us: u64,
    pub(super) deed: Deed,
}

/// What a step is. The numbers are places among the events, the operations or the findings.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Deed {
    Send(u32, Fate),
    Log(u32),
    Call(u32),
    End(u32),
    Finding(u32),
}

/// What becomes of a message. The recording only says that it is lost; its faults may say why.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Fate {
    Arrives,
    Lost,
    /// Its link is cut.
    Cut,
    /// Its receiver is down when it comes.
    Missed,
}

impl Script {
    /// The script of a sound recording, and its faults.
    pub fn new(recording: Recording) -> (Self, Vec<ScheduledInput<serde_json::Value>>) {
        let (members, ids) = members(&recording);
        let mut script = Self {
            first_bystander: NodeId(members.len() as u32),
            members,
            ids,
            findings: Vec::new(),
            evidence: Vec::new(),
            operations: Operations::default(),
            message_count: recording.message_count(),
            latency: typical_latency(&recording),
            end: Time::ZERO,
            lacks_faults: false,
            recording,
        };
        let servers = script.members.iter().filter(|it| it.class == Class::Server).count();
        let faults = Faults::new(&script.recording, &script.ids, servers);
        (script.first_bystander, script.lacks_faults) = (faults.first_bystander, faults.is_partial);
        script.add_events(&faults);
        script.add_findings(&faults);
        let inputs = faults.inputs(&script.members);
        let scheduled =
            |(at_us, input): (u64, Input)| ScheduledInput { at: Time(at_us), after: None, input };
        (script, inputs.into_iter().map(scheduled).collect())
    }

    /// The member that a node of the recording is.
    pub(super) fn id(&self, node: u32) -> NodeId {
        self.ids[node as usize]
    }

    pub(super) fn action(&self, event: u32) -> &Action {
        &self.recording.events[event as usize].action
    }

    fn add_events(&mut self, faults: &Faults) {
        let mut end_us = 0;
        for (place, event) in (0..).zip(&self.recording.events) {
            let at_us = event.at_us;
            end_us = end_us.max(at_us);
            let (node, deed) = match &event.action {
                Action::Send { node, to, arrives_us, .. } => {
                    let (from, to) = (self.ids[*node as usize], self.ids[*to as usize]);
                    end_us = end_us.max(arrives_us.unwrap_or(at_us + self.latency.0));
                    self.members[to.index()].arrivals.extend(*arrives_us);
                    link(&mut self.members, from, to);
                    let lost = || faults.fate([from, to], at_us, at_us + self.latency.0);
                    (from, Deed::Send(place, arrives_us.map_or_else(lost, |_| Fate::Arrives)))
                }
                Action::Log { node, .. } => (self.ids[*node as usize], Deed::Log(place)),
                Action::Operation { node, line } => {
                    let client = self.ids[*node as usize];
                    let Some(deed) = self.operations.add(client, at_us, line) else { continue };
                    (client, deed)
                }
                _ => continue,
            };
            let member = &mut self.members[node.index()];
            member.has_log |= !matches!(deed, Deed::Send(..));
            member.steps.push(Step { at_us, deed });
        }
        for member in &mut self.members {
            member.arrivals.sort_unstable();
        }
        self.end = Time(end_us.min(TIME_US_MAX));
    }

    /// A finding gets a microsecond in which nothing else is done, so that the run can open with it
    /// as its last event. If its node does not run then, another one tells it.
    fn add_findings(&mut self, faults: &Faults) {
        let (events, mut earliest_us) = (&self.recording.events, 0);
        for finding in self.recording.verdict.iter().flat_map(|verdict| &verdict.findings) {
            let mut at_us = finding.at_us.min(TIME_US_MAX);
            // What is undecided comes last, whatever its time.
            at_us += u64::from(at_us + 1 == earliest_us);
            while events.binary_search_by_key(&at_us, |event| event.at_us).is_ok() {
                at_us += 1;
            }
            at_us = at_us.min(TIME_US_MAX);
            earliest_us = at_us + 1;
            let mut nodes = self.recording.nodes.iter();
            let named = nodes.position(|node| Some(&node.name) == finding.node.as_ref());
            let others = (0..self.members.len() as u32).rev().map(NodeId);
            let mut tellers = named.map(|place| self.ids[place]).into_iter().chain(others);
            if let Some(teller) = tellers.find(|node| faults.runs(*node, at_us)) {
                let steps = &mut self.members[teller.index()].steps;
                let step = Step { at_us, deed: Deed::Finding(self.findings.len() as u32) };
                steps.insert(steps.partition_point(|step| step.at_us <= at_us), step);
            }
            self.findings.push((Time(at_us), finding.text.clone()));
            self.evidence
                .push(self.recording.verdict.as_ref().and_then(|it| it.evidence_of(finding)));
            self.end = self.end.max(Time(at_us));
        }
    }
}

/// The members, and the member of each node.
fn members(recording: &Recording) -> (Vec<Member>, Vec<NodeId>) {
    let mut nodes: Vec<_> = recording.nodes.iter().enumerate().collect();
    let (mut members, mut ids) = (Vec::<Member>::new(), vec![NodeId(0); nodes.len()]);
    nodes.sort_by_key(|(_, node)| (node.class as u64, client_number(node)));
    for (place, node) in nodes {
        let mut name = one_line(&short_name(node.name.trim()));
        if name.is_empty() || members.iter().any(|other| other.name == name) {
            name = format!("{name} ({place})").trim().to_owned();
        }
        ids[place] = NodeId(members.len() as u32);
        let (steps, arrivals, links) = (Vec::new(), Vec::new(), Vec::new());
        members.push(Member { name, class: node.class, steps, arrivals, links, has_log: false });
    }
    (members, ids)
}

/// The clients of a test are listed as they first ask, and stand in the order of their names.
fn client_number(node: &Node) -> u64 {
    let number = node.name.strip_prefix('c').filter(|_| node.class == Class::Client);
    number.and_then(|number| number.parse().ok()).unwrap_or(0)
}

/// Long names of hosts and threads often differ only at their ends.
fn short_name(name: &str) -> String {
    if name.len() <= NAME_BYTES_SHOWN {
        return name.to_owned();
    }
    let end = &name[name.ceil_char_boundary(name.len() - NAME_BYTES_SHOWN / 2)..];
    shortened(name, NAME_BYTES_SHOWN / 2) + end
}

fn link(members: &mut [Member], one: NodeId, other: NodeId) {
    let are_servers = [one, other].iter().all(|it| members[it.index()].class == Class::Server);
    for (node, peer) in [(one, other), (other, one)] {
        let links = &mut members[node.index()].links;
        if let (Err(place), true) = (links.binary_search(&peer), are_servers && one != other) {
            links.insert(place, peer);
        }
    }
}

/// The median among the messages of which no end is a client, or else among all.
fn typical_latency(recording: &Recording) -> Span {
    let latencies = |with_clients: bool| -> Vec<u64> {
        let counts =
            |node: &u32| with_clients || recording.nodes[*node as usize].class != Class::Client;
        let latency = |event: &Event| match &event.action {
            Action::Send { node, to, arrives_us, .. } if counts(node) && counts(to) => {
                Some((*arrives_us)? - event.at_us)
            }
            _ => None,
        };
        recording.events.iter().filter_map(latency).collect()
    };
    let mut all =
        Some(latencies(false)).filter(|it| !it.is_empty()).unwrap_or_else(|| latencies(true));
    all.sort_unstable();
    Span(all.get(all.len() / 2).map_or(10_000, |median| (*median).clamp(1, 10_000_000)))
}
