//! The files of records: what a release was given, and what it gave.

use crate::corrections::{Corrections, Finding, violated};
use crate::differences::differences;
use crate::folders::names_in;
use crate::parallel::for_each_on_all_cores;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// It names the release that is to be recorded.
const RECORD_VARIABLE: &str = "FAULTLINE_RECORD";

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
    let mut commits = names_in(&root());
    commits.retain(|name| root().join(name).join("commands.txt").exists());
    commits
}

/// Whether records are being made, rather than compared.
pub(crate) fn is_recording() -> bool {
    env::var_os(RECORD_VARIABLE).is_some()
}

/// The names of the files in a folder, in their order. A release need not have every folder.
pub(crate) fn file_names(folder: &Path) -> Vec<String> {
    if is_recording() && !folder.exists() {
        return Vec::new();
    }
    names_in(folder).into_iter().filter(|name| folder.join(name).is_file()).collect()
}

impl Topic {
    fn path(&self, release: &str) -> PathBuf {
        root().join(release).join(format!("{}.jsonl", self.file))
    }

    /// None if the release is older than this kind of record.
    pub(crate) fn records(&self, release: &str) -> Vec<Record> {
        let path = self.path(release);
        if !path.exists() {
            return Vec::new();
        }
        let text = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path:?}: {error}"));
        text.lines().map(|line| serde_json::from_str(line).expect("a line is a record")).collect()
    }

    /// Compares what this build gives with the records of every release, or records one.
    pub(crate) fn hold(&self) {
        if let Ok(release) = env::var(RECORD_VARIABLE) {
            return self.record(&release);
        }
        let findings = self.findings();
        assert!(!findings.is_empty(), "nothing is recorded");
        let report = Corrections::read().report(&findings);
        assert!(report.is_empty(), "not as released:\n{report}");
    }

    /// An input that several releases were given is observed once.
    fn findings(&self) -> Vec<Finding> {
        let mut by_input: BTreeMap<String, Vec<(String, Record)>> = BTreeMap::new();
        let mut risen = BTreeMap::new();
        for release in releases() {
            for record in self.records(&release) {
                let same_input = by_input.entry(record.given.to_string()).or_default();
                same_input.push((release.clone(), record));
            }
            risen.insert(release.clone(), crate::catalogue::risen_protocols(&release));
        }
        let groups: Vec<_> = by_input.into_values().collect();
        let findings = for_each_on_all_cores(&groups, |group| {
            let (first_release, Record { given, .. }) = &group[0];
            let today = (self.observe)(&root().join(first_release), given);
            let today = today.map_err(|error| error.to_string());
            let finding = |(release, Record { name, gives, .. }): &(String, Record)| {
                let subject = name.split('/').next().unwrap_or_default().to_owned();
                Finding {
                    key: format!("{release}/{}/{name}", self.file),
                    version_has_risen: risen[release].contains(&subject),
                    subject,
                    violated: today.iter().chain([gives]).flat_map(violated).collect(),
                    differences: today.clone().map(|today| differences(gives, &today)),
                }
            };
            group.iter().map(finding).collect::<Vec<_>>()
        });
        let mut findings: Vec<Finding> = findings.into_iter().flatten().collect();
        findings.sort_by(|one, other| one.key.cmp(&other.key));
        findings
    }

    /// The inputs of all releases.
    pub(crate) fn recorded_inputs(&self) -> Vec<Value> {
        releases().iter().flat_map(|release| self.records(release)).map(|it| it.given).collect()
    }

    /// Adds records for the inputs that no release has yet. No record is changed.
    fn record(&self, release: &str) {
        let (folder, path) = (root().join(release), self.path(release));
        let known = self.records(release);
        let mut inputs = (self.inputs)(&folder);
        inputs.retain(|(name, _)| known.iter().all(|record| record.name != *name));
        // Every release lists all its protocols, because corrections depend on their versions.
        if self.file != crate::catalogue::LISTING.file {
            let recorded = self.recorded_inputs();
            inputs.retain(|(_, given)| !recorded.contains(given));
        }
        if inputs.is_empty() {
            return;
        }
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

/// A list of texts of an input.
pub(crate) fn texts<'a>(given: &'a Value, key: &str) -> Vec<&'a str> {
    let list = given[key].as_array().unwrap_or_else(|| panic!("{key} is no list in {given}"));
    list.iter().filter_map(Value::as_str).collect()
}

/// These texts as the keys of an object, which may gain more.
pub(crate) fn at_least(members: impl IntoIterator<Item = impl Into<String>>) -> Value {
    Value::Object(members.into_iter().map(|member| (member.into(), 1.into())).collect())
}

/// The keys of an object, without their values.
pub(crate) fn keys(object: &Value) -> Value {
    at_least(object.as_object().into_iter().flat_map(|object| object.keys()))
}

/// The files in a folder and below it, by their paths from there.
fn files_below(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for name in names_in(folder).into_iter().map(PathBuf::from) {
        match folder.join(&name) {
            inner if inner.is_dir() => {
                files.extend(files_below(&inner).iter().map(|file| name.join(file)));
            }
            _ => files.push(name),
        }
    }
    files
}

/// Otherwise an input that names a file could not be observed once for all releases.
#[test]
fn a_file_has_the_same_contents_in_every_release_that_has_it() {
    let mut known = BTreeMap::new();
    for release in releases() {
        let folder = root().join(&release).join("files");
        for file in files_below(&folder) {
            let contents = fs::read(folder.join(&file)).expect("it can be read");
            let first = known.entry(file.clone()).or_insert_with(|| contents.clone());
            assert!(*first == contents, "{file:?} is another file in {release}");
        }
    }
}
