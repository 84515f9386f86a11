//! The field for one part of an answer.

use crate::base::words;
use faultline_teaching::problem::{Item, Part, Shape, Unreadable};
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(super) struct Field<'a> {
    pub(super) index: usize,
    pub(super) part: &'a Part,
    pub(super) typed: &'a str,
    pub(super) is_closed: bool,
    /// The verdict, if the student is told one.
    pub(super) is_right: Option<bool>,
    pub(super) unreadable: Option<&'a Unreadable>,
    /// Chips and radio buttons also type, so the text is the only state.
    pub(super) on_type: Callback<String>,
    pub(super) on_focus: Callback<FocusEvent>,
}

impl Field<'_> {
    pub(super) fn view(&self) -> Html {
        let Part { label, shape, .. } = self.part;
        let verdict = self.is_right.map(|is_right| match is_right {
            true => ("is-right", "page-problem-part-right"),
            false => ("is-wrong", "page-problem-part-wrong"),
        });
        let state = self.unreadable.map(|_| "unreadable").or(verdict.map(|(class, _)| class));
        let chosen = shape.read(self.typed).ok();
        let ids: Vec<&str> = chosen.iter().flat_map(|it| it.split_terminator(',')).collect();
        let is_choice = matches!(shape, Shape::Choice(_));
        let item = |item: &Item| {
            let is_chosen = ids.contains(&item.id.as_str());
            match is_choice {
                true => self.view_radio(item, is_chosen),
                false => {
                    self.view_chip(&item.label, is_chosen, shape.toggled(self.typed, &item.id))
                }
            }
        };
        let none = matches!(shape, Shape::Set(_)).then(|| {
            let (none, is_chosen) = (shape.show(""), chosen.as_deref() == Some(""));
            self.view_chip(&none, is_chosen, if is_chosen { String::new() } else { none.clone() })
        });
        html! {
            <div class={classes!("problem-field", state)} onfocusin={&self.on_focus}>
                <div class="problem-label" hidden={label.is_empty()}>
                    <span id={self.id("label")}>{ label }</span>
                    <b>{ for verdict.map(|(_, word)| words::plain(word)) }</b>
                </div>
                if !is_choice {
                    { self.view_input() }
                }
                if is_choice || !(self.is_closed || shape.items().is_empty()) {
                    <div class="problem-items" aria-labelledby={self.label_id()}
                        role={if is_choice { "radiogroup" } else { "group" }}>
                        { for shape.items().iter().map(item) }<>{ for none }</>
                    </div>
                }
                if let Some(reason) = self.unreadable {
                    <p id={self.id("hint")} role="alert">{ reason.to_string() }</p>
                } else {
                    <small id={self.id("hint")} hidden={is_choice || self.is_closed}>
                        { shape.hint() }
                    </small>
                }
            </div>
        }
    }

    fn id(&self, element: &str) -> String {
        format!("problem-{element}-{}", self.index)
    }

    fn label_id(&self) -> String {
        if self.part.label.is_empty() { "problem-question".to_owned() } else { self.id("label") }
    }

    fn view_input(&self) -> Html {
        let typed = |event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value();
        html! {
            <input type="text" value={self.typed.to_owned()} readonly={self.is_closed}
                autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false"
                aria-labelledby={self.label_id()} aria-describedby={self.id("hint")}
                aria-invalid={self.unreadable.map(|_| "true")}
                oninput={self.on_type.reform(typed)} />
        }
    }

    fn view_radio(&self, item: &Item, checked: bool) -> Html {
        let label = item.label.clone();
        html! {
            <label class={classes!(checked.then_some("is-chosen"))}>
                <input type="radio" name={self.id("choice")} {checked} disabled={self.is_closed}
                    onchange={self.on_type.reform(move |_| label.clone())} />
                { &item.label }
            </label>
        }
    }

    /// A button that puts `text` into the field.
    fn view_chip(&self, label: &str, is_chosen: bool, text: String) -> Html {
        html! {
            <button type="button" class={classes!(is_chosen.then_some("is-chosen"))}
                aria-pressed={is_chosen.to_string()}
                onclick={self.on_type.reform(move |_| text.clone())}>
                { label }
            </button>
        }
    }
}
