//! The situation that the reader edits, with what is typed but not accepted, and its history.

use crate::state::undo_history::{Step, UndoHistory};
use faultline_ask::{Column, Edit, Place, Situation};
use std::mem::replace;

#[derive(Clone, PartialEq)]
pub(super) struct Draft {
    pub(super) situation: Situation,
    /// How it was understood. Equal situations differ in this if they come from different texts.
    pub(super) reading: String,
    /// The cell in question.
    pub(super) focus: Option<Place>,
    /// The cell that is being typed in, and those with a mistake.
    pub(super) typed: Vec<Typed>,
    /// Why the last change was not made.
    pub(super) refusal: Option<String>,
    /// Why there is no situation for what the reader has asked about. Meanwhile this one is hidden,
    /// because its answers would be taken for answers about that.
    pub(super) missing: Option<Missing>,
    history: UndoHistory<Situation>,
}

/// What has given no situation.
#[derive(Clone, PartialEq)]
pub(super) enum Missing {
    /// With the reason.
    Run(String),
    /// The banner has the reason.
    Link,
}

/// The text of a cell as it was typed.
#[derive(Clone, PartialEq)]
pub(super) struct Typed {
    pub(super) place: Place,
    pub(super) text: String,
    pub(super) mistake: Option<String>,
}

/// What the reader does to the situation.
#[derive(Clone)]
pub(super) enum Change {
    Focus(Place),
    Type(Place, String),
    /// Leaves a cell.
    Finish(Place),
    Edit(Edit),
    /// Takes an example or the state of the run, or says why the run is no situation.
    Replace(Result<Situation, Missing>),
    /// Takes a text that the reader has typed or pasted.
    Paste(Situation),
    Undo,
    Redo,
}

impl Draft {
    pub(super) fn new(situation: Situation) -> Self {
        let (focus, typed, refusal, missing, history) = Default::default();
        let reading = situation.reading().sentences.join(" ");
        Self { situation, reading, focus, typed, refusal, missing, history }
    }

    /// Shows the situation of a link or a run, or that it has none. *Undo* brings the earlier
    /// one back if the reader made it.
    pub(super) fn open(&mut self, situation: Result<Situation, Missing>) {
        match situation {
            _ if self.can_undo() => _ = self.apply(Change::Replace(situation)),
            Ok(situation) => *self = Self::new(situation),
            Err(reason) => self.missing = Some(reason),
        }
    }

    pub(super) fn can_undo(&self) -> bool {
        self.history.can_undo()
    }

    pub(super) fn typed_at(&self, place: Place) -> Option<&Typed> {
        self.typed.iter().find(|typed| typed.place == place)
    }

    pub(super) fn has_mistake(&self) -> bool {
        self.typed.iter().any(|typed| typed.mistake.is_some())
    }

    /// Returns the step that has led to another situation, if one has.
    pub(super) fn apply(&mut self, change: Change) -> Option<Step> {
        let (before, was_hidden) = (self.situation.clone(), self.missing.take().is_some());
        let mut step = Some(Step::Edit);
        self.refusal = None;
        match change {
            Change::Focus(place) => self.focus = Some(place),
            Change::Type(place, text) => self.type_in(place, text),
            Change::Finish(place) => self.finish(place),
            Change::Edit(edit) => self.refusal = self.edit(edit).err(),
            Change::Replace(Ok(situation)) | Change::Paste(situation) => {
                step = Some(Step::Replacement);
                self.set(situation, Step::Replacement);
                self.forget_cells();
            }
            Change::Replace(Err(reason)) => {
                if !was_hidden {
                    self.history.push(before.clone(), Step::Replacement);
                }
                self.forget_cells();
                self.missing = Some(reason);
            }
            Change::Undo if self.has_mistake() => self.typed.clear(),
            Change::Undo => {
                step = self.history.undo(&mut self.situation);
                self.typed.clear();
            }
            Change::Redo => {
                step = self.history.redo(&mut self.situation);
                self.typed.clear();
            }
        }
        self.reading = self.situation.reading().sentences.join(" ");
        step.filter(|_| self.situation != before)
    }

    fn type_in(&mut self, place: Place, text: String) {
        // An emptied entry stays until the reader leaves it: another term may be about to follow.
        let mistake = if removes_entry(place, &text) {
            None
        } else {
            self.edit(Edit::Set(place, text.clone())).err()
        };
        self.typed.retain(|typed| typed.place != place);
        self.typed.push(Typed { place, text, mistake });
    }

    fn finish(&mut self, place: Place) {
        if self.typed_at(place).is_some_and(|typed| removes_entry(place, &typed.text)) {
            self.refusal = self.edit(Edit::Set(place, String::new())).err();
        }
        self.typed.retain(|typed| typed.place != place || typed.mistake.is_some());
    }

    fn edit(&mut self, edit: Edit) -> Result<(), String> {
        let mut situation = self.situation.clone();
        situation.edit(edit.clone()).map_err(|error| error.to_string())?;
        self.set(situation, Step::Edit);
        // After these, a place may name another cell than before.
        match edit {
            Edit::AddNode(_) | Edit::RemoveNode(_) => self.forget_cells(),
            Edit::Set(place, text) if removes_entry(place, &text) => {
                self.typed.retain(|typed| typed.place.node != place.node);
            }
            _ => {}
        }
        Ok(())
    }

    fn set(&mut self, situation: Situation, step: Step) {
        let earlier = replace(&mut self.situation, situation);
        if earlier != self.situation {
            self.history.push(earlier, step);
        }
    }

    fn forget_cells(&mut self) {
        self.focus = None;
        self.typed.clear();
    }
}

fn removes_entry(place: Place, text: &str) -> bool {
    matches!(place.column, Column::Entry(_)) && text.trim().is_empty()
}
