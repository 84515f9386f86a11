//! The picture: the supervision tree, with an area around the actors that the last failure made
//! start again. The focus chooses what the cards hold, a timeline or a board.

mod chain;
mod edges;
mod mailbox;
mod timeline;

use super::config::{SUPERVISOR, Strategy, TOP};
use super::node_state::Node;
use super::protocol_info::note;
use super::{Address, Disk, Order, Supervision, Supervisor, Worker};
use crate::shared::declare::service_cards::cells;
use crate::shared::declare::service_lanes::TIMELINE_STAGE;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, PastNote, Phrase, Region,
    Row, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, NodeSpec, ShortText, Time, Value};

/// The notes with which a supervisor decides to restart.
const STRATEGIES: [u8; 4] =
    [note::ONE_FOR_ONE, note::ONE_FOR_ALL, note::REST_FOR_ONE, note::RESTARTS_ONE];
/// With more workers, the picture needs all of any stage.
const MAGNIFIED_WORKERS_MAX: u32 = 3;
const FIRST_WORKER: NodeId = NodeId(SUPERVISOR.0 + 1);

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
    let (mut picture, mut places) = (Illustration::default(), Vec::new());
    let (focus, figure) = match moment.focus {
        "tree" => (Focus::Tree, None),
        "addresses" => (Focus::Addresses, None),
        "failures" => (Focus::Failures, None),
        "mailbox" => (Focus::Mailbox, Some(Figure::Tree(mailbox::board(moment)))),
        "chain" => (Focus::Tree, Some(Figure::Tree(chain::board(moment)))),
        "restarts" => (Focus::Tree, Some(Figure::Lanes(timeline::restarts(moment)))),
        "lives" => (Focus::Lives, Some(Figure::Lanes(timeline::lives(moment)))),
        _ => (Focus::Usual, None),
    };
    let middle = u8::try_from(moment.config.workers - 1).unwrap_or(0);
    // Unless failures go up the tree, the root stands aside and leaves the height to the workers.
    let (root, level) = match focus == Focus::Failures || middle < 2 {
        true => ([middle, 0], 1),
        false => ([0, 0], 0),
    };
    let mut traces = edges::edges(moment);
    for (member, node, disk) in moment.nodes() {
        let (supervisor, worker) = match node {
            Some(Node::Supervisor(supervisor)) => (Some(supervisor), None),
            Some(Node::Worker(worker)) => (None, Some(worker)),
            None => (None, None),
        };
        let column = u8::try_from(2 * member.rank).unwrap_or(0);
        let (mut card, place) = match member.id {
            TOP => (supervisor_card(moment, focus, "root", supervisor), root),
            SUPERVISOR => {
                (supervisor_card(moment, focus, "supervisor", supervisor), [middle, level])
            }
            _ => (worker_card(moment, focus, member, worker, disk), [column, level + 1]),
        };
        if edges::has_failed(moment, member.id) {
            let limit = moment.config.restarts_max as usize;
            let is_over = supervisor.is_some_and(|it| it.restarts.len() > limit);
            card.status = Some(Phrase::new(if is_over { "has-given-up" } else { "has-failed" }));
            (card.tint, card.is_filled) = (Some(Tint::Warning), true);
        } else if node.is_some_and(|node| !node.life().is_running()) {
            (card.status, card.tint) = (Some(Phrase::new("is-stopped")), Some(Tint::Quiet));
            card.is_filled = false;
        } else if member.id == SUPERVISOR && disk.starts > 1 {
            card.is_filled = true;
        }
        picture.cards.push(card);
        places.push(place);
        if focus == Focus::Addresses {
            traces.extend(worker.and_then(|worker| sends(moment, member.id, worker)));
        }
    }
    picture.regions.extend(restarted(moment));
    picture.structure = Structure::Places(places);
    picture.traces = Some(traces);
    (picture.figure, picture.figure_place) = (figure, FigurePlace::Alone);
    let is_sparse = moment.config.workers <= MAGNIFIED_WORKERS_MAX;
    let is_flat = picture.figure.is_none() && level == 0;
    let stage = if is_flat { [680, 380] } else { TIMELINE_STAGE };
    (picture.stage_needed, picture.has_quiet_clients) = (is_sparse.then_some(stage), true);
    picture.has_much_traffic = picture.figure.is_none();
    picture
}

/// The actors that the last decision of a supervisor restarts, if they are several, or all actors
/// once the root has given up.
fn restarted(moment: &Moment<'_>) -> Option<Region> {
    let all = moment.members.iter().map(|it| it.id);
    if edges::has_failed(moment, TOP) {
        return Some(Region::new(Phrase::new("is-down"), all.collect(), Tint::Warning));
    }
    let (_, by, told) = edges::decision(moment)?;
    let (true, Value::Node(failed)) = (told.kind != note::GIVES_UP, told.args[0]) else {
        return None;
    };
    let is_restarted = |node: &NodeId| match told.kind {
        kind if by == TOP || kind == note::ONE_FOR_ALL => true,
        note::REST_FOR_ONE => *node >= failed,
        _ => *node == failed,
    };
    let nodes: Vec<NodeId> = all.filter(|node| *node > by).filter(is_restarted).collect();
    let name = Phrase::new("restarts-these");
    (nodes.len() > 1).then(|| Region::new(name, nodes, Tint::Hue(1)))
}

fn letter(worker: NodeId) -> ShortText {
    let letter = char::from_u32(u32::from('A') + worker.0 - FIRST_WORKER.0).unwrap_or('?');
    ShortText::format(format_args!("{letter}"))
}

/// The address that a worker had at a time, named by the number of that start: A1, A2 and so on.
fn address_at(moment: &Moment<'_>, begins: &[PastNote], worker: NodeId, time: Time) -> Phrase {
    let later = begins.iter().filter(|it| it.1 == worker && it.0 > time).count() as u64;
    let life = u64::from(moment.storages[worker.index()].disk.starts).saturating_sub(later);
    Phrase::new("at").with("letter", letter(worker)).with("life", life)
}

/// Whether the worker before this one has ended since this one got its address.
fn is_outdated(moment: &Moment<'_>, id: NodeId, address: Address) -> bool {
    let before = moment.storages[id.index() - 1].node.as_ref().map(Node::life);
    before.is_none_or(|life| !life.is_running() || life.address != address)
}

/// The way of orders from a worker to the one before it. It warns if its address leads nowhere.
fn sends(moment: &Moment<'_>, id: NodeId, worker: &Worker) -> Option<Trace> {
    let address = worker.uses.filter(|_| worker.life.is_running())?;
    let arrow = |tint| Trace::arrow(id, NodeId(id.0 - 1), tint);
    Some(match is_outdated(moment, id, address) {
        true => arrow(Tint::Warning).weak().saying(Phrase::new("is-gone")),
        false => arrow(Tint::Plain).saying(Phrase::new("needs")),
    })
}

/// The address of a worker, and the one to which it sends. One that leads nowhere is a warning.
fn address_rows(moment: &Moment<'_>, id: NodeId, worker: &Worker) -> Vec<Row> {
    let (begins, is_running) = (moment.past.notes(&[note::BEGINS]), worker.life.is_running());
    let cell = |of: NodeId, time, is_valid| {
        let tint = if is_valid { Tint::Hue(u64::from(of.0) - 1) } else { Tint::Warning };
        Content::Cells(vec![Cell::new(address_at(moment, &begins, of, time), tint, is_valid)], 0)
    };
    let began = begins.iter().rfind(|it| it.1 == id).map(|it| it.0);
    let own = began.map(|_| cell(id, moment.now, is_running)).unwrap_or_default();
    let target = worker.uses.filter(|_| is_running).zip(began);
    let target =
        target.map(|(it, time)| cell(NodeId(id.0 - 1), time, !is_outdated(moment, id, it)));
    let target = (id > FIRST_WORKER).then(|| Row::memory("sends-to", target.unwrap_or_default()));
    [Row::memory("address", own)].into_iter().chain(target).collect()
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
    card.tint = Some(if name == "root" && !counts { Tint::Quiet } else { Tint::Hue(1) });
    card.is_idle = name == "root" && !counts;
    card.status = Some(match moment.config.strategy {
        _ if supervisor.is_some_and(|it| it.ending.is_some()) => Phrase::new("is-ending"),
        _ if counts || name == "root" => Phrase::new("watches"),
        Strategy::OneForOne => Phrase::new("one-for-one"),
        Strategy::OneForAll => Phrase::new("one-for-all"),
        Strategy::RestForOne => Phrase::new("rest-for-one"),
    });
    if counts {
        let failures = supervisor.map_or(0, |it| it.restarts.len() as u64);
        let words = Phrase::new("of-limit").with("count", failures).with("limit", limit);
        let is_used_up = failures >= u64::from(limit).max(1);
        let count = Content::Words(words, if is_used_up { Tint::Warning } else { Tint::Plain });
        card.rows.push(
            Row::memory("failures", count)
                .with_bar(failures.min(limit.into()), limit.max(1).into()),
        );
    }
    card
}

fn worker_card(
    moment: &Moment<'_>,
    focus: Focus,
    member: &NodeSpec,
    worker: Option<&Worker>,
    disk: &Disk,
) -> Card {
    let name = Phrase::new("worker").with("letter", letter(member.id));
    let (mut card, empty) = (Card::new(Sign::new("Cog"), Some(name)), Worker::default());
    let worker @ Worker { life, mailbox, done, .. } = worker.unwrap_or(&empty);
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
    let failure = moment.past.notes(&[note::FAILS]).into_iter().rfind(|it| it.1 == member.id);
    let failure = failure.filter(|_| edges::has_failed(moment, member.id));
    card.rows = match (focus, failure.map(|it| it.2.args[1])) {
        (Focus::Usual, Some(Value::Number(behind))) => {
            let lost = |words| Content::Words(words, Tint::Warning);
            let orders = lost(Phrase::new("orders-lost").with("count", behind + 1));
            vec![Row::memory("mailbox", orders), counter]
        }
        (Focus::Usual | Focus::Mailbox, _) => {
            let orders = cells(mailbox.iter().enumerate().map(cell), mailbox.len());
            vec![Row::memory("mailbox", orders), counter]
        }
        (Focus::Addresses, _) => address_rows(moment, member.id, worker),
        (Focus::Tree | Focus::Failures, _) => Vec::new(),
        (Focus::Lives, _) => vec![counter],
    };
    if focus == Focus::Lives && disk.starts > 1 && *done == 0 {
        card.tint = Some(Tint::Warning);
    }
    card
}
