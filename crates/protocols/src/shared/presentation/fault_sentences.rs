//! Fills in the sentences of a playground that are about faults, together with their claims.

use alloc::vec::Vec;
use faultline_kernel::illustration::{Past, PastRequest};
use faultline_kernel::playground::{Circumstances, Claim, Fault, Sentence};
use faultline_kernel::{NodeId, Value};

/// Which members of a group a node can exchange messages with.
pub(crate) struct Reach {
    pub(crate) node: NodeId,
    /// These include the node itself, if it is a member and runs.
    pub(crate) reached: Vec<NodeId>,
    pub(crate) away: Vec<NodeId>,
}

impl Reach {
    pub(crate) fn of(around: &Circumstances<'_>, node: NodeId, group: &[NodeId]) -> Self {
        let (reached, away) = around.split_by_reach(node, group);
        Self { node, reached, away }
    }

    /// Of the candidates that run, the first that reaches most and the last that reaches fewest.
    pub(crate) fn best_and_worst(
        around: &Circumstances<'_>,
        candidates: &[NodeId],
        group: &[NodeId],
    ) -> Option<(Self, Self)> {
        let running = candidates.iter().filter(|node| around.is_running(**node));
        let all = running.map(|node| Self::of(around, *node, group));
        let missing = |reach: &Self| reach.away.len();
        all.clone().min_by_key(missing).zip(all.max_by_key(missing))
    }

    /// The candidate that reaches fewest. Among equals, that is the one which was asked last.
    pub(crate) fn worst(
        around: &Circumstances<'_>,
        candidates: &[NodeId],
        group: &[NodeId],
    ) -> Option<Self> {
        let asked = around.last_request.map(|it| it.node).filter(|it| candidates.contains(it));
        Some(Self::best_and_worst(around, &[candidates, asked.as_slice()].concat(), group)?.1)
    }

    pub(crate) fn has(&self, enough: u32) -> bool {
        self.reached.len() >= enough as usize
    }

    /// Adds that `$node` reaches `$count` of `$all` members, and not those in `$away`.
    pub(crate) fn tell(&self, sentence: Sentence) -> Sentence {
        sentence
            .about(self.node)
            .with_nodes("away", &self.away)
            .with_count("count", self.reached.len())
            .with_count("all", self.reached.len() + self.away.len())
            .claim(self.claim())
    }

    pub(crate) fn claim(&self) -> Claim {
        Claim::Reaches(self.node, [&self.reached[..], &self.away].concat(), self.reached.len())
    }
}

/// A sentence about those `$nodes` of a group that are down or paused, if there are any.
pub(crate) fn stopped(
    around: &Circumstances<'_>,
    group: &[NodeId],
    id: &'static str,
) -> Option<Sentence> {
    let mut nodes = group.to_vec();
    nodes.retain(|node| !around.is_running(*node));
    let claim =
        |node| if around.down.contains(&node) { Claim::Down(node) } else { Claim::Paused(node) };
    let sentence = Sentence::trouble(id).with_nodes("nodes", &nodes).pointing_at(&nodes);
    (!nodes.is_empty()).then(|| sentence.claim_each(&nodes, &claim))
}

/// A sentence about a `$node` of a group, if its restart is the last thing that the reader did and
/// it still has its disk.
pub(crate) fn restarted(
    around: &Circumstances<'_>,
    group: &[NodeId],
    id: &'static str,
) -> Option<Sentence> {
    let &(_, Fault::Restart(node)) = around.faults.last()? else { return None };
    let has_had = |wanted| around.faults.iter().any(|(_, fault)| *fault == wanted);
    let is_back = around.is_running(node) && has_had(Fault::Crash(node));
    let is_news = group.contains(&node) && fresh_request(around).is_none();
    let sentence = Sentence::normal(id).about(node).claim(Claim::HasCrashed(node));
    (is_back && is_news && !has_had(Fault::LostDisk(node)))
        .then(|| sentence.claim(Claim::Running(node)))
}

/// The sentence for the first of these properties that is violated. It has the witnesses as `$node`
/// and `$other`, and the `$place`.
pub(crate) fn first_violation(
    around: &Circumstances<'_>,
    sentences: &[(u8, &'static str)],
) -> Option<Sentence> {
    sentences.iter().find_map(|&(property, id)| {
        let violation = around.violation_of(property)?;
        let sentence = Sentence::broken(id, property).pointing_at(&violation.witnesses);
        let sentence = sentence.with("node", *violation.witnesses.first()?);
        Some(sentence.with("other", *violation.witnesses.last()?).with("place", violation.place))
    })
}

/// The last request, unless it was answered before the last fault.
pub(crate) fn fresh_request(around: &Circumstances<'_>) -> Option<PastRequest> {
    let end = |request: &PastRequest| request.answer.map_or(request.asked, |(time, ..)| time);
    around.last_request.filter(|request| end(request) >= around.last_fault_at())
}

/// A number to write that is above all which requests have had as their second argument.
pub(crate) fn next_number(past: &dyn Past) -> u32 {
    let written = |request: PastRequest| {
        let [_, Value::Number(number), _] = request.args else { return None };
        u32::try_from(number).ok()
    };
    past.requests().into_iter().filter_map(written).max().unwrap_or(0).saturating_add(1)
}
