//! The scenarios of the manual and of `examples/` open, play, and meet their expectations.

use super::pages::{blocks, pages, read};
use faultline_analysis::swarm::SwarmRun;
use faultline_scenario::{Scenario, ScenarioFile};
use faultline_session::HeadlessRun;

/// The pages whose blocks of TOML and JSON are all scenarios, or parts of one.
const PAGES: [&str; 2] = ["docs/scenarios.md", "docs/stories.md"];

/// What a part of a scenario lacks. `tests/page/scenario-schema.test.mjs` has the same.
const HEAD: &str = "format = 1\nprotocol = \"raft\"\nversion = 3\nseed = 1\n";

/// Opens a scenario, or a part of one in TOML.
pub(super) fn open(text: &str) -> Result<Scenario, faultline_scenario::Error> {
    let head = if text.contains("protocol") { "" } else { HEAD };
    ScenarioFile::from_bytes([head, text].concat().as_bytes())?.scenario()
}

fn assert_plays(place: &str, text: &str) {
    let scenario = open(text).unwrap_or_else(|error| panic!("{place}: {error}"));
    assert_eq!(scenario.runs_by(), None, "{place} is written for an older version");
    if scenario.is_swarm() {
        SwarmRun::of(&scenario, scenario.default_end()).expect(place);
        return;
    }
    let scenario = scenario.current_branch().expect(place);
    let mut run = HeadlessRun::begin(&scenario, true).expect(place);
    assert!(run.play_until(scenario.default_end()), "{place}");
    assert_eq!(run.unmet_expectations(&scenario), [""; 0], "{place}");
    assert_eq!(run.broken(0..run.log().len()).count(), 0, "{place}");
    assert!(!run.transcript().contains("This had no effect"), "{place}");
}

#[test]
fn every_scenario_in_the_manual_plays() {
    for page in PAGES {
        let mut scenarios = blocks(page);
        scenarios.retain(|block| matches!(block.info.split(' ').next(), Some("toml" | "json")));
        assert!(!scenarios.is_empty(), "{page}");
        scenarios.iter().for_each(|block| assert_plays(&block.place, &block.text));
    }
}

#[test]
#[cfg(feature = "full")]
fn every_scenario_among_the_examples_plays() {
    use faultline_teaching::course::FileKind;
    let mut files = super::pages::paths_in("examples");
    files.retain(|path| path.ends_with(".toml") || path.ends_with(".json"));
    files.retain(|path| FileKind::of(read(path).as_bytes()) != FileKind::Course);
    assert!(!files.is_empty());
    faultline_code::set_host_of_thread(faultline_engine::host());
    files.iter().for_each(|path| assert_plays(path, &read(path)));
}

#[test]
fn a_block_that_names_a_file_shows_that_file() {
    let mut shown = 0;
    for block in pages().iter().flat_map(|page| blocks(page)) {
        if let Some(path) = block.info.split(' ').find(|word| word.starts_with("examples/")) {
            assert_eq!(block.text, read(path), "{}", block.place);
            shown += 1;
        }
    }
    assert!(shown > 0);
}
