//! Exercises in the panel: their list, the text of the open one, and *Check*.

use super::assignment::{self, Attempt};
use super::open_exercise::OpenExercise;
use super::panel::{CodePanel, Msg};
use super::search::WORK_MS;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::clock::now_ms;
use crate::state::progress;
use faultline_guests::code::{CheckResult, Exercise, ExerciseCheck};
use faultline_scenario::Scenario;
use faultline_scenario::guests::code::PROTOCOL;
use std::rc::Rc;
use yew::html::Scope;
use yew::prelude::*;

/// The check of the program in the editor.
#[derive(Default)]
pub(super) enum Checking {
    #[default]
    Idle,
    Running(Box<ExerciseCheck>, Exercise, Rc<str>),
    /// That of an assignment, while it runs and afterwards.
    Assignment(Box<Attempt>),
    Passed,
    /// It has ended with this sentence. It is about the run that is shown.
    Failed(String),
}

impl Checking {
    pub(super) fn begin(exercise: &OpenExercise, program: &Rc<str>) -> Self {
        let begun = match exercise {
            OpenExercise::BuiltIn(it) => ExerciseCheck::begin(*it, program)
                .map(|check| Self::Running(Box::new(check), *it, Rc::clone(program))),
            OpenExercise::Assignment(it) => {
                Attempt::begin(it, program).map(Box::new).map(Self::Assignment)
            }
        };
        begun.unwrap_or_else(|reason| Self::Failed(reason.to_string()))
    }

    fn attempt(&self) -> Option<&Attempt> {
        if let Self::Assignment(attempt) = self { Some(attempt) } else { None }
    }

    pub(super) fn has_passed(&self) -> bool {
        matches!(self, Self::Passed) || self.attempt().is_some_and(Attempt::has_passed)
    }

    /// The run of an assignment with this index, if it has failed.
    pub(super) fn failed_run(&self, place: usize) -> Option<Box<Scenario>> {
        self.attempt()?.check.failed_run(place).map(Box::new)
    }

    pub(super) fn is_at_work(&self) -> bool {
        matches!(self, Self::Running(..))
            || self.attempt().is_some_and(|it| !it.check.is_finished())
    }

    /// Works for a slice. Returns the run that has failed, and notes a pass in the progress.
    pub(super) fn work(&mut self) -> Option<Box<Scenario>> {
        if let Self::Assignment(attempt) = self {
            let failed_run = attempt.work().map(Box::new);
            let Some(reason) = attempt.check.engine_failure() else { return failed_run };
            *self = Self::Failed(reason.to_owned());
        }
        let began = now_ms();
        while let Self::Running(check, exercise, program) = self
            && now_ms() - began < WORK_MS
        {
            match check.step() {
                Ok(None) => {}
                Ok(Some(CheckResult::Passed)) => {
                    progress::change_program(&exercise.key(), |progress| {
                        progress.note_passed(*exercise, program)
                    });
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
    pub(super) fn view(
        &self,
        next: Option<Exercise>,
        link: &Scope<CodePanel>,
        send: &Callback<UserAction>,
    ) -> Html {
        let (text, running) = match self {
            Self::Idle => (String::new(), None),
            Self::Assignment(attempt) => return attempt.view(link),
            Self::Running(check, ..) => (about_run("page-code-check-run", check), Some(check)),
            Self::Passed => (words::plain("page-code-check-passed"), None),
            Self::Failed(text) => (text.clone(), None),
        };
        let has_passed = matches!(self, Self::Passed);
        let go_on = next.filter(|_| has_passed).map(|next| {
            open_button(
                next,
                words::say("page-code-next", &[("title", words::translated(next.title()).into())]),
                send,
            )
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
                <>{ for go_on }</>
            </div>
        }
    }
}

/// A sentence about the run at which a check is.
fn about_run(word: &str, check: &ExerciseCheck) -> String {
    let (runs, count) = (check.runs(), check.runs().len());
    let place = check.passed().min(count - 1);
    let what = words::translated(&runs[place].summary);
    words::say(word, &[("run", (place + 1).into()), ("count", count.into()), ("what", what.into())])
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
        let open = open_button(it, words::translated(it.title()).to_owned(), send);
        let is_solved = OpenExercise::BuiltIn(it).is_solved(&progress);
        html! { <li>{ open }{ " " }{ solved_mark(is_solved) }</li> }
    };
    html! {
        <ol class="code-files code-exercises" aria-label={words::plain("page-code-exercises")}>
            { for Exercise::all().map(row) }
        </ol>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct TaskProps {
    pub(super) exercise: OpenExercise,
}

/// What an exercise demands, the messages to answer, and the hint.
#[component]
pub(super) fn Task(TaskProps { exercise }: &TaskProps) -> Html {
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
                    { solved_mark(exercise.is_solved(&progress)) }
                </summary>
                <div role="region" tabindex="0" aria-label={words::plain("page-code-task")}>
                    { paragraphs(words::translated(&text.task)) }
                    <table hidden={text.messages.is_empty()}>
                        <tr>{ for titles.map(|it| html! { <th scope="col">{ it }</th> }) }</tr>
                        <>{ for text.messages.iter().map(message) }</>
                    </table>
                    if let OpenExercise::Assignment(it) = exercise {
                        { assignment::view_grading(it) }
                    }
                </div>
            </details>
            <details class="code-exercise" hidden={text.hint.is_empty()}>
                <summary>{ words::plain("page-code-hint") }</summary>
                <div role="region" tabindex="0" aria-label={words::plain("page-code-hint")}>
                    { paragraphs(words::translated(&text.hint)) }
                </div>
            </details>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct ReceiptProps {
    pub(super) exercise: OpenExercise,
    /// What the editor has.
    pub(super) text: Rc<str>,
    pub(super) open: Callback<String>,
}

/// Whether the program in the editor is the one that is handed in.
#[component]
pub(super) fn InReceipt(ReceiptProps { exercise, text, open }: &ReceiptProps) -> Html {
    let progress = progress::use_progress();
    let handed_in = progress.programs(&exercise.key()).first().map(|it| it.text.to_owned());
    let (word, other) = match handed_in {
        Some(same) if *same == **text => ("page-code-receipt-same", None),
        Some(other) => ("page-code-receipt-other", Some(other)),
        None => ("page-code-receipt-none", None),
    };
    html! {
        <p class={classes!("code-reminder", other.is_some().then_some("warning"))}>
            { words::plain(word) }{ " " }
            if let Some(other) = other {
                <button type="button" class="text-button"
                    onclick={open.reform(move |_| other.clone())}>
                    { words::plain("page-code-receipt-open") }
                </button>
            }
        </p>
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
