//! Questions of the kinds that exams ask, as text and as the files in `tests/situations/`.

use super::{ask, read};
use faultline_ask::{Question, Situation, Verdict, start_warning};
use faultline_explain::playground;
use faultline_kernel::Time;
use faultline_scenario::{Error, Scenario, ScenarioFile, library, library_scenario};
use faultline_session::HeadlessRun;
use serde_json::{Value, json};

fn text_of(name: &str) -> String {
    let path = format!("{}/situations/{name}.toml", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).expect(name)
}

pub(super) fn parse(text: &str) -> Result<Scenario, Error> {
    ScenarioFile::from_toml(text)?.scenario()
}

pub(super) fn file(name: &str) -> Scenario {
    parse(&text_of(name)).expect(name)
}

fn facts(name: &str, question: Question) -> Value {
    ask(&Situation::from_scenario(&file(name)).expect(name), question).facts.into()
}

#[test]
fn typed_questions_get_the_published_answers() {
    use Question::{Leaders, Possible, SafeEntries, Values};
    for (text, question, answer) in [
        ("1122224, 1113, 11222, 1, 112222", SafeEntries, json!(2)),
        ("1122224, 1113, 11222, 1, 112222", Leaders, json!(["n1", "n2", "n5"])),
        ("Índice: 1 2 3 4\nS1: 1 1 2 2\nS2: 1 1 2\nS3: 1 1", Leaders, json!(["n1", "n2"])),
        ("(last term, last index)\nS1: (1,5)\nS2: (2,3)\nS3: (2,2)", Leaders, json!(["n2", "n3"])),
        (
            "A: (a,1) (b,1)\nB: (a,1) (c,2) (d,2)\nC: (a,1) (c,2) (e,3)",
            Leaders,
            json!(["n2", "n3"]),
        ),
        ("A1: (1, 6)\nA2: (1, 6)\nA3: (2, 8)", Possible, json!("no")),
        (
            "A1: promised_n=9, accepted_n=6, accepted_v=Y\n\
             A2: promised_n=9, accepted_n=4, accepted_v=X\nA3: promised_n=0",
            Values,
            json!(["X", "Y"]),
        ),
        ("3, 334, 335", Possible, json!("yes")),
        ("1122, 112, 112, 11, 113", Possible, json!("yes")),
        ("1122 term 3; 112 term 3; 112 term 3; 11 term 3; 113 term 3", Possible, json!("no")),
        ("S1: p10 a10X p12; S2: p10 p11 a11Y; S3: p10 p11 p12 a12X", Values, json!(["X", "Y"])),
        ("A1: -; A2: -; A3: -; P1: wants red", Values, json!(["red"])),
        ("A1: 1 blue; A2: -; A3: -; P1: wants red", Values, json!(["blue", "red"])),
        ("A1: 1 blue; A2: 1 blue; A3: -; P1: wants red", Values, json!(["blue"])),
    ] {
        let situation = read(Situation::protocols_of_text(text, question)[0], text);
        assert_eq!(ask(&situation, question).facts["answer"], answer, "{text}");
    }
}

#[test]
fn every_impossible_state_of_paxos_has_its_reason() {
    for (text, reason) in [
        ("A1: 1 2 x; A2: 2; A3: 2", "its promise is only 1"),
        ("A1: 1 x; A2: 1 y; A3: -", "Both x and y were accepted in ballot 1"),
        ("A1: 2 2 x; A2: 1; A3: 0", "only Acceptor 1 got that far"),
        ("A1: 3.1 x; A2: 3.1 x; A3: 4.2 y", "cannot have accepted y in ballot 4.2"),
        ("A1: 1; P1: tried 2; P2: tried 2", "belongs to Proposer B"),
        ("A1: 3; P1: tried 1", "has not started it yet"),
        ("A1: 3 1 x; A2: 1; A3: 3 3 y", "Ballot 3 cannot have proposed y"),
    ] {
        let answer = ask(&read("paxos", text), Question::Possible);
        assert_eq!(answer.verdict, Verdict::No, "{text}");
        assert!(answer.reasons[0].contains(reason), "{text}: {:?}", answer.reasons);
    }
}

#[test]
fn a_state_that_cannot_occur_is_not_said_to_keep_its_chosen_value() {
    let answer = ask(&read("paxos", "A1: 1 1 X; A2: 1 1 X; A3: 2 2 Y"), Question::Values);
    assert!(answer.reasons[0].starts_with("No correct run"), "{:?}", answer.reasons);
}

#[test]
fn a_ballot_whose_only_vote_was_overwritten_can_be_needed() {
    let answer = ask(&read("paxos", "A1: 3 1 x; A2: 2; A3: 3 3 y"), Question::Possible);
    assert!(answer.steps.iter().any(|it| it.contains("is y, accepted in ballot 2")), "{answer:?}");
}

#[test]
fn a_value_that_is_chosen_from_the_start_is_called_chosen() {
    let mut run = HeadlessRun::begin(&file("chosen-but-not-said"), true).expect("it is sound");
    run.play_until(Time::ZERO);
    let said = playground::narration_at_end(&run).expect("Paxos has a playground").sentences;
    assert!(said[0].text.contains("blue is chosen"), "{}", said[0].text);
    assert_eq!(facts("chosen-but-not-said", Question::Values)["chosen"], "blue");
}

#[test]
fn dotted_ballots_become_those_of_their_proposers() {
    let (scenario, text) = (file("dotted-ballots"), text_of("dotted-ballots"));
    assert_eq!([&scenario.disks["n1"]["tried"], &scenario.disks["n2"]["tried"]], [9, 6]);
    assert_eq!(parse(&text.replace("\"5.1\"", "5.1")), Ok(scenario));
    assert_eq!(facts("dotted-ballots", Question::Values)["answer"], json!(["X"]));
    assert_eq!(facts("dotted-ballots", Question::Possible)["answer"], "yes");
    for (ballot, cause) in [("3.3", "from 1 to 2"), ("0.1", "from 1 up"), ("3", "all ballots")] {
        let error = parse(&text.replace("\"3.2\"", ballot)).expect_err(ballot).to_string();
        assert!(error.contains("n2: tried") && error.contains(cause), "{error}");
    }
}

#[test]
fn the_first_server_can_win_and_commit_but_not_the_second() {
    for name in ["who-can-win", "logs-without-terms"] {
        assert_eq!(facts(name, Question::Leaders)["answer"], json!(["n1", "n3", "n4"]));
        let facts = facts(name, Question::SafeEntries);
        let entries = facts["entries"].as_array().expect("it is a list");
        let at_2 = |term: u32| entries.iter().find(|it| it["index"] == 2 && it["term"] == term);
        assert_eq!([4, 3].map(|term| &at_2(term).expect(name)["can_commit"]), ["yes", "no"]);
    }
}

#[test]
fn a_start_that_cannot_occur_gets_a_warning_with_the_reason() {
    for (name, possible, reason) in [
        ("impossible-raft", "no", "term 2"),
        ("where-logs-differ", "no", "3 and 4"),
        ("logs-without-terms", "yes", "current_term"),
    ] {
        let warning = start_warning(&file(name)).expect(name).text;
        assert!(warning.contains(reason), "{warning}");
        assert_eq!(facts(name, Question::Possible)["answer"], possible, "{name}");
    }
    let mut forgetful = file("chosen-but-not-said");
    forgetful.disks.remove("n1");
    assert!(start_warning(&forgetful).expect("ballot 1 was never tried").text.contains("“tried”"));
}

#[test]
fn other_starts_get_no_warning() {
    for name in ["who-can-win", "dotted-ballots", "chosen-but-not-said"] {
        assert_eq!(start_warning(&file(name)), None, "{name}");
    }
    for row in library().iter().filter(|row| !Question::of(row.protocol).is_empty()) {
        let scenario = library_scenario(row.protocol, row.id).expect("it is listed");
        assert_eq!(start_warning(&scenario), None, "{}", row.id);
    }
}

#[test]
fn every_example_can_occur_and_has_an_answer_to_every_question() {
    for protocol in ["raft", "paxos"] {
        let examples = Situation::examples(protocol);
        assert_eq!(examples.len(), 5);
        let empty = Situation::empty(protocol).expect(protocol);
        for situation in examples.into_iter().map(|it| it.situation).chain([empty]) {
            let text = situation.to_text();
            assert_eq!(ask(&situation, Question::Possible).verdict, Verdict::Yes, "{text}");
            assert_eq!(start_warning(&situation.scenario().expect(&text)), None, "{text}");
            for question in Question::of(protocol) {
                assert_ne!(ask(&situation, *question).verdict, Verdict::Undecided, "{text}");
            }
        }
    }
}
