//! The parts that several searches show.

use super::method::{Change, RuleOption};
use crate::base::words;
use faultline_kernel::Time;
use faultline_scenario::Scenario;
use std::rc::Rc;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// How many steps are listed. A random run that was not shortened has thousands.
const STEPS_MAX: usize = 100;

/// A drop-down list with its label. The callback gets the index of the chosen option.
pub(super) fn choice(
    label: &str,
    options: Vec<String>,
    chosen: usize,
    choose: Callback<usize>,
) -> Html {
    let onchange = choose.reform(|event: Event| {
        let list: HtmlSelectElement = event.target_unchecked_into();
        usize::try_from(list.selected_index()).unwrap_or(0)
    });
    // Browsers ignore `selected` on an option that the user has picked before, so it is replaced.
    let option = |(index, text): (usize, String)| {
        let key = format!("{index} {chosen} {text}");
        html! { <option {key} selected={index == chosen}>{ text }</option> }
    };
    html! {
        <label class="search-choice">
            <span>{ words::plain(label) }</span>
            <select {onchange}>{ for options.into_iter().enumerate().map(option) }</select>
        </label>
    }
}

/// The choice of a rule to switch off.
pub(super) fn rule_choice(rules: &[RuleOption], change: &Callback<Change>) -> Html {
    if rules.is_empty() {
        return Html::default();
    }
    let mut options = vec![words::plain("page-break-no-rule")];
    options.extend(rules.iter().map(|rule| rule.label.clone()));
    let chosen = rules.iter().position(|rule| rule.notice.is_some()).map_or(0, |index| index + 1);
    let choose = change.reform(|option: usize| Change::Rule(option.checked_sub(1)));
    choice("page-break-rule", options, chosen, choose)
}

/// A plain button.
pub(super) fn button(label: String, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" {onclick}>{ label }</button> }
}

/// The click that opens a run.
pub(super) fn opens(run: &Scenario, play: &Callback<Scenario>) -> Callback<MouseEvent> {
    let run = run.clone();
    play.reform(move |_| run.clone())
}

/// The main button of an answer.
pub(super) fn primary_button(label: String, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="primary-button" {onclick}>{ label }</button> }
}

/// The steps of a counter-example, each of which opens the run at its moment.
pub(super) fn steps(run: &Scenario, steps: &[(Time, String)], play: &Callback<Scenario>) -> Html {
    let run = Rc::new(run.clone());
    let row = |(at, text): &(Time, String)| {
        let (run, open_us) = (run.clone(), Some(*at));
        let open = move |_| Scenario { open_us, ..(*run).clone() };
        html! { <li>{ button(text.clone(), play.reform(open)) }</li> }
    };
    let skipped = steps.len().saturating_sub(STEPS_MAX);
    html! {
        <section>
            <h3>{ words::plain("page-break-steps") }</h3>
            <p class="search-note">
                { words::say("page-break-steps-hint", &[("skipped", skipped.into())]) }
            </p>
            <ol class="search-steps" start={(skipped + 1).to_string()}>
                { for steps[skipped..].iter().map(row) }
            </ol>
        </section>
    }
}

/// A heading with a list of sentences, unless there are none.
pub(super) fn list(heading: &str, sentences: &[String]) -> Html {
    html! {
        if !sentences.is_empty() {
            <section>
                <h3>{ words::plain(heading) }</h3>
                <ul>{ for sentences.iter().map(|sentence| html! { <li>{ sentence }</li> }) }</ul>
            </section>
        }
    }
}
