//! Gradescope's `results.json`.

use super::{after_checking, example, graded, without_disk};
use faultline_teaching::course::{
    Course, Gradebook, Item, Mode, Progress, Roster, StudentId, gradescope_ids,
};
use faultline_teaching::problem::kinds;
use serde_json::{Value, json};

fn results(book: &Gradebook, users: &Value) -> Value {
    let ids =
        gradescope_ids(json!({ "users": users }).to_string().as_bytes()).expect("it has users");
    serde_json::from_str(&book.to_gradescope(&ids)).expect("it is JSON")
}

#[test]
fn each_run_is_a_test_and_only_the_teacher_learns_what_a_hidden_one_does() {
    let book = graded(&example(), &[&after_checking(&[&without_disk()])]);
    let (results, notes) = (results(&book, &json!([])), book.gradescope_notes(&[]).concat());
    assert!(notes.starts_with("1.4: ") && notes.contains("n1"), "{notes}");
    let row = |it: &Value| {
        let tells = it.to_string().contains("n1");
        json!([it["number"], it["score"], it["max_score"], it["status"], it["visibility"], tells])
    };
    let expected = json!([
        ["1.1", 2, 2, "passed", "visible", false],
        ["1.2", 3, 3, "passed", "visible", false],
        ["1.3", 1, 1, "passed", "after_published", false],
        ["1.4", 0, 4, "failed", "after_published", false],
    ]);
    assert_eq!(
        results["tests"].as_array().into_iter().flatten().map(row).collect::<Value>(),
        expected
    );
    assert_eq!(results["score"], 6);
}

#[test]
fn the_students_copy_gives_no_score_to_a_platform() {
    let mut book = graded(&example().for_students(), &[&after_checking(&[&without_disk()])]);
    let results = results(&book, &json!([]));
    assert!(results["score"].is_null() && results["output"].to_string().contains("students' copy"));
    book.set_roster(Roster::from_bytes(b"name,id\nAnn,701").ok());
    let error = book.to_import().expect_err("it lacks the hidden runs");
    assert!(error.to_string().contains("hidden runs worth 5 points"), "{error}");
}

#[test]
fn problems_count_only_in_a_single_receipt_with_an_id_of_the_submitter() {
    let item = Item::problem(kinds().next().expect("there are kinds"), 1);
    let course = Course::new("T", "", vec![item]).expect("it is sound").with_mode(Mode::Graded);
    let (id, mut progress) = (StudentId::new("0042").expect("it is an id"), Progress::default());
    let variant = course.items()[0].variant(&id).expect("it has one");
    progress.set_student(&course, id);
    progress.note_answer(&course.items()[0], &variant, &variant.right_answer());
    let owner = json!([{ "sid": "42", "email": "ann@example.com" }]);
    let book = graded(&course, &[&progress]);
    for (users, score) in [
        (owner.clone(), 1),
        (json!([{ "sid": null }, { "sid": 42 }]), 1),
        (json!([{ "sid": "43", "id": 42, "name": "42" }]), 0),
        (json!([{ "email": "42@example.com" }]), 1),
        (json!([{ "sid": "42.0" }]), 1),
        (json!([]), 0),
    ] {
        let results = results(&book, &users);
        assert_eq!(results["score"], score, "{users}");
        assert_eq!(results["tests"][0]["visibility"], "after_published");
    }
    for (work, said) in [(&[&progress, &progress][..], "several receipts"), (&[], "No receipt")] {
        let results = results(&graded(&course, work), &owner);
        assert!(results["score"] == 0 && results["output"].to_string().contains(said), "{results}");
    }
    assert!(gradescope_ids(b"[]").is_err());
}
