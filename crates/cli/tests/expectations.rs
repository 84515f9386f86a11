//! No expectation, answer or verdict counts as right only because it was not checked.

mod common;

use common::{CommandOutput, faultline, faultline_with};

/// n3 is elected at once, and stores x=1.
const RAFT: &str = r#"
format = 1
protocol = "raft"
version = 3
seed = 1
config = { servers = 3 }
inputs = [
  { at = "10ms", do = "fire", node = "n3", timer = "election" },
  { at = "100ms", do = "request", node = "n3", request = { put = "x", value = 1 } },
]
"#;

/// n3 has accepted blue.
const PAXOS: &str = r#"
format = 1
protocol = "paxos"
version = 2
seed = 1
disks = { n3 = { promised = 1, accepted = { ballot = 1, value = "blue" } } }
"#;

fn run(scenario: &str, flags: &[&str]) -> CommandOutput {
    faultline_with(&[&["run", "-", "--log", "none"], flags].concat(), scenario.as_bytes())
}

/// A story whose answer "Yes" is right if a field of n3 has this value.
fn story(start: &str, field: &str, value: &str, other_answer: &str) -> String {
    format!(
        r#"{start}
until = "400ms"
[[steps]]
at = "5ms"
text = "It begins."
question.text = "Will it?"
question.because = "It does."
question.answers = [
  {{ text = "Yes", if = {{ at = "300ms", node = "n3", field = "{field}", value = "{value}" }} }},
  {{ text = "No" {other_answer} }},
]
"#
    )
}

/// What each command that is given a story says about it.
fn checks(story: &str) -> [CommandOutput; 4] {
    let course = format!("title = 'Week 1'\n[[items]]\nscenario = '''{story}'''");
    [
        run(story, &[]),
        faultline_with(&["story", "-"], story.as_bytes()),
        faultline_with(&["story", "-", "--handout", "-", "--answers"], story.as_bytes()),
        faultline_with(&["course", "-", "--link"], course.as_bytes()),
    ]
}

#[test]
fn a_run_without_an_end_is_played_to_its_last_expectation() {
    let expecting =
        |nodes| format!("{RAFT}expect = [{{ at = '11s', role = 'leader', nodes = {nodes} }}]");
    let (wrong, right) = (run(&expecting(2), &[]), run(&expecting(1), &[]));
    assert!(wrong.stderr.contains("1 nodes are leader, not 2"), "{}", wrong.stderr);
    assert_eq!((wrong.code, right.code), (1, 0), "{}", right.stderr);
    assert_eq!(run(&expecting(2), &["--until", "1s"]).code, 0);
}

#[test]
fn an_expectation_after_the_end_of_its_scenario_fails() {
    for (start, role) in [(RAFT, "leader"), (PAXOS, "acceptor")] {
        let expect = format!("expect = [{{ at = '2s', role = '{role}', nodes = 1 }}]");
        let said = run(&format!("{start}until = '1s'\n{expect}"), &[]);
        assert!(said.stderr.contains("is due at 2.000000 s, but the run ends"), "{}", said.stderr);
        assert_eq!(said.code, 1);
    }
}

#[test]
fn a_question_with_a_misspelt_value_is_refused() {
    for (start, field, value) in [
        (RAFT, "current-term", "one"),
        (RAFT, "voted-for", "N3"),
        (RAFT, "variable", "x = 1"),
        (PAXOS, "accepted-value", "bleu"),
    ] {
        for said in checks(&story(start, field, value, "")) {
            assert!(said.stderr.contains("“Will it?” has a misspelt value"), "{}", said.stderr);
            assert_eq!((said.code, said.stdout.trim()), (1, ""), "{value}");
        }
    }
}

#[test]
fn a_question_whose_answers_are_all_false_is_refused() {
    let two_leaders = ", if = { at = '300ms', role = 'leader', nodes = 2 }";
    for said in checks(&story(RAFT, "current-term", "7", two_leaders)) {
        assert!(said.stderr.contains("no answer to “Will it?” is right"), "{}", said.stderr);
        assert_eq!((said.code, said.stdout.trim()), (1, ""));
    }
}

#[test]
fn an_answer_may_name_a_value_that_its_field_does_not_have() {
    for (start, field, value) in [
        (RAFT, "current-term", "7"),
        (RAFT, "voted-for", "none"),
        (RAFT, "variable", "x=2"),
        (PAXOS, "accepted-value", "red"),
    ] {
        let said = faultline_with(&["story", "-"], story(start, field, value, "").as_bytes());
        assert!(said.code == 0 && said.stdout.contains("* No"), "{value}: {}", said.stderr);
    }
    assert_eq!(faultline(&["story", "raft/leader-cut-off"]).code, 0);
}

#[test]
fn a_program_without_a_verdict_is_undecided() {
    let scenario = r#"
format = 1
protocol = "code"
version = 2
seed = 1
config = { workload = "g-counter", nodes = 2, time_limit = "1s", rest = "1s" }
inputs = [{ at = "0ms", do = "cut", groups = [["n0"], ["n1"]] }]
program = """
const node = require('faultline');
let value = 0;
node.on('add', req => { value += req.body.delta; node.reply(req, { type: 'add_ok' }); });
node.on('read', req => node.reply(req, { type: 'read_ok', value }));
node.main();
"""
"#;
    let said = run(scenario, &[]);
    assert!(said.code == 3 && said.stderr.contains("the verdict is unknown"), "{}", said.stderr);
    assert_eq!(run(scenario, &["--until", "500ms"]).code, 0);
    let said = faultline_with(&["check", "-", "--seeds", "1..2"], scenario.as_bytes());
    assert!(said.code == 3 && said.stdout.contains("the verdict is unknown"), "{}", said.stdout);
}
