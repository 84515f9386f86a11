//! The text of a space-time diagram.

use super::{PLAY_BYTES_MAX, check_mutations, mutate_texts};
use faultline_lab::drawing::{Theme, diagram_svg};
use faultline_picture::SIZE_MIN;
use faultline_scenario::diagram::Diagram;

const TEXTS: [&str; 5] = [
    include_str!("../../../examples/diagram.txt"),
    "diagram 1\n# A comment\ntitle: Größe\nA: a .. b\nB: c d\na -> c -> b\ncut: b\nask: cut\n\
     cut: c\n",
    "A: a b\nB: c\nC:\nb → c: a long label\nnote a: x = 1\nshow: lamport\nselect: a c\n",
    "---\ntitle: T\n---\nsequenceDiagram\nactor A as Jörg\nalt x; A->>+B: a#59;<br>\nelse\n\
     B--xA: b\nend\nNote over A: é\nA<<->>B: c\n",
    "@startuml\nactor \"Jörg\" as A\n/' x '/\nA -[#red]> B ++: <b>é\nnote left\nn\nend note\n\
     loop\nreturn r\nend\n[o-> A\n@enduml\n",
];

#[test]
fn hostile_diagrams_are_refused_or_drawn() {
    let read = |text: &str| {
        let Ok(diagram) = Diagram::read(text) else { return false };
        assert_eq!(
            Diagram::read(&diagram.text()).map(|it| it.processes),
            Ok(diagram.processes.clone())
        );
        assert!(!diagram_svg(&diagram, Some(SIZE_MIN), Theme::Light).contains("\"NaN"));
        assert!(diagram.findings().iter().all(|sentence| !sentence.is_empty()));
        diagram.possible_questions().iter().all(|ask| diagram.question(ask).is_ok())
    };
    let texts = TEXTS.map(str::to_owned);
    check_mutations("diagrams", 41, PLAY_BYTES_MAX, mutate_texts(&texts), read);
}
