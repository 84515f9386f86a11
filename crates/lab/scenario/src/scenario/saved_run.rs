//! What a scenario knows of the run from which it was saved: its digest and its moment.

use crate::Scenario;
use crate::catalogue::words;
use faultline_picture::Moment;

/// The digest of a log as scenarios write it.
pub fn check_text(digest: u64) -> String {
    format!("{digest:016x}")
}

impl Scenario {
    /// What `difference_to_saved_run` says. `check_differs` is `None` as long as the run
    /// has not been compared with the saved one.
    pub fn difference(&self, check_differs: Option<bool>) -> Option<String> {
        let Some(newer) = self.runs_by() else {
            return check_differs?.then(|| words::plain("lab-check-differs"));
        };
        let id = match check_differs {
            Some(true) => "lab-older-version-differs",
            Some(false) => "lab-older-version-same",
            None => "lab-older-version",
        };
        let protocol = words::word(&[&self.protocol, "title"]).into();
        let versions =
            [("protocol", protocol), ("made", self.version.into()), ("runs", newer.into())];
        Some(words::say(id, &versions))
    }

    /// The stored moment at which it opens.
    pub fn opening_moment(&self) -> Moment {
        let time = self.open_us.unwrap_or_default();
        self.moment.unwrap_or(Moment { events: u32::MAX, time })
    }

    /// The same without its branches and its positions among the events, which mean nothing under
    /// other settings.
    pub fn without_positions(self) -> Self {
        Self {
            counting: faultline_sim::Counting::Events,
            end: None,
            branches: Vec::new(),
            branch: 0,
            moment: None,
            check: None,
            ..self
        }
    }
}
