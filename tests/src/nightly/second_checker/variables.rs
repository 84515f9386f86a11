//! Checks what clients read, and computes the variables that a sequence of commands produces.
//!
//! A write is newer than another if it first took effect later, at any server. A read begins when
//! it reaches the server, and a write is acknowledged when its answer leaves the server.

use super::harsh_runs::Dice;
use super::history::{Event, Moment, events};
use faultline_kernel::{
    NodeId, OpKind, Operation, Outcome, Protocol, ProtocolAnswer, ProtocolRequest, ShortText, Value,
};
use std::collections::BTreeMap;

/// The names of the variables that clients use.
pub(super) const KEYS: [&str; 2] = ["x", "y"];

/// A random operation. No two of a run write the same number, so a number tells whose it is.
///
/// With `sessions` some writes belong to a session. Each has a session of its own, and is repeated
/// by later requests.
pub(super) fn random_operation(sessions: bool, number: u32, dice: &mut Dice) -> Operation {
    let own = Value::from(101 + number);
    let mut key = dice.pick(&[KEYS[0], KEYS[0], KEYS[1]]);
    let mut name = None;
    let kind = match dice.below(10) {
        0..4 => OpKind::Read,
        4..8 if sessions => {
            let client = 1 + dice.below(1 + number / 4).min(15);
            (key, name) = (KEYS[0], Some(u64::from(client) << 32 | 1));
            OpKind::Write(client.into())
        }
        4 => OpKind::Append(own),
        5 => OpKind::CompareAndSet((100 + number - dice.below(4)).into(), own),
        _ => OpKind::Write(own),
    };
    Operation { key: ShortText::new(key).into(), kind, name }
}

/// The result of some commands.
#[derive(Default)]
pub(super) struct Variables {
    /// Each write that took effect, with the value that it left.
    writes: Vec<(Operation, Value)>,
}

impl Variables {
    /// Applies an operation unless its client had it applied before. Returns the value written.
    pub(super) fn apply(&mut self, operation: Operation) -> Option<Value> {
        if operation.name.is_some() && self.writes.iter().any(|(done, _)| *done == operation) {
            return None;
        }
        let value = match (operation.kind, self.value(operation.key)) {
            (OpKind::Write(value), _) | (OpKind::Append(value), Value::Nothing) => value,
            (OpKind::CompareAndSet(expected, value), found) if expected == found => value,
            (OpKind::Append(Value::Number(digits)), Value::Number(found)) => {
                format!("{found}{digits}").parse::<u32>().ok()?.into()
            }
            _ => return None,
        };
        self.writes.push((operation, value));
        Some(value)
    }

    fn value(&self, key: Value) -> Value {
        let last = self.writes.iter().rfind(|(write, _)| write.key == key);
        last.map_or(Value::Nothing, |(_, value)| *value)
    }

    /// Whether a server that has these values has the same variables.
    pub(super) fn equal(&self, found: impl Fn(char) -> Option<u32>) -> bool {
        KEYS.iter().all(|key| {
            self.value(ShortText::new(key).into()) == key.chars().next().and_then(&found).into()
        })
    }

    pub(super) fn write_count(&self) -> u64 {
        self.writes.len() as u64
    }
}

/// A write takes effect at a server.
pub(super) struct Execution {
    pub(super) at: usize,
    pub(super) node: NodeId,
    pub(super) operation: Operation,
    pub(super) value: Value,
}

/// The first moment at which a read returns a value that is older than a write that was
/// acknowledged before the read began. The executions are in the order of time.
pub(super) fn first_stale_read<P: Protocol>(
    history: &[Moment<P>],
    executions: &[Execution],
) -> Option<usize> {
    // The age of a write is the position of its first execution with the same result.
    let age = |write: &Execution| {
        let same = |it: &Execution| (it.operation, it.value) == (write.operation, write.value);
        executions.iter().position(same)
    };
    let mut requests = BTreeMap::new();
    let mut acknowledged: Vec<(usize, &Execution)> = Vec::new();
    for (at, node, event) in events(history) {
        if let Event::Requested(id, request) = event {
            requests.extend(request.operation().map(|operation| (*id, (at, operation))));
        }
        let Event::Answered(id, answer) = event else { continue };
        let Some((began, operation)) = requests.get(id).copied() else { continue };
        let so_far = executions.iter().filter(|execution| execution.at <= at);
        match answer.outcome() {
            Outcome::Done => {
                let mut of_write = so_far.filter(|execution| execution.operation == operation);
                let here = of_write.clone().rfind(|execution| execution.node == node);
                let write = here.or(of_write.next()).expect("an acknowledged write took effect");
                acknowledged.push((at, write));
            }
            Outcome::Found(value) => {
                let sources =
                    so_far.filter(|it| (it.operation.key, it.value) == (operation.key, value));
                let newest = sources.map(age).max().flatten();
                let is_missed = |(acknowledged_at, write): &(usize, &Execution)| {
                    *acknowledged_at < began
                        && write.operation.key == operation.key
                        && age(write) > newest
                };
                if acknowledged.iter().any(is_missed) {
                    return Some(at);
                }
            }
            Outcome::Mismatch | Outcome::Refused | Outcome::Unknown => {}
        }
    }
    None
}
