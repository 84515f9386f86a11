//! Gives a part of a node's state another value.

use super::Modal;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::state::lab_handle::LabHandle;
use crate::widgets::playback_controls::selected_index;
use faultline_explain::{DamageForm, damage_form};
use faultline_kernel::{DamageRefusal, DamageValue, NodeId};
use faultline_session::Command;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    pub(super) node: NodeId,
    pub(super) send: Callback<UserAction>,
}

#[component]
pub(super) fn DamageDialog(Props { lab, node, send }: &Props) -> Html {
    let forms = use_memo(*node, |node| lab.read(|session| damage_form::forms_at(session, *node)));
    let (chosen, entered) = (use_state(|| 0_usize), use_state(|| None::<String>));
    let name = [("node", lab.names().of(*node).into())];
    let title = words::say("page-damage-title", &name);
    let Some(form) = forms.get(*chosen) else {
        let text = refusal_text(DamageRefusal::NoSuchField);
        return html! { <Modal {title} send={send.clone()}><p>{ text }</p></Modal> };
    };
    let value = (*entered).clone().unwrap_or_else(|| first_value(form));
    let input = lab.read(|session| damage_form::fill_in(session, *node, form, &value));
    let remark = match input {
        Err(refusal) => refusal_text(refusal),
        Ok(_) if form.restarts => words::say("page-damage-restarts", &name),
        Ok(_) => String::new(),
    };
    let class = if input.is_err() { "warning" } else { "secondary-text" };
    let input = input.ok().filter(|_| value.trim() != form.present.value);
    let (disabled, page) = (input.is_none(), send.clone());
    // A sandboxed frame may not submit a form, but Enter still clicks its button.
    let onclick = move |event: MouseEvent| {
        event.prevent_default();
        if let Some(input) = input.clone() {
            page.emit(UserAction::Do(Command::Intervene(input)));
            page.emit(UserAction::ShowDialog(None));
        }
    };
    let (choose, enter) = (chosen.setter(), entered.setter());
    let onchange = move |event: Event| {
        enter.set(None);
        choose.set(selected_index(&event).unwrap_or(0));
    };
    html! {
        <Modal {title} send={send.clone()}>
            <form class="damage-form">
                <p class="secondary-text">{ words::plain("page-damage-about") }</p>
                <label>
                    { words::plain("page-damage-field") }
                    <select {onchange}>
                        { for forms.iter().enumerate().map(|(index, form)| html! {
                            <option value={index.to_string()} selected={index == *chosen}>
                                { &form.label }
                            </option>
                        }) }
                    </select>
                </label>
                <label>
                    { words::plain("page-damage-value") }
                    { view_value(form, value, entered.setter()) }
                </label>
                <p {class} role="status">{ remark }</p>
                <button class="primary-button" {disabled} {onclick}>
                    { words::plain("page-damage-apply") }
                </button>
            </form>
        </Modal>
    }
}

/// The present value, unless that is not among the choices.
fn first_value(form: &DamageForm) -> String {
    let present = form.choices.iter().find(|(value, _)| *value == form.present.value);
    present.or(form.choices.first()).map_or(&form.present.value, |(value, _)| value).clone()
}

fn view_value(form: &DamageForm, value: String, enter: UseStateSetter<Option<String>>) -> Html {
    if form.choices.is_empty() {
        let oninput = move |event: InputEvent| {
            enter.set(Some(event.target_unchecked_into::<HtmlInputElement>().value()));
        };
        let inputmode = (form.value == DamageValue::Number).then_some("numeric");
        let placeholder = inputmode.is_none().then(|| words::plain("damage-no-value"));
        return html! { <input {value} {inputmode} {placeholder} maxlength="15" {oninput} /> };
    }
    let onchange = move |event: Event| {
        enter.set(Some(event.target_unchecked_into::<HtmlSelectElement>().value()));
    };
    html! {
        <select {onchange}>
            { for form.choices.iter().map(|(choice, label)| html! {
                <option value={choice.clone()} selected={*choice == value}>{ label }</option>
            }) }
        </select>
    }
}

fn refusal_text(refusal: DamageRefusal) -> String {
    match refusal {
        DamageRefusal::NotBetween(min, max) => {
            words::say("page-damage-range", &[("min", min.into()), ("max", max.into())])
        }
        DamageRefusal::TooLong => words::plain("page-damage-too-long"),
        _ => words::plain("page-damage-impossible"),
    }
}
