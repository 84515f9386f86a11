//! Plays `tests/cases.txt` and writes down what the programs do, natively and in browsers.
//!
//! A case is a line `=== NAME`, a program, and steps. The node is `n0` of three, and gets `init`.
//!
//! | step | what happens |
//! |---|---|
//! | `> SENDER BODY` | a message arrives |
//! | `> wait MS` | time passes, and timers run out |
//! | `> restart` | the node crashes, and starts with its disk |

use faultline_foreign::host::{Call, Effect, Host, Instance, Stimulus};
use std::collections::BTreeMap;

const CASES: &str = include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cases.txt"));
const INIT: &str = r#"{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1","n2"]}"#;

/// Of more effects of a step, and of longer ones, a hash stands for the rest.
const EFFECTS_SHOWN: usize = 40;
const CHARACTERS_SHOWN: usize = 200;

/// The name and the text of each case.
pub fn cases() -> impl Iterator<Item = (&'static str, &'static str)> {
    CASES.split("\n=== ").skip(1).filter_map(|case| case.split_once('\n'))
}

/// Each step of a case with its fuel and its effects.
pub fn play(host: &dyn Host, case: &str) -> Result<String, String> {
    let mut parts = case.trim_end().split("\n> ");
    let program = parts.next().unwrap_or_default();
    let mut node = Node {
        instance: host.instance()?,
        now_us: 0,
        timers: BTreeMap::new(),
        disk: BTreeMap::new(),
        effects: Vec::new(),
        fuel: 0,
        has_failed: false,
    };
    node.start(program);
    let mut text = node.report("start");
    for step in parts {
        match step.split_once(' ') {
            Some(("wait", ms)) => node.wait(ms.parse().map_err(|_| step)?),
            Some((sender, body)) => node.receive(sender, body),
            None => {
                (node.instance, node.has_failed) = (host.instance()?, false);
                node.start(program);
            }
        }
        text += &node.report(step);
    }
    Ok(text)
}

struct Node {
    instance: Box<dyn Instance>,
    now_us: u64,
    /// When each runs out.
    timers: BTreeMap<u32, u64>,
    disk: BTreeMap<String, String>,
    /// Since the last report.
    effects: Vec<String>,
    fuel: u64,
    has_failed: bool,
}

impl Node {
    fn start(&mut self, program: &str) {
        self.timers.clear();
        let disk = self.disk.clone().into_iter().collect();
        self.call(Stimulus::Start { program: program.into(), disk, seed: 7 + (self.now_us << 32) });
        self.receive("c0", INIT);
    }

    fn receive(&mut self, sender: &str, body: &str) {
        self.call(Stimulus::Line(format!(r#"{{"src":"{sender}","dest":"n0","body":{body}}}"#)));
    }

    fn wait(&mut self, ms: u64) {
        let end = self.now_us + ms * 1000;
        while let Some(at) = self.timers.values().copied().min().filter(|at| *at <= end) {
            self.now_us = at;
            let due: Vec<u32> =
                self.timers.iter().filter(|it| *it.1 == at).map(|it| *it.0).collect();
            for timer in due {
                if self.timers.remove(&timer).is_some() {
                    self.call(Stimulus::Timer(timer));
                }
            }
        }
        self.now_us = end;
    }

    fn call(&mut self, stimulus: Stimulus) {
        if self.has_failed {
            return;
        }
        let at = |line: Option<u32>| line.map_or(String::new(), |line| format!(" in line {line}"));
        for effect in self.instance.call(&Call { now_us: self.now_us, stimulus }) {
            self.effects.push(match effect {
                Effect::Output { text, line } => format!("sends{}: {text}", at(line)),
                Effect::Log { text, line } => format!("logs{}: {text}", at(line)),
                Effect::Show(json) => format!("shows {json}"),
                Effect::SetTimer { timer, after_us } => {
                    self.timers.insert(timer, self.now_us + after_us);
                    format!("sets timer {timer} to {after_us} µs")
                }
                Effect::CancelTimer(timer) => {
                    self.timers.remove(&timer);
                    format!("stops timer {timer}")
                }
                Effect::Save { key, value: Some(value) } => {
                    self.disk.insert(key.clone(), value.clone());
                    format!("saves {key}: {value}")
                }
                Effect::Save { key, value: None } => {
                    self.disk.remove(&key);
                    format!("removes {key}")
                }
                Effect::Fail { reason, line } => {
                    self.has_failed = true;
                    format!("fails{}: {reason}", at(line))
                }
            });
        }
        self.fuel += self.instance.fuel_used();
    }

    fn report(&mut self, step: &str) -> String {
        let mut effects = std::mem::take(&mut self.effects);
        if effects.len() > EFFECTS_SHOWN {
            let middle: Vec<String> = effects.drain(2..effects.len() - 1).collect();
            effects.insert(2, format!("… {} more, {}", middle.len(), hash(&middle.concat())));
        }
        let mut text = format!("> {step} ({} fuel)\n", std::mem::take(&mut self.fuel));
        for effect in effects {
            text += &match effect.char_indices().nth(CHARACTERS_SHOWN) {
                Some((end, _)) => format!("  {}… {}\n", &effect[..end], hash(&effect)),
                None => format!("  {effect}\n"),
            };
        }
        text
    }
}

/// FNV-1a.
fn hash(text: &str) -> String {
    let step = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    format!("#{:08x}", text.bytes().fold(0x811c_9dc5, step))
}
