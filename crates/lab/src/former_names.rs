//! What commit 2356e37d calls public items, for programs that were written against it.
//! The former names in a public module stand in that module.

pub use crate::{
    ARROWS_MAX as ARROWS_MOST, CutLink as BrokenLink, EXPORTED_EVENTS_MAX as REPORTED_MOST,
    ExchangeRole as Form, HeadlessRun as Recording, LinkKind as Bond, MarkLevel as MarkKind,
    MessageId as MessageName, MessageShape as Shape, MessageState as Fate,
    ProtocolListing as RoomListing, ScenarioListing as SceneListing, ScheduledInput as Positioned,
    StoredIn as Place, StripCell as Cell, SwarmSupport as SwarmListing, TimeModel as SwarmTime,
    Violation as Broken, VoteCount as Tally, check as judge, missing_protocol as elsewhere,
    missing_protocol_in_json as elsewhere_json, protocol_title as room_title, protocols as rooms,
};

/// The module `swarm`.
pub mod crowd {
    pub use crate::swarm::*;
    pub use crate::swarm::{
        RoleCount as Standing, SliceProgress as Going, SwarmRun as Headcount,
        SwarmSession as Crowd, group_digits as digits,
    };
}
