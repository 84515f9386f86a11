//! What the tool *Request* sends on the page of a concept: any request of the protocol.

use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::state::lab_handle::LabHandle;
use faultline_explain::{RequestField, RequestForm, request_form};
use faultline_kernel::NodeId;
use faultline_session::Command;
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The request that the reader has filled in for a run, while the tool shows it.
#[derive(Default)]
struct ChosenForm(RefCell<Option<RequestForm>>);

/// See [`super::chosen_request`].
pub(super) fn chosen(lab: &LabHandle, node: NodeId) -> Option<UserAction> {
    let form = lab.memory::<ChosenForm>().0.borrow().clone()?;
    Some(match lab.read(|session| request_form::fill_in(session, node, &form)) {
        Ok((input, _)) => UserAction::Do(Command::Intervene(input)),
        Err(reason) => UserAction::Banner(Some(reason.to_string())),
    })
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
}

/// The kinds of requests, and the fields of the chosen one.
pub(super) struct RequestChoice {
    forms: Vec<RequestForm>,
    /// Without one, the protocol makes up a request.
    chosen: Option<usize>,
    filled_in: Rc<ChosenForm>,
}

pub(super) enum Msg {
    Choose(Option<usize>),
    Write(usize, String),
}

impl Component for RequestChoice {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let lab = &ctx.props().lab;
        Self { forms: lab.read(request_form::all), chosen: None, filled_in: lab.memory() }
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        match (msg, self.chosen) {
            (Msg::Choose(chosen), _) => self.chosen = chosen,
            (Msg::Write(field, text), Some(form)) => self.forms[form].fields[field].text = text,
            (Msg::Write(..), None) => {}
        }
        self.filled_in.0.replace(self.chosen.map(|form| self.forms[form].clone()));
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
        self.filled_in.0.take();
    }
}
