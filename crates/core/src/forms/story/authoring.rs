//! What the page's story editor needs. This module is not part of the compatibility promise.

pub use super::conditions::{ConditionChoices, choose_condition, condition_choices, held_at};
pub use super::lost_inputs::{
    LeftOut, has_inputs_on_other_branches, inputs_without_effect, left_out, only_shown_branch,
    with_left_out_inputs,
};
pub use super::presentation::{Presentation, adopt_shown_view, premise_choices, preview};
pub use super::targets::{TargetDescription, Targets, point_at};
pub use crate::scenario::story::pointer::{TARGETS_MAX, WORDS_CHARS_MAX};
pub use crate::scenario::story::task_rules::{INPUT_KINDS, TaskRules, input_kind};
