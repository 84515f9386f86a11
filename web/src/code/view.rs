//! How the panel looks.

use super::editor::{Editor, Marks, line_in};
use super::panel::{CodePanel, Msg};
use super::store::{ENTRIES_MAX, NotKept};
use super::{Props, exercise, files, kept, log, reference};
use crate::actions::course_place;
use crate::base::words;
use crate::browser::persistence::{UnlessPersistent, reminder};
use crate::widgets::icons::{Icon, icon};
use crate::widgets::shared_widgets::close_button;
use faultline_explain::settings::{self, Setting, SettingRow};
use faultline_foreign::Workload;
use faultline_guests::code::{self, Exercise, Search};
use web_sys::HtmlSelectElement;
use yew::html::Scope;
use yew::prelude::*;

impl CodePanel {
    pub(super) fn view_panel(&self, ctx: &Context<Self>) -> Html {
        let (link, props) = (ctx.link(), ctx.props());
        let class = classes!(
            "code-panel",
            self.is_expanded.then_some("expanded"),
            self.has_changes().then_some("has-changes"),
        );
        let files = self.shows_files.then(|| files::view(link, self.deleting.as_deref()));
        let task = words::plain(&["page-code-task-", self.workload().name()].concat());
        let in_course = self.exercise.clone().filter(|_| course_place::is_in_item());
        // A course has its own way on.
        let next = self.exercise.as_ref().filter(|_| !course_place::is_in_item());
        let next = next.and_then(|it| Exercise::all().nth(it.built_in()?.number()));
        html! {
            <section {class} aria-label={words::plain("page-own-code")}>
                <div class="code-story">{ props.story.clone() }</div>
                <div class="code-head">
                    { for props.editable.then(|| self.view_choices(ctx)) }
                    if self.shows_exercises { <exercise::List send={props.send.clone()} /> }
                    if let Some(exercise) = self.exercise.clone() {
                        <exercise::Task {exercise} />
                    } else {
                        <p class="code-task">{ task }</p>
                    }
                    <>{ for files }</>
                </div>
                { self.view_notices(ctx) }
                { self.view_buttons(ctx) }
                <Editor text={self.text.clone()} edition={self.edition} visits={self.visits}
                    is_read_only={!props.editable} marks={self.marks(props)}
                    on_change={link.callback(Msg::Typed)} on_run={link.callback(|()| Msg::Run)} />
                if let Some(exercise) = in_course {
                    <exercise::InReceipt {exercise} text={self.text.clone()}
                        open={link.callback(|text| Msg::OpenFile(Ok(text)))} />
                }
                { view_reminder() }
                <div class="code-results">
                    <div>{ log::view_message(link, props) }</div>
                    { self.checking.view(next, link, &props.send) }
                    { self.view_search() }
                    { self.verdict.view(link, self.workload()) }
                </div>
                { log::view(link, props) }
                { reference::view(self.workload().name()) }
            </section>
        }
    }

    /// The lines to mark, where they are in the text of the editor.
    fn marks(&self, props: &Props) -> Marks {
        let now = props.view_version.events;
        let led_to = self.led_to.filter(|(_, position)| position.is_none_or(|it| it == now));
        let (line, event) = match (led_to, log::selected_message(props)) {
            (Some((line, position)), _) => (Some(line), position),
            (None, Some((event, _))) => {
                (props.lab.read(|it| code::line_of(it, event)), Some(event))
            }
            (None, None) => (None, None),
        };
        let place = |line| line_in(&self.text, &self.running, line);
        let failure = self.verdict.failure();
        let failed = failure.and_then(|(line, reason)| Some((place(line)?, reason.to_owned())));
        Marks { shown: line.and_then(place), event, failed }
    }

    /// The workload, the number of nodes, and the buttons for exercises and files.
    fn view_choices(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let workload = link.batch_callback(|event: Event| {
            Workload::ALL.get(chosen(&event)?).copied().map(Msg::ChooseWorkload)
        });
        let option = |it: &Workload| {
            html! { <option selected={Some(*it) == self.workload}>{ it.name() }</option> }
        };
        let mut rows = ctx.props().lab.read(settings::knob_settings).into_iter().flatten();
        let nodes = rows.find(|row| row.setting == Setting::Knob("nodes"));
        let shown = self.shows_files;
        html! {
            <div class="code-row">
                if self.exercise.is_none() {
                    <label>
                        { words::plain("page-code-workload") }
                        <select key={self.workload().name()} onchange={workload}>
                            { for Workload::ALL.iter().map(option) }
                        </select>
                    </label>
                    <>{ for nodes.map(|row| view_nodes(link, &row)) }</>
                }
                { exercise::list_button(link, self.shows_exercises) }
                <button type="button" class="at-end" aria-expanded={shown.to_string()}
                    onclick={link.callback(move |_| Msg::ShowFiles(!shown))}>
                    { words::plain("page-code-files") }
                </button>
            </div>
        }
    }

    /// That the program is someone else's, that the user's is not kept, and what was refused.
    fn view_notices(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let not_kept = match kept::read(|store| store.problem()) {
            Some(NotKept::TooMany) => {
                Some(words::say("page-code-too-many", &[("count", ENTRIES_MAX.into())]))
            }
            None if kept::has_storage() || !ctx.props().editable => None,
            _ => Some(words::plain("page-code-not-kept")),
        };
        let has_own = || ctx.props().editable && kept::read(|store| !store.entries().is_empty());
        let problem = words::join_sentences([self.problem.clone(), not_kept]);
        html! {
            <div class="code-notices">
                if self.is_foreign {
                    <div class="code-notice" role="note">
                        <p>
                            { words::plain("page-code-foreign") }{ " " }
                            if has_own() {
                                <button type="button" class="text-button"
                                    onclick={link.callback(|_| Msg::ShowFiles(true))}>
                                    { words::plain("page-code-own-is-kept") }
                                </button>
                            }
                        </p>
                        { close_button(link.callback(|_| Msg::CloseNotice)) }
                    </div>
                }
                <p class="code-problem" role="alert" hidden={problem.is_none()}>
                    { problem.unwrap_or_default() }
                </p>
            </div>
        }
    }

    fn view_buttons(&self, ctx: &Context<Self>) -> Html {
        let (link, editable, is_expanded) = (ctx.link(), ctx.props().editable, self.is_expanded);
        let expand = if is_expanded { "page-code-picture" } else { "page-code-edit" };
        // Random faults may be worse than those that an exercise names.
        let (search, ask): (_, fn(MouseEvent) -> Msg) = match self.exercise {
            Some(_) if self.checking.is_at_work() => ("page-code-stop-check", |_| Msg::Check),
            Some(_) => ("page-code-check", |_| Msg::Check),
            None if self.search.is_at_work() => ("page-code-stop", |_| Msg::Search),
            None => ("page-code-search", |_| Msg::Search),
        };
        html! {
            <div class="code-row code-buttons">
                <button type="button" class="code-expand"
                    onclick={link.callback(move |_| Msg::Expand(!is_expanded))}>
                    { words::plain(expand) }
                </button>
                <button type="button" class="code-run primary-button" hidden={!editable}
                    aria-keyshortcuts="Control+Enter" onclick={link.callback(|_| Msg::Run)}>
                    { icon(Icon::Play) }{ words::plain("page-run") }
                    <kbd aria-hidden="true">{ "Ctrl Enter" }</kbd>
                </button>
                <button type="button" class="code-search" hidden={!editable}
                    onclick={link.callback(ask)}>{ words::plain(search) }</button>
            </div>
        }
    }

    /// How far the search is, or else that the verdict is about an earlier text.
    fn view_search(&self) -> Html {
        let (mut text, runs) = self.search.progress();
        if runs.is_none() && self.has_changes() {
            text = words::plain("page-code-changed");
        }
        html! {
            <div class="code-progress" hidden={text.is_empty()}>
                <p role="status">{ &text }</p>
                if let Some(runs) = runs {
                    <progress max={Search::RUNS_MAX.to_string()} value={runs.to_string()}
                        aria-label={words::plain("page-code-search")} />
                }
            </div>
        }
    }
}

fn view_nodes(link: &Scope<CodePanel>, row: &SettingRow) -> Html {
    let SettingRow { min, max, value, .. } = *row;
    let onchange =
        link.batch_callback(move |event| Some(Msg::ChooseNodes(min + chosen(&event)? as u64)));
    let option = |count: u64| html! { <option selected={count == value}>{ count }</option> };
    html! {
        <label>
            { words::plain("page-code-nodes") }
            <select key={value} {onchange}>{ for (min..=max).map(option) }</select>
        </label>
    }
}

/// The place of the option that was chosen.
fn chosen(event: &Event) -> Option<usize> {
    event.target_dyn_into::<HtmlSelectElement>()?.selected_index().try_into().ok()
}

/// The button that leads to a line of the program.
pub(super) fn line_button(link: &Scope<CodePanel>, line: u32) -> Html {
    html! {
        <button type="button" class="text-button"
            onclick={link.callback(move |_| Msg::GoToLine(line))}>
            { words::say("page-code-line", &[("line", line.to_string().into())]) }
        </button>
    }
}

/// That the browser may delete the stored program. It is below the editor, so that no line moves
/// when it appears at the first keystroke.
fn view_reminder() -> Html {
    let is_stored = kept::read(|store| store.open_id().is_some() && store.problem().is_none());
    html! {
        if is_stored {
            <UnlessPersistent>
                <p class="code-reminder warning">{ reminder("page-code-at-risk") }</p>
            </UnlessPersistent>
        }
    }
}
