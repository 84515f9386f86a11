//! The steps of a draft with what they point at, the rules of their exercises, and the words by
//! which their questions are known. These follow their step through every change.

use super::editor::StoryDraft;
use crate::scenario::staging::{StepKey, StepStaging, key_of};
use crate::scenario::story::exercise::Goal;
use crate::scenario::story::task_rules::TaskRules;
use crate::scenario::story::{Question, Step};
use crate::scenario::written::WrittenStep;
use faultline_kernel::Time;
use serde::{Deserialize, Serialize};

/// What the steps of a draft point at, and the rules of their exercises.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct DraftStaging(Vec<KeptStaging>);

/// The staging of a step, with the goal and the question that it belongs to.
#[derive(Clone, PartialEq, Eq, Debug)]
struct KeptStaging {
    key: StepKey,
    goal: Option<Goal>,
    question: Option<Question>,
    staging: StepStaging,
    /// The places of the answers that were added in the editor. What is typed into them is no
    /// rewording, because no student has seen them.
    added_answers: Vec<usize>,
}

impl KeptStaging {
    /// The staging of the step as it is now.
    fn for_step(&self, step: &Step) -> StepStaging {
        let mut staging = self.staging.clone();
        // Rules and hints were written for their goal.
        if self.goal != goal_of(step) {
            staging.task = TaskRules::default();
        }
        let questions = self.question.as_ref().zip(step.question.as_ref());
        let known_as = questions.map(|(before, now)| self.known_as(before, now));
        staging.set_known_as(known_as.unwrap_or_default());
        let places = questions.into_iter().flat_map(|(before, now)| earlier_places(before, now));
        let kept = |(now, before): (usize, Option<usize>)| {
            Some((now, self.staging.mistake(before?)?.to_owned()))
        };
        staging.mistakes = places.enumerate().filter_map(kept).collect();
        staging
    }

    /// If only words have changed in a finished question, it stays known by the earlier ones.
    fn known_as(&self, before: &Question, now: &Question) -> Vec<String> {
        // The question's own text comes first, so an answer's place is one more.
        let answers = earlier_places(before, now).map(|place| Some(1 + place?));
        let kept = |place: Option<usize>| self.staging.known_as.get(place?).cloned();
        let places = [Some(0)].into_iter().chain(answers);
        let mut known_as: Vec<String> = places.map(|it| kept(it).unwrap_or_default()).collect();
        let [old, new] = [before, now].map(|it| it.answers.iter().map(|answer| &answer.condition));
        if old.eq(new) && before.decided_at() > Time::ZERO {
            for (place, (old, new)) in texts(before).zip(texts(now)).enumerate() {
                let is_added = self.added_answers.iter().any(|answer| 1 + answer == place);
                if known_as[place].is_empty() && old != new && !is_added {
                    known_as[place].clone_from(old);
                }
            }
        }
        // Words that another answer has now, as when "Yes" and "No" are swapped, mean that one.
        for (place, words) in known_as.iter_mut().skip(1).enumerate() {
            if now.answers.iter().enumerate().any(|(other, it)| other != place && it.text == *words)
            {
                words.clear();
            }
        }
        known_as
    }

    /// The places of the added answers in the step as it is now.
    fn added_answers_in(&self, step: &Step) -> Vec<usize> {
        let questions = self.question.as_ref().zip(step.question.as_ref());
        let places = questions.into_iter().flat_map(|(before, now)| earlier_places(before, now));
        let is_added =
            |earlier: Option<usize>| earlier.is_none_or(|it| self.added_answers.contains(&it));
        places
            .enumerate()
            .filter(|(_, earlier)| is_added(*earlier))
            .map(|(place, _)| place)
            .collect()
    }
}

/// Where each answer was before one change: that either edits answers, or adds or removes some.
fn earlier_places(before: &Question, now: &Question) -> impl Iterator<Item = Option<usize>> {
    let is_edit = before.answers.len() == now.answers.len();
    now.answers.iter().enumerate().map(move |(place, answer)| match is_edit {
        true => Some(place),
        false => before.answers.iter().position(|earlier| earlier == answer),
    })
}

/// The text of a question, and then that of each answer.
fn texts(question: &Question) -> impl Iterator<Item = &String> {
    [&question.text].into_iter().chain(question.answers.iter().map(|answer| &answer.text))
}

pub(super) type StagedStep = (Step, StepStaging);

fn goal_of(step: &Step) -> Option<Goal> {
    step.exercise.as_ref().map(|exercise| exercise.goal.clone())
}

impl StoryDraft {
    /// Adds an empty step after all steps of the same or an earlier time.
    pub fn add_step(&mut self, at_us: Time) {
        let step = Step { at_us, text: String::new(), question: None, exercise: None };
        let mut steps = self.staged_steps();
        insert_by_time(&mut steps, (step, StepStaging::default()));
        self.set_steps(steps);
    }

    /// Removes the step with this index, if there is one.
    pub fn remove_step(&mut self, place: usize) {
        let mut steps = self.staged_steps();
        if place < steps.len() {
            steps.remove(place);
        }
        self.set_steps(steps);
    }

    /// Gives the step with this index another time, and puts the steps in the order of their times.
    pub fn move_step(&mut self, place: usize, at_us: Time) {
        let mut steps = self.staged_steps();
        if let Some((step, _)) = steps.get_mut(place) {
            step.at_us = at_us;
        }
        self.set_steps(in_order(steps));
    }

    /// An editor calls this after each change to [`Self::steps`]. A question that is reworded from
    /// now on keeps the answers that students have given; one that was removed is forgotten.
    pub fn note_change(&mut self) {
        self.set_edited_steps(self.staged_steps());
    }

    /// Like [`Self::set_steps`], but remembers which answers were added in the editor.
    fn set_edited_steps(&mut self, steps: Vec<StagedStep>) {
        let added = |(place, step): (usize, &Step)| {
            self.kept(place).map(|kept| (kept.key, kept.added_answers_in(step)))
        };
        let added: Vec<_> = self.steps.iter().enumerate().filter_map(added).collect();
        self.set_steps(steps);
        for (key, answers) in added {
            if let Some(kept) = self.staging.0.iter_mut().find(|kept| kept.key == key) {
                kept.added_answers = answers;
            }
        }
    }

    pub(super) fn staged_steps(&self) -> Vec<StagedStep> {
        let staged = |(place, step): (usize, &Step)| (step.clone(), self.staging_of(place));
        self.steps.iter().enumerate().map(staged).collect()
    }

    pub(super) fn staging_of(&self, place: usize) -> StepStaging {
        self.kept(place).map(|kept| kept.for_step(&self.steps[place])).unwrap_or_default()
    }

    fn kept(&self, place: usize) -> Option<&KeptStaging> {
        let key = key_of(&self.steps, place)?;
        self.staging.0.iter().find(|kept| kept.key == key)
    }

    pub(super) fn set_steps(&mut self, steps: Vec<StagedStep>) {
        (self.steps, self.staging) = Default::default();
        for (place, (step, staging)) in steps.into_iter().enumerate() {
            let (goal, question) = (goal_of(&step), step.question.clone());
            self.steps.push(step);
            if question.is_some() || staging != StepStaging::default() {
                let kept =
                    |key| KeptStaging { key, goal, question, staging, added_answers: Vec::new() };
                self.staging.0.extend(key_of(&self.steps, place).map(kept));
            }
        }
    }
}

/// What was staged for a step that is gone makes no difference.
impl PartialEq for StoryDraft {
    fn eq(&self, other: &Self) -> bool {
        fn texts(draft: &StoryDraft) -> [&String; 5] {
            [&draft.protocol, &draft.run, &draft.title, &draft.summary, &draft.settings]
        }
        texts(self) == texts(other)
            && self.open_us == other.open_us
            && self.staged_steps() == other.staged_steps()
    }
}

fn insert_by_time(steps: &mut Vec<StagedStep>, step: StagedStep) {
    steps.insert(steps.partition_point(|other| other.0.at_us <= step.0.at_us), step);
}

/// Steps of the same time keep their order.
pub(super) fn in_order(steps: Vec<StagedStep>) -> Vec<StagedStep> {
    let mut ordered = Vec::new();
    for step in steps {
        insert_by_time(&mut ordered, step);
    }
    ordered
}

/// A draft as it is kept: its steps have the keys of those in a file.
#[derive(Serialize, Deserialize)]
#[serde(rename = "StoryDraft", deny_unknown_fields)]
pub(super) struct WrittenDraft {
    protocol: String,
    run: String,
    title: String,
    summary: String,
    steps: Vec<WrittenStep>,
    #[serde(default)]
    settings: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    open_us: Option<Time>,
}

impl From<WrittenDraft> for StoryDraft {
    fn from(written: WrittenDraft) -> Self {
        let WrittenDraft { protocol, run, title, summary, steps, settings, open_us } = written;
        let mut draft =
            Self { protocol, run, title, summary, settings, open_us, ..Self::default() };
        draft.set_steps(steps.into_iter().map(WrittenStep::split).collect());
        draft
    }
}

impl From<StoryDraft> for WrittenDraft {
    fn from(draft: StoryDraft) -> Self {
        let steps = draft.staged_steps().into_iter();
        let steps = steps.map(|(step, staging)| WrittenStep::join(step, staging)).collect();
        let StoryDraft { protocol, run, title, summary, settings, open_us, .. } = draft;
        Self { protocol, run, title, summary, steps, settings, open_us }
    }
}

#[cfg(test)]
mod tests {
    use crate::forms::story::authoring::{with_unfinished_story, written_story};
    use crate::scenario::story::Question;
    use crate::{Scenario, Session, StoryDraft, Time};
    use serde_json::{Value, json};

    fn open(nodes: u64, steps: &Value) -> Session {
        let written = json!({
            "format": 1, "protocol": "raft", "version": 3, "seed": 1,
            "config": { "servers": nodes }, "steps": steps,
        });
        Session::open(Scenario::from_value(&written).expect("it is sound")).expect("it opens")
    }

    fn steps() -> Value {
        let goal = json!({ "role": "leader", "down": 4, "up": ["n1", "n5"] });
        json!([
            { "at_us": 10, "text": "One.", "point": { "on": ["n5", "n1"], "words": "Last" } },
            { "at_us": 10, "text": "Two.", "point": { "on": ["n1>n4"] } },
            { "at_us": 90, "text": "Three.", "point": { "on": ["n2"] },
              "exercise": { "text": "Do it.", "goal": goal, "start_us": 50, "hint": "Wait." } },
        ])
    }

    /// The steps of a draft that was kept, read again and shared with a run that has no story.
    fn shared(draft: &StoryDraft, nodes: u64) -> Value {
        let draft = StoryDraft::from_json(&draft.to_json()).expect("it was just written");
        let scenario =
            with_unfinished_story(&open(nodes, &json!([])), &draft).expect("it is sound");
        let read = Scenario::from_json(&scenario.to_json()).expect("it can be read");
        serde_json::to_value(read).expect("it can be written")["steps"].take()
    }

    #[test]
    fn points_and_rules_follow_their_step() {
        let mut draft = written_story(&open(5, &steps()));
        assert_eq!(shared(&draft, 5), steps());
        draft.steps[0].text = "Other words.".into();
        draft.move_step(0, Time(200));
        draft.remove_step(0);
        draft.add_step(Time(10));
        draft.steps[0].text = "New.".into();
        draft.add_step(Time(90));
        let moved = json!({ "at_us": 200, "text": "Other words.", "point": steps()[0]["point"] });
        assert_eq!(shared(&draft, 5), json!([{ "at_us": 10, "text": "New." }, steps()[2], moved]));
    }

    #[test]
    fn what_does_not_fit_any_more_is_left_out() {
        let mut draft = written_story(&open(5, &steps()));
        draft.move_step(2, Time(20));
        let fewer = shared(&draft, 3);
        assert_eq!(
            [&fewer[0]["point"], &fewer[1]["point"]],
            [&json!({"on": ["n1"]}), &Value::Null]
        );
        let goal = json!({ "role": "leader", "down": 3, "up": ["n1"] });
        assert_eq!(
            fewer[2]["exercise"],
            json!({ "text": "Do it.", "goal": goal, "hint": "Wait." })
        );
        draft.steps[2].exercise.as_mut().expect("it has one").goal.all_up = true;
        let other_goal = &shared(&draft, 5)[2];
        assert!(other_goal["exercise"]["hint"].is_null() && other_goal["point"].is_object());
    }

    #[test]
    fn a_reworded_question_stays_known_by_its_words_until_it_is_asked_anew() {
        let leads = json!({ "at_us": 90, "role": "leader", "nodes": 1 });
        let answers = json!([{ "text": "Yes", "if": leads }, { "text": "No" }]);
        let asked = json!({ "text": "A leeder?", "answers": answers, "because": "" });
        let steps = json!([{ "at_us": 10, "text": "One.", "question": asked }]);
        let mut draft = written_story(&open(5, &steps));
        for (text, answer) in [("A leder?", "No"), ("A leader?", "None")] {
            let question = draft.steps[0].question.as_mut().expect("it has one");
            (question.text, question.answers[1].text) = (text.into(), answer.into());
            draft.note_change();
        }
        let known_as = |draft: &StoryDraft| {
            let question = shared(draft, 5)[0]["question"].take();
            let parts = [&question, &question["answers"][0], &question["answers"][1]];
            json!(parts.map(|part| &part["known_as"]))
        };
        assert_eq!(known_as(&draft), json!(["A leeder?", null, "No"]));
        let question = draft.steps[0].question.take();
        draft.note_change();
        draft.steps[0].question = question;
        assert_eq!(known_as(&draft), json!([null, null, null]));
    }

    #[test]
    fn answers_that_are_moved_typed_anew_or_swapped_take_no_words_that_are_not_theirs() {
        let leaders = |count: u32| json!({ "at_us": 90, "role": "leader", "nodes": count });
        let answers = json!([
            { "text": "Two", "if": leaders(2) },
            { "text": "One", "if": leaders(1), "known_as": "A single one" },
            { "text": "None" },
        ]);
        let asked = json!({ "text": "How many lead?", "answers": answers, "because": "" });
        let steps = json!([{ "at_us": 10, "text": "One.", "question": asked }]);
        let change = |draft: &mut StoryDraft, change: &dyn Fn(&mut Question)| {
            change(draft.steps[0].question.as_mut().expect("it has one"));
            draft.note_change();
        };
        let known_as = |draft: &StoryDraft| {
            let answers = shared(draft, 5)[0]["question"]["answers"].take();
            json!([0, 1, 2].map(|place| &answers[place]["known_as"]))
        };

        let mut draft = written_story(&open(5, &steps));
        let mut first = draft.steps[0].question.as_ref().expect("it has one").answers[0].clone();
        first.text.clear();
        change(&mut draft, &|question| drop(question.answers.remove(0)));
        change(&mut draft, &|question| question.answers.insert(1, first.clone()));
        for typed in ["T", "Tw", "Two"] {
            change(&mut draft, &|question| question.answers[1].text = typed.into());
        }
        assert_eq!(known_as(&draft), json!(["A single one", null, null]));

        let mut draft = written_story(&open(5, &steps));
        change(&mut draft, &|question| question.answers[0].text = "None".into());
        change(&mut draft, &|question| question.answers[2].text = "Two".into());
        assert_eq!(known_as(&draft), json!([null, "A single one", null]));
    }

    #[test]
    fn a_draft_without_points_has_no_further_keys() {
        let kept = concat!(
            r#"{"protocol":"raft","run":"R","title":"T","summary":"","steps":[{"at_us":1,"#,
            r#""text":"A","exercise":{"text":"B","goal":{"role":"leader"}}}],"settings":"1"}"#
        );
        assert_eq!(StoryDraft::from_json(kept).expect("it is a draft").to_json(), kept);
    }
}
