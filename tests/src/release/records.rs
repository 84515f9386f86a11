//! The files of records: what a release was given, and what it gave.

use crate::corrections::{Corrections, Finding};
use crate::differences::differences;
use crate::parallel::for_each_on_all_cores;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// What is observed, or why the input was refused.
pub(crate) type Observed = Result<Value, Box<dyn std::error::Error + Send + Sync>>;

/// A line of a file.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Record {
    /// It begins with the protocol, if it is about one.
    pub(crate) name: String,
    pub(crate) given: Value,
    /// What stands under `run` may change only with the version of the protocol.
    gives: Value,
}

/// A kind of record.
pub(crate) struct Topic {
    /// The name of its file, without `.jsonl`.
    pub(crate) file: &'static str,
    /// Makes the names and inputs of the records of a new release, whose folder it gets.
    pub(crate) inputs: fn(&Path) -> Vec<(String, Value)>,
    /// What this build gives for an input of the release with this folder.
    pub(crate) observe: fn(&Path, &Value) -> Observed,
}

/// The folder of all releases.
pub(crate) fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("release")
}

/// The commits that are recorded.
pub(crate) fn releases() -> Vec<String> {
    let entries = fs::read_dir(root()).expect("the folder of releases is there");
    let names = entries.map(|entry| entry.expect("it can be read").file_name());
    let mut commits: Vec<String> = names.filter_map(|name| name.into_string().ok()).collect();
    commits.retain(|name| root().join(name).join("commands.txt").exists());
    commits.sort();
    commits
}

impl Topic {
    fn path(&self, release: &str) -> PathBuf {
        root().join(release).join(format!("{}.jsonl", self.file))
    }

    pub(crate) fn records(&self, release: &str) -> Vec<Record> {
        let path = self.path(release);
        let text = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path:?}: {error}"));
        text.lines().map(|line| serde_json::from_str(line).expect("a line is a record")).collect()
    }

    /// Compares what this build gives with the records of every release, or records one.
    pub(crate) fn hold(&self) {
        if let Ok(release) = env::var("FAULTLINE_RECORD") {
            return self.record(&release);
        }
        let findings: Vec<Finding> = releases().iter().flat_map(|it| self.findings(it)).collect();
        assert!(!findings.is_empty(), "nothing is recorded");
        let report = Corrections::read().report(&findings);
        assert!(report.is_empty(), "not as released:\n{report}");
    }

    fn findings(&self, release: &str) -> Vec<Finding> {
        let folder = root().join(release);
        let risen = crate::catalogue::risen_protocols(release);
        for_each_on_all_cores(&self.records(release), |Record { name, given, gives }| {
            let today = (self.observe)(&folder, given).map_err(|error| error.to_string());
            let subject = name.split('/').next().unwrap_or_default().to_owned();
            Finding {
                key: format!("{release}/{}/{name}", self.file),
                version_has_risen: risen.contains(&subject),
                subject,
                differences: today.map(|today| differences(gives, &today)),
            }
        })
    }

    /// Adds the records that the file lacks. None that it has is changed.
    fn record(&self, release: &str) {
        let (folder, path) = (root().join(release), self.path(release));
        let known = if path.exists() { self.records(release) } else { Vec::new() };
        let mut inputs = (self.inputs)(&folder);
        inputs.retain(|(name, _)| known.iter().all(|record| record.name != *name));
        let lines = for_each_on_all_cores(&inputs, |(name, given)| {
            let gives = (self.observe)(&folder, given).unwrap_or_else(|it| panic!("{name}: {it}"));
            let record = Record { name: name.clone(), given: given.clone(), gives };
            serde_json::to_string(&record).expect("a record is JSON") + "\n"
        });
        let text = fs::read_to_string(&path).unwrap_or_default() + &lines.concat();
        fs::write(path, text).expect("the folder of the release is there");
    }
}

/// A text of an input.
pub(crate) fn text<'a>(given: &'a Value, key: &str) -> &'a str {
    given[key].as_str().unwrap_or_else(|| panic!("{key} is no text in {given}"))
}

/// A number of an input.
pub(crate) fn number(given: &Value, key: &str) -> u64 {
    given[key].as_u64().unwrap_or_else(|| panic!("{key} is no number in {given}"))
}
