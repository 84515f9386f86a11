//! How long news takes to reach a share of the nodes, and at what cost. Runs of events and swarms
//! are measured in the same way.

use super::metric_description::MetricDescription;
use faultline_kernel::Time;

/// How far the news has spread at one moment.
#[derive(Clone, Copy)]
pub struct Reach {
    /// The moment at which the nodes were counted.
    pub time: Time,
    /// How many nodes are members.
    pub nodes: usize,
    /// How many of them are up.
    pub up: usize,
    /// How many of those know the news.
    pub informed: usize,
    /// How many messages have been sent since the run began.
    pub messages: u64,
}

/// What is measured from the moment at which the first node knows the news, until so many percent
/// of the nodes do.
#[derive(Clone, Copy)]
pub enum SpreadMetric {
    /// The number of rounds.
    Rounds(u64),
    /// The number of messages for each node.
    MessagesPerNode(u64),
}

const METRICS: [(&str, SpreadMetric); 4] = [
    ("t_50", SpreadMetric::Rounds(50)),
    ("t_90", SpreadMetric::Rounds(90)),
    ("t_99", SpreadMetric::Rounds(99)),
    ("cost_99", SpreadMetric::MessagesPerNode(99)),
];

impl SpreadMetric {
    /// The metric with this id.
    pub fn find(id: &str) -> Option<Self> {
        METRICS.iter().find(|(known, _)| *known == id).map(|(_, metric)| *metric)
    }

    /// What the list of metrics says about each of them.
    pub fn descriptions() -> impl Iterator<Item = MetricDescription> {
        let until = |percent| format!("until {percent} % of the running nodes have heard of it");
        METRICS.into_iter().map(move |(id, metric)| {
            let (unit, says) = match metric {
                Self::Rounds(percent) => ("periods", until(percent) + ", in rounds"),
                Self::MessagesPerNode(percent) => {
                    ("count", format!("messages of any kind per node, {}", until(percent)))
                }
            };
            MetricDescription { id, unit, says }
        })
    }

    /// Its value for a run; `None` if the share was never reached.
    pub fn value(self, history: &[Reach], round_us: f64) -> Option<f64> {
        let (Self::Rounds(percent) | Self::MessagesPerNode(percent)) = self;
        let mut known = history.iter().filter(|reach| reach.informed > 0);
        let first = known.clone().next()?;
        let last = known.find(|it| it.informed as u64 * 100 >= it.up as u64 * percent)?;
        Some(match self {
            Self::Rounds(_) => last.time.since(first.time).0 as f64 / round_us,
            Self::MessagesPerNode(_) => (last.messages - first.messages) as f64 / last.nodes as f64,
        })
    }
}
