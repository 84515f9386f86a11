//! The sentence that answers an action whose effect is missing or easy to miss.

use super::{Msg, Workspace};
use crate::browser::live_region::Announcement;
use crate::state::lab_handle::next_number;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// How long it stays, in milliseconds.
const SHOWN_MS: u32 = 7_000;

impl Workspace {
    /// Answers an action that had no effect.
    pub(super) fn say(&mut self, text: String) {
        if self.visit().run.lab().is_none() {
            return self.warn(text);
        }
        let answer = &mut self.visits.shown.attention.answer;
        (answer.number, answer.text) = (next_number().into(), text);
    }

    /// Starts the time of an answer that has just come into sight.
    pub(super) fn time_answer(&mut self) {
        let Announcement { number, ref text } = self.visit().attention.answer;
        if text.is_empty() {
            self.answer_timer = None;
        } else if self.answer_timer.as_ref().is_none_or(|(timed, _)| *timed != number) {
            let link = self.link.clone();
            let timer = Timeout::new(SHOWN_MS, move || link.send_message(Msg::AnswerRead));
            self.answer_timer = Some((number, timer));
        }
    }

    pub(super) fn view_answer(&self) -> Html {
        let Announcement { number, ref text } = self.visit().attention.answer;
        html! {
            <div aria-live="polite">
                if !text.is_empty() {
                    <p class="action-answer" key={number}>{ text }</p>
                }
            </div>
        }
    }
}
