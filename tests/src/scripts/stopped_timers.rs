//! A line that fails because a timer stands still is told which line would help.

use super::conditions::{complaint, holds};

/// The last line fails, its remark has these lines, and it works once they are added.
#[track_caller]
fn needs(start: &str, last: &str, timeouts: &[&str]) {
    let remark = complaint(&format!("{start}; {last}"));
    let lines = Vec::from_iter(timeouts.iter().map(|line| format!("“{line}”"))).join(" and ");
    assert!(remark.text.ends_with(&format!("; add {lines} before this line")), "{remark}");
    holds(&format!("{start}; {}; {last}", timeouts.join("; ")));
}

#[test]
fn a_message_that_is_not_sent_names_the_timer_that_sends_it() {
    let locks = "locks lock-service L, store S, workers A B; set compare_and_set; add at B";
    for fate in ["write is late", "write is lost", "write takes 30ms", "write is duplicated"] {
        needs(locks, fate, &["B write times out"]);
    }
    needs("rpc Shop Bank; pay at Shop", "reply is late", &["Bank work times out"]);
    needs(
        "paxos A B C; propose red at A; Prepare is lost; crash C",
        "Prepare is late",
        &["A retry times out"],
    );
}

#[test]
fn one_timer_can_set_the_next() {
    needs("locks L S A B; add at B", "write is late", &["B work times out", "B write times out"]);
}

#[test]
fn an_action_and_an_expectation_name_their_timer_too() {
    needs("raft A B C; crash A C", "expect B is candidate", &["B election times out"]);
    needs("rpc Shop Bank; pay at Shop", "expect Bank has payments 1", &["Bank work times out"]);
    needs("locks L S A B; add at B", "B write times out", &["B work times out"]);
    let remark = complaint("raft A B C; write x=1");
    assert!(remark.text.contains("election times out” before this line"), "{remark}");
}

#[test]
fn no_timer_is_named_if_none_helps() {
    for text in
        ["raft A B C; crash A; crash A", "rpc Shop Bank; crash Bank; pay at Shop; reply is late"]
    {
        let remark = complaint(text);
        assert!(!remark.text.contains("timer"), "{remark}");
    }
}
