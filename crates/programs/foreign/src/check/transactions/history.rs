//! The operations of the clients, as the transactions that the checker takes.

use super::super::Check;
use super::steps::StepReader;
use crate::TimeScale;
use crate::message::excerpt;
use crate::operation::{self, Operation};
use crate::verdict::Fault;
use faultline_check::transactions::{DataType, MicroOp, Outcome, Transaction};
use std::collections::{BTreeMap, BTreeSet};

/// The transactions of a test.
pub(super) struct History<'a> {
    pub(super) operations: &'a [Operation],
    pub(super) time_scale: TimeScale,
    pub(super) transactions: Vec<Transaction>,
    /// The place of each transaction among the operations.
    pub(super) places: Vec<usize>,
    pub(super) steps: StepReader,
    /// The places of the replies that have other reads than their requests. As in Maelstrom, it is
    /// the reply that counts.
    altered: Vec<usize>,
    /// The place of the first reply in which 0 stands for a register without a value.
    first_zero: Option<usize>,
}

impl<'a> History<'a> {
    /// Reports the malformed replies, and takes their outcome for unknown. Without a result a
    /// request was malformed, which only a history from a file can have.
    pub(super) fn read(check: &mut Check<'a>, data_type: DataType) -> Option<Self> {
        let mut history = Self {
            operations: check.history,
            time_scale: check.time_scale,
            transactions: Vec::with_capacity(check.history.len()),
            places: Vec::with_capacity(check.history.len()),
            steps: StepReader::new(data_type),
            altered: Vec::new(),
            first_zero: None,
        };
        let mut processes: BTreeMap<&str, u64> = BTreeMap::new();
        for (place, operation) in check.of_kind("txn") {
            let requested = match history.steps.read(&operation.request) {
                Ok(ops) => ops,
                Err(flaw) => {
                    let (client, request) = (&operation.client, operation.request.to_string());
                    let request = excerpt(&request);
                    let text = format!("{client}'s request {request} cannot be checked: {flaw}.");
                    check.blame(Fault::Undecided, place, None, text);
                    return None;
                }
            };
            let (outcome, ops) = history.result(check, place, requested);
            let process = *processes.entry(&operation.client).or_insert(place as u64);
            if outcome == Outcome::Unknown {
                // The transaction may still be running, so the client goes on as a new process.
                processes.remove(operation.client.as_str());
            }
            let (start, end) = (operation.asked_us, operation.last_us());
            history.transactions.push(Transaction { process, start, end, outcome, ops });
            history.places.push(place);
        }
        if data_type == DataType::Register {
            history.read_zero_as_null();
        }
        Some(history)
    }

    /// A map in Go gives 0 for a missing key. Unless a transaction writes 0 to that key, such a
    /// read shows the state before the first write, and is checked as that.
    fn read_zero_as_null(&mut self) {
        let ops = self.transactions.iter().flat_map(|transaction| &transaction.ops);
        let set_to_zero: BTreeSet<u64> = ops
            .filter(|op| matches!(op, MicroOp::Write { value: 0, .. }))
            .map(MicroOp::key)
            .collect();
        for (transaction, place) in self.transactions.iter_mut().zip(&self.places) {
            for op in &mut transaction.ops {
                if let MicroOp::Read { key, values } = op
                    && *values == [0]
                    && !set_to_zero.contains(key)
                {
                    values.clear();
                    self.first_zero.get_or_insert(*place);
                }
            }
        }
    }

    /// The remarks on replies that were not checked as they are written.
    pub(super) fn remarks(&self) -> Vec<String> {
        let zero = self.first_zero.map(|place| {
            let node = &self.operations[place].node;
            format!("{node} reads 0 from a key that was never set to 0, which is checked as null.")
        });
        self.remark_on_altered().into_iter().chain(zero).collect()
    }

    fn remark_on_altered(&self) -> Option<String> {
        let first = &self.operations[*self.altered.first()?];
        let [asked, told] = [&first.request, first.result()?].map(|it| it["txn"].to_string());
        let extent = match self.altered.len() {
            1 => String::new(),
            count => format!(" ({count} such replies)"),
        };
        Some(format!(
            "{} answers the transaction {} with the steps {}{extent}. As in Maelstrom, only the \
             steps in the reply are checked. Return every step in its place, with the reads \
             filled in.",
            first.node,
            excerpt(&asked),
            excerpt(&told),
        ))
    }

    /// Whether the replies were altered so that they have no read at all.
    pub(super) fn has_dropped_all_reads(&self) -> bool {
        let committed = self.transactions.iter().filter(|it| it.outcome == Outcome::Committed);
        !self.altered.is_empty() && committed.flat_map(|it| &it.ops).all(is_write)
    }

    /// How a transaction has ended, and its steps.
    fn result(
        &mut self,
        check: &mut Check<'_>,
        place: usize,
        requested: Vec<MicroOp>,
    ) -> (Outcome, Vec<MicroOp>) {
        let operation = &self.operations[place];
        let Some(reply) = operation.result() else {
            let has_failed = operation.outcome() == operation::Outcome::Failed;
            return (if has_failed { Outcome::Aborted } else { Outcome::Unknown }, requested);
        };
        let flaw = match self.steps.read(reply) {
            Ok(ops) if completes(&ops, &requested) => return (Outcome::Committed, ops),
            // A node could otherwise pass by dropping every write, from its data and its replies.
            Ok(ops) if !has_writes(&ops, &requested) => {
                let writes = if self.has_lists() { "appends" } else { "writes" };
                let asked = excerpt(&operation.request["txn"].to_string());
                format!("it must repeat the {writes} of the request, {asked}")
            }
            Ok(ops) => {
                self.altered.push(place);
                return (Outcome::Committed, ops);
            }
            Err(flaw) => flaw,
        };
        let (node, reply) = (&operation.node, excerpt(&reply.to_string()));
        let text = format!("{node} answers txn with {reply}, but {flaw}.");
        check.blame(Fault::Malformed, place, None, text);
        (Outcome::Unknown, requested)
    }
}

fn is_write(op: &MicroOp) -> bool {
    matches!(op, MicroOp::Write { .. })
}

/// Whether these are the requested steps, with the reads filled in.
fn completes(ops: &[MicroOp], requested: &[MicroOp]) -> bool {
    let fits = |(op, requested): (&MicroOp, &MicroOp)| match (op, requested) {
        (MicroOp::Read { .. }, MicroOp::Read { .. }) => op.key() == requested.key(),
        _ => op == requested,
    };
    ops.len() == requested.len() && ops.iter().zip(requested).all(fits)
}

fn has_writes(ops: &[MicroOp], requested: &[MicroOp]) -> bool {
    ops.iter().filter(|op| is_write(op)).eq(requested.iter().filter(|op| is_write(op)))
}
