//! A client. The requests of a run are dealt out to the clients in turn. Each goes to a random
//! server, or to the client's own if it has a session.
//! The last client also keeps the time of the test, and makes the final reads.

use crate::message::{Envelope, Timer, send};
use crate::protocol_info::note;
use crate::{Code, Config, Setup};
use faultline_foreign::error_code::{KEY_DOES_NOT_EXIST, PRECONDITION_FAILED};
use faultline_foreign::{ClientState, Message as Parsed, Operation, Workload};
use faultline_kernel::{
    self as kernel, CowVec, Cx, NodeId, Note, OpKind, Outcome, ShortText, Span, Time,
};
use serde_json::Value;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The memory of a client. It never crashes.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct Client {
    pub(crate) open: Vec<Asked>,
    /// In the order of their ends.
    pub(crate) ended: CowVec<Asked>,
    /// Whether it has ended the test.
    pub(crate) has_ended: bool,
    /// The number of its next request.
    next: u64,
    /// How many requests it has made because of a reply.
    follow_ups: u64,
    /// Where it stands in the logs of each server.
    sessions: BTreeMap<NodeId, ClientState>,
    /// The final polls that wait for the timer [`Timer::Next`].
    delayed: Vec<(NodeId, Value)>,
}

/// A request, and what became of it.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct Asked {
    pub(crate) number: u64,
    pub(crate) client: NodeId,
    pub(crate) node: NodeId,
    pub(crate) at: Time,
    request: Rc<Envelope>,
    pub(crate) ended: Option<Time>,
    pub(crate) reply: Option<Rc<Envelope>>,
}

impl Client {
    pub(crate) fn boot(cx: &mut impl Cx<Code>) -> Self {
        let config = &cx.config().config;
        let place = cx.me().0 - config.nodes;
        // At one time the others come first, so none of their requests is open at the end.
        if place + 1 == config.clients {
            let first = config.final_reads_at().map_or(config.end(), |_| config.time_limit);
            cx.set_timer(Timer::Phase, first.since(cx.now()));
        }
        let client = Self { next: place.into(), ..Self::default() };
        client.wait_for_next(cx);
        client
    }

    pub(crate) fn on_timer(&mut self, timer: Timer, cx: &mut impl Cx<Code>) {
        match timer {
            Timer::Next if !self.delayed.is_empty() => {
                for (node, request) in std::mem::take(&mut self.delayed) {
                    self.follow_up(node, request, cx);
                }
            }
            Timer::Next => {
                let setup = cx.config();
                // In the history of a register or a session, a client has one operation at a time.
                if self.open.is_empty() || !(has_registers(setup) || setup.config.has_sessions()) {
                    let (_, node) = setup.plan(self.next);
                    let planned = setup.requests()[self.next as usize].clone();
                    let request = self.sessions.entry(node).or_default().prepare(planned);
                    self.ask(self.next, node, request, cx);
                }
                self.next += u64::from(cx.config().config.clients);
                self.wait_for_next(cx);
            }
            Timer::Timeout(number) => self.end(number.into(), None, cx),
            Timer::Phase => self.next_phase(cx),
            Timer::Program(_) => {}
        }
    }

    /// A reply that comes too late or twice is ignored. Any server may give it.
    pub(crate) fn on_reply(&mut self, reply: Rc<Envelope>, cx: &mut impl Cx<Code>) {
        if let Some(number) = reply.in_reply_to.and_then(|id| id.checked_sub(1)) {
            self.end(number, Some(reply), cx);
        }
    }

    fn wait_for_next(&self, cx: &mut impl Cx<Code>) {
        if self.next < cx.config().config.request_count() {
            cx.set_timer(Timer::Next, cx.config().plan(self.next).0.since(cx.now()));
        }
    }

    fn next_phase(&mut self, cx: &mut impl Cx<Code>) {
        let (config, now) = (cx.config().config.clone(), cx.now());
        match config.final_reads_at() {
            Some(reads) if now < reads => {
                cx.note(|| Note::new(note::RESTS, &[reads.since(now).into()]));
                cx.set_timer(Timer::Phase, reads.since(now));
            }
            Some(reads) if now == reads => {
                cx.note(|| Note::new(note::READS, &[]));
                (0..config.nodes).for_each(|node| self.ask_finally(NodeId(node), cx));
                cx.set_timer(Timer::Phase, config.end().since(now));
            }
            _ => {
                cx.note(|| Note::new(note::ENDS, &[]));
                self.has_ended = true;
            }
        }
    }

    /// It cannot know which requests of the other clients were made, so it waits for all messages.
    fn ask_finally(&mut self, node: NodeId, cx: &mut impl Cx<Code>) {
        let setup = cx.config();
        let session = self.sessions.entry(node).or_default();
        if let Some(request) = session.final_request(&setup.config.plan, setup.requests()) {
            self.ask(setup.config.request_count() + u64::from(node.0), node, request, cx);
        }
    }

    /// Makes a request that was not planned. Its number follows those of the final reads.
    fn follow_up(&mut self, node: NodeId, request: Value, cx: &mut impl Cx<Code>) {
        let config = &cx.config().config;
        let own = self.follow_ups * u64::from(config.clients) + u64::from(cx.me().0);
        self.follow_ups += 1;
        self.ask(config.request_count() + own, node, request, cx);
    }

    /// The `msg_id` of a request is one more than its number.
    fn ask(&mut self, number: u64, node: NodeId, mut body: Value, cx: &mut impl Cx<Code>) {
        let (setup, client) = (cx.config(), cx.me());
        let (src, dest) = (setup.config.name(client), setup.config.name(node));
        body["msg_id"] = (number + 1).into();
        let message = Parsed { src, dest, body };
        let request = Envelope::of(&message);
        cx.set_timer(Timer::Timeout(number as u32), setup.config.timeout);
        send(node, Rc::clone(&request), false, cx);
        if has_registers(cx.config()) {
            cx.begin_operation(call(&message.body));
        }
        self.open.push(Asked {
            number,
            client,
            node,
            at: cx.now(),
            request,
            ended: None,
            reply: None,
        });
    }

    fn end(&mut self, number: u64, reply: Option<Rc<Envelope>>, cx: &mut impl Cx<Code>) {
        let Some(place) = self.open.iter().position(|asked| asked.number == number) else { return };
        let asked = Asked { ended: Some(cx.now()), reply, ..self.open.remove(place) };
        cx.cancel_timer(Timer::Timeout(number as u32));
        if asked.reply.is_none() {
            let waited = cx.config().config.timeout;
            cx.note(|| Note::new(note::GIVES_UP, &[asked.node.into(), waited.into()]));
        }
        if has_registers(cx.config()) {
            cx.end_operation(response(&asked.operation(cx.config())));
        }
        if cx.config().config.workload() == Workload::Kafka {
            self.go_on(&asked, cx);
        }
        self.ended.push(asked);
    }

    /// Commits what was polled, or polls again at the end. While the servers rest it asks nothing.
    fn go_on(&mut self, asked: &Asked, cx: &mut impl Cx<Code>) {
        let setup = cx.config();
        let operation = asked.operation(setup);
        let session = self.sessions.entry(asked.node).or_default();
        match session.after(&setup.config.plan, &operation) {
            Some(next) if next.delay_us > 0 => {
                if self.delayed.is_empty() {
                    cx.set_timer(Timer::Next, Span(next.delay_us));
                }
                self.delayed.push((asked.node, next.request));
            }
            Some(next) if operation.is_final || cx.now() < setup.config.time_limit => {
                self.follow_up(asked.node, next.request, cx);
            }
            _ => {}
        }
    }
}

impl Asked {
    /// As the checkers read it.
    pub(crate) fn operation(&self, setup: &Setup) -> Operation {
        Operation {
            client: setup.config.name(self.client),
            node: setup.config.name(self.node),
            request: self.request.parsed().body,
            asked_us: self.at.0,
            ended_us: self.ended.map(|ended| ended.0),
            reply: self.reply.as_ref().map(|reply| reply.parsed().body),
            is_final: self.is_final(&setup.config),
        }
    }

    fn is_final(&self, config: &Config) -> bool {
        config.final_reads_at().is_some_and(|reads| self.at >= reads)
    }
}

fn has_registers(setup: &Setup) -> bool {
    setup.config.workload() == Workload::LinKv
}

/// A request to a register, for the view of the clients.
fn call(request: &Value) -> kernel::Operation {
    let field = |name: &str| value(&request[name]);
    let kind = match request["type"].as_str() {
        Some("write") => OpKind::Write(field("value")),
        Some("cas") => OpKind::CompareAndSet(field("from"), field("to")),
        _ => OpKind::Read,
    };
    kernel::Operation { key: field("key"), kind, name: None }
}

fn response(operation: &Operation) -> Outcome {
    match (operation.kind(), operation.result(), operation.error_code()) {
        ("read", Some(reply), _) => Outcome::Found(value(&reply["value"])),
        ("read", None, Some(KEY_DOES_NOT_EXIST)) => Outcome::Found(kernel::Value::Nothing),
        ("cas", None, Some(KEY_DOES_NOT_EXIST | PRECONDITION_FAILED)) => Outcome::Mismatch,
        _ => match operation.outcome() {
            faultline_foreign::Outcome::Ok => Outcome::Done,
            faultline_foreign::Outcome::Failed => Outcome::Refused,
            faultline_foreign::Outcome::Unknown => Outcome::Unknown,
        },
    }
}

fn value(json: &Value) -> kernel::Value {
    match json.as_u64() {
        Some(number) => number.into(),
        None if json.is_null() => kernel::Value::Nothing,
        None => ShortText::new(&json.to_string()).into(),
    }
}
