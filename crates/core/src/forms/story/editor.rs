//! Writing a story about a run: what can decide a question or be the goal of an exercise, and the
//! scenario with the new story.

use super::draft_steps::{DraftStaging, WrittenDraft, in_order};
use crate::base::read_json::read_json;
use crate::catalogue::words::{TextArgument, say, word};
use crate::forms::settings;
use crate::run::event_text;
use crate::run::expectation_check::count_role;
use crate::run::stored_values;
use crate::scenario::expectation::{Expectation, ROLE};
use crate::scenario::story::exercise::Exercise;
use crate::scenario::story::{Question, Step};
use crate::session::Session;
use crate::{Error, Scenario};
use faultline_kernel::{NodeId, Time, Value};
use serde::{Deserialize, Serialize};

/// A story that is being written. Parts of it may still be empty.
#[derive(Clone, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(from = "WrittenDraft", into = "WrittenDraft")]
pub struct StoryDraft {
    /// The protocol and the title of the run that it is about.
    pub protocol: String,
    /// See `protocol`.
    pub run: String,
    /// Its title.
    pub title: String,
    /// What it is about, or the question that it answers.
    pub summary: String,
    /// Its steps.
    pub steps: Vec<Step>,
    /// The settings of the run for which they were written, or under which they were last read.
    pub settings: String,
    /// What its steps point at, and the rules of their exercises. It is kept under their times, so
    /// [`Self::add_step`], [`Self::remove_step`] and [`Self::move_step`] change both.
    pub staging: DraftStaging,
    /// The time from which the run plays to the first step. Without it the story opens there.
    pub open_us: Option<Time>,
}

impl StoryDraft {
    /// How many steps it may have.
    pub const STEPS_MAX: usize = crate::scenario::story::STEPS_MAX;

    /// The draft as a text, to be kept.
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("texts and numbers can be written")
    }

    /// Whether it is about the run of this session, or that run already tells it.
    #[must_use]
    pub fn is_about(&self, session: &Session) -> bool {
        let titles = [self.run.trim(), self.title.trim()];
        self.protocol == session.protocol() && titles.contains(&session.title().trim())
    }

    /// A draft that was kept.
    ///
    /// # Errors
    /// Where the text is not that of a draft.
    pub fn from_json(text: &str) -> Result<Self, Error> {
        read_json(text)
    }
}

/// Something that is so at a moment, and can decide a question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fact {
    /// What it is, such as `n1: role leader`.
    pub text: String,
    /// The condition of an answer that is right if it comes true.
    pub condition: Expectation,
}

/// The story of this run, to be written on.
#[must_use]
pub fn written_story(session: &Session) -> StoryDraft {
    let Scenario { title, summary, .. } = session.scenario();
    let protocol = session.protocol().to_owned();
    let run = title.clone();
    let settings = settings_of_story(session);
    let mut draft = StoryDraft { protocol, run, title, summary, settings, ..StoryDraft::default() };
    let staged = |(place, step): (usize, &Step)| {
        (step.clone(), session.opened_scenario().staging_of(place).cloned().unwrap_or_default())
    };
    draft.set_steps(session.story_steps().iter().enumerate().map(staged).collect());
    draft
}

/// The settings on which it depends whether a story fits this run.
#[must_use]
pub fn settings_of_story(session: &Session) -> String {
    let mut all = crate::words::in_english(|| settings::as_text(session));
    // Interventions are a part of the story.
    all.pop();
    let all: Vec<String> = all.into_iter().map(|(name, value)| name + " " + &value).collect();
    format!("{}, {}", session.opened_scenario().seed, all.join(", "))
}

/// Whether [`settings_of_story`] once gave this text for the same settings. Only their
/// values count, because their names may have been reworded since.
#[must_use]
pub fn has_settings_of_story(session: &Session, stored: &str) -> bool {
    fn value(setting: &str) -> Option<&str> {
        let last = setting.rsplit(' ').find(|word| !matches!(*word, "ms" | "%"))?;
        (matches!(last, "on" | "off") || last.parse::<u64>().is_ok()).then_some(last)
    }
    let today = settings_of_story(session);
    stored.split(", ").filter_map(value).eq(today.split(", ").filter_map(value))
}

/// What is so at this moment: how many nodes have each role, the properties, and then for every
/// node its role and its fields.
#[must_use]
pub fn facts_of(session: &Session) -> Vec<Fact> {
    let about = session.about();
    let at_us = session.moment().time;
    let nothing = Expectation::at(at_us);
    let world = session.branch_run().play.run.view();
    let nodes = || world.members().iter().map(|member| member.id);
    let mut conditions = Vec::new();
    for role in about.roles {
        let count = count_role(about, world, role.id);
        let (role, nodes) = (Some(role.id.to_owned()), u32::try_from(count).ok());
        conditions.push(Expectation { role, nodes, ..nothing.clone() });
    }
    let broken: Vec<u8> = session.properties_broken().collect();
    for (place, property) in (0..).zip(about.properties) {
        let (property, holds) = (Some(property.id.to_owned()), Some(!broken.contains(&place)));
        conditions.push(Expectation { property, holds, ..nothing.clone() });
    }
    for node in nodes() {
        let view = world.node_view(node);
        let field = |field: &str, of: Option<NodeId>, value: String| Expectation {
            node: Some(node),
            field: Some(field.to_owned()),
            of,
            value: Some(value),
            ..nothing.clone()
        };
        let role = about.roles[usize::from(view.role)].id;
        conditions.push(field(ROLE, None, role.to_owned()));
        // Times run on: a reader cannot guess them.
        let fields = view.fields.iter().filter(|it| !matches!(it.value, Value::Span(_)));
        conditions
            .extend(fields.map(|it| field(it.id, it.of, stored_values::store(about, it.value))));
    }
    let fact = |condition| Fact { text: condition_text(session, &condition), condition };
    conditions.into_iter().map(fact).collect()
}

/// The condition of an answer that is only there to be wrong: more nodes than a run can have.
#[must_use]
pub fn impossible_condition(session: &Session) -> Expectation {
    let role = session.about().roles.first().map(|role| role.id.to_owned());
    Expectation { role, nodes: Some(1_000_000), ..Expectation::at(Time::ZERO) }
}

/// A condition of an answer, in words.
#[must_use]
pub fn condition_text(session: &Session, condition: &Expectation) -> String {
    let about = session.about();
    let Expectation { node, field, of, value, role, nodes, property, holds, .. } = condition;
    let text = |id: &Option<String>, kind| {
        TextArgument::from(word(&[about.id, kind, id.as_deref().unwrap_or_default()]))
    };
    if property.is_some() {
        let id = if *holds == Some(true) { "fact-holds" } else { "fact-violated" };
        return say(id, &[("property", text(property, "property"))]);
    }
    if role.is_some() {
        let count = u64::from(nodes.unwrap_or_default());
        return say("fact-at-least", &[("count", count.into()), ("role", text(role, "role"))]);
    }
    let node = node.map_or_else(String::new, |node| session.names().of(node));
    let shown = |stored: &str| match NodeId::parse(stored) {
        Some(node) => session.names().of(node),
        None => stored_values::show(about, stored),
    };
    let (name, value) = match field.as_deref() {
        Some(ROLE) => (word(&["fact-role"]), text(value, "role")),
        field => (
            event_text::label(about, session.names(), field.unwrap_or_default(), *of),
            shown(value.as_deref().unwrap_or_default()).into(),
        ),
    };
    say("fact-field", &[("node", node.into()), ("field", name.into()), ("value", value)])
}

/// The run that is shown, with this story. Its steps are put in the order of their times.
///
/// # Errors
/// What is missing in the story: the number of the step, and which field.
pub fn with_story(session: &Session, draft: &StoryDraft) -> Result<Scenario, Error> {
    let StoryDraft { title, summary, .. } = draft;
    let mut staged = in_order(draft.staged_steps());
    for (step, staging) in &mut staged {
        staging.fit(step.at_us, session.nodes());
    }
    let (mut steps, stagings): (Vec<Step>, _) = staged.into_iter().unzip();
    let empty = |text: &str| text.trim().is_empty();
    let unwritten = steps.iter().position(|step| {
        let question = step.question.as_ref();
        let asks_nothing = question.is_some_and(|question| {
            empty(&question.text) || question.answers.iter().any(|answer| empty(&answer.text))
        });
        let exercise: Option<&Exercise> = step.exercise.as_ref();
        empty(&step.text) || asks_nothing || exercise.is_some_and(|it| empty(&it.text))
    });
    if let Some(place) = unwritten {
        return Err(Error::new(say("story-unwritten", &[("step", (place as u64 + 1).into())])));
    }
    let undecided = steps.iter().position(|step| {
        step.question.as_ref().is_some_and(|question| {
            let without = question.answers.iter().filter(|answer| answer.condition.is_none());
            without.count() > 1 || question.decided_at() <= step.at_us
        })
    });
    if let Some(place) = undecided {
        return Err(Error::new(say("story-undecided", &[("step", (place as u64 + 1).into())])));
    }
    let run = settings::branch_as_scenario(session);
    // What was done at the moment of a step belongs to it, though it is done a moment later.
    for step in &mut steps {
        let later = Time(step.at_us.0 + 1);
        if run.inputs.iter().any(|input| input.at == later) {
            step.at_us = later;
        }
    }
    let late = (1..steps.len()).find(|place| {
        let question = steps[place - 1].question.as_ref();
        question.is_some_and(|it| it.decided_at() > steps[*place].at_us)
    });
    if let Some(place) = late {
        return Err(Error::new(say("story-late", &[("step", (place as u64).into())])));
    }
    // The answer is read before the next step begins.
    for place in 1..steps.len() {
        let decided = steps[place - 1].question.as_ref().map(Question::decided_at);
        if decided == Some(steps[place].at_us) {
            steps[place].at_us.0 += 1;
        }
    }
    let first = steps.first().map(|step| step.at_us);
    let mut scenario = Scenario {
        title: title.trim().to_owned(),
        summary: summary.trim().to_owned(),
        steps,
        expect: Vec::new(),
        library_id: String::new(),
        open_us: first.map(|first| draft.open_us.map_or(first, |open| open.min(first))),
        ..run
    };
    scenario.stage_steps(stagings);
    scenario.staging.script.clear();
    // What an empty focus means depends on whether steps point, so the view is kept explicitly.
    let (shown, _) = session.opened_scenario().view_and_subject();
    if scenario.view_and_subject().0 != shown {
        scenario.staging.focus = scenario.focus_for(shown);
    }
    // Where the author has put the nodes is the pattern of the story.
    scenario.staging.moved_from.clear();
    scenario.check()?;
    Ok(scenario)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::story::{PossibleOutcome, Question};
    use crate::{Command, Input, library_scenario};

    fn at(session: &mut Session, micros: u64) {
        session.apply(Command::RunTo(Time(micros))).expect("it can be played");
        while session.work(100_000) {}
    }

    fn step(at_us: Time, text: &str) -> Step {
        Step { at_us, text: text.into(), question: None, exercise: None }
    }

    #[test]
    fn a_story_about_an_own_run_asks_what_the_run_answers() {
        let first = library_scenario("raft", "first-leader").expect("it exists");
        let planned = first.inputs.len();
        let mut session = Session::open(first).expect("it is valid");
        at(&mut session, 400_000);
        let leader = facts_of(&session).into_iter().find(|fact| fact.text.ends_with("role leader"));
        let leader = leader.expect("there is a leader").condition.node.expect("a node");
        session.apply(Command::Intervene(Input::Crash { node: leader })).expect("it runs");
        at(&mut session, 1_500_000);
        let facts = facts_of(&session);
        let decides = facts.iter().find(|fact| fact.text.ends_with("role leader"));
        let decides = decides.expect("there is another leader").condition.clone();
        let answer = |text: &str, condition| PossibleOutcome { text: text.into(), condition };
        let question = Question {
            text: "Who leads now?".into(),
            because: "Its timeout ran out first.".into(),
            answers: vec![answer("This one", Some(decides)), answer("None", None)],
        };
        let crash = Step { question: Some(question), ..step(Time(410_000), "The leader crashes.") };
        let steps = vec![crash, step(Time(300_000), "There is a leader.")];
        let (title, summary) = ("Mine".into(), "Why?".into());
        let draft = StoryDraft { title, summary, steps, ..written_story(&session) };
        assert_eq!(StoryDraft::from_json(&draft.to_json()), Ok(draft.clone()));
        let mine = with_story(&session, &draft).expect("it is complete");
        assert!(mine.steps.is_sorted_by_key(|step| step.at_us));
        assert_eq!(mine.inputs.len(), planned + 1);
        let mut told = Session::open(mine).expect("it is valid");
        told.tell_story();
        while told.work(100_000) {}
        assert_eq!(told.moment().time, Time(300_000), "it opens at the first step");
        at(&mut told, 410_000);
        assert!(told.waits_for_answer());
        told.apply(Command::Answer(0)).expect("it is an answer");
        while told.playing() {
            told.tick(100.0);
        }
        let asked = told.story().expect("it is told").steps[1].question.clone();
        assert_eq!(asked.and_then(|it| it.outcome).expect("the run has answered").0, 0);
    }

    #[test]
    fn what_is_missing_is_named() {
        let first = library_scenario("raft", "first-leader").expect("it exists");
        let session = Session::open(first).expect("it is valid");
        let steps = vec![step(Time(1), "One."), step(Time(2), " ")];
        let draft = StoryDraft { steps, ..StoryDraft::default() };
        let refused = with_story(&session, &draft).expect_err("the second one is empty");
        assert!(refused.to_string().contains('2'), "{refused}");
    }

    #[test]
    fn every_goal_on_offer_can_be_set_and_has_a_text() {
        for protocol in crate::library().iter().map(|row| row.protocol) {
            let scenario = Scenario::plain(protocol, 1).expect("it exists");
            let session = Session::open(scenario).expect("it is valid");
            for (text, goal) in session.possible_goals() {
                let exercise = Exercise { text: "Do it.".into(), interventions_max: None, goal };
                assert!(exercise.check(session.about()).is_ok(), "{protocol}: {text}");
            }
        }
    }
}
