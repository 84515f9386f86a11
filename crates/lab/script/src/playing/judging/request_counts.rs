//! Counts the requests of a run by what has become of them.

use super::clients::{self, Answer};
use super::{Finding, Stage};
use crate::base::fact::Fact;
use crate::base::wording::time_text;
use crate::reading::request_counts::{RequestCount, RequestTest};
use crate::reading::words::Words;
use faultline_kernel::{Span, Time, Value};
use faultline_sim::{EventKind, RequestFate};

/// A request as its client sees it, through all redirections.
struct Request<'s> {
    asked: Time,
    ended: Option<Time>,
    answer: Option<Answer<'s>>,
}

fn requests<'s>(stage: &'s Stage<'_>) -> Vec<Request<'s>> {
    let (log, mut all) = (stage.run.log(), Vec::<Option<Request<'s>>>::new());
    for (event, record) in (0..).zip(log.iter_from(0)) {
        let answer = clients::is_heard(record).then(|| Answer::of(stage, event, record));
        let is_question = record.kind() == EventKind::Request;
        let index = if answer.is_some() {
            record.other as usize
        } else if (is_question || record.kind() == EventKind::ClientTimeout)
            && let Some(Value::Number(id)) = log.note(record).map(|note| note.args[0])
        {
            id as usize
        } else {
            continue;
        };
        let ended = match is_question.then(|| record.request_fate()) {
            Some(RequestFate::Late) => continue,
            Some(RequestFate::Arrived | RequestFate::Unreachable) => None,
            Some(RequestFate::NodeDown) | None => Some(record.time),
        };
        all.resize_with(all.len().max(index + 1), || None);
        let asked = all[index].as_ref().map_or(record.time, |known| known.asked);
        all[index] = Some(Request { asked, ended, answer });
    }
    all.into_iter().flatten().collect()
}

/// Why these requests cannot be counted.
pub(super) fn doubt(stage: &Stage<'_>, count: &RequestCount) -> Option<String> {
    let RequestTest::Answered(wanted, _) = &count.test else { return None };
    clients::doubt(stage, wanted)
}

/// How many requests pass the test, how many there are, and the longest wait.
fn tally(stage: &Stage<'_>, count: &RequestCount) -> (u64, usize, Option<Span>) {
    let all = requests(stage);
    let wait = |request: &Request<'_>| request.ended.unwrap_or(stage.now).since(request.asked);
    let is_done = |request: &Request<'_>| request.answer.as_ref().is_some_and(|it| it.kind.done);
    let passes = |request: &&Request<'_>| match &count.test {
        RequestTest::Waits => request.ended.is_none(),
        RequestTest::Succeeded => is_done(request),
        RequestTest::Failed => request.ended.is_some() && !is_done(request),
        RequestTest::Waited(span) => wait(request) > *span,
        RequestTest::Answered(wanted, node) => request.answer.as_ref().is_some_and(|answer| {
            (node.is_none() || answer.record.node_id() == *node) && answer.is(stage, Words(wanted))
        }),
    };
    (all.iter().filter(passes).count() as u64, all.len(), all.iter().map(wait).max())
}

/// The count, for the reader.
pub(super) fn fact(stage: &Stage<'_>, count: &RequestCount) -> Fact {
    let (found, _, longest) = tally(stage, count);
    let number = Value::Number(found);
    let (id, value) = match count.test {
        RequestTest::Waits => ("feedback-count-waiting", number),
        RequestTest::Succeeded => ("feedback-count-succeeded", number),
        RequestTest::Failed => ("feedback-count-failed", number),
        RequestTest::Waited(_) => {
            ("feedback-longest-wait", Value::Span(longest.unwrap_or(Span(0))))
        }
        RequestTest::Answered(..) if found < *count.bounds.start() => {
            ("feedback-few-answers", number)
        }
        RequestTest::Answered(..) => ("feedback-many-answers", number),
    };
    Fact { values: vec![value], ..Fact::new(id) }
}

pub(super) fn check(stage: &mut Stage<'_>, count: &RequestCount) -> Result<Finding, String> {
    clients::spend_on_log(stage)?;
    let (found, all, longest) = tally(stage, count);
    let mut fact = format!("the count is {found} out of {all}");
    if let (RequestTest::Waited(_), Some(longest)) = (&count.test, longest) {
        fact += &[", and the longest wait is ", &time_text(Time(longest.0))].concat();
    }
    Ok((count.bounds.contains(&found), fact))
}
