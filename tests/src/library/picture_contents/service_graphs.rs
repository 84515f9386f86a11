//! The graphs of services say what each node has, whom it waits for, and what came of it.

use crate::library::pictures::{STAGES, go_to, pointing, texts};
use crate::support::random_commands::{apply, open};
use faultline_explain::playground;
use faultline_kernel::{NodeId, Span, Time};
use faultline_picture::Subject;
use faultline_scenario::{Input, library_scenario};
use faultline_session::picture::Figures;
use faultline_session::{Command, Session, describe};
use serde_json::{Value, json};

/// A playground whose first request is done.
fn playground(protocol: &str) -> Session {
    let mut session = open(&library_scenario(protocol, "playground").expect("it has one"));
    wait(&mut session, 300);
    session
}

fn wait(session: &mut Session, milliseconds: u64) {
    go_to(session, session.timeline().moment().time + Span::millis(milliseconds));
    playground::narration_of(session, None).expect("it is a playground");
}

fn ask(session: &mut Session, node: u32, request: Value) {
    apply(session, Command::Intervene(Input::request(NodeId(node), Some(request))));
}

#[track_caller]
fn assert_shows(session: &Session, node: u32, wanted: &str) {
    let picture = describe::picture_with(session, &pointing(session), Figures::ALL, STAGES[0]);
    let shown = texts(&picture, |subject| subject == Subject::Node(NodeId(node))).join(" ");
    assert!(shown.contains(wanted), "“{wanted}” is not in “{shown}”");
}

#[test]
fn no_retry_is_announced_for_a_dead_letter() {
    let mut session = playground("queue");
    ask(&mut session, 0, json!("faulty"));
    wait(&mut session, 300);
    assert_shows(&session, 1, "retry in");
    for wanted in ["gives up in", "dead letters A2"] {
        wait(&mut session, 200);
        assert_shows(&session, 1, wanted);
        let all = texts(
            &describe::picture_with(&session, &pointing(&session), Figures::ALL, STAGES[0]),
            |_| true,
        )
        .join(" ");
        assert!(!all.contains("retry") && !all.contains("tries again"), "{all}");
    }
}

#[test]
fn the_mailbox_gives_its_reason_only_after_the_question() {
    let shown = |time_us| {
        let mut session = open(&library_scenario("supervision", "mailbox").expect("it is there"));
        session.tell_story();
        go_to(&mut session, Time(time_us));
        texts(&describe::picture(&session, STAGES[0]), |_| true).join(" ")
    };
    for before in [208_000, 225_000].map(shown) {
        assert!(before.contains("Mailbox"), "{before}");
        assert!(!before.contains("at a time") && !before.contains("only"), "{before}");
    }
    assert!(shown(255_000).contains("One at a time"));
}

#[test]
fn a_node_says_what_a_crash_elsewhere_has_done_to_its_request() {
    for (protocol, crashed, asked, request, node, wanted) in [
        ("cache", 0, 2, json!({ "read": 1 }), 2, "miss: reader waits"),
        ("dns", 3, 0, json!({ "find": "ftp.example.org" }), 0, "looks up ftp"),
        ("echo", 1, 0, json!({ "number": 2 }), 0, "resent number 2"),
        ("locks", 1, 2, json!("add"), 0, "lease"),
        ("mail", 2, 0, json!({ "to": "n3", "text": "Tea?" }), 1, "1 queued Tea?"),
        ("pubsub", 1, 0, json!("order"), 0, "resends event 2"),
        ("queue", 1, 0, json!("account-b"), 0, "resends B2"),
        ("rpc", 1, 0, json!("pay"), 0, "order 2, attempt 2"),
        ("shop", 4, 0, json!("order"), 3, "step 2: charge"),
    ] {
        let mut session = playground(protocol);
        apply(&mut session, Command::Intervene(Input::Crash { node: NodeId(crashed) }));
        ask(&mut session, asked, request);
        wait(&mut session, 150);
        assert_shows(&session, node, wanted);
    }
}

#[test]
fn a_restarted_node_does_not_report_what_it_did_before_its_crash() {
    let mut session = playground("cache");
    assert_shows(&session, 1, "miss: took 24 ms");
    for input in [Input::Crash { node: NodeId(1) }, Input::Restart { node: NodeId(1) }] {
        apply(&mut session, Command::Intervene(input));
        wait(&mut session, 10);
    }
    assert_shows(&session, 1, "no reader yet");
}

#[test]
fn the_legend_says_what_arrows_without_words_mean() {
    let legend = |protocol| {
        let session = playground(protocol);
        let picture =
            describe::picture_with(&session, &pointing(&session), Figures::ALL, STAGES[0]);
        texts(&picture, |it| it == Subject::Legend).join(", ")
    };
    for (protocol, wanted) in [
        ("chain", "passes writes on"),
        ("echo", "asks this neighbour"),
        ("election", "next on the ring"),
        ("primarybackup", "copies writes"),
        ("pubsub", "sends events to"),
        ("shop", "calls"),
    ] {
        assert!(legend(protocol).contains(wanted), "{protocol}: {}", legend(protocol));
    }
    assert!(!legend("mutex").contains("token"), "its playground has a coordinator");
}

#[test]
fn only_the_smaller_side_is_called_cut_off() {
    let mut session = playground("echo");
    apply(&mut session, Command::Intervene(Input::cut(&[vec![NodeId(2)]])));
    wait(&mut session, 10);
    let picture = describe::picture_with(&session, &pointing(&session), Figures::ALL, STAGES[0]);
    let mut headings = texts(&picture, |it| it == Subject::Partition);
    headings.retain(|text| text.starts_with("cut off"));
    assert_eq!(headings, ["cut off from the other 2"]);
}

#[test]
fn the_message_that_a_fault_has_stopped_stays_marked_until_the_repair() {
    let losses = |session: &Session| {
        let picture = describe::picture_with(session, &pointing(session), Figures::ALL, STAGES[0]);
        let on_links = texts(&picture, |it| matches!(it, Subject::Link(..))).join(" ");
        on_links.replace("waits for a reply", "").replace("link cut", "").trim().to_owned()
    };
    let (from, node) = (NodeId(0), NodeId(1));
    for (fault, repair) in [
        (Input::Crash { node }, Input::Restart { node }),
        (Input::cut(&[vec![node]]), Input::Heal),
        (Input::CutLink { from, to: node, both: true }, Input::Heal),
    ] {
        let mut session = playground("echo");
        apply(&mut session, Command::Intervene(fault));
        wait(&mut session, 10);
        assert_eq!(losses(&session), "");
        ask(&mut session, 0, json!({ "number": 2 }));
        for _ in 0..5 {
            wait(&mut session, 70);
            assert_eq!(losses(&session), "lost: Echo 2?");
        }
        apply(&mut session, Command::Intervene(repair));
        wait(&mut session, 1);
        assert_eq!(losses(&session), "");
    }
}

#[test]
fn a_cut_is_explained_before_the_general_rule() {
    let mut session = playground("pubsub");
    let cut = Input::CutLink { from: NodeId(3), to: NodeId(4), both: true };
    apply(&mut session, Command::Intervene(cut));
    wait(&mut session, 10);
    let explanation =
        playground::narration_of(&session, None).and_then(|narration| narration.explanation);
    assert_eq!(explanation.map(|sentence| sentence.id), Some("cut-loses-messages"));
}

/// The playground of remote calls, in which the bank has crashed and the shop has an order.
fn unanswered_call() -> Session {
    let mut session = playground("rpc");
    apply(&mut session, Command::Intervene(Input::Crash { node: NodeId(1) }));
    ask(&mut session, 0, json!("pay"));
    session
}

#[test]
fn at_most_two_labels_say_that_a_call_gets_no_reply() {
    let mut session = unanswered_call();
    for _ in 0..8 {
        wait(&mut session, 70);
        for stage in STAGES {
            let picture =
                describe::picture_with(&session, &pointing(&session), Figures::ALL, stage);
            let mut labels = texts(&picture, |it| it != Subject::Legend);
            labels.retain(|text| ["repl", "answer", "wait"].iter().any(|it| text.contains(it)));
            assert!((1..=2).contains(&labels.len()), "{:?}", texts(&picture, |_| true));
        }
    }
}

#[test]
fn the_retries_of_a_call_stand_beside_the_graph() {
    let mut session = unanswered_call();
    wait(&mut session, 350);
    let picture = describe::picture_with(&session, &pointing(&session), Figures::ALL, STAGES[0]);
    let has_lane = |node| picture.marks.iter().any(|it| it.subject == Subject::InFigure(node));
    assert!(has_lane(NodeId(0)) && has_lane(NodeId(1)));
    assert!(
        texts(&picture, |_| true).contains(&"Order 2 again"),
        "{:?}",
        texts(&picture, |_| true)
    );
}
