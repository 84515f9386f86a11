//! The referee: it watches the run, and at the end gives the history of the clients to the checker
//! of the workload.
//!
//! The checkers assume a test in which the faults end and no node stays down. A user may do
//! otherwise, so the referee blames a program only for what it could have avoided:
//!
//! - A request without a reply counts against it only if its node had the request, and ran from
//!   then until the client gave up.
//! - A final read counts against it only if the faults had ended early in the rest.

use crate::client::Asked;
use crate::message::Remark;
use crate::protocol_info::property;
use crate::{Code, Config, Member, Node};
use faultline_foreign::{
    Fault, Finding, Operation, Validity, Verdict, check_history, excerpt, without_omissions,
};
use faultline_kernel::{ClusterState, Detail, NodeId, PropertyChecker, Span, Time, Violations};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A client's timeout is fair if a message can cross the network so many times within it.
const HOPS_PER_TIMEOUT_MIN: u64 = 10;

/// What the referee remembers.
#[derive(Clone, Default)]
pub struct Referee {
    /// The first failure of each server, the earliest first.
    failures: Vec<(NodeId, Time, Rc<Remark>)>,
    watched: Vec<Watched>,
    /// The numbers of the requests that a healthy server has left unanswered.
    ignored: Vec<u64>,
    /// How many messages had no client at either end.
    server_messages: u64,
    judgement: Option<Rc<Judgement>>,
}

/// What it remembers of a member.
#[derive(Clone, Default, Hash)]
struct Watched {
    /// When a client last could not reach it.
    unreachable: Option<Time>,
    /// How many of its messages are counted.
    sent: u64,
}

/// A verdict with the history to which its findings refer.
#[derive(Debug)]
pub struct Judgement {
    /// The verdict.
    pub verdict: Verdict,
    /// What the clients asked, and were told.
    pub history: Vec<Operation>,
}

impl Referee {
    /// The verdict, once the test has ended.
    #[must_use]
    pub fn judgement(&self) -> Option<&Judgement> {
        self.judgement.as_deref()
    }

    /// The failures of programs so far.
    #[must_use]
    pub fn failures(&self, config: &Config) -> Vec<Finding> {
        let finding = |(node, at, failure): &(NodeId, Time, Rc<Remark>)| {
            let node = config.name(*node);
            let place = failure.line.map_or(String::new(), |line| format!(" in line {line}"));
            let text = format!("{node} fails{place}: {}", failure.text);
            let (operation, contradicts, node) = (None, None, Some(node));
            Finding { fault: Fault::Failed, text, at_us: at.0, node, operation, contradicts }
        };
        self.failures.iter().map(finding).collect()
    }

    fn watch(&mut self, changed: NodeId, cluster: &ClusterState<'_, Code>) {
        let nodes = cluster.config.config.nodes;
        self.watched.resize(cluster.members.len(), Watched::default());
        for (node, watched) in (0..nodes).map(NodeId).zip(&mut self.watched) {
            if !cluster.reaches(NodeId(nodes), node) {
                watched.unreachable = Some(cluster.now);
            }
        }
        let sent = match cluster.node(changed).map(|node| &node.0) {
            Some(Member::Server(server)) => server.sent,
            Some(Member::Service(service)) => service.replies,
            Some(Member::Client(_)) | None => 0,
        };
        let before = std::mem::replace(&mut self.watched[changed.index()].sent, sent);
        self.server_messages += sent.saturating_sub(before);
        let last = cluster.node(changed).and_then(|node| node.client()?.ended.last());
        if let Some(asked) = last.filter(|it| it.reply.is_none() && it.ended == Some(cluster.now))
            && self.watched[asked.node.index()].unreachable.is_none_or(|time| time < asked.at)
            && let Some(server) = cluster.node(asked.node).and_then(Node::server)
            && server.unanswered.contains(&(asked.client, asked.number + 1))
        {
            self.ignored.push(asked.number);
        }
    }

    fn decide(&self, cluster: &ClusterState<'_, Code>) -> Judgement {
        let config = &cluster.config.config;
        let clients = cluster.members.iter().filter_map(|it| cluster.node(it.id)?.client());
        let all = clients.flat_map(|client| client.ended.iter().chain(&client.open));
        let mut asked: Vec<&Asked> = all.collect();
        asked.sort_by_key(|it| (it.at, it.number));
        let history: Vec<_> = asked.iter().map(|it| it.operation(cluster.config)).collect();
        let is_ignored = asked.iter().map(|it| self.ignored.contains(&it.number)).collect();
        // A reply without its result must not count as a success.
        let checked = without_omissions(config.workload(), &history);
        let case = Case { cluster, history: &checked, is_ignored };
        let found = check_history(&config.plan, &history, &config.demands, self.server_messages);
        let mut verdict = Verdict { figures: found.figures, ..Verdict::default() };
        let availability = case.availability();
        let is_available = availability.is_none();
        let findings = found.findings.into_iter().map(|finding| case.weigh(finding, is_available));
        let failures = self.failures(config).into_iter();
        failures.chain(availability).chain(findings).for_each(|finding| verdict.add(finding));
        case.silent_final_reads().for_each(|finding| verdict.add(finding));
        verdict.figures["availability"]["valid?"] = is_available.into();
        verdict.figures["workload"]["valid?"] = verdict.validity.to_json();
        verdict.figures.insert("server-messages".to_owned(), self.server_messages.into());
        Judgement { verdict, history }
    }

    /// The first thing that the replies show against the program.
    fn culprit(&self) -> Option<&Finding> {
        let verdict = &self.judgement()?.verdict;
        let mut findings =
            verdict.findings.iter().filter(|_| verdict.validity == Validity::Invalid);
        findings.find(|it| !matches!(it.fault, Fault::Failed | Fault::Undecided))
    }
}

impl PropertyChecker<Code> for Referee {
    fn check(&mut self, changed: NodeId, cluster: &ClusterState<'_, Code>, found: &mut Violations) {
        self.watch(changed, cluster);
        if let Some(failure) = &cluster.disk(changed).failure
            && self.failures.iter().all(|(node, ..)| *node != changed)
        {
            self.failures.push((changed, cluster.now, failure.clone()));
            found.report(property::KEEPS_RUNNING, 0, changed, None);
        }
        let client = cluster.node(changed).and_then(Node::client);
        if client.is_some_and(|client| client.has_ended) && self.judgement.is_none() {
            self.judgement = Some(Rc::new(self.decide(cluster)));
            if let Some(Finding { node, fault, .. }) = self.culprit() {
                let node = node.as_ref().and_then(|name| cluster.config.config.member(name));
                found.report(property::RIGHT_REPLIES, *fault as u64, node.unwrap_or(changed), None);
            }
        }
    }

    fn explain(&self, property: u8) -> Option<Rc<dyn Detail>> {
        match property {
            property::KEEPS_RUNNING => {
                let Remark { text, line } = &*self.failures.last()?.2;
                let place = line.map_or(String::new(), |line| format!("In line {line}: "));
                Some(Remark::new(&format!("{place}{text}"), *line))
            }
            _ => Some(Remark::new(&self.culprit()?.text, None)),
        }
    }
}

/// Of what a snapshot does not share: see [`faultline_kernel::content_bytes`].
impl Hash for Referee {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.watched, &self.ignored).hash(state);
    }
}

/// A test that has ended.
struct Case<'a> {
    cluster: &'a ClusterState<'a, Code>,
    history: &'a [Operation],
    /// For each operation: whether a healthy server has left it unanswered.
    is_ignored: Vec<bool>,
}

impl Case<'_> {
    /// A finding of the checker, in the light of the faults.
    fn weigh(&self, mut finding: Finding, is_available: bool) -> Finding {
        match (finding.fault, finding.operation) {
            (Fault::Lost | Fault::WrongSum, _) => {
                if let Some(excuse) = self.excuse() {
                    finding.fault = Fault::Undecided;
                    finding.text = format!("{} That proves nothing: {excuse}", finding.text);
                }
            }
            // No request of some kind has succeeded, and nothing stood in the way.
            (Fault::Undecided, Some(place))
                if is_available && self.was_easy() && !self.history[place].is_served() =>
            {
                finding.fault = Fault::Unavailable;
                finding.text += &self.lacks_set_up(place);
            }
            _ => {}
        }
        finding
    }

    /// Why the servers may not have been able to agree before the final reads.
    fn excuse(&self) -> Option<String> {
        let (cluster, config) = (self.cluster, &self.cluster.config.config);
        let latest = config.time_limit + Span(config.rest.0 / 2);
        let seconds = format!("{}.{}", latest.0 / 1_000_000, latest.0 / 100_000 % 10);
        let down = (0..config.nodes).map(NodeId).find(|node| cluster.node(*node).is_none());
        match (down, cluster.stable_period) {
            (Some(node), _) => Some(format!("{} is down at the end.", config.name(node))),
            (None, None) => Some(format!("a fault lasts to the end. End it before {seconds} s.")),
            (None, Some(calm)) if calm.since > latest => {
                Some(format!("the faults end too late. End them before {seconds} s."))
            }
            (None, Some(calm)) if calm.max_delay.0 * u64::from(config.nodes) > config.rest.0 => {
                Some("the rest is too short for so slow a network.".to_owned())
            }
            _ => None,
        }
    }

    /// Whether there has been no fault at all, and the clients have waited long enough.
    fn was_easy(&self) -> bool {
        let (cluster, config) = (self.cluster, &self.cluster.config.config);
        let all_run = cluster.members.iter().all(|member| cluster.node(member.id).is_some());
        cluster.stable_period.is_some_and(|calm| {
            let is_fair = calm.max_delay.0 * HOPS_PER_TIMEOUT_MIN <= config.timeout.0;
            all_run && is_fair && calm.since == Time::ZERO
        })
    }

    /// That too few requests have succeeded, of those that a server could have answered.
    fn availability(&self) -> Option<Finding> {
        let counts =
            |place: &usize| self.history[*place].reply.is_some() || self.is_ignored[*place];
        let counted = (0..self.history.len()).filter(counts);
        let mut failed = counted.clone().filter(|place| !self.history[*place].is_served());
        let (count, failures) = (counted.count() as u64, failed.clone().count() as u64);
        let needed = (count * self.cluster.config.config.availability_percent).div_ceil(100);
        let place = failed.next().filter(|_| count - failures < needed)?;
        let text = format!(
            "{} Of {count} requests to running nodes {} have succeeded, and {needed} must.",
            self.describe(place),
            count - failures
        );
        Some(self.finding(Fault::Unavailable, place, text))
    }

    /// What a server holds that runs and does not answer its final read is not known.
    fn silent_final_reads(&self) -> impl Iterator<Item = Finding> {
        let is_silent = |(place, it): &(usize, &Operation)| {
            let is_asked_again =
                || self.history[place + 1..].iter().any(|next| next.node == it.node);
            it.is_final
                && (self.is_ignored[*place] || it.error_code().is_some())
                && !is_asked_again()
        };
        self.history.iter().enumerate().filter(is_silent).map(|(place, _)| {
            let text = format!("{} So its final state is not known.", self.describe(place));
            self.finding(Fault::Undecided, place, text)
        })
    }

    /// What became of a request that has not succeeded.
    fn describe(&self, place: usize) -> String {
        let operation = &self.history[place];
        let (Operation { node, client, reply, .. }, kind) = (operation, operation.kind());
        match reply {
            Some(reply) => format!("{node} answers {kind} with {}.", excerpt(&reply.to_string())),
            None => {
                format!("{node} leaves {client}'s {kind} unanswered.{}", self.lacks_set_up(place))
            }
        }
    }

    fn lacks_set_up(&self, place: usize) -> String {
        let node = self.cluster.config.config.member(&self.history[place].node);
        let server = node.and_then(|node| self.cluster.node(node)?.server());
        server.filter(|server| !server.is_ready()).map_or(String::new(), |server| {
            format!(" It has not answered {}, which comes first.", server.stage.request())
        })
    }

    fn finding(&self, fault: Fault, place: usize, text: String) -> Finding {
        let (at_us, node) = (self.history[place].last_us(), Some(self.history[place].node.clone()));
        Finding { fault, text, at_us, node, operation: Some(place), contradicts: None }
    }
}
