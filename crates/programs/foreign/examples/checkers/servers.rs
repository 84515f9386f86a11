//! Two servers for each workload, which answer at once.

use faultline_foreign::Workload;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

/// One write in so many takes effect without a reply.
const WRITES_PER_TIMEOUT: u64 = 50;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Behaviour {
    /// Both servers share one copy of the data.
    Correct,
    /// Now and then a transaction's read misses the last write.
    Stale,
    /// Each server has a copy of its own.
    Isolated,
    /// Writes are acknowledged, and never read.
    Forgetful,
}

pub(crate) struct Server {
    workload: Workload,
    behaviour: Behaviour,
    /// For each copy and key, all that was written to it.
    writes: BTreeMap<(usize, String), Vec<Value>>,
    sum: i64,
    request_count: u64,
}

impl Server {
    pub(crate) fn new(workload: Workload, behaviour: Behaviour) -> Self {
        Self { workload, behaviour, writes: BTreeMap::new(), sum: 0, request_count: 0 }
    }

    pub(crate) fn answer(&mut self, node: usize, request: &Value) -> Option<Value> {
        self.request_count += 1;
        let copy = if self.behaviour == Behaviour::Isolated { node } else { 0 };
        let kind = request["type"].as_str()?;
        let mut reply = match (kind, self.workload) {
            ("txn", _) => {
                let steps = request["txn"].as_array()?.iter().map(|step| self.step(copy, step));
                json!({ "txn": steps.collect::<Value>() })
            }
            ("add", Workload::PnCounter) => {
                self.sum += request["delta"].as_i64()?;
                json!({})
            }
            ("read", Workload::PnCounter) => {
                let sum = if self.behaviour == Behaviour::Forgetful { 0 } else { self.sum };
                json!({ "value": sum })
            }
            ("add", _) => {
                self.write(copy, "", &request["element"]);
                json!({})
            }
            ("read", _) => json!({ "value": self.read(copy, "") }),
            ("send", _) => {
                json!({ "offset": self.write(copy, request["key"].as_str()?, &request["msg"]) })
            }
            ("poll", _) => json!({ "msgs": self.poll(copy, request["offsets"].as_object()?) }),
            ("list_committed_offsets", _) => json!({ "offsets": {} }),
            _ => json!({}),
        };
        reply["type"] = format!("{kind}_ok").into();
        let is_write = matches!(kind, "txn" | "add" | "send");
        (!is_write || !self.request_count.is_multiple_of(WRITES_PER_TIMEOUT)).then_some(reply)
    }

    fn step(&mut self, copy: usize, step: &Value) -> Value {
        let key = step[1].to_string();
        if step[0] != "r" {
            self.write(copy, &key, &step[2]);
            return step.clone();
        }
        let is_stale = self.behaviour == Behaviour::Stale && self.request_count.is_multiple_of(7);
        let all = self.read(copy, &key);
        let seen = &all[..all.len().saturating_sub(usize::from(is_stale))];
        match self.workload {
            Workload::TxnListAppend => json!(["r", step[1], seen]),
            _ => json!(["r", step[1], seen.last()]),
        }
    }

    fn poll(&self, copy: usize, offsets: &Map<String, Value>) -> Map<String, Value> {
        let entries = |(key, from): (&String, &Value)| {
            let all = self.read(copy, key).iter().enumerate();
            let from = from.as_u64().unwrap_or(0) as usize;
            (key.clone(), all.skip(from).map(|entry| json!(entry)).collect())
        };
        offsets.iter().map(entries).collect()
    }

    /// Gives the offset of the write.
    fn write(&mut self, copy: usize, key: &str, value: &Value) -> usize {
        let writes = self.writes.entry((copy, key.to_owned())).or_default();
        writes.push(value.clone());
        writes.len() - 1
    }

    fn read(&self, copy: usize, key: &str) -> &[Value] {
        let writes = self.writes.get(&(copy, key.to_owned()));
        writes.filter(|_| self.behaviour != Behaviour::Forgetful).map_or(&[], Vec::as_slice)
    }
}
