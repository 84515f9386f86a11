//! The files of a test, where Maelstrom has its own: `store/WORKLOAD/DATE`, and `store/latest`.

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
use history::History;
use plots::Plots;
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
        for folder in [self.path.parent().unwrap_or(&self.store), &self.store] {
            let latest = folder.join("latest");
            self.make_latest(folder, &latest).map_err(|error| cannot_write(&latest, &error))?;
        }
        Ok(())
    }

    fn file(
        &self,
        name: &str,
        write: impl FnOnce(&mut BufWriter<File>) -> io::Result<()>,
    ) -> Result<(), String> {
        let path = self.path.join(name);
        let written = File::create(&path).map(BufWriter::new).and_then(|mut file| {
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
