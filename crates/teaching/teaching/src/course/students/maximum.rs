//! The highest grade that a platform has for a course, as its roster states it.
//!
//! ```text
//! Moodle's worksheet   the column after “Grade”, in each student's row: 100.00 or 100,00
//! Canvas               the row “Points Possible”
//! Blackboard           Week 5 [Total Pts: 1,000 Score] |4711
//! Brightspace          Week 5 Points Grade <Numeric MaxPoints:100 Weight:10>
//! Sakai                Week 5 [100]
//! a spreadsheet        a column “Maximum grade”
//! ```

use super::id::is_number;
use super::platform::{Platform, letters};
use super::roster_table::{Row, Table};
use faultline_scenario::{Error, quoted};

/// The headings of a column with the maximum, without capitals, spaces and punctuation.
const HEADINGS: &str = "max maximum maxgrade maximumgrade maxpoints maximumpoints maxscore \
    maximumscore pointspossible outof bestwertung notemaximale calificacionmaxima";

/// The grade of a student who has every point.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Maximum {
    hundredths: u64,
    /// Grades are written with the roster's decimal mark.
    mark: char,
}

impl Maximum {
    pub(super) const HUNDRED: Self = Self { hundredths: 10_000, mark: '.' };

    /// Reads `100`, `12,5` or `1,000.00`. A column for no points has no maximum.
    fn read(text: &str, platform: Platform) -> Option<Self> {
        let text = text.trim();
        // Blackboard groups digits without adding decimals.
        let is_group = |digits: &str| platform == Platform::Blackboard && digits.len() == 3;
        let (whole, decimals) = match text.rsplit_once(['.', ',']) {
            Some((whole, decimals)) if !is_group(decimals) => (whole, decimals),
            _ => (text, ""),
        };
        let mark = if text[whole.len()..].starts_with(',') { ',' } else { '.' };
        let whole: u32 = whole.replace(['.', ',', ' ', '\u{a0}'], "").parse().ok()?;
        let decimals: u64 = [decimals, "00"].concat().get(..2)?.parse().ok()?;
        let hundredths = u64::from(whole) * 100 + decimals;
        (hundredths > 0).then_some(Self { hundredths, mark })
    }

    /// The grade for a `score` out of `points`, rounded to two decimals.
    pub(super) fn grade(self, score: usize, points: usize) -> String {
        let (score, points) = (score as u64, points.max(1) as u64);
        let hundredths = (score * self.hundredths + points / 2) / points;
        let decimals = format!("{}{:02}", self.mark, hundredths % 100);
        format!(
            "{}{}",
            hundredths / 100,
            decimals.trim_end_matches('0').trim_end_matches(self.mark)
        )
    }
}

impl Table {
    /// The maximum for a student, if the roster has one. `score_column` takes the course's scores.
    ///
    /// # Errors
    /// If that column does not take points.
    pub(super) fn maximum(
        &self,
        student: &Row,
        score_column: Option<usize>,
        platform: Platform,
    ) -> Result<Option<Maximum>, Error> {
        let read = |text: &str| Maximum::read(text, platform);
        let is_maximum = |it: &String| HEADINGS.split(' ').any(|known| known == letters(it));
        // These platforms are told the course's points with a new column.
        let may_have_column = !matches!(platform, Platform::Canvas | Platform::Sakai);
        let own_column = self.headings.iter().position(is_maximum).filter(|_| may_have_column);
        let in_own_column = || read(student.cell(own_column?));
        let Some(column) = score_column else { return Ok(in_own_column()) };
        let heading = &self.headings[column];
        let stated = match platform {
            Platform::MoodleWorksheet if self.is_scale(column + 1) => {
                return Err(takes_no_points(heading, "the words of a scale"));
            }
            Platform::MoodleWorksheet => read(student.cell(column + 1)),
            Platform::Canvas => {
                self.points_possible.as_ref().and_then(|row| read(row.cell(column)))
            }
            _ => number_in_brackets(heading).and_then(read),
        };
        // With 100 points it makes no difference whether Blackboard reads points or per cent.
        if heading.contains(" Percentage]") && stated != Some(Maximum::HUNDRED) {
            return Err(takes_no_points(heading, "percentages"));
        }
        Ok(stated.or_else(in_own_column))
    }

    /// Whether a column of Moodle's worksheet lists the words of a scale, each on a line.
    fn is_scale(&self, index: usize) -> bool {
        let first = self.rows[0].cell(index);
        let is_repeated = self.rows.iter().all(|row| row.cell(index) == first);
        letters(&self.heading(index)) == "scale" || first.contains('\n') && is_repeated
    }

    /// Whether it is the export of Moodle's gradebook, which states no maximum. In every language,
    /// its last column has the time of the download in seconds.
    pub(super) fn is_moodle_gradebook(&self) -> bool {
        let last = self.headings.len().saturating_sub(1);
        let time = self.rows[0].cell(last);
        let is_repeated = self.rows.len() > 1 && self.rows.iter().all(|row| row.cell(last) == time);
        let is_moodles =
            |it: &String| it.ends_with(" (Real)") || it == "Last downloaded from this course";
        self.headings.iter().any(is_moodles) || is_repeated && time.len() == 10 && is_number(time)
    }
}

/// The maximum in a heading of Brightspace, or else the first number in its square brackets.
fn number_in_brackets(heading: &str) -> Option<&str> {
    let (_, inside) = heading.split_once("MaxPoints:").or_else(|| heading.rsplit_once(" ["))?;
    let inside = inside.split([']', '>']).next()?;
    let number = inside.trim_start_matches(|it: char| !it.is_ascii_digit());
    let is_part = |it: char| it.is_ascii_digit() || matches!(it, '.' | ',' | '\u{a0}');
    number.split(|it: char| !is_part(it)).next()
}

fn takes_no_points(heading: &str, what: &str) -> Error {
    Error::new(format!(
        "the roster's column “{}” takes {what}; set it to points on the platform, and export the \
         roster again",
        quoted(heading)
    ))
}
