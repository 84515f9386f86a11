//! The form that prints or saves exam sheets and their key.

use super::order::Order;
use super::past_exams::{self, Action};
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::clock::end_of_task;
use crate::browser::mount_page::add_styles;
use crate::browser::page_url;
use crate::browser::printing::print;
use crate::browser::run_chunks::load_protocol;
use crate::course::parts::{button, card, save, typed};
use crate::opening::local_files::file_name;
use crate::state::drafts::DraftKind;
use crate::widgets::icons::{Icon, icon};
use faultline_scenario::protocol_title;
use faultline_teaching::problem::{Exam, Kind, Paper, kinds};
use std::sync::Once;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) kinds: Vec<&'static Kind>,
    pub(super) send: Callback<UserAction>,
}

/// Stores the text of a field.
type Setter = fn(&mut Order, String);

pub(super) struct ExamForm {
    order: Order,
    is_busy: bool,
    error: String,
    /// The id of the past exam of which the teacher is asked whether to delete it.
    deleting: Option<String>,
}

pub(super) enum Msg {
    Add(&'static Kind),
    Remove(usize),
    Type(Setter, String),
    Make(Output),
    Made(Result<(), String>),
    Past(Action),
}

#[derive(Clone, Copy)]
pub(super) enum Output {
    Print(Paper),
    Save(Paper),
}

impl Component for ExamForm {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let mut order = Order::of_tab().unwrap_or_else(|| {
            let code = Exam::code_from((js_sys::Math::random() * 1e12) as u64);
            Order { code, versions: "2".to_owned(), ..Order::default() }
        });
        if !ctx.props().kinds.is_empty() {
            order.kinds.clone_from(&ctx.props().kinds);
        }
        Self { order, is_busy: false, error: String::new(), deleting: None }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        self.error.clear();
        self.deleting = None;
        match msg {
            Msg::Add(kind) => self.order.kinds.push(kind),
            Msg::Remove(index) => {
                self.order.kinds.remove(index);
            }
            Msg::Type(set, text) => set(&mut self.order, text),
            Msg::Make(output) => self.begin(ctx, self.order.clone(), output),
            Msg::Past(Action::PrintKey(order)) => self.begin(ctx, order, Output::Print(Paper::Key)),
            Msg::Past(Action::SaveKey(order)) => self.begin(ctx, order, Output::Save(Paper::Key)),
            Msg::Past(Action::AskToDelete(id)) => self.deleting = id,
            Msg::Past(Action::Delete(id)) => DraftKind::Exam.remove(&id),
            Msg::Made(made) => (self.is_busy, self.error) = (false, made.err().unwrap_or_default()),
        }
        self.order.keep_in_tab();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let choice = |kind: &'static Kind| {
            let class = classes!(self.order.kinds.contains(&kind).then_some("added"));
            let onclick = ctx.link().callback(move |_| Msg::Add(kind));
            html! { <li><button type="button" {class} {onclick}>{ kind.title() }</button></li> }
        };
        let act = ctx.link().callback(Msg::Past);
        let choices = html! { <ul class="course-choices">{ for kinds().map(choice) }</ul> };
        html! {
            <>
                <div class="course-head">
                    <h1 tabindex="-1">{ words::plain("page-exam") }</h1>
                    <p>{ words::plain("page-exam-introduction") }</p>
                </div>
                <div class="course-columns exam-form">
                    <div class="course-cards">
                        { card("page-exam-add", choices) }
                        { card("page-exam-problems", self.view_problems(ctx)) }
                    </div>
                    <div class="course-cards">
                        { card("page-exam-output", self.view_output(ctx)) }
                        { past_exams::view(self.deleting.as_deref(), &act) }
                    </div>
                </div>
            </>
        }
    }
}

impl ExamForm {
    fn begin(&mut self, ctx: &Context<Self>, order: Order, output: Output) {
        if !self.is_busy {
            self.is_busy = true;
            let making = make(order, output, ctx.props().send.clone());
            ctx.link().send_future(async { Msg::Made(making.await) });
        }
    }

    fn view_problems(&self, ctx: &Context<Self>) -> Html {
        if self.order.kinds.is_empty() {
            return html! { <p class="course-empty">{ words::plain("page-exam-empty") }</p> };
        }
        let row = |(index, kind): (usize, &&Kind)| {
            let name = words::say("page-exam-remove", &[("title", kind.title().into())]);
            html! {
                <li>
                    <div><b>{ kind.title() }</b><small>{ kind.summary() }</small></div>
                    <button type="button" class="icon-button" aria-label={name}
                        onclick={ctx.link().callback(move |_| Msg::Remove(index))}>
                        { icon(Icon::Close) }
                    </button>
                </li>
            }
        };
        html! { <ol class="course-items">{ for self.order.kinds.iter().enumerate().map(row) }</ol> }
    }

    fn view_output(&self, ctx: &Context<Self>) -> Html {
        let field = |word: &str, value: &str, set: Setter| {
            let oninput = ctx.link().callback(move |event| Msg::Type(set, typed(&event)));
            html! {
                <label class="course-field">
                    <span>{ words::plain(word) }</span>
                    <input type="text" autocomplete="off" value={value.to_owned()} {oninput} />
                </label>
            }
        };
        let print = |paper| ctx.link().callback(move |()| Msg::Make(Output::Print(paper)));
        let save = |paper| ctx.link().callback(move |()| Msg::Make(Output::Save(paper)));
        let status = if self.is_busy { words::plain("page-exam-busy") } else { self.error.clone() };
        let Order { title, versions, code, .. } = &self.order;
        html! {
            <>
                { field("page-exam-title", title, |order, text| order.title = text) }
                { field("page-exam-versions", versions, |order, text| order.versions = text) }
                { field("page-exam-code", code, |order, text| order.code = text) }
                <small>{ words::plain("page-exam-code-about") }</small>
                // A sandboxed frame may not print, and is not told so.
                <div class="course-buttons" hidden={page_url::view_options().embed}>
                    { button("page-exam-print-sheets", "primary-button", print(Paper::Sheets)) }
                    { button("page-exam-print-key", "", print(Paper::Key)) }
                </div>
                <div class="course-buttons">
                    { button("page-exam-save-sheets", "", save(Paper::Sheets)) }
                    { button("page-exam-save-key", "", save(Paper::Key)) }
                </div>
                <p role="status" class={classes!((!self.is_busy).then_some("warning"))}>
                    { status }
                </p>
            </>
        }
    }
}

async fn make(order: Order, output: Output, send: Callback<UserAction>) -> Result<(), String> {
    let versions = order.versions.trim().parse().unwrap_or(0);
    let mut exam = Exam::new(&order.title, order.kinds.clone(), versions, &order.code)
        .map_err(|error| error.to_string())?;
    for kind in &order.kinds {
        if !load_protocol(kind.protocol).await {
            let protocol = protocol_title(kind.protocol);
            return Err(words::say("page-not-loaded", &[("protocol", protocol.into())]));
        }
    }
    while exam.work().map_err(|error| error.to_string())? {
        end_of_task().await;
    }
    if matches!(output, Output::Print(Paper::Sheets) | Output::Save(Paper::Sheets)) {
        past_exams::keep(&order);
    }
    match output {
        Output::Save(paper) => {
            save(&file_name(&exam.title(paper), ".html"), &exam.html(paper), &send);
            Ok(())
        }
        Output::Print(paper) => {
            static STYLES: Once = Once::new();
            STYLES.call_once(|| add_styles(Exam::STYLES).unwrap_or_default());
            print(&exam.body(paper)).map_err(|_| words::plain("page-exam-cannot-print"))
        }
    }
}
