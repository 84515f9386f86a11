//! The picture: the supervision tree, with an area around the actors that the last failure made
//! start again. The focus chooses what the cards hold, or a timeline.

mod timeline;

use super::config::{SUPERVISOR, Strategy, TOP, supervisor_of};
use super::node_state::{LifeState, Node};
use super::protocol_info::note;
use super::{Address, Disk, Order, Supervision, Supervisor, Worker};
use crate::shared::declare::service_cards::cells;
use crate::shared::declare::service_lanes::TIMELINE_STAGE;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Region, Row, Sign,
    Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, ShortText, Value};

/// The notes with which a supervisor decides to restart.
const STRATEGIES: [u8; 4] =
    [note::ONE_FOR_ONE, note::ONE_FOR_ALL, note::REST_FOR_ONE, note::RESTARTS_ONE];
/// With more workers, the picture needs all of any stage.
const MAGNIFIED_WORKERS_MAX: u32 = 3;

type Moment<'a> = Illustrated<'a, Supervision>;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Focus {
    Usual,
    /// Only the states of the actors.
    Tree,
    /// The address of each worker, and the one to which it sends.
    Addresses,
    /// The failures that each supervisor has counted.
    Failures,
    Mailbox,
    Lives,
}

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (mut picture, mut places, mut traces) = (Illustration::default(), Vec::new(), Vec::new());
    let (focus, lanes) = match moment.focus {
        "tree" => (Focus::Tree, None),
        "addresses" => (Focus::Addresses, None),
        "failures" => (Focus::Failures, None),
        "mailbox" => (Focus::Mailbox, Some(timeline::mailbox(moment))),
        "restarts" => (Focus::Tree, Some(timeline::restarts(moment))),
        "lives" => (Focus::Lives, Some(timeline::lives(moment))),
        _ => (Focus::Usual, None),
    };
    let middle = u8::try_from(moment.config.workers - 1).unwrap_or(0);
    let (top, bottom) = match focus {
        // With the root to one side, a phone can turn the tree and keep the rows of the cards.
        Focus::Addresses if middle > 1 => (0, 6),
        // Most messages pass below the supervisor, unless failures go up the tree.
        Focus::Failures => (middle, 2),
        Focus::Usual | Focus::Tree | Focus::Addresses | Focus::Mailbox | Focus::Lives => {
            (middle, 3)
        }
    };
    for (member, node, disk) in moment.nodes() {
        let (supervisor, worker) = match node {
            Some(Node::Supervisor(supervisor)) => (Some(supervisor), None),
            Some(Node::Worker(worker)) => (None, Some(worker)),
            None => (None, None),
        };
        let column = u8::try_from(2 * member.rank).unwrap_or(0);
        let (mut card, place) = match member.id {
            TOP => (supervisor_card(moment, focus, "root", supervisor), [top, 0]),
            SUPERVISOR => (supervisor_card(moment, focus, "supervisor", supervisor), [middle, 1]),
            _ => (worker_card(focus, member.rank, worker, disk), [column, bottom]),
        };
        let limit = moment.config.restarts_max as usize;
        match node.map(|node| node.life().state) {
            Some(LifeState::Failed) => {
                let is_over = supervisor.is_some_and(|it| it.restarts.len() > limit);
                card.status =
                    Some(Phrase::new(if is_over { "has-given-up" } else { "has-failed" }));
                (card.tint, card.is_filled) = (Some(Tint::Warning), true);
            }
            Some(LifeState::Stopped) => {
                (card.status, card.tint) = (Some(Phrase::new("is-stopped")), Some(Tint::Quiet));
                card.is_filled = false;
            }
            Some(LifeState::Running) | None => {}
        }
        picture.cards.push(card);
        places.push(place);
        traces.extend((member.id != TOP).then(|| Trace::line(supervisor_of(member.id), member.id)));
        if focus == Focus::Addresses {
            traces.extend(worker.and_then(|worker| sends(moment, member.id, worker)));
        }
    }
    picture.regions.extend(restarted(moment));
    picture.structure = Structure::Places(places);
    picture.traces = Some(traces);
    if let Some(lanes) = lanes {
        (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
    }
    let is_sparse = moment.config.workers <= MAGNIFIED_WORKERS_MAX;
    let stage = if focus == Focus::Mailbox { [820, 500] } else { TIMELINE_STAGE };
    (picture.stage_needed, picture.has_quiet_clients) = (is_sparse.then_some(stage), true);
    picture
}

/// The actors that the last decision of a supervisor restarts, with all that are below them.
fn restarted(moment: &Moment<'_>) -> Option<Region> {
    let (_, by, told) = moment.past.notes(&[&STRATEGIES[..], &[note::GIVES_UP]].concat()).pop()?;
    let (true, Value::Node(failed)) = (told.kind != note::GIVES_UP, told.args[0]) else {
        return None;
    };
    let is_restarted = |node: &NodeId| match told.kind {
        kind if by == TOP || kind == note::ONE_FOR_ALL => true,
        note::REST_FOR_ONE => *node >= failed,
        _ => *node == failed,
    };
    let below = moment.members.iter().map(|it| it.id).filter(|node| *node > by);
    Some(Region::new(Phrase::default(), below.filter(is_restarted).collect(), Tint::Hue(1)))
}

/// An address is a time. Its milliseconds tell it from others, and give it its colour.
fn address_cell(address: Address) -> Content {
    let number = address.0 / 1_000;
    let words = Phrase::new("at").with("address", number);
    Content::Cells(vec![Cell::new(words, Tint::Hue(number), true)], 0)
}

/// Whether the worker before this one runs under another address than the one that this one has.
fn is_outdated(moment: &Moment<'_>, id: NodeId, address: Address) -> bool {
    let before = moment.storages[id.index() - 1].node.as_ref().map(Node::life);
    before.is_some_and(|life| life.is_running() && life.address != address)
}

/// The way of orders from a worker to the one before it. It warns once an order was lost on it.
fn sends(moment: &Moment<'_>, id: NodeId, worker: &Worker) -> Option<Trace> {
    let address = worker.uses.filter(|_| worker.life.is_running())?;
    let losses = moment.past.notes(&[note::ADDRESS_IS_GONE]);
    let has_lost = losses.iter().any(|it| it.2.args[0] == id.into() && it.0 > worker.life.address);
    let arrow = |tint| Trace::arrow(id, NodeId(id.0 - 1), tint);
    Some(match has_lost && is_outdated(moment, id, address) {
        true => arrow(Tint::Warning).weak().saying(Phrase::new("is-gone")),
        false => arrow(Tint::Plain),
    })
}

fn supervisor_card(
    moment: &Moment<'_>,
    focus: Focus,
    name: &'static str,
    supervisor: Option<&Supervisor>,
) -> Card {
    let mut card = Card::new(Sign::new("Eye"), Some(Phrase::new(name)));
    let counts = matches!(focus, Focus::Failures | Focus::Lives);
    let limit = moment.config.restarts_max;
    card.tint = Some(Tint::Hue(1));
    card.status = Some(match moment.config.strategy {
        _ if supervisor.is_some_and(|it| it.ending.is_some()) => Phrase::new("is-ending"),
        _ if counts => Phrase::new("limit").with("limit", limit),
        Strategy::OneForOne => Phrase::new("one-for-one"),
        Strategy::OneForAll => Phrase::new("one-for-all"),
        Strategy::RestForOne => Phrase::new("rest-for-one"),
    });
    if counts {
        let failures = supervisor.map_or(0, |it| it.restarts.len());
        let cell = |count: u32| {
            let tint = if count > limit { Tint::Warning } else { Tint::Hue(1) };
            Cell::new(Phrase::of(count), tint, true)
        };
        card.rows.push(match failures {
            0 => Row::memory("failures", Content::plain(Phrase::new("none"))),
            _ => Row::memory("failures", cells((1..).map(cell).take(failures), failures)),
        });
    }
    card
}

fn worker_card(focus: Focus, rank: u32, worker: Option<&Worker>, disk: &Disk) -> Card {
    let letter = char::from_u32(u32::from('A') + rank).unwrap_or('?');
    let name = Phrase::new("worker").with("letter", ShortText::format(format_args!("{letter}")));
    let (mut card, empty) = (Card::new(Sign::new("Cog"), Some(name)), Worker::default());
    let Worker { life, mailbox, done, uses, .. } = worker.unwrap_or(&empty);
    card.status = Some(match mailbox.front() {
        Some(order) if order.faulty => Phrase::new("works-on-faulty").with("order", order.number()),
        Some(order) => Phrase::new("works").with("order", order.number()),
        None => Phrase::new("is-idle").with("count", disk.starts.saturating_sub(1)),
    });
    (card.tint, card.is_filled) = (Some(Tint::Good), disk.starts > 1);
    if mailbox.front().is_some_and(|order| order.faulty) {
        (card.tint, card.is_filled) = (Some(Tint::Warning), false);
    }
    let cell = |(place, order): (usize, &Order)| {
        let (id, tint) =
            if order.faulty { ("faulty", Tint::Warning) } else { ("order", Tint::Good) };
        Cell::new(Phrase::new(id).with("order", order.number()), tint, place == 0)
    };
    let running = |content| if life.is_running() { content } else { Content::Nothing };
    let counter = Row::memory("done", running(Content::plain(Phrase::of(*done))));
    card.rows = match focus {
        Focus::Usual | Focus::Mailbox => {
            let orders = cells(mailbox.iter().enumerate().map(cell), mailbox.len());
            vec![Row::memory("mailbox", orders), counter]
        }
        Focus::Addresses => {
            let own = Row::memory("address", running(address_cell(life.address)));
            let target = running(uses.map(address_cell).unwrap_or_default());
            [own].into_iter().chain((rank > 0).then(|| Row::memory("sends-to", target))).collect()
        }
        Focus::Tree | Focus::Failures => Vec::new(),
        Focus::Lives => vec![counter],
    };
    card
}
