//! Every condition of a text or a run is honoured, stated or refused.

use super::exams::{file, parse};
use super::{ask, read};
use faultline_ask::Question::{Leaders, Possible, SafeEntries, Values};
use faultline_ask::{Inquiry, Situation, Verdict};
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Error, Scenario};
use faultline_session::HeadlessRun;
use serde_json::json;

const FIVE: &str = "S1: 1 1\nS2: 1 1\nS3: 1\nS4: 1\nS5: 1\n";

fn played(scenario: &Scenario, ms: u64) -> HeadlessRun {
    let mut run = HeadlessRun::begin(scenario, false).expect("it is sound");
    run.play_until(Time(1_000 * ms));
    run
}

fn moment(scenario: &Scenario, ms: u64) -> Result<Situation, Error> {
    Situation::from_world(scenario, played(scenario, ms).world())
}

/// A run in which n1 is elected at once, and then these inputs follow.
fn raft_run(config: &str, inputs: &str) -> Scenario {
    let elect = r#"{ at = "10ms", do = "fire", node = "n1", timer = "election" }"#;
    let head = "format = 1\nprotocol = \"raft\"\nversion = 3\nseed = 1";
    parse(&format!("{head}\ninputs = [{elect}, {inputs}]\n[config]\n{config}")).expect(inputs)
}

fn stated(situation: &Situation) -> String {
    situation.reading().sentences.join(" ")
}

#[test]
fn servers_that_are_down_neither_vote_nor_win() {
    let text = read("raft", "S1: 1 1 (crashed)\nS2: 1 1\nS3: 1\nS4: 1\nS5: 1 (crashed)");
    let run = moment(&file("servers-down"), 150).expect("its members are fixed");
    for (situation, down, now, once_back) in [
        (text, [0, 4], json!(["n2"]), json!(["n1", "n2", "n3", "n4", "n5"])),
        (run, [0, 1], json!(["n3"]), json!(["n1", "n2", "n3"])),
    ] {
        let (answer, reading) = (ask(&situation, Leaders), situation.reading());
        assert_eq!([&answer.facts["answer"], &answer.facts["once_back"]], [&now, &once_back]);
        assert_eq!((reading.down, reading.quorums), (down.map(NodeId).into(), [3, 3]));
        let shown = Situation::from_scenario(&answer.run.expect("a server wins"));
        assert_eq!(shown.expect("it starts there").reading().down, down.map(NodeId));
    }
}

#[test]
fn every_way_to_say_who_is_away_gives_the_same_situation() {
    let remark = |word: &str| format!("S1: 1 1 {word}\nS2: 1 1\nS3: 1\nS4: 1\nS5 {word}: 1");
    let sentence = |line: &str| format!("{FIVE}{line}");
    let down = ["(down)", "[DEAD]", "crashed", "✗", "(caído)", "（已宕机）"].map(remark);
    let down_in_words = [
        "S1 and S5 have crashed.",
        "Down: S1, S5",
        "Server 1 is offline\n# s5 failed",
        "S1 y S5 están caídos",
        "假设S1、S5已经宕机。",
    ];
    let table = "| Server | Status | Log |\n| S1 | down | 1 1 |\n| S2 | up | 1 1 |\n\
                 | S3 | up | 1 |\n| S4 | up | 1 |\n| S5 | down | 1 |";
    let leader = "S1 (leader): 1 1\nS2: 1 1\nS3: 1\nS4: 1\nS5: 1 # crashed\nThe leader has crashed";
    let others = [table, leader].map(str::to_owned);
    for text in down.into_iter().chain(down_in_words.map(sentence)).chain(others) {
        assert_eq!(
            read("raft", &text).to_text(),
            remark("(down)").replace("5 (down): 1", "5: 1 (down)")
        );
    }
    let apart = ["(cut off)", "(partitioned)", "(aislado)"].map(remark);
    let apart_in_words = [
        "Partition: {S1, S5} {S2, S3, S4}",
        "partition: S2 S3 S4 | S1 S5",
        "S1 and S5 are partitioned from S2, S3 and S4",
        "S1 and S5 are cut off from the others",
    ];
    for text in apart.into_iter().chain(apart_in_words.map(sentence)) {
        let situation = read("raft", &text);
        assert_eq!(situation.reading().cut_off, [NodeId(0), NodeId(4)], "{text}");
        assert_eq!(ask(&situation, Leaders).facts["answer"], json!(["n2"]), "{text}");
    }
}

#[test]
fn huge_numbers_of_rows_or_entries_cost_nothing() {
    let rows: String = (1..2_400).map(|number| format!("A{number}:\n")).collect();
    for protocol in ["raft", "paxos"] {
        let error = Situation::from_text(protocol, &rows).expect_err("there are too many");
        assert!(error.to_string().contains("too many nodes"), "{error}");
    }
    let last_entries = "S1: last term 1 last index 2\nS2: last term 1 last index 3";
    let situation = read("raft", &format!("index {}\n{last_entries}", u64::MAX));
    assert_eq!(situation, read("raft", last_entries));
}

#[test]
fn a_condition_that_is_not_understood_is_refused() {
    for (more, cause) in [
        ("S6 (ausgefallen): 1", "“ausgefallen” says"),
        ("S6 (X): 1", "“X” says"),
        ("S6-crashed: 1", "“S6-crashed” says"),
        ("S6 (learner): 1", "“learner” says"),
        ("S6: 1 crashed=false", "“crashed” says"),
        ("S6: 1 (not crashed)", "“not” says"),
        ("Crashed: 1, 5", "“Crashed” says"),
        ("Who can win after the leader has crashed?", "which nodes"),
        ("S1 is the leader and S2 crashed", "which nodes"),
        ("S1 is cut off from S2", "which nodes"),
        ("S7 is down", "which nodes"),
        ("S1, S2 and S3 are partitioned", "together, or each alone"),
        ("S1, S2 and S3 are isolated from the rest", "together, or each alone"),
        ("S6, S7: 1", "one node or several"),
        ("S6-8: 1", "one node or several"),
        ("a: log 1\nSuppose a server has crashed", "which nodes"),
        ("servers: 7", "a server, or a heading"),
    ] {
        let error = Situation::from_text("raft", &format!("{FIVE}{more}")).expect_err(more);
        assert!(error.to_string().contains(cause), "{more}: {error}");
    }
}

#[test]
fn what_a_text_has_besides_its_nodes_is_stated() {
    for (protocol, text, note) in [
        ("raft", "All three have the same clock\nS1: 1\nS2: 1", "“All three have the same clock”"),
        ("raft", "考虑以下三台服务器的日志：\nS1: 1\nS2: 1", "“考虑以下三台服务器的日志:”"),
        ("raft", "S1: 1 # has lost its disk\nS2: 1", "“has lost its disk”"),
        ("raft", "S1: 1\nS2: 1\nLeader: S1", "“Leader: S1”"),
        ("raft", "S1: 1\nS2: 1\nnextIndex: 2 2", "“nextIndex: 2 2”"),
        ("raft", "Logs of the three servers:\nS1: 1\nS2: 1", "“Logs of the three servers:”"),
        ("raft", "Logs actuales (resumen):\nS1: 1\nS2: 1", "“Logs actuales (resumen):”"),
        ("raft", "S1*: 1\nS2: 1", "“*”"),
        ("raft", "S1 (antiguo líder): 1\nS2: 1", "who leads now"),
        ("raft", "S1: 1, commitIndex=1\nS2: 1", "commitIndex or lastApplied of S1"),
        ("raft", "S1: crashed\nS2: 1", "No entries are given for S1"),
        ("raft", "index 3 4\nS1: 3\nS2: 3 4", "before index 3"),
        ("paxos", "S1: p1 a1X dX\nS2: p1 a1X", "“dX”"),
    ] {
        let situation = read(protocol, text);
        assert_eq!(situation.reading().voters, 2, "{text}");
        assert!(stated(&situation).contains(note), "{text}: {}", stated(&situation));
    }
}

#[test]
fn no_server_wins_without_a_majority_and_a_safe_entry_survives_their_return() {
    let situation = read("raft", "S1: 1 2 (down)\nS2: 1 (down)\nS3: 1 3");
    let answer = ask(&situation, Leaders);
    assert_eq!((answer.verdict, &answer.facts["answer"]), (Verdict::No, &json!([])));
    assert_eq!(answer.facts["once_back"], json!(["n1", "n3"]));
    let answer = ask(&read("raft", "S1: 1 2\nS2: 1 2\nS3: 1 3 (down)"), SafeEntries);
    assert_eq!(answer.facts["answer"], 1);
    assert!(answer.assumptions.contains("can come back"), "{}", answer.assumptions);
}

#[test]
fn acceptors_that_are_down_neither_promise_nor_accept() {
    for (text, now, once_back) in [
        ("A1: 9 6 Y (crashed)\nA2: 9 4 X\nA3: 6", json!(["X"]), json!(["X", "Y"])),
        ("A1: p4 p6 a6Y crash\nA2: p4 a4X crash p6\nA3: p4", json!(["X"]), json!(["X", "Y"])),
        ("A1: 1 X\nA2: - down\nA3: - down", json!([]), json!(["X"])),
        ("A1: 1 X down\nA2: 1 X down\nA3: -", json!(["X"]), json!(["X"])),
        ("A1: 1 X\nA2: -\nA3: -\nA4: - down\nquorums 4 1", json!(["X"]), json!(["X"])),
        ("A1: 1 X\nA2: -\nA3: -\nA4: - down\nquorums 1 4", json!([]), json!(["X"])),
        (
            "A1: 1 X\nA2: -\nA3: -\nP1: wants X (down)\nP2: wants up",
            json!(["X", "up"]),
            json!(["X", "up"]),
        ),
    ] {
        let facts = ask(&read("paxos", text), Values).facts;
        assert_eq!([&facts["answer"], &facts["once_back"]], [&now, &once_back], "{text}");
    }
}

#[test]
fn a_no_says_whether_more_nodes_would_make_it_possible() {
    for (protocol, text, size, enough) in [
        ("raft", "leader: 1 1 3 3\nfollower: 1 1 4", Some("2 servers"), Some(3)),
        ("raft", "S1: 1 1 2\nS2: 1 2", None, None),
        ("paxos", "A1: (1, 6)\nA2: (1, 6)\nA3: (2, 8)", Some("3 acceptors"), Some(5)),
        ("paxos", "A1: 1 x\nA2: 1 y\nA3: -", None, None),
    ] {
        let answer = ask(&read(protocol, text), Possible);
        assert_eq!(answer.verdict, Verdict::No, "{text}");
        assert_eq!(
            answer.facts.get("possible_with"),
            enough.map(|it| json!(it)).as_ref(),
            "{text}"
        );
        assert!(size.is_none_or(|size| answer.headline.contains(size)), "{}", answer.headline);
        assert_eq!(answer.reasons[1].contains("any number"), size.is_none(), "{text}");
    }
}

#[test]
fn the_text_gives_the_safe_prefix() {
    let answer = ask(&read("raft", "A: 1 1\nB: 1 2 2\nC: 1 2 3"), SafeEntries);
    assert_eq!(answer.facts["answer"], 2);
    assert!(answer.reasons.concat().contains("up to index 2, as they are on B and C"));
}

#[test]
fn a_moment_is_refused_unless_all_servers_agree_on_the_members() {
    let request = |what: &str| {
        format!(r#"{{ at = "100ms", do = "request", node = "n1", request = {{ {what} }} }}"#)
    };
    let unheard =
        format!(r#"{{ at = "90ms", do = "crash", node = "n4" }}, {}"#, request(r#"add = "n4""#));
    for (scenario, ms) in [
        (file("removed-servers"), 290),
        (raft_run("", &request(r#"remove = "n5""#)), 200),
        (raft_run("group = 3", &unheard), 200),
        (raft_run("group = 3\njoint = 1", &request(r#"add = "n4""#)), 105),
    ] {
        let error = moment(&scenario, ms).expect_err("the members change").to_string();
        assert!(error.contains("fixed membership"), "{error}");
    }
    let growing = raft_run("group = 3", &request(r#"add = "n4""#));
    let [before, after] = [90, 400].map(|ms| moment(&growing, ms).expect("nothing is under way"));
    assert_eq!([before.reading().voters, after.reading().voters], [3, 4]);
    assert_eq!(ask(&after, SafeEntries).facts["answer"], 2);
    assert!(Inquiry::new(&after, Possible, None).is_err(), "three servers elected the leader");
}

#[test]
fn the_faults_and_rules_of_a_run_are_honoured_or_stated() {
    let at = |input: &str| format!(r#"{{ at = "100ms", {input} }}"#);
    let cut = raft_run("", &at(r#"do = "cut", groups = [["n1", "n2"]]"#));
    let leaders = ask(&moment(&cut, 110).expect("it is small"), Leaders).facts;
    assert_eq!(leaders["answer"], json!(["n3", "n4", "n5"]));
    let lost = [at(r#"do = "crash", node = "n2""#), at(r#"do = "lose-disk", node = "n2""#)];
    for (config, inputs, note) in [
        ("", at(r#"do = "cut-link", from = "n1", to = "n2""#), "single links"),
        ("", at(r#"do = "pause", node = "n2""#), "n2 is down"),
        ("", lost.join(", "), "lost a disk"),
        ("compare_length = 1", at(r#"do = "heal""#), "compare_length"),
    ] {
        let scenario = raft_run(config, &inputs);
        let stated = stated(&moment(&scenario, 110).expect(note));
        assert!(stated.contains(note), "{stated}");
    }
    assert!(stated(&Situation::from_scenario(&cut).expect("it is small")).contains("later faults"));
    assert!(moment(&cut, 0).expect("it is small").reading().down.is_empty());
}

#[test]
fn a_read_that_waits_is_not_said_to_wait_for_a_missing_no_op_entry() {
    let run = played(&file("read-without-no-op"), 600);
    let texts = (0..run.log().len()).filter_map(|event| run.event_text(event));
    let told = texts.collect::<Vec<_>>().join("\n");
    assert!(told.contains("has to wait") && !told.contains("its no-op entry"), "{told}");
}

#[test]
fn quorums_that_need_not_overlap_are_refused_in_plain_words() {
    let head = "format = 1\nprotocol = \"paxos\"\nversion = 2\nseed = 1\n[config]";
    let run = |config| parse(&format!("{head}\nquorums_may_miss = 1\n{config}")).expect(config);
    let text = "A1: promised 1\nA2: promised 1\nA3: promised 1\nA4: promised 1\nquorums 2 2";
    for (situation, sizes) in [
        (moment(&run("acceptors = 3\nphase1_quorum = 1"), 100), [3, 1, 2]),
        (Situation::from_scenario(&run("acceptors = 5\nphase2_quorum = 2")), [5, 3, 2]),
        (Situation::from_text("paxos", text), [4, 2, 2]),
    ] {
        let (reason, [all, first, second]) = (situation.expect_err("they miss").to_string(), sizes);
        let start = format!("Of {all} acceptors, {first} must promise and {second} must accept");
        assert!(reason.starts_with(&start), "{reason}");
    }
    assert!(moment(&run("acceptors = 3\nphase1_quorum = 1\nphase2_quorum = 3"), 100).is_ok());
}
