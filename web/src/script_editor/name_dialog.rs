//! Asks what a node is called.

use crate::base::words;
use crate::dialog::Modal;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// What it is called now.
    pub(super) name: String,
    /// What is wrong with the last answer.
    pub(super) refusal: String,
    pub(super) rename: Callback<String>,
    pub(super) close: Callback<()>,
}

#[component]
pub(super) fn NameDialog(props: &Props) -> Html {
    let (field, typed) = (use_node_ref(), use_state(|| props.name.clone()));
    use_effect_with(field.clone(), |field| {
        field.cast::<HtmlInputElement>().inspect(|field| field.select());
    });
    let oninput = {
        let typed = typed.setter();
        move |it: InputEvent| typed.set(it.target_unchecked_into::<HtmlInputElement>().value())
    };
    let value = (*typed).clone();
    let onsubmit = props.rename.reform(move |event: SubmitEvent| {
        event.prevent_default();
        (*typed).clone()
    });
    let title = words::say("page-script-name-of", &[("node", props.name.as_str().into())]);
    html! {
        <Modal {title} menu="script-name" send={props.close.reform(drop)}>
            <form {onsubmit}>
                <input type="text" ref={field} autofocus=true autocomplete="off" dir="auto"
                    aria-labelledby="dialog-title" {value} {oninput} />
                <button type="submit" class="primary-button">
                    { words::plain("page-script-rename") }
                </button>
            </form>
            <p class="script-refusal" role="alert">{ &props.refusal }</p>
        </Modal>
    }
}
