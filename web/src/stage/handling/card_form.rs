//! The values on a card that the reader can type over.

use crate::base::words;
use faultline_explain::link_form::{self, LATENCY_MS_MAX};
use faultline_kernel::SpanRange;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Quantity {
    Latency(SpanRange),
    /// How many of a million messages are lost.
    Loss(u32),
}

impl Quantity {
    fn text_and_unit(self) -> (String, &'static str) {
        match self {
            Self::Latency(latency) => (link_form::latency_text(latency), "ms"),
            Self::Loss(ppm) => (link_form::loss_text(ppm), "%"),
        }
    }

    /// Another value of this kind, or what to type instead.
    fn read(self, text: &str) -> Result<Self, String> {
        match self {
            _ if text == self.text_and_unit().0 => Ok(self),
            Self::Latency(_) => link_form::read_latency(text).map(Self::Latency).ok_or_else(|| {
                words::say("page-card-no-latency", &[("max", LATENCY_MS_MAX.to_string().into())])
            }),
            Self::Loss(_) => link_form::read_loss(text)
                .map(Self::Loss)
                .ok_or_else(|| words::plain("page-card-no-loss")),
        }
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct CardFormProps {
    /// Each value with its label.
    pub(super) fields: Vec<(String, Quantity)>,
    /// Gets the values that have changed, with their indexes. Without it, they can only be read.
    pub(super) apply: Option<Callback<Vec<(usize, Quantity)>>>,
}

#[component]
pub(super) fn CardForm(props: &CardFormProps) -> Html {
    // The page may be rendered while the reader types, so the texts are kept here.
    let typed = use_state(Vec::<(usize, String)>::new);
    let refusal = use_state(|| None::<(usize, String)>);
    let row = |(index, (label, value)): (usize, &(String, Quantity))| {
        let (text, unit) = value.text_and_unit();
        if props.apply.is_none() {
            return html! { <div><dt>{ label }</dt><dd>{ [&*text, unit].join(" ") }</dd></div> };
        }
        let text = typed.iter().find(|it| it.0 == index).map_or(text, |it| it.1.clone());
        let typed = typed.clone();
        let oninput = move |event: InputEvent| {
            let own = (index, event.target_unchecked_into::<HtmlInputElement>().value());
            typed.set(typed.iter().filter(|it| it.0 != index).cloned().chain([own]).collect());
        };
        let onfocus =
            |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
        let is_refused = refusal.as_ref().is_some_and(|it| it.0 == index);
        html! {
            <div>
                <dt>{ label }</dt>
                <dd>
                    <input type="text" inputmode="decimal" autocomplete="off" value={text}
                        aria-label={[label.as_str(), " (", unit, ")"].concat()}
                        aria-invalid={is_refused.to_string()} {oninput} {onfocus} />
                    <span>{ unit }</span>
                </dd>
            </div>
        }
    };
    let onsubmit = {
        let (fields, apply) = (props.fields.clone(), props.apply.clone().unwrap_or_default());
        let (typed, refusal) = (typed.clone(), refusal.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            match changes(&fields, &typed) {
                Ok(changes) => apply.emit(changes),
                Err(reason) => refusal.set(Some(reason)),
            }
        }
    };
    html! {
        <form class="card-form" {onsubmit}>
            <dl class="card-fields">{ for props.fields.iter().enumerate().map(row) }</dl>
            if props.apply.is_some() {
                <button type="submit">{ words::plain("page-card-apply") }</button>
            }
            if let Some((_, reason)) = &*refusal {
                <p role="alert">{ reason }</p>
            }
        </form>
    }
}

/// The values that were changed, or the first field that has none and why.
fn changes(
    fields: &[(String, Quantity)],
    typed: &[(usize, String)],
) -> Result<Vec<(usize, Quantity)>, (usize, String)> {
    let mut changes = Vec::new();
    for (index, text) in typed {
        let Some((_, before)) = fields.get(*index) else { continue };
        let value = before.read(text).map_err(|reason| (*index, reason))?;
        changes.extend((value != *before).then_some((*index, value)));
    }
    Ok(changes)
}
