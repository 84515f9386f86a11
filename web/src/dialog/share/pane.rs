//! What the forms have in common: their controls, and waiting for a preview.

use crate::base::words;
use crate::browser::clock::{end_of_task, next_frame};
use std::cell::Cell;
use std::future::poll_fn;
use std::pin::Pin;
use std::rc::Rc;
use std::task::Poll;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// What came of a button: a report or a warning.
pub(super) type Outcome = Result<String, String>;

/// Work in the background, which ends when this is dropped.
pub(super) struct Task(Rc<Cell<bool>>);

impl Task {
    pub(super) fn spawn(mut work: Pin<Box<dyn Future<Output = ()>>>) -> Self {
        let is_dropped = Rc::new(Cell::new(false));
        let task = Self(Rc::clone(&is_dropped));
        spawn_local(poll_fn(move |context| {
            if is_dropped.get() { Poll::Ready(()) } else { work.as_mut().poll(context) }
        }));
        task
    }
}

impl Drop for Task {
    fn drop(&mut self) {
        self.0.set(true);
    }
}

/// The result of `work`, once it is there. The work is done again whenever the key changes, and a
/// result for another key is never returned.
#[hook]
pub(super) fn use_made<K, T, W>(key: K, work: W) -> Option<Result<Rc<T>, String>>
where
    K: Clone + PartialEq + 'static,
    T: 'static,
    W: Future<Output = Result<T, String>> + 'static,
{
    let made = use_state(|| None::<(K, Result<Rc<T>, String>)>);
    let setter = made.setter();
    use_effect_with(key.clone(), move |key| {
        let key = key.clone();
        let task = Task::spawn(Box::pin(async move {
            // The form is painted first, since some of the work cannot be interrupted.
            next_frame().await;
            end_of_task().await;
            setter.set(Some((key, work.await.map(Rc::new))));
        }));
        move || drop(task)
    });
    made.as_ref().filter(|(made_for, _)| *made_for == key).map(|(_, result)| result.clone())
}

/// The box of a preview, which says why if there is none yet.
pub(super) fn preview(content: Option<Result<Html, String>>) -> Html {
    let is_busy = content.is_none();
    let content = match content {
        Some(Ok(content)) => content,
        Some(Err(reason)) => html! { <p class="warning" role="alert">{ reason }</p> },
        None => html! { <p class="secondary-text">{ words::plain("page-share-busy") }</p> },
    };
    html! {
        <div class="share-preview" role="group" aria-label={words::plain("page-share-preview")}
            tabindex="0" aria-busy={is_busy.to_string()}>{ content }</div>
    }
}

/// A picture as the source of an image.
pub(super) fn address_of(svg: &str) -> String {
    format!("data:image/svg+xml;charset=utf-8,{}", svg.replace('%', "%25").replace('#', "%23"))
}

/// Options that are rarely needed.
pub(super) fn folded(options: Html) -> Html {
    html! {
        <details class="share-more">
            <summary>{ words::plain("page-share-more") }</summary>
            <div class="choice-row">{ options }</div>
        </details>
    }
}

/// The last row of a form: what came of its buttons, a button that leads elsewhere, and its own.
pub(super) fn actions(outcome: &Outcome, aside: Html, buttons: Html) -> Html {
    html! {
        <div class="share-actions">
            { view_outcome(outcome) }
            { aside }
            <div class="share-buttons">{ buttons }</div>
        </div>
    }
}

pub(super) fn view_outcome(outcome: &Outcome) -> Html {
    html! {
        <>
            <p aria-live="polite">{ outcome.clone().ok().filter(|text| !text.is_empty()) }</p>
            if let Err(warning) = outcome {
                <p class="warning" role="alert">{ warning }</p>
            }
        </>
    }
}

/// What is said when the browser has been given a file with this name, or has refused it.
pub(super) fn saved(name: &str, accepted: Option<()>) -> Outcome {
    accepted.ok_or_else(|| words::plain("page-cannot-save"))?;
    Ok(words::say("page-share-saved", &[("name", name.into())]))
}

/// A checkbox for a state, with the text of this id.
pub(super) fn checkbox(word: &str, state: &UseStateHandle<bool>) -> Html {
    toggle(word, **state, setting(state))
}

pub(super) fn toggle(word: &str, checked: bool, set: Callback<bool>) -> Html {
    html! {
        <label class="checkbox-row">
            <input type="checkbox" {checked} onchange={move |_: Event| set.emit(!checked)} />
            { words::plain(word) }
        </label>
    }
}

/// A callback that sets a state.
pub(super) fn setting<T: 'static>(state: &UseStateHandle<T>) -> Callback<T> {
    let setter = state.setter();
    Callback::from(move |value| setter.set(value))
}

/// A row of radio buttons, with the label of this id. A single option is no choice.
pub(super) fn radios(
    label: &'static str,
    options: &[String],
    chosen: usize,
    choose: &Callback<usize>,
) -> Html {
    let option = |(index, text): (usize, &String)| {
        html! {
            <label class="checkbox-row">
                <input type="radio" name={label} checked={index == chosen}
                    onchange={choose.reform(move |_: Event| index)} />
                { text }
            </label>
        }
    };
    html! {
        if options.len() > 1 {
            <div class="choice-row" role="radiogroup" aria-label={words::plain(label)}>
                { for options.iter().enumerate().map(option) }
            </div>
        }
    }
}

/// A drop-down list, with the label of this id.
pub(super) fn select(label: &str, options: &[String], chosen: &UseStateHandle<usize>) -> Html {
    let option = |(index, text)| html! { <option selected={index == **chosen}>{ text }</option> };
    let onchange = setting(chosen).reform(|event: Event| {
        let select = event.target_dyn_into::<HtmlSelectElement>();
        select.and_then(|it| it.selected_index().try_into().ok()).unwrap_or_default()
    });
    html! {
        <select aria-label={words::plain(label)} {onchange}>
            { for options.iter().enumerate().map(option) }
        </select>
    }
}
