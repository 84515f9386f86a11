//! What the tool *Request* sends on the page of a concept: any request of the protocol.

use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::state::lab_handle::LabHandle;
use faultline_explain::{RequestField, RequestForm, request_form};
use faultline_kernel::NodeId;
use faultline_session::Command;
use std::cell::RefCell;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

thread_local! {
    /// Sends the chosen request to a node, while one is chosen.
    static SEND: RefCell<Option<Callback<NodeId>>> = const { RefCell::new(None) };
}

/// See [`super::send_request`].
pub(super) fn send(node: NodeId) -> bool {
    SEND.with_borrow(Clone::clone).map(|send| send.emit(node)).is_some()
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    pub(super) send: Callback<UserAction>,
}

/// The kinds of requests, and the fields of the chosen one.
pub(super) struct RequestChoice {
    forms: Vec<RequestForm>,
    /// Without one, the protocol makes up a request.
    chosen: Option<usize>,
}

pub(super) enum Msg {
    Choose(Option<usize>),
    Write(usize, String),
}

impl Component for RequestChoice {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        Self { forms: ctx.props().lab.read(request_form::all), chosen: None }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match (msg, self.chosen) {
            (Msg::Choose(chosen), _) => self.chosen = chosen,
            (Msg::Write(field, text), Some(form)) => self.forms[form].fields[field].text = text,
            (Msg::Write(..), None) => {}
        }
        let (lab, send) = (ctx.props().lab.clone(), &ctx.props().send);
        SEND.set(self.chosen.map(|form| self.forms[form].clone()).map(|form| {
            send.reform(move |node| match lab.read(|it| request_form::fill_in(it, node, &form)) {
                Ok((input, _)) => UserAction::Do(Command::Intervene(input)),
                Err(reason) => UserAction::Banner(Some(reason.to_string())),
            })
        }));
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if self.forms.len() < 2 && self.forms.iter().all(|form| form.fields.is_empty()) {
            return Html::default();
        }
        let onchange = ctx.link().callback(|event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            Msg::Choose(usize::try_from(select.selected_index() - 1).ok())
        });
        let option = |(place, form): (usize, &RequestForm)| {
            html! { <option selected={self.chosen == Some(place)}>{ &form.name }</option> }
        };
        let form = self.chosen.map(|form| &self.forms[form]);
        let field = |(place, field): (usize, &RequestField)| {
            let repeats_name = form.is_some_and(|form| form.name == field.label);
            let oninput = ctx.link().callback(move |event: InputEvent| {
                Msg::Write(place, event.target_unchecked_into::<HtmlInputElement>().value())
            });
            html! {
                <label>
                    <span class={classes!(repeats_name.then_some("visually-hidden"))}>
                        { &field.label }
                    </span>
                    <input value={field.text.clone()} maxlength="40" {oninput} />
                </label>
            }
        };
        let fields = form.map_or(&[][..], |form| &form.fields);
        html! {
            <div class="request-choice">
                <select {onchange} aria-label={words::plain("page-request-which")}>
                    <option selected={self.chosen.is_none()}>
                        { words::plain("page-request-any") }
                    </option>
                    <>{ for self.forms.iter().enumerate().map(option) }</>
                </select>
                <>{ for fields.iter().enumerate().map(field) }</>
            </div>
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        SEND.set(None);
    }
}
