//! Every question and task in `released-stories.txt` still has its digest.

use super::{RETOLD_STORIES, STORIES, Story, in_repository, read_file, released_tours, story};
use crate::course::outline::{Outline, list, of_words};
use crate::course::recognition::edition;
use crate::tour::Tour;
use serde_json::{Value, json};

pub(super) const RECORD: &str = "crates/lab/scenario/released-stories.txt";

/// A line of the record.
pub(super) struct Fact<'a> {
    pub(super) story: &'a str,
    pub(super) kind: &'a str,
    pub(super) digest: &'a str,
    /// The title of an edition, or the `known_as` of a question and its answers.
    pub(super) details: &'a str,
}

impl Fact<'_> {
    pub(super) fn is_of_tour(&self) -> bool {
        self.story.starts_with("tour/")
    }
}

pub(super) fn record() -> String {
    read_file(RECORD)
}

pub(super) fn facts(record: &str) -> impl Iterator<Item = Fact<'_>> {
    record.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).map(|line| {
        let mut columns = line.splitn(4, ' ');
        let [story, kind, digest, details] = [(); 4].map(|()| columns.next().unwrap_or(""));
        Fact { story, kind, digest, details }
    })
}

fn questions(file: &Value) -> impl Iterator<Item = &Value> {
    list(file, "steps").iter().filter_map(|step| step.get("question"))
}

/// The lines that a release of this story adds to the record.
fn lines_of(Story { name, file, scenario }: &Story) -> Vec<String> {
    let outline = Outline::of(file);
    let mut lines = vec![format!("{name} edition {} {}", edition(scenario), scenario.title)];
    for (question, digest) in questions(file).zip(&outline.questions) {
        let parts = [question].into_iter().chain(list(question, "answers"));
        let known_as: Vec<String> = parts.map(|it| format!("#{:016x}", of_words(it))).collect();
        lines.push(format!("{name} question {digest} {}", known_as.join(" ")));
    }
    lines.extend(outline.tasks.iter().map(|(digest, _)| format!("{name} task {digest}")));
    lines
}

fn add_new_lines(record: &mut String) {
    let of_tours = Tour::all().flat_map(released_tours::lines_of);
    for line in STORIES.iter().flat_map(lines_of).chain(of_tours) {
        let new = facts(&line).next().expect("it was just written");
        if !facts(record).any(|old| (old.story, old.digest) == (new.story, new.digest)) {
            *record += &(line + "\n");
        }
    }
}

/// What the author has to do if the story has lost this question or task.
fn advice(fact: &Fact<'_>, file: &Value) -> Option<String> {
    let Fact { story, kind, digest, details } = fact;
    let outline = Outline::of(file);
    let repair = match *kind {
        "question" if !outline.questions.iter().any(|it| it == digest) => {
            let (question, answers) = details.split_once(' ').expect("a question has answers");
            format!(
                "If you only meant to reword it, give the question known_as = \"{question}\", and \
                 its answers, in their released order, the known_as {answers}. Each `if`, the \
                 seed, the settings and the inputs must stay as they were."
            )
        }
        "task" if !outline.tasks.iter().any(|(it, _)| it == digest) => {
            "If you only meant to reword it, restore its goal, using and interventions_max, and \
             the seed, the settings and the inputs."
                .to_owned()
        }
        _ => return None,
    };
    Some(format!(
        "{story}: students would lose their point for the {kind} {digest}.\n  {repair}\n  If its \
         meaning has changed, replace “{kind}” by “withdrawn” in its line of {RECORD}, and say so \
         in the changelog."
    ))
}

#[test]
fn every_released_question_and_task_keeps_its_digest_in_any_words() {
    let mut record = record();
    if std::env::var_os("FAULTLINE_UPDATE").is_some() {
        add_new_lines(&mut record);
        std::fs::write(in_repository(RECORD), &record).expect("the record can be written");
    }
    assert!(facts(&record).any(|fact| fact.kind == "question"));
    let libraries = [(&STORIES, "as it is"), (&RETOLD_STORIES, "once it is translated")];
    for (stories, when) in libraries {
        let advice = |fact: Fact<'_>| advice(&fact, &story(stories, fact.story).file);
        let of_stories = facts(&record).filter(|fact| !fact.is_of_tour());
        let all: Vec<String> = of_stories.filter_map(advice).collect();
        assert!(all.is_empty(), "In the library {when}:\n{}", all.join("\n"));
    }
}

#[test]
fn an_author_who_loses_a_digest_is_told_how_to_restore_it() {
    let story = story(&STORIES, "raft/first-leader");
    let lines = lines_of(story).join("\n");
    let fact = facts(&lines).find(|fact| fact.kind == "question").expect("it has one");
    let step = list(&story.file, "steps").iter().position(|step| step.get("question").is_some());
    let question = format!("/steps/{}/question", step.expect("it has one"));
    let known_as = story.file.pointer(&question).and_then(|it| it["known_as"].as_str());
    let careless = [
        (format!("{question}/known_as"), Value::Null),
        (format!("{question}/answers/1/known_as"), Value::Null),
        (format!("{question}/answers/0/if/node"), json!("n1")),
        ("/seed".to_owned(), json!(99)),
    ];
    for (path, value) in careless {
        let mut file = story.retold().file;
        assert_eq!(advice(&fact, &file), None);
        *file.pointer_mut(&path).expect("the story has it") = value;
        let advice = advice(&fact, &file).unwrap_or_else(|| panic!("{path} is not noticed"));
        assert!(advice.contains(known_as.expect("it has one")), "{advice}");
    }
}
