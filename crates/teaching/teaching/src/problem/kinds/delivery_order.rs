//! Multicast: in which order does a process deliver under FIFO order, or under causal order?
//! (Birman, Schiper and Stephenson 1991)

use super::run_values::{as_text, missing, notes};
use super::writing::{headings, node, process, row, step, with_commas};
use crate::problem::answer::Requirement;
use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::{list, text};
use crate::problem::{Given, Item, Kind, Part, Problem};
use faultline_scenario::Error;
use serde::Serialize;
use serde_json::json;

pub(super) const FIFO: Kind = Kind {
    id: "fifo-delivery",
    version: 1,
    protocol: "multicast",
    concepts: &["ordered-multicast"],
    generate: |random| generate(random, Order::Fifo),
};

pub(super) const CAUSAL: Kind = Kind {
    id: "causal-delivery",
    version: 1,
    protocol: "multicast",
    concepts: &["causal-order", "ordered-multicast"],
    generate: |random| generate(random, Order::Causal),
};

const NAMES: [&str; 6] = ["a", "b", "c", "d", "e", "f"];
/// The first two processes send, and the question is about the third.
const OBSERVER: usize = 2;
const END_MS: u64 = 130;

/// The values of the protocol's knob `order`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Order {
    Fifo = 1,
    Causal = 2,
}

#[derive(Serialize)]
struct Message {
    name: &'static str,
    sender: usize,
    sent: u64,
    /// When it reaches the other sender, which never has to hold it back.
    reaches_peer: u64,
    /// When it reaches the observer.
    arrives: u64,
}

struct Delivery<'a> {
    at_ms: u64,
    message: &'a Message,
}

impl Order {
    fn id(self) -> &'static str {
        if self == Self::Fifo { "fifo" } else { "causal" }
    }

    /// Whether `first` has to be delivered before `second`.
    fn requires(self, first: &Message, second: &Message) -> bool {
        match first.sender == second.sender {
            true => first.sent < second.sent,
            false => self == Self::Causal && first.reaches_peer < second.sent,
        }
    }
}

fn generate(random: &mut Random, order: Order) -> Result<Option<Problem>, Error> {
    let Some(messages) = draw(random, order) else { return Ok(None) };
    let mut script = script(&messages, order)?;
    let mut deliveries = Vec::new();
    for note in notes(&script.play(END_MS)?, "delivers").iter().filter(|it| it.node == OBSERVER) {
        let name = as_text(note.value("text"))?;
        let message = messages.iter().find(|it| it.name == name).ok_or_else(|| missing(&name))?;
        deliveries.push(Delivery { at_ms: note.at_ms, message });
    }
    // Two unrelated messages that are released together could be delivered in either order.
    let is_forced = deliveries.is_sorted_by(|first, second| {
        first.at_ms < second.at_ms || order.requires(first.message, second.message)
    });
    if !is_forced || deliveries.is_sorted_by_key(|delivery| delivery.message.sent) {
        return Ok(None);
    }
    let explanation = explain(&deliveries, order, &mut script);
    let right = deliveries.iter().map(|delivery| delivery.message.name);
    Ok(Some(Problem {
        statement: text!("problem-delivery-statement", order = order.id()),
        given: vec![table(&messages)],
        question: text!("problem-delivery-question"),
        instance: json!({ "messages": messages }),
        parts: vec![
            Part::order(NAMES.map(Item::plain).into(), right).requiring(Requirement::AllItems),
        ],
        explanation,
        solution: script.scenario()?,
    }))
}

fn draw(random: &mut Random, order: Order) -> Option<Vec<Message>> {
    let peer_delays = [random.pick(&[5, 15, 25]), random.pick(&[5, 15, 25])];
    let senders = random.shuffled([0, 0, 0, 1, 1, 1]);
    let mut messages: Vec<Message> = Vec::new();
    for (name, sender) in random.shuffled(NAMES).into_iter().zip(senders) {
        let sent = 10 * (messages.len() as u64 + 1);
        let mut times: Vec<u64> = (sent + 8..sent + 60).step_by(10).collect();
        times.retain(|time| messages.iter().all(|other| other.arrives != *time));
        let (reaches_peer, arrives) = (sent + peer_delays[sender], random.pick(&times));
        messages.push(Message { name, sender, sent, reaches_peer, arrives });
    }
    let held_back = |order: Order| {
        let waits = |message: &&Message| {
            messages.iter().any(|it| it.arrives > message.arrives && order.requires(it, message))
        };
        messages.iter().filter(waits).count()
    };
    // A student who confuses the two orders gets another answer.
    let orders_differ = held_back(Order::Causal) > held_back(Order::Fifo);
    (orders_differ && held_back(order) >= 2).then_some(messages)
}

fn script(messages: &[Message], order: Order) -> Result<Script, Error> {
    let config = json!({ "servers": 3, "order": order as u8, "compare_ms": 60_000 });
    let mut script = Script::new(FIFO.protocol, config)?;
    script.name_nodes(3, process);
    script.usual_latency(40_000);
    script.set("premise", json!(["order"]));
    for &Message { name, sender, sent, reaches_peer, arrives } in messages {
        script.link_latency(sent, sender, 1 - sender, (reaches_peer - sent) * 1_000);
        script.link_latency(sent, sender, OBSERVER, (arrives - sent) * 1_000);
        script.request(sent, node(sender), json!({ "post": name }));
    }
    Ok(script)
}

fn table(messages: &[Message]) -> Given {
    let rows = messages.iter().map(|message| {
        let mut cells = [message.reaches_peer, message.reaches_peer, message.arrives]
            .map(|time| text!("problem-delivery-arrives", time = time));
        cells[message.sender] = text!("problem-delivery-sent", time = message.sent);
        row(message.name, cells)
    });
    let columns = headings(String::new(), (0..=OBSERVER).map(process));
    Given::table(text!("problem-delivery-caption"), columns, rows.collect())
}

/// Adds a step for each arrival, and returns a summary.
fn explain(deliveries: &[Delivery<'_>], order: Order, script: &mut Script) -> String {
    let name = |delivery: &Delivery<'_>| format!("*{}*", delivery.message.name);
    let mut arrivals: Vec<&Delivery<'_>> = deliveries.iter().collect();
    arrivals.sort_by_key(|delivery| delivery.message.arrives);
    let mut sentences = Vec::new();
    for &Delivery { at_ms, message } in arrivals {
        let (now, all) = (message.arrives, || deliveries.iter());
        let awaited = all().filter(|it| it.at_ms > now && order.requires(it.message, message));
        let awaited = list(awaited.map(name));
        let released: Vec<String> = all().filter(|it| it.at_ms == now).skip(1).map(name).collect();
        let is_held = at_ms > now;
        let overtakes_cause = |&(place, it): &(usize, &Delivery<'_>)| {
            let is_cause = |later: &Delivery<'_>| Order::Causal.requires(later.message, it.message);
            it.at_ms == now && deliveries[place + 1..].iter().any(is_cause)
        };
        step!(
            script,
            now + 1,
            if is_held { "problem-delivery-held" } else { "problem-delivery-delivered" },
            [node(OBSERVER).to_string()],
            order = order.id(),
            name = message.name,
            sender = process(message.sender),
            time = now,
            awaited = awaited.as_str(),
            early = all().enumerate().filter(overtakes_cause).count(),
            count = released.len(),
            released = list(&released),
            delivered = with_commas(all().filter(|it| it.at_ms <= now).map(name)),
        );
        if is_held {
            let name = message.name;
            sentences.push(text!(
                "problem-delivery-waits",
                name = name,
                awaited = awaited,
                time = at_ms
            ));
        }
    }
    sentences.push(text!("problem-delivery-others"));
    sentences.join(" ")
}
