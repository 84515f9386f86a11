//! The tables of the protocol: every id names a text in `en.ftl`.

use faultline_kernel::tables::*;
use faultline_kernel::{ExchangeRole, MessageKind, MessageShape, TimerKind};
use faultline_sim::{EventKind, Record};

pub(crate) const INFO: ProtocolInfo = ProtocolInfo {
    id: "code",
    version: 2,
    sources: &[],
    roles: role::ROWS,
    messages: message::ROWS,
    timers: timer::ROWS,
    notes: note::ROWS,
    requests: &[],
    answers: &[],
    properties: property::ROWS,
};

table! { role: RoleKind {
    RUNNING = role("running", RoleShape::Plain),
    STARTING = role("starting", RoleShape::Dashed),
    CLIENT = role("client", RoleShape::Square),
    SERVICE = role("service", RoleShape::Hexagon),
} }

// A kind gives a message its look. What it says is its detail.
table! { message: MessageKind {
    REQUEST = kind("request", MessageShape::Round, 'Q', ExchangeRole::Request, false),
    ANSWER = kind("answer", MessageShape::Round, 'A', ExchangeRole::Reply, false),
    MESSAGE = kind("message", MessageShape::Square, 'M', ExchangeRole::Request, false),
    REPLY = kind("reply", MessageShape::Square, 'R', ExchangeRole::Reply, false),
    ERROR = kind("error", MessageShape::Square, 'E', ExchangeRole::Refusal, false),
    REPEAT = kind("repeat", MessageShape::Diamond, 'M', ExchangeRole::Request, true),
} }

table! { timer: TimerKind {
    PROGRAM = TimerKind { id: "program", shown: false },
    TIMEOUT = TimerKind { id: "timeout", shown: false },
    NEXT = TimerKind { id: "next", shown: false },
    PHASE = TimerKind { id: "phase", shown: false },
} }

// Those with a text have its digest as an argument without a name, so that the log's digest has it.
table! { note: NoteKind {
    LOGS = note("logs", &[], "", Plain),
    FAILS = note("fails", &["line"], "", Disturbance),
    GIVES_UP = note("gives-up", &["other", "waited"], "", Disturbance),
    RESTS = note("rests", &["rest"], "", Decision),
    READS = note("reads", &[], "", Decision),
    ENDS = note("ends", &[], "", Decision),
} }

table! { property: PropertyKind {
    KEEPS_RUNNING = property("keeps-running", ""),
    RIGHT_REPLIES = property("right-replies", ""),
} }

const fn kind(
    id: &'static str,
    shape: MessageShape,
    letter: char,
    exchange_role: ExchangeRole,
    routine: bool,
) -> MessageKind {
    MessageKind { id, shape, letter, exchange_role, routine }
}

/// Whether an event of this protocol is an entry of a program's log, or its failure.
#[must_use]
pub fn is_program_text(record: &Record) -> bool {
    record.kind() == EventKind::Note && matches!(record.subkind(), note::LOGS | note::FAILS)
}
