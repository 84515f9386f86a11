//! The story of a run as lines of a script, and what these lack.

use faultline_kernel::Time;
use faultline_scenario::Scenario;
use faultline_scenario::scenario::migrations::former_focuses::read_in_story;
use faultline_scenario::scenario::story::pointer::WORDS_CHARS_MAX;
use faultline_scenario::script::write_story;
use faultline_scenario::sources::outline::of_words;
use faultline_scenario::words::{plain, say, translated};
use faultline_script::Lack;
use faultline_session::results::identity::{StoryIdentity, known_title, written};
use serde_json::Value;

/// The lines that tell a story.
pub(super) struct StoryLines {
    /// Those that follow the start of the script.
    pub(super) head: Vec<String>,
    /// Those of each step, after its time.
    pub(super) steps: Vec<(Time, Vec<String>)>,
    /// What they do not say, in sentences.
    pub(super) lacks: Vec<String>,
}

/// The lines for a script that begins with `start`. So many steps are `authored`, and the rest come
/// from the journal. A step that `start` has already gets no lines.
pub(super) fn story_lines(told: &Scenario, start: &str, authored: usize) -> StoryLines {
    let story = write_story(start, &as_shown(told), authored).unwrap_or_default();
    let times = told.steps.iter().map(|step| step.at_us);
    let lacks = story.lacks.into_iter().map(|(step, lack)| sentence(step, lack)).collect();
    StoryLines { head: story.head, steps: times.zip(story.steps).collect(), lacks }
}

/// A sentence, if answers and solutions that were stored for `told` do not count in `played`.
pub(super) fn lost_results(told: &Scenario, played: &Scenario) -> Option<String> {
    let [told, played] = [told, played].map(StoryIdentity::of).map(|it| (it.own_key, it.outline));
    (told != played).then(|| plain("lab-lacks-results"))
}

fn sentence(step: usize, lack: Lack) -> String {
    let id = match lack {
        Lack::Name => "lab-lacks-name",
        Lack::Text if step == 0 => "lab-lacks-summary",
        Lack::Text => "lab-lacks-text",
        Lack::Pointer => "lab-lacks-pointer",
        Lack::Picture => "lab-lacks-picture",
        Lack::Question => "lab-lacks-question",
        Lack::Task => "lab-lacks-task",
    };
    say(id, &[("step", step.into())])
}

/// The scenario in the reader's language, with the view of each step, and with a `known_as`
/// wherever a rewording would lose results.
fn as_shown(told: &Scenario) -> Value {
    let mut story = written(told);
    if translated(&told.title) != told.title {
        story["known_as"] = known_title(told).into();
    }
    translate(&mut story, &["/title", "/summary"]);
    let usual = Some(told.staging.focus()).filter(|focus| !focus.is_empty());
    let usual = usual.unwrap_or_else(|| told.view_and_subject().0);
    for step in story["steps"].as_array_mut().into_iter().flatten() {
        let view = step["focus"].as_str().map_or(usual, |it| read_in_story(&told.protocol, it));
        step["focus"] = if view.is_empty() { "graph" } else { view }.into();
        if let Some(question) = step.get_mut("question") {
            keep_digest(question);
            question["answers"].as_array_mut().into_iter().flatten().for_each(keep_digest);
        }
        translate(step, &["/text", "/question/because"]);
        translate(step, &["/exercise/text", "/exercise/hint", "/exercise/shows"]);
        for path in ["/point/words", "/point/also/0/words", "/point/also/1/words", "/button"] {
            let text = step.pointer(path).and_then(Value::as_str);
            if text.is_some_and(|it| translated(it).chars().count() <= WORDS_CHARS_MAX) {
                translate(step, &[path]);
            }
        }
    }
    story
}

/// Translates a question or an answer, which stays known by the digest of its words.
fn keep_digest(table: &mut Value) {
    table["known_as"] = format!("#{:016x}", of_words(table)).into();
    translate(table, &["/text", "/mistake"]);
}

fn translate(table: &mut Value, paths: &[&str]) {
    for path in paths {
        if let Some(Value::String(text)) = table.pointer_mut(path) {
            *text = String::from(translated(text));
        }
    }
}
