//! The sentence that answers an action whose effect is missing or easy to miss.

use crate::browser::live_region::Announcement;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// How long it stays, in milliseconds.
const SHOWN_MS: u32 = 7_000;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) answer: Announcement,
}

#[component]
pub(crate) fn Answer(props: &Props) -> Html {
    let Announcement { number, ref text } = props.answer;
    let expired = use_state(|| 0);
    let expire = expired.setter();
    use_effect_with(number, move |_| {
        let timer = (number != 0).then(|| Timeout::new(SHOWN_MS, move || expire.set(number)));
        move || drop(timer)
    });
    html! {
        <div aria-live="polite">
            if !text.is_empty() && *expired != number {
                <p class="action-answer" key={number}>{ text }</p>
            }
        </div>
    }
}
