//! Checks what the clients have asked and heard.

use super::{Finding, Stage, fields};
use crate::base::fact::Fact;
use crate::base::vocabulary::look_up;
use crate::base::wording::{is_same_name, quoted};
use crate::reading::values::{self, Wanted};
use crate::reading::words::{Word, Words};
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::{AnswerKind, NodeId, Time, Value};
use faultline_sim::{AnswerFate, EventKind, Record, RequestFate};

pub(super) fn is_heard(record: &Record) -> bool {
    record.kind() == EventKind::Answer && record.answer_fate() == AnswerFate::Heard
}

/// Reading the whole log is quick, so it counts for little.
pub(super) fn spend_on_log(stage: &mut Stage<'_>) -> Result<(), String> {
    stage.spend(stage.run.log().len() as usize / 64)
}

/// For each request, whether its client still waits. One request can arrive several times: after a
/// redirection, and again when a paused node resumes.
fn open_requests(stage: &Stage<'_>) -> Vec<bool> {
    let (log, mut open) = (stage.run.log(), Vec::new());
    for record in log.iter_from(0) {
        let (request, waits) = if is_heard(record) {
            (record.other as usize, false)
        } else if record.kind() == EventKind::Request
            && let Some(request) = request_in(stage, record)
        {
            let fate = record.request_fate();
            (request as usize, matches!(fate, RequestFate::Arrived | RequestFate::Unreachable))
        } else {
            continue;
        };
        open.resize(open.len().max(request + 1), false);
        open[request] = waits;
    }
    open
}

pub(super) fn waits(stage: &mut Stage<'_>) -> Result<Finding, String> {
    spend_on_log(stage)?;
    let open = open_requests(stage);
    let (asked, answered) = (open.len(), open.iter().filter(|waits| !**waits).count());
    Ok((asked > answered, format!("{answered} of {asked} requests are answered")))
}

/// An answer that a client has heard.
pub(super) struct Answer<'s> {
    event: u32,
    pub(super) record: &'s Record,
    pub(super) kind: AnswerKind,
    /// What it returns, or the node that the client is to ask instead.
    value: Value,
}

impl<'s> Answer<'s> {
    pub(super) fn of(stage: &Stage<'_>, event: u32, record: &'s Record) -> Self {
        let kind = stage.cast.about().answers[usize::from(record.subkind())];
        Self { event, record, kind, value: stage.run.log().returned(event) }
    }

    /// Whether these words are its kind, its value, or the node that has given it.
    pub(super) fn is(&self, stage: &Stage<'_>, wanted: Words<'_>) -> bool {
        let value = WholeValue::new([self.value]);
        let has_value = |forms| {
            fields::is_among(stage, &values::read(stage.cast, forms, wanted), &[&value.parts])
        };
        sender(stage, wanted).is_some_and(|node| self.record.node_id() == Some(node))
            || is_same_name(self.kind.id, &wanted.text())
            || forms_of(stage, self).is_some_and(has_value)
    }
}

/// The node in `from A`.
fn sender(stage: &Stage<'_>, mut wanted: Words<'_>) -> Option<NodeId> {
    wanted.take("from").then(|| stage.cast.node(&wanted.text()))?
}

/// The number of the request that an event makes or gives up.
fn request_in(stage: &Stage<'_>, record: &Record) -> Option<u64> {
    let Value::Number(request) = stage.run.log().note(record)?.args[0] else { return None };
    Some(request)
}

/// The number of the latest request that a line or the reader has made. Steady clients do not
/// count, because their latest request is nearly always open.
fn latest_request(stage: &Stage<'_>) -> Option<u64> {
    let (log, mut latest) = (stage.run.log(), None);
    for record in log.iter_from(0).filter(|record| record.kind() == EventKind::Request) {
        let is_latest = match record.caused_by().and_then(|cause| log.get(cause)) {
            None => record.mark().is_some(),
            // A client that gives up asks for the same under a new number.
            Some(cause) => {
                cause.kind() == EventKind::ClientTimeout && request_in(stage, cause) == latest
            }
        };
        if is_latest {
            latest = request_in(stage, record);
        }
    }
    latest
}

/// The last answer to a request, or without one to any.
fn last_answer<'s>(stage: &'s Stage<'_>, request: Option<u64>) -> Option<Answer<'s>> {
    let is_meant =
        |it: &Record| is_heard(it) && request.is_none_or(|own| own == u64::from(it.other));
    let events = (0..).zip(stage.run.log().iter_from(0));
    let (event, record) = events.filter(|(_, record)| is_meant(record)).last()?;
    Some(Answer::of(stage, event, record))
}

/// What a script calls "the answer": that of the latest request, whenever others have got theirs.
fn the_answer<'s>(stage: &'s Stage<'_>) -> Option<Answer<'s>> {
    last_answer(stage, latest_request(stage))
}

/// The answer since a time, for the reader.
pub(super) fn answer_fact(stage: &Stage<'_>, since: Time) -> Fact {
    let is_new = |answer: &Answer<'_>| answer.record.time >= since;
    let Some(answer) = the_answer(stage).filter(is_new) else {
        let has_other = last_answer(stage, None).as_ref().is_some_and(is_new);
        let waits = has_other && open_requests(stage).contains(&true);
        return Fact::new(if waits { "feedback-waits" } else { "feedback-no-answer" });
    };
    let (nodes, values) = (Vec::from_iter(answer.record.node_id()), vec![answer.value]);
    Fact { nodes, values, ..Fact::with_word("feedback-answer", "answer", answer.kind.id) }
}

/// The time of the answer to the latest request.
pub(crate) fn answered_at(stage: &Stage<'_>) -> Option<Time> {
    the_answer(stage).map(|answer| answer.record.time)
}

/// The end of a sentence, if the last request was refused in this event or later.
pub(crate) fn refusal(stage: &Stage<'_>, since: u32) -> Option<String> {
    let (node, answer) = refused(stage, since)?;
    Some(format!(", and {node} has refused a request ({answer})"))
}

/// The node that has refused the last request in this event or later, and its answer.
pub(crate) fn refused<'s>(stage: &'s Stage<'_>, since: u32) -> Option<(&'s str, &'static str)> {
    let answer = the_answer(stage).filter(|answer| answer.event >= since && !answer.kind.done)?;
    Some((stage.cast.name(answer.record.node_id()?), answer.kind.id))
}

/// Why no answer of this protocol can be written like this.
pub(super) fn doubt(stage: &Stage<'_>, wanted: &[Word]) -> Option<String> {
    let (cast, text) = (stage.cast, Words(wanted).text());
    let kinds = Vec::from_iter(cast.about().answers.iter().map(|kind| kind.id));
    let mut forms = Vec::from_iter(cast.vocabulary.answers.iter().map(|(_, forms)| *forms));
    forms.extend(the_answer(stage).and_then(|answer| forms_of(stage, &answer)));
    let readings: Vec<Wanted> =
        forms.iter().flat_map(|forms| values::read(cast, forms, Words(wanted))).collect();
    let is_value = !readings.is_empty() && fields::doubt_about_value(stage, &readings).is_none();
    let is_node = sender(stage, Words(wanted)).is_some();
    if is_value || is_node || kinds.iter().any(|kind| is_same_name(kind, &text)) {
        return None;
    }
    let kinds = cast.lab.nearest_first(&text, &kinds);
    let values = forms.first().map(|forms| [", or ", &values::described(forms)].concat());
    Some(format!(
        "an answer is never {}; write {kinds}{}",
        quoted(&text),
        values.unwrap_or_default()
    ))
}

/// The forms of the value of an answer; `None` if its kind has no value.
fn forms_of(stage: &Stage<'_>, answer: &Answer<'_>) -> Option<&'static str> {
    let redirects = matches!(answer.value, Value::Node(_));
    look_up(stage.cast.vocabulary.answers, answer.kind.id).or(redirects.then_some("{node}"))
}

pub(super) fn answer(stage: &mut Stage<'_>, wanted: &[Word]) -> Result<Finding, String> {
    spend_on_log(stage)?;
    let Some(answer) = the_answer(stage) else {
        let fact = match last_answer(stage, None) {
            Some(_) => "the latest request has no answer",
            None => "no client has an answer",
        };
        return Ok((false, fact.to_owned()));
    };
    let (kind, is_meant) = (answer.kind.id, answer.is(stage, Words(wanted)));
    if let Some(node) = sender(stage, Words(wanted)).and(answer.record.node_id()) {
        return Ok((is_meant, ["the answer is from ", stage.cast.name(node)].concat()));
    }
    Ok(match answer.value {
        Value::Nothing => (is_meant, format!("the answer is {kind}")),
        value => (is_meant, format!("the answer is {kind}, with {}", stage.written(value))),
    })
}
