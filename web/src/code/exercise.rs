//! Exercises in the panel: their list, the text of the open one, and *Check*.

use super::panel::{CodePanel, Msg};
use super::search::WORK_MS;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::lab::Scenario;
use crate::base::words;
use crate::browser::clock::now_ms;
use crate::state::progress;
use faultline_lab::code::{CheckResult, Exercise, ExerciseCheck, PROTOCOL};
use faultline_lab::course::Progress;
use std::rc::Rc;
use yew::html::Scope;
use yew::prelude::*;

/// The check of the program in the editor.
#[derive(Default)]
pub(super) enum Checking {
    #[default]
    Idle,
    Running(Box<ExerciseCheck>, Rc<str>),
    Passed,
    /// It has ended with this sentence. It is about the run that is shown.
    Failed(String),
}

impl Checking {
    pub(super) fn begin(exercise: Exercise, program: &Rc<str>) -> Self {
        match ExerciseCheck::begin(exercise, program) {
            Ok(check) => Self::Running(Box::new(check), Rc::clone(program)),
            Err(reason) => Self::Failed(reason.to_string()),
        }
    }

    pub(super) fn is_at_work(&self) -> bool {
        matches!(self, Self::Running(..))
    }

    /// Works for a slice. Returns the run that has failed, and notes a pass in the progress.
    pub(super) fn work(&mut self, exercise: Exercise) -> Option<Box<Scenario>> {
        let began = now_ms();
        while let Self::Running(check, program) = self
            && now_ms() - began < WORK_MS
        {
            match check.step() {
                Ok(None) => {}
                Ok(Some(CheckResult::Passed)) => {
                    progress::change(|progress| progress.note_passed(exercise, program));
                    *self = Self::Passed;
                }
                Ok(Some(CheckResult::Failed(run))) => {
                    *self = Self::Failed(about_run("page-code-check-fails", check));
                    return Some(Box::new(run.scenario));
                }
                Err(reason) => *self = Self::Failed(reason.to_string()),
            }
        }
        None
    }

    /// How far it is, or how it has ended. `next` is offered after a pass.
    pub(super) fn view(&self, next: Option<Exercise>, send: &Callback<UserAction>) -> Html {
        let (text, running) = match self {
            Self::Idle => (String::new(), None),
            Self::Running(check, _) => (about_run("page-code-check-run", check), Some(check)),
            Self::Passed => (words::plain("page-code-check-passed"), None),
            Self::Failed(text) => (text.clone(), None),
        };
        let has_passed = matches!(self, Self::Passed);
        let go_on = next.filter(|_| has_passed).map(|next| {
            open_button(next, words::say("page-code-next", &[("title", next.title().into())]), send)
        });
        html! {
            <div class={classes!("code-progress", has_passed.then_some("passed"))}
                hidden={text.is_empty()}>
                <p role="status" aria-busy={running.is_some().to_string()}>{ &text }</p>
                if let Some(check) = running {
                    <progress max={check.runs().len().to_string()}
                        value={check.passed().to_string()}
                        aria-label={words::plain("page-code-check")} />
                }
                { for go_on }
            </div>
        }
    }
}

/// A sentence about the run at which a check is.
fn about_run(word: &str, check: &ExerciseCheck) -> String {
    let (runs, count) = (check.runs(), check.runs().len());
    let place = check.passed().min(count - 1);
    let what = runs[place].summary.as_str();
    words::say(word, &[("run", (place + 1).into()), ("count", count.into()), ("what", what.into())])
}

fn is_solved(progress: &Progress, exercise: Exercise) -> bool {
    progress.standing(&exercise.into()).is_done
}

fn open_button(exercise: Exercise, text: String, send: &Callback<UserAction>) -> Html {
    let open = move |_| UserAction::Request(ScenarioRequest::library(PROTOCOL, &exercise.scene()));
    let onclick = send.reform(open);
    html! { <button type="button" class="text-button" {onclick}>{ text }</button> }
}

fn solved_mark(is_solved: bool) -> Html {
    html! { <b class="code-solved" hidden={!is_solved}>{ words::plain("page-code-solved") }</b> }
}

/// The button that shows the list, or hides it.
pub(super) fn list_button(link: &Scope<CodePanel>, is_shown: bool) -> Html {
    html! {
        <button type="button" aria-expanded={is_shown.to_string()}
            onclick={link.callback(move |_| Msg::ShowExercises(!is_shown))}>
            { words::plain("page-code-exercises") }
        </button>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct ListProps {
    pub(super) send: Callback<UserAction>,
}

/// All exercises, and which of them are solved.
#[component]
pub(super) fn List(ListProps { send }: &ListProps) -> Html {
    let progress = progress::use_progress();
    let row = |it: Exercise| {
        let open = open_button(it, it.title().to_owned(), send);
        html! { <li>{ open }{ " " }{ solved_mark(is_solved(&progress, it)) }</li> }
    };
    html! {
        <ol class="code-files code-exercises" aria-label={words::plain("page-code-exercises")}>
            { for Exercise::all().map(row) }
        </ol>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct TaskProps {
    pub(super) exercise: Exercise,
}

/// What an exercise demands, the messages to answer, and the hint.
#[component]
pub(super) fn Task(&TaskProps { exercise }: &TaskProps) -> Html {
    let (text, progress) = (exercise.text(), progress::use_progress());
    let message = |[request, reply]: &[String; 2]| {
        html! { <tr><td>{ request }</td><td>{ reply }</td></tr> }
    };
    let titles = ["page-code-request", "page-code-reply"].map(words::plain);
    html! {
        <>
            <details class="code-exercise" open=true>
                <summary>
                    { words::plain("page-code-task") }{ " " }
                    { solved_mark(is_solved(&progress, exercise)) }
                </summary>
                <div role="region" tabindex="0" aria-label={words::plain("page-code-task")}>
                    { paragraphs(&text.task) }
                    <table>
                        <tr>{ for titles.map(|it| html! { <th scope="col">{ it }</th> }) }</tr>
                        { for text.messages.iter().map(message) }
                    </table>
                </div>
            </details>
            <details class="code-exercise">
                <summary>{ words::plain("page-code-hint") }</summary>
                <div role="region" tabindex="0" aria-label={words::plain("page-code-hint")}>
                    { paragraphs(&text.hint) }
                </div>
            </details>
        </>
    }
}

fn paragraphs(text: &str) -> Html {
    let part = |(place, part): (usize, &str)| match place % 2 {
        0 => html! { { part } },
        _ => html! { <code>{ part }</code> },
    };
    let paragraph = |text: &str| html! { <p>{ for text.split('`').enumerate().map(part) }</p> };
    text.split("\n\n").map(paragraph).collect()
}
