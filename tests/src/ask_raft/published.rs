//! Questions from exams and the paper, and a case for each way of reasoning.

use super::{Server, ask, fate, play, possible, situation};
use crate::support::iterations::print_result;
use faultline_ask::{Answer, Column, Inquiry, Place, Question, Situation, Verdict};
use faultline_kernel::NodeId;
use serde_json::json;

/// Reads `112 -/3 11/3/2`: the terms of the entries, then the current term, then the vote.
fn servers(text: &str) -> Vec<Server> {
    let server = |word: &str| {
        let mut parts = word.split('/');
        let log = parts.next().expect(text).chars().filter_map(|it| it.to_digit(10)).collect();
        let mut number = || parts.next()?.parse::<u32>().ok();
        Server { log, term: number(), vote: number().map(|number| NodeId(number - 1)) }
    };
    text.split(' ').map(server).collect()
}

fn about(text: &str, question: Question, server: u32, index: usize) -> Answer {
    let focus = Place { node: NodeId(server - 1), column: Column::Entry(index) };
    Inquiry::new(&situation(&servers(text)), question, Some(focus)).expect(text).finish()
}

#[test]
fn ongaros_quiz_has_two_safe_entries_and_three_possible_leaders() {
    let logs = servers("1122224 1113 11222 1 112222");
    assert_eq!(ask(&logs, Question::SafeEntries).facts["answer"], 2);
    assert_eq!(ask(&logs, Question::Leaders).facts["answer"], json!(["n1", "n2", "n5"]));
}

#[test]
fn in_the_mit_exam_of_2015_one_entry_can_still_commit_and_another_cannot() {
    for text in ["34 33 35 355 3", "34/5 33/5 35/5 355/5 3/5"] {
        let answer = ask(&servers(text), Question::SafeEntries);
        assert_eq!([fate(&answer, 2, 4), fate(&answer, 2, 3)], [(true, true), (false, true)]);
        assert_eq!(play(&about(text, Question::Leaders, 1, 1))[3].log, [3, 4, 6]);
        let refusal = about(text, Question::Leaders, 2, 1);
        assert_eq!((refusal.verdict, refusal.run), (Verdict::No, None));
        assert!(refusal.reasons[0].contains("n1, n3 and n4 have more up-to-date logs"));
    }
}

#[test]
fn the_bracket_does_not_call_a_doomed_entry_safe() {
    let bracket = |text| ask(&servers(text), Question::SafeEntries).bracket.expect(text);
    assert_eq!(bracket("567 58 58").text, "the entries of n2 are safe");
    assert_eq!(bracket("5 58 58").text, "can never be lost");
}

#[test]
fn figure_7_can_occur_and_four_of_its_servers_can_win() {
    let logs = servers("1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333");
    assert_eq!(possible(&logs).verdict, Verdict::Yes);
    assert_eq!(ask(&logs, Question::Leaders).facts["answer"], json!(["n1", "n2", "n4", "n5"]));
    assert_eq!(ask(&logs, Question::SafeEntries).facts["answer"], 9);
}

#[test]
fn in_figure_8_an_entry_on_a_majority_is_safe_only_below_one_of_the_latest_term() {
    for (text, safe) in [
        ("12 12 1 1 1", 1),
        ("12 12 1 1 13", 1),
        ("124 12 12 1 13", 1),
        ("13 13 13 13 13", 2),
        ("124 124 124 1 13", 3),
    ] {
        assert_eq!(possible(&servers(text)).verdict, Verdict::Yes, "{text}");
        assert_eq!(ask(&servers(text), Question::SafeEntries).facts["answer"], safe, "{text}");
    }
    let answer = ask(&servers("124/4 12/4 12/4 1/3 13/3"), Question::SafeEntries);
    assert_eq!(answer.headline, "Yes. Entry 2 of term 2 can be lost, although a majority has it.");
    assert_eq!(answer.steps[0], "n5 times out twice, and asks for votes in term 5.");
    assert!(play(&answer).iter().all(|server| server.log == [1, 3, 5]));
    assert_eq!((answer.marked.len(), answer.task.is_some()), (3, true));
}

#[test]
fn a_server_that_cannot_win_now_may_win_after_other_elections() {
    for (text, server, index, term) in [
        ("114 13 13 2 -", "n4", 1, 2),
        ("1223 8 12233 122333 1222", "n5", 4, 2),
        ("2225 22255666 223 222556 2225 444 228", "n3", 3, 3),
    ] {
        let winners = &ask(&servers(text), Question::Leaders).facts["answer"];
        assert!(!winners.to_string().contains(server), "{text}");
        assert!(fate(&ask(&servers(text), Question::SafeEntries), index, term).0, "{text}");
    }
    let lost = about("114 13 13 2 -", Question::SafeEntries, 1, 1);
    assert!(play(&lost).iter().all(|server| server.log[0] == 2));
}

#[test]
fn an_answer_says_when_a_message_of_a_deposed_leader_would_change_it() {
    for (text, warns) in [("13/3 13/3 1/3 -/2 -/3", true), ("13/3 13/3 1/3 -/3 -/3", false)] {
        let answer = ask(&servers(text), Question::SafeEntries);
        assert_eq!(answer.facts["answer"], 1);
        assert_eq!(answer.reasons.concat().contains("deposed"), warns, "{text}");
    }
}

#[test]
fn logs_that_can_occur_are_reached_from_empty_disks() {
    for text in [
        "3 334 335",
        "1122 112 112 11 113",
        "1122/4 112/4 112/4 11/3 113/3",
        "11335",
        "- - -",
        "1/99 1/98 -/40",
        "1/2/1 1/2/2 -/2/2 -/2/1",
        "12//1 12//1 1",
    ] {
        assert_eq!(possible(&servers(text)).verdict, Verdict::Yes, "{text}");
    }
}

#[test]
fn a_run_starts_in_a_term_in_which_its_logs_can_occur() {
    let logs = servers("1122 112 112 11 113");
    for run in [ask(&logs, Question::SafeEntries).run, situation(&logs).scenario().ok()] {
        let run = run.expect("it can be played");
        assert_eq!(run.disks["n1"]["current_term"], 4);
        assert_eq!(faultline_ask::start_warning(&run), None);
    }
}

#[test]
fn some_logs_need_an_entry_that_has_vanished() {
    for text in [
        "44/9 4/11 2/9 46/10 11/9 1/9",
        "13/9 13/3 115/10 122/9 115/10 115/5 122/9",
        "22455/7/2 2245/7 224577/7 224577/7 224/8/5",
    ] {
        assert_eq!(possible(&servers(text)).verdict, Verdict::Yes, "{text}");
    }
}

#[test]
fn logs_that_cannot_occur_get_their_reason() {
    for (text, reason) in [
        ("113335 11223 11", "at index 5, where both have term 3, but differ at indexes 3 and 4"),
        ("112 12 1", "Two leaders of term 2"),
        ("-/0/1 - -", "term 0"),
        ("1/2/2 1/1 1", "n2 has not reached"),
        ("1/2/2 1/2/3 1", "always votes for itself"),
        ("34/4 33/3 35/5 355/5 3/3", "only n3 and n4 can have reached it"),
        ("1/1/1 -/1/2 -/1/3", "no candidate can have received 2 votes"),
        ("1122/3 112/3 112/3 11/3 113/3", "not up to date enough for n1, n2 and n3"),
        ("12 13 14", "now on n1 and n2"),
        ("33 33 255 22666 2588", "A complete search"),
        ("1/2/3 1/1 -/2", "A complete search"),
    ] {
        let answer = possible(&servers(text));
        assert_eq!(answer.verdict, Verdict::No, "{text}");
        assert!(answer.reasons[0].contains(reason), "{text}: {:?}", answer.reasons);
    }
}

#[test]
fn a_disk_that_no_server_can_have_is_explained_for_every_question() {
    for (text, reason) in [
        ("1132 1 1", "entry 4 has a lower term"),
        ("S1: 1 3 term 2\nS2: 1", "S1 is in term 2, but has an entry of term 3"),
    ] {
        let situation = Situation::from_text("raft", text).expect(text);
        for question in Question::of("raft") {
            let answer = Inquiry::new(&situation, *question, None).expect(text).finish();
            assert!(answer.run.is_none() && answer.reasons[0].contains(reason), "{answer:?}");
        }
    }
}

#[test]
fn logs_that_do_not_match_still_decide_an_election() {
    let logs = servers("113335 11223 11");
    assert_eq!(ask(&logs, Question::Leaders).facts["answer"], json!(["n1", "n2"]));
    assert_eq!(ask(&logs, Question::SafeEntries).verdict, Verdict::Undecided);
}

#[test]
fn a_search_that_reaches_its_bounds_is_undecided() {
    let answer = possible(&servers("1233358 1117 1117 12333556 12444"));
    assert_eq!(answer.verdict, Verdict::Undecided);
    assert!(answer.reasons[0].contains("stopped after"), "{:?}", answer.reasons);
}

#[test]
fn the_situations_of_the_benchmark_are_decided_in_few_slices_and_little_memory() {
    let lines = include_str!("../../bench/situations.txt").lines();
    let mut bytes = 0;
    for line in lines.filter(|line| !line.starts_with('#')) {
        let situation = Situation::from_text("raft", line).expect(line);
        for question in Question::of("raft") {
            let memory = allocation_counter::measure(|| {
                let mut inquiry = Inquiry::new(&situation, *question, None).expect(line);
                let answer = (0..100).find_map(|_| inquiry.advance()).expect(line);
                assert_ne!(answer.verdict, Verdict::Undecided, "{line}");
            });
            bytes = memory.bytes_max.max(bytes);
        }
    }
    print_result(&format!("an answer takes at most {bytes} bytes"));
    assert!((1..32_000_000).contains(&bytes));
}
