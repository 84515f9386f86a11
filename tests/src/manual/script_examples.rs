//! The scripts of the manual and of `examples/scripts/` hold, and keep their runs.

use super::generated::assert_current;
use super::pages::{blocks, in_repo, pages, paths_in};
use faultline_kernel::Time;
use faultline_scenario::script;
use faultline_session::HeadlessRun;

#[test]
fn every_script_in_the_manual_holds_without_a_warning() {
    let mut all: Vec<_> = pages().iter().flat_map(|page| blocks(page)).collect();
    all.retain(|block| block.info.split(' ').next() == Some("faultline"));
    assert!(all.len() > 5);
    for block in all {
        let mut remarks = script::play(&block.text).remarks;
        remarks.retain(|remark| remark.kind != faultline_script::RemarkKind::Holds);
        assert_eq!(remarks, [], "{}", block.place);
    }
}

#[test]
fn the_editor_offers_every_file_among_the_examples() {
    let folders = paths_in("examples/scripts").into_iter().filter(|it| in_repo(it).is_dir());
    let files: Vec<String> = folders.flat_map(|folder| paths_in(&folder)).collect();
    assert!(files.len() >= 21);
    for file in files {
        let is_it = |(name, _): &(&str, &str)| file == format!("examples/scripts/{name}.txt");
        assert!(script::examples().iter().any(is_it), "the README there does not list {file}");
    }
}

/// A script is a stored format. A line of this file changes only together with its example, or
/// with the golden logs of its protocol.
#[test]
fn every_example_gives_the_run_that_it_gave_before() {
    let line = |(name, text): &(&str, &str)| {
        let scenario = script::play(text).into_scenario().expect(name);
        let run = HeadlessRun::of(&scenario, Time::ZERO).expect(name);
        let (end, digest) = (scenario.default_end(), run.log().digest(run.log().len()));
        format!("{name}: {} inputs until {end} s, check {digest:016x}\n", scenario.inputs.len())
    };
    let lines: String = script::examples().iter().map(line).collect();
    assert_current("tests/src/manual/script_examples.log", &lines);
}

/// Scripts name these starts after `from`, so no line of this file may ever change or go. A
/// playground that is to start differently needs a start with a new name.
#[test]
fn the_starts_of_playgrounds_never_change() {
    let mut lines = Vec::new();
    for (about, _) in faultline_scenario::protocols() {
        for start in faultline_scenario::catalogue::protocol_catalogue::STARTS {
            let name = format!("{}/{start}", about.id);
            let Some(scenario) = script::play(&format!("from {name}")).scenario else { continue };
            let mut keys = serde_json::to_value(&scenario).expect("it is JSON");
            let of_run =
                ["rng", "seed", "config", "network", "load", "disks", "names", "open_us", "inputs"];
            keys.as_object_mut().expect("it is a table").retain(|key, _| of_run.contains(&&**key));
            lines.push(format!("{name}: {keys}\n"));
        }
    }
    assert_current("tests/src/manual/playground_starts.log", &lines.concat());
}
