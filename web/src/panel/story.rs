//! A story: its current step with a question or a task, and the buttons that go on.

use crate::actions::course_place;
use crate::actions::focus_keeper::OPEN_QUESTION;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Command, QuestionView, Session, StepView, StoryPhase, StoryView, TaskView};
use crate::base::lab::{LibraryRow, TaskState, Time, link::library_link};
use crate::base::node_names::NodeNames;
use crate::base::words::{self, TextArgument};
use crate::base::writing_direction::{direction_of, isolated};
use crate::glossary::{self, marked, unmarked};
use crate::panel::task::{view_task, view_unchecked_task};
use crate::state::lab_handle::{LabHandle, ViewVersion};
use crate::widgets::icons::{Icon, icon};
use crate::widgets::shared_widgets::{playground_button, scroll_story_to};
use faultline_lab::{Commentary, Scenario};
use web_sys::Element;
use yew::prelude::*;

/// What the story of a run is given.
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct RunStoryProps {
    pub(crate) lab: LabHandle,
    /// The story has to be redrawn when this changes.
    pub(crate) view_version: ViewVersion,
    pub(crate) playing: bool,
    pub(crate) playground: Option<&'static str>,
    pub(crate) details: bool,
    #[prop_or_default]
    pub(crate) offers_why: bool,
    pub(crate) glossary: bool,
    pub(crate) send: Callback<UserAction>,
}

/// The story of a run, if its scenario has one.
#[component]
pub(crate) fn RunStory(props: &RunStoryProps) -> Html {
    let RunStoryProps { lab, playing, details, glossary, send, .. } = props.clone();
    let (title, story) = (lab.read(|session| session.title().to_owned()), lab.story());
    let names = lab.names();
    let (plays_through, task) = (lab.read(Session::plays_through), lab.read(Session::task));
    let (commentary, now) = lab.read(|session| (session.commentary(), session.moment().time));
    let decided = lab.read(|it| decided_question(story.as_ref()?, it.opened_scenario()));
    html! {
        <Story {title} {story} {names} {task} {playing} {plays_through} {details} {glossary}
            {commentary} {decided} button={lab.read(faultline_lab::captions::button)}
            {now} playground={props.playground}
            offers_why={props.offers_why} {send} />
    }
}

/// The question of the step before, if the run decides it at the very moment of the current step.
pub(crate) fn decided_question(story: &StoryView, scenario: &Scenario) -> Option<QuestionView> {
    let moment = story.moments.get(story.steps.len().checked_sub(1)?)?;
    let before = story.moments.partition_point(|time| time < moment).checked_sub(1)?;
    let question = story.steps.get(before)?.question.clone()?;
    let decided_at = scenario.steps.get(before)?.question.as_ref()?.decided_at();
    (decided_at == *moment && question.outcome.is_some()).then_some(question)
}

/// What a story is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) title: String,
    pub(crate) story: Option<StoryView>,
    /// The moment that the picture shows.
    pub(crate) now: Time,
    /// What takes the place of the current step while the run is between two steps.
    pub(crate) commentary: Option<Commentary>,
    /// A question whose verdict has no moment of its own, and so stands above the current step.
    pub(crate) decided: Option<QuestionView>,
    /// The author's words for *Continue*.
    #[prop_or_default]
    pub(crate) button: Option<String>,
    /// The names that light their nodes.
    #[prop_or_default]
    pub(crate) names: NodeNames,
    /// The exercise that the reader works on.
    #[prop_or_default]
    pub(crate) task: Option<TaskView>,
    pub(crate) playing: bool,
    /// Whether it was started to play without a reader.
    pub(crate) plays_through: bool,
    /// Whether the panels and, on small windows, the playback controls are shown.
    pub(crate) details: bool,
    /// Whether it has the button *Why?*.
    #[prop_or_default]
    pub(crate) offers_why: bool,
    /// The protocol whose playground is offered.
    #[prop_or_default]
    pub(crate) playground: Option<&'static str>,
    /// Whether the words of the text can be explained.
    pub(crate) glossary: bool,
    pub(crate) send: Callback<UserAction>,
}

/// The column with a story, if there is one.
#[component]
pub(crate) fn Story(props: &Props) -> Html {
    let card = use_node_ref();
    let Props { title, story, .. } = props;
    let told = story.as_ref().map_or(0, |story| story.steps.len());
    use_effect_with((title.clone(), told, props.commentary.is_some()), {
        let card = card.clone();
        move |_| card.cast::<Element>().into_iter().for_each(|card| card.set_scroll_top(0))
    });
    // What the run answers, and how an exercise stands, is below the text.
    let verdicts = story.as_ref().and_then(|story| story.steps.last()).map(has_verdict);
    let task = props.task.as_ref().map(|task| task.state);
    use_effect_with((verdicts, task, props.commentary.clone()), {
        let card = card.clone();
        move |_| {
            scroll_story_to(card.cast::<Element>().and_then(|card| {
                let latest = ".commentary p:last-child, .verdict:not([hidden])";
                card.query_selector(latest).ok().flatten()
            }))
        }
    });
    let Some(story) = story else { return Html::default() };
    let Some(step) = story.steps.last() else { return Html::default() };
    // What it says may not be so in another run.
    let left = matches!(story.state, StoryPhase::Left(true)).then_some("left");
    let has_task = step.exercise.is_some().then_some("has-task");
    let count = story.moments.len();
    let position = [("step", told.into()), ("count", count.into())];
    let position = words::say("page-story-progress", &position);
    // The summary may tell of later events. It is in sight only while there is no caption yet.
    let waits =
        !props.playing && props.commentary.as_ref().is_some_and(|it| it.is_before_first_step);
    let is_past = props.now > story.moments[told - 1];
    let (class, content) = match &props.commentary {
        Some(commentary) => (None, view_commentary(step, commentary)),
        None => (question_class(step, is_past), view_step(props, story, step)),
    };
    html! {
        <section class={classes!("story", left, has_task)} aria-label={words::plain("page-story")}>
            <header class="story-head">
                <h2 dir={direction_of(title)}>{ words::translated(title) }</h2>
                <p class={(!waits).then_some("visually-hidden")}>{ &story.summary }</p>
            </header>
            <progress class="story-progress" max={count.to_string()} value={told.to_string()}
                title={position.clone()} aria-label={position}></progress>
            <div class="story-steps" ref={card}>
                <div key={told} class={classes!("current", class)} aria-current="step">
                    { content }
                    { view_why_button(props, story) }
                </div>
            </div>
            { view_controls(props, story) }
        </section>
    }
}

fn has_verdict(step: &StepView) -> bool {
    step.question.as_ref().is_some_and(|question| question.outcome.is_some())
}

/// The current step. *Back* and *Continue* go by moments, so all steps of its moment are shown.
fn view_step(props: &Props, story: &StoryView, step: &StepView) -> Html {
    let place = story.steps.len() - 1;
    let first = story.moments.partition_point(|time| *time < story.moments[place]);
    let text = |it: &StepView| html! { <p>{ glossary::explain(&it.text, &props.names) }</p> };
    let decided = props.decided.as_ref().filter(|_| !has_verdict(step)).and_then(view_verdict);
    let exercise = match (&props.task, &step.exercise) {
        (Some(task), _) => view_task(task, props.playing, place, &props.send),
        (None, Some(exercise)) => view_unchecked_task(&exercise.text),
        (None, None) => Html::default(),
    };
    html! {
        <>
            <>{ for decided.map(|verdict| html! { <p class="decided">{ verdict }</p> }) }</>
            <>{ for story.steps[first..].iter().map(text) }</>
            <>{ for step.question.iter().map(|it| view_question(&props.send, story, it)) }</>
            { exercise }
        </>
    }
}

/// The events since the step that the run has left, which recedes until there are some. A question
/// that the run is about to answer stays in sight.
fn view_commentary(step: &StepView, commentary: &Commentary) -> Html {
    let step = Some(step).filter(|_| !commentary.is_before_first_step);
    let question = step.and_then(|step| step.question.as_ref()).filter(|it| it.outcome.is_none());
    let text = step.map(|step| &step.text).filter(|_| commentary.sentences.is_empty());
    let receded = question.map(|question| &question.text).or(text);
    html! {
        <>
            <>{ for receded.map(|text| html! { <p class="receded">{ marked(text) }</p> }) }</>
            <div class="commentary">
                { for commentary.sentences.iter().map(|text| html! { <p>{ text }</p> }) }
            </div>
        </>
    }
}

/// The first step only sets the scene, a question is the reader's to think about, and the details
/// have a *Why?* of their own.
fn view_why_button(props: &Props, story: &StoryView) -> Html {
    let is_offered = props.offers_why
        && !props.details
        && story.steps.len() > 1
        && story.state != StoryPhase::Asks;
    html! {
        <button type="button" class="story-why explain-button" hidden={!is_offered}
            onclick={props.send.reform(|_: MouseEvent| UserAction::ExplainCurrent)}>
            { words::plain("page-why") }
        </button>
    }
}

/// Whether a step asks, or the run has gone past it and answered. Then its text is about an earlier
/// moment, and the verdict takes its place.
fn question_class(step: &StepView, is_past: bool) -> Option<&'static str> {
    match step.question.as_ref()?.outcome {
        Some(_) => is_past.then_some("answered"),
        None => Some("asks"),
    }
}

/// A question with its answers, and the verdict once the run has given it.
pub(crate) fn view_question(
    send: &Callback<UserAction>,
    story: &StoryView,
    question: &QuestionView,
) -> Html {
    let open = question.chosen.is_none() && story.state == StoryPhase::Asks;
    let outcome = question.outcome.as_ref().filter(|_| !course_place::is_graded());
    let right = outcome.map(|(right, _)| *right);
    let answer = |(place, text): (usize, &String)| {
        let class = match (right, question.chosen) {
            (Some(right), _) if right == place => Some("right"),
            (Some(_), Some(chosen)) if chosen == place => Some("wrong"),
            (None, Some(chosen)) if chosen == place => Some("chosen"),
            _ => None,
        };
        let onclick = send.reform(move |_: MouseEvent| UserAction::Do(Command::Answer(place)));
        html! {
            <button type="button" class={classes!("answer", class)} disabled={!open} {onclick}
                aria-pressed={(question.chosen == Some(place)).to_string()}>
                { marked(text) }
            </button>
        }
    };
    html! {
        <div class="question" role="group" tabindex="-1" aria-label={unmarked(&question.text)}>
            <p class="question-text">{ marked(&question.text) }</p>
            <div class="answers">{ for question.answers.iter().enumerate().map(answer) }</div>
            if let Some(verdict) = view_verdict(question) {
                <p class="verdict">{ verdict }</p>
            }
        </div>
    }
}

fn view_verdict(question: &QuestionView) -> Option<Html> {
    verdict(question).map(|(verdict, because)| match because {
        Some(because) => html! { <><b>{ verdict }</b>{ " " }{ marked(because) }</> },
        None => html! { verdict },
    })
}

/// Which answer is right and why, once the run has said it. Graded homework has a remark instead.
pub(crate) fn verdict(question: &QuestionView) -> Option<(String, Option<&str>)> {
    if course_place::is_graded() {
        let remark = question.chosen.map_or("page-graded-first-counts", |_| "page-graded-recorded");
        return Some((words::plain(remark), None));
    }
    let (right, because) = question.outcome.as_ref()?;
    let id = if question.chosen == Some(*right) { "page-story-right" } else { "page-story-wrong" };
    let answer = TextArgument::from(isolated(unmarked(&question.answers[*right])));
    Some((words::say(id, &[("answer", answer)]), Some(because.as_str())))
}

/// At the first step there is nothing to go back to. The button stays, and so does the focus.
fn view_back_button(props: &Props, story: &StoryView) -> Html {
    let is_at_start = story.moments.first().is_none_or(|first| props.now <= *first);
    let back = move |_: MouseEvent| match is_at_start {
        true => UserAction::Redraw,
        false => UserAction::Do(Command::PreviousStep),
    };
    html! {
        <button type="button" class="story-back" onclick={props.send.reform(back)}
            aria-disabled={is_at_start.then_some("true")}>
            { icon(Icon::Chevron) }{ words::plain("page-story-back") }
        </button>
    }
}

fn next_story(title: &str) -> String {
    words::say("page-story-next-title", &[("title", words::translated(title).into())])
}

/// The buttons below the step: back, continue, and what else the page can show.
fn view_controls(props: &Props, story: &StoryView) -> Html {
    let send = &props.send;
    let details = props.details;
    let show_details = send.reform(move |_: MouseEvent| UserAction::ShowDetails(!details));
    let alone = props.send.reform(|_: MouseEvent| UserAction::Do(Command::Play));
    let of_library = |row: &LibraryRow| [library_link(row.protocol, row.id), row.title.clone()];
    let is_solved =
        |it: &TaskView| it.state == TaskState::Done && it.step + 1 == story.moments.len();
    let is_solved = props.task.as_ref().is_some_and(is_solved);
    let (next, next_word, state) = match course_place::next() {
        None => (story.next.as_ref().map(of_library), "page-story-next", story.state),
        // Homework goes on from the solution of its last step, without the way back to the story.
        next if is_solved => (next, "page-course-go-on", StoryPhase::Ended),
        next => (next, "page-course-go-on", story.state),
    };
    let (word, action) = match (state, &next) {
        (StoryPhase::Left(true), _) => ("page-story-return", Some(Command::ReturnToStory)),
        (StoryPhase::Continues | StoryPhase::Asks, _) => {
            ("page-story-continue", Some(Command::Continue))
        }
        // The last story can only be read again.
        (StoryPhase::Ended | StoryPhase::Left(false), None) => {
            ("page-start", Some(Command::ReadAgain))
        }
        (StoryPhase::Ended | StoryPhase::Left(false), _) => (next_word, None),
    };
    let is_over = matches!(state, StoryPhase::Ended | StoryPhase::Left(false));
    let (action, next_title) = match (action, next) {
        (None, Some([link, title])) => {
            (Some(UserAction::Request(ScenarioRequest::link(link))), Some(title))
        }
        (command, _) => (command.map(UserAction::Do), None),
    };
    let remark = match state {
        StoryPhase::Left(true) => Some(words::plain("page-story-changed")),
        _ => next_title.as_deref().map(next_story),
    };
    // A frame that only plays has no other button for it.
    let alone_now = props.playing && (is_over || props.plays_through);
    let (word, action) = match alone_now {
        true => ("page-pause", Some(UserAction::PlayOrPause)),
        false => (word, action),
    };
    let own = props.button.clone().filter(|_| state == StoryPhase::Continues && !alone_now);
    let label = own.unwrap_or_else(|| words::plain(word));
    let waits = props.playing && !alone_now;
    let action = action.filter(|_| !waits && (state != StoryPhase::Asks || alone_now));
    html! {
        <div class="story-controls">
            <p class="next-story" hidden={remark.is_none()}>{ remark.unwrap_or_default() }</p>
            <div class="story-alone" hidden={!is_over && !is_solved}>
                <button type="button" class="text-button" onclick={alone}
                    hidden={props.playing || !is_over || story.run_is_over}>
                    { words::plain("page-story-alone") }
                </button>
                { playground_button(send, props.playground, "text-button", "page-playground-go") }
            </div>
            { view_back_button(props, story) }
            { view_main_button(send, label, action) }
            <button type="button" class="story-details quiet-button" onclick={show_details}
                aria-expanded={details.to_string()}>
                { words::plain("page-details") }
            </button>
        </div>
    }
}

/// It is never `disabled`, which would take the focus from it. While a question waits for its
/// answer, it leads there.
fn view_main_button(
    send: &Callback<UserAction>,
    label: String,
    action: Option<UserAction>,
) -> Html {
    let (send, is_idle) = (send.clone(), action.is_none());
    let onclick = move |_: MouseEvent| match &action {
        Some(action) => send.emit(action.clone()),
        None => focus(gloo::utils::document().query_selector(OPEN_QUESTION).ok().flatten()),
    };
    html! {
        <button type="button" class="story-continue primary-button" {onclick}
            dir={direction_of(&label)} aria-disabled={is_idle.then_some("true")}>{ &label }</button>
    }
}
