//! The rules, one node at a time. Node 0 is the lock service, 1 the store, 2 and 3 are workers.

use super::*;
use crate::shared::test_helpers::config_with;
use alloc::vec::Vec;
use faultline_kernel::{Protocol, ProtocolConfig, Span, Time};

type RecordingCx = crate::shared::test_helpers::RecordingCx<Locks>;

const ID: RequestId = RequestId(7);

/// A node that has just started, with what it does.
struct TestNode {
    node: Node,
    cx: RecordingCx,
}

impl TestNode {
    fn with(me: u32, knobs: &[(&str, u64)], disk: &Disk) -> Self {
        let Ok(config) = config_with(knobs) else { panic!("they go together") };
        let mut cx = RecordingCx::with(me, config);
        let member = cx.config.members().swap_remove(me as usize);
        Self { node: Locks::boot(disk, &member, &mut cx), cx }
    }

    fn new(me: u32, knobs: &[(&str, u64)]) -> Self {
        Self::with(me, knobs, &Disk::default())
    }

    /// It receives a message; returns what it sends then.
    fn receive(&mut self, from: u32, message: Message) -> Vec<(u32, Message)> {
        Locks::on_message(&mut self.node, NodeId(from), message, &mut self.cx);
        self.sent()
    }

    /// A timer runs out; returns what it sends then.
    fn fire(&mut self, timer: Timer) -> Vec<(u32, Message)> {
        Locks::on_timer(&mut self.node, timer, &mut self.cx);
        self.sent()
    }

    /// The lease is over.
    fn end_lease(&mut self) {
        self.cx.now += self.cx.config.lease;
        assert_eq!(self.fire(Timer::Lease), []);
    }

    fn ask(&mut self) -> Vec<(u32, Message)> {
        Locks::on_request(&mut self.node, ID, Request::Add, &mut self.cx);
        self.sent()
    }

    fn sent(&mut self) -> Vec<(u32, Message)> {
        self.cx.sent.drain(..).map(|(to, message)| (to.0, message)).collect()
    }
}

const ASKED: Time = Time::ZERO;
const ACQUIRE: Message = Message::Acquire { asked_at: ASKED };

const fn grant(token: u64) -> Message {
    Message::Grant { asked_at: ASKED, token }
}

const fn read(token: u64) -> Message {
    Message::Read { request: ID, token }
}

const fn value(token: u64, value: u32) -> Message {
    Message::Value { request: ID, token, value }
}

const fn write(token: u64, expected: u32) -> Message {
    Message::Write { request: ID, token, expected, value: expected + 1 }
}

const fn refused(token: u64) -> Message {
    Message::Refused { request: ID, token }
}

const WRITTEN: Message = Message::Written { request: ID };

#[test]
fn the_lock_is_lent_to_one_worker_until_it_gives_it_back_or_its_lease_is_over() {
    let mut service = TestNode::new(0, &[]);
    assert_eq!(service.receive(2, ACQUIRE), [(2, grant(1))]);
    assert_eq!(service.receive(3, ACQUIRE), [(3, Message::Taken { asked_at: ASKED })]);
    service.receive(3, Message::Release { token: 1 });
    service.receive(2, Message::Release { token: 0 });
    assert_eq!(service.receive(3, ACQUIRE).len(), 1);
    service.receive(2, Message::Release { token: 1 });
    assert_eq!(service.receive(3, ACQUIRE), [(3, grant(2))]);
    service.fire(Timer::Lease);
    assert_eq!(service.receive(2, ACQUIRE).len(), 1, "the timer was early");
    service.end_lease();
    assert_eq!(service.receive(2, ACQUIRE), [(2, grant(3))]);
}

#[test]
fn a_holder_that_asks_again_gets_a_new_lease_unless_its_request_only_comes_late() {
    let mut service = TestNode::new(0, &[]);
    let asked_at = Time(9);
    assert_eq!(service.receive(2, Message::Acquire { asked_at }).len(), 1);
    assert_eq!(service.receive(2, Message::Acquire { asked_at }), []);
    assert_eq!(service.receive(2, ACQUIRE), []);
    let asked_at = Time(10);
    let again = Message::Grant { asked_at, token: 2 };
    assert_eq!(service.receive(2, Message::Acquire { asked_at }), [(2, again)]);
}

#[test]
fn after_a_restart_the_lock_service_waits_for_a_lease_that_may_still_run() {
    let lock = LockRecord { token: 4, holder: Some(NodeId(2)), asked_at: ASKED };
    let disk = Disk { lock, ..Disk::default() };
    let mut service = TestNode::with(0, &[], &disk);
    assert_eq!(service.receive(3, ACQUIRE), [(3, Message::Taken { asked_at: ASKED })]);
    service.end_lease();
    assert_eq!(service.receive(3, ACQUIRE), [(3, grant(5))]);
    let mut service = TestNode::with(0, &[("forget_lease", 1)], &disk);
    assert_eq!(service.receive(3, ACQUIRE), [(3, grant(5))]);
}

#[test]
fn a_worker_reads_works_writes_and_gives_the_lock_back() {
    let mut worker = TestNode::new(2, &[]);
    assert_eq!(worker.ask(), [(0, ACQUIRE)]);
    assert_eq!(worker.receive(0, grant(5)), [(1, read(5))]);
    assert_eq!(worker.receive(1, value(5, 10)), []);
    assert_eq!(worker.fire(Timer::Work), [], "it has checked its lease, and writes a moment later");
    assert_eq!(worker.fire(Timer::Write), [(1, write(5, 10))]);
    assert_eq!(worker.receive(1, WRITTEN), [(0, Message::Release { token: 5 })]);
    assert_eq!(worker.cx.answered, [(ID, ClientAnswer::Added)]);
}

#[test]
fn a_worker_whose_lease_is_over_begins_again_unless_it_has_just_checked_it() {
    let mut worker = TestNode::new(2, &[]);
    worker.ask();
    worker.receive(0, grant(5));
    worker.receive(1, value(5, 10));
    let usable = worker.cx.config.usable_lease();
    worker.cx.now = Time::ZERO + usable;
    let again = Message::Acquire { asked_at: worker.cx.now };
    assert_eq!(worker.fire(Timer::Work), [(0, again)]);
    let mut worker = TestNode::new(2, &[]);
    worker.ask();
    worker.receive(0, grant(5));
    worker.receive(1, value(5, 10));
    worker.cx.now = Time(usable.0 - 1);
    worker.fire(Timer::Work);
    worker.cx.now += Span::millis(10_000);
    assert_eq!(worker.fire(Timer::Write), [(1, write(5, 10))], "it was paused in between");
}

#[test]
fn a_grant_that_no_one_waits_for_is_given_back() {
    let mut worker = TestNode::new(2, &[]);
    assert_eq!(worker.receive(0, grant(5)), [(0, Message::Release { token: 5 })]);
    worker.ask();
    worker.receive(0, grant(6));
    assert_eq!(worker.receive(0, grant(6)), [], "the same lease again");
}

#[test]
fn the_store_refuses_a_token_below_one_that_it_has_seen_even_if_that_was_only_for_a_read() {
    let mut store = TestNode::new(1, &[]);
    store.receive(2, read(1));
    assert_eq!(store.receive(3, read(2)), [(3, value(2, 0))]);
    assert_eq!(store.receive(2, write(1, 0)), [(2, refused(1))]);
    assert_eq!(store.receive(2, read(1)), [(2, refused(1))]);
    assert_eq!(store.receive(3, write(2, 0)), [(3, WRITTEN)]);
    assert_eq!(store.receive(3, write(2, 0)), [(3, WRITTEN)], "it comes again, and counts once");
    let Some(Disk { store, .. }) = store.cx.saved.last() else { panic!("it is on disk") };
    assert_eq!((store.value, store.additions, store.last_token), (1, 1, 2));
}

#[test]
fn without_a_lock_the_store_refuses_a_sum_of_an_old_value() {
    let knobs = [("compare_and_set", 1)];
    let mut store = TestNode::new(1, &knobs);
    assert_eq!(store.receive(2, write(0, 0)), [(2, WRITTEN)]);
    assert_eq!(store.receive(3, write(0, 0)), [(3, refused(0))]);
    let mut worker = TestNode::new(3, &knobs);
    assert_eq!(worker.ask(), [(1, read(0))]);
    worker.receive(1, value(0, 0));
    worker.fire(Timer::Work);
    worker.fire(Timer::Write);
    assert_eq!(worker.receive(1, refused(0)), [(1, read(0))]);
}
