//! What a script asks its reader to do. A scenario has only the texts for this.

use faultline_kernel::{Span, Time};
use faultline_sim::Input;
use serde_json::Value;

/// The time that a gesture takes in an open task, so that its immediate effect can be seen.
pub const GESTURE: Span = Span(1);

/// The moves of a script, and what there is to know about its open task.
#[derive(Clone, Debug, Default)]
pub struct Plan {
    /// For each `your move`, the time of its step and the inputs that the reader has to give.
    pub moves: Vec<(Time, Vec<Input<Value>>)>,
    /// The gestures of each solution that reaches the goal, with their times.
    pub solutions: Vec<Vec<(Time, Input<Value>)>>,
    /// The same for the example of each mistake.
    pub mistakes: Vec<Vec<(Time, Input<Value>)>>,
    /// The slider, if the task has one instead of gestures.
    pub slider: Option<Slider>,
}

/// A knob that the reader sets to solve a task.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Slider {
    /// The id of the knob.
    pub knob: String,
    /// Its lowest value.
    pub min: u64,
    /// Its highest value.
    pub max: u64,
    /// Its value in the script.
    pub value: u64,
    /// The value of each solution that reaches the goal.
    pub solutions: Vec<u64>,
    /// Whether each value has a button instead.
    pub has_buttons: bool,
}
