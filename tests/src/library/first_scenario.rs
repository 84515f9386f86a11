//! The build translates the first scenario into Rust, and must not change it on the way.

use faultline_lab::{Scenario, ScenarioFile, default_scenario};

#[test]
fn the_compiled_first_scenario_equals_its_file() {
    let compiled = default_scenario().expect("it is sound");
    let (root, protocol, id) =
        (env!("CARGO_MANIFEST_DIR"), &compiled.protocol, &compiled.library_id);
    let file =
        std::fs::read(format!("{root}/../crates/protocols/src/{protocol}/scenarios/{id}.toml"));
    let read = ScenarioFile::from_bytes(&file.expect("it has a file")).and_then(|it| it.scenario());
    assert_eq!(compiled, Scenario { library_id: id.clone(), ..read.expect("the file is sound") });
}
