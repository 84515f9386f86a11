//! `faultline grade --report`: what the class got wrong, and files with the failing runs.

use crate::course::counted;
use crate::files::{Files, cannot_write};
use crate::out::{CliError, Out, print_to_stderr};
use faultline_scenario::export_text::{file_name, plain_line};
use faultline_scenario::{Scenario, markup};
use faultline_teaching::course::{
    Attempt, ClassReport, Gradebook, Mistake, ReportRow, StudentWork,
};
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};

/// How many mistakes of a row the text has, and how many students of each. JSON has all.
const LISTED_MAX: usize = 5;

/// What was asked for.
#[derive(Default)]
pub(crate) struct ReportOptions {
    pub(crate) is_wanted: bool,
    /// The folder for the failing runs.
    pub(crate) runs: Option<PathBuf>,
}

impl ReportOptions {
    /// Refuses a folder with files in it: runs of an earlier grading would look like current ones.
    pub(crate) fn check(&self, is_for_gradescope: bool) -> Result<(), CliError> {
        if self.is_wanted && is_for_gradescope {
            return Err(CliError::bad_input("--gradescope cannot be combined with --report"));
        }
        let is_used = |folder: &&PathBuf| {
            folder.is_file() || fs::read_dir(folder).is_ok_and(|mut files| files.next().is_some())
        };
        self.runs.as_ref().filter(is_used).map_or(Ok(()), |folder| {
            let message = format!("{}: --runs needs a new or empty folder", folder.display());
            Err(CliError::bad_input(message))
        })
    }

    pub(crate) fn write(
        &self,
        book: &Gradebook,
        as_json: bool,
        out: &mut Out,
    ) -> Result<(), CliError> {
        if let Some(folder) = &self.runs {
            write_runs(book, folder, &out.files)?;
        }
        match (self.is_wanted, as_json) {
            (false, _) => Ok(()),
            (true, true) => out.line(&json!(book.report()).to_string()),
            (true, false) => print(&book.report(), out),
        }
    }
}

fn print(report: &ClassReport, out: &mut Out) -> Result<(), CliError> {
    let receipts = counted(report.receipts, "receipt");
    out.line(&format!("What the class got wrong, hardest first ({receipts})"))?;
    for row in &report.rows {
        let ReportRow { item, text, right, wrong, missing, mistakes, .. } = row;
        out.line(&format!("\nItem {item}, {}: {text}", part(row)))?;
        out.line(&format!("  {right} right, {wrong} wrong, {missing} missing"))?;
        for mistake in mistakes.iter().take(LISTED_MAX) {
            out.line(&format!("  {} × {}", mistake.students.len(), describe(mistake)))?;
            let named = mistake.students.iter().take(LISTED_MAX);
            let mut names: Vec<String> = named.map(|student| plain_line(&student.name)).collect();
            let others = mistake.students.len() - names.len();
            names.extend((others > 0).then(|| format!("and {others} more")));
            out.line(&format!("      {}", names.join("; ")))?;
        }
        if mistakes.len() > LISTED_MAX {
            let others = counted(mistakes.len() - LISTED_MAX, "other mistake");
            out.line(&format!("  and {others}; --json lists them all"))?;
        }
    }
    Ok(())
}

/// Which part of its item a row is, such as `hidden run 3`.
fn part(row: &ReportRow) -> String {
    match row.kind {
        "problem" | "goal" | "exercise" => row.kind.to_owned(),
        kind => format!("{} {}", kind.replace('-', " "), row.number),
    }
}

fn describe(Mistake { text, expected, .. }: &Mistake) -> String {
    expected.as_ref().map_or_else(|| text.clone(), |right| format!("“{text}” instead of “{right}”"))
}

/// Writes a folder for each student who has wrong work, with a scenario for each mistake.
fn write_runs(book: &Gradebook, folder: &Path, files: &Files) -> Result<(), CliError> {
    let mut count = 0;
    for row in &book.report().rows {
        let name = file_name(&format!("item {} {}", row.item, part(row)), ".json");
        let attempts = row.mistakes.iter().flat_map(|mistake| &mistake.students);
        for attempt in attempts.filter(|attempt| attempt.has_work()) {
            // The number tells two students of the same name apart.
            let own =
                folder.join(file_name(&format!("{} {}", attempt.grade + 1, attempt.name), ""));
            match attempt.work(&book.course().items()[row.item - 1]) {
                Ok(work) => {
                    fs::create_dir_all(&own).map_err(|error| cannot_write(&own, &error))?;
                    files.write(own.join(&name), labelled(work, attempt).to_json())?;
                    count += 1;
                }
                Err(why) => print_to_stderr(&format!("{}: item {}: {why}", attempt.file, row.item)),
            }
        }
    }
    print_to_stderr(&format!(
        "{} written to {}; see one with: faultline open FILE --options storage=0",
        counted(count, "run"),
        folder.display()
    ));
    Ok(())
}

/// The run with the student's name, and for a problem with its question and both answers.
fn labelled(work: StudentWork, attempt: &Attempt) -> Scenario {
    let (mut run, name) = (work.run, &attempt.name);
    run.title = format!("{name}: {}", run.title);
    if let Some((problem, answer)) = work.problem {
        let question = markup::plain(&problem.question);
        let [given, right] = [answer, problem.right_answer()].map(|it| problem.show(&it));
        run.summary = format!("{question} {name} answered “{given}” instead of “{right}”.");
    }
    run
}
