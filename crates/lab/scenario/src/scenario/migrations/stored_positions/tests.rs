use super::*;
use crate::protocols;

#[test]
fn every_protocol_still_has_the_notes_that_positions_count() {
    for row in COUNTED_NOTES.split(' ') {
        let (id, _) = row.split_once('=').expect("a row has two parts");
        let (about, _) = protocols().find(|(about, _)| about.id == id).expect("it is there");
        assert!(about.notes.len() >= first_late_note(id).expect("it is named").into(), "{id}");
    }
}

/// `steps=` changes the counting of the whole scenario.
#[test]
fn no_scenario_of_the_library_stores_a_position() {
    for row in crate::library() {
        let scenario = crate::library_scenario(row.protocol, row.id).expect("it is there");
        let has_none = scenario.inputs.iter().all(|input| input.after.is_none());
        assert!(has_none && scenario.branches.is_empty() && scenario.end.is_none(), "{}", row.id);
    }
}
