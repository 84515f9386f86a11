//! Makes sure that a sweep continues only a file of its own.

use super::Sweep;
use crate::out::CliError;
use crate::parallel::in_order;
use crate::row_format::{ExistingRow, RowFormat};
use crate::row_output::existing_rows;
use faultline_analysis::metrics::run_key;
use std::ops::ControlFlow;

impl Sweep {
    /// Refuses a file with a row of another sweep. It changes nothing.
    pub(super) fn check_file(&self, file: &str, format: &RowFormat) -> Result<(), CliError> {
        let (rows, mut foreign) = (existing_rows(file, format)?, None);
        let check = |(number, row): (usize, &ExistingRow)| match self.key_for(row) {
            Some(key) if key == row.key => ControlFlow::Continue(None),
            _ => ControlFlow::Break(Some(number)),
        };
        in_order((1..).zip(&rows), self.threads, check, |number| foreign = number);
        foreign.map_or(Ok(()), |number| {
            Err(CliError::bad_input(format!(
                "{file}: row {number} is from another sweep, or from a release that measured it \
                 differently; nothing was changed, so write this sweep to another file"
            )))
        })
    }

    /// The key that this sweep would give to the run with the seed and the knobs of a row. Those
    /// need not be among its own, so a file can be continued with more seeds or other values.
    fn key_for(&self, row: &ExistingRow) -> Option<String> {
        let value = |(knob, _): &(String, u64)| Some((knob.clone(), *row.set.get(knob)?));
        let setting: Vec<_> = self.settings[0].iter().map(value).collect::<Option<_>>()?;
        if setting.len() < row.set.len() {
            return None;
        }
        let run = self.plan(&setting, row.seed?).ok()?;
        Some(run_key(&run.scenario, run.until, &self.metrics))
    }
}
