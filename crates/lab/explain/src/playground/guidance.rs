//! Reads a protocol's `guidance.toml`: remedies, the steps of hints, and variants to compare.

use faultline_scenario::catalogue::compiled_lists;
use std::cmp::Ordering;

/// The items of one list; none if the protocol does not have it.
pub fn list(protocol: &str, table: &str, key: &str) -> Vec<&'static str> {
    let start = [protocol, table, key, ""].join("\t");
    let mut lines = compiled_lists::guidance().lines();
    let items = lines.find_map(|line| line.strip_prefix(&start));
    items.map(|items| items.split('\t').collect()).unwrap_or_default()
}

/// The value that a setting should have, such as `pre_vote = 1` or `timeout_ms >= 300`.
#[derive(Clone, Copy)]
pub(super) struct Target {
    pub(super) id: &'static str,
    pub(super) value: u64,
    /// On which side of it other values will do as well.
    side: Ordering,
}

impl Target {
    pub(super) fn parse(text: &'static str) -> Option<Self> {
        Self::parse_with(text, &[])
    }

    /// The value may also be the name of one of these numbers.
    pub(super) fn parse_with(text: &'static str, numbers: &[(&str, u64)]) -> Option<Self> {
        let mut words = text.split(' ');
        let id = words.next()?;
        let side = match words.next()? {
            "<=" => Ordering::Less,
            "=" => Ordering::Equal,
            ">=" => Ordering::Greater,
            _ => return None,
        };
        let value = words.next()?;
        let named = numbers.iter().find(|(name, _)| *name == value).map(|(_, number)| *number);
        Some(Self { id, value: named.or_else(|| value.parse().ok())?, side })
    }

    pub(super) fn is_met_by(self, value: u64) -> bool {
        value == self.value || value.cmp(&self.value) == self.side
    }
}
