//! Small scenarios that each hold one right outcome: `tests/cases/<protocol>/<name>.toml`.
//!
//! A case is a scenario file with a comment that says what is right. It is played to its
//! `until_us`, and its `[[expect]]` must come true. A table `[case]` says what else must hold; see
//! [`Demands`].

use crate::support::folders::paths_in;
use faultline_analysis::client_history;
use faultline_scenario::{Scenario, ScenarioFile, protocols};
use faultline_session::HeadlessRun;
use serde::Deserialize;
use std::fs;
use std::path::{Path, PathBuf};

/// The table `[case]`.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Demands {
    /// The properties that break, in their order. No other one does.
    breaks: Vec<String>,
    /// Parts of lines of the log, in their order.
    says: Vec<String>,
    /// What no line of the log contains.
    never_says: Vec<String>,
    /// Whether the history of the clients is linearizable.
    linearizable: Option<bool>,
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("cases")
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    if folder.is_dir() { paths_in(folder) } else { Vec::new() }
}

fn read(file: &Path) -> Result<(Scenario, Demands), Box<dyn std::error::Error>> {
    let mut keys: toml::Table = toml::from_str(&fs::read_to_string(file)?)?;
    let demands = keys.remove("case").map(toml::Value::try_into).transpose()?;
    let file = ScenarioFile::from_bytes(&serde_json::to_vec(&keys)?);
    let scenario = file.and_then(|file| file.scenario());
    Ok((scenario.map_err(|error| error.to_string())?, demands.unwrap_or_default()))
}

/// What is wrong with the outcome of a case.
fn faults(scenario: &Scenario, demands: &Demands) -> Vec<String> {
    let mut run = HeadlessRun::begin(scenario, true).expect("it was checked");
    run.record_clients();
    assert!(run.play_until(scenario.default_end()), "a case is a small scenario");
    let mut faults = run.unmet_expectations(scenario);
    let broken: Vec<&str> = run.broken(0..run.log().len()).map(|it| it.property).collect();
    if broken != demands.breaks {
        faults.push(format!("{broken:?} broke, not {:?}", demands.breaks));
    }
    let transcript = run.transcript();
    let mut lines = transcript.lines();
    if let Some(missing) = demands.says.iter().find(|part| !lines.any(|it| it.contains(*part))) {
        faults.push(format!("no line in its place says “{missing}”"));
    }
    let is_false = |line: &&str| demands.never_says.iter().any(|part| line.contains(part));
    faults.extend(transcript.lines().filter(is_false).map(|line| format!("it says {line}")));
    if let Some(wanted) = demands.linearizable {
        let found =
            client_history::check_clients(&run, 10_000_000).expect("a small history is decided");
        if client_history::call_count(&run) == 0 || found.is_none() != wanted {
            faults.push(format!(
                "{} operations, and the history gives {found:?}",
                client_history::call_count(&run)
            ));
        }
    }
    faults
}

#[test]
fn every_case_has_its_right_outcome() {
    let mut wrong = Vec::new();
    for file in protocols().flat_map(|(about, _)| entries(&folder().join(about.id))) {
        let faults = match read(&file) {
            Ok((scenario, demands)) => faults(&scenario, &demands),
            Err(error) => vec![error.to_string()],
        };
        wrong.extend(faults.iter().map(|fault| format!("{}: {fault}", file.display())));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
#[cfg(not(feature = "selection"))]
fn all_folders_of_cases_are_named_after_protocols() {
    let folders = entries(&folder());
    assert!(!folders.is_empty());
    for folder in folders {
        assert!(protocols().any(|(about, _)| folder.ends_with(about.id)), "{}", folder.display());
    }
}

#[test]
#[cfg(not(feature = "selection"))]
fn a_wrong_outcome_is_noticed() {
    let scenario = faultline_scenario::link::decode("p=echo").expect("the protocol is there");
    let count = |demands| faults(&scenario, &demands).len();
    let one = |text: &str| vec![text.to_owned()];
    assert_eq!(count(Demands { says: one("n1"), ..Demands::default() }), 0);
    assert_eq!(count(Demands { says: one("no such words"), ..Demands::default() }), 1);
    assert_eq!(count(Demands { breaks: one("agreement"), ..Demands::default() }), 1);
    assert_eq!(count(Demands { linearizable: Some(true), ..Demands::default() }), 1);
    assert!(count(Demands { never_says: one("n1"), ..Demands::default() }) > 0);
}
