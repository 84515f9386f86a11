//! A server's card: whether it is inside, whose consent it has, and whom it keeps waiting.

use super::super::config::{Algorithm, COORDINATOR};
use super::super::protocol_info::note;
use super::super::{Config, Disk, Mutex, Node, OwnRequest, Timestamp};
use super::{FEW, TOKEN, View, is_stuck, names, queue, requests, tint};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Card, Cell, Content, Illustrated, Phrase, Row, Sign, Tint};

/// How many nodes a status names.
const NAMED_MAX: usize = 2;
/// Up to so many turns, a card says which was its last.
const NUMBERED_MAX: usize = 9;

pub(super) fn card(
    moment: &Illustrated<'_, Mutex>,
    view: View,
    (id, node, disk): (NodeId, Option<&Node>, &Disk),
) -> Card {
    let (config, own) = (moment.config, node.and_then(|node| node.own.as_ref()));
    let mut card = match config.algorithm == Algorithm::Coordinator && id == COORDINATOR {
        true => Card::new(Sign::new("TrafficCone"), Some(Phrase::new("coordinator"))),
        false => Card::new(Sign::SERVER, None),
    };
    card.rows = rows(config, view, id, node, disk);
    if view == View::Timeline && config.has_clocks() && config.sabotage.forget_clock {
        let clock = node.map_or(disk, |node| &node.durable).clock;
        card.chip = Some((Phrase::new("clock").with("clock", clock), Tint::Plain));
    }
    let is_stamped = view != View::Timeline && view != View::Queues && config.has_clocks();
    if let Some(own) =
        own.filter(|_| is_stamped && config.nodes <= FEW && config.algorithm != Algorithm::Maekawa)
    {
        card.chip = Some((Phrase::new("timestamp").with("of", own.at.clock), tint(id)));
    } else if let Some(own) = own.filter(|_| is_stamped && requests(moment).count() > 1) {
        let place = requests(moment).filter(|it| it.at <= own.at).count() as u64;
        card.chip = Some((Phrase::new("rank").with("place", place), tint(id)));
    }
    card.status = Some(match own {
        Some(own)
            if view == View::Queues
                && !own.inside
                && config.algorithm == Algorithm::Lamport
                && queue(config, node).first().is_some_and(|it| it.0 != own.at) =>
        {
            Phrase::new("not-first")
        }
        Some(own) => status(config, own),
        None => Phrase::new(if card.name.is_some() { "decides" } else { "idle" }),
    });
    card.tint = Some(own.map_or(Tint::Plain, |_| tint(id)));
    card.is_filled = own.is_some_and(|own| own.inside);
    if card.is_filled {
        card.sign = Some(Sign::new("Lock"));
    }
    if view == View::Copies && node.is_some() && !disk.has_token {
        card.rows.push(super::token::silence(moment, id));
    } else if view == View::Copies {
        card.rows.push(Row::memory("silent", Content::Nothing));
    }
    if view == View::Ring && disk.has_token {
        card.chip = Some((Phrase::new("token").with("number", disk.token), TOKEN));
    }
    card
}

/// Among many servers, one that wants nothing says whom it lets in, that it could not enter, or
/// which of the first turns it has had.
pub(super) fn describe_idle(cards: &mut [Card], moment: &Illustrated<'_, Mutex>) {
    let (config, turns) = (moment.config, moment.past.notes(&[note::ENTERS]));
    let waits = |own: &&OwnRequest| own.missing(config).iter().any(|it| is_stuck(moment, own, *it));
    let stuck: Vec<NodeId> = requests(moment).filter(waits).map(|it| it.at.node).collect();
    let holder =
        |id: NodeId| Some(moment.storages[id.index()].node.as_ref()?.durable.granted?.request.node);
    let is_closed = |id: &NodeId| {
        moment.storages[id.index()].node.is_none()
            || holder(*id).is_some_and(|it| stuck.contains(&it))
    };
    let has_crashes = !moment.past.crashes().is_empty();
    for ((member, node, _), card) in moment.nodes().zip(cards) {
        if stuck.contains(&member.id) {
            (card.tint, card.is_filled) = (Some(Tint::Warning), true);
        }
        if card.name.is_some() || node.is_none_or(|it| it.own.is_some()) {
            continue;
        }
        let turn = turns.iter().rposition(|it| it.1 == member.id);
        let turn = turn.filter(|_| turns.len() <= NUMBERED_MAX && !has_crashes);
        let (status, colour) = match (holder(member.id), turn) {
            (Some(holder), _) => (Phrase::new("lets-in").with("node", holder), tint(holder)),
            _ if !stuck.is_empty() && config.permitters(member.id).iter().any(is_closed) => {
                (Phrase::new("shut-out"), Tint::Warning)
            }
            (None, Some(turn)) => {
                (Phrase::new("had-turn").with("number", turn as u64 + 1), tint(member.id))
            }
            (None, None) => continue,
        };
        (card.status, card.tint) = (Some(status), Some(colour));
    }
}

fn status(config: &Config, own: &OwnRequest) -> Phrase {
    let (missing, has) = (own.missing(config), own.permissions.len() as u64);
    match missing.as_slice() {
        _ if own.inside && config.algorithm == Algorithm::TokenRing => Phrase::new("with-token"),
        _ if own.inside => Phrase::new("inside"),
        [] => Phrase::new("wants-token"),
        _ if config.algorithm == Algorithm::Coordinator => Phrase::new("wants-grant"),
        few if !few.contains(&own.at.node)
            && few.len() <= NAMED_MAX
            && (config.algorithm == Algorithm::Maekawa || config.nodes <= FEW) =>
        {
            Phrase::new("needs-from").with_phrase("nodes", names(few.iter().copied()))
        }
        _ => Phrase::new("has-of").with("count", has).with("all", has + missing.len() as u64),
    }
}

/// A node in its colour.
fn cell(node: NodeId, filled: bool) -> Cell {
    Cell::new(Phrase::of(node), tint(node), filled)
}

fn row(label: &'static str, cells: impl Iterator<Item = Cell>) -> Row {
    Row::memory(label, Content::Cells(cells.collect(), 0))
}

fn rows(config: &Config, view: View, id: NodeId, node: Option<&Node>, disk: &Disk) -> Vec<Row> {
    let own = node.and_then(|node| node.own.as_ref());
    let queued = queue(config, node);
    let listed = |&(at, is_granted): &(Timestamp, bool)| cell(at.node, is_granted);
    let waiting = queued.iter().filter(|it| !it.1).map(listed);
    let given = own.into_iter().flat_map(|own| own.permissions.iter().copied());
    let holder = node.map_or(disk, |node| &node.durable).granted.map(|it| it.request.node);
    let holder = row("granted-to", holder.map(|it| cell(it, true)).into_iter()).on_disk();
    match (view, config.algorithm) {
        (View::Timeline | View::Copies, Algorithm::TokenRing) => {
            let tint = if disk.has_token { TOKEN } else { Tint::Plain };
            let had = disk.token.saturating_sub((!disk.has_token).into());
            let token = Content::Words(Phrase::new("token").with("number", had), tint);
            let token = if had == 0 { Content::Nothing } else { token };
            [Row::disk(if disk.has_token { "has" } else { "last-had" }, token)].into()
        }
        (View::Timeline | View::Queues, Algorithm::Coordinator) => Vec::new(),
        (_, Algorithm::Coordinator) if id == COORDINATOR => [row("queue", waiting)].into(),
        (View::Waiting, Algorithm::Maekawa) if config.nodes <= FEW => {
            let grant = |from, filled| {
                Cell::new(Phrase::new("grant-of").with("nodes", from), tint(from), filled)
            };
            let missing = own.into_iter().flat_map(|own| own.missing(config));
            let needs = row("needs", missing.map(|it| grant(it, false)));
            [row("holds", given.map(|it| grant(it, true))), needs].into()
        }
        (View::Waiting, Algorithm::Maekawa) => [holder].into(),
        _ if config.nodes > FEW => Vec::new(),
        (View::Timeline, Algorithm::Lamport | Algorithm::Maekawa) => {
            [row("queue", queued.iter().map(listed))].into()
        }
        (View::Waiting, Algorithm::Lamport | Algorithm::RicartAgrawala) => {
            let consents =
                row("consents", given.map(|it| Cell::new(Phrase::of(it), Tint::Good, false)));
            let is_lamport = config.algorithm == Algorithm::Lamport;
            let mut all = queued.iter().map(|it| it.0.node).map(|it| cell(it, is_lamport));
            [row(if is_lamport { "queue" } else { "holds-back" }, &mut all), consents].into()
        }
        _ => Vec::new(),
    }
}
