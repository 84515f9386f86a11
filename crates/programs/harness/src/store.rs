//! The files of a test, where Maelstrom has its own: `store/WORKLOAD/DATE`, and `store/latest`.

mod evidence;
mod history;
mod jepsen_entry;
mod messages;
mod plots;
mod svg;
mod timeline;

use crate::clients::Clients;
use crate::edn::to_edn;
use crate::options::Options;
use crate::report::Report;
use faultline_foreign::recording::Recording;
use faultline_foreign::{Evidence, Finding, Verdict};
use history::History;
use plots::Plots;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, BufWriter, ErrorKind, Write};
use std::path::{Path, PathBuf};

const LOGS: &str = "node-logs";

/// What a test leaves.
pub(crate) struct Results<'a> {
    pub(crate) report: &'a Report,
    pub(crate) recording: &'a Recording,
    pub(crate) clients: &'a Clients,
    pub(crate) has_registers: bool,
    pub(crate) fault_periods: &'a [[u64; 2]],
}

/// The folder of one test.
pub(crate) struct Folder {
    pub(crate) path: PathBuf,
    store: PathBuf,
}

impl Folder {
    pub(crate) fn create(options: &Options) -> Result<Self, String> {
        let parent = options.store.join(options.workload.name());
        // These names become links, and the user's program may have one of them.
        let links =
            [parent.join("latest"), options.store.join("latest"), options.store.join("current")];
        if let Some(file) = links.iter().find(|link| link.is_file()) {
            return Err(format!(
                "{}: a link to the results would replace this file; choose another --store",
                file.display()
            ));
        }
        fs::create_dir_all(&parent).map_err(|error| cannot_write(&parent, &error))?;
        loop {
            let path = parent.join(crate::clock::date());
            match fs::create_dir(&path).and_then(|()| fs::create_dir(path.join(LOGS))) {
                Ok(()) => return Ok(Self { path, store: options.store.clone() }),
                // Another test has begun in the same millisecond.
                Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
                Err(error) => return Err(cannot_write(&path, &error)),
            }
        }
    }

    pub(crate) fn log_of(&self, node: &str) -> PathBuf {
        self.path.join(LOGS).join(format!("{node}.log"))
    }

    pub(crate) fn test_log(&self) -> PathBuf {
        self.path.join("jepsen.log")
    }

    /// Links `store/current` to it where there are links, so that the logs can be followed.
    pub(crate) fn make_current(&self) {
        let target = self.path.strip_prefix(&self.store).unwrap_or(&self.path);
        let _ = replace_link(target, &self.store.join("current"));
    }

    /// Removes the folder of a test that has not begun, and those above it that are empty then.
    pub(crate) fn discard(self) {
        let _ = fs::remove_dir_all(&self.path);
        let _ = self.path.ancestors().skip(1).take(2).try_for_each(fs::remove_dir);
    }

    pub(crate) fn write(&self, results: &Results<'_>) -> Result<(), String> {
        let Results { report, recording, clients, has_registers, fault_periods } = *results;
        let (figures, history) = (report.to_json(), History::new(clients, has_registers));
        self.file("results.edn", |file| writeln!(file, "{}", to_edn(&figures, 0)))?;
        self.file("results.json", |file| writeln!(file, "{figures:#}"))?;
        self.file("recording.json", |file| file.write_all(recording.to_json().as_bytes()))?;
        self.file("history.jsonl", |file| history.write_json(file))?;
        self.file("history.edn", |file| {
            let mut entries = history.entries(recording).enumerate();
            entries.try_for_each(|(index, entry)| writeln!(file, "{}", entry.to_map(index)))
        })?;
        self.file("history.txt", |file| {
            history.entries(recording).try_for_each(|it| writeln!(file, "{}", it.to_columns()))
        })?;
        self.file("messages.svg", |file| messages::write(file, recording))?;
        let (places, findings) =
            (Vec::from_iter(0..clients.history.len()), &report.verdict.findings);
        self.file("timeline.html", |file| timeline::write(file, &history, &places, findings))?;
        let plots = Plots::new(&clients.history, fault_periods);
        self.file("latency-raw.svg", |file| plots.write_latencies(file))?;
        self.file("latency-quantiles.svg", |file| plots.write_quantiles(file))?;
        self.file("rate.svg", |file| plots.write_rates(file))?;
        self.write_evidence(&report.verdict, &history)?;
        for folder in [self.path.parent().unwrap_or(&self.store), &self.store] {
            let latest = folder.join("latest");
            self.make_latest(folder, &latest).map_err(|error| cannot_write(&latest, &error))?;
        }
        Ok(())
    }

    /// What the findings show, in the folders in which Maelstrom's tutorial looks for it.
    fn write_evidence(&self, verdict: &Verdict, history: &History<'_>) -> Result<(), String> {
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        for finding in &verdict.findings {
            match &verdict.evidence_of(finding) {
                Some(Evidence::Cycle { transactions, edges }) => {
                    let anomaly = anomaly_of(finding, verdict);
                    let count = counts.entry(anomaly.clone()).or_default();
                    self.file(&format!("elle/{anomaly}/{count}.svg"), |file| {
                        evidence::write_cycle(file, &finding.text, transactions, edges)
                    })?;
                    *count += 1;
                }
                Some(Evidence::History { key, calls }) => {
                    // The keys are numbers that our clients have chosen.
                    self.file(&format!("independent/{key}/linear.svg"), |file| {
                        evidence::write_register(file, &finding.text, key, calls)
                    })?;
                    let places = history.places_of_key(key);
                    self.file(&format!("independent/{key}/timeline.html"), |file| {
                        timeline::write(file, history, &places, &verdict.findings)
                    })?;
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn file(
        &self,
        name: &str,
        write: impl FnOnce(&mut BufWriter<File>) -> io::Result<()>,
    ) -> Result<(), String> {
        let path = self.path.join(name);
        let created = fs::create_dir_all(path.parent().unwrap_or(&self.path));
        let written =
            created.and_then(|()| File::create(&path)).map(BufWriter::new).and_then(|mut file| {
                write(&mut file)?;
                file.flush()
            });
        written.map_err(|error| cannot_write(&path, &error))
    }

    /// A link where there can be one, and otherwise a copy.
    fn make_latest(&self, folder: &Path, latest: &Path) -> io::Result<()> {
        let target = self.path.strip_prefix(folder).unwrap_or(&self.path);
        if replace_link(target, latest).is_ok() {
            return Ok(());
        }
        // A copy through a link would overwrite an earlier test.
        if latest.is_symlink() {
            fs::remove_file(latest).or_else(|_| fs::remove_dir(latest))?;
        }
        // What only an earlier test has written would pass for this one's.
        for part in [LOGS, "elle", "independent"] {
            let _ = fs::remove_dir_all(latest.join(part));
        }
        copy_folder(&self.path, latest)
    }
}

/// The anomaly of the verdict that a finding names. Some names begin with others.
fn anomaly_of(finding: &Finding, verdict: &Verdict) -> String {
    let anomalies = verdict.figures["workload"]["anomaly-types"].as_array().into_iter().flatten();
    let named = anomalies.filter_map(|it| it.as_str()).filter(|name| finding.text.contains(name));
    named.max_by_key(|name| name.len()).unwrap_or("anomaly").to_owned()
}

fn copy_folder(source: &Path, target: &Path) -> io::Result<()> {
    fs::create_dir_all(target)?;
    for entry in fs::read_dir(source)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            copy_folder(&entry.path(), &target.join(entry.file_name()))?;
        } else {
            fs::copy(entry.path(), target.join(entry.file_name()))?;
        }
    }
    Ok(())
}

/// In one step, since tests may end at the same time.
#[cfg(unix)]
fn replace_link(target: &Path, link: &Path) -> io::Result<()> {
    let new = link.with_extension(std::process::id().to_string());
    std::os::unix::fs::symlink(target, &new)?;
    fs::rename(&new, link).inspect_err(|_| drop(fs::remove_file(&new)))
}

#[cfg(not(unix))]
fn replace_link(_: &Path, _: &Path) -> io::Result<()> {
    Err(ErrorKind::Unsupported.into())
}

pub(crate) fn cannot_write(path: &Path, error: &io::Error) -> String {
    format!("{}: cannot be written: {error}", path.display())
}
