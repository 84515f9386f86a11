//! Answers are read as people type them, and what is unclear is refused instead of guessed.

use faultline_lab::problem::{ANSWER_CHARS_MAX, Item, Part, Shape};

fn servers() -> Vec<Item> {
    [1, 2, 3, 12].map(|number| Item::new(format!("n{number}"), format!("S{number}"))).into()
}

#[track_caller]
fn assert_read(shape: &Shape, spellings: &[&str], canonical: &str) {
    for typed in spellings {
        assert_eq!(shape.read(typed).as_deref(), Ok(canonical), "{typed:?}");
    }
}

#[track_caller]
fn assert_refused(shape: &Shape, spellings: &[&str]) {
    for typed in spellings {
        let reason = shape.read(typed).expect_err(typed).to_string();
        assert!(!reason.contains("problem-"), "{typed:?}: {reason}");
    }
}

#[test]
fn a_vector_may_have_any_brackets_and_separators() {
    let shape = Shape::Vector(3);
    assert_read(&shape, &["(2,1,0)", "[2 1 0]", "2, 1, 0", "<2;1;0>", "⟨2|1|0⟩"], "2,1,0");
    assert_read(&shape, &["（２，１，０）", "【2、1、0】。", "٢، ١، ٠"], "2,1,0");
    assert_read(&shape, &["V(e3) = (2, 1, 0).", "\u{feff}02\u{a0}+1\t0\n", "2, 1 and 0"], "2,1,0");
    assert_refused(&shape, &["", "()", "210", "2,1", "2,1,0,0", "2.1.0", "2-1-0", "2,l,0", "none"]);
}

#[test]
fn a_number_is_one_whole_number() {
    assert_read(&Shape::Number, &["7", " 7. ", "(7)", "７", "L = 7", "$7"], "7");
    assert_read(&Shape::Number, &["-3", "−3", "–3"], "-3");
    assert_refused(&Shape::Number, &["7.5", "7,5", "7 or 8", "3+4", "6=7", &"9".repeat(30)]);
}

#[test]
fn a_list_of_numbers_keeps_its_order_and_its_repetitions() {
    assert_read(&Shape::Numbers, &["1 1 3 2", "1->1->3->2", "[1, 1, 3, 2,]"], "1,1,3,2");
    assert_refused(&Shape::Numbers, &["3<-2", "3 ← 2"]);
}

#[test]
fn a_set_may_be_in_any_order() {
    let shape = Shape::Set(servers());
    assert_read(&shape, &["S1, S2", "{s2 s1}", "s 1 and S₂", "1 2", "S1 & S2 & S1"], "n1,n2");
    assert_read(&shape, &["12", "Ｓ１２"], "n12");
    // A dash might mean a range, and an id is not what the student was shown.
    assert_refused(&shape, &["S1-S3", "1 – 3", "S4", "n1", "not S1", "S1 or S2", "S1, none"]);
}

#[test]
fn none_has_to_be_said() {
    for shape in [Shape::Set(servers()), Shape::Order(servers()), Shape::Numbers] {
        assert_read(&shape, &["none", "None.", "“none”", "No one", "{ }", "[]", "∅", "—"], "");
        assert_refused(&shape, &["", "  ", ",", "and"]);
    }
}

#[test]
fn an_order_may_have_arrows() {
    let shape = Shape::Order(servers());
    assert_read(&shape, &["S3 → S1", "s3->s1", "3 --> 1", "S3=>S1", "S3 < S1"], "n3,n1");
    assert_read(&shape, &["S3, then S1", "S3 - S1", "S3 —> S1"], "n3,n1");
    assert_refused(&shape, &["S1 <- S3", "S1 ← S3", "S1 S3 S1"]);
}

#[test]
fn a_choice_is_named_by_its_label() {
    let items = vec![Item::new("wait", "Wait, and ask again"), Item::new("stop", "Wait")];
    assert_read(&Shape::Choice(items), &["wait and ask again", "Wait, and ask again."], "wait");
    let shape = Part::yes_or_no(true).shape;
    assert_read(&shape, &["no", "NO!"], "no");
    assert_refused(&shape, &["", "yes no", "maybe"]);
}

#[test]
fn a_click_adds_an_item_and_another_click_removes_it() {
    let shape = Shape::Order(servers());
    assert_eq!(shape.toggled("3", "n1"), "S3 → S1");
    assert_eq!(shape.toggled("S3 → S1", "n3"), "S1");
    assert_eq!(shape.toggled("S1", "n1"), "");
    assert_eq!(Shape::Choice(servers()).toggled("S1", "n2"), "S2");
}

#[test]
fn an_answer_has_a_limited_length() {
    assert_read(&Shape::Number, &[&"0".repeat(ANSWER_CHARS_MAX)], "0");
    assert_refused(&Shape::Number, &[&"0".repeat(ANSWER_CHARS_MAX + 1)]);
}
