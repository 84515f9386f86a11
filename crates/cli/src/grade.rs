//! `faultline grade`.

use crate::class_report::ReportOptions;
use crate::course::{self, COURSE_HELP, counted};
use crate::file_ending::{self, Format};
use crate::file_kind::Kind;
use crate::grade_files::{Found, drop_teachers_files, files_in, read};
use crate::gradescope::Gradescope;
use crate::option_values::{cores, text, threads};
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::parallel;
use crate::progress::{Count, Progress};
use faultline_teaching::course::{FileKind, Gradebook, RefusedFile, Roster};
use lexopt::{Arg, Parser, ValueExt};
use serde_json::json;
use std::collections::BTreeSet;
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};

const HELP: &str = "\
faultline grade COURSE FOLDER [options]

Grades the receipts in a folder and its subfolders, and prints a row of CSV for each. Each story is
played to find the right answers, and every solution is replayed under the rules of its task.
A receipt may be anywhere in a text or HTML file. You can give several folders, or single files.
Identical receipts give one row, unless different students have handed them in.

  --out FILE, -o FILE write the table to a file, which Excel opens as it is. A former table that
                      differs is kept under a name such as grades.former-1.csv
  --roster FILE       your list of students, as CSV from a spreadsheet or a platform; a receipt
                      that was made for another student's id earns nothing for its problems
  --for-import        write the roster's own columns with each student's score, for the gradebook
                      of the platform that exported the roster; scores are scaled to its maximum
  --json              one JSON object in place of CSV, with each question and task
  --gradescope        Gradescope's results.json in place of CSV; the folder is one submission
  --metadata FILE     for --gradescope: submission_metadata.json, with the submitter's id and email
  --student ID        for --gradescope: another id for which the receipt may have been made
  --report            print what the class got wrong, hardest first, in place of the table; with
                      --out you get both
  --runs FOLDER       write each student's failing runs, and the worked solutions of the problems
                      that they got wrong, as files for faultline open
  --threads N         use at most this many cores (default: all)

Exit code: 0 every file is graded, and every solution holds; 1 a file could not be graded, a
solution fails, a receipt is flagged, or work does not match the course as it is now: the rest is
still graded; 2 bad input, no file to grade, most ids are not in the roster, or too little memory.
With --gradescope it is 0 whenever the results were written. --gradescope and --for-import refuse
the students' copy of a course with hidden runs.
";

/// How many files are graded before their grades are added, and counted against the limit.
const FILES_AT_ONCE: usize = 1_000;

/// What the user has asked for.
#[derive(Default)]
struct Options {
    course: Option<String>,
    folders: Vec<PathBuf>,
    file: Option<String>,
    roster: Option<String>,
    as_json: bool,
    for_import: bool,
    gradescope: Gradescope,
    report: ReportOptions,
    threads: Option<usize>,
}

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let mut options = Options::default();
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => {
                return out.help(&format!("{HELP}\n{COURSE_HELP}"));
            }
            Arg::Long("out") | Arg::Short('o') => {
                options.file = Some(text(parser)?).filter(|file| file != "-");
            }
            Arg::Long("roster") => options.roster = Some(text(parser)?),
            Arg::Long("for-import") => options.for_import = true,
            Arg::Long("json") => options.as_json = true,
            Arg::Long("gradescope") => options.gradescope.is_wanted = true,
            Arg::Long("metadata") => options.gradescope.metadata = Some(text(parser)?),
            Arg::Long("student") => options.gradescope.students.push(text(parser)?),
            Arg::Long("report") => options.report.is_wanted = true,
            Arg::Long("runs") => options.report.runs = Some(text(parser)?.into()),
            Arg::Long("threads") => options.threads = Some(threads(parser)?),
            Arg::Value(value) if options.course.is_none() => options.course = Some(value.string()?),
            Arg::Value(value) => options.folders.push(PathBuf::from(value)),
            other => return Err(unexpected(other, HELP)),
        }
    }
    grade(options, out)
}

fn grade(options: Options, out: &mut Out) -> Result<ExitStatus, CliError> {
    let Options { folders, file, roster, as_json, for_import, gradescope, report, .. } = options;
    let name = options.course.filter(|_| !folders.is_empty());
    let name = name.ok_or_else(|| CliError::missing("a course and a folder", "grade"))?;
    if for_import && (roster.is_none() || as_json) {
        return Err(CliError::bad_input("--for-import needs --roster, and does not write JSON"));
    }
    report.check(gradescope.is_wanted)?;
    let course = course::find(&name)?;
    let submitter = gradescope.ids(&course, as_json || roster.is_some())?;
    // A platform takes its scores as final, and shows the teacher no warning.
    if for_import || gradescope.is_wanted {
        course.check_hidden_runs()?;
    } else if let Err(reason) = course.check_hidden_runs() {
        print_to_stderr(&format!("warning: {reason}"));
    }
    let own = [Some(&*name), roster.as_deref(), gradescope.metadata.as_deref()];
    let own: Vec<&str> = own.into_iter().flatten().collect();
    let (mut found, unreadable) = files_in(&folders)?;
    drop_teachers_files(&mut found, &own, file.as_deref());
    own.iter().for_each(|input| out.files.protect_argument(input));
    found.iter().for_each(|input| out.files.protect(&input.path));
    if let Some(file) = &file {
        out.files.check(file)?;
        check_overwriting(file)?;
    }
    let progress = Progress::new(|_| "finding the right answers".to_owned());
    let mut book = Gradebook::new(course)?;
    drop(progress);
    for (folder, error) in unreadable {
        book.refuse(&folder, &format!("it cannot be read: {error}"));
    }
    book.set_roster(roster.as_deref().map(read_roster).transpose()?);
    if found.is_empty() && submitter.is_none() {
        return Err(CliError::bad_input(format!("{} has no file to grade", folders[0].display())));
    }
    grade_all(&found, options.threads.unwrap_or_else(cores), &mut book)?;
    book.check_roster()?;
    let import = for_import.then(|| book.to_import()).transpose()?;
    let text = match (&submitter, &import) {
        (Some(ids), _) => book.to_gradescope(ids) + "\n",
        (_, Some(import)) => import.csv.clone(),
        _ if as_json => to_json(&book) + "\n",
        _ if file.is_some() => book.to_csv_file(),
        _ => book.to_csv(),
    };
    match &file {
        Some(file) => {
            let format = if as_json || submitter.is_some() { Format::Json } else { Format::Csv };
            file_ending::warn_unless(format, "table", file);
            // The teacher may have corrected the former table by hand.
            out.files.write_keeping_former(&[(file, &text)])?;
        }
        None if report.is_wanted => {}
        None => out.write(&text.replace("\r\n", "\n"))?,
    }
    report.write(&book, as_json, out)?;
    out.end(ExitStatus::Success)?;
    if let Some(ids) = &submitter {
        book.gradescope_notes(ids).iter().for_each(|note| print_to_stderr(note));
        // The results say what is wrong with a submission.
        return Ok(ExitStatus::Success);
    }
    name_other_files(&found, &book);
    Ok(summarise(&book, &import.map(|it| it.left_out).unwrap_or_default()))
}

/// Refuses to replace the work of a student or a teacher, even if this call does not read it.
fn check_overwriting(file: &str) -> Result<(), CliError> {
    if read(Path::new(file)).is_ok_and(|bytes| FileKind::of(&bytes) != FileKind::Other) {
        let message =
            format!("{file}: it contains a receipt, saved progress or a course; name another file");
        return Err(CliError::bad_input(message));
    }
    Ok(())
}

fn read_roster(file: &str) -> Result<Roster, CliError> {
    let refused = |reason: String| CliError::bad_input(format!("{file}: {reason}"));
    let bytes = read(Path::new(file)).map_err(|it| refused(format!("cannot be read: {it}")))?;
    Roster::from_bytes(&bytes).map_err(|error| refused(error.to_string()))
}

/// Says what a file is that could not be graded, if another command reads it.
fn name_other_files(files: &[Found], book: &Gradebook) {
    let refused: BTreeSet<&str> = book.refused().iter().map(|it| it.file.as_str()).collect();
    for Found { name, path } in files.iter().filter(|it| refused.contains(it.name.as_str())) {
        let kind = read(path).ok().and_then(|bytes| Kind::of(&bytes));
        if let Some(kind) =
            kind.filter(|it| it.is_trace() || matches!(it, Kind::Scenario | Kind::Course))
        {
            print_to_stderr(&format!("{name}: {}", kind.describe()));
        }
    }
}

/// Adds the files to the book in their order, however many threads grade them.
fn grade_all(files: &[Found], mut threads: usize, book: &mut Gradebook) -> Result<(), CliError> {
    let (count, mut done) = (Count::new(files.len() as u64, "files"), 0);
    while done < files.len() {
        let grade = |Found { name, path }: &Found| {
            let graded = read(path).map(|bytes| book.grade(name, &bytes));
            if graded.as_ref().is_ok_and(|it| it.engine_failure().is_some()) {
                return ControlFlow::Break(graded);
            }
            ControlFlow::Continue(graded)
        };
        let (mut all, mut failure) = (Vec::new(), None);
        parallel::in_order(files[done..].iter().take(FILES_AT_ONCE), threads, grade, |graded| {
            failure = graded.as_ref().ok().and_then(|it| it.engine_failure().map(str::to_owned));
            if failure.is_none() {
                count.add_one();
                all.push(graded);
            }
        });
        for graded in all {
            match graded {
                Ok(graded) => book.add_graded(graded),
                Err(error) => {
                    book.refuse(&files[done].name, &format!("it cannot be read: {error}"))
                }
            }
            done += 1;
        }
        match failure {
            // Each thread has its own nodes, so one alone may have enough memory.
            Some(_) if threads > 1 => threads = 1,
            Some(reason) => {
                return Err(CliError::bad_input(format!("nothing was graded: {reason}")));
            }
            None => {}
        }
    }
    Ok(())
}

fn to_json(book: &Gradebook) -> String {
    let course = book.course();
    let (id, title, max) = (course.id(), course.title(), course.points_with_withheld());
    let (grades, refused) = (book.grades(), book.refused());
    json!({ "course": id, "title": title, "max": max, "grades": grades, "refused": refused })
        .to_string()
}

fn summarise(book: &Gradebook, left_out: &[RefusedFile]) -> ExitStatus {
    let (grades, refused) = (book.grades(), book.refused());
    for file in refused {
        print_to_stderr(&format!("{}: not graded: {}", file.file, file.reason));
    }
    for RefusedFile { file, reason, .. } in left_out {
        print_to_stderr(&format!("{file}: left out of the import: {reason}"));
    }
    for grade in &grades {
        for copy in grade.copies() {
            print_to_stderr(&format!(
                "{copy}: counted once: it is the same receipt as {}",
                grade.file
            ));
        }
    }
    let failing: Vec<_> = grades.iter().filter(|grade| grade.failed > 0).collect();
    for grade in &failing {
        let solutions = counted(grade.failed, "solution");
        print_to_stderr(&format!("{}: {}: the replay refutes {solutions}", grade.file, grade.name));
    }
    let flagged: Vec<_> = grades.iter().filter(|grade| grade.is_flagged).collect();
    for grade in &flagged {
        print_to_stderr(&format!("{}: flagged: {}", grade.file, grade.notes.join(" ")));
    }
    match book.roster().map(|roster| roster.without_receipt(&grades)) {
        Some(missing) if !missing.is_empty() => {
            print_to_stderr(&format!("no receipt from: {}", missing.join("; ")));
        }
        None if book.course().has_problems() => {
            print_to_stderr("add --roster FILE to check every id against your list of students");
        }
        _ => {}
    }
    let unmatched = grades.iter().filter(|grade| grade.unmatched > 0).count();
    if unmatched > 0 {
        let receipts = counted(unmatched, "receipt");
        print_to_stderr(&format!("work in {receipts} could not be checked: the notes say why"));
    }
    print_to_stderr(&format!(
        "{} graded, {} with a solution that fails; {} not graded",
        counted(grades.len(), "receipt"),
        failing.len(),
        counted(refused.len(), "file"),
    ));
    let is_sound = refused.is_empty() && failing.is_empty() && flagged.is_empty() && unmatched == 0;
    if is_sound && left_out.is_empty() { ExitStatus::Success } else { ExitStatus::Broken }
}
