//! The types that protocols and the simulator share: what a protocol is, what its nodes may do, and
//! how they are shown.
//!
//! A protocol implements [`Protocol`], and its nodes act only through [`Cx`].
//! Its knobs, messages, timers, requests and answers are declared on their types, with the derives
//! [`macro@KnobSet`], [`macro@ProtocolMessage`], [`macro@TimerName`], [`macro@ProtocolRequest`] and
//! [`macro@ProtocolAnswer`]; its roles, notes and properties in [`tables`].
//!
//! This crate **never** knows a clock, a file, a thread, a hash order, a simulator or a page.

#![no_std]
#![forbid(unsafe_code)]
#![warn(clippy::float_arithmetic, clippy::cast_possible_truncation)]

extern crate alloc;

mod absent;
mod ballot_number;
mod cluster_state;
mod content_bytes;
mod damage;
mod protocol_info;
mod view;
#[doc(hidden)]
pub mod derive_support;
mod derives;
mod detail;
mod digest;
mod exponential;
mod rng;
mod id;
pub mod illustration;
pub mod inspection;
mod knob;
mod knob_set;
mod short_text;
mod metric;
mod node_spec;
mod note;
mod operation;
pub mod playground;
mod protocol;
mod protocol_types;
pub mod questions;
pub mod reasons;
mod cow_vec;
pub mod tables;
mod time;
mod value;
mod violation;

pub use absent::{NoAnswer, NoRequest, NoTimer};
pub use ballot_number::BallotNumber;
pub use cluster_state::{ClusterState, Connectivity, StablePeriod};
pub use content_bytes::content_bytes;
pub use cow_vec::CowVec;
pub use damage::{Damage, DamageKind, DamageRefusal, DamageValue};
pub use derives::{Choice, KnobSet, ProtocolAnswer, ProtocolMessage, ProtocolRequest, TimerName};
pub use detail::Detail;
pub use digest::Digest;
pub use exponential::{EXPONENTIAL_DRAWS, exponential};
pub use id::{NodeId, RequestId};
pub use knob::{Knob, LINEARIZABLE, ProtocolConfig, Unit};
pub use knob_set::{Choice, KnobSet, knob_id, require};
pub use metric::{Audience, Metric, MetricDefinition, Spread, SwarmMeasure, SwarmMetric};
pub use node_spec::NodeSpec;
pub use note::{NOTE_ARGS, Note};
pub use operation::{EarlierOperation, OpKind, Operation, Outcome};
pub use protocol::{Cx, NodeStorage, Protocol};
pub use protocol_info::{
    AnswerKind, ExchangeRole, Importance, MessageKind, MessageShape, NoteKind, PropertyKind,
    ProtocolInfo, RequestKind, RoleKind, RoleShape, TimerKind,
};
pub use protocol_types::{
    GivenFate, PropertyChecker, ProtocolAnswer, ProtocolMessage, ProtocolRequest, TimerName,
};
pub use rng::{KeyedRng, Probability, RngKeyPrefix, RngPurpose, RngVersion};
pub use short_text::ShortText;
pub use time::{Span, SpanRange, Time};
pub use value::Value;
pub use view::{
    CellState, Field, MessageView, NodeView, NumberBadge, OverlayLink, REQUEST_ARGS, RequestView,
    StatusWord, StoredIn, StripCell, VoteCount,
};
pub use violation::{Violation, Violations, WITNESSES};
