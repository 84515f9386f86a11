//! What the playgrounds of services share: sentences about outages, outcomes and recoveries.

use alloc::vec::Vec;
use faultline_kernel::playground::{Circumstances, Claim, Fault, Sentence, Situation, Tone};
use faultline_kernel::{NodeId, NodeSpec, Protocol, Value};

/// A kind of note, with the id and the tone of the sentence that reports it.
pub(crate) type Outcome = (u8, &'static str, Tone);

/// Collects the sentences about one moment.
pub(crate) struct Commentary<'a> {
    around: &'a Circumstances<'a>,
    members: &'a [NodeSpec],
    sentences: Vec<Sentence>,
}

impl<'a> Commentary<'a> {
    pub(crate) fn new(around: &'a Circumstances<'a>, members: &'a [NodeSpec]) -> Self {
        Self { around, members, sentences: Vec::new() }
    }

    pub(crate) fn add(&mut self, sentence: Option<Sentence>) {
        self.sentences.extend(sentence);
    }

    /// Explains a violation, with its `$node` and `$place`. A lost disk may be the true cause, so
    /// after one the lab's general sentence is used.
    pub(crate) fn violation(&mut self, property: u8, id: &'static str) {
        let has_lost_disk = self.around.faults.iter().any(|it| matches!(it.1, Fault::LostDisk(_)));
        if let Some(violation) = self.around.violation_of(property).filter(|_| !has_lost_disk) {
            let sentence = Sentence::broken(id, property)
                .with("node", violation.witnesses.first().copied())
                .with("place", violation.place);
            self.sentences.push(sentence.pointing_at(&violation.witnesses));
        }
    }

    /// Says the sentence about those `$nodes` whose `$fault` is `down` or `paused`, and returns
    /// whether there are any.
    pub(crate) fn stopped(&mut self, nodes: &[NodeId], sentence: &Sentence) -> bool {
        let Circumstances { down, paused, .. } = self.around;
        let is_down = |node| down.contains(&node).then_some(Claim::Down(node));
        let is_paused = |node| paused.contains(&node).then_some(Claim::Paused(node));
        self.outage(nodes, sentence, "down", &is_down)
            | self.outage(nodes, sentence, "paused", &is_paused)
    }

    /// The same from the point of view of a `$peer`, for which the fault may also be `cut` or
    /// `one-way`. Nothing is said unless that peer runs.
    pub(crate) fn unreachable(
        &mut self,
        nodes: &[NodeId],
        peer: NodeId,
        sentence: Sentence,
    ) -> bool {
        let around = self.around;
        if !around.is_running(peer) {
            return false;
        }
        let sentence = sentence.with("peer", peer).claim(Claim::Running(peer));
        let cut = |node, both_ways: bool| {
            let (out, back) = (around.is_cut(peer, node), around.is_cut(node, peer));
            let claim = if out { Claim::Cut(peer, node) } else { Claim::Cut(node, peer) };
            let fits = if both_ways { out && back } else { out != back };
            (fits && around.is_running(node)).then_some(claim)
        };
        self.stopped(nodes, &sentence)
            | self.outage(nodes, &sentence, "cut", &|node| cut(node, true))
            | self.outage(nodes, &sentence, "one-way", &|node| cut(node, false))
    }

    fn outage(
        &mut self,
        nodes: &[NodeId],
        sentence: &Sentence,
        fault: &'static str,
        claim_of: &dyn Fn(NodeId) -> Option<Claim>,
    ) -> bool {
        let hit = those(nodes, &|node| claim_of(node).is_some());
        if hit.is_empty() {
            return false;
        }
        let mut sentence = sentence.clone().with("fault", Value::Word(fault));
        sentence.claims.extend(hit.iter().copied().filter_map(claim_of));
        self.sentences.push(sentence.with_nodes("nodes", &hit).pointing_at(&hit));
        true
    }

    /// All sentences, beginning with those about the last fault or repair. `restarted` gives the
    /// id for a node that has restarted. The `rule` always holds, and is added if there is space.
    pub(crate) fn finish(
        self,
        restarted: &dyn Fn(NodeId) -> &'static str,
        rule: Sentence,
    ) -> Vec<Sentence> {
        let around = self.around;
        let is_fresh = around.last_request.is_none_or(|it| it.asked < around.last_fault_at());
        let recovery = self.recovery(restarted).filter(|_| is_fresh || self.sentences.is_empty());
        let is_last_fault = |claim: &Claim| match (around.faults.last(), claim) {
            (Some((_, Fault::Crash(hit))), Claim::Down(node))
            | (Some((_, Fault::Pause(hit))), Claim::Paused(node)) => hit == node,
            (fault, _) => matches!((fault, claim), (Some((_, Fault::Cut)), Claim::Cut(..))),
        };
        let (mut sentences, others): (Vec<_>, Vec<_>) =
            self.sentences.into_iter().partition(|it| it.claims.iter().any(is_last_fault));
        sentences.extend(recovery);
        sentences.extend(others);
        if sentences.len() < 2 {
            sentences.push(rule);
        }
        sentences
    }

    /// The sentence for a restart, or `reconnected` once the last cut or pause has ended.
    fn recovery(&self, restarted: &dyn Fn(NodeId) -> &'static str) -> Option<Sentence> {
        let around = self.around;
        let ((_, last), earlier) = around.faults.split_last()?;
        if let Fault::Restart(node) = *last {
            let has_crashed = earlier.iter().any(|(_, fault)| *fault == Fault::Crash(node));
            let sentence = Sentence::normal(restarted(node)).about(node);
            let sentence = sentence.claim(Claim::HasCrashed(node)).claim(Claim::Running(node));
            return (has_crashed && around.is_running(node)).then_some(sentence);
        }
        let all: Vec<NodeId> = self.members.iter().map(|member| member.id).collect();
        let reaches_all = |one: &NodeId| all.iter().all(|other| around.connected(*one, *other));
        (matches!(last, Fault::Heal | Fault::Resume(_)) && all.iter().all(reaches_all)).then(|| {
            let claim = |node| Claim::Reaches(node, all.clone(), all.len());
            Sentence::normal("reconnected").claim_each(&all, &claim)
        })
    }
}

/// Reports the latest of these outcomes, unless a fault, a repair or a request came after it.
pub(crate) fn outcome<P: Protocol>(now: &Situation<'_, P>, table: &[Outcome]) -> Option<Sentence> {
    let noted = now.note_since_fault(&kinds(table))?;
    let (_, id, tone) = table.iter().find(|(kind, ..)| *kind == noted.kind)?;
    let mut sentence = Sentence::normal(id).reporting(noted);
    sentence.tone = *tone;
    now.around.last_request.is_none_or(|request| request.asked <= noted.time).then_some(sentence)
}

fn kinds(table: &[Outcome]) -> Vec<u8> {
    table.iter().map(|(kind, ..)| *kind).collect()
}

/// The sentence `rule`, which says how the system works with this value of a knob.
pub(crate) fn rule(knob: &'static str, value: u64) -> Sentence {
    Sentence::normal("rule").with(knob, value).claim(Claim::Knob(knob, value))
}

/// A sentence with the argument `$count`, which is the value of a field of the node.
pub(crate) fn counting(
    sentence: Sentence,
    node: NodeId,
    field: &'static str,
    count: usize,
) -> Sentence {
    sentence.with_count("count", count).claim(Claim::Field(node, field, (count as u64).into()))
}

/// The nodes that pass a test.
pub(crate) fn those(nodes: &[NodeId], test: &dyn Fn(NodeId) -> bool) -> Vec<NodeId> {
    nodes.iter().copied().filter(|node| test(*node)).collect()
}

/// The first node of the largest side, so that it is the smaller side that counts as cut off.
pub(crate) fn best_connected(around: &Circumstances<'_>, nodes: &[NodeId]) -> NodeId {
    let unreached = |node: &NodeId| around.split_by_reach(*node, nodes).1.len();
    nodes.iter().copied().min_by_key(unreached).unwrap_or(NodeId(0))
}
