//! The broker's queue for each subscriber, and what each has processed, with the times.

use super::Moment;
use super::timeline::numbered;
use crate::pubsub::Node;
use crate::pubsub::config::{BROKER, PUBLISHER};
use crate::pubsub::protocol_info::note;
use crate::shared::declare::board::{add_box, bare, captioned, in_line, part};
use crate::shared::declare::lane_bars::latest;
use crate::shared::declare::service_cards::counted;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Phrase, Tint, Tree};
use faultline_kernel::{Span, Time};

/// How many events a box has, and how many subscribers are shown: the last ones.
const EVENTS: usize = 5;
const SUBSCRIBERS_MAX: usize = 3;

pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let (config, mut board) = (moment.config, Tree::new(Phrase::new("queues")));
    let all: Vec<_> = config.subscriber_nodes().collect();
    let shown = &all[all.len().saturating_sub(SUBSCRIBERS_MAX)..];
    let published = moment.past.notes(&[note::PUBLISHES]).len();
    let name = Cell::new(Phrase::of(PUBLISHER), Tint::Quiet, false);
    let shop =
        add_box(&mut board, [0, 0, 12, 24], name, Vec::new(), Some(counted("events", published)));
    let name = Cell::new(Phrase::of(BROKER), Tint::Plain, true);
    let broker =
        add_box(&mut board, [0, 38, 12, 24], name, Vec::new(), Some(Phrase::new("copies-each")));
    board.arrows.push((shop, broker, bare(Tint::Quiet)));
    let processed = latest(moment.past.notes(&[note::PROCESSES, note::PROCESSES_AGAIN]));
    let sessions = &moment.storages[BROKER.index()].disk.broker.sessions;
    for (place, &subscriber) in shown.iter().enumerate() {
        let [top, height] = part([0, 100], place, shown.len(), 14);
        let is_slow = config.work_of(subscriber) > config.work_of(all[0]);
        let tint = if is_slow { Tint::Warning } else { Tint::Plain };
        let own = sessions.iter().filter(|it| it.subscriber == subscriber).flat_map(|it| &it.queue);
        let at_work = match &moment.storages[subscriber.index()].node {
            Some(Node::Subscriber(it)) => it.queue.front().map(|it| it.number),
            Some(_) | None => None,
        };
        // The broker keeps an event until it is acknowledged.
        let waiting = own.clone().map(|it| {
            let is_sent = Some(it.number) == at_work;
            captioned(numbered(it.number.into(), !is_sent), is_sent.then(|| Phrase::new("is-sent")))
        });
        let waiting = in_line(waiting, EVENTS);
        let name = Phrase::new("queue-for").with("subscriber", subscriber);
        let more =
            own.count().checked_sub(EVENTS).filter(|it| *it > 0).map(|it| counted("more", it));
        let queue =
            add_box(&mut board, [18, top, 32, height], Cell::new(name, tint, false), waiting, more);
        let done = processed.iter().filter(|it| it.1 == subscriber).map(|(time, _, told)| {
            let millis = Span::millis(time.since(Time::ZERO).0 / Span::millis(1).0);
            captioned(
                numbered(told.args[0], true),
                Some(Phrase::new("done-at").with("time", millis)),
            )
        });
        let mut chips: Vec<Cell> = done.collect();
        let working = at_work.map(|it| numbered(it.into(), false));
        chips.extend(working.map(|it| captioned(it, Some(Phrase::new("is-at-it")))));
        let chips = chips.split_off(chips.len().saturating_sub(EVENTS));
        let mut chips = in_line(chips.into_iter(), EVENTS);
        chips.reverse();
        let name = Phrase::new("has-done").with("subscriber", subscriber);
        let heading = Cell::new(name.with("work", config.work_of(subscriber)), tint, true);
        let end = add_box(&mut board, [56, top, 44, height], heading, chips, None);
        board.arrows.extend([(broker, queue, bare(Tint::Quiet)), (queue, end, bare(tint))]);
    }
    board
}
