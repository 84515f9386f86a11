//! The picture: the supervision tree, each worker with its mailbox and its own state, and the
//! addresses to which the workers send.

use super::config::{SUPERVISOR, Strategy, TOP, supervisor_of};
use super::node_state::{LifeState, Node};
use super::protocol_info::note;
use super::{Address, Order, Supervision, Supervisor, Worker};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Illustrated, Illustration, Phrase, Row, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, ShortText};

/// How many orders of a mailbox are listed.
const ORDERS_MAX: usize = 12;

pub(super) fn illustrate(moment: &Illustrated<'_, Supervision>) -> Illustration {
    let (mut picture, mut places, mut traces) = (Illustration::default(), Vec::new(), Vec::new());
    let middle = u8::try_from(moment.config.workers - 1).unwrap_or(0);
    for (member, node, disk) in moment.nodes() {
        let (supervisor, worker) = match node {
            Some(Node::Supervisor(supervisor)) => (Some(supervisor), None),
            Some(Node::Worker(worker)) => (None, Some(worker)),
            None => (None, None),
        };
        let (mut card, place) = match member.id {
            TOP => (supervisor_card(moment, "root", supervisor), [middle, 0]),
            SUPERVISOR => (supervisor_card(moment, "supervisor", supervisor), [middle, 1]),
            _ => {
                (worker_card(member.rank, worker), [u8::try_from(2 * member.rank).unwrap_or(0), 2])
            }
        };
        match node.map(|node| node.life().state) {
            Some(LifeState::Failed) => {
                let is_over =
                    |it: &Supervisor| it.restarts.len() > moment.config.restarts_max as usize;
                let id =
                    if supervisor.is_some_and(is_over) { "has-given-up" } else { "has-failed" };
                (card.status, card.tint) = (Some(Phrase::new(id)), Some(Tint::Warning));
            }
            Some(LifeState::Stopped) => {
                (card.status, card.tint) = (Some(Phrase::new("is-stopped")), Some(Tint::Quiet));
            }
            Some(LifeState::Running) | None => {}
        }
        picture.cards.push(card);
        places.push(place);
        if member.id != TOP {
            let mut line = Trace::line(supervisor_of(member.id), member.id);
            if disk.starts > 1 {
                line.tint = Tint::Warning;
                line.words = Some(Phrase::new("restarted").with("count", disk.starts - 1));
            }
            traces.push(line);
        }
        traces.extend(
            worker
                .and_then(|it| it.uses.filter(|_| it.life.is_running()))
                .map(|address| sends(moment, member.id, address)),
        );
    }
    let count = |kind| moment.past.notes(&[kind]).len() as u64;
    let tally = Phrase::new("orders").with("all", moment.past.requests().len() as u64);
    picture.tally = Some((tally.with("done", count(note::COMPLETES)), Tint::Plain));
    picture.structure = Structure::Places(places);
    picture.traces = Some(traces);
    picture
}

/// An address is a time. Its milliseconds tell it from others.
fn number(address: Address) -> u64 {
    address.0 / 1_000
}

/// The way of orders from a worker to the one before it. It warns once an order was lost on it.
fn sends(moment: &Illustrated<'_, Supervision>, worker: NodeId, address: Address) -> Trace {
    let notes = moment.past.notes(&[note::BEGINS, note::ADDRESS_IS_GONE]);
    let last = notes.iter().rev().find(|(_, by, note)| match note.kind {
        note::BEGINS => *by == worker,
        _ => note.args[0] == worker.into(),
    });
    let is_lost = last.is_some_and(|(.., note)| note.kind == note::ADDRESS_IS_GONE);
    let (id, tint) = if is_lost { ("is-gone", Tint::Warning) } else { ("sends-to", Tint::Plain) };
    let words = Phrase::new(id).with("address", number(address));
    Trace::arrow(worker, NodeId(worker.0 - 1), tint).weak().saying(words)
}

fn supervisor_card(
    moment: &Illustrated<'_, Supervision>,
    name: &'static str,
    supervisor: Option<&Supervisor>,
) -> Card {
    let mut card = Card::new(Sign::new("Eye"), Some(Phrase::new(name)));
    card.tint = Some(Tint::Hue(1));
    card.status = Some(Phrase::new(match moment.config.strategy {
        _ if supervisor.is_some_and(|it| it.ending.is_some()) => "is-ending",
        Strategy::OneForOne => "one-for-one",
        Strategy::OneForAll => "one-for-all",
        Strategy::RestForOne => "rest-for-one",
    }));
    let (failures, limit) =
        (supervisor.map_or(0, |it| it.restarts.len() as u32), moment.config.restarts_max);
    let words = Phrase::new("of-limit").with("count", failures).with("limit", limit);
    let tint = if failures > limit { Tint::Warning } else { Tint::Plain };
    card.rows.push(Row::memory("failures", Content::Words(words, tint)));
    card
}

fn worker_card(rank: u32, worker: Option<&Worker>) -> Card {
    let letter = char::from_u32(u32::from('A') + rank).unwrap_or('?');
    let name = Phrase::new("worker").with("letter", ShortText::format(format_args!("{letter}")));
    let (mut card, empty) = (Card::new(Sign::new("Cog"), Some(name)), Worker::default());
    let Worker { life, mailbox, done, .. } = worker.unwrap_or(&empty);
    // A small card has no rows, so the status says the most important one again.
    card.status = Some(match mailbox.len() {
        0 => Phrase::new("is-idle").with("done", *done),
        count => Phrase::new("works").with("count", count as u64),
    });
    let cell = |(place, order): (usize, &Order)| {
        let (id, tint) =
            if order.faulty { ("faulty", Tint::Warning) } else { ("order", Tint::Good) };
        Cell::new(Phrase::new(id).with("order", order.number()), tint, place == 0)
    };
    let orders = mailbox.iter().take(ORDERS_MAX).enumerate().map(cell).collect();
    let running = |words| if life.is_running() { Content::plain(words) } else { Content::Nothing };
    card.rows = Vec::from([
        Row::memory(
            "mailbox",
            Content::Cells(orders, mailbox.len().saturating_sub(ORDERS_MAX) as u64),
        ),
        Row::memory("done", running(Phrase::of(*done))),
        Row::memory("address", running(Phrase::new("at").with("address", number(life.address)))),
    ]);
    card
}
