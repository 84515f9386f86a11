//! Lets the messages of a line travel, and applies the lines about their fates.

use super::judging;
use super::stage::{HOP, Late, Stage};
use crate::base::limits::HOPS_MAX;
use crate::base::report::{Remark, RemarkKind};
use crate::base::wording::{list, list_with};
use crate::reading::cast::Who;
use crate::reading::messages::{self, Fate, FateKind, Selection};
use faultline_kernel::{NodeId, Span, Time};
use faultline_sim::{EventKind, FlightStatus, FlightView, Input};
use serde_json::Value;

/// The messages of one line.
pub(super) struct Traffic<'a> {
    /// The number of that line.
    line: usize,
    rules: Vec<Rule<'a>>,
    /// The inputs that are not planned yet, because events come before them. The earliest is first.
    agenda: Vec<(Time, Input<Value>)>,
    /// The number of events before the line, and of those that were looked at.
    first_event: u32,
    seen: u32,
    /// The kinds that were sent.
    kinds: Vec<u8>,
}

/// A line about fates, and the receivers of the messages that have fared as it says.
struct Rule<'a> {
    line: usize,
    fate: &'a Fate,
    receivers: Vec<NodeId>,
    /// Why a message has fared otherwise.
    obstacle: Option<Obstacle>,
}

#[derive(Clone, Copy)]
enum Obstacle {
    /// Another rule, by its line.
    Rule(usize),
    CutLink,
}

/// A message as a selection sees it.
#[derive(Clone, Copy)]
struct Sending {
    kind: u8,
    from: NodeId,
    to: NodeId,
    leader: Option<NodeId>,
}

impl Sending {
    fn of(flight: &FlightView, leader: Option<NodeId>) -> Self {
        Self { kind: flight.kind, from: flight.name.from, to: flight.name.to, leader }
    }

    fn is_among(self, node: NodeId, nodes: &[Who]) -> bool {
        let is_meant = |who: &Who| match who {
            Who::Node(named) => *named == node,
            Who::Leader => self.leader == Some(node),
            Who::All => true,
        };
        nodes.is_empty() || nodes.iter().any(is_meant)
    }

    /// Whether it has the kind and the sender, and whether it has the receiver too.
    fn matches(self, selection: &Selection) -> (bool, bool) {
        let has_kind = selection.kinds.as_ref().is_none_or(|(_, kinds)| kinds.contains(&self.kind));
        let has_source = has_kind && self.is_among(self.from, &selection.from);
        (has_source, has_source && self.is_among(self.to, &selection.to))
    }
}

impl<'a> Traffic<'a> {
    pub(super) fn new(line: usize, fates: &[(usize, &'a Fate)], stage: &Stage<'_>) -> Self {
        let rule = |&(line, fate)| Rule { line, fate, receivers: Vec::new(), obstacle: None };
        let (rules, seen) = (fates.iter().map(rule).collect(), stage.run.log().len());
        Self { line, rules, agenda: Vec::new(), first_event: seen, seen, kinds: Vec::new() }
    }

    /// An error at the line of the action.
    pub(super) fn error(&self, text: impl Into<String>) -> Remark {
        Remark::error(self.line, text)
    }

    /// Adds an input for a later time, after those for the same time.
    pub(super) fn schedule(&mut self, at: Time, input: Input<Value>) {
        self.agenda.insert(self.agenda.partition_point(|(time, _)| *time <= at), (at, input));
    }

    /// When the next thing happens; `None` if the nodes are at rest.
    pub(super) fn next_due(&self, stage: &Stage<'_>) -> Option<Time> {
        let planned = self.agenda.first().map(|(time, _)| *time);
        planned.into_iter().chain(stage.next_due()).min()
    }

    /// Plays the instant at which the next thing happens.
    pub(super) fn play_instant(&mut self, stage: &mut Stage<'_>, time: Time) -> Result<(), Remark> {
        let due = self.agenda.partition_point(|(at, _)| *at <= time);
        let planned = self.agenda.drain(..due).try_for_each(|(at, input)| stage.plan(at, input));
        planned.and_then(|()| stage.play_until(time)).map_err(|text| self.error(text))?;
        self.decide_fates(stage)
    }

    /// Plays until no message is under way, except late ones.
    pub(super) fn settle(&mut self, stage: &mut Stage<'_>) -> Result<(), Remark> {
        let last_planned = self.agenda.last().map_or(stage.now, |(time, _)| *time);
        while let Some(time) = self.next_due(stage) {
            if time.since(last_planned).0 > HOPS_MAX * HOP.0 {
                return Err(self.error(format!(
                    "the nodes still send messages after {HOPS_MAX} hops; make one of them late or \
                     lost, so that they come to rest"
                )));
            }
            self.play_instant(stage, time)?;
        }
        Ok(())
    }

    /// Applies the rules to the messages that were sent in the last instant.
    fn decide_fates(&mut self, stage: &mut Stage<'_>) -> Result<(), Remark> {
        let first = std::mem::replace(&mut self.seen, stage.run.log().len());
        let sends = stage.run.log().iter_from(first).filter(|it| it.kind() == EventKind::Send);
        let sends: Vec<_> = sends.map(|it| (it.subkind(), it.node, it.other)).collect();
        for (kind, ..) in &sends {
            if !self.kinds.contains(kind) {
                self.kinds.push(*kind);
            }
        }
        if sends.is_empty() || self.rules.is_empty() {
            return Ok(());
        }
        let (leader, mut flights) = (stage.leader(), Vec::from_iter(stage.world().flights()));
        let work = flights.len() + stage.cast.names.len() + sends.len() * self.rules.len();
        stage.spend(work).map_err(|text| self.error(text))?;
        for (kind, node, _) in sends.into_iter().filter(|(_, from, to)| from == to) {
            self.pass_to_itself(
                stage,
                Sending { kind, from: NodeId(node), to: NodeId(node), leader },
            )?;
        }
        flights.retain(|flight| flight.sent_by >= first);
        flights.sort_unstable_by_key(|flight| flight.sent_by);
        for flight in flights {
            match self.fate_of(&flight, leader) {
                Some(FateKind::Late) => stage.hold(flight).map_err(|text| self.error(text))?,
                Some(FateKind::Lost | FateKind::Only) => {
                    self.lose(stage.now, flight.arrives, &flight)
                }
                None => {}
            }
        }
        Ok(())
    }

    /// Loses a message halfway between now and its arrival.
    fn lose(&mut self, now: Time, arrives: Time, flight: &FlightView) {
        let half = Span(arrives.since(now).0.div_ceil(2));
        self.schedule(now + half, Input::Drop { message: flight.name });
    }

    /// What the first rule that applies does to a message; `None` if the network decides.
    fn fate_of(&mut self, flight: &FlightView, leader: Option<NodeId>) -> Option<FateKind> {
        let (sending, is_cut) =
            (Sending::of(flight, leader), flight.transit != FlightStatus::OnTime);
        let applies = |rule: &&Rule<'_>| {
            let (has_source, is_selected) = sending.matches(&rule.fate.selection);
            if rule.fate.kind == FateKind::Only { has_source && !is_selected } else { is_selected }
        };
        let first = self.rules.iter().find(applies).filter(|_| !is_cut);
        let (fate, obstacle) = match first {
            Some(rule) => (Some(rule.fate.kind), Obstacle::Rule(rule.line)),
            None => (None, Obstacle::CutLink),
        };
        let is_lost = is_cut || fate.is_some_and(|fate| fate != FateKind::Late);
        for rule in self.rules.iter_mut().filter(|rule| sending.matches(&rule.fate.selection).1) {
            if is_lost != (rule.fate.kind == FateKind::Lost) {
                rule.obstacle = Some(obstacle);
            } else if !rule.receivers.contains(&sending.to) {
                rule.receivers.push(sending.to);
            }
        }
        fate
    }

    /// A node's message to itself always arrives, so no rule may name it and say otherwise.
    fn pass_to_itself(&mut self, stage: &Stage<'_>, sending: Sending) -> Result<(), Remark> {
        for rule in &mut self.rules {
            let (has_source, is_selected) = sending.matches(&rule.fate.selection);
            let is_named = rule.fate.selection.to.contains(&Who::Node(sending.to));
            let advice = match rule.fate.kind {
                FateKind::Only if is_selected => {
                    rule.receivers.push(sending.to);
                    continue;
                }
                FateKind::Only if has_source => "add it to",
                FateKind::Lost | FateKind::Late if has_source && is_named => "take it off",
                _ => continue,
            };
            let (node, kind) =
                (stage.cast.name(sending.to), messages::name_of(stage.cast, sending.kind));
            let text = format!(
                "{node} also sends {kind} to itself, which does not cross the network and always \
                 arrives at once; {advice} the list of receivers, or name the sender with “from”"
            );
            return Err(Remark::error(rule.line, text));
        }
        Ok(())
    }

    /// Releases the late messages that are selected. The rules of the line apply to them too.
    pub(super) fn deliver(
        &mut self,
        stage: &mut Stage<'_>,
        selection: &Selection,
    ) -> Result<(), String> {
        let leader = stage.leader();
        let is_selected = |late: &Late| Sending::of(&late.flight, leader).matches(selection).1;
        let selected: Vec<Late> = stage.late.iter().copied().filter(is_selected).collect();
        let receivers = Vec::from_iter(selected.iter().map(|late| late.flight.name.to));
        if let Some(missing) = missing(stage, selection, &receivers) {
            return Err(format!("no {missing} is late here{}", late_messages(stage)));
        }
        let mut released = Vec::new();
        for late in selected {
            match self.fate_of(&late.flight, leader) {
                Some(FateKind::Late) => continue,
                Some(FateKind::Lost | FateKind::Only) => {
                    self.lose(stage.now, stage.now + HOP, &late.flight);
                }
                None => {}
            }
            released.push(late);
        }
        stage.release(&released)
    }

    /// Checks that every rule has found its messages, and returns the warnings.
    pub(super) fn finish(self, stage: &mut Stage<'_>) -> Result<Vec<Remark>, Remark> {
        if !self.kinds.is_empty() {
            stage.last_traffic = self.first_event;
        }
        let mut warnings = Vec::new();
        for Rule { line, fate, receivers, obstacle } in &self.rules {
            let Some(missing) = missing(stage, &fate.selection, receivers) else { continue };
            if let Some(obstacle) = obstacle {
                let reason = match obstacle {
                    Obstacle::Rule(other) => format!("line {other} decides otherwise"),
                    Obstacle::CutLink => "its link is cut, so it is lost at once".to_owned(),
                };
                return Err(Remark::error(*line, format!("this holds for no {missing}: {reason}")));
            }
            let text =
                format!("no {missing} is sent here: {}", self.what_happens(stage, &fate.selection));
            match fate.kind {
                FateKind::Lost => warnings.push(Remark::new(*line, RemarkKind::Warning, text)),
                FateKind::Late | FateKind::Only => return Err(Remark::error(*line, text)),
            }
        }
        Ok(warnings)
    }

    /// The end of a sentence about a line that sends nothing.
    fn why_silent(&self, stage: &Stage<'_>) -> String {
        let mut events = stage.run.log().iter_from(self.first_event);
        let has_request = events.any(|record| record.kind() == EventKind::Request);
        let usual = stage.cast.vocabulary.when_silent.map(|reason| ["; ", reason].concat());
        let reason = judging::refusal(stage, self.first_event).or(usual);
        reason.filter(|_| has_request).unwrap_or_default()
    }

    /// Between which nodes the line sends the selected kinds, if it sends any.
    fn other_routes(&self, stage: &Stage<'_>, selection: &Selection) -> Option<String> {
        let kinds = selection.kinds.as_ref();
        let mut receivers = vec![Vec::new(); stage.cast.names.len()];
        for record in stage.run.log().iter_from(self.first_event) {
            let has_kind = kinds.is_none_or(|(_, kinds)| kinds.contains(&record.subkind()));
            if record.kind() == EventKind::Send && has_kind {
                let known = &mut receivers[NodeId(record.node).index()];
                if !known.contains(&NodeId(record.other)) {
                    known.push(NodeId(record.other));
                }
            }
        }
        let senders = stage.cast.names.iter().zip(receivers).filter(|(_, to)| !to.is_empty());
        let routes = Vec::from_iter(
            senders.map(|(from, to)| format!("from {from} to {}", list(&stage.cast.names_of(&to)))),
        );
        let name = kinds.map_or("messages", |(name, _)| name);
        (!routes.is_empty()).then(|| format!("{name} only {}", list(&routes)))
    }

    /// Who still waits for replies, and what the line sends.
    fn what_happens(&self, stage: &Stage<'_>, selection: &Selection) -> String {
        let cast = stage.cast;
        let waits = |node: NodeId| {
            let view = stage.world().node_view(node);
            let (_, noun) = cast.vocabulary.counts.iter().find(|it| it.0 == stage.role(&view))?;
            let (name, votes) = (cast.name(node), view.vote_count?);
            Some(format!(
                "{name} has only {} of the {} {noun} it needs",
                votes.yes.len(),
                votes.enough
            ))
        };
        let mut reasons: Vec<String> = cast.nodes().filter_map(waits).collect();
        let mut sent: Vec<&str> = Vec::new();
        for name in self.kinds.iter().map(|kind| messages::name_of(cast, *kind)) {
            if !sent.contains(&name) {
                sent.push(name);
            }
        }
        let sent = match self.other_routes(stage, selection) {
            Some(routes) => routes,
            None if sent.is_empty() => ["no message", &self.why_silent(stage)].concat(),
            None => list(&sent),
        };
        reasons.push(format!("line {} sends {sent}", self.line));
        reasons.join(", and ")
    }
}

/// The selected messages in words, if there were none, or none to a node that is named.
fn missing(stage: &Stage<'_>, selection: &Selection, receivers: &[NodeId]) -> Option<String> {
    let name = |who: &Who| match who {
        Who::Node(node) => stage.cast.name(*node),
        Who::Leader => "the leader",
        Who::All => "any node",
    };
    let is_missing = |who: &&Who| match who {
        Who::Node(node) => !receivers.contains(node),
        Who::Leader | Who::All => receivers.is_empty(),
    };
    let to: Vec<&str> = selection.to.iter().filter(is_missing).map(name).collect();
    if to.is_empty() && !receivers.is_empty() {
        return None;
    }
    let mut text = selection.kinds.as_ref().map_or("message", |(name, _)| name).to_owned();
    let from = Vec::from_iter(selection.from.iter().map(name));
    for (word, names) in [(" from ", from), (" to ", to)] {
        if !names.is_empty() {
            text += &[word, &list(&names).replace(" and ", " or ")].concat();
        }
    }
    Some(text)
}

/// The end of a sentence that lists the late messages, if there are any.
fn late_messages(stage: &Stage<'_>) -> String {
    let describe = |Late { flight, .. }: &Late| {
        let (from, to) = (stage.cast.name(flight.name.from), stage.cast.name(flight.name.to));
        format!("{} from {from} to {to}", messages::name_of(stage.cast, flight.kind))
    };
    match Vec::from_iter(stage.late.iter().map(describe)) {
        all if all.is_empty() => String::new(),
        all => ["; only ", &list_with(&all, "is", "are")].concat(),
    }
}
