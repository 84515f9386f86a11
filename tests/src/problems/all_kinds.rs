//! The list of kinds, and exams made of them.

use super::harness::golden_file;
use crate::support::folders::paths_in;
use faultline_picture::Subject;
use faultline_scenario::export_text::xml_text;
use faultline_teaching::problem::{
    Exam, Given, Kind, Paper, graded_seed, kinds, kinds_for_concept, kinds_in_all_versions,
    practice_number,
};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

fn exam(title: &str, kinds: Vec<&'static Kind>, versions: usize, code: &str) -> Exam {
    let mut exam = Exam::new(title, kinds, versions, code).unwrap();
    while exam.work().unwrap() {}
    exam
}

fn paxos(count: usize) -> Vec<&'static Kind> {
    vec![Kind::named("paxos-value@1").unwrap(); count]
}

#[test]
fn every_version_has_a_golden_and_none_has_been_removed() {
    let mut expected: Vec<_> = kinds_in_all_versions().iter().map(golden_file).collect();
    expected.sort();
    assert_eq!(paths_in(expected[0].parent().unwrap()), expected);
}

#[test]
fn every_kind_is_offered_by_its_concepts_and_listed_in_the_manual() {
    let repository = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let manual = fs::read_to_string(repository.join("docs/problems.md")).unwrap();
    for kind in kinds() {
        assert!(manual.contains(&format!("| `{}` |", kind.id)), "{} is not listed", kind.id);
        assert!(!kind.concepts.is_empty(), "{}", kind.id);
        for concept in kind.concepts {
            let file = repository.join(format!("crates/teaching/concepts/texts/{concept}.toml"));
            assert!(file.exists(), "{}: there is no concept {concept}", kind.id);
            assert!(kinds_for_concept(concept).contains(&(kind.id, kind.title())));
        }
    }
}

#[test]
fn a_kind_is_found_in_any_spelling_but_only_in_versions_that_exist() {
    assert_eq!(Kind::list("Paxos_Value@1, paxos-value@1,"), Ok(paxos(2)));
    for name in ["paxos-valeu", "paxos-value@0", "paxos-value@99", "paxos-value@x"] {
        assert!(Kind::named(name).unwrap_err().to_string().contains("paxos-value"), "{name}");
    }
}

#[test]
fn practice_cannot_open_a_graded_variant() {
    assert_eq!(practice_number("999999"), Ok(999_999));
    for student in 0..100 {
        assert!(practice_number(&graded_seed(&[&student.to_string()]).to_string()).is_err());
    }
}

#[test]
fn the_key_has_the_answers_to_the_sheets_and_only_the_key_has_the_code() {
    let exam = exam("", kinds().collect(), 2, "secret-code");
    let (sheets, key) = (exam.body(Paper::Sheets), exam.body(Paper::Key));
    assert!(key.contains("secret-code") && !exam.html(Paper::Sheets).contains("secret-code"));
    let mut pairs = sheets.split("\"exam-problem\"").zip(key.split("\"exam-answer\"")).skip(1);
    for version in 1..=2 {
        for (index, kind) in kinds().enumerate() {
            // This also pins the seeds, on which the reprint of an old exam depends.
            let seed = graded_seed(&["exam", "secret-code", &format!("{version} {index} 1")]);
            let (problem, (asked, answered)) = (kind.problem(seed).unwrap(), pairs.next().unwrap());
            let has = |html: &str, text: &str| {
                text.split(['*', '`', '\n']).all(|piece| html.contains(xml_text(piece).trim()))
            };
            assert!(has(asked, &problem.statement) && has(asked, &problem.question), "{asked}");
            assert!(has(answered, &problem.explanation) && !has(asked, &problem.explanation));
            assert!(problem.parts.iter().all(|part| has(answered, &part.show(&part.right))));
        }
    }
    assert_eq!(pairs.next(), None);
}

#[test]
fn more_versions_leave_the_earlier_ones_alone_and_another_code_does_not() {
    let sheets = |versions, code| exam("Quiz", paxos(2), versions, code).body(Paper::Sheets);
    assert!(sheets(3, " Spring").starts_with(&sheets(2, "spring")));
    assert_ne!(sheets(2, "autumn"), sheets(2, "spring"));
}

#[test]
fn what_a_teacher_types_stays_text_and_is_bounded() {
    let exam = exam("</title><script>", paxos(1), 1, "<script>");
    for html in [exam.html(Paper::Sheets), exam.html(Paper::Key)] {
        assert!(html.contains("&lt;script") && !html.contains("<script"));
    }
    let long = "x".repeat(201);
    for (count, versions, code) in
        [(0, 1, "a"), (31, 1, "a"), (1, 0, "a"), (1, 101, "a"), (1, 1, " "), (1, 1, &long)]
    {
        assert!(Exam::new("", paxos(count), versions, code).is_err(), "{count} {versions} {code}");
    }
}

#[test]
fn the_picture_of_a_moment_has_a_spot_for_each_node_and_points_at_nothing() {
    let solution = paxos(1)[0].problem(1).unwrap().solution;
    let at_ms = solution.steps[0].at_us.0 / 1_000;
    let Given::Figure(figure) = Given::moment(String::new(), &solution, at_ms, 480.0) else {
        panic!("a moment is a figure");
    };
    let layout = figure.lay_out(680.0).unwrap();
    let nodes: BTreeSet<&str> = layout.spots.iter().map(|(id, _)| id.as_str()).collect();
    assert_eq!(Vec::from_iter(nodes), ["n1", "n2", "n3", "n4", "n5", "n6"]);
    assert!(layout.picture.marks.iter().all(|mark| mark.subject != Subject::Pointer));
}
