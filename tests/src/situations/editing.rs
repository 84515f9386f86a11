//! The table of a situation, and the ways to fill it.

use super::read;
use faultline_ask::{Column, Edit, Place, Situation};
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Scenario, find_scenario};
use faultline_session::Session;

fn set(node: u32, column: Column, text: &str) -> Edit {
    Edit::Set(Place { node: NodeId(node), column }, text.to_owned())
}

#[test]
fn logs_terms_and_votes_are_edited() {
    let mut situation = read("raft", "S1: 1 2\nS2: 1");
    for (edit, text) in [
        (Edit::Append(NodeId(1)), "S1: 1 2\nS2: 1 2"),
        (set(0, Column::Entry(3), " ３"), "S1: 1 2 3\nS2: 1 2"),
        (set(1, Column::Entry(1), ""), "S1: 1 2 3\nS2: 2"),
        (Edit::AddNode(0), "S1: 1 2 3\nS2: 2\nn3:"),
        (set(2, Column::Field("voted_for"), "s2"), "S1: 1 2 3\nS2: 2\nn3: vote n2"),
        (Edit::RemoveNode(NodeId(0)), "S2: 2\nn2: vote n1"),
        (set(0, Column::Field("current_term"), "1"), "S2: 2 term 1\nn2: vote n1"),
    ] {
        situation.edit(edit).expect(text);
        assert_eq!(situation.to_text(), text);
    }
    let error = situation.scenario().expect_err("the term is below that of the entry");
    assert_eq!(Some(error.to_string()), situation.objection());
}

#[test]
fn half_of_a_vote_is_completed_and_a_dotted_ballot_gets_its_proposer() {
    let mut situation = read("paxos", "A1: 2 2 red; A2: 2; P1: wants red");
    situation.edit(set(2, Column::Field("ballot"), "4.3")).expect("it is a ballot");
    let groups = situation.table().groups;
    let texts: Vec<&str> = groups[0].rows[1].fields.iter().map(|it| it.text.as_str()).collect();
    assert_eq!((texts, groups[1].rows.len()), (vec!["2.1", "4.3", "red"], 3));
    assert!(situation.edit(Edit::RemoveNode(NodeId(2))).is_err());
}

#[test]
fn a_refused_edit_changes_nothing() {
    let full = read("raft", &"1".repeat(24));
    for edit in [
        Edit::Append(NodeId(0)),
        Edit::RemoveNode(NodeId(0)),
        Edit::AddNode(1),
        set(0, Column::Entry(0), "1"),
        set(0, Column::Entry(1), "100"),
        set(1, Column::Entry(1), "1"),
    ] {
        let mut situation = full.clone();
        assert!(situation.edit(edit.clone()).is_err() && situation == full, "{edit:?}");
    }
}

#[test]
fn every_cell_takes_the_text_that_it_shows() {
    for example in ["raft", "paxos"].into_iter().flat_map(Situation::examples) {
        let (mut situation, table) = (example.situation.clone(), example.situation.table());
        assert!(!format!("{} {table:?}", example.title).contains("ask-"), "a text is missing");
        let rows = table.groups.into_iter().flat_map(|group| group.rows);
        for cell in rows.flat_map(|row| [row.fields, row.log].concat()) {
            situation.edit(Edit::Set(cell.place, cell.text)).expect(&cell.label);
            assert_eq!(situation, example.situation, "{}", cell.label);
        }
    }
}

#[test]
fn any_value_survives_being_written_as_text() {
    for value in ["x = 1", "value", "50%41", "#1", "値", "a;b", "0", "for"] {
        let mut situation = read("paxos", "A1: 1; P1: wants red");
        situation.edit(set(0, Column::Field("wants"), value)).expect(value);
        situation.edit(set(1, Column::Field("value"), value)).expect(value);
        assert_eq!(read("paxos", &situation.to_text()), situation);
    }
}

#[test]
fn the_moment_of_a_session_is_taken() {
    let at = |id: &str, time| {
        let scenario = Scenario { open_us: Some(Time(time)), ..find_scenario(id).expect(id) };
        Situation::from_moment(&Session::open(scenario).expect(id)).map(|it| it.to_text())
    };
    let paxos = at("paxos/adopted-value", 160_000).expect("it is small");
    assert!(paxos.starts_with("A1: promised 1 accepted 1 blue\n"), "{paxos}");
    assert!(paxos.ends_with("P2: tried 2 wants red"), "{paxos}");
    let raft = at("raft/figure-7", 1_000_000).expect("it is small");
    assert_eq!(raft.matches(": 1 1 1 4 4 5 5 6 6 6 8 term 8").count(), 7, "{raft}");
    let error = at("raft/snapshot", 1_500_000).expect_err("a log is cut").to_string();
    assert!(error.contains("snapshot"), "{error}");
}
