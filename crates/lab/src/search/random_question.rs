//! What the reader asks of the random search, and what it has found, in words.

use super::violation_search::ViolationSearch;
use crate::catalogue::protocol_catalogue;
use crate::catalogue::words::word;
use crate::run::input_sentences::input_text;
use crate::settings::{Setting, SettingRow};
use crate::{Error, HeadlessRun, Scenario, Session};
use faultline_kernel::Time;

/// Whether random faults violate a property under the settings of a run.
#[derive(Clone, PartialEq, Debug)]
pub struct RandomQuestion {
    settings: Scenario,
    /// The rules that can be switched off. Those with a value above 0 are off.
    pub rules: Vec<SettingRow>,
}

/// A run that violates a property.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct FoundRun {
    /// The run, which opens at the violation.
    pub scenario: Scenario,
    /// The name of the property.
    pub property: String,
    /// The faults and requests up to the violation, and then the violation itself.
    pub steps: Vec<(Time, String)>,
    /// The knobs to which the search has given other values than the reader's.
    pub other_settings: Vec<SettingRow>,
}

impl RandomQuestion {
    /// The question about the run of a session, with the rules as they are there.
    #[must_use]
    pub fn about(session: &Session) -> Self {
        let [_, rules] = session.knob_settings();
        Self { settings: session.scenario_of_branch(), rules }
    }

    /// Whether the session has the settings that the question was asked about, or those of the run
    /// that was found.
    #[must_use]
    pub fn still_applies(&self, session: &Session, found: Option<&FoundRun>) -> bool {
        let now = session.opened_scenario();
        let is_same = |it: &Scenario| {
            (&it.protocol, &it.config, &it.network, it.workload, &it.disks)
                == (&now.protocol, &now.config, &now.network, now.workload, &now.disks)
        };
        is_same(&self.settings) || found.is_some_and(|found| is_same(&found.scenario))
    }

    /// Begins the search.
    ///
    /// # Errors
    /// If the settings are impossible with these rules.
    pub fn start(&self) -> Result<ViolationSearch, Error> {
        let protocol = protocol_catalogue::protocol(&self.settings.protocol)?;
        let mut settings = self.settings.clone();
        for rule in &self.rules {
            if let Setting::Knob(id) = rule.setting {
                settings.config.insert(id.to_owned(), rule.value);
            }
        }
        settings.adapt_to_settings()?;
        Ok(ViolationSearch::with_settings(settings, protocol))
    }

    /// The shortest run that its search has found so far, even if it has not finished.
    #[must_use]
    pub fn found_by(&self, search: &ViolationSearch) -> Option<FoundRun> {
        let (found, broken) = search.best()?;
        let play = HeadlessRun::begin(found, false).ok()?.play;
        let about = play.protocol.about;
        let inputs = found.inputs.iter().filter(|scheduled| scheduled.at <= broken.at);
        let steps = inputs.map(|it| (it.at, input_text(about, play.names(), &it.input)));
        let [asked, _] = self.settings.knob_rows(play.protocol);
        let [mut other_settings, _] = found.knob_rows(play.protocol);
        other_settings.retain(|row| !asked.contains(row));
        Some(FoundRun {
            scenario: Scenario { open_us: Some(broken.at), ..found.clone() },
            property: word(&[about.id, "property", broken.property]),
            steps: steps.chain([(broken.at, broken.text.clone())]).collect(),
            other_settings,
        })
    }
}
