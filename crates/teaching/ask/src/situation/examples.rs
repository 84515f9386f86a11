//! Situations to begin with.

use super::{Origin, Situation};
use crate::texts::text;

/// A situation with a title.
#[derive(Clone, PartialEq, Debug)]
pub struct Example {
    /// Its name in addresses.
    pub id: &'static str,
    /// What a menu calls it.
    pub title: String,
    /// The situation.
    pub situation: Situation,
}

/// The protocol, the id and the text of each. The figures are those of Ongaro and Ousterhout, "In
/// search of an understandable consensus algorithm", and of Lamport, "The part-time parliament".
const EXAMPLES: [(&str, &str, &str); 10] = [
    ("raft", "majority", "1122 term 4; 112 term 4; 112 term 4; 11 term 3; 113 term 3"),
    ("raft", "figure-6", "11123333 11123 11123333 11 1112333"),
    (
        "raft",
        "figure-7",
        "leader: 1114455666; a: 111445566; b: 1114; c: 11144556666; d: 111445566677; e: 1114444; \
         f: 11122233333",
    ),
    ("raft", "figure-8c", "S1: 124; S2: 12; S3: 12; S4: 1; S5: 13"),
    ("raft", "figure-8e", "S1: 124; S2: 124; S3: 124; S4: 1; S5: 13"),
    ("paxos", "minority", "A1: 1 1 blue; A2: 1; A3: 0; P1: wants nothing; P2: wants red"),
    ("paxos", "chosen", "A1: 1 1 blue; A2: 1 1 blue; A3: 0; P1: wants nothing; P2: wants red"),
    ("paxos", "different-ballots", "A1: 3 1 blue; A2: 2 2 red; A3: 3 3 blue"),
    ("paxos", "dotted", "S1: 3.1 3.1 X; S2: 3.1 3.1 X; S3: 4.2; S4: 4.2 4.2 Y; S5: 4.2 4.2 Y"),
    ("paxos", "parliament", "A: 27 β; B: 29 β; Γ: 27 β; Δ: 27 β; E: 14 α"),
];

pub(super) fn of(protocol: &str) -> Vec<Example> {
    let own = EXAMPLES.into_iter().filter(|example| example.0 == protocol);
    own.filter_map(|(_, id, written)| {
        let situation =
            Situation(Situation::from_text(protocol, written).ok()?.0, Origin::default());
        Some(Example { id, title: text!(&format!("ask-example-{id}")), situation })
    })
    .collect()
}
