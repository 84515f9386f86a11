//! The simulator: a cluster and its network in virtual time, with a log of every event, snapshots
//! and branches.
//!
//! It **never** knows a protocol. A world reaches its protocol through the trait in
//! `dyn_protocol.rs`, so most of it is compiled only once. Swarms are generic.
//! No clock, no file, no thread, no hash order.

#![forbid(unsafe_code)]
#![warn(clippy::float_arithmetic, clippy::disallowed_types, clippy::cast_possible_truncation)]

mod node_cx;
mod stable_period;
mod log_encoding;
mod measured_waits;
mod message_arrival;
mod dyn_protocol;
mod client_history;
#[cfg(test)]
mod client_tests;
mod client_state;
mod clock;
#[cfg(debug_assertions)]
mod assert_ignores;
mod erased_cx;
mod disk_queue;
mod network_overrides;
mod bandwidth;
mod messages_in_flight;
mod narrator;
mod input;
mod inspection;
mod damage_and_members;
mod apply_intervention;
mod watched_delivery;
mod workload;
mod log;
mod network;
mod protocol_instance;
mod ordered_channels;
mod pace;
mod position;
mod queue;
mod requests;
mod record;
mod run;
mod snapshots;
mod node_hardware;
mod step;
mod step_by_step;
mod stopped_timers;
mod given_choices;
pub mod swarm;
mod input_format;
mod recipe;
mod world;

pub use bandwidth::{Bandwidth, LINK_KBPS_MAX, LINK_QUEUE_MAX, LinkLoad};
pub use client_history::{ClientEvent, ClientRecord};
pub use client_state::{CLIENTS_MAX, ClientId, Party};
pub use dyn_protocol::ErasedValue;
pub use input::is_in_crash_share;
pub use input::{Input, MessageId, ScheduledInput};
pub use log::{AnswerFate, EventKind, Log, LossReason, MarkLevel, NO_EVENT, Record, RequestFate};
pub use messages_in_flight::{FlightStatus, FlightView};
pub use narrator::Narrator;
pub use network::{Network, NetworkConfig};
pub use network_overrides::{GROUP_OVERRIDES_MAX, MessageScope, Override};
pub use node_hardware::{Condition, TimerView};
pub use ordered_channels::Reception;
pub use pace::Pace;
pub use position::Counting;
pub use recipe::{Recipe, SimConfig};
pub use run::{Progress, Run};
pub use watched_delivery::WatchedDelivery;
pub use workload::Workload;
pub use world::World;
