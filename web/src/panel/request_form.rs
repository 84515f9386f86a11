//! A form for a request of any kind to the selected node. It says as a sentence what will be asked.

use crate::actions::user_actions::UserAction;
use crate::base::node_names::NodeNames;
use crate::base::words;
use crate::state::lab_handle::LabHandle;
use faultline_explain::{RequestForm as Form, request_form};
use faultline_kernel::NodeId;
use faultline_session::Command;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// What the form is given. It is not redrawn while the run plays.
#[derive(Properties, PartialEq)]
pub(crate) struct RequestFormProps {
    pub(crate) lab: LabHandle,
    pub(crate) node: NodeId,
    /// An author can change them while the form is open.
    pub(crate) names: NodeNames,
    pub(crate) send: Callback<UserAction>,
}

/// The form.
pub(crate) struct RequestForm {
    /// All kinds of requests, with what the user has written.
    forms: Vec<Form>,
    chosen: usize,
}

pub(crate) enum Msg {
    Choose(usize),
    Write(usize, String),
}

impl Component for RequestForm {
    type Message = Msg;
    type Properties = RequestFormProps;

    fn create(ctx: &Context<Self>) -> Self {
        Self { forms: ctx.props().lab.read(request_form::all), chosen: 0 }
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Choose(chosen) => self.chosen = chosen,
            Msg::Write(field, text) => self.forms[self.chosen].fields[field].text = text,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let RequestFormProps { lab, node, names, send } = ctx.props();
        let form = &self.forms[self.chosen];
        let filled_in = lab.read(|session| request_form::fill_in(session, *node, form));
        let (input, sentence, problem) = match filled_in {
            Ok((input, sentence)) => (Some(input), sentence, String::new()),
            Err(reason) => (None, String::new(), reason.to_string()),
        };
        let disabled = input.is_none();
        let send = send.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            if let Some(input) = &input {
                send.emit(UserAction::Do(Command::Intervene(input.clone())));
            }
        });
        let summary = words::say("page-request", &[("node", names.of(*node).into())]);
        html! {
            <details class="request-form" ontoggle={bring_in_sight}>
                <summary>{ summary }</summary>
                { self.view_kinds(ctx) }
                <>{ for form.fields.iter().enumerate().map(|(place, field)| {
                    let onwrite = ctx.link().batch_callback(move |event: InputEvent| {
                        let input: HtmlInputElement = event.target()?.dyn_into().ok()?;
                        Some(Msg::Write(place, input.value()))
                    });
                    html! {
                        <label key={[&*form.name, &*field.label].concat()}>
                            <span>{ &field.label }</span>
                            <input value={field.text.clone()} maxlength="40" oninput={onwrite} />
                        </label>
                    }
                }) }</>
                <p role="status">{ sentence }</p>
                <p class="refused" role="alert" hidden={problem.is_empty()}>{ problem }</p>
                <button type="button" class="primary-button" {disabled} {onclick}>
                    { words::plain("page-request-send") }
                </button>
            </details>
        }
    }
}

/// The form may unfold below the edge of its card, so the card scrolls to it.
fn bring_in_sight(event: Event) {
    let form = event.target_unchecked_into::<HtmlElement>();
    if let Some(list) = form.offset_parent().filter(|_| form.has_attribute("open")) {
        list.set_scroll_top(form.offset_top());
    }
}

impl RequestForm {
    /// The choice between the kinds of requests, if there is more than one.
    fn view_kinds(&self, ctx: &Context<Self>) -> Html {
        let onchange = ctx.link().batch_callback(|event: Event| {
            let select: HtmlSelectElement = event.target()?.dyn_into().ok()?;
            Some(Msg::Choose(usize::try_from(select.selected_index()).ok()?))
        });
        let option = |(place, form): (usize, &Form)| {
            html! { <option selected={place == self.chosen}>{ &form.name }</option> }
        };
        html! {
            <label hidden={self.forms.len() < 2}>
                <span>{ words::plain("page-request-kind") }</span>
                <select {onchange}>{ for self.forms.iter().enumerate().map(option) }</select>
            </label>
        }
    }
}
