//! `faultline course`, `grade` and `exercise`, with the stored courses of `tests/courses/`.

mod common;

use common::{faultline, faultline_with};
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const STORED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/courses");
const COURSE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/courses/course.toml");

/// A new folder with these files.
fn folder(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("courses").join(name);
    if folder.exists() {
        fs::remove_dir_all(&folder).expect("an earlier run made it");
    }
    for (name, text) in files {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().expect("it is in a folder")).expect("it is writable");
        fs::write(path, text).expect("it is writable");
    }
    folder
}

fn stored(name: &str) -> String {
    fs::read_to_string(Path::new(STORED).join(name)).expect("it is there")
}

#[test]
fn the_report_names_what_the_class_got_wrong_and_its_runs_can_be_played() {
    let (receipts, runs) = (format!("{STORED}/receipts"), folder("failing-runs", &[]));
    let runs = runs.to_str().expect("it is text");
    let command = ["grade", COURSE, &receipts, "--report", "--runs", runs];
    let printed = faultline(&command).stdout;
    assert!(printed.contains("1 right, 1 wrong, 0 missing") && printed.contains("Mallory"));
    assert_eq!(faultline(&["run", &format!("{runs}/2-mallory/item-1-task-1.json")]).code, 0);
    assert!(faultline(&command).stderr.contains("needs a new or empty folder"));
    let json = faultline(&["grade", COURSE, &receipts, "--report", "--json"]).stdout;
    assert_eq!(serde_json::from_str::<Value>(&json).expect("it is JSON")["receipts"], 2);
}

#[test]
fn a_tour_is_listed_with_each_of_its_points() {
    let listed = faultline_with(&["course", "-"], b"title = 'T'\n[[items]]\ntour = 'raft'").stdout;
    let points = listed.matches("  question: ").count() + listed.matches("  task: ").count();
    assert!(points > 1 && listed.contains(&format!("(tour/raft): {points} points")), "{listed}");
}

#[test]
fn a_course_is_listed_and_goes_through_its_link() {
    let listed = faultline(&["course", COURSE]);
    assert!(
        listed.stdout.contains("  1 A write behind a partition (own): 2 points\n      question")
    );
    let link = faultline(&["course", COURSE, "--link"]).stdout;
    assert_eq!(
        faultline_with(&["link", "encode", "-"], stored("course.toml").as_bytes()).stdout,
        link
    );
    let file = faultline(&["link", "decode", link.trim()]).stdout;
    assert_eq!(faultline_with(&["course", "-"], file.as_bytes()).stdout, listed.stdout);
    assert_eq!(faultline(&["link", "encode", "introduction"]).stdout, "#course=introduction\n");
    for (arguments, expected) in [
        (["run", COURSE], "this is a course, not a scenario"),
        (["course", "week-1"], "there is no file “week-1”"),
        (["course", "#p=raft"], "not lead to a course"),
        (["grade", COURSE], "needs a course and a folder"),
    ] {
        let refused = faultline(&arguments);
        assert!(refused.code == 2 && refused.stderr.contains(expected), "{}", refused.stderr);
    }
}

#[test]
fn a_folder_is_graded_as_a_platform_exports_it() {
    let (ann, forged) = (stored("receipts/ann.txt"), stored("receipts/forged.txt"));
    let online = format!("<html><body><p>{}</p></body></html>", ann.replace('\n', "<br />"));
    let exported = folder(
        "exported",
        &[
            ("Ann_17_assignsubmission_onlinetext/onlinetext.html", &online),
            ("Bob_18_assignsubmission_file/receipt.txt", &ann[..150]),
            ("mallory_19_receipt.TXT", &forged),
            ("__MACOSX/Bob/._receipt.txt", "\0\u{5}"),
            (".DS_Store", "\0"),
        ],
    );
    let (path, table) = (exported.to_str().expect("it is text"), exported.join("grades.csv"));
    let printed = faultline(&["grade", COURSE, path]);
    let rows: Vec<&str> = printed.stdout.lines().collect();
    // The highest score depends on the story of the library.
    let max = rows[1].split(',').nth(2).expect("it is the third column");
    assert!(rows[1].starts_with(&format!("\"Ann Østby\",2,{max},2,3,0,0,2,0,\"Ann_17_")));
    assert!(rows[2].starts_with(&format!("\"Mallory\",0,{max},0,3,1,0,")), "{rows:?}");
    assert_eq!(rows.len(), 3);
    assert!(printed.stderr.starts_with("Bob_18_assignsubmission_file/receipt.txt: not graded: it"));
    assert!(printed.stderr.ends_with("1 with a solution that fails; 1 file not graded\n"));
    assert_eq!(printed.code, 1);
    let report: Value =
        serde_json::from_str(&faultline(&["grade", COURSE, path, "--json"]).stdout).expect("JSON");
    assert_eq!(report["grades"][1]["items"][0]["tasks"], json!([false]));
    assert_eq!(report["refused"][0]["file"], "Bob_18_assignsubmission_file/receipt.txt");
    // The table of an earlier call is not taken for a receipt.
    for _ in 0..2 {
        let written =
            faultline(&["grade", COURSE, path, "-o", table.to_str().expect("it is text")]);
        assert_eq!((written.stdout.as_str(), &written.stderr), ("", &printed.stderr));
    }
    let table = fs::read_to_string(table).expect("it was written");
    assert_eq!(table, format!("\u{feff}{}", printed.stdout.replace('\n', "\r\n")));
    assert_eq!(faultline(&["grade", COURSE, &format!("{STORED}/receipts/ann.txt")]).code, 0);
    let mallory = format!("{path}/mallory_19_receipt.TXT");
    assert_eq!(faultline(&["grade", COURSE, path, "-o", &mallory]).code, 2);
    assert_eq!(fs::read_to_string(mallory).expect("it is there"), forged);
    let empty = folder("empty", &[("._receipt.txt", "")]);
    assert_eq!(faultline(&["grade", COURSE, empty.to_str().expect("it is text")]).code, 2);
}

#[test]
fn a_class_is_graded_on_all_cores_as_on_one_and_the_progress_is_shown() {
    let kinds = [stored("receipts/ann.txt"), stored("receipts/forged.txt"), "An essay".to_owned()];
    // Each file is another student's.
    let name = |number| format!("{number:02}_1_assignsubmission_file_r.txt");
    let names: Vec<String> = (0..24).map(name).collect();
    let texts = kinds.iter().map(String::as_str).cycle();
    let class = folder("class", &names.iter().map(String::as_str).zip(texts).collect::<Vec<_>>());
    let grade = ["grade", COURSE, class.to_str().expect("it is text"), "--json"];
    let (on_all, on_one) = (faultline(&grade), faultline(&[&grade[..], &["--threads=1"]].concat()));
    assert!(
        on_all.stderr.starts_with("20 of 24 files\n02_1_assignsubmission_file_r.txt: not graded"),
        "{}",
        on_all.stderr
    );
    assert!(on_all.stderr.contains("16 receipts graded, 8 with a solution that fails"));
    assert_eq!((on_all.stdout, on_all.stderr), (on_one.stdout, on_one.stderr));
}

#[test]
fn work_that_does_not_match_the_course_is_said_and_sets_the_exit_code() {
    let story = include_str!("../../../examples/story.toml").replace("Will n1", "Does n1");
    let items = json!([{ "scenario": story }, "quorum", "raft/first-leader"]);
    let course = json!({ "title": "Week 1", "items": items }).to_string();
    let receipt = format!("{STORED}/receipts/ann.txt");
    let graded = faultline_with(&["grade", "-", &receipt], course.as_bytes());
    assert!(graded.stdout.contains("Item 1: 1 answer is not counted"), "{}", graded.stderr);
    assert!(
        graded.stderr.starts_with("work in 1 receipt could not be checked") && graded.code == 1
    );
}

#[test]
fn a_program_with_the_page_writes_packages_and_checks_concepts() {
    let page = r#"<script id="faultline-opens" type="application/json">{}</script>"#;
    let map = r#"{"concepts":[{"id":"quorum"}]}"#;
    let typo = "title = 'T'\nitems = ['qourum']";
    let site = folder(
        "site",
        &[
            ("index.html", ""),
            ("faultline.html", page),
            ("concepts-0c3ff8c12fff98d9/map.json", map),
            ("t.toml", typo),
        ],
    );
    let course = |arguments: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
        command.current_dir(&site).env("FAULTLINE_SITE", &site).arg("course").args(arguments);
        command.output().expect("the program starts")
    };
    assert!(course(&[COURSE, "--html", "c.html", "--scorm", "c.zip"]).status.success());
    let html = fs::read_to_string(site.join("c.html")).expect("it was written");
    assert!(html.contains(faultline(&["course", COURSE, "--link"]).stdout[1..].trim()), "{html}");
    let zip = fs::read(site.join("c.zip")).expect("it was written");
    assert!(zip.starts_with(b"PK\x03\x04") && zip[30..].starts_with(b"imsmanifest.xml"));
    let refused = String::from_utf8_lossy(&course(&["t.toml"]).stderr).into_owned();
    assert!(refused.contains("no concept “qourum”; there are quorum"), "{refused}");
}

#[test]
fn the_programs_in_a_stored_receipt_are_checked_again() {
    let files = ["exercises.toml", "exercises-receipt.txt"].map(|it| format!("{STORED}/{it}"));
    let said = faultline(&["grade", &files[0], &files[1]]);
    assert!(said.code == 1 && said.stdout.contains("\"Eve\",1,2,1,2,1,0,1,0,"), "{}", said.stdout);
    assert!(said.stdout.contains("The program of item 2 fails. Run 2: n1 gives the id"));
}

#[test]
fn a_program_is_checked_against_an_exercise_and_the_run_that_it_fails_is_a_link() {
    let start = faultline(&["exercise", "echo", "--code"]).stdout;
    let said = faultline_with(&["exercise", "echo", "-"], start.as_bytes());
    let lines: Vec<&str> = said.stdout.lines().collect();
    assert_eq!((said.code, lines[0]), (1, "Run 1 of 2 fails. There are no faults."));
    assert!(faultline(&["run", lines[2]]).stdout.contains(lines[1]));
    let mended = format!("\u{feff}{}", start.replace("'hello'", "req.body.echo"));
    let said = faultline_with(&["exercise", "echo", "-"], mended.replace('\n', "\r\n").as_bytes());
    assert!(said.code == 0 && said.stdout.ends_with("Solved: Echo\n"), "{}", said.stdout);
    let said = faultline(&["exercise", "ping"]);
    assert!(said.code == 2 && said.stderr.contains("there are echo, "), "{}", said.stderr);
}

#[cfg(unix)]
const WORKSHEET: &str =
    "Identifier,Full name,ID number,Grade,Maximum Grade\nParticipant 1,Ann,701,,100.00";
const ASSIGNMENT: &str = include_str!("../../../examples/assignment.toml");

#[test]
fn a_course_whose_solution_fails_a_hidden_run_gets_no_link() {
    let wrong = ASSIGNMENT.replace("node.disk.set", "void");
    let said = faultline_with(&["course", "-", "--link"], wrong.as_bytes());
    assert_eq!((said.code, said.stdout.as_str()), (1, ""));
    assert!(said.stderr.contains("Run 4 (hidden, 4 points) fails."), "{}", said.stderr);
}

#[test]
fn the_text_of_an_assignment_describes_no_hidden_run() {
    let text = faultline_with(&["exercise", "-"], ASSIGNMENT.as_bytes()).stdout;
    assert!(text.contains("Run 2") && text.contains("5 more points"), "{text}");
    assert!(!text.contains("Run 3"), "{text}");
}

#[test]
#[cfg(unix)]
fn the_example_autograder_grades_a_stored_receipt_and_refuses_the_students_copy() {
    let receipt = stored("assignment-receipt.txt");
    let files = [
        ("source/course.toml", ASSIGNMENT),
        ("submission/receipt.txt", &receipt),
        ("submission_metadata.json", r#"{"users":[{"email":"ann@example.com"}]}"#),
        ("results/stdout", ""),
        ("worksheet.csv", WORKSHEET),
    ];
    let root = folder("autograder", &files);
    std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_faultline"), root.join("source/faultline"))
        .expect("it is writable");
    let script = include_str!("../../../examples/gradescope/run_autograder");
    let status = Command::new("sh").args(["-c", script]).current_dir(&root).status();
    assert!(status.expect("there is a shell").success());
    let results = fs::read(root.join("results/results.json")).expect("it was written");
    assert_eq!(serde_json::from_slice::<Value>(&results).expect("it is JSON")["score"], 6);
    let link = faultline_with(&["course", "-", "--link"], ASSIGNMENT.as_bytes()).stdout;
    let said = faultline(&["grade", link.trim(), &root.join("submission").to_string_lossy()]);
    assert!(said.code == 1 && said.stderr.contains("students' copy"), "{}", said.stderr);
    assert!(said.stdout.contains("\"Ann\",5,10,"), "{}", said.stdout);
    let [submission, roster] =
        ["submission", "worksheet.csv"].map(|name| root.join(name).display().to_string());
    for flags in [&["--gradescope"][..], &["--for-import", "--roster", &roster]] {
        let said = faultline(&[&["grade", link.trim(), &submission], flags].concat());
        assert_eq!((said.code, said.stdout.as_str()), (2, ""));
        assert!(said.stderr.contains("students' copy"), "{}", said.stderr);
    }
    let import = ["grade", "-", &submission, "--for-import", "--roster", &roster];
    let said = faultline_with(&import, ASSIGNMENT.as_bytes());
    assert_eq!(said.stdout, "Identifier,Full name,ID number,Grade\nParticipant 1,Ann,701,60\n");
}

#[test]
fn homework_is_graded_against_a_roster_and_its_solutions_are_released() {
    use faultline_teaching::course::{CourseFile, Progress, Receipt, StudentId};
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples/homework.toml");
    let link = faultline(&["course", file, "--solutions"]).stdout;
    let course = CourseFile::from_link(&link).and_then(|it| it.course()).expect("it is a link");
    assert_eq!(course.mode().name(), "solutions");
    let mut progress = Progress::default();
    progress.set_student(&course, StudentId::new("701").expect("it is an id"));
    let receipt = Receipt::new(&course, "Ann", &progress).expect("it has a name").to_text();
    let files = [("eve_13_9003_a.txt", &*receipt), ("roster.csv", "name,id\nAnn,701\nEve,703")];
    let folder = folder("homework", &files).display().to_string();
    let roster = format!("{folder}/roster.csv");
    let graded = faultline(&["grade", file, &folder, "--roster", &roster]);
    assert!(graded.code == 1 && graded.stdout.contains("\"Eve\",\"703\",1,"), "{}", graded.stdout);
    assert!(graded.stderr.contains("no receipt from: Ann"), "{}", graded.stderr);
    assert_eq!(faultline(&["grade", file, &folder, "--roster", &roster, "-o", &roster]).code, 2);
    let import = faultline(&["grade", file, &folder, "--roster", &roster, "--for-import"]);
    assert_eq!(import.stdout, "name,id,Week 5: agreement\nEve,703,0\n");
    fs::write(&roster, "name,email\nAnn,ann@example.org").expect("it is writable");
    let stopped = faultline(&["grade", file, &folder, "--roster", &roster]);
    assert_eq!((stopped.code, stopped.stdout.as_str()), (2, ""));
    assert!(stopped.stderr.contains("read from “email”"), "{}", stopped.stderr);
}
