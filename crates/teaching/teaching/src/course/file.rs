//! Reads a course from a file or a link. Files are read as scenario files are, in TOML or JSON.

use super::envelope::{self, Contents};
use super::problem_item::{PROBLEM_OPTIONS, WrittenProblem};
use super::{Assignment, Course, FORMAT, Item, Mode, check_item_count, distinct};
use faultline_guests::code::Exercise;
use faultline_scenario::base::read_json::parse;
use faultline_scenario::sources::library;
use faultline_scenario::{
    Error, ScenarioFile, decode_text, find_name, link, nearest_first, plain_key, quoted,
};
use serde_json::{Map, Value};

pub(super) const RECORD_PREFIX: &str = "k1=";
const COURSE_KEYS: [&str; 6] = ["format", "title", "summary", "items", "mode", "id_hint"];
const ITEM_KEYS: [&str; 14] = [
    "story",
    "tour",
    "concept",
    "exercise",
    "goal",
    "link",
    "scenario",
    "script",
    "assignment",
    "note",
    "problem",
    "version",
    "seed",
    "chapter",
];

/// The courses that come with the program, by their ids in links.
pub(super) const READY: [(&str, &str); 2] = [
    ("introduction", include_str!("../../../../../examples/course.toml")),
    ("tours", include_str!("../../../../../examples/semester.toml")),
];

/// The courses that come with the program, the oldest first. They need no protocol.
#[must_use]
pub fn ready_courses() -> Vec<Course> {
    READY.iter().filter_map(|(_, text)| ready_course(text)).collect()
}

pub(super) fn ready_course(text: &str) -> Option<Course> {
    CourseFile::from_bytes(text.as_bytes()).and_then(|file| file.course()).ok()
}

/// What a file is that a user has brought. The content decides, not the name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FileKind {
    /// A course, or a text with a link to one.
    Course,
    /// A receipt, be it a damaged one.
    Receipt,
    /// Saved progress.
    Progress,
    /// Anything else: [`ScenarioFile`] reads it, or says what is wrong.
    Other,
}

impl FileKind {
    /// Looks into a file.
    #[must_use]
    pub fn of(bytes: &[u8]) -> Self {
        let text = (bytes.len() <= ScenarioFile::BYTES_MAX).then(|| decode_text(bytes).ok());
        match text.flatten().and_then(|text| envelope::contents(&text)) {
            Some(Contents::Receipt) => Self::Receipt,
            Some(Contents::Progress) => Self::Progress,
            None if ScenarioFile::from_bytes(bytes).is_ok_and(|it| it.is_course()) => Self::Course,
            None => Self::Other,
        }
    }

    /// Whether a file is a scenario, a course, a receipt or progress, be it a damaged one. Such a
    /// file is no trace of another tool, whatever its texts look like.
    #[must_use]
    pub fn is_own(bytes: &[u8]) -> bool {
        ScenarioFile::is_meant(bytes) || !matches!(Self::of(bytes), Self::Other)
    }
}

/// A course that was parsed. In the page the protocols of its own stories have to be loaded before
/// it can be read.
#[derive(Clone, PartialEq, Debug)]
pub struct CourseFile {
    written: WrittenCourse,
    /// The file, which knows the lines; `None` for a record in a link.
    file: Option<ScenarioFile>,
    item: Option<usize>,
}

#[derive(Clone, PartialEq, Debug)]
struct WrittenCourse {
    title: String,
    summary: String,
    items: Vec<WrittenItem>,
    mode: Mode,
    id_hint: String,
}

#[derive(Clone, PartialEq, Debug)]
struct WrittenItem {
    source: Source,
    note: String,
}

#[derive(Clone, PartialEq, Debug)]
enum Source {
    Named(Item),
    Link(String),
    Problem(WrittenProblem),
    Scenario(ScenarioFile),
    Assignment(Value),
}

impl CourseFile {
    /// Parses a file: TOML, JSON, or a text with a link to a course.
    ///
    /// # Errors
    /// What is wrong, with its line and its item.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, Error> {
        let file = ScenarioFile::from_bytes(bytes)?;
        let Some(value) = file.value() else { return Self::from_link(file.link().unwrap_or("")) };
        if value.get("protocol").is_some() {
            return Err(Error::new("this is a scenario, not a course"));
        }
        let written = read_course(value).map_err(|error| file.with_position(error))?;
        Ok(Self { written, file: Some(file), item: None })
    }

    /// Parses a link, in any form that [`link::clean`] takes.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn from_link(text: &str) -> Result<Self, Error> {
        let fragment = link::clean(text)?;
        let value = |name: &str| fragment.split('&').find_map(|part| part.strip_prefix(name));
        let file = if let Some(record) = fragment.strip_prefix(RECORD_PREFIX) {
            let written = link::unpack(record).and_then(|json| read_course(&parse(&json)?));
            let written = written.map_err(|error| error.within("the link"))?;
            Self { written, file: None, item: None }
        } else if let Some(id) = value("course=") {
            let ids = READY.map(|(id, _)| id);
            let found = READY.iter().find(|(known, _)| Some(*known) == find_name(id, &ids));
            let (id, ids) = (quoted(id), ids.join(", "));
            let unknown = || Error::new(format!("there is no course “{id}”; there are {ids}"));
            Self::from_bytes(found.ok_or_else(unknown)?.1.as_bytes())?
        } else {
            return Err(Error::new(
                "the link has neither k1= nor course=: it does not lead to a course",
            ));
        };
        // A link whose end is lost still leads to the course.
        let item = value("item=").and_then(|number| number.parse::<usize>().ok()?.checked_sub(1));
        Ok(Self { item: item.filter(|item| *item < file.written.items.len()), ..file })
    }

    /// The index of the item at which its link opens, if it names one that exists.
    #[must_use]
    pub fn item(&self) -> Option<usize> {
        self.item
    }

    /// Whether it is a teacher's own file, rather than a link such as students get.
    #[must_use]
    pub fn is_source_file(&self) -> bool {
        self.file.is_some()
    }

    /// The protocols that have to be loaded before [`Self::course`] is called.
    #[must_use]
    pub fn missing_protocols(&self) -> Vec<&'static str> {
        let needed = |item: &WrittenItem| match &item.source {
            Source::Named(_) | Source::Problem(_) => None,
            Source::Link(text) => library::missing_protocol(text),
            Source::Scenario(file) => file.missing_protocol(),
            Source::Assignment(_) => {
                library::if_missing(faultline_scenario::guests::code::PROTOCOL, None)
            }
        };
        distinct(self.written.items.iter().filter_map(needed))
    }

    /// Reads the course and checks it.
    ///
    /// # Errors
    /// What is wrong, with its line and its item.
    pub fn course(&self) -> Result<Course, Error> {
        let WrittenCourse { title, summary, items, mode, id_hint } = &self.written;
        let with_options = |course: Course| course.with_mode(*mode).with_id_hint(id_hint);
        let item = |(place, WrittenItem { source, note }): (usize, &WrittenItem)| {
            let item = match source {
                Source::Named(item) => Ok(item.clone()),
                Source::Problem(problem) => Ok(problem.item()),
                Source::Link(text) => Item::from_link(text).map_err(|error| error.within("link")),
                Source::Scenario(file) => {
                    file.scenario().and_then(Item::own).map_err(|error| error.within("scenario"))
                }
                Source::Assignment(table) => Assignment::from_value(table)
                    .map(Item::from)
                    .map_err(|error| error.within("assignment")),
            };
            Ok(item.map_err(|error| error.within(place).within("items"))?.with_note(note))
        };
        let items: Result<Vec<Item>, Error> = items.iter().enumerate().map(item).collect();
        match &self.file {
            Some(file) => items
                .and_then(|items| Course::new(title, summary, items))
                .and_then(with_options)
                .map_err(|error| file.with_position(error)),
            None => items
                .and_then(|items| Course::of_any_length(title, summary, items))
                .and_then(with_options)
                .map_err(|error| error.within("the link")),
        }
    }
}

/// A table whose keys are spelled as we do, and are all known.
pub(super) fn table(value: &Value, known: &[&str]) -> Result<Map<String, Value>, Error> {
    let entries = value.as_object().ok_or_else(|| Error::new("it has no keys and values"))?;
    let mut table = Map::new();
    for (written, value) in entries.iter().filter(|(_, value)| !value.is_null()) {
        let key = plain_key(written);
        let message = if !known.contains(&key.as_str()) {
            format!("there is no such key; there are {}", nearest_first(&key, known))
        } else if table.insert(key, value.clone()).is_some() {
            "it is there twice, in two spellings".to_owned()
        } else {
            continue;
        };
        return Err(Error::new(message).within(written.as_str()));
    }
    Ok(table)
}

pub(super) fn text(table: &Map<String, Value>, key: &str) -> Result<String, Error> {
    match table.get(key) {
        None => Ok(String::new()),
        // Windows keeps its line ends in a text of several lines.
        Some(Value::String(text)) => Ok(text.replace("\r\n", "\n")),
        Some(_) => Err(Error::new("it must be a text in quotation marks").within(key)),
    }
}

fn read_course(value: &Value) -> Result<WrittenCourse, Error> {
    // A later format may have other keys, and its number explains that best.
    let format = value.get("format").map(|it| it.as_str().map_or(it.to_string(), str::to_owned));
    if let Some(format) = format.filter(|it| it.trim().trim_end_matches(".0") != "1") {
        let message = format!("it is {}; this release reads {FORMAT}", quoted(&format));
        return Err(Error::new(message).within("format"));
    }
    let course = table(value, &COURSE_KEYS)?;
    let items = course.get("items").and_then(Value::as_array);
    let items = items.ok_or_else(|| Error::new("a course needs a list of them").within("items"))?;
    check_item_count(items.len()).map_err(|error| error.within("items"))?;
    let item = |(place, item)| read_item(item).map_err(|it| it.within(place).within("items"));
    let mut items: Vec<WrittenItem> =
        items.iter().enumerate().map(item).collect::<Result<_, _>>()?;
    let problems = items.iter_mut().filter_map(|item| match &mut item.source {
        Source::Problem(problem) => Some(problem),
        _ => None,
    });
    WrittenProblem::assign_seeds(problems.collect());
    let (title, summary) = (text(&course, "title")?, text(&course, "summary")?);
    let mode = Mode::named(&text(&course, "mode")?).map_err(|error| error.within("mode"))?;
    Ok(WrittenCourse { title, summary, items, mode, id_hint: text(&course, "id_hint")? })
}

fn read_item(value: &Value) -> Result<WrittenItem, Error> {
    if let Value::String(name) = value {
        let key = if name.contains('/') { "story" } else { "concept" };
        return Ok(WrittenItem { source: read_source(key, value)?, note: String::new() });
    }
    let item = table(value, &ITEM_KEYS)?;
    let is_option =
        |key: &str| ["note", "chapter"].contains(&key) || PROBLEM_OPTIONS.contains(&key);
    let mut sources = item.iter().filter(|(key, _)| !is_option(key));
    let (Some((key, value)), None) = (sources.next(), sources.next()) else {
        let keys =
            "tour, story, concept, problem, exercise, assignment, goal, link, scenario and script";
        return Err(Error::new(format!("an item has exactly one of {keys}")));
    };
    let source = match PROBLEM_OPTIONS.iter().find(|option| item.contains_key(**option)) {
        _ if key != "tour" && item.contains_key("chapter") => {
            return Err(Error::new("it belongs to an item with the key tour").within("chapter"));
        }
        _ if key == "problem" => Source::Problem(WrittenProblem::read(&text(&item, key)?, &item)?),
        Some(option) => return Err(Error::new("only a problem has this key").within(*option)),
        None if key == "tour" => {
            Source::Named(Item::written_tour(&text(&item, key)?, item.get("chapter"))?)
        }
        None => read_source(key, value).map_err(|error| error.within(key.as_str()))?,
    };
    Ok(WrittenItem { source, note: text(&item, "note")? })
}

fn read_source(key: &str, value: &Value) -> Result<Source, Error> {
    match (key, value) {
        ("assignment", _) => Ok(Source::Assignment(value.clone())),
        ("scenario", Value::Object(_)) => {
            Ok(Source::Scenario(ScenarioFile::of_value(value.clone())))
        }
        // However wrong it is, its errors are those of a script.
        ("script", Value::String(text)) if ScenarioFile::from_bytes(text.as_bytes()).is_err() => {
            Ok(Source::Scenario(ScenarioFile::of_value(serde_json::json!({ "script": text }))))
        }
        ("scenario" | "script", Value::String(text)) => {
            ScenarioFile::from_bytes(text.as_bytes()).map(Source::Scenario)
        }
        (_, Value::String(text)) if key == "link" || text.contains('=') => {
            let named = Item::named_by_link(text).transpose()?;
            Ok(named.map_or_else(|| Source::Link(text.clone()), Source::Named))
        }
        ("exercise", Value::String(name)) => Ok(Source::Named(Exercise::named(name)?.into())),
        ("goal", Value::String(name)) => Item::goal(name).map(Source::Named),
        ("story", Value::String(name)) => Item::story(name).map(Source::Named),
        (_, Value::String(id)) => Item::concept(id).map(Source::Named),
        _ => Err(Error::new("it must be a text in quotation marks")),
    }
}
