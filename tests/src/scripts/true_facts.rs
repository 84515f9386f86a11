//! Labels, marks and verdicts say what is so, and mark only what is wrong.

use super::given_names::{drawn, session_at};
use super::holds;
use faultline_explain::playground;
use faultline_lab::drawing::STAGE_SIZE;
use faultline_picture::{Colour, Shape, Subject};
use faultline_session::picture::Figures;
use faultline_session::{DisplayState, Session, describe};

/// The end of a script, whose lines are separated by semicolons, as a playground shows it.
#[track_caller]
fn end_of(lines: &str, view: &'static str) -> Session {
    let mut scenario = holds(&lines.replace(';', "\n"));
    scenario.remove_descriptions();
    let end = scenario.default_end();
    let mut session = session_at(scenario, end);
    session.set_view(view);
    session
}

/// The texts of the picture and the sentences.
#[track_caller]
fn assert_says(lines: &str, view: &'static str, wanted: &[&str], unwanted: &[&str]) {
    let session = end_of(lines, view);
    let texts = drawn(describe::picture(&session, STAGE_SIZE)).join(" ")
        + &playground::narration_of(&session, None).expect("it has a playground").text();
    assert!(wanted.iter().all(|text| texts.contains(text)), "{lines}: {texts}");
    assert!(!unwanted.iter().any(|text| texts.contains(text)), "{lines}: {texts}");
}

/// For each text with this part, whether it is drawn as a warning.
#[track_caller]
fn warnings(lines: &str, part: &str) -> Vec<bool> {
    let marks = describe::picture(&end_of(lines, ""), STAGE_SIZE).marks;
    let is_warning = |shape| match shape {
        Shape::Text(_, text, _, colour) if text.contains(part) => Some(colour == Colour::Warning),
        _ => None,
    };
    marks.into_iter().flat_map(|mark| mark.shapes).filter_map(is_warning).collect()
}

#[test]
fn without_a_partition_the_count_of_servers_cannot_be_taken_for_one_of_votes() {
    assert_says("raft A B C;crash A", "", &["2 of 3 running: a majority"], &[]);
    assert_says("raft A B C;crash A;crash B", "", &["1 of 3 running: no majority"], &[]);
}

#[test]
fn each_side_counts_by_the_configurations_that_its_servers_know() {
    let adding = "raft A B C, spares D;A times out;partition A D | B C;add D at A";
    let sides = ["2 of 3: a majority", "2 of 4: no majority"];
    assert_says(adding, "", &sides, &[]);
    assert_says(&format!("{adding};B times out"), "", &sides, &["D is falling behind"]);
    // B has the old list, but A would not vote for it.
    assert_says(&format!("{adding};partition A B | C D"), "", &["no majority"], &[": a majority"]);
    assert_says("raft A B C;A times out;isolate C;write x=1", "", &["C is falling behind"], &[]);
}

#[test]
fn only_a_side_that_is_past_phase_1_can_do_with_the_quorum_of_phase_2() {
    let quorums = "A B C D E;set phase1_quorum = 4;set phase2_quorum = 2";
    let lines = format!("multipaxos {quorums};A times out;partition A B | C D E");
    assert_says(&lines, "", &["2 of 5: enough", "3 of 5: too few"], &[]);
    let lines = format!("paxos {quorums};propose x at A;  Accept is late;partition A B | C D E");
    assert_says(&lines, "", &["2 of 5 acceptors: enough", "3 of 5 acceptors: too few"], &[]);
}

#[test]
fn properties_hold_nodes_to_their_starting_states() {
    let wipe = "crash A;A loses its disk;restart A";
    let small_reads = "leaderless A B C;set quorums_may_miss;set R = 1";
    for lines in [
        "antientropy A B;set no_certificates;all: c=red;A deletes c;A syncs with B;\
         expect dead-stay-dead is violated",
        "multipaxos A B C;A: accepted x=1 in slot 1 in ballot 1;\
         B: accepted x=2 in slot 1 in ballot 1;expect one-value-per-ballot is violated",
        "multipaxos A B C;A B: accepted x=1 in slot 1 in ballot 1;\
         C: accepted x=2 in slot 1 in ballot 2;expect later-ballots-agree is violated",
        "antientropy A B;A: c=red;B: c=blue;expect one-version-per-stamp is violated",
        &format!("antientropy A B;all: c=red;{wipe};A syncs with B;expect A has c=red"),
        &format!("{small_reads};all: x=1;{wipe};read x at A;expect fresh-reads is violated"),
        &format!("{small_reads};B: x=1;read x at A;expect the answer is none"),
        &format!("raft A B C;A: 1, term 3, voted for B;{wipe};expect a violation"),
        &format!("paxos A B C;A: promised 5;{wipe};expect a violation"),
        &format!("multipaxos A B C;A: promised 5;{wipe};expect a violation"),
    ] {
        holds(&lines.replace(';', "\n"));
    }
}

#[test]
fn a_label_is_true_of_all_that_it_stands_for() {
    let one = "isis A B;A multicasts u;  proposal is late";
    assert_says(one, "", &["not agreed u"], &[]);
    assert_says(&format!("{one};B multicasts v"), "", &["held back u v"], &["not agreed u v"]);
    let lines = "3pc coordinator T, participants A B;T starts a transaction;  PreCommit to A is \
                 lost;crash T;wait until A has committed";
    assert_says(lines, "sequence", &["I have precommitted"], &[]);
}

#[test]
fn a_run_that_only_sets_clocks_speaks_of_no_chat() {
    let lines = "ntp server S, client C;C: clock 2s behind;C asks S";
    assert_says(lines, "", &["C has set its clock to"], &["chat", "post"]);
    assert_says(&format!("{lines};isolate C"), "", &["out of contact"], &["chat", "post"]);
    assert_says(&format!("{lines};post Hi at C"), "", &["The chat is sorted"], &[]);
}

#[test]
fn a_fork_undoes_only_the_payments_that_the_longer_chain_lacks() {
    let fork = |on_other_side| {
        format!(
            "blockchain A B;pay coin 1 at A;partition A | B;pay coin 2 at A;A mine times out;\
             {on_other_side} coin 2 at B;B mine times out;heal;B mine times out"
        )
    };
    assert_says(&fork("keep"), "chain", &["undone: coin 2"], &["shop not paid"]);
    assert_says(&fork("pay"), "chain", &["abandoned"], &["undone:"]);
}

#[test]
fn an_answer_that_was_out_of_date_is_no_success() {
    for (cast, read, change, answer) in [
        (
            "dns R Root Org E",
            "find www.example.org at R",
            "give www.example.org the address 9 at E",
            "has an address",
        ),
        ("cache O E F", "read page 1 at E", "write page 1 at F", "got it"),
    ] {
        assert_eq!(warnings(&[cast, change, read].join(";"), answer), [false]);
        assert_eq!(warnings(&[cast, read, change, read].join(";"), answer), [true]);
    }
}

#[test]
fn a_wrong_read_leaves_no_mark_on_the_right_one_after_it() {
    let fooled = "pbft A B C D Ann Bo;set too_many_traitors;set traitor = 3;set second_traitor = 4;\
                  write x=1 at Ann;read x at Ann;  reply from A is lost;expect a violation";
    let then_right =
        format!("{fooled};read x at Ann;  reply from C is lost;expect the answer is 1");
    let look = |lines| {
        let session = end_of(lines, "");
        let mut display = DisplayState::default();
        let said = playground::point_at_narration(&session, &mut display)
            .and_then(|it| it.explanation)
            .expect("it is told");
        let marks = describe::picture_with(&session, &display, Figures::ALL, STAGE_SIZE).marks;
        let count = marks.iter().filter(|mark| mark.subject == Subject::Violation).count();
        (said.text.starts_with("Earlier"), said.short.is_some(), count)
    };
    // The banner stays, and the ring around the client goes.
    assert_eq!([look(fooled), look(&then_right)], [(false, true, 2), (true, false, 1)]);
}

#[test]
fn a_cut_link_is_explained_with_its_directions() {
    let both = ["so are those in the other direction"];
    assert_says("raft A-E;A times out;cut C from D", "", &both, &[]);
    assert_says("raft A-E;A times out;cut C to D", "", &["from C to D are being lost."], &both);
}

#[test]
fn a_partition_mentions_the_side_that_it_does_not_list() {
    for (sides, has_rest) in [("A | B C", true), ("A | B C D", false), ("A B", false)] {
        let events = super::run(&holds(&format!("raft A-D\npartition {sides}"))).transcript();
        assert_eq!(events.contains("one more side"), has_rest, "{events}");
    }
}

#[test]
fn no_countdown_runs_after_a_general_has_decided() {
    let plan = "generals East West;East sends the plan";
    assert_says(plan, "", &["until the attack"], &[]);
    assert_says(&[plan, ";East West decide"].concat(), "", &["has come"], &["until the attack"]);
}

#[test]
fn a_side_with_only_one_of_two_quorums_says_which() {
    for (knob, label) in [("write", "2 of 3: only reads"), ("read", "2 of 3: only writes")] {
        let script = format!("leaderless A B C;set {knob}_quorum = 3;partition A B | C");
        assert_says(&script, "", &[label, "1 of 3: no quorum"], &[": a quorum"]);
    }
}
