//! The grade of one submission as the `results.json` of a Gradescope autograder. The format is at
//! <https://gradescope-autograders.readthedocs.io/en/latest/specs/>.
//!
//! Students can submit as often as they like, so nothing that they see at once may tell them more
//! than the page does.

use super::students::accepted_ids;
use super::{Grade, Gradebook, Item, ItemGrade, Mode, RunGrade, StudentId};
use faultline_scenario::base::read_json::parse;
use faultline_scenario::{Error, decode_text};
use serde_json::{Value, json};

/// When Gradescope shows a test to the student.
const AT_ONCE: &str = "visible";
const WITH_GRADES: &str = "after_published";
const NEVER: &str = "hidden";

/// How many files that are not receipts are named.
const REFUSED_NAMED_MAX: usize = 5;

/// The student ids and email addresses in Gradescope's `submission_metadata.json`. A group has
/// those of all its members, and a teacher's test submission may have none.
///
/// # Errors
/// If the file has no list of users.
pub fn gradescope_ids(metadata: &[u8]) -> Result<Vec<StudentId>, Error> {
    let metadata = parse(&decode_text(metadata)?)?;
    let users = metadata["users"].as_array();
    let users = users.ok_or_else(|| Error::new("it has no list of users"))?;
    let id = |value: &Value| match value {
        Value::Number(number) => StudentId::new(&number.to_string()).ok(),
        _ => StudentId::new(value.as_str()?).ok(),
    };
    Ok(users.iter().flat_map(|user| [&user["sid"], &user["email"]]).filter_map(id).collect())
}

impl Gradebook {
    /// Gradescope's results for the files of one submission. Problems earn points only if the
    /// receipt was made for one of the submitter's `ids`. An engine failure gives no score, and
    /// neither does the students' copy of a course with hidden runs.
    #[must_use]
    pub fn to_gradescope(&self, ids: &[StudentId]) -> String {
        let lacking = self.course().check_hidden_runs().err().map(|error| error.to_string());
        if let Some(reason) = self.engine_failure().or(lacking.as_deref()) {
            return json!({ "output": format!("Nothing was graded: {reason}.") }).to_string();
        }
        let mut grades = self.grades();
        let (score, output, tests) = match grades.as_mut_slice() {
            [grade] => {
                let output = check_id(grade, ids);
                (grade.score, output, self.gradescope_tests(grade))
            }
            [] => (0, self.why_nothing_is_graded(), Vec::new()),
            // Taking the best one would let a student hand in every possible answer.
            _ => (0, "You have submitted several receipts. Submit only one.".into(), Vec::new()),
        };
        let results = json!({
            "score": score, "output": output, "tests": tests, "stdout_visibility": NEVER,
            // A program can put any text into a finding.
            "output_format": "text", "test_output_format": "text", "test_name_format": "text",
        });
        results.to_string()
    }

    /// What only the teacher may read, for the autograder's log: the notes, and what went wrong in
    /// hidden runs. As a hidden test they could hide the total from the student.
    #[must_use]
    pub fn gradescope_notes(&self, ids: &[StudentId]) -> Vec<String> {
        let mut notes = Vec::new();
        for mut grade in self.grades() {
            check_id(&mut grade, ids);
            notes.append(&mut grade.notes);
            for (number, item) in (1..).zip(&grade.items) {
                let runs = item.program.iter().flat_map(|program| &program.runs);
                let hidden = runs.filter(|run| run.is_hidden && run.finding.is_some());
                notes.extend(hidden.map(|it| format!("{number}.{}: {}", it.number, describe(it))));
            }
        }
        notes
    }

    fn why_nothing_is_graded(&self) -> String {
        let advice = "No receipt was found. Save it from the course's overview, and submit it.";
        let refused = self.refused().iter().take(REFUSED_NAMED_MAX);
        refused.fold(advice.to_owned(), |text, it| format!("{text}\n{}: {}", it.file, it.reason))
    }

    fn gradescope_tests(&self, grade: &Grade) -> Vec<Value> {
        let visibility = if self.course().mode() == Mode::Graded { WITH_GRADES } else { AT_ONCE };
        let mut tests = Vec::new();
        for (number, (item, graded)) in (1..).zip(self.course().items().iter().zip(&grade.items)) {
            let Some(program) = item.assignment().and(graded.program.as_ref()) else {
                tests.extend((graded.max > 0).then(|| item_test(number, item, graded, visibility)));
                continue;
            };
            tests.extend(program.runs.iter().map(|run| run_test(number, item, run)));
        }
        tests
    }
}

/// Takes away the points for another student's problems, and returns what the student is told.
fn check_id(grade: &mut Grade, ids: &[StudentId]) -> String {
    let own: Vec<String> = ids.iter().flat_map(|id| accepted_ids(id.as_str())).collect();
    let is_foreign = |id: &StudentId| !own.contains(&id.canonical());
    let Some(id) = grade.id.clone().filter(is_foreign) else {
        return format!("The receipt of {} has been graded.", grade.name);
    };
    grade.void_problems("which is not the submitter's");
    format!(
        "This receipt was made for the id “{}”, which is not yours, so its problems earn no \
         points. Enter your own id in the course, solve your problems, and submit again.",
        id.as_str()
    )
}

fn item_test(number: usize, item: &Item, graded: &ItemGrade, visibility: &str) -> Value {
    let failure = graded.program.iter().flat_map(|program| &program.runs).next().map(describe);
    let answer = graded.problem.as_ref().map(|it| format!("Your answer: {}", it.given));
    json!({
        "number": number.to_string(), "name": item.title(), "visibility": visibility,
        "score": graded.score, "max_score": graded.max,
        "status": if graded.score == graded.max { "passed" } else { "failed" },
        "output": failure.or(answer).unwrap_or_default(),
    })
}

/// What happens in a hidden run stays secret even after the grades are published.
fn run_test(number: usize, item: &Item, run: &RunGrade) -> Value {
    let (kind, visibility, output) = match run.is_hidden {
        true => ("hidden run", WITH_GRADES, String::new()),
        false => ("run", AT_ONCE, describe(run)),
    };
    json!({
        "number": format!("{number}.{}", run.number),
        "name": format!("{}: {kind} {}", item.title(), run.number),
        "visibility": visibility, "score": run.score, "max_score": run.max, "output": output,
        "status": if run.finding.is_none() { "passed" } else { "failed" },
    })
}

fn describe(run: &RunGrade) -> String {
    format!("{}\n{}", run.summary, run.finding.as_deref().unwrap_or_default()).trim().to_owned()
}
