//! An error shows the nearest valid line, and completion offers the words that can follow.

use super::only_remark;
use faultline_scenario::script;
use faultline_script::RemarkKind;

const RAFT: &str = "raft A B C\nA times out\n";
const PAXOS: &str = "paxos proposers P1 P2, acceptors A B C\n";
const SWIM: &str = "swim A B C D\n";
const COMMIT: &str = "2pc coordinator TC, participants A B\n";

#[test]
fn an_error_names_the_unknown_word_and_shows_the_nearest_line_with_the_authors_names() {
    for (start, line, word, nearest) in [
        (RAFT, "crahs B", "crahs", "crash B"),
        (RAFT, "B is follower", "is follower", "expect B is follower"),
        (RAFT, "put y=7 at B", "put", "write y=7 at B"),
        (RAFT, "write x=one at A", "one", "write x=1 at A"),
        (RAFT, "drop AppendEntries to B", "drop", "AppendEntries to B is lost"),
        (RAFT, "AppendEntries to B is dropped", "dropped", "AppendEntries to B is lost"),
        (RAFT, "AppendEntry is duplicated", "AppendEntry", "AppendEntries is duplicated"),
        (RAFT, "AppendEntries to B takes long", "long", "AppendEntries to B takes 100ms"),
        (PAXOS, "P2 suggests foo", "suggests", "P2 proposes foo"),
        (PAXOS, "expect foo was decided", "foo was decided", "expect foo is chosen"),
        (SWIM, "C pokes D", "pokes", "C pings D"),
        (SWIM, "expect A distrusts B", "distrusts", "expect A suspects B"),
        (COMMIT, "TC launches a transaction", "launches", "TC starts a transaction"),
        (COMMIT, "B: declines", "declines", "B: votes no"),
    ] {
        let text = [start, line].concat();
        let error = only_remark(&text, RemarkKind::Error, text.lines().count());
        assert!(error.contains(&["“", word].concat()), "{line}: {error}");
        assert!(error.ends_with(&format!("The nearest valid line is “{nearest}”")), "{error}");
    }
}

#[test]
fn a_line_with_the_right_words_and_a_wrong_value_gets_no_other_line() {
    let error = only_remark(&[RAFT, "AppendEntries takes 0ms"].concat(), RemarkKind::Error, 3);
    assert_eq!(error, "a message takes from 1 ms to 20 s");
}

#[test]
fn every_protocol_has_a_line_to_show_even_for_nonsense() {
    for (name, example) in script::examples().iter().filter(|(name, _)| !name.contains('/')) {
        let start = [example.lines().next().expect("it has a first line"), "\n"].concat();
        let error = only_remark(&[&start, "frob the quux"].concat(), RemarkKind::Error, 2);
        let (_, nearest) = error.split_once("The nearest valid line is “").expect(&error);
        let continuation = script::continuation(&start, nearest.trim_end_matches('”'));
        assert_eq!(continuation, faultline_script::Continuation::OptionalWords, "{name}: {error}");
    }
}

#[test]
fn completion_covers_settings_states_conditions_and_the_verbs_of_a_protocol() {
    for (above, start, offered, not_offered) in [
        (RAFT, "set ", "pre_vote", "A"),
        (RAFT, "set pre_vote ", "pre_vote = off", "batch"),
        (RAFT, "set pre_vote = ", "off", "batch"),
        (RAFT, "B: ", "clock 100ms behind", "crash"),
        (RAFT, "AppendEntries is ", "is duplicated", "is leader"),
        (RAFT, "deliver ", "the last", "crash"),
        (RAFT, "point ", "the client", "crash"),
        (RAFT, "expect ", "index N is committed", "crash"),
        (RAFT, "expect ", "election-safety is violated", "crash"),
        (SWIM, "A ", "pings NODE", "suspects NODES"),
        (SWIM, "expect A ", "suspects NODES", "pings NODE"),
        (COMMIT, "B: ", "votes no", "crash"),
        (COMMIT, "expect A ", "has state aborted", "times out"),
    ] {
        let all = script::suggestions(above, start);
        let has = |phrase: &str| all.iter().any(|it| it == phrase);
        assert!(has(offered) && !has(not_offered), "{start}: {all:?}");
    }
}
