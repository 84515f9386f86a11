//! The code of pictures that the page loads with a protocol, and not before.

use super::premise;
use super::run_reader::RunReader;
use crate::Scenario;
use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::illustration::Figure;
use faultline_picture::internal::{self as layout, Drawn, History, Signs, Statement};

/// The figures and signs that one protocol uses. The build script writes one for each protocol.
pub(crate) struct PictureKit {
    pub(crate) figure: fn(&Figure) -> Option<&dyn Drawn>,
    pub(crate) signs: Signs,
    /// Only a protocol with lanes has it.
    pub(crate) history: Option<for<'a> fn(&'a RunReader<'a>) -> &'a dyn History>,
    /// The first load of the page has none.
    pub(crate) later_parts: Option<&'static LaterParts>,
}

/// What the first picture of the page does not need.
pub(crate) struct LaterParts {
    pub(super) layout: &'static layout::LaterParts,
    pub(super) premise: fn(&ScenarioRun, &Scenario) -> Vec<Statement>,
    pub(super) planned_premises: fn(&ScenarioRun, &Scenario) -> Vec<Vec<Statement>>,
}

pub(crate) static LATER_PARTS: LaterParts = LaterParts {
    layout: &layout::LATER_PARTS,
    premise: premise::now,
    planned_premises: premise::planned,
};
