//! Metrics: numbers by which whole runs are compared.

/// A metric of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Metric {
    /// Its name in tables, such as `time_to_leader_ms`. It ends with the unit, if it has one.
    pub id: &'static str,
    /// How it is measured.
    pub measure: MetricDefinition,
}

/// How a metric is measured. Roles, messages and notes are indices into [`crate::ProtocolInfo`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MetricDefinition {
    /// The number of these notes.
    NoteCount(&'static [u8]),
    /// The mean of an argument of these notes: the kind of the note, and the place of the argument.
    MeanArgument(u8, usize),
    /// The time of the first of these notes, in milliseconds.
    TimeToFirst(&'static [u8]),
    /// The total time in which no running node has one of these roles, which mean that it leads,
    /// and reaches a quorum ([`crate::Protocol::is_quorum`]); in milliseconds. After the first of
    /// these notes no leader is needed any more.
    TimeWithoutLeader(&'static [u8], &'static [u8]),
    /// The time from a note of the first kinds to the next one of the second kinds at the same
    /// node, or to the end of the run; in milliseconds, added up over all nodes.
    TimeBetween(&'static [u8], &'static [u8]),
    /// The average time from a request until it is served, in milliseconds. A request that failed
    /// or is still open counts only if it has waited longer than that.
    ClientLatency,
    /// The share of the nodes that have this role at the end.
    RoleShare(u8),
    /// The number of these messages, divided by the number of nodes.
    MessagesPerNode(&'static [u8]),
    /// The number of all messages from one node to another, divided by the number of these notes.
    MessagesPerNote(&'static [u8]),
    /// The number of all messages, divided by the number of nodes and of periods. The length of a
    /// period is the value of this knob.
    MessagesPerPeriod(&'static str),
    /// The time from the first note of the first kind to the last one of the second kind, in
    /// periods.
    TimeToLast(u8, u8, &'static str, Audience),
    /// The average time from the first note of the first kind to those of the second kind, in
    /// periods.
    MeanTime(u8, u8, &'static str, Audience),
    /// The average time from a crash to the first of these notes about the node, in periods.
    /// It has no value while a node is down whose crash has not been noticed.
    DetectionTime(&'static [u8], &'static str),
    /// In which period after a crash one of these messages is first lost at the crashed node,
    /// counted from 1, on average over all crashes. The length of a period is the value of this
    /// knob.
    PeriodOfFirstLoss(&'static [u8], &'static str),
    /// The number of these notes about nodes that run.
    FalsePositives(&'static [u8]),
}

/// The nodes that a time of spreading is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Audience {
    /// All running nodes. There is no time if one of them [lacks the
    /// news](crate::Protocol::lacks_news) in the end.
    All,
    /// The nodes that the news has reached, however few they are.
    Reached,
}

/// How to tell which nodes know the one piece of news that a protocol spreads.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Spread {
    /// The role of a node that does not know it.
    pub uninformed_role: u8,
    /// The notes with which a node says that it has learned it, or found it on its disk.
    pub informed_notes: &'static [u8],
    /// The note of a change of members. Its arguments say how many of the first nodes took part
    /// before, and how many do after it.
    pub resize_note: u8,
    /// The knob whose value is the length of a round, in milliseconds.
    pub round: &'static str,
}

/// A metric of a swarm, which has counts instead of notes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SwarmMetric {
    /// Its name in tables, as for [`Metric`].
    pub id: &'static str,
    /// How it is measured.
    pub measure: SwarmMeasure,
}

/// How a metric of a swarm is measured. Roles and messages are indices into
/// [`crate::ProtocolInfo`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SwarmMeasure {
    /// The share of all nodes that run and have this role at the end.
    RoleShare(u8),
    /// The number of these messages, divided by the number of nodes.
    MessagesPerNode(&'static [u8]),
    /// The time from the first node that took this role to the last one, in periods. The length of
    /// a period is the value of this knob.
    TimeToLast(u8, &'static str, Audience),
    /// The average time from the first node that took this role to the others, in periods.
    MeanTime(u8, &'static str, Audience),
}
