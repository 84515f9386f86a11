//! Multicast: on which order do the processes agree? (Skeen's algorithm; Birman and Joseph 1987)

use super::run_values::{Noted, as_node, as_number, as_text, notes, view};
use super::writing::{headings, node, process, row, row_of, step, with_commas};
use crate::problem::answer::Requirement;
use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::{list, text};
use crate::problem::{Given, Item, Kind, Part, Problem};
use faultline_scenario::Error;
use faultline_session::HeadlessRun;
use serde::Serialize;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "total-order-delivery",
    version: 1,
    protocol: "multicast",
    concepts: &["total-order", "ordered-multicast"],
    generate,
};

const NAMES: [&str; 4] = ["a", "b", "c", "d"];
const PROCESSES: usize = 3;
/// By then every message has arrived everywhere.
const ARRIVED_MS: u64 = 90;
/// Proposals take so long that nothing is agreed before that.
const LATENCY_US: u64 = 80_000;
const END_MS: u64 = 250;

struct Message {
    name: &'static str,
    sender: usize,
    /// When each process gets it. For the sender, that is when it is sent.
    arrives: [u64; PROCESSES],
}

#[derive(Serialize)]
struct Instance {
    /// The order in which each process receives the messages.
    arrivals: Vec<Vec<&'static str>>,
}

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let Some(messages) = draw(random) else { return Ok(None) };
    let arrivals: Vec<_> = (0..PROCESSES).map(|index| arrivals(&messages, index)).collect();
    if (1..PROCESSES).any(|index| arrivals[..index].contains(&arrivals[index])) {
        return Ok(None);
    }
    let mut script = script(&messages)?;
    let run = script.play(END_MS)?;
    let strip = view(&run, 0).strip;
    let order: Vec<&str> = strip.iter().map(|cell| cell.text.as_str()).collect();
    // Ties make the last process's order the most likely one.
    if order == arrivals[PROCESSES - 1] {
        return Ok(None);
    }
    let mut agreed = Vec::new();
    for note in notes(&run, "agrees") {
        agreed.push((as_text(note.value("text"))?, as_number(note.value("clock"))?));
    }
    agreed.sort();
    let numbers: Vec<u64> = agreed.iter().map(|(_, number)| *number).collect();
    let explanation = explain(&run, &arrivals[0], &order, &mut script)?;
    let rows = arrivals.iter().enumerate().map(|(index, names)| row(process(index), names));
    let places =
        (1..=NAMES.len()).map(|it| text!("problem-total-order-delivery-place", place = it));
    Ok(Some(Problem {
        statement: text!("problem-total-order-delivery-statement"),
        given: vec![Given::table(
            text!("problem-total-order-delivery-caption"),
            headings(String::new(), places),
            rows.collect(),
        )],
        question: text!("problem-total-order-delivery-question"),
        instance: json!(Instance { arrivals }),
        parts: vec![
            Part::vector(&numbers).labelled(text!("problem-total-order-delivery-numbers")),
            Part::order(NAMES.map(Item::plain).into(), order)
                .requiring(Requirement::AllItems)
                .labelled(text!("problem-total-order-delivery-order")),
        ],
        explanation,
        solution: script.scenario()?,
    }))
}

fn draw(random: &mut Random) -> Option<Vec<Message>> {
    let twice = random.index(PROCESSES);
    let senders = random.shuffled((0..PROCESSES).chain([twice]));
    let mut messages: Vec<Message> = Vec::new();
    for (number, (name, sender)) in (1..).zip(random.shuffled(NAMES).into_iter().zip(senders)) {
        let sent = 10 * number;
        // The arrivals of different messages differ modulo 5, so they never coincide.
        let mut arrives = [sent + number; PROCESSES].map(|time| time + 5 * random.between(1, 8));
        arrives[sender] = sent;
        // The protocol would delay its proposal for a message that overtook one of the same sender.
        let overtakes = |other: &Message| (0..PROCESSES).any(|at| arrives[at] < other.arrives[at]);
        if messages.iter().any(|other| other.sender == sender && overtakes(other)) {
            return None;
        }
        messages.push(Message { name, sender, arrives });
    }
    Some(messages)
}

fn arrivals(messages: &[Message], process: usize) -> Vec<&'static str> {
    let mut messages: Vec<&Message> = messages.iter().collect();
    messages.sort_by_key(|message| message.arrives[process]);
    messages.iter().map(|message| message.name).collect()
}

fn script(messages: &[Message]) -> Result<Script, Error> {
    let config = json!({ "servers": PROCESSES, "order": 4, "compare_ms": 60_000 });
    let mut script = Script::new(KIND.protocol, config)?;
    script.name_nodes(PROCESSES, process);
    script.usual_latency(LATENCY_US);
    for &Message { name, sender, arrives } in messages {
        let sent = arrives[sender];
        for to in (0..PROCESSES).filter(|to| *to != sender) {
            script.link_latency(sent, sender, to, (arrives[to] - sent) * 1_000);
            script.link_latency(sent + 1, sender, to, LATENCY_US);
        }
        script.request(sent, node(sender), json!({ "post": name }));
    }
    Ok(script)
}

/// A number with the process that proposed it, such as `3.2`.
fn timestamp(note: &Noted, proposer: usize) -> Result<String, Error> {
    Ok(format!("{}.{}", as_number(note.value("clock"))?, proposer + 1))
}

/// Adds the steps of the worked solution, and returns its conclusion.
fn explain(
    run: &HeadlessRun,
    first_arrivals: &[&str],
    order: &[&str],
    script: &mut Script,
) -> Result<String, Error> {
    let arrivals = list(first_arrivals.iter().map(|name| format!("*{name}*")));
    step!(
        script,
        ARRIVED_MS,
        "problem-total-order-delivery-propose",
        [row_of(0)],
        arrivals = arrivals
    );
    let mut proposals = notes(run, "proposes");
    proposals.sort_by_key(|note| note.node);
    let mut agreed = Vec::new();
    for note in notes(run, "agrees") {
        let name = as_text(note.value("text"))?;
        let highest = timestamp(&note, as_node(note.value("of"))?)?;
        let proposed = proposals.iter().filter(|it| it.value("text") == note.value("text"));
        let proposed = proposed.map(|it| timestamp(it, it.node)).collect::<Result<Vec<_>, _>>()?;
        step!(
            script,
            note.at_ms + 1,
            "problem-total-order-delivery-agree",
            [row_of(note.node)],
            name = name.as_str(),
            sender = process(note.node),
            proposed = list(proposed),
            highest = highest.as_str(),
        );
        agreed.push((order.iter().position(|it| *it == name), format!("*{name}* ({highest})")));
    }
    agreed.sort();
    Ok(step!(
        script,
        END_MS,
        "problem-total-order-delivery-deliver",
        (0..PROCESSES).map(node),
        order = with_commas(agreed.iter().map(|(_, message)| message)),
    ))
}
