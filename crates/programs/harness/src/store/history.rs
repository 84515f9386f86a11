//! The history of the clients: as lines of JSON, and in Jepsen's two forms.

use super::jepsen_entry::Entry;
use crate::clients::Clients;
use faultline_foreign::recording::{Event, Recording};
use faultline_foreign::{Operation, Outcome};
use serde::Serialize;
use serde_json::Value;
use std::io::{self, Write};

/// The history of a test.
pub(super) struct History<'a> {
    clients: &'a Clients,
    /// Whether its operations are on registers.
    has_registers: bool,
    /// For each operation, its process. In Jepsen a client whose operation has an unknown outcome
    /// goes on as another process, whose number is higher by the number of clients.
    processes: Vec<usize>,
}

/// The call of an operation, or its end.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Half {
    time_us: u64,
    place: usize,
    is_end: bool,
}

impl<'a> History<'a> {
    pub(super) fn new(clients: &'a Clients, has_registers: bool) -> Self {
        let count = clients.count();
        let mut next: Vec<usize> = (0..count).collect();
        let process = |(operation, client): (&Operation, &usize)| {
            let process = next[client - 1];
            if operation.outcome() == Outcome::Unknown {
                next[client - 1] += count;
            }
            process
        };
        let processes = clients.history.iter().zip(&clients.askers).map(process).collect();
        Self { clients, has_registers, processes }
    }

    pub(super) fn operations(&self) -> &'a [Operation] {
        &self.clients.history
    }

    pub(super) fn operation(&self, place: usize) -> &'a Operation {
        &self.clients.history[place]
    }

    pub(super) fn client(&self, place: usize) -> usize {
        self.clients.askers[place]
    }

    /// The places of the operations on a register. Its key is given as JSON.
    pub(super) fn places_of_key(&self, key: &str) -> Vec<usize> {
        let key: Value = serde_json::from_str(key).unwrap_or_default();
        let places = 0..self.operations().len();
        places.filter(|place| self.operation(*place).request["key"] == key).collect()
    }

    /// An operation with its result, in Jepsen's notation.
    pub(super) fn summary(&self, place: usize) -> String {
        self.entry(place, self.operation(place).ended_us.is_some()).summary()
    }

    /// `history.jsonl`: a line for each call and for each end, in the order of time.
    pub(super) fn write_json(&self, file: &mut dyn Write) -> io::Result<()> {
        #[derive(Serialize)]
        struct Line<'a> {
            process: usize,
            #[serde(rename = "type")]
            kind: &'a str,
            f: &'a str,
            value: Option<&'a Value>,
            node: &'a str,
            time_us: u64,
            #[serde(rename = "final", skip_serializing_if = "std::ops::Not::not")]
            is_final: bool,
        }
        for Half { time_us, place, is_end } in self.halves() {
            let (operation, process) = (self.operation(place), self.client(place));
            let Operation { node, request, reply, is_final, .. } = operation;
            let line = if self.has_registers {
                let mut line = operation.register_line(is_end);
                // A client that gave up may have an open operation, so each gets its own process.
                (line["process"], line["client"]) = (place.into(), process.into());
                (line["node"], line["time_us"]) = (node.as_str().into(), time_us.into());
                serde_json::to_vec(&line)?
            } else {
                let (kind, value) = match is_end {
                    false => ("invoke", Some(request)),
                    true => (outcome_name(operation.outcome()), reply.as_ref()),
                };
                let (f, is_final) = (operation.kind(), *is_final);
                serde_json::to_vec(&Line { process, kind, f, value, node, time_us, is_final })?
            };
            file.write_all(&line)?;
            file.write_all(b"\n")?;
        }
        Ok(())
    }

    /// The entries of `history.edn` and `history.txt`, with the faults among them.
    pub(super) fn entries(&self, recording: &'a Recording) -> impl Iterator<Item = Entry> {
        let fault = move |event: &Event| Entry::of_fault(event, recording);
        let mut faults = recording.events.iter().filter_map(fault).peekable();
        let mut halves = self.halves().into_iter().peekable();
        std::iter::from_fn(move || {
            let next_us = halves.peek().map_or(u64::MAX, |half| half.time_us);
            let fault = faults.next_if(|fault| fault.time_us < next_us);
            fault.or_else(|| halves.next().map(|half| self.entry(half.place, half.is_end)))
        })
    }

    fn entry(&self, place: usize, is_end: bool) -> Entry {
        Entry::of_client(self.processes[place], self.operation(place), is_end, self.has_registers)
    }

    fn halves(&self) -> Vec<Half> {
        let mut halves = Vec::new();
        for (place, operation) in self.operations().iter().enumerate() {
            halves.push(Half { time_us: operation.asked_us, place, is_end: false });
            halves.extend(operation.ended_us.map(|time_us| Half { time_us, place, is_end: true }));
        }
        halves.sort();
        halves
    }
}

/// What Jepsen calls an outcome.
pub(super) fn outcome_name(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Ok => "ok",
        Outcome::Failed => "fail",
        Outcome::Unknown => "info",
    }
}
