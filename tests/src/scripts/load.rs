//! The load in a script, the conditions that measure it, and what the picture states about it.

use super::given_names::{SIZES, drawn};
use super::stories::at_step;
use super::times::{events, execute};
use super::{holds, only_remark};
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Span, Time};
use faultline_lab::writing::write_down;
use faultline_script::RemarkKind;
use faultline_session::{Command, describe};
use faultline_sim::{EventKind, Input};

const SHOP: &str = "shop Gate Login Goods Orders Bank Store\nset workers = 1\n";

/// The millisecond and the node of each request in the first 200 ms.
fn requests(text: &str) -> Vec<(u64, u32)> {
    let all = events(&holds(text), Time(200_000)).into_iter();
    all.filter(|it| it.1 == EventKind::Request).map(|it| (it.0.0 / 1_000, it.3)).collect()
}

#[test]
fn a_load_starts_changes_its_pace_and_its_node_and_stops() {
    let text = "cache O A B\nat 0ms load every 40ms at A\nat 90ms load every 10ms\n\
                at 115ms load off\nat 150ms load every 30ms at B";
    assert_eq!(requests(text), [(40, 1), (80, 1), (100, 1), (110, 1), (180, 2)]);
    let text = "from balancer/playground\nat 30ms load every 100ms";
    assert_eq!(requests(text), [(2, 0), (27, 0), (130, 0)]);
}

#[test]
fn a_load_that_cannot_be_is_an_error() {
    for (line, words) in [
        ("load off", "changes nothing"),
        ("load every 0ms", "out of range"),
        ("load 20ms", "load every 20ms"),
        ("load every 20ms at A B", "one node"),
    ] {
        let error = only_remark(&format!("cache O A B\nat 5ms {line}"), RemarkKind::Error, 2);
        assert!(error.contains(words), "{line}: {error}");
    }
}

#[test]
fn a_change_of_the_load_is_written_down() {
    let mut session = open(&holds("from balancer/playground"));
    for (at, every, node) in
        [(40_000, Some(Span::millis(7)), Some(NodeId(0))), (90_000, None, None)]
    {
        execute(&mut session, Command::RunTo(Time(at)));
        execute(&mut session, Command::Intervene(Input::Load { every, node }));
    }
    let text = write_down(&session).expect("it has words").text;
    assert!(text.contains("load every 7ms at ") && text.contains("load off"), "{text}");
}

#[test]
fn requests_are_counted_by_what_became_of_them_and_fields_have_bounds() {
    let start = format!(
        "{SHOP}look at Gate\nlook at Login\nexpect the answer is ask-gateway\npause Bank\n\
         order at Gate\nlook at Gate\nwait 100ms\n"
    );
    for (condition, is_true) in [
        ("2 requests wait", true),
        ("more than 2 requests wait", false),
        ("1 request has succeeded", true),
        ("1 request has failed", true),
        ("no request has failed", false),
        ("2 requests have waited more than 90ms", true),
        ("a request has waited more than 1s", false),
        ("1 answer from Gate is goods", true),
        ("an answer from Bank is goods", false),
        ("no answer is misspelt", false),
        ("Gate has waiting at least 1", true),
        ("Gate has waiting more than 1", false),
        ("Gate has waiting at most 1", true),
        ("Gate has waiting fewer than 1", false),
        ("Bank has charged at most 0", true),
    ] {
        let text = format!("{start}expect {condition}");
        if is_true {
            holds(&text);
        } else {
            only_remark(&text, RemarkKind::Fails, text.lines().count());
        }
    }
    holds(
        "cache O A B\nread page 1 at A\nexpect the answer is from A\n\
           expect the answer is not from B",
    );
    holds(&format!(
        "{SHOP}pause Bank\nat 10ms order at Gate with timeout 50ms\nat 100ms\n\
                    expect 1 request has failed\nexpect no request has waited more than 50ms"
    ));
}

#[test]
fn a_payment_loses_its_confirmations_to_a_longer_chain() {
    holds(
        "blockchain A B Eve\nset attack\nset confirmations = 1\npay coin 1 at A\n\
           B finds a block\nexpect A has 1 confirmation\nEve finds a block\nEve finds a block\n\
           expect A has 0 confirmations\nexpect a violation",
    );
}

#[test]
fn the_premise_follows_the_load_and_a_label_can_be_hidden() {
    let texts = |lines: &str| {
        let text = format!(
            "balancer LB A B\npremise load\nat 0ms load every 40ms at LB\nat 50ms load every 7ms\n\
             at 60ms\nbegin\n{lines}\n> Look."
        );
        let session = at_step(&holds(&text), 0);
        drawn(describe::picture(&session, SIZES[0])).join("\n").replace('\u{a0}', " ")
    };
    let (whole, reduced) = (texts(""), texts("hide the label uses"));
    assert!(whole.contains("every 7 ms") && whole.contains("2 of 2"), "{whole}");
    assert!(!reduced.contains("2 of 2"), "{reduced}");
    assert_eq!(texts("hide the label uses\nshow everything"), whole);
    let error = only_remark("balancer LB A B\nhide the label usess", RemarkKind::Error, 2);
    assert!(error.contains("no label “usess”; it has uses,"), "{error}");
}

#[test]
fn a_step_can_hide_the_figure_and_show_how_long_a_client_waited() {
    let texts = |line: &str| {
        let scenario = holds(&format!("rpc A B\nA calls B\n{line}\n> Look."));
        drawn(describe::picture(&at_step(&scenario, 0), SIZES[0])).join("\n")
    };
    assert!(texts("").contains("pays order 1"));
    let bare = texts("hide the figure");
    assert!(!bare.contains("pays order 1") && !bare.contains("ms"), "{bare}");
    assert!(texts("hide the figure\nshow details of clients").contains("ms"));
}

#[test]
fn a_call_in_detail_has_the_key_that_it_carries() {
    for (knobs, words) in
        [("", "Pay order 1"), ("set keys", "key K1"), ("set keys\nset change_key", "key B1")]
    {
        let scenario = holds(&format!(
            "rpc A B\n{knobs}\nhide the figure\nshow details of call\nA calls B\ncall is lost\n\
             A times out\ncall is late\n> Look."
        ));
        let texts = drawn(describe::picture(&at_step(&scenario, 0), SIZES[0])).join("\n");
        assert!(texts.replace('\u{a0}', " ").contains(words), "{texts}");
    }
}

#[test]
fn a_table_keeps_its_dashes_without_its_key() {
    let dashes = |fate: &str| {
        let text = format!("raft A B C\nview logs\nhide key\nA times out\n{fate}\n> Look.");
        let picture = describe::picture(&at_step(&holds(&text), 0), SIZES[0]);
        format!("{picture:?}").matches("is_dashed: true").count()
    };
    assert!(dashes("crash B C\nwrite x=1 at A") > dashes("crash B C"));
}
