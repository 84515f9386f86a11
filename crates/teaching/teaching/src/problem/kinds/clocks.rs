//! Logical time: timestamps, concurrent events and consistent cuts (Lamport 1978; Mattern 1989).

use super::clock_diagram::{Computation, EVENTS_PER_PROCESS, Solution, given};
use crate::problem::random::Random;
use crate::problem::texts::{list, text};
use crate::problem::{Item, Kind, Part, Problem};
use faultline_picture::event_diagram::Relation;
use faultline_scenario::Error;
use faultline_scenario::diagram::{Ask, BEYOND_CUT, Clock, Diagram, Event, PROTOCOL};
use faultline_scenario::words::plain;
use serde_json::json;

pub(super) const LAMPORT: Kind = Kind {
    id: "lamport-timestamp",
    version: 1,
    protocol: PROTOCOL,
    concepts: &["logical-clock", "clocks"],
    generate: |random| timestamp(random, Clock::Lamport),
};

pub(super) const VECTOR: Kind = Kind {
    id: "vector-timestamp",
    version: 1,
    protocol: PROTOCOL,
    concepts: &["vector-clock"],
    generate: |random| timestamp(random, Clock::Vector),
};

pub(super) const CONCURRENT: Kind = Kind {
    id: "concurrent-events",
    version: 1,
    protocol: PROTOCOL,
    concepts: &["vector-clock", "logical-clock", "causal-order", "concurrency"],
    generate: concurrent,
};

pub(super) const CUT: Kind = Kind {
    id: "consistent-cut",
    version: 1,
    protocol: PROTOCOL,
    concepts: &["global-snapshot"],
    generate: cut,
};

/// An event, and those that happened before it.
fn history<'a>(diagram: &'a Diagram, event: &'a Event) -> impl Iterator<Item = &'a Event> {
    let events = diagram.events.iter();
    events.filter(move |it| matches!(it.relation_to(event), Relation::Before | Relation::Same))
}

fn timestamp(random: &mut Random, clock: Clock) -> Result<Option<Problem>, Error> {
    let Some(computation) = Computation::draw(random) else { return Ok(None) };
    let (mut diagram, name) =
        (computation.diagram()?, random.pick(&computation.processes.concat()));
    let ask = Ask::Timestamp(clock, name.clone());
    (diagram.clock, diagram.ask) = (Some(clock), Some(ask.clone()));
    let event = diagram.event(&name);
    let is_receipt = |event: &&Event| !diagram.senders(event).is_empty();
    // Counting the events on one line must not be enough.
    let own_count = diagram.timestamp(event, Clock::Vector)[event.process];
    if history(&diagram, event).filter(is_receipt).count() < 2
        || diagram.timestamp(event, Clock::Lamport) == [own_count]
    {
        return Ok(None);
    }
    let mut solution = Solution::new(&diagram, plain(&["diagram-rule-", clock.id()].concat()))?;
    let mut sentences = Vec::new();
    for cause in history(&diagram, event).filter(|it| is_receipt(it) || it.name == name) {
        let sentence = diagram.explain_timestamp(cause, clock);
        let words = text!("problem-clocks-update", received = diagram.senders(cause).len());
        solution.step_at(cause, sentence.clone(), words);
        sentences.push(sentence);
    }
    let part = match clock {
        Clock::Lamport => Part::number(solution.numbers(event, "lamport")[0]),
        Clock::Vector => Part::vector(&solution.numbers(event, "counter")),
    };
    Ok(Some(Problem {
        statement: text!(&format!("problem-{}-timestamp-statement", clock.id())),
        given: vec![given(&diagram)],
        question: ask.text(),
        instance: json!({ "computation": computation, "event": name }),
        parts: vec![part],
        explanation: sentences.join(" "),
        solution: solution.script.scenario()?,
    }))
}

fn concurrent(random: &mut Random) -> Result<Option<Problem>, Error> {
    let Some(computation) = Computation::draw(random) else { return Ok(None) };
    let mut names = computation.processes.concat();
    let (mut diagram, name) = (computation.diagram()?, names.remove(random.index(names.len())));
    (diagram.clock, diagram.selected) = (Some(Clock::Vector), vec![name.clone()]);
    let event = diagram.event(&name);
    let elsewhere = |relation: Relation| {
        let mut events = diagram.events.iter().filter(|other| other.process != event.process);
        events.find(|other| other.relation_to(event) == relation)
    };
    // The student has to follow messages both backwards and forwards.
    let relations = [Relation::Before, Relation::After, Relation::Concurrent];
    let [Some(_), Some(_), Some(example)] = relations.map(elsewhere) else { return Ok(None) };

    let mut solution = Solution::new(&diagram, plain("diagram-rule-order"))?;
    let own = solution.numbers(event, "counter");
    let is_concurrent = |other: &&String| {
        let vector = solution.numbers(diagram.event(other), "counter");
        let pairs = || own.iter().zip(&vector);
        pairs().any(|(own, other)| own < other) && pairs().any(|(own, other)| own > other)
    };
    let right: Vec<&String> = names.iter().filter(is_concurrent).collect();
    let [before, after, rest] = relations.map(|relation| diagram.list_related(event, relation));
    let say = |id: &str| text!(&format!("problem-concurrent-events-{id}"), event = name.as_str());
    solution.step_at(event, [say("past"), before.clone()].join(" "), say("past-words"));
    let conclusion = [after.clone(), rest.clone(), diagram.explain_order(event, example)];
    solution.conclude(conclusion.join(" "), &[example], say("example"));
    Ok(Some(Problem {
        statement: say("statement"),
        given: vec![given(&diagram)],
        question: say("question"),
        instance: json!({ "computation": computation, "event": name }),
        parts: vec![Part::set(names.iter().map(Item::plain).collect(), right)],
        explanation: [before, after, rest].join(" "),
        solution: solution.script.scenario()?,
    }))
}

fn cut(random: &mut Random) -> Result<Option<Problem>, Error> {
    let Some(computation) = Computation::draw(random) else { return Ok(None) };
    let last_inside = |events: &Vec<String>| random.pick(&events[..EVENTS_PER_PROCESS - 1]);
    let frontier: Vec<String> = computation.processes.iter().map(last_inside).collect();
    let mut diagram = computation.diagram()?;
    diagram.cut = Some(frontier.clone());
    for (number, message) in (1..).zip(&mut diagram.messages) {
        message.label = format!("m{number}");
    }
    let is_inside = |name: &str| diagram.is_in_cut(diagram.event(name));
    let crossing = || diagram.messages.iter().filter(|it| is_inside(&it.from) != is_inside(&it.to));
    // Most random cuts are consistent, which would reward guessing.
    if crossing().count() < 2 || (!crossing().any(|it| is_inside(&it.to)) && random.percent(70)) {
        return Ok(None);
    }
    let mut solution = Solution::new(&diagram, plain("diagram-rule-cut"))?;
    let say = |id: &str| text!(&format!("problem-consistent-cut-{id}"));
    let mut orphans = Vec::new();
    for event in &diagram.events {
        let Some(message) = crossing().find(|message| message.to == event.name) else { continue };
        // The sender had counted more of its own events than it has inside the cut.
        let sender = diagram.event(&message.from);
        let count_at = |event: &Event| solution.numbers(event, "counter")[sender.process];
        let is_orphan = count_at(sender) > count_at(diagram.event(&frontier[sender.process]));
        orphans.extend(is_orphan.then_some(&message.label));
        let id = if is_orphan { "enters" } else { "leaves" };
        let (name, from, to) = (&*message.label, &*message.from, &*message.to);
        let sentence =
            text!(&format!("problem-consistent-cut-{id}"), name = name, from = from, to = to);
        solution.step_at(event, sentence, say(&format!("{id}-words")));
    }
    solution.conclude(diagram.explain_cut(), &[], String::new());
    let is_consistent = solution.run.node_views().iter().all(|node| node.role != BEYOND_CUT);
    let verdicts = ["yes", "no"].map(|id| Item::new(id, say(id))).into();
    let verdict = Part::choice(verdicts, if is_consistent { "yes" } else { "no" });
    let messages = diagram.messages.iter().map(|message| Item::plain(&message.label)).collect();
    let routes = diagram.messages.iter().map(|it| {
        text!("problem-consistent-cut-route", name = &*it.label, from = &*it.from, to = &*it.to)
    });
    Ok(Some(Problem {
        statement: text!("problem-consistent-cut-statement", messages = list(routes)),
        given: vec![given(&diagram)],
        question: say("question"),
        instance: json!({ "computation": computation, "cut": frontier }),
        parts: vec![
            Part { label: say("verdict"), ..verdict },
            Part { label: say("messages"), ..Part::set(messages, orphans) },
        ],
        explanation: diagram.explain_cut(),
        solution: solution.script.scenario()?,
    }))
}
