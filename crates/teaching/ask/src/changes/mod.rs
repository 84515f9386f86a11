//! “Is this change safe?”: another wording for one line of the pseudocode, and its outcome.
//!
//! No outcome is stored. Every change of a protocol goes through the same searches (`plans.rs`),
//! which run the real handlers: first for a violation of safety, then for a standstill.

mod cluster;
mod finding;
mod inquiry;
mod plans;
mod standstill;

pub use finding::{Finding, Verdict};
pub use inquiry::Inquiry;

use crate::texts::text;
use faultline_explain::why::algorithm_lines;
use faultline_scenario::{Error, Scenario, nearest_first, quoted};

/// Another wording for a line of the pseudocode. Its texts have `**` around keywords.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Change {
    /// The id of its protocol.
    pub protocol: &'static str,
    /// Its id within the protocol.
    pub id: &'static str,
    /// The id of the line.
    pub line: &'static str,
    /// The first line of the rule to which that line belongs.
    pub rule: String,
    /// What the line says in the original.
    pub original: String,
    /// What it says instead.
    pub text: String,
    /// The values of knobs that make the nodes follow it.
    pub knobs: Vec<(&'static str, u64)>,
}

/// Whether a protocol has changes. This needs neither the protocol nor the searches.
#[must_use]
pub fn is_offered(protocol: &str) -> bool {
    plans::PROTOCOLS.contains(&protocol)
}

/// The changes of a protocol that is loaded, in the order of its pseudocode.
#[must_use]
pub fn changes(protocol: &str) -> Vec<Change> {
    let id = plans::PROTOCOLS.into_iter().find(|id| *id == protocol);
    let (Some(protocol), Ok(plain)) = (id, Scenario::plain(protocol, 1)) else { return Vec::new() };
    let (mut all, mut rule) = (Vec::new(), String::new());
    for line in algorithm_lines(&plain) {
        if line.depth == 0 {
            rule.clone_from(&line.text);
        }
        all.extend(line.wordings.into_iter().map(|wording| Change {
            protocol,
            id: wording.id,
            line: line.id,
            rule: rule.clone(),
            original: line.text.clone(),
            text: wording.text,
            knobs: wording.knobs,
        }));
    }
    all
}

/// The change with this id.
///
/// # Errors
/// If the protocol has none with this id.
pub fn change(protocol: &str, id: &str) -> Result<Change, Error> {
    plans::of(protocol)?;
    let all = changes(protocol);
    let ids: Vec<&str> = all.iter().map(|change| change.id).collect();
    all.into_iter().find(|change| change.id == id).ok_or_else(|| {
        let known = nearest_first(id, &ids);
        Error::new(text!("ask-change-unknown", id = quoted(id), known = known))
    })
}

impl Change {
    /// A sentence that quotes both wordings.
    #[must_use]
    pub fn summary(&self) -> String {
        let plain = |line: &str| line.trim_end_matches(':').replace("**", "");
        text!("ask-change-summary", original = plain(&self.original), changed = plain(&self.text))
    }

    /// A scenario in which the nodes follow it.
    fn scenario(&self) -> Result<Scenario, Error> {
        let mut scenario = Scenario::plain(self.protocol, 1)?;
        scenario.config.extend(self.knobs.iter().map(|(id, value)| ((*id).to_owned(), *value)));
        Ok(Scenario { title: text!("ask-change-title"), summary: self.summary(), ..scenario })
    }
}
