//! Logical time from the definition of happened-before (Lamport 1978), without any clock.

use super::harness::check_kind;
use serde_json::{Value, from_value};
use std::collections::BTreeSet;

struct Graph {
    processes: Vec<Vec<String>>,
    messages: Vec<[String; 2]>,
}

impl Graph {
    fn of(instance: &Value) -> Self {
        let part = |key: &str| instance["computation"][key].clone();
        let processes: Vec<Vec<String>> = from_value(part("processes")).unwrap();
        let messages: Vec<[String; 2]> = from_value(part("messages")).unwrap();
        assert!(processes.iter().flatten().all(|name| name != "l"), "`l` looks like `I` or `1`");
        let ends: BTreeSet<&String> = messages.iter().flatten().collect();
        assert_eq!(ends.len(), 2 * messages.len(), "an event has two messages");
        let process = |event| processes.iter().position(|it| it.contains(event)).unwrap();
        assert!(messages.iter().all(|[from, to]| process(from) != process(to)));
        Self { processes, messages }
    }

    fn direct_causes(&self, event: &str) -> Vec<&str> {
        let neighbours = self.processes.iter().flat_map(|events| events.windows(2));
        let edges = neighbours.chain(self.messages.iter().map(|message| &message[..]));
        edges.filter(|edge| edge[1] == event).map(|edge| edge[0].as_str()).collect()
    }

    fn leads_to(&self, from: &str, to: &str) -> bool {
        from == to || self.direct_causes(to).iter().any(|cause| self.leads_to(from, cause))
    }

    fn longest_chain(&self, event: &str) -> usize {
        1 + self.direct_causes(event).iter().map(|it| self.longest_chain(it)).max().unwrap_or(0)
    }
}

fn graph_and_event(instance: &Value) -> (Graph, &str) {
    (Graph::of(instance), instance["event"].as_str().unwrap())
}

#[test]
fn a_lamport_timestamp_is_the_length_of_the_longest_chain_of_causes() {
    check_kind("lamport-timestamp", 1, |instance| {
        let (graph, event) = graph_and_event(instance);
        graph.longest_chain(event).to_string()
    });
}

#[test]
fn a_vector_timestamp_counts_the_causes_in_each_process() {
    check_kind("vector-timestamp", 1, |instance| {
        let (graph, event) = graph_and_event(instance);
        let count = |all: &Vec<String>| all.iter().filter(|it| graph.leads_to(it, event)).count();
        graph.processes.iter().map(|it| count(it).to_string()).collect::<Vec<_>>().join(",")
    });
}

#[test]
fn events_are_concurrent_if_neither_leads_to_the_other() {
    check_kind("concurrent-events", 1, |instance| {
        let (graph, event) = graph_and_event(instance);
        let mut events = graph.processes.concat();
        events.retain(|other| !graph.leads_to(other, event) && !graph.leads_to(event, other));
        events.join(",")
    });
}

#[test]
fn a_cut_is_consistent_if_it_has_the_sending_of_every_message_that_it_receives() {
    check_kind("consistent-cut", 1, |instance| {
        let graph = Graph::of(instance);
        let mut inside = Vec::new();
        for (events, last) in graph.processes.iter().zip(instance["cut"].as_array().unwrap()) {
            inside.extend_from_slice(&events[..=events.iter().position(|it| last == it).unwrap()]);
        }
        let numbered = (1..).zip(&graph.messages);
        let orphans =
            numbered.filter(|(_, [from, to])| inside.contains(to) && !inside.contains(from));
        let names: Vec<String> = orphans.map(|(number, _)| format!("m{number}")).collect();
        format!("{};{}", if names.is_empty() { "yes" } else { "no" }, names.join(","))
    });
}
