//! The sequence diagrams of Mermaid and PlantUML.

use super::{of_file, stamps};
use faultline_lab::diagram::{Clock, Diagram};

const MERMAID: &str = "sequenceDiagram\n  participant A\n  participant B\n  Note over A: starts\n  \
                       A->>B: ping\n  B-->>A: pong\n";

fn mermaid(lines: &str) -> String {
    format!("sequenceDiagram\n{lines}")
}

fn plantuml(lines: &str) -> String {
    format!("@startuml\n{lines}\n@enduml")
}

/// The messages and then the notes, with the names of their processes.
fn summary(diagram: &Diagram) -> String {
    let process = |name: &str| &diagram.processes[diagram.event(name).process];
    let messages = diagram.messages.iter();
    let messages =
        messages.map(|it| format!("{}>{} {}", process(&it.from), process(&it.to), it.label));
    let noted = diagram.figure().events.into_iter().filter(|event| !event.note.is_empty());
    let notes = noted.map(|event| format!("{} [{}]", process(&event.name), event.note));
    messages.chain(notes).collect::<Vec<_>>().join(" | ")
}

#[test]
fn every_spelling_of_an_exchange_gives_the_same_diagram() {
    for text in [
        MERMAID.to_owned(),
        MERMAID.replace('\n', ";"),
        MERMAID.replace("sequenceDiagram", ""),
        format!("# Notes\nSee https://example.org.\n```mermaid\n{MERMAID}```\nThe end."),
        format!("%%{{init: {{\n\"theme\": \"dark\"}}\n}}%%\n{MERMAID}"),
        mermaid("actor a-1 as A\nnote left of a-1: starts\na-1 -) +B: ping\nB-->-a-1: pong"),
        plantuml("note over A: starts\nA->B: ping\nA <-- B : **pong**"),
        plantuml(
            "actor \"A\" as a #red\nhnote over a\nstarts\nend note\na->B++: ping\nreturn pong",
        ),
        plantuml("skinparam x {\ny\n}\n/' a\nb '/\nA->A: starts\nA -[#red]>o B: ping\nB-\\A: pong"),
    ] {
        let diagram = of_file(&text).expect(&text);
        let own = "A: a b e\nB: c d\nb -> c: ping\nd -> e: pong\nnote a: starts\n";
        assert_eq!((diagram.text().as_str(), diagram.remarks()), (own, Vec::new()), "{text}");
        assert_eq!(stamps(&diagram, Clock::Vector), [[1, 0], [2, 0], [3, 2], [2, 1], [2, 2]]);
    }
    assert_eq!(of_file(&format!("---\ntitle: Echo\n---\n{MERMAID}")).unwrap().title, "Echo");
}

#[test]
fn what_is_not_drawn_as_written_is_named() {
    let cases: [(String, &str, &[&str]); 12] = [
        (mermaid("A->>B: a#59; b; c<br/><PREPARE, 1>"), "A>B a; b; c <PREPARE, 1>", &[]),
        (mermaid("actor N as Note: 1\nN->>n-x: m"), "(1) Note 1>n-x m", &[]),
        (plantuml("o->x : m\nnote right: n"), "o>x m | x [n]", &[]),
        (mermaid("alt ok\nA->>B: y\nelse no\nA->>B: n\nend"), "A>B y", &["alt ok", "else no"]),
        (plantuml("par\nA->B: 1\nelse\nA->C: 2\nend"), "A>B 1 | A>C 2", &["“par”"]),
        (mermaid("break\nloop\nA->>B: 1\nend\nend\nA->>B: 2"), "A>B 2", &["“break”"]),
        (mermaid("A--xB: m\nNote over A,B: n"), "A [m (lost)]", &["is lost", "Line 3: “Note"]),
        (plantuml("[-> A: m\nB x<- A: n"), "A [m] | A [n (lost)]", &["outside", "is lost"]),
        (plantuml("A <<[#red]- B: a\\n\\\nb\nA -[hidden]> B"), "B>A a b", &[]),
        (mermaid("A<<->>B: m"), "A>B m | B>A ", &["and its reply"]),
        (plantuml("!include x\n== Vote ==\nA->B: m"), "A>B m", &["!include x", "== Vote =="]),
        (plantuml("A->B: m\n@enduml\n@startuml\nA->B: n"), "A>B m", &["Line 4: Another"]),
    ];
    for (text, drawn, named) in cases {
        let diagram = of_file(&text).expect(&text);
        let remarks = diagram.remarks();
        assert_eq!((summary(&diagram).as_str(), remarks.len()), (drawn, named.len()), "{text}");
        assert!(remarks.iter().zip(named).all(|(all, part)| all.contains(part)), "{remarks:?}");
        assert_eq!(Diagram::read(&diagram.text()).unwrap().events, diagram.events);
    }
    let long = of_file(&mermaid(&"A->>B: m\n".repeat(70))).unwrap();
    assert_eq!(long.messages.len(), 50);
    assert!(long.remarks()[0].starts_with("Line 52: Everything from here on is left out"));
}

#[test]
fn what_cannot_be_read_is_refused_with_its_line() {
    let too_many: String = (0..9).map(|number| format!("actor p{number}\n")).collect();
    for (text, reason) in [
        (mermaid("A->>B hello"), "Line 2: Faultline cannot read “A->>B hello”"),
        (mermaid("loop\nA->>B: m"), "Line 2: The line that ends “loop”"),
        (mermaid(&too_many), "Line 10: A diagram can have at most 8 processes"),
        (mermaid(""), "no participants"),
        (plantuml("note over A\nA->B: m"), "Line 2: The line that ends “note over A”"),
        (plantuml("class A\nA --> B"), "Line 2: Faultline cannot read “class A”"),
        ("flowchart TD\nA --> B".to_owned(), "“flowchart TD” begins another kind of diagram"),
    ] {
        let error = of_file(&text).unwrap_err();
        assert!(error.contains(reason), "{error}");
    }
}
