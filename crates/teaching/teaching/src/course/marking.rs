//! Marks the record of one item. Nothing in it is believed but the reader's choices: the run says
//! which answers are right, and every solution is replayed.
//!
//! What was done in another edition of the story counts if it still applies. If it does not, it is
//! *unmatched*: it earns nothing, is not called wrong, and a note says why.

use super::answer_key::AnswerKey;
use super::grade::SolvedTask;
use super::outline::{Outline, of_text};
use super::reached_goal::Rejection;
use super::record::{Record, StoredSolution};
use super::{Grade, Item, ProgramGrade, TASK_EVENTS_MAX};
use faultline_guests::code::{CheckResult, Exercise, ExerciseCheck};
use faultline_scenario::Scenario;
use faultline_scenario::export_text::shortened;
use faultline_session::results::replay_solution;

/// How many solutions to tasks that a story no longer has are tried on those that it has. A
/// tour has at least one try for each script.
const EARLIER_SOLUTIONS_MAX: usize = 4;
/// How many characters of a finding a note has. A program can write its own.
pub(super) const FINDING_CHARS_MAX: usize = 300;

/// The marking of the next item of a grade.
pub(super) struct Marking<'a> {
    pub(super) grade: &'a mut Grade,
    /// Their questions and tasks, one after the other, are those of the item.
    pub(super) keys: &'a [AnswerKey],
    pub(super) item: &'a Item,
    pub(super) record: &'a Record,
    /// What the replays of this receipt may still play.
    pub(super) events_left: &'a mut u32,
}

impl Marking<'_> {
    /// The index of the item.
    fn item(&self) -> usize {
        self.grade.items.len()
    }

    fn note(&mut self, text: &str) {
        self.grade.notes.push(format!("Item {}: {text}", self.item() + 1));
    }

    fn unmatched(&mut self, count: usize, what: &str, why: &str) {
        if count > 0 {
            self.grade.unmatched += count;
            let plural = if count == 1 { " is" } else { "s are" };
            self.note(&format!("{count} {what}{plural} not counted: {why}"));
        }
    }

    /// Says if any of the work was done by other rules of its protocol.
    pub(super) fn note_versions(&mut self) {
        let (record, is_tour, mut noted) = (self.record, self.item.tour.is_some(), Vec::new());
        for key in self.keys {
            let Outline { questions, tasks } = &key.identity.outline;
            // The scripts of a tour may have different protocols.
            let is_own = |id: &String| {
                !is_tour || questions.contains(id) || tasks.iter().any(|it| it.0 == *id)
            };
            let answers = record.answers.iter().map(|(id, answer)| (id, answer.version));
            let solutions = record.solutions.iter().map(|(id, solution)| (id, solution.version));
            let versions = answers.chain(solutions).filter(|it| is_own(it.0)).map(|it| it.1);
            let mut versions = versions.chain(record.goal.as_ref().map(|it| it.version));
            let (protocol, own) = (&key.story.protocol, key.identity.version);
            if let Some(other) = versions.find(|version| key.is_other_version(*version))
                && !noted.contains(&protocol)
            {
                noted.push(protocol);
                self.note(&format!(
                    "it was done with version {other} of {protocol}, and is graded with version \
                     {own}."
                ));
            }
        }
    }

    /// For each question whether its answer is right.
    pub(super) fn answers(&mut self) -> Vec<Option<bool>> {
        let (mut changed, mut undecided) = (self.record.answers.len(), 0);
        let mut marks = Vec::new();
        let right_answers = self.keys.iter().flat_map(|key| &key.right_answers);
        for (id, right) in self.item.outline.questions.iter().zip(right_answers) {
            let answer = self.record.answers.get(id);
            let mark = answer.zip(*right).and_then(|(answer, right)| {
                answer.right.is_none_or(|seen| seen == right).then_some(answer.chosen == right)
            });
            let is_undecided = answer.is_some() && right.is_none();
            undecided += usize::from(is_undecided);
            changed = changed.saturating_sub(usize::from(is_undecided || mark.is_some()));
            marks.push(mark);
        }
        let mut why = "the story has changed in the question or in its run.".to_owned();
        if self.item.tour.is_none() && self.keys.iter().any(|key| key.story.library_id.is_empty()) {
            why += " If you have only reworded a question or an answer, put its earlier words \
                    into its known_as and grade again.";
        }
        self.unmatched(changed, "answer", &why);
        self.unmatched(
            undecided,
            "answer",
            "the run is too long to be played as far as the answer.",
        );
        marks
    }

    /// For each task whether the replay solves it.
    pub(super) fn tasks(&mut self) -> Vec<Option<bool>> {
        let (record, tasks) = (self.record, &self.item.outline.tasks);
        let is_known = |id: &String| tasks.iter().any(|(known, _)| known == id);
        let mut earlier: Vec<&StoredSolution> =
            record.solutions.iter().filter(|(id, _)| !is_known(id)).map(|it| it.1).collect();
        let mut marks = Vec::new();
        let keys = self.keys;
        let in_keys =
            keys.iter().flat_map(|key| (0..key.task_steps.len()).map(move |it| (key, it)));
        for ((key, task), (id, _)) in in_keys.zip(tasks) {
            let mut mark = record.solutions.get(id).and_then(|it| self.claimed(it, key, task));
            if mark.is_none() {
                let mut tried = earlier.iter().take(EARLIER_SOLUTIONS_MAX.max(keys.len()));
                let holds = tried.position(|it| self.replay(it, &key.story, key, task).is_ok());
                mark = holds.map(|place| earlier.remove(place)).map(|_| true);
            }
            marks.push(mark);
        }
        self.unmatched(earlier.len(), "solution", "the story has changed in the task or its run.");
        marks
    }

    /// Whether the program that is stored for an exercise passes its check; `None` if there is
    /// none, or it is unmatched. A run that fails is put into `failure`.
    pub(super) fn program(
        &mut self,
        exercise: Exercise,
        failure: &mut Option<ProgramGrade>,
    ) -> Option<bool> {
        let (stored, item) = (self.record.program.as_ref()?, self.item());
        if stored.text.is_empty() {
            self.unmatched(1, "solution", "the receipt has no program for it.");
            return None;
        }
        let reason = match ExerciseCheck::begin(exercise, &stored.text)
            .and_then(|mut it| it.finish())
        {
            Ok(CheckResult::Passed) => {
                let digest = of_text(&format!("{item} {}", stored.text));
                self.grade.solved.push(SolvedTask { item, digest, is_timed_by_hand: false });
                return Some(true);
            }
            Ok(CheckResult::Failed(run)) => {
                *failure = Some(ProgramGrade::of_exercise(&run));
                format!("Run {}: {}", run.number, shortened(&run.finding.text, FINDING_CHARS_MAX))
            }
            Err(error) => format!("It cannot be checked: {error}."),
        };
        if ![0, exercise.version()].contains(&stored.version) {
            self.unmatched(1, "solution", &format!("the exercise has changed. {reason}"));
            return None;
        }
        self.grade.failed += 1;
        self.grade.notes.push(format!("The program of item {} fails. {reason}", item + 1));
        self.grade.evidence.reasons.push(reason);
        Some(false)
    }

    /// Whether the run that is stored for a goal reaches it; `None` if there is none, or it is
    /// unmatched.
    pub(super) fn goal(&mut self, goal: &str) -> Option<bool> {
        let (stored, item) = (self.record.goal.as_ref()?, self.item());
        if !stored.is_kept() {
            self.unmatched(1, "solution", "the receipt has no run for it.");
            return None;
        }
        let key = self.keys.first()?;
        match self.within_budget(|events_left| stored.replay(&key.story, goal, events_left)) {
            Ok(()) => {
                let run = serde_json::to_string(&stored.run).unwrap_or_default();
                let digest = of_text(&format!("{item} {run}"));
                self.grade.solved.push(SolvedTask { item, digest, is_timed_by_hand: false });
                Some(true)
            }
            Err(Rejection::TooLong) => {
                self.unmatched(1, "solution", "its run is too long to be replayed.");
                None
            }
            Err(Rejection::Refuted(reason)) => self.refuted(&reason, key, stored.version),
        }
    }

    /// The mark for a solution that does not hold. It may have held in another version.
    fn refuted(&mut self, reason: &str, key: &AnswerKey, version: u32) -> Option<bool> {
        if key.is_other_version(version) {
            self.unmatched(1, "solution", &format!("the protocol has changed. {reason}"));
            return None;
        }
        self.grade.failed += 1;
        self.grade.evidence.reasons.push(reason.to_owned());
        self.grade.notes.push(format!("The solution of item {} fails. {reason}", self.item() + 1));
        Some(false)
    }

    /// Gives a replay its share of the receipt's events.
    fn within_budget<T>(&mut self, replay: impl FnOnce(&mut u32) -> T) -> T {
        let allowed = TASK_EVENTS_MAX.min(*self.events_left);
        let mut unused = allowed;
        let outcome = replay(&mut unused);
        *self.events_left -= allowed - unused;
        outcome
    }

    /// Whether the solution that is stored for a task holds; `None` if it is unmatched.
    fn claimed(&mut self, stored: &StoredSolution, key: &AnswerKey, task: usize) -> Option<bool> {
        let Some(begins_us) = stored.begins_us() else {
            self.unmatched(1, "solution", "the receipt has no interventions for it.");
            return None;
        };
        let AnswerKey { story, identity, task_steps, .. } = key;
        let has_changed = stored.is_of_other_edition(&identity.editions[task]);
        let is_corrected =
            story.script().is_some() && !stored.has_checker_of(&identity.editions[task]);
        let next = task_steps[task] + 1;
        // The time of a task ends at the next step, and the student may not have had that step.
        let is_late =
            has_changed && story.steps.get(next).is_some_and(|it| it.at_us.0 <= begins_us);
        let steps = if is_late { &story.steps[..next] } else { &story.steps };
        let told = Scenario { steps: steps.to_vec(), ..story.clone() };
        // A new caption sets the task a little later, which the standing of a tour cannot know.
        let postponed = (has_changed && self.item.tour.is_some())
            .then(|| stored.postponed_to(story.steps[task_steps[task]].at_us.0));
        let stored = postponed.as_ref().unwrap_or(stored);
        let Err(reason) = self.replay(stored, &told, key, task) else {
            if is_late {
                self.note("the story has changed; the solution counts, but would now be too late.");
            }
            return Some(true);
        };
        if has_changed {
            self.unmatched(1, "solution", &format!("the story has changed. {reason}"));
            return None;
        }
        if is_corrected {
            let why = format!("Faultline has since corrected how it checks goals. {reason}");
            self.unmatched(1, "solution", &why);
            return None;
        }
        self.refuted(&reason, key, stored.version)
    }

    /// Replays a solution, and notes it among those that hold.
    fn replay(
        &mut self,
        stored: &StoredSolution,
        story: &Scenario,
        key: &AnswerKey,
        task: usize,
    ) -> Result<(), String> {
        let step = key.task_steps[task];
        let outcome =
            self.within_budget(|left| replay_solution(&stored.solution, story, step, left));
        let (is_timed_by_hand, item) = (outcome?, self.item());
        let inputs = serde_json::to_string(&stored.solution.interventions).unwrap_or_default();
        let digest = of_text(&format!("{item} {} {task} {inputs}", key.identity.own_key));
        self.grade.solved.push(SolvedTask { item, digest, is_timed_by_hand });
        Ok(())
    }
}
