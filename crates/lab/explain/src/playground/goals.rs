//! The things to try in a playground.

use faultline_scenario::catalogue::compiled_lists;
use faultline_scenario::words;

/// Something that the reader can try to bring about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GoalRow {
    /// Its id. Courses and receipts store it, so it never changes.
    pub id: &'static str,
    /// What to bring about.
    pub text: String,
    /// How one might do that; empty until the protocol is loaded.
    pub hint: String,
    /// What it shows, for a reader who has reached it; empty until the protocol is loaded.
    pub shows: String,
    /// Whether it is reached.
    pub is_reached: bool,
}

/// The goals of a protocol, none of them reached. The protocol need not be loaded.
#[must_use]
pub fn goals_of(protocol: &str) -> Vec<GoalRow> {
    let row = |line: &'static str| {
        let (id, text) = line.strip_prefix(protocol)?.strip_prefix('\t')?.split_once('\t')?;
        let [hint, shows] = ["hint", "shows"].map(|attribute| {
            words::say_if_known(&[protocol, "goal", id, attribute], &[]).unwrap_or_default()
        });
        let text = words::in_language((&[protocol, "-goal-", id].concat(), text), &[]);
        Some(GoalRow { id, text, hint, shows, is_reached: false })
    };
    compiled_lists::goals().lines().filter_map(row).collect()
}
