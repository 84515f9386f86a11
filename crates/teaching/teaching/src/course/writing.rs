//! Writes a course as a link, as JSON and as TOML.

use super::file::{READY, RECORD_PREFIX, ready_course};
use super::{Course, FORMAT, Item};
use faultline_scenario::base::read_json::parse;
use faultline_scenario::link;
use serde_json::{Map, Value};

impl Course {
    /// The link to the course or to one of its items, without the `#`.
    #[must_use]
    pub fn link(&self, item: Option<usize>) -> String {
        let is_this =
            |text: &str| text.contains(&self.title) && ready_course(text).as_ref() == Some(self);
        let link = match READY.iter().find(|(_, text)| is_this(text)) {
            Some((id, _)) => format!("course={id}"),
            None => link::pack(RECORD_PREFIX, &self.to_json()),
        };
        item.map_or_else(|| link.clone(), |item| format!("{link}&item={}", item + 1))
    }

    /// The course as JSON, which is also a file. It has no hidden runs and no solutions.
    #[must_use]
    pub fn to_json(&self) -> String {
        let item = |item: &Item| {
            let (key, value) = match item.own_scenario().filter(|_| !item.is_of_library()) {
                Some(own) => ("scenario", parse(&own.to_json()).expect("it was just written")),
                None => source_of(item),
            };
            let [version, seed] = item.problem_options();
            object([(key, value), chapter_of(item), version, seed, ("note", item.note().into())])
        };
        let items = ("items", self.items.iter().map(item).collect());
        let (title, summary) = (("title", self.title().into()), ("summary", self.summary().into()));
        let (mode, hint) =
            (("mode", self.mode.written().into()), ("id_hint", self.id_hint().into()));
        object([("format", FORMAT.into()), title, summary, mode, hint, items]).to_string()
    }

    /// The course as a file that is easy to edit. Own stories stand in it as links. It has no
    /// hidden runs and no solutions.
    #[must_use]
    pub fn to_toml(&self) -> String {
        self.for_students().to_teachers_toml()
    }

    /// The same with the hidden runs and solutions of its assignments.
    #[must_use]
    pub fn to_teachers_toml(&self) -> String {
        // A string of JSON is one of TOML, but for this character.
        let line = |key: &str, value: Value| match value == "" {
            true => String::new(),
            false => format!("{key} = {}\n", value.to_string().replace('\u{7f}', "\\u007f")),
        };
        let mut toml = line("format", FORMAT.into());
        toml += &line("title", self.title().into());
        toml += &line("summary", self.summary().into());
        toml += &line("mode", self.mode.written().into());
        toml += &line("id_hint", self.id_hint().into());
        for item in &self.items {
            if let Some(assignment) = item.assignment() {
                let note = line("note", item.note().into());
                toml.extend(["\n[[items]]\n", &note, &assignment.to_toml()]);
                continue;
            }
            let (key, value) = source_of(item);
            toml.extend(["\n[[items]]\n", &line(key, value)]);
            let options = item.problem_options().into_iter().chain([chapter_of(item)]);
            toml.extend(options.map(|(key, value)| line(key, value)));
            toml += &line("note", item.note().into());
        }
        toml
    }
}

fn chapter_of(item: &Item) -> (&'static str, Value) {
    ("chapter", item.tour_part().and_then(|part| part.chapter).map_or("".into(), Value::from))
}

fn source_of(item: &Item) -> (&'static str, Value) {
    if let Some(part) = item.tour_part() {
        return ("tour", part.tour.id.into());
    }
    if let Some(assignment) = item.assignment() {
        return ("assignment", assignment.for_students().to_value());
    }
    if let Some(exercise) = item.exercise() {
        return ("exercise", exercise.name().into());
    }
    if let Some(kind) = item.problem_kind() {
        return ("problem", kind.id.into());
    }
    if let Some(name) = item.goal_name() {
        return ("goal", name.into());
    }
    match (item.own_scenario(), item.concept_id()) {
        (Some(_), _) => ("link", item.link().into()),
        (None, Some(id)) => ("concept", id.into()),
        (None, None) => ("story", item.key().into()),
    }
}

/// An object without the entries that are empty texts.
fn object<const N: usize>(entries: [(&str, Value); N]) -> Value {
    let mut object = Map::new();
    for (key, value) in entries.into_iter().filter(|(_, value)| value != "") {
        object.insert(key.to_owned(), value);
    }
    object.into()
}
