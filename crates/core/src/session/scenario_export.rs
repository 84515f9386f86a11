//! Makes a scenario of a session, to save or to share it.

use crate::Scenario;
use crate::run::branch_run::BranchRun;
use crate::scenario::Branch;
use crate::session::Session;
use faultline_sim::{Counting, ScheduledInput};
use serde_json::Value;
use std::collections::BTreeMap;

impl Session {
    /// The scenario with all inputs and branches, and the moment that is shown.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        self.scenario_counting(Counting::Events)
    }

    /// The same with positions that depend on no note, as links have them.
    #[must_use]
    pub fn scenario_for_link(&self) -> Scenario {
        self.scenario_counting(Counting::Steps)
    }

    /// The branch that is shown as a scenario of its own, without what follows this moment.
    pub fn scenario_until_now(&self) -> Scenario {
        let (branches, branch, end, check) = Default::default();
        let (counting, inputs) = (Counting::Steps, self.inputs_until_now());
        let moment = Some(self.branch_run().play.stored(counting, self.cursor));
        Scenario { counting, inputs, moment, branches, branch, end, check, ..self.scenario.clone() }
    }

    /// All branches, each after its parent.
    pub(crate) fn branch_runs(&self) -> &[BranchRun] {
        &self.branch_runs
    }

    /// The inputs that have happened at this moment, with positions that count steps.
    pub(super) fn inputs_until_now(&self) -> Vec<ScheduledInput<Value>> {
        let play = &self.branch_run().play;
        let (log, counting) = (play.run.log(), play.run.head().counting());
        let mut inputs = play.inputs();
        inputs.truncate(play.run.view().inputs_done());
        for input in &mut inputs {
            let events = input.after.and_then(|after| log.events_at(counting, after));
            input.after = events.map(|events| log.position(Counting::Steps, events));
        }
        inputs
    }

    /// How many events have happened at the moment that is shown, as files and embedding pages
    /// count them.
    #[must_use]
    pub fn counted_events(&self) -> u32 {
        self.branch_run().play.stored(Counting::Events, self.cursor).events
    }

    /// The number among all events that such a count means.
    #[must_use]
    pub fn events_at_count(&self, count: u32) -> u32 {
        let log = self.branch_run().play.run.log();
        log.events_at(Counting::Events, count).unwrap_or(log.len())
    }

    /// A position that was not played yet cannot be converted: then all keep their counting.
    fn scenario_counting(&self, wanted: Counting) -> Scenario {
        if self.opening {
            // Not all branches are there yet, so this is the scenario that was opened.
            return self.scenario.clone();
        }
        let exported = self.export(wanted).or_else(|| self.export(self.scenario.counting));
        exported.expect("its own counting needs no conversion")
    }

    fn export(&self, counting: Counting) -> Option<Scenario> {
        let own = |branch_run: &BranchRun| {
            Some(branch_run.play.stored_inputs(counting)?.split_off(branch_run.inherited_inputs))
        };
        let end = |branch_run: &BranchRun| Some(branch_run.play.stored(counting, branch_run.end()));
        let branch = |branch_run: &BranchRun| {
            Some(Branch {
                id: branch_run.id,
                parent: branch_run.parent,
                at: branch_run.play.stored(counting, branch_run.forked_at),
                inputs: own(branch_run)?,
                end: end(branch_run),
            })
        };
        let shown = &self.branch_run().play;
        let known = self.scenario.config.iter().filter(|(id, _)| self.protocol.has_knob(id));
        let mut config = BTreeMap::new();
        config.extend(known.map(|(id, value)| (id.clone(), *value)));
        Some(Scenario {
            counting,
            version: self.protocol.about.version,
            config,
            inputs: own(&self.branch_runs[0])?,
            end: end(&self.branch_runs[0]),
            branches: self.branch_runs[1..].iter().map(branch).collect::<Option<_>>()?,
            branch: self.branch_run().id,
            moment: Some(shown.stored(counting, self.cursor)),
            check: Some(shown.check_text(counting, self.cursor.events)),
            // Expectations are about the run as the file plans it.
            expect: Vec::new(),
            golden_us: None,
            library_id: if self.undo_stack.is_empty()
                && self.scenario.staging == self.opened_staging
            {
                self.scenario.library_id.clone()
            } else {
                String::new()
            },
            ..self.scenario.clone()
        })
    }
}
