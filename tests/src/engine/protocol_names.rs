//! The usual names of a protocol work wherever its id does.

use faultline_scenario::sources::library::aliases;
use faultline_scenario::{Scenario, ScenarioFile, find_scenario, link, protocols};
use faultline_teaching::course::Item;

fn file_with(name: &str, version: impl std::fmt::Display, lines: &str) -> Scenario {
    let text = format!("format = 1\nprotocol = '{name}'\nversion = {version}\nseed = 1\n{lines}");
    ScenarioFile::from_bytes(text.as_bytes()).unwrap().scenario().expect(name)
}

#[test]
fn the_names_of_textbooks_open_their_stories() {
    for (name, id) in [
        ("gossip", "rumour"),
        ("2PC", "commit"),
        ("Two-Phase Commit/blocked", "commit/blocked"),
        ("Chord", "dht"),
        ("multi-paxos", "multipaxos"),
        ("Chandy–Lamport", "globalsnapshot"),
        ("3pc", "commit/three-phases"),
        ("vector_clocks", "clocks/two-plans"),
    ] {
        let wanted = find_scenario(id).unwrap();
        assert_eq!(find_scenario(name).as_ref(), Ok(&wanted));
        assert_eq!(link::decode(&format!("#p={}", name.replace('/', "&scene="))), Ok(wanted));
    }
}

#[test]
fn every_alias_works_as_a_name_in_a_link_and_in_a_file() {
    let mut count = 0;
    for (about, _) in protocols() {
        for alias in aliases(about.id) {
            let story = find_scenario(alias).expect(alias);
            assert_eq!(story.protocol, about.id);
            let own = link::library_link(about.id, &story.library_id);
            assert_eq!(link::clean(&link::library_link(alias, &story.library_id)), Ok(own));
            assert_eq!(link::decode(&format!("p={alias}")), Ok(story));
            let playground = find_scenario(&format!("{alias}/playground")).expect(alias);
            assert_eq!(playground.protocol, about.id);
            assert_eq!(file_with(alias, about.version, "").protocol, about.id);
            count += 1;
        }
    }
    assert!(count > 100, "{count}");
}

#[test]
fn the_name_of_a_variant_sets_its_knob_in_a_run_without_a_story() {
    for run in [
        file_with("3pc", 1, ""),
        find_scenario("3pc/playground").unwrap(),
        link::decode("p=3pc&scene=none").unwrap(),
    ] {
        assert_eq!(run.config["phases"], 3);
    }
    assert_eq!(file_with("3pc", 1, "config = { phases = 2 }").config["phases"], 2);
}

#[test]
fn a_course_names_stories_and_goals_by_an_alias() {
    assert_eq!(Item::story("2pc/blocked").unwrap().key(), "commit/blocked");
    assert_eq!(Item::from_link("#p=gossip&scene=spreads").unwrap().key(), "rumour/spreads");
    let goals = ["raft-consensus/two-leaders", "raft/two-leaders"].map(Item::goal);
    let [by_alias, by_id] = goals.map(Result::unwrap);
    assert_eq!(by_alias.key(), by_id.key());
}
