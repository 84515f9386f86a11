//! The files of a test, where Maelstrom has its own: `store/WORKLOAD/DATE`, and `store/latest`.

use crate::clients::Clients;
use crate::edn::to_edn;
use crate::options::Options;
use crate::report::Report;
use faultline_foreign::recording::Recording;
use faultline_foreign::{Operation, Outcome, Workload};
use serde::Serialize;
use serde_json::Value;
use std::fs::{self, File};
use std::io::{self, BufWriter, ErrorKind, Write};
use std::path::{Path, PathBuf};

const LOGS: &str = "node-logs";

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

    /// Removes the folder of a test that has not begun, and those above it that are empty then.
    pub(crate) fn discard(self) {
        let _ = fs::remove_dir_all(&self.path);
        let _ = self.path.ancestors().skip(1).take(2).try_for_each(fs::remove_dir);
    }

    pub(crate) fn write(
        &self,
        report: &Report,
        recording: &Recording,
        clients: &Clients,
        workload: Workload,
    ) -> Result<(), String> {
        let results = report.to_json();
        self.file("results.edn", |file| writeln!(file, "{}", to_edn(&results, 0)))?;
        self.file("results.json", |file| writeln!(file, "{results:#}"))?;
        self.file("history.jsonl", |file| write_history(file, clients, workload))?;
        self.file("recording.json", |file| file.write_all(recording.to_json().as_bytes()))?;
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
        for part in ["", LOGS] {
            fs::create_dir_all(latest.join(part))?;
            for entry in fs::read_dir(self.path.join(part))? {
                let entry = entry?;
                if entry.file_type()?.is_file() {
                    fs::copy(entry.path(), latest.join(part).join(entry.file_name()))?;
                }
            }
        }
        Ok(())
    }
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

/// A line for each call and for each end, in the order of time.
fn write_history(file: &mut impl Write, clients: &Clients, workload: Workload) -> io::Result<()> {
    #[derive(Serialize)]
    struct Line<'a> {
        process: usize,
        #[serde(rename = "type")]
        kind: &'a str,
        f: &'a str,
        value: Option<&'a Value>,
        node: &'a str,
        time_us: u64,
    }
    let calls = clients.history.iter().zip(0..).map(|(it, place)| (it.asked_us, place, false));
    let ends =
        clients.history.iter().zip(0..).filter_map(|(it, at)| Some((it.ended_us?, at, true)));
    let mut halves: Vec<(u64, usize, bool)> = calls.chain(ends).collect();
    halves.sort();
    for (time_us, place, is_end) in halves {
        let (operation, process) = (&clients.history[place], clients.askers[place]);
        let Operation { node, request, reply, .. } = operation;
        if workload == Workload::LinKv {
            let mut line = operation.register_line(is_end);
            // One that has given up may still have its operation open, so it goes on as another.
            (line["process"], line["client"]) = (place.into(), process.into());
            (line["node"], line["time_us"]) = (node.as_str().into(), time_us.into());
            write!(file, "{line}")?;
        } else {
            let (kind, value) = match (is_end, operation.outcome()) {
                (false, _) => ("invoke", Some(request)),
                (true, Outcome::Ok) => ("ok", reply.as_ref()),
                (true, Outcome::Failed) => ("fail", reply.as_ref()),
                (true, Outcome::Unknown) => ("info", reply.as_ref()),
            };
            let line = Line { process, kind, f: operation.kind(), value, node, time_us };
            file.write_all(&serde_json::to_vec(&line).unwrap_or_default())?;
        }
        file.write_all(b"\n")?;
    }
    Ok(())
}
