//! Reading and writing assignments, and what must never reach a student.

use super::{EXAMPLE, assignment, changed, example, read};
use faultline_teaching::course::{Assignment, Course, Item, Mode, scorm_package};

#[test]
fn nothing_for_students_has_or_depends_on_a_hidden_run_or_the_solution() {
    let other = EXAMPLE.replace("500_000", "1").replace("}, 400)", "}, 1)").replace("Half", "Few");
    let (course, other) = (example(), read(&other).expect("it is sound"));
    assert_ne!(course.to_teachers_toml(), other.to_teachers_toml());
    let texts = |it: &Course| {
        let solutions = it.clone().with_mode(Mode::Solutions).link(None);
        [it.to_toml(), it.to_json(), it.link(None), it.link(Some(0)), solutions]
    };
    assert_eq!(texts(&course), texts(&other));
    let of_item = |it: &Course| [it.items()[0].link(), it.items()[0].fragment()];
    assert_eq!(of_item(&course), of_item(&other));
    assert!(scorm_package(&course, b"") == scorm_package(&other, b""));
    for text in texts(&course) {
        let copy = read(&text).expect("it was just written");
        assert_eq!((copy.id(), copy.points(), copy.withheld_points()), (course.id(), 5, 5));
        assert!(!copy.has_secrets());
    }
}

#[test]
fn the_teachers_file_and_draft_keep_everything() {
    let mut spec = assignment(&example()).spec().clone();
    spec.runs[3].seed = u64::MAX;
    spec.runs[3].network = serde_json::json!({ "overrides": [{ "node": "n0", "loss_ppm": 5 }] });
    spec.runs[3].config.insert("nodes".to_owned(), 4);
    for solution in ["\n'''\\\n", "a\n''", "\na\n\u{7f}", "\n\"\"\"\t\\n"] {
        solution.clone_into(&mut spec.solution);
        let item = Item::from(Assignment::new(spec.clone()).expect("it is sound"));
        assert_eq!(Item::from_link(&item.teachers_link()).as_ref(), Ok(&item));
        let items = vec![item.with_note("Note"), Item::concept("crdt").expect("it is an id")];
        let course = Course::new("T", "", items).expect("it is sound");
        assert_eq!(read(&course.to_teachers_toml()), Ok(course));
    }
}

#[test]
fn only_the_title_and_the_visible_runs_decide_the_digest() {
    assert_eq!(example().items()[0].key(), "assignment/f9892a55f007");
    let is_same = |old: &str, new: &str| changed(old, new).expect(new).id() == example().id();
    let run = "[[items.assignment.runs]]";
    assert!(is_same(run, &format!("{run}\nhidden = true\n{run}")));
    assert!(is_same("points = 2", "points = 7") && is_same("Clients add", "They add"));
    assert!(is_same("never hear", "do not hear") && is_same("There are no", "No"));
    assert!(!is_same("200ms", "300ms") && !is_same("nodes = 3", "nodes = 4"));
    assert!(!is_same("survives faults", "lasts") && !is_same("hidden = true", ""));
}

#[test]
fn an_assignment_is_read_as_people_write_it() {
    for (old, new) in [
        ("hidden = true", "Hidden = 'Yes'"),
        ("points = 2", "points = '2'"),
        ("points = 2", "points = 2.0"),
        ("\"g-set\"", "'G_Set'"),
        ("time_limit = \"2s\"", "time-limit-ms = 2000"),
        ("at = \"200ms\", do = \"cut\"", "at_ms = 200, do = 'Cut'"),
    ] {
        assert_eq!(changed(old, new), Ok(example()), "{new}");
    }
    assert_eq!(read(&format!("\u{feff}{}", EXAMPLE.replace('\n', "\r\n"))), Ok(example()));
}

#[test]
fn a_mistake_is_named_with_its_line() {
    for (old, new, said) in [
        ("hidden = true", "hiden = true", "hiden: there is no such key; there are hidden"),
        ("hidden = true", "hidden = 'maybe'", "true or false"),
        ("points = 2", "points = 2.5", "whole number"),
        ("points = 2", "points = 101", "at most 100"),
        ("\"g-set\"", "'set'", "g-set"),
        ("nodes = 3", "nodes = 99", "assignment: config: nodes"),
        ("nodes = 3", "exercise = 'none'", "workload and services"),
        ("node = \"n1\"", "node = 'n7'", "runs: number 4: inputs: number 2: node"),
        ("at = \"200ms\"", "at = '200ms', after = 4", "different events"),
    ] {
        let error = changed(old, new).expect_err(new);
        assert!(error.starts_with("line ") && error.contains(said), "{error}");
    }
    let with_runs = |runs: &str| {
        let keys = "title = 'A', text = 'B', workload = 'echo'";
        read(&format!("title = 'T'\nitems = [{{ assignment = {{ {keys}, runs = [{runs}] }} }}]"))
    };
    assert_eq!(with_runs(&"{ points = 100 },".repeat(32)).map(|it| it.points()), Ok(3_200));
    assert!(with_runs(&"{},".repeat(33)).is_err_and(|error| error.contains("at most 32")));
    assert!(with_runs("{ hidden = true }").is_err_and(|error| error.contains("not hidden")));
}
