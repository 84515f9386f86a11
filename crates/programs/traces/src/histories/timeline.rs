//! Pairs the entries of a history into calls with their ends, and gives each a time.

use crate::history_file::{Entry, HistoryFile, is_transaction, plain};
use faultline_check::LineKind;
use faultline_foreign::recording::{EVENTS_MAX, TIME_US_MAX};
use faultline_foreign::{Demands, Operation, STEP_US, TimeScale, excerpt};
use serde_json::Value;
use std::collections::{BTreeMap, VecDeque};

/// The operations of a history.
pub(super) struct Timeline<'a> {
    pub(super) file: &'a HistoryFile,
    /// In the order in which they begin.
    pub(super) calls: Vec<Call<'a>>,
    /// Whether the times are those of the file.
    pub(super) is_timed: bool,
    /// Whether the file has only the ends of its operations.
    pub(super) lacks_calls: bool,
    pub(super) remarks: Vec<String>,
}

/// An operation.
pub(super) struct Call<'a> {
    pub(super) entry: &'a Entry,
    pub(super) at_us: u64,
    pub(super) end: Option<End<'a>>,
}

/// How an operation has ended.
#[derive(Clone, Copy)]
pub(super) struct End<'a> {
    pub(super) entry: &'a Entry,
    pub(super) at_us: u64,
}

impl<'a> Timeline<'a> {
    pub(super) fn of(file: &'a HistoryFile, entries: &'a [Entry]) -> Result<Self, String> {
        let lacks_calls = entries.iter().all(|entry| entry.content.kind != LineKind::Invoke);
        let mut timeline =
            Self { file, calls: Vec::new(), is_timed: false, lacks_calls, remarks: Vec::new() };
        let times = timeline.times(entries);
        if lacks_calls {
            timeline.add_ends_alone(entries, &times)?;
            return Ok(timeline);
        }
        // Without processes, an end belongs to the oldest open call of the same operation.
        let mut open = BTreeMap::<_, VecDeque<usize>>::new();
        let (mut last_times, mut uninvoked) = (BTreeMap::new(), 0);
        for (entry, at_us) in entries.iter().zip(times) {
            let (process, line) = (entry.content.process, entry.line);
            let function = if file.lacks_processes { &*entry.details.function } else { "" };
            let waiting = open.entry((process, function)).or_default();
            let previous_us = last_times.insert(process, at_us);
            let name = || format!("line {line}: process {}", file.process_name(process));
            if entry.content.kind == LineKind::Invoke {
                if let Some(place) = waiting.front().filter(|_| !file.lacks_processes) {
                    let other = timeline.calls[*place].entry.line;
                    let name = name();
                    return Err(format!(
                        "{name} calls while its call of line {other} is still open"
                    ));
                }
                waiting.push_back(timeline.calls.len());
                timeline.calls.push(Call { entry, at_us, end: None });
            } else if let Some(place) = waiting.pop_front() {
                timeline.calls[place].end = Some(End { entry, at_us });
            } else if file.lacks_processes {
                return Err(format!("line {line}: this ends an operation, but none is open"));
            } else if entry.content.value.as_ref().is_some_and(is_transaction) {
                let end = Some(End { entry, at_us });
                timeline.calls.push(Call { entry, at_us: previous_us.unwrap_or(0) + 1, end });
                uninvoked += 1;
            } else {
                return Err(format!("{} is answered but has no operation open", name()));
            }
        }
        if uninvoked > 0 {
            timeline.calls.sort_by_key(|call| call.at_us);
            timeline.remarks.push(format!(
                "Transactions without an invocation, which are assumed to begin as soon as their \
                 process is idle: {uninvoked}. If the start of the history is missing, the verdict \
                 may be wrong."
            ));
        }
        Ok(timeline)
    }

    /// The order of the entries decides, so no two have the same time.
    fn times(&mut self, entries: &[Entry]) -> Vec<u64> {
        let written: Option<Vec<u64>> = entries.iter().map(|it| it.details.time_ns).collect();
        let measured = written.filter(|_| !self.lacks_calls).map(|times| {
            // The times of our own tests count from their beginning, and are kept as they are.
            let is_own = entries[0].details.node.is_some() && times[0] / 1_000 < TIME_US_MAX / 2;
            let zero_ns = if is_own { 0 } else { times[0] };
            let next = |at_us: &mut u64, time_ns: &u64| {
                *at_us = (time_ns.saturating_sub(zero_ns) / 1_000).max(*at_us + 1);
                Some(*at_us)
            };
            times.iter().scan(0, next).collect::<Vec<u64>>()
        });
        match measured {
            Some(times) if times.last().is_some_and(|last| *last < TIME_US_MAX) => {
                self.is_timed = true;
                return times;
            }
            Some(_) => self.remarks.push(
                "The times of the file are not used, because they cover more than a day.".into(),
            ),
            None => {}
        }
        (1..=entries.len() as u64).map(|number| number * STEP_US).collect()
    }

    /// Elle's examples leave the calls out.
    fn add_ends_alone(&mut self, entries: &'a [Entry], times: &[u64]) -> Result<(), String> {
        if entries.len() > EVENTS_MAX / 2 {
            return Err(format!("a history has at most {} operations", EVENTS_MAX / 2));
        }
        let call = |(entry, &at_us): (&'a Entry, &u64)| Call {
            entry,
            at_us: at_us - STEP_US / 2,
            end: Some(End { entry, at_us }),
        };
        self.calls = entries.iter().zip(times).map(call).collect();
        self.remarks.push(
            "The history has no invocations, so each operation is drawn just before its result, \
             and checked as if all of them had begun at once."
                .to_owned(),
        );
        Ok(())
    }

    /// The usual demands, with findings that quote no time which the file lacks.
    pub(super) fn demands(&self) -> Demands {
        Demands { time_scale: TimeScale::of(self.is_timed), ..Demands::default() }
    }

    /// The value of an entry as a node would have sent it.
    pub(super) fn value(&self, entry: &Entry) -> Value {
        self.plain(entry.content.value.as_ref())
    }

    pub(super) fn plain(&self, value: Option<&Value>) -> Value {
        match value {
            Some(value) if self.file.format().is_from_jepsen() => plain(value),
            value => value.cloned().unwrap_or_default(),
        }
    }

    /// What the sentences of a verdict call the client of a call.
    pub(super) fn client(&self, call: &Call<'_>) -> String {
        let process = || format!("process {}", self.file.process_name(call.entry.content.process));
        call.entry.details.client.clone().unwrap_or_else(process)
    }

    /// A call as the checkers take it. Jepsen does not say which node a client asks.
    pub(super) fn operation(
        &self,
        call: &Call<'_>,
        request: Value,
        reply: Option<Value>,
    ) -> Operation {
        let (client, details) = (self.client(call), &call.entry.details);
        Operation {
            node: details.node.as_deref().map_or_else(|| client.clone(), excerpt),
            client,
            request,
            asked_us: if self.lacks_calls { 0 } else { call.at_us },
            ended_us: call.end.map(|end| end.at_us),
            reply,
            is_final: details.is_final,
        }
    }
}

impl Call<'_> {
    /// Its `f`; empty if it has none.
    pub(super) fn function(&self) -> &str {
        &self.entry.details.function
    }

    /// How it has ended, if it has.
    pub(super) fn outcome(&self) -> Option<LineKind> {
        self.end.map(|end| end.entry.content.kind)
    }

    /// The entry that ends it, if it has succeeded.
    pub(super) fn result(&self) -> Option<&Entry> {
        self.end.map(|end| end.entry).filter(|entry| entry.content.kind == LineKind::Ok)
    }
}
