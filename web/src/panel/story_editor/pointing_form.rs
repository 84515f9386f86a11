//! The form for what a step points at, and for the words beside it.

use super::fields::{choice, line};
use super::picker::shown_targets;
use super::step_form::StepForm;
use super::{Msg, Pointing};
use crate::base::words;
use faultline_lab::authoring::{TARGETS_MAX, TargetDescription, Targets, WORDS_CHARS_MAX};
use yew::prelude::*;

impl StepForm<'_> {
    /// `pointing` is given while the author works on this form.
    pub(super) fn view_pointing(&self, pointing: Option<&Pointing>) -> Html {
        let (link, place) = (self.ctx.link(), self.place);
        let pointer = self.draft.pointer(place);
        let on = pointer.as_ref().map_or(&[][..], |pointer| &pointer.on);
        let is_picking = pointing.is_some_and(|it| it.picker.is_some());
        let targets = match self.now == self.step.at_us && (is_picking || !on.is_empty()) {
            true => shown_targets(self.lab()),
            false => self.lab().read(Targets::elsewhere),
        };
        let words_field = pointer.as_ref().map(|pointer| {
            let set = self.edit(|draft, step, text: String| draft.set_pointer_words(step, &text));
            let text = pointer.words.as_deref().unwrap_or_default();
            line(words::plain("page-write-point-words"), text, WORDS_CHARS_MAX, &set)
        });
        let onsubmit = link.callback(|event: SubmitEvent| {
            event.prevent_default();
            Msg::EndPointing
        });
        let add = if on.is_empty() { "page-write-point" } else { "page-write-point-more" };
        let class = classes!("pointing", pointing.map(|_| "open"), is_picking.then_some("picking"));
        html! {
            <form {class} {onsubmit}>
                if let Some(pointing) = pointing.filter(|_| is_picking) {
                    { self.view_picking(&targets, &pointing.listed) }
                } else {
                    <div>{ for on.iter().map(|target| self.view_target(&targets, target)) }</div>
                    { words_field.unwrap_or_default() }
                    <div class="button-row">
                        <button type="button" disabled={on.len() >= TARGETS_MAX}
                            onclick={link.callback(move |_| Msg::Pick(place))}>
                            { words::plain(add) }
                        </button>
                        if pointing.is_some() {
                            <button class="primary-button">
                                { words::plain("page-write-point-done") }
                            </button>
                        }
                    </div>
                }
            </form>
        }
    }

    fn view_picking(&self, targets: &Targets, listed: &str) -> Html {
        let (link, all) = (self.ctx.link(), targets.all());
        let chosen = all.iter().find(|it| *it == listed).or(all.first()).cloned();
        let options = all.into_iter().map(|it| (describe(targets, &it), Some(it))).collect();
        let list = link.callback(|target: Option<String>| Msg::List(target.unwrap_or_default()));
        let list = choice("page-write-point-list", options, &chosen, &list);
        let chosen = chosen.map(|target| vec![target]);
        html! {
            <>
                <p class="instruction" tabindex="-1">{ words::plain("page-write-point-how") }</p>
                { list }
                <div class="button-row">
                    <button type="button"
                        onclick={link.callback(move |_| Msg::Picked(chosen.clone()))}>
                        { words::plain("page-write-point-listed") }
                    </button>
                    <button type="button" onclick={link.callback(|_| Msg::EndPointing)}>
                        { words::plain("page-write-point-cancel") }
                    </button>
                </div>
            </>
        }
    }

    fn view_target(&self, targets: &Targets, target: &str) -> Html {
        let arguments = [("target", describe(targets, target).into())];
        let (place, removed) = (self.place, target.to_owned());
        let onclick = self.ctx.link().callback(move |_| Msg::RemoveTarget(place, removed.clone()));
        html! {
            <>
                <p class="target">
                    <span>{ words::say("page-write-points-at", &arguments) }</span>
                    <button type="button" {onclick}
                        aria-label={words::say("page-write-point-remove", &arguments)}>
                        { "×" }
                    </button>
                </p>
                if targets.is_missing(target) {
                    <p class="warning">{ words::plain("page-write-point-missing") }</p>
                }
            </>
        }
    }
}

fn describe(targets: &Targets, target: &str) -> String {
    let Some(description) = targets.describe(target) else { return target.to_owned() };
    let TargetDescription { part, names: [name, other], is_text, text, .. } = description;
    let id = match (is_text, &text) {
        (false, _) => "page-write-target",
        (true, Some(_)) => "page-write-target-text",
        (true, None) => "page-write-target-detail",
    };
    let text = ("text", text.unwrap_or_default().into());
    words::say(id, &[("part", part.into()), ("name", name.into()), ("other", other.into()), text])
}
