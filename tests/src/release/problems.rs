//! Problems and exams: the instance and the answer of a variant, how typed answers are read, and
//! the variants that the code of an exam gives.

use crate::records::{Observed, Topic, number, text, texts};
use faultline_scenario::export_text::xml_text;
use faultline_teaching::problem::{
    Exam, Kind, PRACTICE_NUMBER_MAX, Paper, Part, Problem, Shape, graded_seed, kinds,
};
use serde_json::{Value, json};
use std::path::Path;

/// The answers of these kinds are too long to appear in a key by chance.
const EXAM_KINDS: &str = "vector-timestamp@1,chord-fingers@1,crdt-counter@1,vector-timestamp@1";
const EXAM_VERSIONS: usize = 3;

pub(crate) const PROBLEMS: Topic = Topic { file: "problems", inputs: variants, observe: variant };
pub(crate) const EXAMS: Topic = Topic { file: "exams", inputs: codes, observe: exam };

fn variants(_: &Path) -> Vec<(String, Value)> {
    let mut inputs = Vec::new();
    for kind in kinds() {
        let name = format!("{}@{}", kind.id, kind.version);
        for variant in [1, 2, 7, 4_711, PRACTICE_NUMBER_MAX] {
            let problem = kind.problem(variant.into()).expect("every number has a variant");
            let typed = typed_parts(&problem).map(|part| match part.right.as_str() {
                "" => "none",
                ids => ids,
            });
            let given = json!({ "kind": name, "variant": variant, "typed": Vec::from_iter(typed) });
            inputs.push((format!("{name}/{variant}"), given));
        }
    }
    inputs
}

/// Choices are left out, because they are answered with labels that may be reworded.
fn typed_parts(problem: &Problem) -> impl Iterator<Item = &Part> {
    problem.parts.iter().filter(|part| !matches!(part.shape, Shape::Choice(_)))
}

fn variant(_: &Path, given: &Value) -> Observed {
    let problem = Kind::named(text(given, "kind"))?.problem(number(given, "variant"))?;
    let typed = typed_parts(&problem).zip(texts(given, "typed"));
    let read: Value = typed.map(|(part, typed)| part.shape.read(typed).ok()).collect();
    Ok(json!({
        "instance": problem.instance,
        "answer": problem.right_answer(),
        "shapes": problem.parts.iter().map(|part| part.shape.id()).collect::<Value>(),
        "read": read,
    }))
}

/// Codes with the seeds of their variants. The last has the seeds of another code, to show that
/// the comparison can fail.
fn codes(_: &Path) -> Vec<(String, Value)> {
    let input = |(code, seeds_of): (&str, &str)| {
        let mut seeds = Vec::new();
        for version in 1..=EXAM_VERSIONS {
            let seed = |index| graded_seed(&["exam", seeds_of, &format!("{version} {index} 1")]);
            seeds.extend((0..EXAM_KINDS.split(',').count()).map(seed));
        }
        (format!("exam/{code}"), json!({ "kinds": EXAM_KINDS, "code": code, "seeds": seeds }))
    };
    [("0815-4711-0042", "0815-4711-0042"), ("Retake B", "retake b"), ("other", "retake b")]
        .map(input)
        .into()
}

/// Whether the key has the answers to the variants with the recorded seeds, in their order and in
/// today's wording.
fn exam(_: &Path, given: &Value) -> Observed {
    let kinds = Kind::list(text(given, "kinds"))?;
    let seeds: Vec<u64> = serde_json::from_value(given["seeds"].clone())?;
    let mut exam = Exam::new("", kinds.clone(), seeds.len() / kinds.len(), text(given, "code"))?;
    while exam.work()? {}
    let key = exam.body(Paper::Key);
    let (mut rest, mut answers) = (Some(key.as_str()), Vec::new());
    for (kind, seed) in kinds.iter().cycle().zip(seeds) {
        let problem = kind.problem(seed)?;
        for part in &problem.parts {
            let shown = xml_text(&part.shape.show(&part.right));
            rest = rest.and_then(|rest| Some(rest.split_once(&shown)?.1));
        }
        answers.push(problem.right_answer());
    }
    Ok(json!({ "answers": answers, "are_in_key": rest.is_some() }))
}
