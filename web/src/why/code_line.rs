//! A line of pseudocode, with the choice of another wording.

use crate::actions::keyboard_shortcuts::focus;
use crate::base::words;
use faultline_explain::why::{AlgorithmLine, Wording};
use yew::prelude::*;

/// What a line is given.
#[derive(Properties, PartialEq)]
pub(crate) struct LineProps {
    pub(crate) line: AlgorithmLine,
    /// Gets another wording, or `None` for the original. Without it the line cannot be changed.
    pub(crate) choose: Option<Callback<Option<Wording>>>,
    /// What choosing does.
    #[prop_or_default]
    pub(crate) hint: String,
    #[prop_or_default]
    pub(crate) is_applied: bool,
    #[prop_or_default]
    pub(crate) children: Html,
}

/// An item of a list with the class `pseudocode`.
#[component]
pub(crate) fn CodeLine(props: &LineProps) -> Html {
    let line = &props.line;
    let (toggle, open) = (use_node_ref(), use_state_eq(|| false));
    let is_open = *open;
    let close = {
        let (toggle, open) = (toggle.clone(), open.clone());
        Callback::from(move |()| {
            focus(toggle.cast());
            open.set(false);
        })
    };
    let onkeydown = {
        let close = close.clone();
        move |event: KeyboardEvent| {
            if is_open && event.key() == "Escape" {
                event.stop_propagation();
                close.emit(());
            }
        }
    };
    let choose = props.choose.as_ref().filter(|_| !line.wordings.is_empty());
    let label = words::say("page-why-change-line", &[("line", line.text.replace("**", "").into())]);
    let is_off = line.is_changed();
    html! {
        <li class={format!("depth-{}", line.depth)} {onkeydown}
            aria-current={props.is_applied.then_some("step")}>
            <div class="why-line">
                <p class="why-code">
                    if is_off { <del>{ code(&line.text) }</del> } else { { code(&line.text) } }
                    if let Some(wording) = line.chosen() {
                        <span class="visually-hidden">{ words::plain("page-why-changed") }</span>
                        <ins>{ code(&wording.text) }</ins>
                    }
                </p>
                if choose.is_some() {
                    <button type="button" class="why-link" ref={toggle} aria-label={label}
                        aria-expanded={is_open.to_string()} onclick={move |_| open.set(!is_open)}>
                        { words::plain("page-why-change") }
                    </button>
                }
            </div>
            if let (Some(choose), true) = (choose, is_open) {
                { view_wordings(props, choose, &close) }
            }
            { props.children.clone() }
        </li>
    }
}

fn view_wordings(
    props: &LineProps,
    choose: &Callback<Option<Wording>>,
    close: &Callback<()>,
) -> Html {
    let option = |wording: Option<&Wording>| {
        let label =
            wording.map_or_else(|| words::plain("page-why-restore").into(), |it| code(&it.text));
        let (wording, close) = (wording.cloned(), close.clone());
        let onclick = choose.reform(move |_: MouseEvent| {
            close.emit(());
            wording.clone()
        });
        html! { <button type="button" {onclick}>{ label }</button> }
    };
    let others = props.line.wordings.iter().filter(|wording| !wording.is_chosen).map(Some);
    let original = props.line.chosen().map(|_| None);
    html! {
        <div class="why-wordings" role="group" aria-label={words::plain("page-why-wordings")}>
            { for others.chain(original).map(option) }
            <small hidden={props.hint.is_empty()}>{ &props.hint }</small>
        </div>
    }
}

/// A text with `**` around its keywords.
fn code(text: &str) -> Html {
    let part = |(index, part): (usize, &str)| {
        if index % 2 == 1 {
            html! { <b>{ part }</b> }
        } else {
            Html::from(part)
        }
    };
    text.split("**").enumerate().map(part).collect()
}
