//! The graph: who runs, whom each supervisor is starting or stopping, and the chain of workers.

use super::{
    Moment, RUNNING, failure_count, has_failed, letter, running_worker, supervisor, tree, workers,
};
use crate::shared::presentation::picture_parts::{named, warn};
use crate::shared::presentation::service_graph::{last_deed, linked};
use crate::supervision::ChildState;
use crate::supervision::config::{SUPERVISOR, Strategy, TOP, supervisor_of};
use crate::supervision::protocol_info::note;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustration, Phrase, Row, Sign, Tint, Trail,
};

const DEEDS: &[(u8, &str, Tint)] = &[
    (note::BEGINS, "has-done-nothing", Tint::Quiet),
    (note::PASSES_ON, "has-passed-on", Tint::Plain),
    (note::COMPLETES, "has-completed", Tint::Good),
    (note::FAILS, "was-faulty", Tint::Warning),
    (note::ADDRESS_IS_GONE, "was-lost", Tint::Warning),
    (note::IS_NOT_RUNNING, "was-lost", Tint::Warning),
];

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let actors = moment.node_ids();
    let cards = actors.iter().map(|actor| card(moment, *actor)).collect();
    let mut trails: Vec<Trail> = actors[1..].iter().map(|actor| edge(moment, *actor)).collect();
    for pair in workers(moment).windows(2) {
        let broken = Trail::line(pair[1], pair[0]).weak();
        let mut link = tree::order_link(moment, pair[1]).unwrap_or(broken);
        if link.is_arrow {
            link.words.get_or_insert(Phrase::new("orders"));
        }
        trails.push(link);
    }
    let mut graph = Graph::of_boxes(2).needing(1, vec![SUPERVISOR]);
    graph.keeps_places = true;
    linked(cards, trails, tree::places(moment, false), graph)
}

/// A box is filled if its actor has failed or was restarted.
fn card(moment: &Moment<'_>, actor: NodeId) -> Card {
    let restarts = moment.storages[actor.index()].disk.starts.saturating_sub(1);
    let mut card = match actor {
        TOP | SUPERVISOR => supervisor_card(moment, actor),
        _ => worker_card(moment, actor, restarts),
    };
    card.is_filled = actor != TOP && restarts > 0 && card.tint != Some(Tint::Warning);
    if has_failed(moment, actor) {
        let has_given_up = failure_count(moment, actor) > moment.config.restarts_max.into();
        warn(&mut card, Phrase::new(if has_given_up { "has-given-up" } else { "has-failed" }));
    } else if moment.memory(actor).is_some_and(|node| !node.life().is_running()) {
        card.status = Some(Phrase::new("is-stopped"));
        card.tint = Some(Tint::Quiet);
        card.is_filled = false;
    }
    card
}

fn supervisor_card(moment: &Moment<'_>, actor: NodeId) -> Card {
    let name = Phrase::new(if actor == TOP { "root" } else { "supervisor" });
    let status = match moment.config.strategy {
        _ if supervisor(moment, actor).is_some_and(|it| it.ending.is_some()) => "is-ending",
        _ if actor == TOP => "watches",
        Strategy::OneForOne => "one-for-one",
        Strategy::OneForAll => "one-for-all",
        Strategy::RestForOne => "rest-for-one",
    };
    let mut card = named(Sign::new("Eye"), name, Phrase::new(status), Some(RUNNING));
    card.rows.push(failures_row(moment, actor));
    card
}

fn worker_card(moment: &Moment<'_>, actor: NodeId, restarts: u32) -> Card {
    let name = Phrase::new("worker").with("letter", letter(actor));
    let (status, tint) = match running_worker(moment, actor).and_then(|it| it.mailbox.front()) {
        Some(order) if order.faulty => {
            (Phrase::new("works-on-faulty").with("order", order.number()), Tint::Warning)
        }
        Some(order) => (Phrase::new("works").with("order", order.number()), Tint::Good),
        None => (Phrase::new("is-idle").with("count", restarts), Tint::Good),
    };
    let mut card = named(Sign::new("Cog"), name, status, Some(tint));
    card.rows.extend(orders_row(moment, actor));
    card
}

/// The failures that a supervisor has counted, beside its limit.
fn failures_row(moment: &Moment<'_>, actor: NodeId) -> Row {
    let (count, limit) = (failure_count(moment, actor), u64::from(moment.config.restarts_max));
    let words = Phrase::new("of-limit").with("count", count).with("limit", limit);
    let tint = if count >= limit.max(1) { Tint::Warning } else { Tint::Plain };
    Row::memory("failures", Content::Words(words, tint)).with_bar(count.min(limit), limit.max(1))
}

/// The mailbox of a worker, or else what became of its last order.
fn orders_row(moment: &Moment<'_>, actor: NodeId) -> Option<Row> {
    if running_worker(moment, actor).is_some_and(|worker| !worker.mailbox.is_empty()) {
        return Some(Row::memory("mailbox", tree::mailbox(moment, actor)));
    }
    let (deed, tint) = last_deed(moment, actor, DEEDS, "order")?;
    Some(Row::new(Phrase::default(), Content::Words(deed, tint)))
}

/// The edge above an actor, with what its supervisor is waiting for.
fn edge(moment: &Moment<'_>, actor: NodeId) -> Trail {
    let above = supervisor_of(actor);
    let parent = supervisor(moment, above).filter(|parent| parent.life.is_running());
    let child = parent.and_then(|parent| parent.children.iter().find(|child| child.node == actor));
    let command = |id| Trail::arrow(above, actor, Tint::Plain).saying(Phrase::new(id));
    match child.map(|child| child.state) {
        Some(ChildState::Starting) => command("is-starting"),
        Some(ChildState::Stopping) => command("is-stopping"),
        _ if has_failed(moment, actor) => Trail::arrow(actor, above, Tint::Warning),
        Some(ChildState::Down | ChildState::Running) | None => Trail::line(above, actor),
    }
}
