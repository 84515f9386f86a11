//! The steps of a story as separate pictures with their captions, which a web page can show and
//! print without the simulator.

use super::story::letters;
use super::{STAGE_SIZE, Still, StoryDrawing, StoryOptions, Theme, paint, title};
use crate::export::story_player::StoryPlayer;
use crate::export::texts::say;
use faultline_picture::{Picture, Point};
use faultline_scenario::markup::{self, Style};
use faultline_scenario::words::translated;
use faultline_scenario::{Error, Question, Scenario, Step};
use serde_json::{Value, json};

/// The stage of a figure on a phone, in a column of text, and on a slide.
const SCREEN_SIZES: [Point; 3] =
    [Point::new(356.0, 420.0), Point::new(700.0, 420.0), Point::new(958.0, 480.0)];

/// Where the steps are shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Medium {
    /// Each step has the light picture that a strip has.
    Paper,
    /// After that picture come those for screens of several widths, and all are also dark.
    PaperAndScreens,
}

/// The steps as JSON, in the form of `Steps` in `packages/npm/types.d.ts`. A run without a story
/// has one step without a time, which shows its end.
///
/// # Errors
/// As of [`StoryDrawing::draw`].
pub fn steps_as_json(scenario: &Scenario, medium: Medium) -> Result<String, Error> {
    let title = title(&scenario.protocol, &scenario.title);
    let has_screens = medium == Medium::PaperAndScreens;
    let screens = if has_screens { &SCREEN_SIZES[..] } else { &[] };
    let mut pictures = vec![Vec::new(); scenario.steps.len().max(1)];
    for size in [None].into_iter().chain(screens.iter().copied().map(Some)) {
        for (of_step, panel) in pictures.iter_mut().zip(panels(scenario, size)?) {
            of_step.push(json!({
                "width": panel.size.x as u32,
                "height": panel.size.y as u32,
                "light": paint(&panel, Theme::Light, &title),
                "dark": has_screens.then(|| paint(&panel, Theme::Dark, &title)),
            }));
        }
    }
    let (count, verdicts) = (pictures.len(), verdicts(scenario)?);
    let describe = |(index, pictures): (usize, Vec<Value>)| {
        let step = scenario.steps.get(index);
        let answers = step.iter().flat_map(|step| &step.question).flat_map(|it| &it.answers);
        let position = [("step", (index + 1).into()), ("count", count.into())];
        let button = step.and_then(|step| step.button.as_deref());
        let your_move = step.and_then(|step| step.your_move.as_ref());
        json!({
            "timeUs": step.map(|step| step.at_us),
            "letter": format!("({})", letters(index)),
            "position": say("export-steps-position", &position),
            "caption": step.map(|step| caption(step, your_move)).unwrap_or_default(),
            "answers": Vec::from_iter(answers.map(|it| markup::plain(translated(&it.text)))),
            "verdict": verdicts.get(index),
            "button": button.map(translated),
            "pictures": pictures,
        })
    };
    let all = json!({
        "title": title,
        "back": say("export-steps-back", &[]),
        "next": say("export-steps-next", &[]),
        "unavailable": say("export-steps-unavailable", &[]),
        "steps": Vec::from_iter(pictures.into_iter().enumerate().map(describe)),
    });
    Ok(all.to_string())
}

fn panels(scenario: &Scenario, size: Option<Point>) -> Result<Vec<Picture>, Error> {
    if !scenario.steps.is_empty() {
        return StoryDrawing::panels(scenario, StoryOptions { size, ..StoryOptions::default() });
    }
    let end = Still::of_stage(scenario, scenario.default_end(), size.unwrap_or(STAGE_SIZE))?;
    let end = end.ok_or_else(|| Error::new("the run is too long to draw"))?;
    Ok(vec![end.into_drawing()])
}

/// For each step, the right answer to its question and the reason. A story without any question is
/// not played, and has none.
fn verdicts(scenario: &Scenario) -> Result<Vec<Option<String>>, Error> {
    let questions = scenario.steps.iter().filter_map(|step| step.question.as_ref());
    let Some(end) = questions.map(Question::decided_at).max() else { return Ok(Vec::new()) };
    let mut player = StoryPlayer::open_story(scenario)?;
    while player.work() {}
    player.run_to(end)?;
    while player.work() {}
    let verdict = |step: &Step| {
        let question = step.question.as_ref()?;
        let right = question.answers.get(player.right_answer(question))?;
        let parts = [
            ("question", String::new().into()),
            ("answer", markup::plain(question.shown(right)).into()),
            ("because", markup::plain(translated(&question.because)).into()),
        ];
        Some(say("export-answer-is", &parts).trim().to_owned())
    };
    Ok(scenario.steps.iter().map(verdict).collect())
}

/// The paragraphs of a step's text, question and task. Each is a list of styles with their texts.
fn caption<'a>(step: &'a Step, your_move: Option<&'a String>) -> Vec<Vec<[&'a str; 2]>> {
    let question = step.question.as_ref().map(|question| &question.text);
    let task = step.task.as_ref().map(|task| &task.text);
    let task = task.or(your_move.filter(|text| **text != step.text));
    let texts = [Some(&step.text), question, task].into_iter().flatten();
    let named = |(style, text)| match style {
        Style::Plain => ["plain", text],
        Style::Emphasis => ["em", text],
        Style::Code => ["code", text],
    };
    let paragraphs = texts.flat_map(|text| markup::parse(translated(text)));
    paragraphs.map(|parts| parts.into_iter().map(named).collect()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::export::test_story::STORY;

    #[test]
    fn a_question_comes_with_its_answer_and_the_reason() {
        let story = Scenario::from_json(STORY).expect("it is valid");
        let verdict = "The answer is “n4”. Three votes are a majority.".to_owned();
        assert_eq!(verdicts(&story).expect("it plays"), [None, Some(verdict), None]);
    }
}
