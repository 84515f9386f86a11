//! The hints after wrong answers. The harness checks that every part of every kind has one.

use faultline_teaching::problem::{Answer, Item, Kind, Part};

/// The hint for an answer to a problem that has these parts.
fn hint(parts: &[Part], answer: &str) -> String {
    let kind = Kind::named("raft-election@1").unwrap();
    let mut problem = kind.problem(1).unwrap();
    problem.parts = parts.to_vec();
    kind.hint(&problem, &Answer::stored(answer)).unwrap()
}

#[test]
fn a_hint_is_about_the_first_wrong_part() {
    let parts = [Part::number(1).labelled("Voters"), Part::vector(&[4, 5, 6]).labelled("Winners")];
    assert!(hint(&parts, "0;0,0,0").starts_with("A voter looks"));
    let second = hint(&parts, "1;4,0,0");
    for expected in ["“Winners”", "position 2", "Sort the running servers"] {
        assert!(second.contains(expected), "{second}");
    }
}

#[test]
fn a_mistake_is_located_unless_only_one_correction_would_remain() {
    let items = || ["a", "b", "c"].map(Item::plain).to_vec();
    let (set, order) = (Part::set(items(), ["a", "b"]), Part::order(items(), ["a", "b", "c"]));
    for (part, answer, beginning) in [
        (&set, "a", "Your answer leaves something out"),
        (&set, "a,c", "At least one"),
        (&Part::set(items(), ["a", "b", "c"]), "a,b", "A voter looks"),
        (&order, "b,a,c", "The first mistake is at position 1"),
        (&order, "a,c,b", "A voter looks"),
    ] {
        let hint = hint(std::slice::from_ref(part), answer);
        assert!(hint.starts_with(beginning), "{answer}: {hint}");
    }
}
