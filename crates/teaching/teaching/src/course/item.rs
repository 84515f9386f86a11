//! An item of a course: a tour, a story of the library, a concept page, an exercise, a goal of a
//! playground, or a scenario of the lecturer.

mod links;

use super::assignment::Assignment;
use super::graded_answers::Homework;
use super::identity::{self, StoryIdentity};
use super::listed_story::listed_stories;
use super::outline::Outline;
use super::problem_item::ProblemItem;
use super::{TourPart, distinct, recognition};
use faultline_explain::playground::goals_of;
use faultline_guests::code::Exercise;
use faultline_scenario::catalogue::protocol_catalogue::PLAYGROUND as SCENE;
use faultline_scenario::sources::library;
use faultline_scenario::{
    Error, Scenario, is_same_name, known_protocol, nearest_first, quoted, script,
};
use std::sync::Arc;

/// How many characters the id of a concept has at most.
const CONCEPT_CHARS_MAX: usize = 60;
const CONCEPT_PREFIX: &str = "concept/";
const GOAL_PREFIX: &str = "goal/";

/// An item of a course.
#[derive(Clone, PartialEq, Debug)]
pub struct Item {
    kind: ItemKind,
    key: String,
    title: String,
    note: String,
    pub(super) outline: Outline,
    pub(super) assignment: Option<Arc<Assignment>>,
    own: Option<Box<Scenario>>,
    /// The link that has made `own` of a scenario of the library. A course keeps it as it is.
    short_link: Option<String>,
    pub(super) problem: Option<ProblemItem>,
    pub(super) tour: Option<Box<TourPart>>,
    pub(super) homework: Option<Homework>,
}

/// What an item is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ItemKind {
    /// A story of the library.
    Story,
    /// The page of a concept.
    Concept,
    /// A scenario that the course carries.
    Own,
    /// An exercise, whose one task is to write a program.
    Exercise,
    /// One of the things to try in a playground.
    Goal,
    /// A teacher's own programming assignment.
    Assignment,
    /// A problem of which each student gets a different variant.
    Problem,
    /// A tour, or one of its chapters.
    Tour,
}

/// The [key](Item::key) of a goal.
pub(super) fn goal_key(protocol: &str, id: &str) -> String {
    [GOAL_PREFIX, protocol, "/", id].concat()
}

impl From<Exercise> for Item {
    fn from(exercise: Exercise) -> Self {
        Self::new(ItemKind::Exercise, exercise.key(), exercise.title())
    }
}

impl Item {
    /// The story of the library that is called like `raft/first-leader`. Its protocol need not be
    /// loaded. The scenario of an exercise stands for the exercise.
    ///
    /// # Errors
    /// If there is no such story.
    pub fn story(name: &str) -> Result<Self, Error> {
        let name = &*library::with_protocol_id(name);
        if let Some(exercise) = Exercise::all().find(|it| is_same_name(&it.key(), name)) {
            return Ok(exercise.into());
        }
        let exact = listed_stories().find(|(key, _)| *key == name);
        let found = exact.or_else(|| listed_stories().find(|(key, _)| is_same_name(key, name)));
        let Some((key, rest)) = found else {
            let names: Vec<&str> = listed_stories().map(|(key, _)| key).collect();
            let (name, names) = (quoted(name), nearest_first(name, &names));
            return Err(Error::new(format!("the library has no story “{name}”; it has {names}")));
        };
        let title = rest.split('\t').next().unwrap_or_default();
        let outline = Outline::of_library(key).unwrap_or_default();
        Ok(Self { outline, ..Self::new(ItemKind::Story, key.to_owned(), title) })
    }

    /// The goals of all playgrounds. Their protocols need not be loaded.
    #[must_use]
    pub fn goals() -> Vec<Self> {
        let of_protocol = |protocol: &'static str| {
            let goals = goals_of(protocol).into_iter();
            goals.map(move |it| Self::new(ItemKind::Goal, goal_key(protocol, it.id), &it.text))
        };
        library::protocol_ids().into_iter().flat_map(of_protocol).collect()
    }

    /// The goal with a name such as `raft/two-leaders`.
    ///
    /// # Errors
    /// If there is no such goal.
    pub fn goal(name: &str) -> Result<Self, Error> {
        let name = &*library::with_protocol_id(name);
        let goals = Self::goals();
        let names: Vec<&str> = goals.iter().filter_map(Self::goal_name).collect();
        let place = names.iter().position(|known| is_same_name(known, name));
        place.map(|place| goals[place].clone()).ok_or_else(|| {
            let (name, names) = (quoted(name), nearest_first(name, &names));
            Error::new(format!("there is no goal “{name}”; there are {names}"))
        })
    }

    /// The page of the concept with this id. Whether it exists is for the caller to check.
    ///
    /// # Errors
    /// If no concept can have this id.
    pub fn concept(id: &str) -> Result<Self, Error> {
        let id = faultline_scenario::plain_key(id).replace('_', "-");
        let is_letter = |letter: char| letter.is_ascii_alphanumeric() || letter == '-';
        if !(1..=CONCEPT_CHARS_MAX).contains(&id.len()) || !id.chars().all(is_letter) {
            let id = quoted(&id);
            return Err(Error::new(format!("“{id}” is not the id of a concept, such as quorum")));
        }
        Ok(Self::new(ItemKind::Concept, [CONCEPT_PREFIX, &id].concat(), &id))
    }

    /// A scenario that the course carries, also if the library has it. A story loses what a reader
    /// has done in it.
    ///
    /// # Errors
    /// What is wrong with the scenario.
    pub fn own(scenario: Scenario) -> Result<Self, Error> {
        let mut scenario = identity::unread(scenario.checked()?);
        (scenario.library_id, scenario.expect, scenario.golden_us) = Default::default();
        let StoryIdentity { own_key, outline, .. } = StoryIdentity::of(&scenario);
        let title = match scenario.title.trim() {
            "" => library::protocol_title(&scenario.protocol),
            title => title.to_owned(),
        };
        let own = Some(Box::new(scenario));
        Ok(Self { outline, own, ..Self::new(ItemKind::Own, own_key, &title) })
    }

    /// For putting a course together: the story of the library if this release or an earlier one
    /// has it like that, and otherwise [`Self::own`].
    ///
    /// # Errors
    /// What is wrong with the scenario.
    pub fn story_or_own(scenario: Scenario) -> Result<Self, Error> {
        let item = Self::own(scenario)?;
        let name = item.own_scenario().and_then(recognition::unchanged_original);
        // The scenarios of a guest are in no list, and are carried.
        Ok(name.and_then(|name| Self::story(&name).ok()).unwrap_or(item))
    }

    pub(super) fn new(kind: ItemKind, key: String, title: &str) -> Self {
        let (title, note) = (title.to_owned(), String::new());
        let (outline, assignment, own, short_link, problem, tour, homework) = Default::default();
        Self {
            kind,
            key,
            title,
            note,
            outline,
            assignment,
            own,
            short_link,
            problem,
            tour,
            homework,
        }
    }

    /// The same item with a remark of the lecturer.
    #[must_use]
    pub fn with_note(self, note: &str) -> Self {
        Self { note: note.trim().to_owned(), ..self }
    }

    /// The remark of the lecturer. It may be empty.
    #[must_use]
    pub fn note(&self) -> &str {
        &self.note
    }

    /// What it is.
    #[must_use]
    pub fn kind(&self) -> ItemKind {
        self.kind
    }

    /// Its name in stored results: `raft/first-leader`, `concept/quorum`, `goal/raft/two-leaders`,
    /// `tour/raft`, `tour/raft/2`, or `own/` and a digest of the scenario's title and run, or of
    /// its short link. No release changes it.
    #[must_use]
    pub fn key(&self) -> &str {
        &self.key
    }

    /// Its title; of a concept, its id.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.title
    }

    /// The id of its concept, if it is one.
    #[must_use]
    pub fn concept_id(&self) -> Option<&str> {
        self.key.strip_prefix(CONCEPT_PREFIX)
    }

    /// The name of its goal, such as `raft/two-leaders`, if it is one.
    #[must_use]
    pub fn goal_name(&self) -> Option<&str> {
        self.key.strip_prefix(GOAL_PREFIX)
    }

    /// The id of its goal within the playground.
    pub(super) fn goal_id(&self) -> Option<&str> {
        Some(self.goal_name()?.split_once('/')?.1)
    }

    /// Its exercise, if it is one.
    #[must_use]
    pub fn exercise(&self) -> Option<Exercise> {
        (self.kind == ItemKind::Exercise).then(|| Exercise::named(&self.key).ok()).flatten()
    }

    /// The protocol of its scenario, if it has one.
    #[must_use]
    pub fn protocol(&self) -> Option<&'static str> {
        if self.assignment.is_some() {
            return Some(faultline_scenario::guests::code::PROTOCOL);
        }
        let named =
            self.goal_name().unwrap_or(&self.key).split_once('/').map(|(protocol, _)| protocol);
        let named = self.problem_kind().map(|kind| kind.protocol).or(named);
        let protocol = self.own.as_ref().map(|own| own.protocol.as_str()).or(named)?;
        known_protocol(protocol)
    }

    /// The same, or those of the scripts of a tour, each once.
    #[must_use]
    pub fn protocols(&self) -> Vec<&'static str> {
        let scripts = self.tour.iter().flat_map(|part| &part.tour.scripts[part.scripts.clone()]);
        distinct(scripts.filter_map(|text| script::protocol(text)).chain(self.protocol()))
    }

    /// How many questions it has.
    #[must_use]
    pub fn questions(&self) -> usize {
        self.outline.questions.len() + usize::from(self.problem.is_some())
    }

    /// How many tasks it has.
    #[must_use]
    pub fn tasks(&self) -> usize {
        self.outline.tasks.len()
            + usize::from(matches!(self.kind, ItemKind::Exercise | ItemKind::Goal))
            + usize::from(self.assignment.is_some())
    }

    /// One for each question and each task, or those of the runs of an assignment.
    #[must_use]
    pub fn points(&self) -> usize {
        self.assignment().map_or_else(|| self.questions() + self.tasks(), Assignment::points)
    }

    /// Its scenario; `None` for a concept, a problem or a tour.
    ///
    /// # Errors
    /// If its protocol is not loaded.
    pub fn scenario(&self) -> Result<Option<Scenario>, Error> {
        match self.kind {
            ItemKind::Assignment => Ok(self.assignment().map(Assignment::scenario)),
            ItemKind::Story | ItemKind::Exercise => library::find(&self.key).map(Some),
            ItemKind::Goal => library::scenario(self.protocol().unwrap_or(""), SCENE).map(Some),
            ItemKind::Problem | ItemKind::Tour => Ok(None),
            ItemKind::Concept | ItemKind::Own => Ok(self.own.as_deref().cloned()),
        }
    }

    /// Its scenario, or those scripts of a tour that have questions or tasks.
    ///
    /// # Errors
    /// If one of its protocols is not loaded.
    pub fn scenarios(&self) -> Result<Vec<Scenario>, Error> {
        Ok(self.stories()?.into_iter().map(|(story, _)| story).collect())
    }

    /// The same, each with the digests of its results.
    pub(super) fn stories(&self) -> Result<Vec<(Scenario, StoryIdentity)>, Error> {
        if let Some(part) = &self.tour {
            return part.stories();
        }
        let story = self.scenario()?;
        let identity = story.as_ref().map(StoryIdentity::of);
        Ok(Vec::from_iter(story.zip(identity)))
    }

    /// The item that the library would have under this name if this were its file.
    #[cfg(test)]
    pub(super) fn of_library_file(name: &str, file: &serde_json::Value, story: Scenario) -> Self {
        let item = Self::new(ItemKind::Own, name.to_owned(), &story.title);
        Self { outline: Outline::of(file), own: Some(Box::new(story)), ..item }
    }

    pub(super) fn own_scenario(&self) -> Option<&Scenario> {
        self.own.as_deref()
    }

    pub(super) fn outline(&self) -> &Outline {
        &self.outline
    }

    /// Whether a release can change its story.
    pub(super) fn is_of_library(&self) -> bool {
        matches!(self.kind, ItemKind::Story | ItemKind::Tour) || self.short_link.is_some()
    }

    /// Whether it has no story that could end.
    pub(super) fn is_done_when_opened(&self) -> bool {
        self.kind == ItemKind::Concept || self.own.as_ref().is_some_and(|it| it.steps.is_empty())
    }
}

impl super::story_result::CourseItem for Item {
    fn key(&self) -> &str {
        self.key()
    }

    fn own_scenario(&self) -> Option<&Scenario> {
        self.own_scenario()
    }
}
