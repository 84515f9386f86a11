//! The benchmark of grading: `grade_a_class PROGRAM FOLDER [RECEIPTS]` writes the homework of a
//! class into the folder, and times `PROGRAM grade` on two cores. It prints one JSON object, and
//! fails if a receipt lacks full marks or grading takes a second or more for each.

use faultline_guests::code::Exercise;
use faultline_teaching::course::{Course, Item, Mode, Progress, Receipt, StudentId};
use faultline_teaching::problem::kinds;
use serde_json::{Value, json};
use std::path::Path;
use std::process::Command;
use std::{env, fs};

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

const RECEIPTS: usize = 300;
const PROBLEMS: usize = 10;
/// Five minutes for 300 receipts.
const RECEIPT_MS_MAX: u128 = 1_000;

#[expect(clippy::disallowed_types, reason = "a benchmark looks at the clock")]
fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().collect();
    let [_, program, folder, rest @ ..] = arguments.as_slice() else {
        return Err("usage: grade_a_class PROGRAM FOLDER [RECEIPTS]".into());
    };
    let count = rest.first().map_or(Ok(RECEIPTS), |count| count.parse())?;
    let folder = Path::new(folder).join(count.to_string());
    write_class(&folder, count)?;
    let mut grade = Command::new(program);
    grade.args(["grade", "--json", "--threads", "2", "--roster"]);
    grade.args(["roster.csv", "course.toml", "receipts"].map(|name| folder.join(name)));
    let started = std::time::Instant::now();
    let ended = grade.output()?;
    let (ms, ms_max) = (started.elapsed().as_millis(), count as u128 * RECEIPT_MS_MAX);
    if !ended.status.success() {
        return Err(String::from_utf8_lossy(&ended.stderr).into());
    }
    let book: Value = serde_json::from_slice(&ended.stdout)?;
    let grades = book["grades"].as_array().into_iter().flatten();
    let full_marks = grades.filter(|grade| grade["score"] == PROBLEMS + 1).count();
    let line = json!({
        "measure": "grading.class", "receipts": count, "full_marks": full_marks,
        "ms": ms, "ms_max": ms_max,
    });
    println!("{line}");
    if full_marks == count && ms < ms_max { Ok(()) } else { Err("the target is missed".into()) }
}

fn write_class(folder: &Path, count: usize) -> Result<()> {
    let (register, kinds) = (Exercise::named("register")?, Vec::from_iter(kinds()));
    // The problems are spread over all topics.
    let problem = |place: usize| Item::problem(kinds[place * kinds.len() / PROBLEMS], place as u32);
    let items = (0..PROBLEMS).map(problem).chain([register.into()]).collect();
    let course = Course::new("Homework", "", items)?.with_mode(Mode::Graded);
    fs::create_dir_all(folder.join("receipts"))?;
    fs::write(folder.join("course.toml"), course.to_toml())?;
    let mut roster = "id\n".to_owned();
    for number in 0..count {
        let (name, mut progress) = (format!("s{number:06}"), Progress::default());
        let id = StudentId::new(&name)?;
        progress.set_student(&course, id.clone());
        for item in &course.items()[..PROBLEMS] {
            let variant = item.variant(&id)?;
            progress.note_answer(item, &variant, &variant.right_answer());
        }
        progress.note_passed(register, &solution(number)?);
        let receipt = Receipt::new(&course, &name, &progress)?;
        fs::write(folder.join(format!("receipts/{name}.txt")), receipt.to_text())?;
        roster.extend([name.as_str(), "\n"]);
    }
    Ok(fs::write(folder.join("roster.csv"), roster)?)
}

/// CASPaxos with its own ballot numbers and message types, so no two students have the same runs.
fn solution(number: usize) -> Result<String> {
    let file: Value = toml::from_str(include_str!("../exercises/register.toml"))?;
    let (original, step) = (file["solution"].as_str().unwrap_or_default(), number + 11);
    let program = original
        .replace("/ 10)", &format!("/ {step})"))
        .replace("* 10 ", &format!("* {step} "))
        .replace("'prepare'", &format!("'prepare{number}'"));
    if program == original { Err("the solution was not varied".into()) } else { Ok(program) }
}
