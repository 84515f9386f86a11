//! Writes the story of a scenario as lines of a script, and edits the names and places of nodes.
//!
//! Each line is read back before it is kept, so what scripts cannot say is reported as a [`Lack`].

mod mentions;
pub(crate) mod node_edits;
mod pointers;
mod questions;
mod tasks;
pub(crate) mod title_edit;

use crate::base::lab::Lab;
use crate::reading::cast::Cast;
use crate::reading::patterns::as_word;
use crate::reading::statement::{Statement, StoryLine};
use crate::reading::story_lines::{BRIEF, KEPT_LANE, LABEL, includes};
use crate::reading::{self, Script, lines};
use faultline_kernel::NodeId;
use serde_json::{Value, json};

/// The lines of a story.
#[derive(Default)]
pub struct WrittenStory {
    /// Those that are about all of it: its title, and the names and places of nodes.
    pub head: Vec<String>,
    /// Those of each step.
    pub steps: Vec<Vec<String>>,
    /// What is missing, each with the number of its step from 1, or with 0 for the head.
    pub lacks: Vec<(usize, Lack)>,
}

/// What a script cannot say of a story.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Lack {
    /// The name of a node.
    Name,
    /// The exact form of a text, such as its paragraphs.
    Text,
    /// Something that a step points at.
    Pointer,
    /// A view, or something that is hidden.
    Picture,
    /// A question.
    Question,
    /// A task, or a move of the reader.
    Task,
}

struct Writer<'a> {
    cast: Cast<'a>,
    story: WrittenStory,
    view: String,
    hidden: Vec<String>,
}

/// The lines that tell the story of a scenario below the lines of `start`; `None` if its first line
/// is wrong.
///
/// So many steps are `authored`, and keep their exact pointing. If `start` has captions, it has
/// these steps already. Every step has to name its `focus`.
pub fn write_story(
    lab: &dyn Lab,
    start: &str,
    scenario: &Value,
    authored: usize,
) -> Option<WrittenStory> {
    let script = reading::read(lab, start).ok()?;
    let given = given(&script);
    let view = script.cast.first_view().to_owned();
    let mut writer =
        Writer { cast: script.cast, story: WrittenStory::default(), view, hidden: Vec::new() };
    let mut written = 0;
    for line in &script.lines {
        let Ok(Statement::Story(told)) = &line.statement else { continue };
        match told {
            StoryLine::View(view) => (*view).clone_into(&mut writer.view),
            StoryLine::Show(parts, is_shown) => writer.note_parts(parts, *is_shown),
            StoryLine::Caption(_)
            | StoryLine::Question(_)
            | StoryLine::Task(_)
            | StoryLine::Move(_) => written = authored,
            _ => {}
        }
    }
    writer.head(scenario, &given);
    let steps = items(&scenario["steps"]);
    let has_pointers = steps.iter().take(authored).any(|step| step["point"].is_object());
    for (index, step) in steps.iter().enumerate() {
        writer.story.steps.push(Vec::new());
        if index >= written {
            writer.step(step, has_pointers && index < authored);
        }
    }
    Some(writer.story)
}

/// The keys of the head that a script has already. A title counts only if a line shows it.
fn given(script: &Script<'_>) -> Value {
    let origin = script.cast.origin.as_ref().map_or(&Value::Null, |origin| &origin.scenario);
    let mut given = json!({ "places": origin["places"], "summary": origin["summary"] });
    for line in &script.lines {
        let Ok(Statement::Story(told)) = &line.statement else { continue };
        match told {
            StoryLine::Title(text) => given["title"] = json!(text),
            StoryLine::Summary(text) => given["summary"] = json!(text),
            StoryLine::Place(node, place) => given["places"][node.to_string()] = json!(place),
            _ => {}
        }
    }
    given
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default().trim()
}

fn one_line(text: &str) -> String {
    Vec::from_iter(text.split_whitespace()).join(" ")
}

/// The paragraphs of a text, each in one line.
fn paragraphs(text: &str) -> Vec<String> {
    let lines = Vec::from_iter(text.lines().map(str::trim));
    let parts = lines.split(|line| line.is_empty()).filter(|part| !part.is_empty());
    parts.map(|part| one_line(&part.join(" "))).collect()
}

/// What a line says, if it is one of a story.
fn read(cast: &Cast<'_>, line: &str) -> Option<StoryLine> {
    match reading::read_statement(cast, &lines::all(line).next()?) {
        Ok(Statement::Story(told)) => Some(told),
        _ => None,
    }
}

/// The word for the node with this id.
fn node_word(cast: &Cast<'_>, id: &str) -> Option<String> {
    cast.names.get(NodeId::parse(id)?.index()).map(|name| as_word(name))
}

impl Writer<'_> {
    fn push(&mut self, line: String) {
        self.story.steps.last_mut().unwrap_or(&mut self.story.head).push(line);
    }

    fn lack(&mut self, lack: Lack) {
        let entry = (self.story.steps.len(), lack);
        if !self.story.lacks.contains(&entry) {
            self.story.lacks.push(entry);
        }
    }

    /// Writes a text after its keyword, unless it is empty, and returns whether there is a line.
    fn prose(&mut self, keyword: &str, value: &Value) -> bool {
        let parts = paragraphs(text(value));
        let line = [keyword, " ", &parts.join(" ")].concat();
        let is_read = read(&self.cast, &line).is_some();
        if parts.len() > usize::from(is_read) {
            self.lack(Lack::Text);
        }
        if is_read {
            self.push(line);
        }
        is_read
    }

    fn head(&mut self, scenario: &Value, given: &Value) {
        if given["title"].is_null() && self.prose("title", &scenario["title"]) {
            self.prose("  known_as", &scenario["known_as"]);
        }
        if given["summary"] != scenario["summary"] {
            self.prose("summary", &scenario["summary"]);
        }
        for node in self.cast.nodes() {
            let (id, known) = (node.to_string(), self.cast.name(node));
            if let Some(name) = scenario["names"][&id].as_str().filter(|name| *name != known) {
                match node_edits::name_line(&self.cast, node, name) {
                    Ok(line) => {
                        name.clone_into(&mut self.cast.names[node.index()]);
                        self.push(line);
                    }
                    Err(_) => self.lack(Lack::Name),
                }
            }
            let place = &scenario["places"][&id];
            let part = |index: usize| u16::try_from(place[index].as_u64()?).ok();
            if let Some(parts) = part(0).zip(part(1)).filter(|_| given["places"][&id] != *place) {
                self.push(node_edits::place_line(&self.cast, node, parts.into()));
            }
        }
    }

    fn step(&mut self, step: &Value, points_exactly: bool) {
        let caption = paragraphs(text(&step["text"]));
        let (question, task) = (&step["question"], &step["exercise"]);
        if caption.is_empty() && question.is_null() && task.is_null() {
            return;
        }
        self.picture(step);
        for (index, paragraph) in caption.iter().enumerate() {
            if index > 0 {
                self.push(">".to_owned());
            }
            self.push(["> ", paragraph].concat());
        }
        // Without a caption, the question or the task begins the step.
        let has_step = !caption.is_empty() || self.challenges(question, task);
        if has_step {
            self.pointer(step, points_exactly);
            self.prose("  button", &step["button"]);
        }
        if !caption.is_empty() {
            self.challenges(question, task);
        }
        if step["your_move"].is_string() {
            self.lack(Lack::Task);
        }
    }

    /// Writes the question and the task of a step, and returns whether there is a line.
    fn challenges(&mut self, question: &Value, task: &Value) -> bool {
        let (asks, sets) = (self.question(question).is_some(), self.task(task).is_some());
        for (given, is_written, lack) in
            [(question, asks, Lack::Question), (task, sets, Lack::Task)]
        {
            if given.is_object() && !is_written {
                self.lack(lack);
            }
        }
        asks || sets
    }

    fn picture(&mut self, step: &Value) {
        let view = text(&step["focus"]);
        if view != self.view && self.cast.facts.views.contains(&view) {
            view.clone_into(&mut self.view);
            self.push(["view ", view].concat());
        }
        let wanted = Vec::from_iter(items(&step["hide"]).iter().map(|it| text(it).to_owned()));
        let is_wanted = |part: &String| wanted.contains(part);
        if !self.hidden.iter().all(is_wanted) {
            self.push("show everything".to_owned());
            for id in
                std::mem::take(&mut self.hidden).iter().filter_map(|it| it.strip_prefix(BRIEF))
            {
                self.push(["hide details of ", id].concat());
            }
        }
        for part in &wanted {
            let verb = if part.starts_with(BRIEF) {
                "show details of "
            } else if part.starts_with(LABEL) {
                "hide the label "
            } else if part.starts_with(KEPT_LANE) {
                "show only the lane of "
            } else {
                "hide "
            };
            let line = [verb, part.rsplit(':').next().unwrap_or(part)].concat();
            if let Some(StoryLine::Show(parts, _)) = read(&self.cast, &line)
                && parts.iter().all(is_wanted)
                && !self.hidden.contains(part)
            {
                self.note_parts(&parts, false);
                self.push(line);
            }
        }
        let hides_all = wanted.iter().all(|part| self.hidden.contains(part));
        if view != self.view || !hides_all || step["begin_us"].is_u64() {
            self.lack(Lack::Picture);
        }
    }

    fn note_parts(&mut self, parts: &[String], is_shown: bool) {
        self.hidden.retain(|part| !parts.iter().any(|named| includes(named, part)));
        self.hidden.extend(parts.iter().filter(|_| !is_shown).cloned());
    }
}
