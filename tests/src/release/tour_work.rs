//! Courses with tours, and what students have done in them.
//!
//! A tour may gain steps, questions, tasks and chapters. So the records have what was done and what
//! it earns, but not the highest score, whether an item is done, or the step of a place.

use crate::records::{Observed, Topic, file_names, text, texts};
use faultline_teaching::course::{Course, CourseFile, Grade, Gradebook, Item, Progress, Receipt};
use faultline_teaching::tour::Tour;
use serde_json::{Map, Value, json};
use std::fs;
use std::path::Path;

pub(crate) const TOUR_WORK: Topic = Topic { file: "tour-work", inputs, observe };

/// Each file in `files/tours/` is a course, or a link to one.
fn inputs(folder: &Path) -> Vec<(String, Value)> {
    let courses = folder.join("files/tours");
    let input = |file: String| {
        let (name, _) = file.split_once('.').expect("a course's file has an ending");
        let course = CourseFile::from_bytes(&fs::read(courses.join(&file)).expect(name));
        let course = course.and_then(|it| it.course()).expect(name).for_students();
        let work = crate::tour_homework::write(&courses, name, &course).expect(name);
        (format!("work/{name}"), json!({ "course": file, "link": course.link(None), "work": work }))
    };
    file_names(&courses).into_iter().map(input).collect()
}

fn observe(folder: &Path, given: &Value) -> Observed {
    let read = |file| fs::read(folder.join("files/tours").join(file));
    let course = CourseFile::from_bytes(&read(text(given, "course"))?)?.course()?;
    let (mut gradebook, mut all_work) = (Gradebook::new(course.clone())?, Map::new());
    for file in texts(given, "work") {
        let work = read(file)?;
        let progress = Progress::from_bytes(&work)?;
        let receipt = match Receipt::from_bytes(&work) {
            Ok(_) => work,
            Err(_) => Receipt::new(&course, "Ann", &progress)?.to_text().into_bytes(),
        };
        gradebook.add(file, &receipt);
        let grade = gradebook.grades().into_iter().find(|grade| grade.file == file);
        let grade = grade.ok_or_else(|| format!("{file} is not graded"))?;
        // The next file may give the same receipt, which would count as a copy.
        gradebook.remove(grade.sources());
        all_work.insert(file.to_owned(), outcome(&course, &progress, &grade)?);
    }
    Ok(json!({
        "course": course.id(),
        "linked_course": CourseFile::from_link(text(given, "link"))?.course()?.id(),
        "keys": Vec::from_iter(course.items().iter().map(Item::key)),
        "work": all_work,
    }))
}

fn outcome(course: &Course, progress: &Progress, grade: &Grade) -> Observed {
    let points = |progress: &Progress| course.standing(progress).with_lost_solutions().1;
    let items = course.items().iter().zip(&grade.items).map(|(item, graded)| {
        let found = json!({
            "points_min": graded.score,
            "answers": graded.answers.iter().flatten().count(),
            "resumes_in": chapter_of_place(item, progress),
        });
        (item.key().to_owned(), found)
    });
    Ok(json!({
        "failed": grade.failed,
        "unmatched": grade.unmatched,
        "shown": { "points_min": points(progress) },
        "saved_again": { "points_min": points(&Progress::from_text(&progress.to_text())?) },
        "kept_by_platform": {
            "points_min": points(&Progress::from_text(&course.compact_record(progress))?),
        },
        "items": Map::from_iter(items),
        "chapters": begun_chapters(course, progress)?,
    }))
}

/// The number of the chapter in which the student goes on, or `recap`.
fn chapter_of_place(item: &Item, progress: &Progress) -> Option<Value> {
    let (tour, (script, _)) = (item.tour_part()?.tour, progress.tour_place(item)?);
    Some(if script == tour.recap() { "recap".into() } else { (tour.chapter_of(script) + 1).into() })
}

/// For each: whether it was read to its end, and how many answers, solutions and lost solutions it
/// has.
fn begun_chapters(course: &Course, progress: &Progress) -> Observed {
    let mut chapters = Map::new();
    let tours = course.items().iter().filter_map(Item::tour_part).map(|part| part.tour);
    for tour @ Tour { id, .. } in tours {
        for number in 1..=tour.chapters().len() {
            let work = progress.standing(&Item::tour(id, Some(number))?);
            if work.is_begun {
                let counts = json!([work.has_ended, work.answered, work.solved, work.lost]);
                chapters.insert(format!("{id}/{number}"), counts);
            }
        }
    }
    Ok(chapters.into())
}
