//! Lets the messages of a line travel, and applies the lines about their fates.

mod reporting;

use super::selecting::{self, Sending, missing};
use super::stage::{HOP, Late, Loss, PAUSE, Stage};
use crate::base::limits::{ARRIVAL_MAX, HOPS_MAX};
use crate::base::report::Remark;
use crate::base::wording::list_with;
use crate::reading::cast::Who;
use crate::reading::messages::{self, Fate, FateKind, Position, Selection};
use faultline_kernel::{NodeId, Span, Time};
use faultline_sim::{EventKind, FlightStatus, FlightView, Input};
use serde_json::Value;

/// The messages of one line.
pub(super) struct Traffic<'a> {
    /// The number of that line.
    line: usize,
    /// The line that lets time pass now, which may be a later one.
    pub(super) playing_line: usize,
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
    /// The receivers of the messages so far, if it picks one of them by its position.
    counted: Vec<NodeId>,
}

impl Rule<'_> {
    /// Like [`Sending::matches`], for the next message. A new duplicate is subject only to the
    /// rules that name it, and none is duplicated again.
    fn look_at(&mut self, sending: Sending, is_new: bool) -> (bool, bool) {
        let Fate { selection, kind } = self.fate;
        if sending.is_copy && !selection.is_copy && (is_new || *kind == FateKind::Duplicated) {
            return (false, false);
        }
        let (has_source, is_selected) = sending.matches(selection);
        let Some(Position::Nth(wanted)) = selection.position.filter(|_| is_selected) else {
            return (has_source, is_selected);
        };
        let is_rival = |to: &&NodeId| selecting::are_counted_together(selection, **to, sending.to);
        let position = self.counted.iter().filter(is_rival).count();
        if position <= wanted {
            self.counted.push(sending.to);
        }
        (has_source, position == wanted)
    }
}

#[derive(Clone, Copy)]
enum Obstacle {
    /// Another rule, by its line.
    Rule(usize),
    CutLink,
}

impl<'a> Traffic<'a> {
    pub(super) fn new(line: usize, fates: &[(usize, &'a Fate)], stage: &Stage<'_>) -> Self {
        let (seen, (rules, agenda, kinds)) = (stage.run.log().len(), Default::default());
        let mut traffic =
            Self { line, playing_line: line, rules, agenda, first_event: seen, seen, kinds };
        traffic.add_rules(fates);
        traffic
    }

    /// Applies these lines to the messages that are sent from now on.
    pub(super) fn add_rules(&mut self, fates: &[(usize, &'a Fate)]) {
        self.rules.extend(fates.iter().map(|&(line, fate)| Rule {
            line,
            fate,
            receivers: Vec::new(),
            obstacle: None,
            counted: Vec::new(),
        }));
    }

    /// An error at the line that is being played.
    pub(super) fn error(&self, text: impl Into<String>) -> Remark {
        Remark::error(self.playing_line, text)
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
        // An action that starts the timers ends the plan of this line.
        if stage.horizon.excludes(time) && !stage.runs_freely {
            Ok(())
        } else {
            self.decide_fates(stage)
        }
    }

    /// Plays up to a time, which is not beyond the next `at`.
    pub(super) fn play_until(&mut self, stage: &mut Stage<'_>, end: Time) -> Result<(), Remark> {
        while !self.rules.is_empty()
            && let Some(time) = self.next_due(stage).filter(|time| *time < end)
        {
            self.play_instant(stage, time)?;
        }
        self.play_instant(stage, end)
    }

    /// Plays until no message is under way, except late ones; `false` if an `at` comes first.
    pub(super) fn settle(&mut self, stage: &mut Stage<'_>) -> Result<bool, Remark> {
        let last_planned = self.agenda.last().map_or(stage.now, |(time, _)| *time);
        let latency = |rule: &Rule<'_>| match rule.fate.kind {
            FateKind::Takes(span) => span,
            _ => HOP,
        };
        let longest_hop = self.rules.iter().map(latency).fold(HOP, Span::max);
        while let Some(time) = self.next_due(stage) {
            if self.agenda.is_empty() && stage.only_disks_work() {
                break;
            }
            if stage.horizon.excludes(time) {
                return Ok(false);
            }
            // A message can wait for its own write, and for the one with which the disk is busy.
            let writes = 2 * stage.slowest_disk().0;
            if writes > 0 && time.0 > ARRIVAL_MAX.0 {
                return Err(self.error("the run is too long for a script; use faster disks"));
            }
            if time.since(last_planned).0 > HOPS_MAX * (longest_hop.0 + writes) {
                return Err(self.error(format!(
                    "the nodes still send messages after {HOPS_MAX} hops; make one of them late or \
                     lost, so that they come to rest"
                )));
            }
            self.play_instant(stage, time)?;
        }
        Ok(true)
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
        let has_copies =
            stage.run.log().iter_from(first).any(|it| it.kind() == EventKind::Duplicate);
        if sends.is_empty() && !has_copies || self.rules.is_empty() {
            return Ok(());
        }
        let (leader, mut flights) = (stage.leader(), Vec::from_iter(stage.world().flights()));
        let work = flights.len() + stage.cast.names.len() + sends.len() * self.rules.len();
        stage.spend(work).map_err(|text| self.error(text))?;
        for (kind, node, _) in sends.into_iter().filter(|(_, from, to)| from == to) {
            self.pass_to_itself(stage, Sending::new(kind, NodeId(node), NodeId(node), leader))?;
        }
        flights.retain(|flight| flight.sent_by >= first);
        flights.sort_unstable_by_key(|flight| flight.sent_by);
        for flight in flights {
            match self.fate_of(stage, &flight, leader) {
                Some((FateKind::Late, _)) => stage.hold(flight).map_err(|text| self.error(text))?,
                Some((FateKind::Lost | FateKind::Only, line)) => {
                    self.lose(stage, line, flight.arrives, &flight)
                }
                Some((FateKind::Duplicated, _)) => {
                    self.duplicate(stage.now, flight.arrives, &flight)
                }
                Some((FateKind::Takes(span), _)) => {
                    self.set_latency(stage, &flight, span).map_err(|text| self.error(text))?;
                }
                None => {}
            }
        }
        Ok(())
    }

    /// Loses a message halfway between now and its arrival.
    fn lose(&mut self, stage: &mut Stage<'_>, line: usize, arrives: Time, flight: &FlightView) {
        let at = stage.now + Span(arrives.since(stage.now).0.div_ceil(2));
        stage.losses.push(Loss { line, at, message: flight.name, kind: flight.kind });
        self.schedule(at, Input::Drop { message: flight.name });
    }

    /// Lets the network make a copy halfway, which arrives one hop later.
    fn duplicate(&mut self, now: Time, arrives: Time, flight: &FlightView) {
        let way = if arrives > now { arrives.since(now).min(HOP) } else { HOP };
        self.schedule(now + Span(way.0.div_ceil(2)), Input::Duplicate { message: flight.name });
    }

    /// Lets a message that has just been sent arrive after this time.
    fn set_latency(
        &mut self,
        stage: &Stage<'_>,
        flight: &FlightView,
        latency: Span,
    ) -> Result<(), String> {
        let (message, arrives) = (flight.name, arrival(stage.now, latency)?);
        if arrives > flight.arrives {
            let by_us = arrives.since(flight.arrives).0;
            self.schedule(stage.now + Span(1), Input::Delay { message, by_us });
        } else if arrives < flight.arrives && stage.is_up(message.to) {
            self.schedule(arrives, Input::Deliver { message });
        }
        Ok(())
    }

    /// What the first rule that applies does, and its line; `None` if the network decides.
    fn fate_of(
        &mut self,
        stage: &Stage<'_>,
        flight: &FlightView,
        leader: Option<NodeId>,
    ) -> Option<(FateKind, usize)> {
        let (sending, is_cut) =
            (Sending::of(stage, flight, leader), flight.transit != FlightStatus::OnTime);
        let is_new = flight.sent_by >= self.first_event;
        let matches = Vec::from_iter(self.rules.iter_mut().map(|it| it.look_at(sending, is_new)));
        let applies = |(rule, (has_source, is_selected)): &(&Rule<'_>, &(bool, bool))| {
            if rule.fate.kind == FateKind::Only {
                *has_source && !is_selected
            } else {
                *is_selected
            }
        };
        let first = self.rules.iter().zip(&matches).find(applies).filter(|_| !is_cut);
        let line = first.map(|(rule, _)| rule.line);
        let (fate, obstacle) = match first {
            Some((rule, _)) => (Some(rule.fate.kind), Obstacle::Rule(rule.line)),
            None => (None, Obstacle::CutLink),
        };
        let is_lost = is_cut || matches!(fate, Some(FateKind::Lost | FateKind::Only));
        let selecting = self.rules.iter_mut().zip(matches).filter(|(_, it)| it.1);
        for (rule, _) in selecting {
            let is_obeyed = match rule.fate.kind {
                FateKind::Lost => is_lost,
                FateKind::Only => !is_lost,
                other => fate == Some(other),
            };
            if !is_obeyed {
                rule.obstacle = Some(obstacle);
            } else if !rule.receivers.contains(&sending.to) {
                rule.receivers.push(sending.to);
            }
        }
        fate.zip(line)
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
                _ if has_source && is_named => "take it off",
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
        let selected = selecting::select(selection, &stage.late, |late| {
            Sending::of(stage, &late.flight, leader)
        });
        let receivers = Vec::from_iter(selected.iter().map(|late| late.flight.name.to));
        if let Some(missing) = missing(stage, selection, &receivers) {
            return Err(format!("no {missing} is late here{}", late_messages(stage)));
        }
        let mut released = Vec::new();
        for late in selected {
            let mut span = HOP;
            match self.fate_of(stage, &late.flight, leader) {
                Some((FateKind::Late, _)) => continue,
                Some((FateKind::Lost | FateKind::Only, line)) => {
                    self.lose(stage, line, stage.now + HOP, &late.flight);
                }
                Some((FateKind::Duplicated, _)) => {
                    self.duplicate(stage.now, stage.now + HOP, &late.flight)
                }
                // The captions of the line before lie within the pause.
                Some((FateKind::Takes(rest), _)) => {
                    span = arrival(stage.now + PAUSE, rest)?.since(stage.now);
                }
                None => {}
            }
            released.push((late, span));
        }
        stage.release(&released)
    }
}

/// When a message arrives that takes so long from this time on.
fn arrival(from: Time, span: Span) -> Result<Time, String> {
    match (from + span).0 <= ARRIVAL_MAX.0 {
        true => Ok(from + span),
        false => Err("the run is too long for a script; let messages take less time".to_owned()),
    }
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
