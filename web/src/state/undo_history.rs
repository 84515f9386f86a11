//! What *Undo* and *Redo* lead to in an editor.

use std::mem::replace;

/// How many steps can be undone.
const STEPS_MAX: usize = 200;

/// How an editor has got from one content to the next.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Step {
    /// The user has changed the same piece of work.
    Edit,
    /// Another one has taken its place, such as an example.
    Replacement,
}

/// The contents before and after the current one, each with the step that separates it from there.
#[derive(Clone, PartialEq)]
pub(crate) struct UndoHistory<T> {
    undo: Vec<(T, Step)>,
    redo: Vec<(T, Step)>,
}

impl<T> Default for UndoHistory<T> {
    fn default() -> Self {
        Self { undo: Vec::new(), redo: Vec::new() }
    }
}

impl<T> UndoHistory<T> {
    /// Notes the content that a step has left.
    pub(crate) fn push(&mut self, earlier: T, step: Step) {
        self.undo.push((earlier, step));
        self.undo.drain(..self.undo.len().saturating_sub(STEPS_MAX));
        self.redo.clear();
    }

    pub(crate) fn can_undo(&self) -> bool {
        !self.undo.is_empty()
    }

    pub(crate) fn can_redo(&self) -> bool {
        !self.redo.is_empty()
    }

    /// Takes back the last step, if there is one, and returns it.
    pub(crate) fn undo(&mut self, content: &mut T) -> Option<Step> {
        let (earlier, step) = self.undo.pop()?;
        self.redo.push((replace(content, earlier), step));
        Some(step)
    }

    /// Repeats the step that was taken back last, if there is one, and returns it.
    pub(crate) fn redo(&mut self, content: &mut T) -> Option<Step> {
        let (later, step) = self.redo.pop()?;
        self.undo.push((replace(content, later), step));
        Some(step)
    }
}
