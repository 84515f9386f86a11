//! The messages about what a reader has achieved: answers, tasks, the end of a story, and the
//! progress in a course.
//!
//! ```text
//! host                                     lab
//!  │─── resume { record, name } ───────────►│
//!  │─── load { link: a course } ───────────►│
//!  │◄── answer, task, end ──────────────────│
//!  │◄── progress { score, record, … } ──────│   the host keeps the record
//! ```

use crate::host_message::{
    self, APP, HostFieldReader, MessageToHost, OutgoingMessage, VERSION, message_id, text,
};
use crate::host_message_handler::field;
use faultline_scenario::export_text::{plain_line, shortened};
use faultline_teaching::course::{
    Course, Mode, NAME_CHARS_MAX, Progress, QuestionResult, StoryResult, StudentId, TaskResult,
};
use serde::Serialize;
use wasm_bindgen::JsValue;

/// The types of the requests about results.
pub const RESULT_FEATURES: &[&str] = &["resume", "getResults"];

/// A request of the host about results.
#[derive(Clone, PartialEq, Debug)]
pub enum ResultRequest {
    /// From now on the host keeps the reader's progress, in place of the browser.
    Resume {
        /// The record of the latest `progress`; `None` for a new reader without an id.
        record: Option<Progress>,
        /// The reader's name, for receipts.
        name: Option<String>,
    },
    /// Ask what the reader has done in the open story.
    GetResults,
}

/// The id of a message and its request, or the answer that says what is wrong with it.
pub type ReadResultRequest = Result<(Option<f64>, ResultRequest), Box<OutgoingMessage>>;

/// Reads a message; `None` if it is none of these, but one for [`host_message::read`].
#[must_use]
pub fn read(value: &JsValue) -> Option<ReadResultRequest> {
    read_fields(&|name: &str| field(value, name))
}

/// The same for a message that is no value of JavaScript.
#[must_use]
pub fn read_fields(look: HostFieldReader) -> Option<ReadResultRequest> {
    let id = message_id(look)?;
    let request = match text(look, "type").ok()??.as_str() {
        "resume" => resume(look),
        "getResults" => Ok(ResultRequest::GetResults),
        _ => return None,
    };
    Some(request.map(|request| (id, request)).map_err(|message| {
        let message = shortened(&message, host_message::ERROR_CHARS_MAX);
        Box::new(OutgoingMessage::new(MessageToHost::Error { code: "message", message }, id))
    }))
}

fn resume(look: HostFieldReader) -> Result<ResultRequest, String> {
    let given = |name| Ok::<_, String>(text(look, name)?.filter(|text| !text.trim().is_empty()));
    let record = given("record")?.map(|record| Progress::from_text(&record)).transpose();
    let mut record = record.map_err(|error| format!("record: {error}"))?;
    if let Some(student) = given("student")? {
        let id = StudentId::new(&student).map_err(|error| format!("student: {error}"))?;
        record.get_or_insert_default().set_platform_student(id);
    }
    Ok(ResultRequest::Resume {
        record,
        name: given("name")?.map(|name| shortened(plain_line(&name).trim(), NAME_CHARS_MAX)),
    })
}

/// A message to the host about results. Steps, answers and items count from 1 in it.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[serde(tag = "type", rename_all = "camelCase")]
pub enum ResultMessage {
    /// The run has decided a question that the reader has answered.
    Answer {
        /// The key of the story.
        story: String,
        /// The question and its answer.
        #[serde(flatten)]
        answer: AnswerReport,
    },
    /// A task was solved for the first time.
    Task {
        /// The key of the story.
        story: String,
        /// The task.
        #[serde(flatten)]
        task: TaskReport,
    },
    /// The last step of a story was reached. Its task may still be open.
    End {
        /// The key of the story.
        story: String,
        /// The points so far.
        score: usize,
        /// The highest score.
        max: usize,
    },
    /// The answer to `getResults`.
    Results(StoryReport),
    /// A course was opened, or its progress or its item has changed.
    Progress(CourseReport),
}

/// A question and its first answer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct AnswerReport {
    /// The number of its step.
    pub step: usize,
    /// The question.
    pub text: String,
    /// The number of the answer that was chosen first.
    pub chosen: Option<usize>,
    /// The number of the right answer, once one was chosen and the run has decided.
    pub right: Option<usize>,
    /// Whether they are the same.
    pub correct: Option<bool>,
}

/// A task.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct TaskReport {
    /// The number of its step.
    pub step: usize,
    /// What to do.
    pub text: String,
    /// Whether it was solved.
    pub solved: bool,
    /// How many interventions its solution has.
    pub interventions: usize,
}

/// What the reader has done in a story.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
pub struct StoryReport {
    /// The key of the story; `None` if the scenario has none.
    pub story: Option<String>,
    /// Whether its last step was reached.
    pub ended: bool,
    /// The points so far.
    pub score: usize,
    /// The highest score.
    pub max: usize,
    /// Its questions.
    pub questions: Vec<AnswerReport>,
    /// Its tasks.
    pub tasks: Vec<TaskReport>,
}

/// How a course stands.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct CourseReport {
    /// The id of the course.
    pub course: String,
    /// Its title.
    pub title: String,
    /// How many items are done.
    pub done: usize,
    /// How many items there are.
    pub count: usize,
    /// The points so far.
    pub score: usize,
    /// The highest score.
    pub max: usize,
    /// The number of the item that is shown, if one is.
    pub item: Option<usize>,
    /// What `resume` takes.
    pub record: String,
    /// Whether it is graded homework, whose points come from the receipt.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub graded: bool,
    /// Whether more work can earn points even when every item is done: the course has an
    /// assignment, or `record` lacks a solution. The host should let the student end the attempt.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub improvable: bool,
    /// Whether `record` differs from the last one only in the student's place in a tour, so that a
    /// host whose storage is slow may store it later.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub moved: bool,
}

impl ResultMessage {
    /// The answer to `getResults`.
    #[must_use]
    pub fn results(result: Option<&StoryResult>) -> Self {
        Self::Results(result.map_or_else(StoryReport::default, |result| StoryReport {
            story: Some(result.key.clone()),
            ended: result.ended,
            score: result.score(),
            max: result.max(),
            questions: result.questions.iter().map(answer_report).collect(),
            tasks: result.tasks.iter().map(task_report).collect(),
        }))
    }

    /// How a course stands while the item with this index is shown.
    #[must_use]
    pub fn progress(course: &Course, progress: &Progress, item: Option<usize>) -> Self {
        let standing = course.standing(progress);
        let (done, score) = standing.with_lost_solutions();
        Self::Progress(CourseReport {
            course: course.id().to_owned(),
            title: course.title().to_owned(),
            done,
            count: standing.count,
            score: if course.mode() == Mode::Graded { 0 } else { score },
            max: standing.max,
            item: item.map(|item| item + 1),
            record: course.compact_record(progress),
            graded: !course.mode().is_practice(),
            improvable: course.items().iter().any(|item| item.assignment().is_some())
                || !course.fits_compact_record(progress),
            moved: false,
        })
    }
}

/// What is new in the result of a session since the one before.
#[must_use]
pub fn changes(before: Option<&StoryResult>, now: &StoryResult) -> Vec<ResultMessage> {
    let (before, story) = (before.filter(|it| it.key == now.key), || now.key.clone());
    let mut messages = Vec::new();
    for (place, question) in now.questions.iter().enumerate() {
        let earlier = before.and_then(|it| it.questions.get(place)?.right);
        if question.right.is_some() && earlier.is_none() {
            messages
                .push(ResultMessage::Answer { story: story(), answer: answer_report(question) });
        }
    }
    for (place, task) in now.tasks.iter().enumerate() {
        let earlier = before.and_then(|it| it.tasks.get(place)?.solution.as_ref());
        if task.solution.is_some() && earlier.is_none() {
            messages.push(ResultMessage::Task { story: story(), task: task_report(task) });
        }
    }
    if now.ended && !before.is_some_and(|it| it.ended) {
        messages.push(ResultMessage::End { story: story(), score: now.score(), max: now.max() });
    }
    messages
}

fn answer_report(question: &QuestionResult) -> AnswerReport {
    AnswerReport {
        step: question.step + 1,
        text: question.text.clone(),
        chosen: question.chosen.map(|chosen| chosen + 1),
        right: question.right.map(|right| right + 1),
        correct: question.right.map(|right| question.chosen == Some(right)),
    }
}

fn task_report(task: &TaskResult) -> TaskReport {
    TaskReport {
        step: task.step + 1,
        text: task.text.clone(),
        solved: task.solution.is_some(),
        interventions: task.solution.as_ref().map_or(0, |it| it.interventions.len()),
    }
}

#[derive(Serialize)]
struct Outgoing<'a> {
    app: &'static str,
    v: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    id: Option<f64>,
    #[serde(flatten)]
    content: &'a ResultMessage,
}

/// Turns a message into a value of JavaScript. `id` is that of the request that it answers.
#[must_use]
pub fn write(content: &ResultMessage, id: Option<f64>) -> JsValue {
    let serializer = serde_wasm_bindgen::Serializer::json_compatible();
    Outgoing { app: APP, v: VERSION, id, content }.serialize(&serializer).unwrap_or(JsValue::NULL)
}
