//! What a protocol's roles, notes, properties and metrics are written with. Its `protocol_info.rs`
//! imports all of it.
//!
//! The simulator refers to a row by its number. With [`table!`] each row has a name, and its number
//! follows from where it stands, so the two cannot disagree. Checksums and stored positions cover
//! these numbers: a new row goes to the end.
//!
//! ```
//! use faultline_kernel::tables::*;
//!
//! table! { role: RoleKind {
//!     FOLLOWER = role("follower", RoleShape::Plain),
//!     LEADER = role("leader", RoleShape::Crowned),
//! } }
//!
//! table! { note: NoteKind {
//!     LEADS = note("leads", &["term"], "Raft §5.2", Leadership),
//! } }
//!
//! table! { property: PropertyKind {
//!     ONE_LEADER = property("one-leader", "Raft, Figure 3"),
//! } }
//!
//! fn main() {
//!     assert_eq!(role::ROWS[usize::from(role::LEADER)].id, "leader");
//!     assert_eq!(property::id::ONE_LEADER, "one-leader");
//! }
//! ```

pub use crate::Importance::{Decision, Detail, Disturbance, Leadership, Plain};
pub use crate::{
    Audience, Importance, Metric, MetricDefinition, NoteKind, PropertyKind, ProtocolInfo,
    RequestKind, RoleKind, RoleShape, knob_id, table,
};

/// Declares a module with one table: `ROWS`, and for each row a constant with its number. A table
/// of `PropertyKind` also has a module `id` with the id of each row, for the knob that `breaks` it
/// and for [`crate::ProtocolConfig::needs_disk`]. [`crate::tables`] has an example.
#[macro_export]
macro_rules! table {
    ($module:ident: PropertyKind { $($name:ident = $value:expr,)* }) => {
        $crate::table!(@module $module: $crate::PropertyKind { $($name = $value,)* }
            #[allow(dead_code, reason = "a knob or a lost disk breaks only some properties")]
            pub(crate) mod id {
                $(pub(crate) const $name: &str = super::ROWS[super::$name as usize].id;)*
            }
        );
    };
    ($module:ident: $row:ty { $($name:ident = $value:expr,)* }) => {
        $crate::table!(@module $module: $row { $($name = $value,)* });
    };
    (@module $module:ident: $row:ty { $($name:ident = $value:expr,)* } $($more:item)*) => {
        pub(crate) mod $module {
            use super::*;

            pub(crate) const ROWS: &[$row] = &[$($value),*];
            $crate::table!(@number 0; $($name)*);
            $($more)*
        }
    };
    (@number $number:expr; $name:ident $($rest:ident)*) => {
        pub(crate) const $name: u8 = $number;
        $crate::table!(@number $name + 1; $($rest)*);
    };
    (@number $number:expr;) => {};
}

/// A role.
#[must_use]
pub const fn role(id: &'static str, shape: RoleShape) -> RoleKind {
    RoleKind { id, shape }
}

/// A note. `args` are the names of the arguments in its sentence, in the order of
/// [`crate::Note::args`].
#[must_use]
pub const fn note(
    id: &'static str,
    args: &'static [&'static str],
    source: &'static str,
    importance: Importance,
) -> NoteKind {
    NoteKind { id, args, source, importance }
}

/// A request, where [`crate::ProtocolRequest`] is implemented by hand. `args` are the names of the
/// arguments in its sentence, in the order of [`crate::RequestView::args`].
#[must_use]
pub const fn request(id: &'static str, args: &'static [&'static str]) -> RequestKind {
    RequestKind { id, args }
}

/// A property.
#[must_use]
pub const fn property(id: &'static str, source: &'static str) -> PropertyKind {
    PropertyKind { id, source }
}

/// A metric.
#[must_use]
pub const fn metric(id: &'static str, measure: MetricDefinition) -> Metric {
    Metric { id, measure }
}
