//! The broker's queue for each subscriber, and what each has processed, with the times.

use super::{FEW_SUBSCRIBERS, Moment, at_work, queue_for, subscribers};
use crate::pubsub::Event;
use crate::pubsub::config::{BROKER, PUBLISHER};
use crate::pubsub::protocol_info::note;
use crate::shared::presentation::board::{add_box, bare, captioned, in_line, part, slot, struck};
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_cards::{counted, millis, newest};
use alloc::vec::Vec;
use core::cmp::Reverse;
use faultline_kernel::illustration::{Cell, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, Span, Time};

/// How many events a box shows.
const EVENTS_MAX: usize = 5;

pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let (config, mut board) = (moment.config, Tree::new(Phrase::new("queues")));
    let published = Some(counted("events", moment.notes(&[note::PUBLISHES]).len()));
    let name = Cell::new(Phrase::of(PUBLISHER), Tint::Quiet, false);
    let shop = add_box(&mut board, [0, 0, 12, 24], name, Vec::new(), published);
    let name = Cell::new(Phrase::of(BROKER), Tint::Plain, true);
    let copies = Some(Phrase::new("copies-each"));
    let broker = add_box(&mut board, [0, 38, 12, 24], name, Vec::new(), copies);
    board.arrows.push((shop, broker, bare(Tint::Quiet)));
    // Where there is no space for all, the slowest come first.
    let mut candidates = subscribers(moment);
    candidates.sort_by_key(|node| Reverse(config.work_of(*node)));
    let mut shown = moment.subject.choose(&candidates, FEW_SUBSCRIBERS);
    shown.sort();
    for (place, &node) in shown.iter().enumerate() {
        let [top, height] = part([0, 100], place, shown.len(), 14);
        let tint = if config.work_of(node) > config.work { Tint::Warning } else { Tint::Plain };
        let name = Cell::new(Phrase::new("queue-for").with("subscriber", node), tint, false);
        let unlisted = queue_for(moment, node).len().saturating_sub(EVENTS_MAX);
        let more = (unlisted > 0).then(|| counted("more", unlisted));
        let queue = add_box(&mut board, [18, top, 32, height], name, waiting(moment, node), more);
        let name = Phrase::new("needs").with("subscriber", node).with("work", config.work_of(node));
        let name = Cell::new(name, tint, true);
        let name = if moment.memory(node).is_some() { name } else { struck(name) };
        let work = add_box(&mut board, [56, top, 44, height], name, done(moment, node), None);
        board.arrows.extend([(broker, queue, bare(Tint::Quiet)), (queue, work, bare(tint))]);
    }
    board
}

/// An event in a colour of its own.
fn numbered(event: u64, filled: bool, caption: Option<Phrase>) -> Cell {
    captioned(Cell::new(Phrase::of(event), Tint::Hue(event), filled), caption)
}

/// The queue for a subscriber. An event stays in it until it is acknowledged.
fn waiting(moment: &Moment<'_>, node: NodeId) -> Vec<Cell> {
    let chip = |event: &Event| {
        let is_sent = Some(event) == at_work(moment, node);
        numbered(event.number.into(), !is_sent, is_sent.then(|| Phrase::new("is-sent")))
    };
    in_line(queue_for(moment, node).iter().map(chip), EVENTS_MAX)
}

/// The latest events that a subscriber has processed, and the one on which it works.
fn done(moment: &Moment<'_>, node: NodeId) -> Vec<Cell> {
    let notes = moment.notes_of(node, &[note::PROCESSES, note::PROCESSES_AGAIN]);
    let mut chips = Vec::new();
    for note in newest(&notes, EVENTS_MAX) {
        let time = Span::millis(millis(note.time.since(Time::ZERO)));
        let caption = Some(Phrase::new("done-at").with("time", time));
        chips.extend(note.number("event").map(|event| numbered(event, true, caption)));
    }
    if let Some(event) = at_work(moment, node) {
        chips.push(numbered(event.number.into(), false, Some(Phrase::new("is-at-work"))));
    }
    let mut chips = newest(&chips, EVENTS_MAX).to_vec();
    chips.resize_with(EVENTS_MAX, slot);
    chips
}
