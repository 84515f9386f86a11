//! The tables of the protocol: every id names a text in `en.ftl`.

use faultline_kernel::tables::*;

const SOURCE: &str = "RFC 862";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "echo",
    version: 1,
    sources: &["Jon Postel, \"Echo protocol\", RFC 862, 1983."],
    ..ProtocolInfo::tables_of::<super::Echo>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    IDLE = role("idle", RoleShape::Plain),
    ASKING = role("asking", RoleShape::Dashed),
} }

table! { note: NoteKind {
    ASKS = note("asks", &["number", "to"], SOURCE, Plain),
    ASKS_AGAIN = note("asks-again", &["number", "waited"], "", Disturbance),
    ECHOED = note("echoed", &["number"], SOURCE, Decision),
} }

table! { property: PropertyKind {
    ONLY_WHAT_WAS_ASKED = property("only-what-was-asked", SOURCE),
} }
