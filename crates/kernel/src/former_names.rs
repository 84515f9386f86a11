//! What commit 2356e37d calls the public items, for programs that were written against it.

pub use crate::{
    ClusterState as Cluster, CowVec as SharedLog, ExchangeRole as Form, Importance as Weight,
    KeyedRng as Draw, MessageShape as Shape, MessageView as MessageCard,
    MetricDefinition as Measure, NodeSpec as Member, NodeStorage as Seat, NodeView as Card,
    NumberBadge as Badge, OpKind as Deed, OverlayLink as Tie, Probability as Chance,
    ProtocolConfig as Knobs, ProtocolInfo as About, RngKeyPrefix as Key, RngPurpose as Purpose,
    RngVersion as Draws, ShortText as Label, StablePeriod as Calm, StatusWord as Mark,
    StoredIn as Place, StripCell as Cell, Violation as Verdict, Violations as Verdicts,
    VoteCount as Tally,
};
