//! What commit 2356e37d calls public items and keys, for programs that were written against it.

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

pub(crate) mod in_chaos {
    pub use crate::search::chaos::{
        ALL_FAULTS as EVERYTHING, EARLY_TIMEOUTS as CONTESTED, FaultMix as Mix,
        LONG_PARTITIONS as PARTED, RAPID_FAULTS as RESTLESS, RandomClients as Clients,
        chaos_with as chaos_of, random_scenario as wild,
    };
}

pub(crate) mod in_drawing {
    pub use crate::export::drawing::{NODES_MAX as NODES_MOST, PictureKind as View};
}

pub(crate) mod in_link {
    pub use crate::sources::link::{
        LENGTH_MAX as MOST, LENGTH_WARNING as WARN, READ_CHARS_MAX as READ_MOST,
        encode_json as encode_text, library_link as readable, library_link_at as readable_at,
        unknown_param as strange,
    };
}

pub(crate) mod in_metrics {
    pub use crate::analysis::metrics::{MetricDescription as MetricListing, run_key as key};
}

pub(crate) mod in_scenario {
    pub use crate::Step as Caption;
    pub use crate::scenario::{
        BRANCHES_MAX as BRANCHES_MOST, INPUTS_MAX as INPUTS_MOST, JSON_BYTES_MAX as JSON_MOST,
        TIME_MAX as TIME_MOST,
    };
}

pub(crate) mod in_words {
    pub use crate::catalogue::words::{
        MessageTable as Table, TextArgument as Arg, truncate_middle as shortened,
    };
}

/// Adds to the fields of an exported event the key `word`, which is `number` in `echo`.
pub(crate) fn with_former_keys(protocol: &str, mut fields: JsonObject) -> JsonObject {
    let repeat = |object: &mut JsonObject| {
        let number = object.get("number").cloned();
        object.extend(number.map(|number| ("word".to_owned(), number)));
    };
    if protocol == "echo" {
        match fields.get_mut("says").and_then(serde_json::Value::as_object_mut) {
            Some(says) => repeat(says),
            None => repeat(&mut fields),
        }
    }
    fields
}

type JsonObject = serde_json::Map<String, serde_json::Value>;
