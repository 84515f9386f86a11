//! Makes a story of a draft that is not finished: whatever was written is in the scenario.

use faultline_kernel::Time;
use faultline_scenario::{Question, Step};
use faultline_session::Session;

/// As much of a story as there is, from steps in order of time. Empty steps and tasks are left out,
/// and a question that the run cannot answer becomes a part of the text of its step.
pub(super) fn readable_steps(session: &Session, mut steps: Vec<Step>) -> Vec<Step> {
    let next_times: Vec<Time> = steps.iter().skip(1).map(|step| step.at_us).collect();
    for (index, step) in steps.iter_mut().enumerate() {
        make_readable(session, step, next_times.get(index).copied());
    }
    steps.retain(|step| !is_empty(&step.text));
    steps
}

fn make_readable(session: &Session, step: &mut Step, next: Option<Time>) {
    // A step may be moved a microsecond on, behind what was done at its moment.
    let (about, asked) = (session.timeline().about(), Time(step.at_us.0.saturating_add(1)));
    let can_be_asked = |question: &Question| {
        !is_empty(&question.text)
            && !question.answers.iter().any(|answer| is_empty(&answer.text))
            && question.check(asked, next, about, session.timeline().nodes()).is_ok()
    };
    let mut texts = vec![std::mem::take(&mut step.text)];
    if let Some(question) = step.question.take_if(|question| !can_be_asked(question)) {
        let answers = question.answers.into_iter().map(|answer| answer.text);
        let answers: Vec<String> = answers.filter(|text| !is_empty(text)).collect();
        texts.extend([question.text, answers.join(" / "), question.because]);
    }
    let task = step.task.take_if(|it| is_empty(&it.text) || it.check(about).is_err());
    texts.extend(task.map(|task| task.text));
    texts.retain(|text| !is_empty(text));
    let has_more = step.question.is_some() || step.task.is_some();
    step.text = if texts.is_empty() && has_more { "…".to_owned() } else { texts.join(" ") };
}

fn is_empty(text: &str) -> bool {
    text.trim().is_empty()
}
