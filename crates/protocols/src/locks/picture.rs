//! The picture: lanes with each lease as the lock service sees it and as its holder does, and the
//! number in the store.

use super::config::{LOCK_SERVICE, STORE};
use super::protocol_info::note;
use super::{Config, Disk, Locks, Node, TaskPhase, WorkerTask};
use crate::shared::declare::lane_bars::{end_at, latest, overlaps, switch};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, LaneArrow, LaneEvent,
    LaneMessages, Lanes, PastNote, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, NodeSpec, ShortText, Time, Value};

pub(super) fn illustrate(moment: &Illustrated<'_, Locks>) -> Illustration {
    let mut picture = Illustration::default();
    picture
        .cards
        .extend(moment.nodes().map(|(it, node, disk)| card(moment.config, it, node, disk)));
    picture.hue_field = Some("token");
    picture.figure = Some(Figure::Lanes(lanes(moment)));
    picture.figure_place = FigurePlace::Alone;
    picture
}

/// A token has the same colour everywhere.
fn tint(token: Value) -> Tint {
    if let Value::Number(token @ 1..) = token { Tint::Hue(token) } else { Tint::Plain }
}

fn token(token: u64) -> Content {
    if token == 0 { Content::Nothing } else { Content::Words(Phrase::of(token), Tint::Hue(token)) }
}

fn card(config: &Config, member: &NodeSpec, node: Option<&Node>, disk: &Disk) -> Card {
    let named = |sign, id| Card::new(sign, Some(Phrase::new(id)));
    let mut card = match member.id {
        LOCK_SERVICE => {
            let record =
                if let Some(Node::LockService(it)) = node { &it.record } else { &disk.lock };
            let mut card = named(Sign::new("KeyRound"), "service");
            card.status = Some(match record.holder {
                _ if config.compare_and_set => Phrase::new("unused"),
                Some(holder) => Phrase::new("lent").with("holder", holder),
                None => Phrase::new("free"),
            });
            let last = Row::disk("last-token", token(record.token));
            card.rows = [Row::memory("lease-left", Content::Timer), last].into();
            card.rows.retain(|_| !config.compare_and_set);
            card
        }
        STORE => {
            let record = if let Some(Node::Store(record)) = node { record } else { &disk.store };
            let mut card = named(Sign::new("Database"), "store");
            card.status = Some(match record.additions.saturating_sub(record.value) {
                0 => Phrase::new("keeps"),
                lost => Phrase::new("has-lost").with("count", lost),
            });
            card.rows.push(Row::disk("number", Content::plain(Phrase::of(record.value))));
            card.rows.push(Row::disk("highest-token", token(record.highest_token)));
            card.rows.truncate(if config.compare_and_set { 1 } else { 2 });
            card
        }
        _ => worker_card(config, member, task(node)),
    };
    card.tint.get_or_insert(Tint::Plain);
    card
}

fn task(node: Option<&Node>) -> Option<&WorkerTask> {
    if let Some(Node::Worker(task)) = node { task.as_ref() } else { None }
}

fn worker_card(config: &Config, member: &NodeSpec, task: Option<&WorkerTask>) -> Card {
    let letter = char::from_u32(u32::from('A') + member.rank).unwrap_or('?');
    let name = Phrase::new("worker").with("letter", ShortText::format(format_args!("{letter}")));
    let mut card = Card::new(Sign::new("Laptop"), Some(name));
    card.status = task.map(|task| match task.phase {
        TaskPhase::Asking(_) | TaskPhase::WaitsForLock => Phrase::new("wants-lock"),
        TaskPhase::Reading => Phrase::new("reads"),
        TaskPhase::Working(value) => Phrase::new("works").with("value", value),
        TaskPhase::Checked(old) | TaskPhase::Writing(old) => {
            Phrase::new("writes").with("value", old.saturating_add(1))
        }
    });
    let (own, read) = (task.map_or(0, WorkerTask::token), task.and_then(WorkerTask::value));
    card.rows.extend((!config.compare_and_set).then(|| Row::memory("token", token(own))));
    let read = read.map_or(Content::Nothing, |value| Content::plain(Phrase::of(value)));
    card.rows.push(Row::memory("has-read", read));
    card.tint = Some(tint(own.into()));
    card
}

fn lanes(moment: &Illustrated<'_, Locks>) -> Lanes {
    let workers = moment.members.iter().map(|member| member.id).filter(|node| *node > STORE);
    let mut lanes = Lanes::new([LOCK_SERVICE].into_iter().chain(workers).chain([STORE]).collect());
    // A worker that waits asks again and again, which would hide who holds the lock.
    lanes.messages =
        LaneMessages::Only(&["grant", "release", "read", "value", "write", "written", "refused"]);
    let kinds = [
        note::GRANTS,
        note::HAS_LOCK,
        note::IS_RELEASED,
        note::LEASE_ENDS,
        note::FORGETS_LEASE,
        note::WORKS,
        note::FINDS_LEASE_VALID,
        note::LEASE_IS_OVER,
        note::STORES,
        note::REFUSES_TOKEN,
        note::REFUSES_VALUE,
        note::BEGINS_AGAIN,
    ];
    // A worker's bar ends without a note when it answers its client, or crashes.
    let requests = latest(moment.past.requests()).into_iter();
    let added = requests.filter_map(|it| Some((it.answer.filter(|it| it.1 == 0)?.0, it.node)));
    let mut ends: Vec<(Time, NodeId)> = added.chain(latest(moment.past.crashes())).collect();
    ends.retain(|(_, node)| *node > STORE);
    for told in latest(moment.past.notes(&kinds)) {
        add_note(&mut lanes, moment.config, told);
    }
    end_at(&mut lanes.bars, &ends);
    // A client that has given up hears no answer.
    for (member, ..) in moment.nodes().filter(|it| it.0.id > STORE && task(it.1).is_none()) {
        let stored = lanes.arrows.iter().rev().find(|it| it.peer == Some(member.id));
        let time = stored.map_or(moment.now, |it| it.time);
        switch(&mut lanes.bars, member.id, time, None);
    }
    lanes.bands = overlaps(&lanes.bars, "two-holders");
    lanes
}

fn add_note(lanes: &mut Lanes, config: &Config, (time, node, told): PastNote) {
    let [first, second, third, _] = told.args;
    let peer = |value| if let Value::Node(peer) = value { peer } else { node };
    let received = |words, tint| LaneArrow::received(node, time, Some(words), tint);
    let mut event = |words, tint| lanes.events.push(LaneEvent::new(node, time, Some(words), tint));
    let mut bar = |cell| switch(&mut lanes.bars, node, time, cell);
    match told.kind {
        note::GRANTS => {
            bar(Some(Cell::new(Phrase::new("lease").with("holder", first), tint(second), false)));
            let words = Phrase::new("grant").with("token", second);
            let arrow = LaneArrow::sent(node, time, Some(words), tint(second));
            lanes.arrows.push(arrow.with_peer(peer(first)));
        }
        note::HAS_LOCK => {
            bar(Some(Cell::new(Phrase::new("holds").with("token", first), tint(first), true)));
        }
        note::WORKS => {
            if config.compare_and_set {
                bar(Some(Cell::new(
                    Phrase::new("works").with("value", first),
                    Tint::Hue(u64::from(node.0 - STORE.0)),
                    false,
                )));
            }
            lanes.arrows.push(received(Phrase::new("is").with("value", first), Tint::Plain));
        }
        note::FINDS_LEASE_VALID => event(Phrase::new("checks"), Tint::Plain),
        note::STORES => {
            event(Phrase::new("stores").with("value", first), Tint::Good);
            let words = Phrase::new("write").with("value", first);
            let writer = lanes.bars.iter().rev().find(|bar| bar.node == peer(second));
            let tint = writer.map_or(Tint::Plain, |bar| bar.cell.tint);
            lanes.arrows.push(received(words, tint).with_peer(peer(second)));
        }
        note::REFUSES_TOKEN => {
            event(
                Phrase::new("old-token").with("token", second).with("highest", third),
                Tint::Warning,
            );
            lanes.arrows.push(received(Phrase::new("grant").with("token", second), tint(second)));
        }
        note::REFUSES_VALUE => event(Phrase::new("changed").with("old", second), Tint::Warning),
        note::LEASE_ENDS | note::LEASE_IS_OVER => {
            bar(None);
            event(Phrase::new("expires"), Tint::Warning);
        }
        note::FORGETS_LEASE => {
            bar(None);
            event(Phrase::new("forgets"), Tint::Warning);
        }
        _ => bar(None),
    }
}
