//! What each learning platform accepts in a file of grades, according to its help or its source.

use super::headings::Column;
use super::name::Name;
use super::roster_table::Table;
use crate::course::Course;

/// The last column of Brightspace's files, in which every cell is `#`.
pub(super) const BRIGHTSPACE_END: &str = "End-of-Line Indicator";

/// The platform that has exported a roster.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Platform {
    Blackboard,
    Brightspace,
    Canvas,
    MoodleWorksheet,
    Sakai,
    /// Also Moodle's gradebook, whose user says what each column means.
    Other,
}

impl Platform {
    pub(super) fn of(table: &Table) -> Self {
        let headings: Vec<String> = table.headings.iter().map(|it| letters(it)).collect();
        let has = |wanted: &str| headings.iter().any(|heading| heading == wanted);
        let begins = |start: &[&str]| headings.iter().take(start.len()).eq(start);
        let is_item_of_sakai = |it: &String| it.starts_with('#') || it.ends_with(']');
        if table.is_moodle_worksheet() {
            Self::MoodleWorksheet
        } else if has(&letters(BRIGHTSPACE_END)) || has("orgdefinedid") {
            Self::Brightspace
        } else if has("sisloginid") || begins(&["student", "id"]) && has("section") {
            Self::Canvas
        } else if has("username") && (has("lastaccess") || has("availability")) {
            Self::Blackboard
        } else if begins(&["studentid", "name"]) && table.headings.iter().any(is_item_of_sakai) {
            Self::Sakai
        } else {
            Self::Other
        }
    }

    /// The columns of the roster that go back to the platform.
    pub(super) fn identifying_columns(self, table: &Table) -> Vec<usize> {
        // Brightspace asks for the ids alone. The others take any further column for an assignment.
        let accepted = match self {
            Self::Blackboard => "lastname firstname username studentid",
            Self::Brightspace => "orgdefinedid username",
            Self::Canvas => {
                "student lastname firstname id sisuserid sisloginid integrationid \
                 rootaccount section"
            }
            Self::Sakai => "studentid name",
            Self::MoodleWorksheet | Self::Other => "",
        };
        let all = || 0..table.columns.len();
        let is_accepted = |index: &usize| {
            accepted.split_whitespace().any(|known| known == letters(&table.heading(*index)))
        };
        let is_identifying = |index: &usize| match table.columns[*index] {
            // The teacher has added that one, and a platform would take it for an assignment.
            Column::Id if letters(&table.heading(*index)) == "otherid" => false,
            Column::Id => true,
            _ if self == Self::Brightspace => false,
            // Moodle refuses a worksheet without “Last modified (grade)”.
            Column::Other => {
                self == Self::MoodleWorksheet && table.heading(*index).contains(['(', '（'])
            }
            column => column != Column::Grade,
        };
        // The headings of a translated platform are not in the lists.
        match all().filter(is_accepted).collect::<Vec<_>>() {
            known if known.is_empty() => all().filter(is_identifying).collect(),
            known => known,
        }
    }

    /// The heading of a column that the platform does not have yet.
    pub(super) fn new_heading(self, course: &Course) -> String {
        match self {
            Self::Brightspace => format!("{} Points Grade", course.title()),
            Self::Sakai => format!("{} [{}]", course.title(), course.points()),
            _ => course.title().to_owned(),
        }
    }
}

pub(super) fn letters(heading: &str) -> String {
    Name::new(heading).letters()
}
