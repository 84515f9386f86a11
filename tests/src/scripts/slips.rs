//! A slip is read as it was meant, or its remark has a line that works.

use super::first_line::names;
use super::{holds, only_remark};
use faultline_script::RemarkKind::{Error, Fails, Warning};

#[test]
fn roles_need_no_comma_between_them() {
    for (written, meant) in [
        ("2pc coordinator TC and participants A B", "2pc coordinator TC, participants A B"),
        ("2pc participants A and B coordinator TC", "2pc coordinator TC, participants A B"),
        ("chain servers A B C & master M", "chain servers A B C, master M"),
        ("ntp client C and server S", "ntp server S, client C"),
    ] {
        assert_eq!(names(written), names(meant));
    }
}

#[test]
fn a_misspelt_role_is_named_with_the_corrected_line() {
    for (meant, role, slip, kind) in [
        ("2pc coordinator TC, participants A B", "coordinator", "cordinator", Warning),
        ("2pc coordinator TC, participants A B", "participants", "particpants", Error),
        ("paxos proposers P Q, acceptors A B C", "acceptors", "accepters", Error),
        ("chain servers A B C, master M", "master", "mastr", Warning),
        ("raft A B C, spare D", "spare", "spaer", Warning),
    ] {
        let said = only_remark(&meant.replace(role, slip), kind, 1);
        assert_eq!(said, format!("“{slip}” is not a role; did you mean “{meant}”?"));
    }
}

#[test]
fn a_role_that_the_protocol_lacks_is_the_word_that_is_blamed() {
    let said = only_remark("2pc coordinator TC, witnesses A B", Error, 1);
    assert!(said.starts_with("2pc has no “witnesses”"), "{said}");
    let said = only_remark("2pc chief TC, participants A B", Warning, 1);
    assert!(said.starts_with("“chief” is the name of a node"), "{said}");
    holds("2pc coordinator bank, participants alice bob");
    holds("gossip Peter Bob Noah");
}

#[test]
fn a_duration_may_have_a_decimal_comma() {
    let script = |mark: &str| {
        let text = "C: clock 1.5s behind\nC asks S\n  reply takes 12.5 ms\nwait 0.25s";
        holds(&["ntp server S, client C\n", &text.replace('.', mark)].concat()).inputs
    };
    assert_eq!(script(","), script("."));
}

#[test]
fn a_suggested_line_keeps_the_duration_of_the_author() {
    for (lines, meant) in [
        ("S: clock 100ms late", "S: clock 100ms behind"),
        ("S: clock 2,5s early", "S: clock 2,5s ahead"),
        ("S: clock 70 behind", "S: clock 70ms behind"),
        ("C asks S\n  reply takes 25", "reply takes 25ms"),
        ("wait 300", "wait 300ms"),
    ] {
        let text = ["ntp server S, client C\n", lines].concat();
        let said = only_remark(&text, Error, text.lines().count());
        assert!(said.ends_with(&format!("The nearest valid line is “{meant}”")), "{said}");
    }
}

#[test]
fn numbers_in_names_that_the_protocol_does_not_go_by_get_a_warning() {
    for (text, words) in [
        ("bully P1 P2 P3 P4 P5", "P1 has number 5; list the names"),
        ("election 3 7 5\nset order = rising", "5 has number 3"),
        ("chord N1 N8 N14 N21", "cannot be set"),
        ("canbus Bus U9 U4 U7", "U4 has id 2"),
    ] {
        let said = only_remark(text, Warning, 1);
        assert!(said.contains(words), "{said}");
    }
    holds("bully P1-P5\nset order = rising\nP1 starts an election\nexpect P5 is leader");
    for text in ["bully A B C", "bully 5", "chord N1-N8", "raft S3 S1 S2"] {
        holds(text);
    }
}

#[test]
fn a_failing_line_names_the_stopped_timer_and_the_time_that_it_has_left() {
    let start = "locks lock-service L, store S, workers A B\nadd at A\n";
    for (lines, expectation, timeout) in [
        ("", "expect S has value 1", "A write times out"),
        ("crash A\nwait 150ms\n", "expect L is lock-is-free", "L lease times out"),
    ] {
        let text = [start, lines, expectation].concat();
        let said = only_remark(&text, Fails, text.lines().count());
        assert!(said.contains(&format!("add “{timeout}”")), "{said}");
        let (_, after) = said.split_once('(').expect(&said);
        let left_ms: u64 = after.split(' ').next().and_then(|it| it.parse().ok()).expect(&said);
        holds(&format!("{start}{lines}{timeout}\n{expectation}"));
        holds(&format!("{start}{lines}wait {}ms\n{expectation}", left_ms + 1));
        let too_soon = format!("{start}{lines}wait {}ms\n{expectation}", left_ms - 2);
        only_remark(&too_soon, Fails, too_soon.lines().count());
    }
}

#[test]
fn a_failing_line_blames_no_timer_that_would_not_help() {
    for text in [
        "raft A B C\nC times out\nexpect C is candidate",
        "raft A B C\nC times out\ncrash A B\nwrite x=1 at C\nexpect x=1 is committed",
    ] {
        let said = only_remark(text, Fails, text.lines().count());
        assert!(!said.contains("timers"), "{said}");
    }
}

#[test]
fn a_failing_line_names_a_timeout_that_makes_it_hold() {
    for name in ["A", "B", "C"] {
        let said = only_remark(&format!("raft A B C\nexpect {name} is leader"), Fails, 2);
        let timeout = said.split(['“', '”']).find(|it| it.ends_with("times out")).expect(&said);
        holds(&format!("raft A B C\n{timeout}\nexpect {name} is leader"));
    }
}

#[test]
fn a_failing_line_does_not_speak_of_waiting_if_only_a_timeout_helps() {
    let said = only_remark("raft A B C\nA times out\nexpect B is leader", Fails, 3);
    assert!(said.contains("“B times out”") && !said.contains("wait"), "{said}");
}

#[test]
fn a_line_that_ends_too_early_says_what_is_missing() {
    for (lines, words) in [
        ("wait", "a duration such as 200ms or 2s is missing"),
        ("expect", "a condition is missing"),
        ("expect all", "comes “is” or “has”"),
        ("expect A is", "the role is missing"),
        ("expect A has", "the field is missing"),
        ("set", "the setting is missing"),
        ("view", "the view is missing"),
        ("hide", "name a message, a field, or one of"),
        ("task Go on.\n goal 2 leaders\n using", "name at least one of"),
    ] {
        let text = ["raft A B C\n", lines].concat();
        let said = only_remark(&text, Error, text.lines().count());
        assert!(said.contains(words) && !said.contains("“”"), "{said}");
    }
}
