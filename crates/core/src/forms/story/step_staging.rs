//! Editing what a step of a draft points at, its view, and the rules of its task.

use super::editor::StoryDraft;
use crate::scenario::former_focuses;
use crate::scenario::staging::is_control;
use crate::scenario::story::pointer::{TARGETS_MAX, WORDS_CHARS_MAX};
use crate::scenario::story::task_rules::TaskRules;
use crate::{Exercise, Pointer};

#[doc(hidden)]
impl StoryDraft {
    /// What a step points at.
    #[must_use]
    pub fn pointer(&self, step: usize) -> Option<Pointer> {
        self.staging_of(step).point
    }

    /// Adds a target to a step, unless it has that one or the maximum number already.
    pub fn point_at(&mut self, step: usize, target: &str) {
        self.edit_step(step, |_, staging| {
            let pointer = staging.point.get_or_insert(Pointer { on: Vec::new(), words: None });
            if pointer.on.len() < TARGETS_MAX && !pointer.on.iter().any(|it| it == target) {
                pointer.on.push(target.to_owned());
            }
        });
    }

    /// Removes a target from a step. The words are removed with the last one.
    pub fn stop_pointing_at(&mut self, step: usize, target: &str) {
        self.edit_step(step, |_, staging| {
            staging.point.take_if(|pointer| {
                pointer.on.retain(|it| it != target);
                pointer.on.is_empty()
            });
        });
    }

    /// Sets the words beside the first target of a step, as one line of the allowed length.
    pub fn set_pointer_words(&mut self, step: usize, words: &str) {
        let line: String = words.replace(is_control, " ").chars().take(WORDS_CHARS_MAX).collect();
        self.edit_step(step, |_, staging| {
            if let Some(pointer) = &mut staging.point {
                pointer.words = (!line.trim().is_empty()).then_some(line);
            }
        });
    }

    /// The id of the view of a step, if it has its own.
    #[must_use]
    pub fn view(&self, step: usize) -> Option<String> {
        Some(
            former_focuses::read_in_story(&self.protocol, &self.staging_of(step).focus?).to_owned(),
        )
    }

    /// Gives a step its own view, or with `None` that of the story.
    pub fn set_view(&mut self, step: usize, view: Option<&str>) {
        let view = view.map(|view| former_focuses::written_in_story(&self.protocol, view));
        self.edit_step(step, |_, staging| staging.focus = view.map(str::to_owned));
    }

    /// The rules of the task of a step.
    #[must_use]
    pub fn task_rules(&self, step: usize) -> TaskRules {
        self.staging_of(step).task
    }

    /// Changes the task of a step. Its rules and hints stay even if the goal changes.
    pub fn edit_task(&mut self, step: usize, edit: impl FnOnce(&mut Exercise, &mut TaskRules)) {
        self.edit_step(step, |step, staging| {
            if let Some(task) = &mut step.exercise {
                edit(task, &mut staging.task);
            }
        });
    }
}
