//! Answers are read as people type them, and what is unclear is refused instead of guessed.

use crate::support::in_language::in_language;
use faultline_teaching::problem::{ANSWER_CHARS_MAX, Item, Kind, Part, Shape, kinds};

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
fn a_set_may_be_described_in_words() {
    let shape = Shape::Set(servers());
    let all = ["all", "All of them.", "every server", "all four", "all 4 servers", "everyone"];
    assert_read(&shape, &all, "n1,n2,n3,n12");
    assert_read(&shape, &["all but S3 and S12", "all servers except for S3, S12"], "n1,n2");
    assert_read(&shape, &["only S2", "S2 only", "server 2", "just server S2"], "n2");
    assert_read(&shape, &["no server", "none of the above", "neither"], "");
    assert_refused(&shape, &["not all", "all 3", "all but", "all but 2", "none but S1", "but S1"]);
    assert_refused(&shape, &["2 servers", "2 of 3", "two", "all, S1", "servers", "no S1"]);
    assert_refused(&Shape::Order(servers()), &["all"]);
    assert_read(&Shape::Vector(3), &["two, one and zero"], "2,1,0");
}

#[test]
fn spanish_and_chinese_have_the_same_words() {
    let shape = Shape::Set(servers());
    for (tag, all, two, none, three) in [
        (
            "es",
            "¡Todos los servidores!",
            ["todos menos S3 y S12", "sólo S1 y S2"],
            "ningun nodo",
            "tres",
        ),
        ("zh-Hans", "所有服务器都可以", ["除了S3和S12以外都可以", "只有S1和S2"], "都不能", "三"),
    ] {
        in_language(tag, || {
            assert_read(&shape, &[all, "all"], "n1,n2,n3,n12");
            assert_read(&shape, &two, "n1,n2");
            assert_read(&shape, &[none], "");
            assert_read(&Shape::Number, &[three], "3");
            assert_refused(&shape, &["no todos", "不是全部", "除了S1都不能", "3台服务器"]);
            assert_refused(&Shape::Numbers, &["十二"]);
        });
    }
}

#[test]
fn every_question_for_a_set_takes_all_as_an_answer() {
    let parts = kinds().flat_map(|kind| kind.problem(17).unwrap().parts);
    let sets: Vec<Part> = parts.filter(|part| matches!(part.shape, Shape::Set(_))).collect();
    assert!(sets.len() >= 7);
    for Part { shape, .. } in sets {
        let ids: Vec<&str> = shape.items().iter().map(|item| item.id.as_str()).collect();
        assert_read(&shape, &["all"], &ids.join(","));
        assert_read(&shape, &[&format!("all but {}", shape.show(ids[0]))], &ids[1..].join(","));
    }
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

#[test]
fn names_may_be_shortened_as_in_textbooks() {
    let nodes = [3, 38].map(|id| Item::new(id, format!("Node {id}")));
    let shape = Shape::Order(nodes.into());
    assert_read(&shape, &["N38 N3", "n38->n3"], "38,3");
    assert_refused(&shape, &["K38", "N4", "383"]);
    let shape = Shape::Order(["a", "b", "c"].map(Item::plain).into());
    assert_read(&shape, &["cab", "CAB."], "c,a,b");
    assert_refused(&shape, &["cad", "cac", ""]);
}

#[test]
fn a_slip_is_unreadable_but_a_mistake_is_wrong() {
    for (id, earlier, slip, reason, mistake) in [
        ("fifo-delivery@1", &[][..], "c e b d", "a and f", "a b c d e f"),
        ("causal-delivery@1", &[], "none", "e and f", "a b c d e f"),
        ("total-order-delivery@1", &["4 3 4 2"], "d b", "a and c", "a b c d"),
        ("chord-lookup@1", &[], "48 50 55", "Node 38", "38 55"),
        ("raft-repair@1", &["1 0 0 0", "1 1"], "1113345", "1113345", "1 1 1"),
    ] {
        let problem = Kind::named(id).unwrap().problem(17).unwrap();
        let read = |last: &'static str| problem.read(&[earlier, &[last][..]].concat());
        let (index, said) = read(slip).unwrap_err();
        assert_eq!(index, earlier.len(), "{id}");
        assert!(said.to_string().contains(reason), "{id}: {said}");
        assert!(!problem.is_right(&read(mistake).unwrap()), "{id}");
        // Clicks build an answer one item at a time.
        assert!(problem.parts[index].shape.read(slip).is_ok(), "{id}");
    }
}
