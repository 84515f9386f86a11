//! A question about a situation: the table, and below it the answer, which follows every change.

use super::answering::Search;
use super::draft::{Change, Draft, Missing};
use super::kept;
use super::question_link::cell_name;
use super::table::{TableView, cells};
use super::tools::Tools;
use crate::actions::focus_keeper;
use crate::actions::keyboard_shortcuts::focus;
use crate::answer::{AnswerCard, play_button};
use crate::base::words;
use crate::browser::clock::now_ms;
use crate::browser::crash_guard::{CrashGuard, has_crashed};
use crate::state::lab_handle::LabHandle;
use faultline_ask::{Answer, Column, Edit, Place, Question, Table};
use faultline_scenario::Scenario;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// How long the search works at a time. In between, the browser handles input and draws.
const SLICE_MS: f64 = 12.0;
/// For this long the previous answer stays, so that a quick search does not make the page flicker.
const PATIENCE_MS: f64 = 250.0;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    pub(super) draft: Draft,
    /// `None` asks what happens next.
    pub(super) question: Option<Question>,
    pub(super) editable: bool,
    pub(super) change: Callback<Change>,
    pub(super) play: Callback<Scenario>,
}

#[derive(Default)]
pub(super) struct Editor {
    answer: Option<Answer>,
    /// The search and its next slice. Dropping them cancels it.
    search: Option<(Search, Timeout)>,
    began_ms: f64,
    /// Watches the situation that is asked about; `None` if it has crashed the page, and waits
    /// until the reader tries again.
    guard: Option<CrashGuard>,
    /// The last edit in the table, until the focus has followed it.
    last_edit: Option<Edit>,
}

pub(super) enum Msg {
    Continue,
    TryAgain,
    Change(Change),
}

impl Component for Editor {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let mut editor = Self::default();
        editor.start(ctx);
        editor
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let Props { draft, question, .. } = ctx.props();
        let is_about_cell = !matches!(question, None | Some(Question::Possible));
        if *question != old.question
            || draft.situation != old.draft.situation
            || draft.reading != old.draft.reading
            || draft.missing != old.draft.missing
            || is_about_cell && draft.focus != old.draft.focus
        {
            self.start(ctx);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Continue => self.work_for_a_slice(ctx),
            Msg::TryAgain => {
                self.search(ctx);
                true
            }
            Msg::Change(change) => {
                if let Change::Edit(edit) = &change {
                    self.last_edit = Some(edit.clone());
                }
                ctx.props().change.emit(change);
                false
            }
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { lab, draft, editable, change, .. } = ctx.props();
        let (table, nothing) = (&draft.situation.table(), Answer::default());
        // With a mistake in a cell, the answer is about something else than the table shows.
        let answer = if draft.has_mistake() { None } else { self.answer.as_ref() };
        let table_view = TableView {
            table,
            draft,
            answer: answer.unwrap_or(&nothing),
            editable: *editable,
            change: ctx.link().callback(Msg::Change),
        };
        let is_shown = draft.missing.is_none();
        html! {
            <>
                if *editable {
                    <Tools lab={lab.clone()} situation={draft.situation.clone()} {is_shown}
                        can_undo={draft.can_undo()} change={change.clone()} />
                }
                <div class="ask-situation">
                    if let Some(missing) = &draft.missing {
                        { view_missing(missing, *editable) }
                    } else {
                        <p id="ask-keys" hidden=true>{ words::plain("page-ask-keys") }</p>
                        { table_view.view() }
                        { view_mistakes(draft, table) }
                        if self.guard.is_none() {
                            { view_held(ctx.link().callback(|_| Msg::TryAgain)) }
                        } else if !draft.has_mistake() {
                            { self.view_card(ctx.props(), table_view.answer) }
                        }
                    }
                </div>
            </>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        let Some(edit) = self.last_edit.take() else { return };
        let find = |selector: &str| gloo::utils::document().query_selector(selector).ok()?;
        let tab_stop = || find(".ask-tables [tabindex='0']");
        focus(match edit {
            Edit::Append(node) => {
                let table = ctx.props().draft.situation.table();
                let last = cells(&table).filter(|cell| cell.place.node == node).last();
                last.and_then(|cell| find(&format!("[data-cell='{}']", cell_name(cell.place))))
            }
            _ if !focus_keeper::is_lost() => None,
            Edit::Set(Place { node, column: Column::Entry(_) }, _) => {
                find(&format!(".ask-append[data-row='{}']", node.index())).or_else(tab_stop)
            }
            _ => tab_stop(),
        });
    }
}

impl Editor {
    fn start(&mut self, ctx: &Context<Self>) {
        let draft = &ctx.props().draft;
        if draft.missing.is_some() || has_crashed(&kept::text(&draft.situation)) {
            (self.answer, self.search, self.guard) = (None, None, None);
        } else {
            self.search(ctx);
        }
    }

    fn search(&mut self, ctx: &Context<Self>) {
        let Props { draft, question, .. } = ctx.props();
        self.guard = Some(CrashGuard::new(&kept::text(&draft.situation)));
        self.began_ms = now_ms();
        self.continue_later(ctx, Search::new(&draft.situation, *question, draft.focus));
    }

    fn continue_later(&mut self, ctx: &Context<Self>, search: Search) {
        let link = ctx.link().clone();
        self.search = Some((search, Timeout::new(0, move || link.send_message(Msg::Continue))));
    }

    /// Returns whether there is something new to show.
    fn work_for_a_slice(&mut self, ctx: &Context<Self>) -> bool {
        let Some((mut search, _)) = self.search.take() else { return false };
        let end_ms = now_ms() + SLICE_MS;
        while now_ms() < end_ms {
            if let Some(answer) = search.advance() {
                self.answer = Some(answer);
                return true;
            }
        }
        self.continue_later(ctx, search);
        end_ms - self.began_ms > PATIENCE_MS && self.answer.take().is_some()
    }

    fn view_card(&self, props: &Props, answer: &Answer) -> Html {
        let is_busy = self.search.is_some();
        let open = |scenario: &Scenario, open: &Callback<Scenario>| {
            let scenario = scenario.clone();
            // The run of the previous answer does not fit the table.
            if is_busy { Callback::noop() } else { open.reform(move |_| scenario.clone()) }
        };
        let button = |word: &str, onclick: Callback<MouseEvent>| {
            html! { <button type="button" {onclick}>{ words::plain(word) }</button> }
        };
        let buttons = html! {
            <>
                if let Some(run) = &answer.run {
                    { play_button(open(run, &props.play)) }
                }
                if let (true, Some(task)) = (props.editable, &answer.task) {
                    { button("page-ask-find", open(task, &props.play)) }
                }
            </>
        };
        let headline = match self.answer {
            Some(_) => answer.headline.clone(),
            None => words::plain("page-ask-searching"),
        };
        let is_news = |objection: &String| {
            props.question != Some(Question::Possible)
                && !answer.reasons.iter().any(|reason| reason.contains(objection))
        };
        let opening = format!("{} {}", props.draft.reading, answer.assumptions);
        html! {
            <AnswerCard {opening} {headline} steps={answer.steps.clone()} {buttons} {is_busy}>
                <>{ for answer.reasons.iter().map(|reason| html! { <p>{ reason }</p> }) }</>
                if let Some(reason) = props.draft.situation.objection().filter(is_news) {
                    <p class="ask-objection">
                        { words::say("page-ask-objection", &[("reason", reason.into())]) }
                    </p>
                }
            </AnswerCard>
        }
    }
}

fn view_missing(missing: &Missing, editable: bool) -> Html {
    let advice = words::plain("page-ask-refused-run-advice");
    let advice = html! { <p hidden={!editable}>{ advice }</p> };
    let Missing::Run(reason) = missing else { return advice };
    html! {
        <AnswerCard headline={words::plain("page-ask-refused-run")}>
            <p>{ reason }</p>{ advice }
        </AnswerCard>
    }
}

fn view_held(onclick: Callback<MouseEvent>) -> Html {
    let label = words::plain("page-try-again");
    let buttons = html! { <button type="button" {onclick}>{ label }</button> };
    html! { <AnswerCard headline={words::plain("page-ask-held")} {buttons} /> }
}

fn view_mistakes(draft: &Draft, table: &Table) -> Html {
    let in_cells = cells(table).filter_map(|cell| {
        let reason = draft.typed_at(cell.place)?.mistake.clone()?;
        let arguments = [("cell", cell.label.clone().into()), ("reason", reason.into())];
        Some(words::say("page-ask-mistake", &arguments))
    });
    html! {
        <div id="ask-mistakes" class="ask-mistakes" role="alert">
            { for in_cells.chain(draft.refusal.clone()).map(|text| html! { <p>{ text }</p> }) }
        </div>
    }
}
