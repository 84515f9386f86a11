//! What programs earn, in a student's progress and in grading.

use super::{
    after_checking, assignment, changed, check, example, graded, solution, without_disk,
    without_retries,
};
use faultline_guests::code::{Checker, Exercise};
use faultline_teaching::course::{Course, Grade, Progress};
use faultline_wasm::result_message::ResultMessage;
use serde_json::json;

fn grade(course: &Course, progress: &Progress) -> Grade {
    graded(course, &[progress]).grades().remove(0)
}

#[test]
fn a_partly_right_program_earns_the_points_of_its_runs() {
    let course = example();
    for (program, seen, earned) in
        [(without_retries(), 2, 2), (without_disk(), 5, 6), (solution(), 5, 10)]
    {
        let progress = after_checking(&[&program]);
        let standing = course.standing(&progress);
        assert_eq!((standing.score, standing.max, standing.done), (seen, 5, seen / 5));
        let Grade { score, max, done, failed, unmatched, .. } = grade(&course, &progress);
        assert_eq!((score, max, done, failed, unmatched), (earned, 10, earned / 10, 0, 0));
    }
}

#[test]
fn a_program_that_refuses_or_ignores_every_request_earns_nothing() {
    let refusing = solution().replace("elements.add(req.body.element)", "throw { code: 11 }");
    for program in [&refusing, "", "require('faultline').main();", "syntax error"] {
        assert_eq!(check(&example().for_students(), program).score(), 0, "{program}");
    }
}

#[test]
fn the_teacher_sets_the_limits_and_allows_services() {
    let score = |old, new, program: &str| {
        check(&changed(old, new).expect("it is sound").for_students(), program).score()
    };
    assert_eq!(
        score("operation_max = 10", "operation_max = 1", &solution().replace("400", "100")),
        0
    );
    let busy = format!("for (let i = 0; i < 100000; i++);\n{}", solution());
    let fuel = ["fuel_millions = 1\nnodes = 3", "nodes = 3"];
    assert_eq!(fuel.map(|new| score("nodes = 3", new, &busy)), [0, 5]);
    let write = "node.rpc('lin-kv', { type: 'write', key: 1, value: 1 }); node.disk.set";
    let asking = solution().replace("node.disk.set", write);
    let services = ["hint =", "services = true\nhint ="];
    assert_eq!(services.map(|new| score("hint =", new, &asking)), [0, 5]);
}

#[test]
fn the_best_program_is_kept_and_the_latest_among_equals() {
    let best = after_checking(&[&without_disk(), &solution(), &without_retries()]);
    assert_eq!(best.assignment_program(assignment(&example())), Some(&*solution()));
    let mut worse = after_checking(&[&without_retries()]);
    let mut merged = best.clone();
    assert!(merged.merge(&worse) && worse.merge(&best));
    assert_eq!(merged, worse);
    assert_eq!(Progress::from_text(&example().compact_record(&worse)), Ok(best));
}

#[test]
fn checking_the_starting_code_does_not_replace_an_equally_good_program() {
    let start = assignment(&example()).spec().code.clone();
    let own = format!("// Mine.\n{start}");
    let progress = after_checking(&[&start, &own, &start]);
    assert_eq!(progress.assignment_program(assignment(&example())), Some(&*own));
}

#[test]
fn a_platform_is_told_that_a_program_that_passes_the_visible_runs_can_be_improved() {
    let (course, progress) = (example().for_students(), after_checking(&[&without_disk()]));
    let told = json!(ResultMessage::progress(&course, &progress, None));
    assert_eq!((&told["done"], &told["improvable"]), (&told["count"], &json!(true)));
}

#[test]
fn a_claim_earns_nothing_and_a_lost_program_is_not_called_forged() {
    let course = example();
    let claiming = |text: &str| -> Progress {
        let version = assignment(&course).scenario().version;
        let program = json!({ "version": version, "text": text, "runs": u32::MAX, "points": 99 });
        let results = json!({ "results": { course.items()[0].key(): { "program": program } } });
        serde_json::from_value(results).expect("it is progress")
    };
    let Grade { score, failed, notes, .. } = grade(&course, &claiming(&without_retries()));
    assert_eq!((score, failed), (2, 1));
    assert!(notes[0].contains("says that run 2 passes"), "{notes:?}");
    let Grade { score, failed, unmatched, .. } = grade(&course, &claiming(""));
    assert_eq!((score, failed, unmatched), (0, 0, 1));
    let standing = course.standing(&claiming(""));
    assert_eq!((standing.score, standing.with_lost_solutions()), (0, (1, 5)));
}

#[test]
fn grades_note_the_students_copy_and_a_copied_program() {
    let progress = after_checking(&[&solution()]);
    let book = graded(&example().for_students(), &[&progress, &progress]);
    let Grade { score, max, unmatched, notes, .. } = book.grades().remove(0);
    assert_eq!((score, max, unmatched), (5, 10, 1));
    assert!(notes[0].contains("hidden runs") && notes[1].contains("Bob"), "{notes:?}");
}

#[test]
fn a_failed_run_of_an_assignment_or_an_exercise_opens_at_its_finding() {
    let echo = Exercise::named("echo").expect("it exists");
    let course =
        Course::new("T", "", vec![example().items()[0].clone(), echo.into()]).expect("it is sound");
    let mut progress = after_checking(&[&without_disk()]);
    progress.note_passed(echo, &echo.scenario().expect("it is sound").program);
    for (item, graded) in course.items().iter().zip(grade(&course, &progress).items) {
        let program = graded.program.expect("it has one");
        let run = program.runs.last().expect("it has runs");
        let scenario = program.scenario(item, run).expect("it opens");
        let mut checker = Checker::of(&scenario).expect("it has a program");
        while checker.step().expect("it is short").is_none() {}
        let finding = checker.report().expect("it has ended").findings.remove(0);
        assert_eq!(scenario.open_us, Some(finding.moment.time));
        assert_eq!(run.finding, Some(finding.text));
    }
}

#[test]
fn the_class_report_begins_with_the_hidden_run_that_everyone_fails() {
    let (course, programs) = (example(), [without_disk(), without_retries()]);
    let work = programs.each_ref().map(|program| after_checking(&[program]));
    let rows = graded(&course, &work.each_ref()).report().rows;
    assert_eq!((rows[0].kind, rows[0].number, rows[0].wrong), ("hidden-run", 4, 2));
    assert_eq!((rows[3].kind, rows[3].number, rows[3].right), ("run", 1, 2));
    for attempt in rows[0].mistakes.iter().flat_map(|mistake| &mistake.students) {
        let run = attempt.work(&course.items()[0]).expect("it has a run").run;
        assert_eq!((&run.program, &run.summary), (&programs[attempt.grade], &rows[0].text));
    }
}
