//! What the tables of [`faultline_kernel::ProtocolInfo`] are written with.
//!
//! The simulator refers to a row by its number. With [`table!`] each row has a name, and its number
//! follows from where it stands, so the two cannot disagree.

use faultline_kernel::{
    ExchangeRole, Importance, MessageKind, MessageShape, Metric, MetricDefinition, NoteKind,
    PropertyKind, RequestKind, RoleKind, RoleShape,
};

/// Declares a module with one table: `ROWS`, and for each row a constant with its number.
///
/// ```ignore
/// table! { role: RoleKind {
///     FOLLOWER = role("follower", RoleShape::Plain),
///     LEADER = role("leader", RoleShape::Crowned),
/// } }
/// assert_eq!(role::ROWS[usize::from(role::LEADER)].id, "leader");
/// ```
macro_rules! table {
    ($module:ident: $row:ty { $($name:ident = $value:expr,)* }) => {
        pub(crate) mod $module {
            use super::*;

            pub(crate) const ROWS: &[$row] = &[$($value),*];
            $crate::shared::declare::protocol_info_rows::table!(@number 0; $($name)*);
        }
    };
    (@number $number:expr; $name:ident $($rest:ident)*) => {
        pub(crate) const $name: u8 = $number;
        $crate::shared::declare::protocol_info_rows::table!(@number $name + 1; $($rest)*);
    };
    (@number $number:expr;) => {};
}
pub(crate) use table;

pub(crate) const fn role(id: &'static str, shape: RoleShape) -> RoleKind {
    RoleKind { id, shape }
}

pub(crate) const fn message(
    id: &'static str,
    shape: MessageShape,
    letter: char,
    exchange_role: ExchangeRole,
) -> MessageKind {
    MessageKind { id, shape, letter, exchange_role, routine: false }
}

/// A message that is sent again and again without news, such as a heartbeat.
pub(crate) const fn routine(message: MessageKind) -> MessageKind {
    MessageKind { routine: true, ..message }
}

/// `args` are the names of the arguments in the sentence, in the order of
/// [`faultline_kernel::Note::args`].
pub(crate) const fn note(
    id: &'static str,
    args: &'static [&'static str],
    source: &'static str,
    importance: Importance,
) -> NoteKind {
    NoteKind { id, args, source, importance }
}

/// `args` are the names of the arguments in the sentence, in the order of
/// [`faultline_kernel::RequestView::args`].
pub(crate) const fn request(id: &'static str, args: &'static [&'static str]) -> RequestKind {
    RequestKind { id, args }
}

pub(crate) const fn property(id: &'static str, source: &'static str) -> PropertyKind {
    PropertyKind { id, source }
}

pub(crate) const fn metric(id: &'static str, measure: MetricDefinition) -> Metric {
    Metric { id, measure }
}
