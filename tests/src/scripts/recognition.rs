//! Whatever plays is a script in a file too, and no other format is taken for one.

use super::holds;
use faultline_scenario::{Scenario, ScenarioFile, script};
use faultline_teaching::course::CourseFile;

fn of_file(text: &str) -> Result<Scenario, String> {
    let file = ScenarioFile::from_bytes(text.as_bytes());
    file.and_then(|file| file.scenario()).map_err(|error| error.to_string())
}

fn in_course(text: &str) -> Result<(), String> {
    let course = format!("title = 'Week 5'\n[[items]]\nscript = '''\n{text}'''\n");
    let course = CourseFile::from_bytes(course.as_bytes()).and_then(|file| file.course());
    course.map(drop).map_err(|error| error.to_string())
}

#[test]
fn a_script_opens_whatever_its_texts_names_and_values_look_like() {
    for text in [
        "paxos A B C\nask Which?\n - {A, B} if foo is chosen\n - {A}\npropose foo at A\n> Two.",
        "raft 3\nask At 10:30, A -> B?\n - {\"a\":1} if a leader\n - A → B\nn1 times out",
        "raft A B C\n> Compare https://example.org/#p=raft.\n> And https://example.org/#p=paxos",
        "raft ann bo\n> See https://raft.github.io/#implementations",
        "raft S1-S3\nS1:1 1\nS2:1\nS3:1 2",
        "Raft: A B C\nA: 1 2\nB: 1",
        "Raft: A B C\n> Three servers.",
        "raft \"db:1\" \"10:2\" \"a->b\"",
        "raft {A, B, C}",
        "raft A B C // at 10:30, x=1",
        "paxos a b c\npropose a->b at a",
        "cache Cache Edge\nCache crashes\nCache restarts",
        "title = Mine\nraft 3\nn1 times out",
        "# Figure 8\ntitle Why x=1 is lost\nraft eu/1 eu/2 us/1\neu/1 times out",
    ] {
        assert_eq!(of_file(text), Ok(holds(text)), "{text}");
        assert_eq!(in_course(text), Ok(()), "{text}");
    }
}

#[test]
fn every_line_of_every_example_is_known_without_loading_its_protocol() {
    for (name, text) in script::examples() {
        let mut lines = text.lines().filter(|line| !line.starts_with('#'));
        let first = lines.next().expect(name);
        for line in lines {
            // After a title that looks like TOML, not a single line may be unknown.
            let strict = format!("title = x\n{first}\n{line}\n> The end.");
            assert!(script::is_script(&strict), "{name}: {line}");
        }
    }
}

#[test]
fn a_wrong_script_gets_the_error_of_a_script() {
    for (text, words) in [
        ("1. raft S1-S5\n2. title Two\n3.\n4. S2 times out\n5. write x=3 at S2", "line numbers"),
        ("1\traft 3\n2\tn1 times out", "line numbers"),
        ("1: raft 3\n2: n1 times out", "line numbers"),
        ("- raft 3\n- n1 times out", "marks of a list"),
        ("> raft 3\n> n1 times out", "or a quotation"),
        ("raft A B C\n1. A times out\n2. crash A\n3. B times out\n4. crash B", "remove “1.”"),
        ("Raft: A B C\nA times out\nA -> B", "line 3: "),
        ("raft alice bob\nalice tmes out", "“tmes out”"),
        ("rafft A B C\nA times out\nexpect A is leader", "there are raft"),
        ("A times out\ncrash B\nexpect no leader", "begins with the protocol"),
    ] {
        let error = of_file(text).expect_err(text);
        assert!(error.contains(words), "{text}: {error}");
    }
    assert!(in_course("rafft A B C").is_err_and(|error| error.contains("there are raft")));
}

#[test]
fn logs_diagrams_scenarios_and_mails_are_no_scripts() {
    for other in [
        "raft 2024/01/02 12:00:00 INFO: 1 became leader at term 2",
        "raft 1 starts\nraft 2 starts\nraft 1 times out",
        "1 cache starts\n2 db starts\n3 db crashes",
        "cache sends m to db\ndb receives m",
        "cache: a b\ndb: c",
        "cache: a b\nview: c d\nround: e",
        "echo 1 98a0\nids 1 74d7\nlog 1 42b6\ncounter 1 d387\nregister 1 361e",
        "cache -> db",
        "cache -> view\nview -> cache",
        "cache -> db: get\ndb -> cache: the reply is lost",
        "raft homework\nHere is mine: https://example.org/#p=raft",
        "Raft homework\n> Here is mine:\n> https://example.org/#p=raft",
        "election\nA -> B: vote for me at once\nB -> A: yes",
        "cache started\ncache {\"cache\":1}\nwrite at db\ndb {\"db\":1}",
        "cache {\"cache\":1}\nwrite x",
        "title = \"raft\"\nprotocol = \"raft\"",
        "title = \"\"\"\nRaft A B\n\"\"\"\nprotocol = \"raft\"\nseed = 1",
        "Dear all,\n> look at https://example.org/#p=raft\n> or https://example.org/",
        "",
    ] {
        assert!(!script::is_script(other), "{other}");
    }
}
