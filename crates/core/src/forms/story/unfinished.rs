//! Sharing a story that is not finished: whatever was written is in the scenario.

use super::draft_steps::in_order;
use super::editor::{StoryDraft, with_story};
use crate::scenario::story::{Question, Step};
use crate::session::Session;
use crate::{Error, Scenario};
use faultline_kernel::Time;

/// Whether the run tells this story already.
#[must_use]
pub fn tells(session: &Session, draft: &StoryDraft) -> bool {
    let told @ Scenario { title, summary, steps, open_us, .. } = session.opened_scenario();
    let is_staged_alike =
        |step| draft.staging_of(step) == told.staging_of(step).cloned().unwrap_or_default();
    (draft.title.trim(), draft.summary.trim()) == (title.trim(), summary.trim())
        && draft.steps == *steps
        && draft.open_us.is_none_or(|open| Some(open) == *open_us)
        && (0..steps.len()).all(is_staged_alike)
}

/// The run with as much of a story as there is. Empty steps and exercises are left out, and a
/// question that the run cannot answer becomes a part of the text of its step.
///
/// # Errors
/// If even that is no scenario, such as with too many steps.
pub fn with_unfinished_story(session: &Session, draft: &StoryDraft) -> Result<Scenario, Error> {
    let mut steps = in_order(draft.staged_steps());
    let next_times: Vec<Time> = steps.iter().skip(1).map(|(step, _)| step.at_us).collect();
    for (place, (step, _)) in steps.iter_mut().enumerate() {
        make_readable(session, step, next_times.get(place).copied());
    }
    steps.retain(|(step, _)| !is_empty(&step.text));
    let mut readable = draft.clone();
    readable.set_steps(steps);
    with_story(session, &readable)
}

fn make_readable(session: &Session, step: &mut Step, next: Option<Time>) {
    // A step may be moved a microsecond on, behind what was done at its moment.
    let (about, asked) = (session.about(), Time(step.at_us.0.saturating_add(1)));
    let can_be_asked = |question: &Question| {
        !is_empty(&question.text)
            && !question.answers.iter().any(|answer| is_empty(&answer.text))
            && question.check(asked, next, about, session.nodes()).is_ok()
    };
    let mut texts = vec![std::mem::take(&mut step.text)];
    if let Some(question) = step.question.take_if(|question| !can_be_asked(question)) {
        let answers = question.answers.into_iter().map(|answer| answer.text);
        let answers: Vec<String> = answers.filter(|text| !is_empty(text)).collect();
        texts.extend([question.text, answers.join(" / "), question.because]);
    }
    let exercise = step.exercise.take_if(|it| is_empty(&it.text) || it.check(about).is_err());
    texts.extend(exercise.map(|exercise| exercise.text));
    texts.retain(|text| !is_empty(text));
    let has_more = step.question.is_some() || step.exercise.is_some();
    step.text = if texts.is_empty() && has_more { "…".to_owned() } else { texts.join(" ") };
}

fn is_empty(text: &str) -> bool {
    text.trim().is_empty()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::forms::story::editor::written_story;
    use crate::session::story::tests::{STORY, open};
    use crate::{Scenario, StoryDraft};
    use faultline_kernel::{NodeId, Time};

    #[test]
    fn every_text_of_an_unfinished_story_is_in_the_scenario() {
        let session = open(STORY);
        let whole = written_story(&session);
        assert!(tells(&session, &whole));
        assert_eq!(with_unfinished_story(&session, &whole), with_story(&session, &whole));
        let unfinished: [fn(&mut StoryDraft); 6] = [
            |draft| draft.steps[0].text.clear(),
            |draft| draft.steps[1].text.clear(),
            |draft| draft.steps[2].at_us = Time(170_000),
            |draft| draft.steps[2].exercise.iter_mut().for_each(|it| it.text.clear()),
            |draft| {
                draft.steps[1].question.iter_mut().for_each(|it| it.answers[0].condition = None)
            },
            |draft| {
                let answers = draft.steps[1].question.iter_mut().flat_map(|it| &mut it.answers);
                let conditions = answers.flat_map(|answer| &mut answer.condition);
                conditions.for_each(|condition| condition.node = Some(NodeId(8)));
            },
        ];
        for (number, change) in unfinished.into_iter().enumerate() {
            let mut draft = whole.clone();
            change(&mut draft);
            assert!(with_story(&session, &draft).is_err() && !tells(&session, &draft), "{number}");
            let json = with_unfinished_story(&session, &draft).expect("it can be shared").to_json();
            assert!(Scenario::from_json(&json).is_ok(), "{number}");
            for step in &draft.steps {
                let asked = step.question.iter().flat_map(|question| {
                    let answers = question.answers.iter().map(|answer| &answer.text);
                    answers.chain([&question.text, &question.because])
                });
                let exercise = step.exercise.iter().map(|exercise| &exercise.text);
                for text in asked.chain(exercise).chain([&step.text]) {
                    assert!(json.contains(text), "{number}: {text}");
                }
            }
        }
    }
}
