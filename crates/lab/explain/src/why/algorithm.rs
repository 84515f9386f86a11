//! The pseudocode of a protocol, with the line that an event has applied.

use super::{Subject, past_of};
use faultline_kernel::NodeId;
use faultline_picture::Explanation;
use faultline_scenario::{Scenario, words};
use faultline_session::Session;
use faultline_session::picture::sequence::past::{Past, SEARCHED_EVENTS_MAX};
use faultline_session::picture::sequence::pseudocode::{self, Line, OtherWording, has};
use faultline_session::picture::sequence::texts::say;
use faultline_sim::{EventKind, RequestFate};
use std::ops::Range;

/// The algorithm of a protocol.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Algorithm {
    /// Its lines. Each one that is not indented begins a rule.
    pub lines: Vec<AlgorithmLine>,
    /// The line that the explained event has applied.
    pub applied: Option<AppliedLine>,
    /// The other lines that the same handler has applied, if a card has asked for them.
    pub also_applied: Vec<AppliedLine>,
    /// Whether that event belongs to an extension of the protocol, which has no lines.
    pub is_extension: bool,
}

/// A line of pseudocode.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AlgorithmLine {
    /// Its id, which stays the same when the text changes.
    pub id: &'static str,
    /// How many levels it is indented.
    pub depth: usize,
    /// Its text, with `**` around keywords.
    pub text: String,
    /// How its rule can be broken.
    pub switch: Option<RuleSwitch>,
    /// What it could say instead.
    pub wordings: Vec<Wording>,
}

/// Another wording of a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Wording {
    /// Its id within the protocol.
    pub id: &'static str,
    /// Its text, with `**` around keywords.
    pub text: String,
    /// The values of knobs that make the nodes follow it.
    pub knobs: Vec<(&'static str, u64)>,
    /// Whether the scenario has these values.
    pub is_chosen: bool,
}

/// The knob that switches a rule off.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RuleSwitch {
    /// The id of the knob.
    pub knob: &'static str,
    /// What nodes do without the rule.
    pub effect: String,
    /// Whether the rule is off in this run.
    pub is_off: bool,
}

/// The application of a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AppliedLine {
    /// The index of the line.
    pub line: usize,
    /// The indices of the lines of its rule.
    pub rule: Range<usize>,
    /// The node that applied it.
    pub node: NodeId,
    /// The values, such as "here: blue, from ballot 1".
    pub values: Option<String>,
    /// The section of the paper, or nothing.
    pub source: &'static str,
}

/// Whether the protocol has pseudocode.
#[must_use]
pub fn has_algorithm(session: &Session) -> bool {
    pseudocode::position(session.timeline().protocol()).is_some()
}

/// The protocol's pseudocode, with the line that the main event of an explanation has applied.
#[must_use]
pub fn algorithm_of(session: &Session, explanation: &Explanation) -> Option<Algorithm> {
    let past = past_of(session, explanation);
    let code = past.pseudocode?;
    let main = past.reported(explanation).first().copied();
    let events = main.map_or_else(Vec::new, |event| stand_ins(&past, event));
    let is_extension =
        |event: u32| past.note_kind(event).is_some_and(|kind| has(&code.extensions, kind.id));
    let mut of_core = events.iter().copied().take_while(|event| !is_extension(*event));
    let applied = of_core.find_map(|event| applied_line(&past, &code.lines, event));
    Some(Algorithm {
        lines: algorithm_lines(session.timeline().opened_scenario()),
        is_extension: applied.is_none() && events.into_iter().any(is_extension),
        applied,
        also_applied: Vec::new(),
    })
}

/// The pseudocode with the line that explains a subject: for a violation the line that was changed,
/// and for a request that waits the line that has counted its replies.
#[must_use]
pub fn rule_of(session: &Session, subject: &Subject) -> Option<Algorithm> {
    let (explanation, mut past) = (&subject.explanation, past_of(session, &subject.explanation));
    let mut algorithm = match awaited_reply(&past, explanation) {
        Some(reply) => algorithm_of(session, &Explanation::new(Vec::new(), vec![reply]))?,
        None => algorithm_of(session, explanation)?,
    };
    let is_changed = |line: usize| algorithm.lines[line].is_changed();
    if subject.blames_rule && !algorithm.applied.as_ref().is_some_and(|it| is_changed(it.line)) {
        let violation = explanation.events.iter().find(|it| past.is(**it, EventKind::Broken));
        past.end = violation.map_or(past.end, |event| past.log.step_end(*event));
        let changed: Vec<usize> = (0..algorithm.lines.len()).filter(|it| is_changed(*it)).collect();
        if let Some(applied) = latest_application(&past, &changed) {
            (algorithm.applied, algorithm.is_extension) = (Some(applied), false);
        }
    }
    Some(algorithm)
}

/// The first reply to the messages that a node has sent for a request that still waits.
fn awaited_reply(past: &Past<'_>, explanation: &Explanation) -> Option<u32> {
    let waiting = explanation.request.filter(|request| request.answer.is_none())?;
    let (asked, _) = past.request(&waiting)?;
    if past.reported(explanation).first() != Some(&asked) {
        return None;
    }
    let arrival = |send| past.ending(send).filter(|event| past.is(*event, EventKind::Deliver));
    let replies = past.sends(asked).filter_map(arrival).flat_map(|request| past.sends(request));
    replies.filter_map(arrival).filter(|it| past.record(*it).node == past.record(asked).node).min()
}

/// The latest application of one of these lines. A line that no event lists, such as a condition,
/// counts as applied with its rule.
fn latest_application(past: &Past<'_>, wanted: &[usize]) -> Option<AppliedLine> {
    let lines = &past.pseudocode?.lines;
    let latest = |line: usize, among: Range<usize>| {
        let is_applied =
            |event: &u32| lines[among.clone()].iter().any(|it| applies(past, it, *event));
        Some(((0..past.end).rev().take(SEARCHED_EVENTS_MAX).find(is_applied)?, line))
    };
    let own = wanted.iter().filter_map(|line| latest(*line, *line..line + 1)).max();
    let of_rule = || wanted.iter().filter_map(|it| latest(*it, rule_around(lines, *it))).max();
    let (event, line) = own.or_else(of_rule)?;
    let applied = AppliedLine::new(past, lines, line, event)?;
    Some(if own.is_some() { applied } else { AppliedLine { values: None, ..applied } })
}

impl Algorithm {
    /// Every line that was applied, the main one first.
    pub fn applied_lines(&self) -> impl Iterator<Item = &AppliedLine> {
        self.applied.iter().chain(&self.also_applied)
    }
}

impl AppliedLine {
    pub(super) fn new(past: &Past<'_>, lines: &[Line], line: usize, event: u32) -> Option<Self> {
        Some(Self {
            line,
            rule: rule_around(lines, line),
            node: past.record(event).node_id()?,
            values: past.values(event),
            source: past.note_kind(event).map_or("", |kind| kind.source),
        })
    }
}

impl AlgorithmLine {
    /// Whether the nodes follow another wording of it, or it is switched off.
    #[must_use]
    pub fn is_changed(&self) -> bool {
        self.chosen().is_some() || self.switch.as_ref().is_some_and(|switch| switch.is_off)
    }

    /// The wording that the nodes follow instead of [`Self::text`].
    #[must_use]
    pub fn chosen(&self) -> Option<&Wording> {
        self.wordings.iter().find(|wording| wording.is_chosen)
    }
}

/// The pseudocode of a scenario's protocol, if it has any.
#[must_use]
pub fn algorithm_lines(scenario: &Scenario) -> Vec<AlgorithmLine> {
    let protocol = scenario.protocol.as_str();
    let Some(code) = pseudocode::of(protocol) else { return Vec::new() };
    let value = |knob: &str| scenario.config.get(knob).copied().unwrap_or(0);
    let switch = |knob: &'static str| RuleSwitch {
        knob,
        effect: words::word(&[protocol, "knob", knob]),
        is_off: value(knob) > 0,
    };
    let wording = |OtherWording { id, knobs, .. }: &'static OtherWording| {
        let knobs = match knobs.is_empty() {
            true => vec![(id.as_str(), 1)],
            false => knobs.iter().map(|(knob, wanted)| (knob.as_str(), *wanted)).collect(),
        };
        let is_chosen = knobs.iter().all(|(knob, wanted)| value(knob) == *wanted);
        Wording { id, text: say(&[protocol, "-wording-", id].concat(), &[]), knobs, is_chosen }
    };
    let line = |line: &'static Line| AlgorithmLine {
        id: &line.id,
        depth: line.depth,
        text: say(&[protocol, "-line-", &line.id].concat(), &[]),
        switch: line.knob.as_deref().map(switch),
        wordings: code.wordings.iter().filter(|it| it.line == line.id).map(wording).collect(),
    };
    code.lines.iter().map(line).collect()
}

/// The events whose lines can stand for an event, the best first.
fn stand_ins(past: &Past<'_>, event: u32) -> Vec<u32> {
    let is_delivery = past.is(event, EventKind::Deliver);
    let event = if is_delivery { event } else { past.sending(event).unwrap_or(event) };
    let handler = past.handler(event);
    let note = past.main_note(handler);
    let mut events = Vec::new();
    if event != handler {
        events.push(event);
    }
    // A request that has started something has its own line, before that of the note.
    if past.is(event, EventKind::Request) && note.is_some_and(|it| past.record(it).mark().is_some())
    {
        events.push(event);
    }
    events.extend(note.into_iter().chain([handler]).chain(past.sends(handler).next()));
    events
}

/// Whether a line lists the kind of an event.
pub(super) fn applies(past: &Past<'_>, line: &Line, event: u32) -> bool {
    let (record, note) = (past.record(event), past.note_kind(event));
    match record.kind() {
        EventKind::Send => has(&line.sends, past.message_kind(event).id),
        EventKind::Deliver => has(&line.receives, past.message_kind(event).id),
        EventKind::Request if record.request_fate() == RequestFate::Arrived => {
            let kind = past.log.note(record).map(|it| &past.about.requests[usize::from(it.kind)]);
            kind.is_some_and(|kind| has(&line.requests, kind.id))
        }
        _ => note.is_some_and(|kind| has(&line.notes, kind.id)),
    }
}

fn applied_line(past: &Past<'_>, lines: &[Line], event: u32) -> Option<AppliedLine> {
    let is_applied = |line: &Line| applies(past, line, event);
    // Where several lines send a kind of message, the note of the handler tells them apart.
    let decision = past.main_note(past.handler(event)).and_then(|note| past.note_kind(note));
    let is_decided = |line: &Line| decision.is_some_and(|kind| has(&line.notes, kind.id));
    let decided = lines.iter().position(|line| is_applied(line) && is_decided(line));
    let line = decided.or_else(|| lines.iter().position(is_applied))?;
    AppliedLine::new(past, lines, line, event)
}

/// The indices of the lines of the rule that has this line.
pub(super) fn rule_around(lines: &[Line], line: usize) -> Range<usize> {
    let begins_rule = |index: &usize| lines[*index].depth == 0;
    let start = (0..=line).rfind(begins_rule).unwrap_or(0);
    let end = (line + 1..lines.len()).find(begins_rule).unwrap_or(lines.len());
    start..end
}
