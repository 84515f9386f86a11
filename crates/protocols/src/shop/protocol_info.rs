//! The tables with which the protocol describes itself.

use faultline_kernel::tables::*;

const SERVICES: &str = "Newman 2021";
const SAGAS: &str = "Garcia-Molina and Salem 1987";
const BREAKER: &str = "Nygard 2007, circuit breaker";
const BLOCKED: &str = "Nygard 2007, blocked threads";
const TIMEOUTS: &str = "Nygard 2007, use timeouts";

pub(super) const INFO: ProtocolInfo = ProtocolInfo {
    id: "shop",
    version: 2,
    sources: &[
        "Hector Garcia-Molina and Kenneth Salem, \"Sagas\", 1987.",
        "Michael T. Nygard, \"Release it!\", 2007.",
        "Sam Newman, \"Building microservices\", 2nd edition, 2021.",
    ],
    ..ProtocolInfo::tables_of::<super::Shop>(role::ROWS, note::ROWS, property::ROWS)
};

table! { role: RoleKind {
    GATEWAY = role("gateway", RoleShape::Diamond),
    FULL = role("full", RoleShape::Diamond),
    LOGIN = role("login", RoleShape::Plain),
    CATALOGUE = role("catalogue", RoleShape::Plain),
    ORDERS = role("orders", RoleShape::Plain),
    BREAKER_OPEN = role("breaker-open", RoleShape::Dashed),
    PAYMENT = role("payment", RoleShape::Plain),
    DATABASE = role("database", RoleShape::Hexagon),
} }

table! { note: NoteKind {
    ASKS_LOGIN = note("asks-login", &["service", "number"], SERVICES, Plain),
    ASKS_CATALOGUE = note("asks-catalogue", &["service", "number"], SERVICES, Plain),
    ASKS_ORDERS = note("asks-orders", &["service", "number"], SERVICES, Plain),
    WAITS = note("waits", &["number", "busy", "ahead"], BLOCKED, Plain),
    GIVES_UP = note("gives-up", &["waited", "number"], TIMEOUTS, Disturbance),
    RESERVES = note("reserves", &["number"], SAGAS, Plain),
    CHARGES = note("charges", &["number"], SAGAS, Plain),
    COMPLETES = note("completes", &["number"], SAGAS, Decision),
    CANCELS = note("cancels", &["number"], SAGAS, Plain),
    RETURNS_MONEY = note("returns-money", &["number"], SAGAS, Plain),
    WILL_NOT_CHARGE = note("will-not-charge", &["number"], SAGAS, Plain),
    DECLINES = note("declines", &["number"], SAGAS, Plain),
    IS_DECLINED = note("is-declined", &["number"], SAGAS, Plain),
    IS_IN_DOUBT = note("is-in-doubt", &["waited", "number"], SAGAS, Disturbance),
    TAKES_BACK = note("takes-back", &["number"], SAGAS, Plain),
    CALLS_AGAIN = note("calls-again", &["waited", "number"], SAGAS, Plain),
    FINDS_OPEN_ORDER = note("finds-open-order", &["number"], SAGAS, Plain),
    FORGETS_ORDERS = note("forgets-orders", &["count"], SAGAS, Disturbance),
    ASSUMES_PAID = note("assumes-paid", &["number"], SAGAS, Disturbance),
    SKIPS_REFUND = note("skips-refund", &["waited", "number"], SAGAS, Disturbance),
    OPENS_BREAKER = note("opens-breaker", &["failures", "service", "pause"], BREAKER, Disturbance),
    FAILS_AT_ONCE = note("fails-at-once", &["number"], BREAKER, Plain),
    TRIES_AGAIN = note("tries-again", &["service"], BREAKER, Plain),
    CLOSES_BREAKER = note("closes-breaker", &["service"], BREAKER, Plain),
    IS_SOLD_OUT = note("is-sold-out", &["number"], SAGAS, Plain),
} }

table! { property: PropertyKind {
    ORDERS_ARE_PAID = property("orders-are-paid", SAGAS),
    CANCELLED_IS_FREE = property("cancelled-is-free", SAGAS),
    SETTLED_IN_TIME = property("settled-in-time", SAGAS),
} }

/// What is measured in a run.
pub(super) const METRICS: &[Metric] = &[
    metric("mean_latency_ms", MetricDefinition::ClientLatency),
    metric("orders", MetricDefinition::NoteCount(&[note::COMPLETES])),
    metric("cancelled", MetricDefinition::NoteCount(&[note::CANCELS, note::IS_SOLD_OUT])),
    metric("unanswered", MetricDefinition::NoteCount(&[note::GIVES_UP])),
];
