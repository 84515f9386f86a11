//! The sequence diagrams of Mermaid and PlantUML.

use super::{of_file, stamps};
use faultline_scenario::diagram::{Clock, Diagram};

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
    let cases: [(String, &str, &[&str]); 21] = [
        (mermaid("A->>B: a#59; b; c<br/><PREPARE, 1>"), "A>B a; b; c <PREPARE, 1>", &[]),
        (mermaid("actor N as Note: 1\nN->>n-x: m"), "(1) Note 1>n-x m", &[]),
        (plantuml("o->x : m\nnote right: n"), "o>x m | x [n]", &[]),
        (mermaid("alt ok\nA->>B: y\nelse no\nA->>B: n\nend"), "A>B y", &["alt ok", "else no"]),
        (plantuml("par\nA->B: 1\nelse\nA->C: 2\nend"), "A>B 1 | A>C 2", &["“par”"]),
        (mermaid("break\nloop\nA->>B: 1\nend\nend\nA->>B: 2"), "A>B 2", &["“break”"]),
        (mermaid("A--xB: m\nNote over A,B: n"), "A [m (lost); n]", &["is lost", "Line 3: “Note"]),
        (plantuml("[-> A: m\nB x<- A: n"), "A [m] | A [n (lost)]", &["outside", "is lost"]),
        (plantuml("A <<[#red]- B: a\\n\\\nb\nA -[hidden]> B"), "B>A a b", &[]),
        (mermaid("A<<->>B: m"), "A>B m | B>A ", &["and its reply"]),
        (plantuml("!include x\nA->B: m\nref over A, B: n"), "A>B m", &["!include x", "“ref"]),
        (plantuml("partition voting\nP -> Q : ask\nend"), "P>Q ask", &["“partition voting”"]),
        (plantuml("A->(9) B: m\nB->A: n"), "A>B m | B>A n", &["Line 2: “A->(9) B: m”"]),
        (plantuml("A->B: m\n& B->C: n"), "A>B m | B>C n", &["Line 3: “& B->C: n”"]),
        (plantuml("A->B !!: m\ndestroy A"), "A>B m", &["Line 2", "Line 3: “destroy A”"]),
        (plantuml("A->B: m\n@startuml\nA->B: n"), "A>B m", &["Line 3: Another"]),
        (mermaid("A->>B: m\nsequenceDiagram\nL->>F: n"), "A>B m", &["Line 3: Another"]),
        (mermaid("par\nA->>B: m\nand\nB->>A: n\nend"), "A>B m | B>A n", &["interleave"]),
        (mermaid("link -) B: m"), "link>B m", &[]),
        (
            plantuml("== One ==\nA->B: m\n...\n... later ...\nB->A: n"),
            "A>B m | B>A n | A [One] | B [later]",
            &["Line 2", "Line 5"],
        ),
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
        (plantuml("macro(A)\nA --> B"), "Line 2: Faultline cannot read “macro(A)”"),
        ("flowchart TD\nA --> B".to_owned(), "“flowchart TD” begins another kind of diagram"),
    ] {
        let error = of_file(&text).unwrap_err();
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn parallel_messages_are_all_sent_before_they_arrive_in_the_order_of_their_slants() {
    for (lines, vectors) in [
        ("P ->(40) Q : left\n& Q ->(40) P : right", vec![[1, 0], [2, 1], [0, 1], [1, 2]]),
        ("P ->(40) Q : slow\n& P ->(10) Q : fast", vec![[1, 0], [2, 0], [2, 1], [2, 2]]),
        ("P ->(40) Q : late\n& Q -> Q : times out", vec![[1, 0], [0, 1], [1, 2]]),
        (
            "P ->(9) Q : a\nnote left: n\n& Q ->(9) P : b\nP -> Q : c",
            vec![[1, 0], [2, 1], [3, 1], [0, 1], [1, 2], [3, 3]],
        ),
    ] {
        let diagram = of_file(&plantuml(&format!("!pragma teoz true\n{lines}"))).expect(lines);
        assert_eq!(stamps(&diagram, Clock::Vector), vectors, "{lines}");
        assert_eq!(Diagram::read(&diagram.text()).unwrap().events, diagram.events);
    }
}

#[test]
fn a_heading_is_drawn_and_changes_no_timestamp() {
    let first = mermaid("  Note over P,A: Round one\n  P->>A: ask\n  A-->>P: agree");
    let second = mermaid("  L->>F: copy");
    let diagram =
        of_file(&format!("```mermaid\n{first}\n```\n\n```mermaid\n{second}\n```")).unwrap();
    assert_eq!((diagram.figure().title.as_str(), diagram.remarks().len()), ("Round one", 1));
    assert_eq!(stamps(&diagram, Clock::Vector), [[1, 0], [2, 2], [1, 1], [1, 2]]);
}

#[test]
fn a_note_across_participants_is_drawn_whole_at_those_that_it_names() {
    let long = "The leader now applies the entry to its state machine, and then answers the client \
                that waits";
    let crowded = format!("L->>F: a\nF->>L: b\nNote over L,F: Quorum\nNote over L: {long}");
    for (text, notes) in [
        (mermaid(&crowded), format!("L [Quorum] | L [{long}]")),
        (mermaid("A->>B: a\nNote over A,B: n\nC->>B: b"), "A [n] | B [n]".into()),
        (plantuml("A->B: a\nC->B: b\nnote over B, C: n\nA->C: c"), "C [n] | B [n]".into()),
        (mermaid("Note over B,C: n\nA->>B: a\nB->>C: b"), "B [n] | C [n]".into()),
        (mermaid("A->>B: a\nNote over B,C: n"), "B [n] | C [n]".into()),
        (
            plantuml(&format!("A->B: a\nnote right: {long}\nnote right: n")),
            format!("B [{long}; n]"),
        ),
    ] {
        let diagram = of_file(&text).expect(&text);
        let summary = summary(&diagram);
        let mut drawn = Vec::from_iter(summary.split(" | ").filter(|part| part.contains('[')));
        let mut wanted = Vec::from_iter(notes.split(" | "));
        drawn.sort_unstable();
        wanted.sort_unstable();
        assert_eq!(drawn, wanted, "{text}");
        assert!(diagram.figure().lay_out(diagram.slide_size()).0.left_out.is_empty(), "{text}");
        assert_eq!(Diagram::read(&diagram.text()).unwrap().events, diagram.events);
    }
}

#[test]
fn another_kind_of_diagram_is_named() {
    for (lines, kind) in [
        ("state Roles {\n  Follower --> Candidate : timeout\n}", "state diagram"),
        ("[*] --> Follower", "state diagram"),
        ("Leader -->[*]", "state diagram"),
        ("hide empty description\nFollower --> Candidate", "state diagram"),
        ("class A\nA --> B", "class or object diagram"),
        ("Node <|-- Leader", "class or object diagram"),
        ("start\n:vote;", "activity diagram"),
        ("actor User\nUser --> (Vote)", "use case diagram"),
        ("[Web] --> [Store]", "component or deployment diagram"),
        ("robust \"Leader\" as L", "timing diagram"),
        ("left to right direction\nA --> B", "another kind"),
    ] {
        let error = of_file(&plantuml(lines)).unwrap_err();
        assert!(error.contains(kind), "{lines}: {error}");
    }
    assert!(of_file("block-beta\na --> b").unwrap_err().contains("“block-beta”"));
    let names_are_free = plantuml("state -> node: [*]\ngroup A <|-- B\nend");
    assert_eq!(summary(&of_file(&names_are_free).unwrap()), "state>node [*]");
}
