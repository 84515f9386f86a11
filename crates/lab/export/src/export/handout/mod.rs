//! A handout: the steps of stories with their pictures, questions and tasks, as HTML to print.
//!
//! ```
//! use faultline_lab::handout::Handout;
//!
//! let story = faultline_scenario::default_scenario()?;
//! let mut handout = Handout::new(&story.title).with_answers(true);
//! handout.add_story(&story)?;
//! assert!(handout.html().contains("<svg"));
//! # Ok::<(), faultline_scenario::Error>(())
//! ```

pub(crate) mod html;
#[cfg(test)]
mod tests;

pub use html::paragraphs;

use super::drawing::{self, PictureKind, Theme, paint};
use super::story_player::StoryPlayer;
use super::texts::say;
use faultline_picture::Point;
use faultline_scenario::export_text::xml_text;
use faultline_scenario::words::{language_tag, translated};
use faultline_scenario::{Error, OpenView, Question, Scenario};

/// The style sheet of [`Handout::body`]. Its rules apply only within the class `handout`.
pub const STYLES: &str = include_str!("handout.css");

/// How many bytes of pictures and texts a handout has at most.
pub(crate) const HANDOUT_BYTES_MAX: usize = 64 << 20;

/// The size of a picture: the smallest texts can be read on paper, and two steps fit a page.
const PICTURE_SIZE: Point = Point::new(860.0, 480.0);

/// A handout that is being put together.
pub struct Handout {
    title: String,
    with_answers: bool,
    /// The HTML of the page before the title.
    front: String,
    parts: Vec<Part>,
    /// The story whose steps are being added.
    unfinished: Option<UnfinishedStory>,
}

/// A story, a chapter of a tour, or a text.
#[derive(Default)]
struct Part {
    title: String,
    html: String,
    /// The HTML of its answers and hints.
    answers: String,
    /// How many steps it has, if it is a chapter.
    chapter_steps: usize,
}

struct UnfinishedStory {
    scenario: Scenario,
    player: StoryPlayer,
    part: Part,
    /// How many steps the earlier scripts of its chapter have.
    steps_before: usize,
    /// The index of the step that is added next.
    step: usize,
    /// Whether the run is on its way to that step, or after the last one to its answer.
    is_under_way: bool,
}

impl Handout {
    /// An empty handout, without answers.
    #[must_use]
    pub fn new(title: &str) -> Self {
        Self {
            title: title.to_owned(),
            with_answers: false,
            front: String::new(),
            parts: Vec::new(),
            unfinished: None,
        }
    }

    /// Sets whether it ends with a page of the right answers and of the hints for tasks.
    #[must_use]
    pub fn with_answers(self, with_answers: bool) -> Self {
        Self { with_answers, ..self }
    }

    /// Sets a first page for the teacher: lists, each with its heading.
    pub fn set_notes(&mut self, lists: &[(String, Vec<String>)]) {
        self.front = html::notes(&self.title, lists);
    }

    /// Adds a text, such as that of a concept. It may have the marks of
    /// [`faultline_scenario::markup`].
    pub fn add_text(&mut self, title: &str, text: &str) {
        let html = html::paragraphs("", text);
        self.parts.push(Part { title: title.to_owned(), html, ..Part::default() });
    }

    /// Adds all steps of a story. Of a scenario without one it adds the title and the summary.
    ///
    /// # Errors
    /// As of [`Self::begin_story`] and [`Self::work`].
    pub fn add_story(&mut self, scenario: &Scenario) -> Result<(), Error> {
        self.begin_story(scenario)?;
        while self.work()? {}
        Ok(())
    }

    /// Begins to add a story, for a program that must not wait long: [`Self::work`] goes on.
    ///
    /// # Errors
    /// What is wrong with the scenario.
    pub fn begin_story(&mut self, scenario: &Scenario) -> Result<(), Error> {
        let player = StoryPlayer::open_story(scenario)?;
        let title = match scenario.title.is_empty() {
            true => faultline_scenario::protocol_title(&scenario.protocol),
            false => scenario.title.clone(),
        };
        let (mut part, mut steps_before) = (Part { title, ..Part::default() }, 0);
        if scenario.staging.is_in_tour {
            let chapter = self.parts.last().filter(|last| last.title == part.title);
            steps_before = chapter.map_or(0, |chapter| chapter.chapter_steps);
            part.chapter_steps = steps_before + scenario.steps.len();
        } else {
            part.html = html::summary(scenario);
        }
        let scenario = scenario.clone();
        self.unfinished = Some(UnfinishedStory {
            scenario,
            player,
            part,
            steps_before,
            step: 0,
            is_under_way: false,
        });
        Ok(())
    }

    /// Does a bounded part of the work on the story that was begun; `true` if there is more.
    ///
    /// # Errors
    /// If its run reaches its maximum length, or the handout does. The story is left out then.
    pub fn work(&mut self) -> Result<bool, Error> {
        let Some(mut story) = self.unfinished.take() else { return Ok(false) };
        let has_more = story.work()?;
        let parts = self.parts.iter().chain([&story.part]);
        if parts.map(|part| part.html.len()).sum::<usize>() > HANDOUT_BYTES_MAX {
            return Err(Error::new(format!(
                "a handout has at most {} MiB",
                HANDOUT_BYTES_MAX >> 20
            )));
        }
        match self.parts.last_mut() {
            _ if has_more => self.unfinished = Some(story),
            Some(chapter) if story.steps_before > 0 => {
                chapter.html.extend([html::new_run(), story.part.html]);
                chapter.answers += &story.part.answers;
                chapter.chapter_steps = story.part.chapter_steps;
            }
            _ => self.parts.push(story.part),
        }
        Ok(has_more)
    }

    /// The handout as one HTML file, which has no script and loads nothing.
    #[must_use]
    pub fn html(&self) -> String {
        document(translated(self.heading()), "", &self.body())
    }

    /// The content alone, for an element of the class `handout` in a page that has [`STYLES`].
    #[must_use]
    pub fn body(&self) -> String {
        // A single story is not named twice.
        let is_named = |part: &Part| self.parts.len() > 1 || part.title != self.heading();
        let section = |part: &Part, level: &str, html: &str| {
            let heading = format!("<{level}>{}</{level}>\n", html::line(&part.title));
            format!("<section>\n{}{html}</section>\n", if is_named(part) { &heading } else { "" })
        };
        let mut body = format!("{}<h1>{}</h1>\n", self.front, html::line(self.heading()));
        body.extend(self.parts.iter().map(|part| section(part, "h2", &part.html)));
        let answered = self.parts.iter().filter(|it| self.with_answers && !it.answers.is_empty());
        let answers: String = answered.map(|part| section(part, "h3", &part.answers)).collect();
        if !answers.is_empty() {
            let heading = xml_text(&say("export-answers", &[]));
            body += &format!("<div class=\"handout-key\">\n<h2>{heading}</h2>\n{answers}</div>\n");
        }
        body
    }

    fn heading(&self) -> &str {
        let first = self.parts.first().filter(|_| self.title.is_empty());
        first.map_or(&self.title, |part| &part.title)
    }
}

impl UnfinishedStory {
    fn work(&mut self) -> Result<bool, Error> {
        if self.player.work() {
            return Ok(true);
        }
        let steps = &self.scenario.steps;
        let answered_at = || steps.last()?.question.as_ref().map(Question::decided_at);
        let time = steps.get(self.step).map(|step| step.at_us).or_else(answered_at);
        if let Some(time) = time.filter(|_| !self.is_under_way) {
            self.is_under_way = true;
            return self.player.run_to(time).map(|()| true);
        }
        self.player.check_reached(time.unwrap_or_default())?;
        if self.step == steps.len() {
            for (place, step) in steps.iter().enumerate() {
                let right = step.question.as_ref().map(|it| self.player.right_answer(it));
                let number = self.number(place);
                self.part.answers += &html::answers(&self.scenario, place, number, right);
            }
            return Ok(false);
        }
        let (number, clock) = (self.number(self.step), self.player.clock_text());
        self.part.html += &html::step(&self.scenario, self.step, number, &clock, &self.pictures());
        (self.step, self.is_under_way) = (self.step + 1, false);
        Ok(true)
    }

    /// The number that is printed for the step with this index.
    fn number(&self, index: usize) -> usize {
        self.steps_before + index + 1
    }

    /// The stage at this step, and the view that the story needs below it.
    fn pictures(&self) -> String {
        let parts =
            [("step", self.number(self.step).into()), ("sentence", self.player.sentence().into())];
        let title = say("export-step-picture", &parts);
        let stage = paint(&self.player.picture(PICTURE_SIZE), Theme::Light, &title);
        let view = self.scenario.view.filter(|_| !self.scenario.is_swarm()).and_then(|view| {
            let kind = match view {
                OpenView::Logs => PictureKind::Log,
                OpenView::SpaceTime => PictureKind::SpaceTime,
            };
            // With too many nodes or messages for it, the stage stands alone.
            drawing::draw(&self.scenario, self.scenario.steps[self.step].at_us, None, kind).ok()?
        });
        stage + &view.unwrap_or_default()
    }
}

/// An HTML file that looks like a handout.
pub fn document(title: &str, more_styles: &str, body: &str) -> String {
    format!(
        "<!doctype html>\n<html lang=\"{}\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" \
         content=\"default-src 'none'; style-src 'unsafe-inline'\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <title>{}</title>\n<style>\n{STYLES}{more_styles}</style>\n</head>\n\
         <body>\n<main class=\"handout\">\n{body}</main>\n</body>\n</html>\n",
        xml_text(language_tag()),
        xml_text(title),
    )
}
