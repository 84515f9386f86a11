//! Courses, and what students have done in them: receipts, saved progress and records of SCORM.

use crate::commands::without_sentences;
use crate::records::{Observed, Topic, at_least, file_names, text};
use faultline_concepts::compile_concepts;
use faultline_teaching::course::{Course, CourseFile, Gradebook, Item, Progress, Receipt};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

pub(crate) const COURSES: Topic = Topic { file: "courses", inputs, observe };

/// Homework for each course in `files/courses/`, and the concepts.
fn inputs(folder: &Path) -> Vec<(String, Value)> {
    let (courses, mut inputs) = (folder.join("files/courses"), Vec::new());
    for name in file_names(&courses).iter().filter_map(|name| name.strip_suffix(".toml")) {
        for [course, work] in crate::homework::write(&courses, name).expect(name) {
            inputs.push((format!("work/{work}"), json!({ "course": course, "work": work })));
        }
    }
    // With the count, a release that adds concepts has a new input.
    let count = compile_concepts::read().expect("the concepts are sound").map.concepts.len();
    inputs.push(("concepts/ids".to_owned(), json!({ "concepts": true, "count": count })));
    inputs
}

fn observe(folder: &Path, given: &Value) -> Observed {
    if given["concepts"] == true {
        // Links and courses name concepts by these.
        let concepts = compile_concepts::read()?.map.concepts;
        return Ok(at_least(concepts.into_iter().map(|concept| concept.id)));
    }
    crate::programs::enable_engine();
    let read = |key| fs::read(folder.join("files/courses").join(text(given, key)));
    let course = CourseFile::from_bytes(&read("course")?)?.course()?;
    let work = read("work")?;
    let progress = Progress::from_bytes(&work)?;
    // A student who has only saved progress hands in a receipt that today's page makes of it.
    let receipt = match Receipt::from_bytes(&work) {
        Ok(_) => work,
        Err(_) => Receipt::new(&course, "Ann", &progress)?.to_text().into_bytes(),
    };
    let mut gradebook = Gradebook::new(course.clone())?;
    gradebook.add("receipt.txt", &receipt);
    let keys: Vec<&str> = course.items().iter().map(Item::key).collect();
    let kept_by_platform = Progress::from_text(&course.compact_record(&progress))?;
    Ok(json!({
        "course": course.id(),
        "keys": keys,
        "standing": standing(&course, &progress),
        "saved_again": standing(&course, &Progress::from_text(&progress.to_text())?),
        "kept_by_platform": standing(&course, &kept_by_platform),
        "grades": without_sentences(serde_json::to_value(gradebook.grades())?),
    }))
}

fn standing(course: &Course, progress: &Progress) -> Value {
    let standing = course.standing(progress);
    json!({
        "done": standing.done,
        "score": standing.score,
        "max": standing.max,
        "next": standing.next,
        "with_lost_solutions": standing.with_lost_solutions(),
    })
}
