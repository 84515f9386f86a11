//! The services: nodes that are always there, and that a program may build on.
//!
//! They are as weak as those in Maelstrom's `service.clj`, so that a program which relies on more
//! fails here as it does there.

use crate::message::{Message, error_body, error_code};
use serde_json::{Value, json};
use std::collections::{BTreeMap, VecDeque};

/// Of how many of its latest states `seq-kv` may answer.
const STATES_KEPT: usize = 32;
/// How many replicas `lww-kv` has.
const REPLICAS: usize = 2;
/// How many bytes of keys and values a service holds at most.
const BYTES_MAX: usize = 16 << 20;

/// A kind of service.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ServiceKind {
    /// Linearizable registers.
    LinKv,
    /// Registers that may answer from the past, but never go backwards for one caller.
    SeqKv,
    /// Registers on two replicas, either of which may answer. They never exchange their writes.
    LwwKv,
    /// Rising timestamps.
    LinTso,
}

impl ServiceKind {
    /// All of them.
    pub const ALL: [Self; 4] = [Self::LinKv, Self::SeqKv, Self::LwwKv, Self::LinTso];

    /// The name to which messages are sent.
    #[must_use]
    pub fn name(self) -> &'static str {
        ["lin-kv", "seq-kv", "lww-kv", "lin-tso"][self as usize]
    }

    /// The one with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }
}

/// A value as JSON, with the number of the write that set it.
type Version = Option<(u64, String)>;

/// A service with its data.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Service {
    kind: ServiceKind,
    /// How many writes or timestamps there were.
    clock: u64,
    /// By keys as JSON: what each replica holds. Only `lww-kv` uses more than the first.
    registers: BTreeMap<String, [Version; REPLICAS]>,
    bytes: usize,
    /// For `seq-kv`: the latest writes, each with its key and what it replaced.
    replaced: VecDeque<(String, Version)>,
    /// For `seq-kv`: how many writes each caller has seen.
    seen: BTreeMap<String, u64>,
}

impl Service {
    /// An empty service.
    #[must_use]
    pub fn new(kind: ServiceKind) -> Self {
        let (registers, seen) = (BTreeMap::new(), BTreeMap::new());
        Self { kind, clock: 0, registers, bytes: 0, replaced: VecDeque::new(), seen }
    }

    /// Its keys with their newest values, both as JSON.
    pub fn entries(&self) -> impl Iterator<Item = (&str, &str)> {
        self.registers.iter().filter_map(|(key, replicas)| {
            Some((key.as_str(), replicas.iter().max()?.as_ref()?.1.as_str()))
        })
    }

    /// The reply to a request. `choose(n)` gives a random number below `n`.
    pub fn handle(&mut self, request: &Message, choose: &mut dyn FnMut(u32) -> u32) -> Message {
        let is_tso = self.kind == ServiceKind::LinTso;
        let body = match request.kind() {
            "ts" if is_tso => {
                self.clock += 1;
                json!({ "type": "ts_ok", "ts": self.clock - 1 })
            }
            // A field that is missing counts as null: Go and JavaScript leave out empty ones.
            "read" | "write" | "cas" if !is_tso => self.operate(request, choose),
            _ => {
                let known = if is_tso { "ts" } else { "read, write and cas" };
                error_body(error_code::NOT_SUPPORTED, &format!("{} has {known}", self.kind.name()))
            }
        };
        request.reply(body)
    }

    fn operate(&mut self, request: &Message, choose: &mut dyn FnMut(u32) -> u32) -> Value {
        let key = request.body["key"].to_string();
        // Maelstrom merges two replicas before each request, but then discards the result.
        let replica =
            if self.kind == ServiceKind::LwwKv { choose(REPLICAS as u32) as usize } else { 0 };
        let newest = self.registers.get(&key).and_then(|replicas| replicas[replica].clone());
        if self.kind == ServiceKind::SeqKv {
            let (writes, then) = self.earlier(&request.src, &key, &newest, choose);
            // Whatever changes nothing may happen in the past, even a write of the value that the
            // key held then.
            let (reply, written) = self.apply(request, &then);
            if written.is_none() || written == then.map(|(_, value)| value) {
                self.seen.insert(request.src.clone(), writes);
                return reply;
            }
        }
        let (reply, written) = self.apply(request, &newest);
        if let Some(value) = written {
            let size = |value: &str| key.len() + value.len();
            let others = self.bytes.saturating_sub(newest.as_ref().map_or(0, |it| size(&it.1)));
            if others + size(&value) > BYTES_MAX {
                let text = format!("a service holds at most {BYTES_MAX} bytes");
                return error_body(error_code::UNAVAILABLE, &text);
            }
            self.bytes = others + size(&value);
            self.write(key, replica, value);
        }
        if self.kind == ServiceKind::SeqKv {
            self.seen.insert(request.src.clone(), self.clock);
        }
        reply
    }

    /// A random state that the caller may see: the number of its writes, and what the key held.
    fn earlier(
        &self,
        caller: &str,
        key: &str,
        newest: &Version,
        choose: &mut dyn FnMut(u32) -> u32,
    ) -> (u64, Version) {
        let unseen = self.clock - self.seen.get(caller).copied().unwrap_or(0);
        let back = choose(unseen.min(self.replaced.len() as u64) as u32 + 1) as usize;
        let mut undone = self.replaced.iter().skip(self.replaced.len() - back);
        let then = undone.find(|(written, _)| written == key).map_or(newest, |(_, then)| then);
        (self.clock - back as u64, then.clone())
    }

    fn write(&mut self, key: String, replica: usize, value: String) {
        self.clock += 1;
        let replicas = self.registers.entry(key.clone()).or_default();
        let before = replicas[replica].replace((self.clock, value));
        if self.kind == ServiceKind::SeqKv {
            self.replaced.push_back((key, before));
            if self.replaced.len() >= STATES_KEPT {
                self.replaced.pop_front();
            }
        }
    }

    /// The reply to a request on a register that holds this, and what it writes there.
    fn apply(&self, request: &Message, held: &Version) -> (Value, Option<String>) {
        let body = &request.body;
        let held: Option<Value> =
            held.as_ref().and_then(|(_, json)| serde_json::from_str(json).ok());
        // Maelstrom's `lww-kv` ignores this field.
        let creates = self.kind != ServiceKind::LwwKv
            && !matches!(body["create_if_not_exists"], Value::Null | Value::Bool(false));
        let swapped = || (json!({ "type": "cas_ok" }), Some(body["to"].to_string()));
        match (request.kind(), held) {
            ("write", _) => (json!({ "type": "write_ok" }), Some(body["value"].to_string())),
            ("read", Some(value)) => (json!({ "type": "read_ok", "value": value }), None),
            ("cas", None) if creates => swapped(),
            (_, None) => {
                (error_body(error_code::KEY_DOES_NOT_EXIST, "the key does not exist"), None)
            }
            (_, Some(value)) if value == body["from"] => swapped(),
            (_, Some(value)) => {
                let text = format!("the value is {value}, not {}", body["from"]);
                (error_body(error_code::PRECONDITION_FAILED, &text), None)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_kernel::{KeyedRng, RngPurpose};

    fn asker(kind: ServiceKind, seed: u64) -> impl FnMut(&str, Value) -> Value {
        let (mut service, mut rng) =
            (Service::new(kind), KeyedRng::new(seed, RngPurpose::Choose, &[]));
        move |caller, body| {
            let request = Message { src: caller.to_owned(), dest: kind.name().to_owned(), body };
            service.handle(&request, &mut |n| rng.below_u32(n)).body
        }
    }

    fn read() -> Value {
        json!({ "type": "read", "key": "x" })
    }

    fn write(value: u64) -> Value {
        json!({ "type": "write", "key": "x", "value": value })
    }

    #[test]
    fn lin_kv_reads_writes_and_swaps() {
        let mut ask = asker(ServiceKind::LinKv, 1);
        let cas = |from: u64, creates: bool| {
            json!({
                "type": "cas", "key": "x", "from": from, "to": 2, "create_if_not_exists": creates,
            })
        };
        assert_eq!(ask("n0", read())["code"], 20);
        assert_eq!(ask("n0", cas(1, false))["code"], 20);
        assert_eq!(ask("n0", cas(1, true))["type"], "cas_ok");
        assert_eq!(ask("n1", cas(1, true))["code"], 22);
        ask("n1", write(1));
        assert_eq!(ask("n0", cas(1, false))["type"], "cas_ok");
        assert_eq!(ask("n1", read())["value"], 2);
        assert_eq!(ask("n1", json!({ "type": "ts" }))["code"], 10);
    }

    #[test]
    fn seq_kv_may_be_stale_but_never_goes_backwards_or_behind_an_own_write() {
        let mut was_stale = false;
        for seed in 0..20 {
            let (mut ask, mut last) = (asker(ServiceKind::SeqKv, seed), 0);
            for value in 1..=100 {
                ask("n0", write(value));
                assert_eq!(ask("n0", read())["value"], value);
                let seen = ask("n1", read())["value"].as_u64().unwrap_or(0);
                assert!(seen >= last && value - seen < STATES_KEPT as u64, "{last} {seen} {value}");
                (was_stale, last) = (was_stale || seen < value, seen);
            }
            ask("n1", json!({ "type": "write", "key": "other", "value": 0 }));
            assert_eq!(ask("n1", read())["value"], 100);
        }
        assert!(was_stale);
    }

    #[test]
    fn in_seq_kv_an_update_that_changes_nothing_does_not_bring_its_caller_up_to_date() {
        let same_cas = json!({ "type": "cas", "key": "x", "from": 1, "to": 1 });
        for update in [write(1), same_cas] {
            let happens_in_the_past = |seed| {
                let mut ask = asker(ServiceKind::SeqKv, seed);
                (1..=2).for_each(|value| drop(ask("n0", write(value))));
                let is_done = ask("n1", update.clone())["type"] != "error";
                is_done && ask("n1", read())["value"] == 1 && ask("n0", read())["value"] == 2
            };
            assert!((0..40).any(happens_in_the_past), "{update}");
        }
    }

    #[test]
    fn the_replicas_of_lww_kv_never_agree() {
        let mut ask = asker(ServiceKind::LwwKv, 1);
        ask("n0", write(1));
        let replies: Vec<Value> = (0..200).map(|_| ask("n0", read())).collect();
        assert!(replies[150..].iter().any(|reply| reply["value"] == 1));
        assert!(replies[150..].iter().any(|reply| reply["code"] == 20));
    }

    #[test]
    fn a_cas_creates_no_key_in_lww_kv() {
        let cas = json!({ "type": "cas", "key": "x", "to": 2, "create_if_not_exists": true });
        assert_eq!(asker(ServiceKind::LwwKv, 1)("n0", cas.clone())["code"], 20);
        assert_eq!(asker(ServiceKind::SeqKv, 1)("n0", cas)["type"], "cas_ok");
    }

    #[test]
    fn a_missing_field_counts_as_null() {
        let mut ask = asker(ServiceKind::LinKv, 1);
        assert_eq!(ask("n0", json!({ "type": "write" }))["type"], "write_ok");
        let reply = ask("n0", json!({ "type": "read", "key": null }));
        assert_eq!(reply, json!({ "type": "read_ok", "value": null }));
    }

    #[test]
    fn timestamps_rise() {
        let mut ask = asker(ServiceKind::LinTso, 1);
        assert_eq!([0, 1, 2].map(|_| ask("n0", json!({ "type": "ts" }))["ts"].take()), [0, 1, 2]);
    }
}
