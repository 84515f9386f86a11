//! Draws the steps of the open story for the host page, which prints them. A chunk of the program:
//! a figure does not wait for it.

use crate::actions::course_place;
use crate::browser::chunk::chunk;
use crate::state::shown_run;
use faultline_lab::drawing::{Medium, steps_as_json};

type Draw = fn() -> Result<String, String>;

static DRAW: Draw = draw;

chunk!(step_pictures, crate::opening::host_steps::DRAW, crate::opening::host_steps::Draw);

/// The steps as JSON, or why there are none.
pub(super) async fn as_json() -> Result<String, String> {
    step_pictures::load().await;
    step_pictures::loaded().ok_or("the code that draws steps could not be loaded")?()
}

fn draw() -> Result<String, String> {
    if course_place::is_graded() {
        return Err("the steps of graded homework would give its answers away".into());
    }
    let lab = shown_run::lab().ok_or("a swarm takes too long to draw")?;
    let scenario = lab.read(|session| session.timeline().opened_scenario().clone());
    if scenario.steps.is_empty() {
        return Err("this run has no story".into());
    }
    steps_as_json(&scenario, Medium::Paper).map_err(|error| error.to_string())
}
