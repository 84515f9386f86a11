use super::*;

const FRESH: Staleness = Staleness { misses_write: false, goes_back: false };
const MISSES_WRITE: Staleness = Staleness { misses_write: true, goes_back: false };
const GOES_BACK: Staleness = Staleness { misses_write: false, goes_back: true };

/// Clients of the variable x.
#[derive(Default)]
struct Clients {
    history: StaleReads,
    requests: u32,
}

impl Clients {
    fn ask(&mut self, operation: Operation, command_id: Option<CommandId>) -> RequestId {
        self.requests += 1;
        self.history.begin(RequestId(self.requests), Command { operation, command_id });
        RequestId(self.requests)
    }

    fn change(&mut self, operation: Operation, outcome: Outcome) {
        let id = self.ask(operation, None);
        self.history.end(id, outcome);
    }

    fn begin_read(&mut self) -> RequestId {
        self.ask(Operation::Get { key: Key::sample(0) }, None)
    }

    fn read(&mut self, value: u32) -> Staleness {
        let id = self.begin_read();
        self.history.end_read(id, Some(value), true)
    }
}

fn put(value: u32) -> Operation {
    Operation::Put { key: Key::sample(0), value }
}

fn append(value: u32) -> Operation {
    Operation::Append { key: Key::sample(0), value }
}

#[test]
fn a_read_may_miss_only_a_write_that_was_not_confirmed_when_it_began() {
    let mut clients = Clients::default();
    clients.change(put(1), Outcome::Done);
    let early = clients.begin_read();
    clients.change(put(2), Outcome::Done);
    assert_eq!(clients.history.staleness(early, None), MISSES_WRITE);
    assert_eq!(clients.history.end_read(early, Some(1), true), FRESH);
    assert_eq!([clients.read(1), clients.read(2)], [MISSES_WRITE, FRESH]);
}

#[test]
fn a_write_without_an_answer_may_take_effect_late_but_only_once() {
    let mut clients = Clients::default();
    clients.change(put(1), Outcome::Unknown);
    clients.change(put(2), Outcome::Done);
    assert_eq!([2, 1, 2].map(|value| clients.read(value)), [FRESH, FRESH, GOES_BACK]);
    clients.change(put(3), Outcome::Done);
    assert_eq!(clients.read(1), MISSES_WRITE);
}

#[test]
fn a_value_that_was_read_too_early_may_not_return_after_a_later_write() {
    let mut clients = Clients::default();
    clients.change(put(1), Outcome::Unknown);
    let early = clients.begin_read();
    assert_eq!(clients.history.end_read(early, Some(1), false), FRESH);
    clients.change(put(2), Outcome::Done);
    assert_eq!(clients.read(1), GOES_BACK);
}

#[test]
fn a_change_that_had_no_effect_neither_replaces_a_value_nor_explains_one() {
    let mut clients = Clients::default();
    clients.change(put(1), Outcome::Done);
    clients.change(put(2), Outcome::Done);
    clients.change(put(1), Outcome::Refused);
    let swap = Operation::CompareAndSet { key: Key::sample(0), expected: Some(7), value: 1 };
    clients.change(swap, Outcome::Mismatch);
    assert_eq!([clients.read(1), clients.read(2)], [MISSES_WRITE, FRESH]);
}

#[test]
fn an_append_explains_a_value_only_together_with_what_was_there() {
    let mut clients = Clients::default();
    for operation in [put(1), append(20), put(5), append(20)] {
        clients.change(operation, Outcome::Done);
    }
    let stale = [5, 20, 120, 520].map(|value| clients.read(value).misses_write);
    assert_eq!(stale, [true, true, true, false]);
}

#[test]
fn a_value_is_old_once_a_read_has_shown_it_with_appended_digits() {
    let mut clients = Clients::default();
    let slow = clients.begin_read();
    for id in [put(1), append(2), append(3)].map(|operation| clients.ask(operation, None)) {
        clients.history.end(id, Outcome::Done);
    }
    assert_eq!(clients.history.end_read(slow, Some(123), true), FRESH);
    assert_eq!([1, 12, 123].map(|value| clients.read(value)), [GOES_BACK, GOES_BACK, FRESH]);
}

#[test]
fn an_append_of_the_same_last_digits_does_not_hide_which_write_was_read() {
    let mut clients = Clients::default();
    for operation in [put(168), append(68), put(239)] {
        clients.change(operation, Outcome::Unknown);
    }
    assert_eq!([168, 239, 168].map(|value| clients.read(value)), [FRESH, FRESH, GOES_BACK]);
}

#[test]
fn a_request_with_an_old_number_replaces_nothing() {
    let mut clients = Clients::default();
    let first = Some(CommandId { client: 1, serial: 1 });
    for (value, command_id) in [(1, first), (2, None), (1, first), (3, first)] {
        let id = clients.ask(put(value), command_id);
        clients.history.end(id, Outcome::Done);
    }
    assert_eq!([clients.read(1), clients.read(2)], [MISSES_WRITE, FRESH]);
}

#[test]
fn a_value_from_long_ago_is_stale_unless_its_write_has_no_answer() {
    let mut clients = Clients::default();
    clients.change(put(0), Outcome::Unknown);
    (1..1_000).for_each(|value| clients.change(put(value), Outcome::Done));
    assert_eq!([1, 999, 0].map(|value| clients.read(value)), [MISSES_WRITE, FRESH, FRESH]);
}
