//! Labelled fields that change one part of an assignment.

use crate::actions::keyboard_shortcuts::focus;
use crate::base::words;
use crate::course::parts::typed;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// A change to a `T`.
pub(in crate::course::tools) type Edit<T> = Box<dyn FnOnce(&mut T)>;

/// Makes the fields for a `T`.
pub(super) struct Fields<T>(pub(super) Callback<Edit<T>>);

impl<T: 'static> Fields<T> {
    /// The fields for an element of one of its lists.
    pub(super) fn element<E: 'static>(
        &self,
        list: fn(&mut T) -> &mut Vec<E>,
        place: usize,
    ) -> Fields<E> {
        Fields(self.on(move |whole, edit: Edit<E>| {
            if let Some(element) = list(whole).get_mut(place) {
                edit(element);
            }
        }))
    }

    /// A callback that applies a change.
    pub(super) fn on<V: 'static>(
        &self,
        change: impl Fn(&mut T, V) + Copy + 'static,
    ) -> Callback<V> {
        self.0.reform(move |value: V| -> Edit<T> { Box::new(move |whole| change(whole, value)) })
    }
}

pub(super) fn labelled(word: &str, control: Html) -> Html {
    html! { <label class="course-field"><span>{ words::plain(word) }</span>{ control }</label> }
}

pub(super) fn line(word: &str, text: &str, set: &Callback<String>) -> Html {
    let oninput = set.reform(|event| typed(&event));
    labelled(word, html! { <input type="text" value={text.to_owned()} {oninput} /> })
}

pub(super) fn prose(word: &str, text: &str, rows: u32, set: &Callback<String>) -> Html {
    let oninput = set.reform(|event| typed(&event));
    labelled(word, html! { <textarea rows={rows.to_string()} value={text.to_owned()} {oninput} /> })
}

pub(super) fn program(word: &str, text: &str, set: &Callback<String>) -> Html {
    let control = html! {
        <textarea class="assignment-code" rows="14" wrap="off" spellcheck="false"
            autocapitalize="off" value={text.to_owned()} oninput={set.reform(|it| typed(&it))} />
    };
    labelled(word, control)
}

/// A short field that is read when the user leaves it, because half a value means nothing.
pub(super) fn short(word: &str, kind: &'static str, value: String, set: &Callback<String>) -> Html {
    let onchange = set.reform(|it: Event| it.target_unchecked_into::<HtmlInputElement>().value());
    labelled(word, html! { <input type={kind} autocapitalize="off" {value} {onchange} /> })
}

/// Anything but a whole number puts the earlier value back.
pub(super) fn number(word: &str, value: u64, set: &Callback<u64>) -> Html {
    let set = set.reform(move |text: String| text.trim().parse().unwrap_or(value));
    short(word, "number", value.to_string(), &set)
}

pub(super) fn checkbox(word: &str, checked: bool, set: &Callback<bool>) -> Html {
    html! {
        <label class="assignment-switch">
            <input type="checkbox" {checked} onchange={set.reform(move |_| !checked)} />
            { words::plain(word) }
        </label>
    }
}

/// A button that removes its own row. The focus moves to the list, because the button disappears.
pub(super) fn remove_button(word: &str, remove: &Callback<()>) -> Html {
    let onclick = remove.reform(|event: MouseEvent| {
        focus(event.target_unchecked_into::<Element>().closest(".assignment-list").ok().flatten());
    });
    html! { <button type="button" class="text-button" {onclick}>{ words::plain(word) }</button> }
}
