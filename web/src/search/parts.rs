//! The parts of the dialog that both searches show.

use super::method::{Change, Verdict};
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Scenario, Time};
use crate::base::words;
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
pub(super) fn rule_choice(rules: &[(String, bool)], change: &Callback<Change>) -> Html {
    if rules.is_empty() {
        return Html::default();
    }
    let mut options = vec![words::plain("page-break-no-rule")];
    options.extend(rules.iter().map(|(text, _)| text.clone()));
    let chosen = rules.iter().position(|(_, is_off)| *is_off).map_or(0, |index| index + 1);
    let choose = change.reform(|option: usize| Change::Rule(option.checked_sub(1)));
    choice("page-break-rule", options, chosen, choose)
}

/// The answer. The element stays in the page, so that screen readers announce its changes.
pub(super) fn answer(answer: Option<(Verdict, String)>, place: &NodeRef) -> Html {
    let content = answer.map(|(verdict, sentence)| {
        let class = match verdict {
            Verdict::Broken => "is-broken",
            Verdict::NoViolation => "no-violation",
            Verdict::Undecided => "undecided",
        };
        html! { <p class={classes!("search-answer", class)}>{ sentence }</p> }
    });
    html! { <div role="status" ref={place}>{ for content }</div> }
}

/// A button that does something with a counter-example.
pub(super) fn button(label: String, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" {onclick}>{ label }</button> }
}

/// The button that opens a counter-example at its violation.
pub(super) fn open_run(run: &Scenario, send: &Callback<UserAction>) -> Html {
    let run = Box::new(run.clone());
    let onclick = send.reform(move |_| UserAction::PlayInstead(run.clone()));
    button(words::plain("page-break-open"), onclick)
}

/// The steps of a counter-example, each of which opens the run at its moment.
pub(super) fn steps(run: &Scenario, steps: &[(Time, String)], send: &Callback<UserAction>) -> Html {
    let run = Rc::new(run.clone());
    let row = |(at, text): &(Time, String)| {
        let (run, open_us) = (run.clone(), Some(*at));
        let open =
            move |_| UserAction::PlayInstead(Box::new(Scenario { open_us, ..(*run).clone() }));
        html! { <li>{ button(text.clone(), send.reform(open)) }</li> }
    };
    let skipped = steps.len().saturating_sub(STEPS_MAX);
    html! {
        <section>
            <h3>{ words::plain("page-break-steps") }</h3>
            <p class="secondary-text">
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
