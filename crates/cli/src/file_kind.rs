//! Recognises the kinds of files that Faultline reads and writes. A command that is given a file of
//! another kind than its own says what the file is, and names the command that reads it.

use crate::out::CliError;
use crate::scenario_source::{in_file, read_up_to};
use faultline_scenario::{ScenarioFile, decode_text, link};
use faultline_teaching::course::FileKind as CourseFileKind;
use std::path::{Path, PathBuf};

/// The files in the folder of a test that have its run, the most complete first.
const RUNS_OF_A_TEST: [&str; 4] = ["recording.json", "history.edn", "history.jsonl", "history.txt"];
/// How many bytes of a file that is too long are looked at.
const HEAD_BYTES: usize = 256 << 10;

/// What a file is. Its content decides, not its name.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    /// Or a text with a link to one.
    Scenario,
    /// Or a text with a link to one.
    Course,
    Receipt,
    Progress,
    History,
    /// A recording, a log with vector clocks, or spans, with its name.
    Trace(&'static str),
    /// What nothing reads again, such as results, with the message that says so.
    Output(&'static str),
}

impl Kind {
    /// `None` for a file of no known kind.
    pub(crate) fn of(bytes: &[u8]) -> Option<Self> {
        if bytes.starts_with(b"PK\x03\x04") {
            return Some(Self::Output(
                "this is a zip file; upload a SCORM package to a learning platform as it is, and \
                 unpack any other first",
            ));
        } else if bytes.starts_with(b"GIF8") || bytes.starts_with(b"\x89PNG") {
            return Some(Self::Output("this is a picture; open it in a browser"));
        } else if bytes.starts_with(b"\x1f\x8b") {
            return Some(Self::Output("this file is compressed; unpack it with gunzip first"));
        }
        let text = decode_text(faultline_traces::without_cut_letter(bytes)).ok()?;
        let of_course = CourseFileKind::of(bytes);
        Some(match (of_course, faultline_traces::describe_output(&text)) {
            (CourseFileKind::Receipt, _) => Self::Receipt,
            (CourseFileKind::Progress, _) => Self::Progress,
            _ if faultline_scenario::script::is_script(&text) => Self::Scenario,
            (_, Some(message)) => Self::Output(message),
            (CourseFileKind::Course, _) => Self::Course,
            _ if CourseFileKind::is_own(bytes) => Self::Scenario,
            _ if faultline_traces::is_history(&text) => Self::History,
            _ => Self::Trace(faultline_traces::describe(&text)?),
        })
    }

    /// Whether `import` reads it.
    pub(crate) fn is_trace(self) -> bool {
        matches!(self, Self::History | Self::Trace(_))
    }

    /// The error of a command that does not read it.
    pub(crate) fn advice(self) -> CliError {
        CliError::bad_input(self.describe())
    }

    /// The same, and what the command takes instead.
    fn in_place_of(self, wanted: &str) -> CliError {
        CliError::bad_input(self.describe().replacen(';', &format!(", not {wanted};"), 1))
    }

    /// What it is, and which commands read it.
    pub(crate) fn describe(self) -> String {
        match self {
            Self::Scenario => "this is a scenario; faultline run plays it, and faultline open \
                               shows it in the browser"
                .to_owned(),
            Self::Course => {
                "this is a course; faultline course lists it, and faultline open shows \
                             it in the browser"
                    .to_owned()
            }
            Self::Receipt => {
                "this is a student's receipt; faultline grade COURSE FILE grades it".to_owned()
            }
            Self::Progress => "this is a reader's saved progress; drop it on the page, which \
                               faultline serve shows, to go on from there"
                .to_owned(),
            Self::History => "this is a history; faultline import checks it, and faultline open \
                              shows it in the browser"
                .to_owned(),
            Self::Trace(name) => format!(
                "this is {name}; faultline import reads it, faultline draw draws it, and faultline \
                 open shows it in the browser"
            ),
            Self::Output(message) => message.to_owned(),
        }
    }
}

/// Reads a file of at most `bytes_max` bytes with `parse`. If that fails and the file is of a kind
/// that is not `wanted`, the error says what it is.
pub(crate) fn read<T>(
    name: &str,
    bytes_max: usize,
    wanted: impl Fn(Kind) -> bool,
    parse: impl FnOnce(&[u8]) -> Result<T, CliError>,
) -> Result<T, CliError> {
    if let Some(advice) = advice_for_folder(name) {
        return Err(advice);
    }
    let bytes = read_up_to(name, bytes_max + 1).map_err(|error| {
        let kind = if link::is_course(name) { Kind::Course } else { Kind::Scenario };
        let is_named = link::is_in(name) || faultline_scenario::find_scenario(name).is_ok();
        let is_other = (is_named || kind == Kind::Course) && !wanted(kind);
        in_file(name, if is_other { kind.advice() } else { error })
    })?;
    let (parsed, known) = match bytes.len() <= bytes_max {
        true => (parse(&bytes), &bytes[..]),
        false => {
            let too_long = CliError::bad_input(format!("it has more than {bytes_max} bytes"));
            (Err(too_long), &bytes[..HEAD_BYTES.min(bytes_max)])
        }
    };
    parsed.map_err(|error| {
        let error = match Kind::of(known).filter(|kind| !wanted(*kind)) {
            Some(Kind::Course) if wanted(Kind::Scenario) => Kind::Course.in_place_of("a scenario"),
            Some(Kind::Scenario) if wanted(Kind::Course) => Kind::Scenario.in_place_of("a course"),
            Some(other) => other.advice(),
            None => error,
        };
        in_file(name, error)
    })
}

/// As [`read`], for a command that takes scenarios or courses.
pub(crate) fn read_small<T>(
    name: &str,
    wanted: &[Kind],
    parse: impl FnOnce(&[u8]) -> Result<T, CliError>,
) -> Result<T, CliError> {
    read(name, ScenarioFile::BYTES_MAX, |kind| wanted.contains(&kind), parse)
}

/// The first of these files that the folder of a test has, or the latest test of a store.
fn in_folder(name: &str, files: &[&str]) -> Option<String> {
    let folders = ["", "latest"].map(|part| Path::new(name).join(part));
    let mut paths = folders.iter().flat_map(|folder| files.iter().map(|file| folder.join(file)));
    let found = paths.find(|path: &PathBuf| !name.is_empty() && path.is_file())?;
    Some(found.to_string_lossy().into_owned())
}

/// The file with the run of a test, if this names its folder.
pub(crate) fn run_in_folder(name: &str) -> Option<String> {
    in_folder(name, &RUNS_OF_A_TEST)
}

/// The file with the history of a test, if this names its folder.
pub(crate) fn history_in_folder(name: &str) -> Option<String> {
    in_folder(name, &["history.jsonl", "history.edn", "history.txt"])
}

/// What to do with a folder, for a command that takes none; `None` if this names no folder.
pub(crate) fn advice_for_folder(name: &str) -> Option<CliError> {
    let what = match run_in_folder(name) {
        Some(_) => {
            "this is the folder of a test; faultline import prints its verdict, and faultline open \
             shows it in the browser"
        }
        None => {
            "this is a folder without a test's recording or history; name a file in it, or give a \
             folder of receipts to faultline grade"
        }
    };
    (name != "-" && Path::new(name).is_dir())
        .then(|| CliError::bad_input(format!("{name}: {what}")))
}
