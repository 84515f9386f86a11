//! An engine whose programs are written in Rust. The first word of a program's text chooses one.

use faultline_foreign::host::{Call, Effect, Host, Instance, Stimulus};
use serde_json::{Value, json};
use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The lines at which the programs say that they reply, send, log and fail.
pub(super) const REPLY_LINE: u32 = 10;
pub(super) const SEND_LINE: u32 = 20;
pub(super) const LOG_LINE: u32 = 30;
pub(super) const FAILURE_LINE: u32 = 40;

const GOSSIP_US: u64 = 200_000;

/// It counts what it is asked to do.
#[derive(Clone, Default)]
pub(super) struct RustHost {
    pub(super) calls: Rc<Cell<u64>>,
    pub(super) alive: Rc<Cell<usize>>,
}

#[derive(Default)]
struct Node {
    host: RustHost,
    program: String,
    /// The words of its text.
    words: Vec<String>,
    name: String,
    peers: Vec<String>,
    seen: BTreeSet<u64>,
    count: u64,
    registers: BTreeMap<String, Value>,
    /// The requests that were passed on to a service, by the number of that message.
    passed_on: BTreeMap<u64, Value>,
    /// The request that it answers late.
    init: Option<Value>,
    effects: Vec<Effect>,
}

impl Host for RustHost {
    fn instance(&self) -> Result<Box<dyn Instance>, String> {
        self.alive.set(self.alive.get() + 1);
        let mut node = Node::default();
        node.host = self.clone();
        Ok(Box::new(node))
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.host.alive.set(self.host.alive.get().saturating_sub(1));
    }
}

impl Instance for Node {
    fn call(&mut self, call: &Call) -> Vec<Effect> {
        self.host.calls.set(self.host.calls.get() + 1);
        match &call.stimulus {
            Stimulus::Start { program, disk, .. } => self.start(program, disk),
            Stimulus::Timer(timer) => self.on_timer(*timer),
            Stimulus::Line(line) => self.on_message(&line.parse().expect("it is JSON")),
        }
        if self.program == "gossip" {
            self.effects.push(Effect::Show(json!({ "seen": self.seen }).to_string()));
        }
        std::mem::take(&mut self.effects)
    }
}

impl Node {
    fn start(&mut self, program: &str, disk: &[(String, String)]) {
        program.split(' ').next().unwrap_or_default().clone_into(&mut self.program);
        self.words = program.split(' ').map(str::to_owned).collect();
        if let Some((_, seen)) = disk.first() {
            self.seen = serde_json::from_str(seen).expect("it wrote a list");
        }
        if matches!(&*self.program, "gossip" | "forgetful-gossip" | "timer-bomb") {
            self.effects.push(Effect::SetTimer { timer: 0, after_us: GOSSIP_US });
        }
    }

    fn on_timer(&mut self, timer: u32) {
        if let Some(init) = self.init.take() {
            return self.reply(&init, json!({}));
        }
        if self.program == "greedy" {
            return self.send("lin-kv", &json!({ "type": "read", "key": 1 }));
        }
        if self.program == "timer-bomb" {
            let set = |timer| Effect::SetTimer { timer, after_us: 0 };
            return self.effects.extend([set(2 * timer + 1), set(2 * timer + 2)]);
        }
        self.tell_all(&json!({ "type": "gossip", "values": self.seen }));
        self.effects.push(Effect::SetTimer { timer, after_us: GOSSIP_US });
    }

    fn on_message(&mut self, message: &Value) {
        let body = &message["body"];
        let kind = body["type"].as_str().expect("it has a type");
        match (&*self.program.clone(), kind) {
            ("deaf", _) | ("silent", "echo" | "broadcast") => {}
            ("late", "init") => {
                self.name = body["node_id"].as_str().expect("a name").to_owned();
                self.init = Some(message.clone());
                self.effects.push(Effect::SetTimer { timer: 0, after_us: 500_000 });
            }
            (_, "init") => {
                self.name = body["node_id"].as_str().expect("a name").to_owned();
                self.peers = serde_json::from_value(body["node_ids"].clone()).expect("names");
                self.peers.retain(|peer| *peer != self.name);
                self.reply(message, json!({}));
            }
            ("no-topology", "topology") => {
                self.reply(message, json!({ "type": "error", "code": 10 }))
            }
            (_, "topology") => self.reply(message, json!({})),
            ("throws", _) if self.count == 2 => {
                let reason = "TypeError: it is undefined".to_owned();
                self.effects.push(Effect::Fail { reason, line: Some(FAILURE_LINE) });
            }
            ("prints", _) => self.write("got it".to_owned(), FAILURE_LINE),
            ("stray", _) => self.send("n99", &json!({ "type": "hello" })),
            ("storm", _) => self.tell_all(&json!({ "type": "storm" })),
            ("narcissus", _) => (0..2).for_each(|_| self.send(&self.name.clone(), body)),
            ("hoarder", _) => self.effects.push(Effect::Show("x".repeat(9 << 20))),
            ("greedy", _) => self.read_much(kind, body),
            ("proxy", _) => self.pass_on(message),
            _ => self.serve(kind, message),
        }
    }

    /// Writes a large value, reads it under the name and as often as its text says, and later once
    /// more. It logs the replies.
    fn read_much(&mut self, kind: &str, body: &Value) {
        if kind == "echo" {
            let write = json!({ "type": "write", "key": 1, "value": "x".repeat(1_000_000) });
            return self.send("lin-kv", &write);
        }
        let text = body["text"].as_str().unwrap_or(kind).to_owned();
        self.effects.push(Effect::Log { text, line: None });
        if kind == "write_ok" {
            let body = json!({ "type": "read", "key": 1 });
            let line = json!({ "src": self.words[2], "dest": "lin-kv", "body": body }).to_string();
            for _ in 0..self.words[3].parse().expect("it is a number") {
                self.write(line.clone(), SEND_LINE);
            }
            self.effects.push(Effect::SetTimer { timer: 0, after_us: GOSSIP_US });
        }
    }

    fn serve(&mut self, kind: &str, message: &Value) {
        let body = &message["body"];
        let key = body["key"].to_string();
        let reply = match kind {
            "echo" if self.program == "wrong-echo" => json!({ "echo": "what?" }),
            "echo" => {
                self.count += 1;
                let text = format!("echo number {}", self.count);
                self.effects.push(Effect::Log { text, line: Some(LOG_LINE) });
                json!({ "echo": body["echo"] })
            }
            "generate" => {
                self.count += 1;
                let name = if self.program == "same-ids" { "" } else { &self.name };
                json!({ "id": format!("{name}-{}", self.count) })
            }
            "broadcast" => {
                self.learn(&json!([body["message"]]));
                if self.program == "once" {
                    self.tell_all(&json!({ "type": "gossip", "values": [body["message"]] }));
                }
                json!({})
            }
            "gossip" => return self.learn(&body["values"]),
            "add" => {
                self.count += body["delta"].as_u64().expect("a number");
                json!({})
            }
            "write" | "cas" => {
                let is_done = kind == "write" || self.registers.get(&key) == Some(&body["from"]);
                let value = body.get("value").unwrap_or(&body["to"]).clone();
                self.registers.extend(is_done.then_some((key, value)));
                if is_done { json!({}) } else { json!({ "type": "error", "code": 22 }) }
            }
            _ if body.get("key").is_some() => json!({ "value": self.registers.get(&key) }),
            _ if self.program == "alone" => json!({ "value": self.count }),
            _ => json!({ "messages": self.seen }),
        };
        self.reply(message, reply);
    }

    fn learn(&mut self, values: &Value) {
        let before = self.seen.len();
        self.seen.extend(values.as_array().expect("a list").iter().filter_map(Value::as_u64));
        if self.program == "gossip" && self.seen.len() > before {
            let value = Some(json!(self.seen).to_string());
            self.effects.push(Effect::Save { key: "seen".to_owned(), value });
        }
    }

    fn pass_on(&mut self, message: &Value) {
        let mut body = message["body"].clone();
        if let Some(number) = body["in_reply_to"].as_u64() {
            if let Some(request) = self.passed_on.remove(&number) {
                self.reply(&request, body);
            }
            return;
        }
        // The number of a client's request is never used again, not even after a crash.
        self.passed_on.insert(body["msg_id"].as_u64().expect("a number"), message.clone());
        body["passed_on_by"] = self.name.as_str().into();
        self.send("lin-kv", &body);
    }

    fn reply(&mut self, request: &Value, mut body: Value) {
        let kind = format!("{}_ok", request["body"]["type"].as_str().expect("it has a type"));
        body["type"] = body.get("type").cloned().unwrap_or(kind.into());
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        let message = json!({ "src": self.name, "dest": request["src"], "body": body });
        self.write(message.to_string(), REPLY_LINE);
    }

    fn tell_all(&mut self, body: &Value) {
        self.peers.clone().iter().for_each(|peer| self.send(peer, body));
    }

    fn send(&mut self, to: &str, body: &Value) {
        self.write(json!({ "src": self.name, "dest": to, "body": body }).to_string(), SEND_LINE);
    }

    fn write(&mut self, text: String, line: u32) {
        self.effects.push(Effect::Output { text, line: Some(line) });
    }
}
