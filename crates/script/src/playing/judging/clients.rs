//! Checks what the clients have asked and heard.

use super::{Finding, Stage, fields};
use crate::base::declarations::look_up;
use crate::base::wording::{is_same_name, quoted};
use crate::reading::values::{self, Wanted};
use crate::reading::words::{Word, Words};
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::{AnswerKind, Time, Value};
use faultline_sim::{AnswerFate, EventKind, Record, RequestFate};

fn is_heard(record: &Record) -> bool {
    record.kind() == EventKind::Answer && record.answer_fate() == AnswerFate::Heard
}

/// Reading the whole log is quick, so it counts for little.
fn spend_on_log(stage: &mut Stage<'_>) -> Result<(), String> {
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
            && let Some(Value::Number(request)) = log.note(record).map(|note| note.args[0])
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
struct Answer<'s> {
    event: u32,
    record: &'s Record,
    kind: AnswerKind,
    /// What it returns, or the node that the client is to ask instead.
    value: Value,
}

fn last_answer<'s>(stage: &'s Stage<'_>) -> Option<Answer<'s>> {
    let log = stage.run.log();
    let (event, record) = (0..).zip(log.iter_from(0)).filter(|(_, it)| is_heard(it)).last()?;
    let kind = stage.cast.about().answers[usize::from(record.subkind())];
    Some(Answer { event, record, kind, value: log.returned(event) })
}

/// The time of the last answer.
pub(crate) fn answered_at(stage: &Stage<'_>) -> Option<Time> {
    last_answer(stage).map(|answer| answer.record.time)
}

/// Whether there is an answer, but the latest request still waits for its own.
pub(super) fn is_answer_outdated(stage: &Stage<'_>) -> bool {
    let open = open_requests(stage);
    let is_earlier = |answer: Answer<'_>| answer.record.other as usize + 1 < open.len();
    open.last() == Some(&true) && last_answer(stage).is_some_and(is_earlier)
}

/// The end of a sentence, if the last request was refused in this event or later.
pub(crate) fn refusal(stage: &Stage<'_>, since: u32) -> Option<String> {
    let (node, answer) = refused(stage, since)?;
    Some(format!(", and {node} has refused a request ({answer})"))
}

/// The node that has refused the last request in this event or later, and its answer.
pub(crate) fn refused<'s>(stage: &'s Stage<'_>, since: u32) -> Option<(&'s str, &'static str)> {
    let answer = last_answer(stage).filter(|answer| answer.event >= since && !answer.kind.done)?;
    Some((stage.cast.name(answer.record.node_id()?), answer.kind.id))
}

/// Why no answer of this protocol can be written like this.
pub(super) fn doubt(stage: &Stage<'_>, wanted: &[Word]) -> Option<String> {
    let (cast, text) = (stage.cast, Words(wanted).text());
    let kinds = Vec::from_iter(cast.about().answers.iter().map(|kind| kind.id));
    let mut forms = Vec::from_iter(cast.declared().answers.iter().map(|(_, forms)| *forms));
    forms.extend(last_answer(stage).and_then(|answer| forms_of(stage, &answer)));
    let readings: Vec<Wanted> =
        forms.iter().flat_map(|forms| values::read(cast, forms, Words(wanted))).collect();
    let is_value = !readings.is_empty() && fields::doubt_about_value(stage, &readings).is_none();
    if is_value || kinds.iter().any(|kind| is_same_name(kind, &text)) {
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
    look_up(stage.cast.declared().answers, answer.kind.id).or(redirects.then_some("{node}"))
}

pub(super) fn answer(stage: &mut Stage<'_>, wanted: &[Word]) -> Result<Finding, String> {
    spend_on_log(stage)?;
    let Some(answer) = last_answer(stage) else {
        return Ok((false, "no client has an answer".to_owned()));
    };
    let (kind, value) = (answer.kind.id, WholeValue::new([answer.value]));
    let has_value = |forms| {
        fields::is_among(stage, &values::read(stage.cast, forms, Words(wanted)), &[&value.parts])
    };
    let is_meant = is_same_name(kind, &Words(wanted).text())
        || forms_of(stage, &answer).is_some_and(has_value);
    Ok(match answer.value {
        Value::Nothing => (is_meant, format!("the last answer is {kind}")),
        value => (is_meant, format!("the last answer is {kind}, with {}", stage.written(value))),
    })
}
