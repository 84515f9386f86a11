//! The sentence that answers an action whose effect is missing or easy to miss.

use super::placement;
use crate::browser::live_region::Announcement;
use crate::diagram::svg_element::move_html;
use crate::state::lab_handle::LabHandle;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// How long it stays, in milliseconds.
const SHOWN_MS: u32 = 7_000;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    pub(super) answer: Announcement,
}

/// It lies over a free part of the picture, and takes no clicks.
#[component]
pub(super) fn Answer(props: &Props) -> Html {
    let Announcement { number, ref text } = props.answer;
    let (expired, sentence) = (use_state(|| 0), use_node_ref());
    let (lab, expire, element) = (props.lab.clone(), expired.setter(), sentence.clone());
    use_effect_with(number, move |_| {
        let timer = element.cast().map(|element| {
            let size = placement::size_of(&element);
            lab.with_painter(|painter| move_html(&element, placement::at_edge(painter, size)));
            Timeout::new(SHOWN_MS, move || expire.set(number))
        });
        move || drop(timer)
    });
    html! {
        <div aria-live="polite">
            if !text.is_empty() && *expired != number {
                <p class="stage-answer" key={number} ref={sentence}>{ text }</p>
            }
        </div>
    }
}
