//! What a metric is called and what it counts, for runs of events and for swarms.

/// A metric, in words.
#[derive(Clone, PartialEq, Eq, Debug, serde::Serialize)]
pub struct MetricDescription {
    /// Its name in tables.
    pub id: &'static str,
    /// What it counts: `count`, `ms`, `share` or `periods`.
    pub unit: &'static str,
    /// What it is.
    pub says: String,
}

impl MetricDescription {
    /// Its name as it is read: `time_to_leader_ms` is “Time to leader”.
    #[must_use]
    pub fn name(&self) -> String {
        let words = self.id.strip_suffix("_ms").unwrap_or(self.id).replace('_', " ");
        let mut letters = words.chars();
        letters
            .next()
            .map(|first| first.to_uppercase().chain(letters).collect())
            .unwrap_or_default()
    }

    /// What follows a number of it.
    #[must_use]
    pub fn unit_symbol(&self) -> &'static str {
        match self.unit {
            "count" | "share" => "",
            unit => unit,
        }
    }
}
