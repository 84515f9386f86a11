//! The scores in the roster's own columns, so that the platform that exported it can import them.

use super::headings::Column;
use super::maximum::Maximum;
use super::platform::{BRIGHTSPACE_END, Platform};
use super::roster_table::Table;
use crate::course::{Course, Grade, Gradebook, RefusedFile};
use faultline_scenario::Error;
use faultline_scenario::export_text::csv_cell;
use std::collections::BTreeMap;

/// A table for a learning platform's gradebook.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ImportTable {
    /// A row for each student of the roster who has a score. An empty cell could erase a grade.
    pub csv: String,
    /// The receipts whose scores the teacher has to enter, and why.
    pub left_out: Vec<RefusedFile>,
}

impl Gradebook {
    /// The identifying columns of the roster, with each student's score. If the roster states a
    /// maximum, the scores are scaled to it.
    ///
    /// # Errors
    /// If the course [lacks its hidden runs](Course::check_hidden_runs), there is no roster, it
    /// does not [fit the receipts](Self::check_roster), or its column does not take points.
    pub fn to_import(&self) -> Result<ImportTable, Error> {
        let (course, points) = (self.course(), self.course().points());
        course.check_hidden_runs()?;
        let roster = self.fitted_roster()?.ok_or_else(|| Error::new("there is no roster"))?;
        let (table, (scores, left_out)) = (&roster.table, scores_by_student(&self.grades()));
        let platform = Platform::of(table);
        let (kept, existing) = (platform.identifying_columns(table), table.score_column(course));
        let maximum = |student: usize| table.maximum(&table.rows[student], existing, platform);
        let line = |mut cells: Vec<String>, scores: Vec<String>, end: &str| {
            cells.extend(scores);
            cells.extend((platform == Platform::Brightspace).then(|| end.to_owned()));
            cells.iter().map(|text| cell(text, platform)).collect::<Vec<_>>().join(",") + "\r\n"
        };
        // Moodle's export does not say whether the grade item still has its default of 100 points.
        // Its import asks which column to use, so the teacher gets one for each.
        let has_choice = platform == Platform::Other
            && table.is_moodle_gradebook()
            && maximum(0)?.is_none()
            && points != 100;
        let new = match existing {
            _ if has_choice => {
                [points, 100].map(|max| format!("{} (out of {max})", course.title())).into()
            }
            Some(column) => vec![table.heading(column)],
            None => vec![platform.new_heading(course)],
        };
        let headings = kept.iter().map(|index| table.heading(*index)).collect();
        let mut csv = line(headings, new, BRIGHTSPACE_END);
        if platform == Platform::Canvas && existing.is_none() {
            let mut cells = vec!["Points Possible".to_owned()];
            cells.resize(kept.len(), String::new());
            csv += &line(cells, vec![points.to_string()], "#");
        }
        for (student, score) in scores {
            let scaled = maximum(student)?.map(|maximum| maximum.grade(score, points));
            let mut grades = vec![scaled.unwrap_or_else(|| score.to_string())];
            grades.extend(has_choice.then(|| Maximum::HUNDRED.grade(score, points)));
            let cells = kept.iter().map(|index| table.rows[student].cell(*index).to_owned());
            csv += &line(cells.collect(), grades, "#");
        }
        Ok(ImportTable { csv, left_out })
    }
}

impl Table {
    /// The index of the column that the platform already has for this course.
    fn score_column(&self, course: &Course) -> Option<usize> {
        if self.is_moodle_worksheet() {
            return self.indices(Column::Grade).next().filter(|index| *index < self.headings.len());
        }
        // Canvas adds “(77)”, Blackboard and Sakai add the points in brackets.
        let is_addition = |rest: &str| {
            let number = rest.strip_prefix(" (").and_then(|rest| rest.strip_suffix(')'));
            number.is_some_and(super::id::is_number)
                || rest.starts_with(" [")
                || rest.starts_with(" Points Grade")
        };
        self.headings.iter().position(|it| it.strip_prefix(course.title()).is_some_and(is_addition))
    }
}

/// The score of each student, by the index in the roster, and the receipts that give none.
fn scores_by_student(grades: &[Grade]) -> (Vec<(usize, usize)>, Vec<RefusedFile>) {
    let mut groups: BTreeMap<Option<usize>, Vec<&Grade>> = BTreeMap::new();
    for grade in grades {
        groups.entry(grade.place_in_roster).or_default().push(grade);
    }
    let (mut scores, mut left_out) = (Vec::new(), Vec::new());
    for (student, group) in groups {
        let reason = match student {
            Some(student) if group.iter().all(|grade| grade.score == group[0].score) => {
                scores.push((student, group[0].score));
                continue;
            }
            // Taking the best one would let a student hand in every possible answer.
            Some(_) => "the same student has another receipt with a different score",
            None => "its student was not found in the roster",
        };
        let files = group.iter().map(|grade| grade.file.clone());
        left_out.extend(files.map(|file| RefusedFile { file, reason: reason.to_owned() }));
    }
    (scores, left_out)
}

/// Quoted as in the platforms' own exports: by Blackboard always, by the others only if necessary.
fn cell(text: &str, platform: Platform) -> String {
    let text = text.strip_prefix("=\"").and_then(|it| it.strip_suffix('"')).unwrap_or(text);
    let quoted = csv_cell(text);
    let is_plain = !text.contains([',', ';']) && quoted[1..quoted.len() - 1] == *text;
    let is_bare = is_plain && platform != Platform::Blackboard || text == "-";
    if is_bare { text.to_owned() } else { quoted }
}
