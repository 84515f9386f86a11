//! A write has the colour of its term, and so has the value that it leaves behind.

use super::Moment;
use super::past::{self, number};
use crate::raft::protocol_info::INFO;
use crate::raft::{Command, Key, Node, note};
use crate::shared::presentation::lane_bars::latest;
use alloc::{format, vec::Vec};
use faultline_kernel::illustration::{Noted, PastRequest, Tint};
use faultline_kernel::{NodeId, Time, Value};

/// How many of the last applied entries are searched for the write of a variable.
const ENTRIES_MAX: usize = 256;

/// The colour of a variable at a server. If a snapshot has replaced its write, the notes know it.
pub(super) fn of_variable(moment: &Moment<'_>, node: &Node, key: Key, value: u32) -> Tint {
    let applied = (1..=node.commit_index).rev().take(ENTRIES_MAX);
    let write = Command::Put { key, value };
    match applied.map_while(|index| node.log.entry(index)).find(|entry| entry.command == write) {
        Some(entry) => Tint::Hue(entry.term.into()),
        None => of_command(&writes(moment), write.label().as_str(), moment.now),
    }
}

/// The colours of the latest operations of clients, by when and where they were asked for. A read
/// has the colour of the write whose value it returned.
pub(super) fn of_operations(moment: &Moment<'_>) -> Vec<(Time, NodeId, Tint)> {
    let writes = writes(moment);
    let requests = latest(moment.past.requests());
    let reads = requests.iter().filter(|it| INFO.requests[usize::from(it.kind)].id == "read");
    let reads = reads.map(|read| (read.asked, read.node, of_read(&writes, read)));
    reads.chain(writes.iter().map(|write| (write.time, write.node, of_note(write)))).collect()
}

fn writes(moment: &Moment<'_>) -> Vec<Noted> {
    past::notes(moment, &[note::APPENDS_ENTRY])
}

pub(super) fn of_note(write: &Noted) -> Tint {
    Tint::Hue(number(write, "term"))
}

fn of_read(writes: &[Noted], read: &PastRequest) -> Tint {
    let ([Value::Label(key), ..], Some((time, _, Value::Number(value)))) = (read.args, read.answer)
    else {
        return Tint::Plain;
    };
    of_command(writes, &format!("{}={value}", key.as_str()), time)
}

/// The colour of the last write of a command such as `x=1`, with or without a sequence number.
fn of_command(writes: &[Noted], command: &str, until: Time) -> Tint {
    let is_same = |write: &&Noted| {
        let Value::Label(label) = write.value("command") else { return false };
        write.time <= until && label.as_str().split(' ').next() == Some(command)
    };
    writes.iter().rfind(is_same).map_or(Tint::Plain, of_note)
}
