//! The way of a message: latency, partitions, and what its receiver does with it.

use super::{Stop, Test, fraction};
use crate::address::Address;
use crate::options::{Distribution, Options};
use faultline_foreign::{Message, Service, ServiceKind, Workload, excerpt};
use faultline_kernel::{KeyedRng, RngPurpose};
use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// How many bytes of messages may be on their way from a node, and how many may wait for it.
const BACKLOG_BYTES_MAX: usize = 16 << 20;
/// What a message takes beside its line.
const PACKET_BYTES: usize = 128;

pub(super) struct Network {
    pub(super) directory: BTreeMap<String, Address>,
    /// The links that are cut, in order, each with its lower node first.
    pub(super) cut: Vec<[usize; 2]>,
    /// By the time of arrival and the id.
    in_flight: BTreeMap<(u64, u64), Packet>,
    /// For each node, what has come while it is paused or starting, with its bytes.
    held: Vec<(Vec<Packet>, usize)>,
    services: [Service; 4],
    rng: KeyedRng,
    /// Sent and received: between servers, and with a client at one end.
    counts: [[u64; 2]; 2],
}

struct Packet {
    /// Who has written it. A node that forwards a request may name the client as `src`.
    from: Address,
    to: Address,
    has_client: bool,
    line: String,
    /// Where its body begins.
    body_at: usize,
    /// Its place in the recording.
    event: Option<usize>,
}

impl Packet {
    fn body(&self) -> &str {
        &self.line[self.body_at..self.line.len() - 1]
    }

    fn bytes(&self) -> usize {
        PACKET_BYTES + self.line.len()
    }
}

impl Network {
    pub(super) fn new(options: &Options, client_count: usize) -> Self {
        Self {
            directory: Address::directory(&options.node_names, client_count),
            cut: Vec::new(),
            in_flight: BTreeMap::new(),
            held: options.node_names.iter().map(|_| Default::default()).collect(),
            services: ServiceKind::ALL.map(Service::new),
            rng: KeyedRng::new(options.seed, RngPurpose::Choose, &[1]),
            counts: [[0; 2]; 2],
        }
    }

    pub(super) fn next_us(&self) -> u64 {
        self.in_flight.first_key_value().map_or(u64::MAX, |((time, _), _)| *time)
    }

    pub(super) fn server_messages(&self) -> u64 {
        self.counts[0][0]
    }

    pub(super) fn forget_held(&mut self, node: usize) {
        self.held[node] = Default::default();
    }

    /// Maelstrom's `net`.
    pub(super) fn figures(&self, operations: usize) -> Value {
        let figures = |[sent, received]: [u64; 2], is_per_operation: bool| {
            let mut it = json!({ "send-count": sent, "recv-count": received, "msg-count": sent });
            if is_per_operation && operations > 0 {
                it["msgs-per-op"] = (sent as f64 / operations as f64).into();
            }
            it
        };
        let [servers, clients] = self.counts;
        json!({
            "all": figures([servers[0] + clients[0], servers[1] + clients[1]], true),
            "clients": figures(clients, false),
            "servers": figures(servers, true),
            "valid?": true,
        })
    }

    fn latency_us(&mut self, options: &Options) -> u64 {
        let factor = match options.distribution {
            Distribution::Constant => 1.0,
            Distribution::Uniform => 2.0 * fraction(&mut self.rng),
            Distribution::Exponential => -(1.0 - fraction(&mut self.rng)).ln(),
        };
        (options.latency_us as f64 * factor) as u64
    }
}

impl Test<'_, '_> {
    /// Sends a message that `from` has written in the name of `src`.
    pub(super) fn send(
        &mut self,
        [from, src, to]: [Address; 3],
        kind: &str,
        body: &str,
    ) -> Result<(), Stop> {
        let (now_us, has_client) = (self.clock.now_us(), src.is_client() || to.is_client());
        let id = self.network.counts[0][0] + self.network.counts[1][0];
        self.network.counts[usize::from(has_client)][0] += 1;
        let (src, dest) = (self.name(src), self.name(to));
        let line = format!(r#"{{"id":{id},"src":"{src}","dest":"{dest}","body":{body}}}"#);
        if self.options.logs_sends {
            self.say(&format!("send {line}"));
        }
        let event = self.recorder.send(now_us, [from, to], kind, body);
        let body_at = line.len() - 1 - body.len();
        let packet = Packet { from, to, has_client, line, body_at, event };
        // A client's latency would hide anomalies: its operations would overlap more.
        let latency_us = if has_client { 0 } else { self.network.latency_us(self.options) };
        if latency_us == 0 {
            return self.deliver(packet);
        }
        if let Some(node) = payer(&packet) {
            self.nodes[node].bytes_in_flight += packet.bytes();
            if self.nodes[node].bytes_in_flight > BACKLOG_BYTES_MAX {
                let (name, line) = (&self.nodes[node].name, excerpt(&packet.line));
                let text = format!(
                    "{name} floods the network: more than {BACKLOG_BYTES_MAX} bytes are on their \
                     way. The last line is: {line}"
                );
                return Err(self.failure(node, text));
            }
        }
        self.network.in_flight.insert((now_us + latency_us, id), packet);
        Ok(())
    }

    pub(super) fn deliver_due(&mut self) -> Result<(), Stop> {
        let now_us = self.clock.now_us();
        while let Some(entry) =
            self.network.in_flight.first_entry().filter(|it| it.key().0 <= now_us)
        {
            let packet = entry.remove();
            if let Some(node) = payer(&packet) {
                self.nodes[node].bytes_in_flight -= packet.bytes();
            }
            self.deliver(packet)?;
        }
        Ok(())
    }

    /// Gives a node what has come while it was paused or starting.
    pub(super) fn deliver_held(&mut self, node: usize) -> Result<(), Stop> {
        let (packets, _) = std::mem::take(&mut self.network.held[node]);
        packets.into_iter().try_for_each(|packet| self.hand_over(node, &packet))
    }

    fn deliver(&mut self, packet: Packet) -> Result<(), Stop> {
        match packet.to {
            Address::Node(node) => self.deliver_to_node(node, packet),
            Address::Service(service) => {
                self.count_arrival(&packet);
                let request = Message::parse(&packet.line).map_err(|_| self.unfit(&packet))?;
                let Network { services, rng, directory, .. } = &mut self.network;
                let reply = services[service].handle(&request, &mut |count| rng.below_u32(count));
                let ends = [packet.to, packet.to, directory[&reply.dest]];
                self.send(ends, reply.kind(), &reply.body.to_string())
            }
            Address::Client(client) => {
                self.count_arrival(&packet);
                self.deliver_to_client(client, &packet)
            }
        }
    }

    fn deliver_to_node(&mut self, node: usize, packet: Packet) -> Result<(), Stop> {
        let is_blocked = match packet.from {
            Address::Node(from) => {
                // After a restart a node is down until it has been told its neighbours.
                let is_starting = self.nodes[node].starts > 1 && self.nodes[node].setup.is_some();
                is_starting
                    || self.network.cut.binary_search(&[from.min(node), from.max(node)]).is_ok()
            }
            Address::Client(client) => client > 0 && self.nodes[node].setup.is_some(),
            Address::Service(_) => false,
        };
        if is_blocked || self.nodes[node].process.is_none() {
            return Ok(());
        }
        // A node that starts more slowly than the others would get their messages while it is still
        // handling `init`. Its first message shows that it knows its name.
        let is_waking = !self.nodes[node].output.has_sent;
        let is_early = is_waking && matches!(packet.from, Address::Node(_));
        if !self.nodes[node].is_paused && !is_early {
            return self.hand_over(node, &packet);
        }
        // The rest is lost, as in the buffer of a socket. Half of the backlog stays free for what
        // comes while the node catches up.
        let (packets, bytes) = &mut self.network.held[node];
        if *bytes + packet.bytes() <= BACKLOG_BYTES_MAX / 2 {
            *bytes += packet.bytes();
            packets.push(packet);
        }
        Ok(())
    }

    fn hand_over(&mut self, node: usize, packet: &Packet) -> Result<(), Stop> {
        self.count_arrival(packet);
        self.nodes[node].output.allow_answers();
        let Some(process) = &mut self.nodes[node].process else { return Ok(()) };
        process.write_line(&packet.line);
        if process.unread_bytes() <= BACKLOG_BYTES_MAX {
            return Ok(());
        }
        let (name, from) = (&self.nodes[node].name, self.name(packet.from));
        let text = format!(
            "{name} has stopped reading, or is sent more than it can read: more than \
             {BACKLOG_BYTES_MAX} bytes wait for it. The last line, from {from}, is: {}",
            excerpt(&packet.line)
        );
        Err(self.failure(node, text))
    }

    fn deliver_to_client(&mut self, client: usize, packet: &Packet) -> Result<(), Stop> {
        let mut reply: Value =
            serde_json::from_str(packet.body()).map_err(|_| self.unfit(packet))?;
        let msg_id = reply["in_reply_to"].as_u64().filter(|id| self.clients.has_sent(client, *id));
        let Some(msg_id) = msg_id else {
            if let Address::Node(node) = packet.from
                && self.nodes[node].stray_reply.is_none()
            {
                let what = match &reply["in_reply_to"] {
                    Value::String(_) => "has a string as “in_reply_to”, where a number belongs",
                    Value::Number(number) if number.is_f64() => {
                        "has a fraction as “in_reply_to”, where an integer belongs"
                    }
                    _ => "goes to a client, but has no msg_id of that client as “in_reply_to”",
                };
                let node = &mut self.nodes[node];
                node.stray_reply = Some(node.about_line(packet.body().as_bytes(), what));
            }
            return Ok(());
        };
        if packet.to == Address::SETUP {
            return self.go_on_with_setup(msg_id, &reply);
        }
        if let Some(place) = self.clients.awaited(client, msg_id) {
            if self.options.workload == Workload::UniqueIds {
                keep_all_digits(&mut reply, packet.body());
            }
            self.end_operation(place, Some(reply));
        }
        Ok(())
    }

    fn count_arrival(&mut self, packet: &Packet) {
        self.network.counts[usize::from(packet.has_client)][1] += 1;
        self.recorder.arrive(packet.event, self.clock.now_us());
        if self.options.logs_receipts {
            self.say(&format!("recv {}", packet.line));
        }
    }

    /// A message that is JSON, but too deep or too large for a client or a service.
    fn unfit(&mut self, packet: &Packet) -> Stop {
        let (from, line) = (self.name(packet.from), excerpt(&packet.line));
        let text = format!(
            "A message of {from} cannot be read, because it is too long, is nested too deeply, \
             or has a number or a character that is out of range: {line}"
        );
        self.failure(payer(packet).unwrap_or(0), text)
    }
}

/// The node that has caused a message: a service only answers.
fn payer(packet: &Packet) -> Option<usize> {
    match (packet.from, packet.to) {
        (Address::Node(node), _) | (_, Address::Node(node)) => Some(node),
        _ => None,
    }
}

/// Ids of more than 64 bits would be rounded, and neighbours taken for the same.
fn keep_all_digits(reply: &mut Value, body: &str) {
    #[derive(Deserialize)]
    struct Generated<'a> {
        #[serde(borrow)]
        id: &'a RawValue,
    }
    if reply["id"].as_f64().is_some_and(|id| reply["id"].is_f64() && id.abs() >= 9e18)
        && let Ok(Generated { id }) = serde_json::from_str(body)
    {
        reply["id"] = id.get().into();
    }
}
