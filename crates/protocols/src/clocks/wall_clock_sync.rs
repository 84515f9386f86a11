//! The clock of each server for the time of day, and how it is set by that of another (Cristian
//! 1989).

use super::node_state::{Disk, Node, Timer};
use super::protocol_info::note;
use super::{Clocks, Message};
use faultline_kernel::{Cx, NodeId, Note, Span, Time};

/// The server by whose clock the others set theirs.
pub(super) const TIME_SERVER: NodeId = NodeId(0);

/// The time of day, as far as the node knows it. It never goes back: a clock that was ahead stands
/// still until the time has caught up with it.
pub(super) fn read(node: &Node, cx: &impl Cx<Clocks>) -> Time {
    shown(&node.durable, cx.now())
}

/// The same, when the clock of the machine shows this time.
pub(super) fn shown(disk: &Disk, machine: Time) -> Time {
    disk.clocks.wall.max(Time(machine.0.saturating_add_signed(disk.correction_us)))
}

/// A server that starts will ask for the time after an interval.
pub(super) fn start(cx: &mut impl Cx<Clocks>) {
    let asks = cx.me() != TIME_SERVER;
    if let Some(interval) = cx.config().sync_interval.filter(|_| asks) {
        cx.set_timer(Timer::Sync, interval);
    }
}

/// Asks for the time. Nothing of this waits for the disk, which would falsify the time.
pub(super) fn ask(cx: &mut impl Cx<Clocks>) {
    start(cx);
    cx.send_without_waiting(TIME_SERVER, Message::AskTime { asked_at: cx.now() });
}

/// Another server asks for the time.
pub(super) fn on_ask(node: &Node, from: NodeId, asked_at: Time, cx: &mut impl Cx<Clocks>) {
    let time = read(node, cx);
    cx.send_without_waiting(from, Message::Time { asked_at, time });
}

/// The answer was under way for some part of the round trip. Half of it is the best guess, because
/// that is wrong by at most the other half.
pub(super) fn on_answer(node: &mut Node, asked_at: Time, time: Time, cx: &mut impl Cx<Clocks>) {
    let round_trip = cx.now().since(asked_at);
    let error_max = Span(round_trip.0 / 2);
    if error_max > cx.config().sync_error_max {
        cx.note(|| Note::new(note::IGNORES_TIME, &[round_trip.into()]));
        return;
    }
    let estimate = time + error_max;
    let before = read(node, cx);
    // Both are far below the limit of the type: a run lasts a virtual day at most.
    node.durable.correction_us = estimate.0.cast_signed() - cx.now().0.cast_signed();
    cx.save(node.durable.clone());
    let (estimate, before) = (estimate.since(Time::ZERO), before.since(Time::ZERO));
    let arguments = [before.into(), estimate.into(), round_trip.into(), error_max.into()];
    cx.note(|| Note::new(note::SETS_CLOCK, &arguments));
}

#[cfg(test)]
mod tests {
    use super::super::test_helpers::TestNode;
    use super::*;

    /// What the clock shows after an answer, if the node asked at 100 ms by its own clock.
    fn shown_after(answered_at: u64, time: u64) -> Time {
        let mut server = TestNode::new(1, &[("sync_ms", 50)]);
        server.cx.now = Time(answered_at);
        on_answer(&mut server.node, Time(100_000), Time(time), &mut server.cx);
        read(&server.node, &server.cx)
    }

    #[test]
    fn half_of_the_round_trip_is_added_to_the_time_of_the_other_server() {
        assert_eq!(shown_after(120_000, 500_000), Time(510_000));
        assert_eq!(shown_after(120_000, 50_000), Time(60_000), "a clock that is ahead");
    }

    #[test]
    fn an_answer_that_took_too_long_is_ignored() {
        assert_eq!(shown_after(140_000, 500_000), Time(520_000));
        assert_eq!(shown_after(140_002, 500_000), Time(140_002));
    }

    #[test]
    fn a_clock_never_goes_back() {
        let mut server = TestNode::new(1, &[("sync_ms", 50)]);
        server.cx.now = Time(100_000);
        server.post("Tea?");
        on_answer(&mut server.node, Time(100_000), Time(30_000), &mut server.cx);
        assert_eq!(read(&server.node, &server.cx), Time(100_000));
        server.cx.now = Time(180_000);
        assert_eq!(read(&server.node, &server.cx), Time(110_000));
    }

    #[test]
    fn the_others_ask_the_first_server() {
        let asks = |me| TestNode::new(me, &[("sync_ms", 50)]).cx.timers.len();
        assert_eq!([asks(0), asks(1), asks(2)], [0, 1, 1]);
        assert_eq!(TestNode::new(1, &[]).cx.timers.len(), 0);
    }
}
