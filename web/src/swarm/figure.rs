//! The figure of a swarm, and its dialog *Share*.

use super::playback_controls::BY_SLICE;
use super::run::SwarmRun;
use crate::actions::user_actions::UserAction;
use crate::dialog::share::{Share, Subject};
use crate::figure::footer::{self, Parts};
use faultline_explain::playground::ControlRow;
use faultline_scenario::link;
use faultline_session::StoryPhase;
use yew::prelude::*;

impl SwarmRun {
    pub(super) fn figure_parts(&self, send: &Callback<UserAction>) -> Parts {
        footer::add_styles_and_texts();
        let (send, playing) = (send.clone(), self.swarm.playing());
        let story = self.swarm.story();
        let is_told = story.as_ref().is_some_and(|it| !matches!(it.state, StoryPhase::Left(_)));
        let explanation = (!is_told).then(|| html! { <p>{ self.view_explanation() }</p> });
        let sliders = self.figure_sliders(&send);
        let (opened, linked) = (self.handle.clone(), self.handle.clone());
        Parts {
            title: footer::title(self.swarm.protocol(), self.swarm.title()),
            telling: self.swarm.telling(),
            explanation,
            playing,
            step_names: BY_SLICE,
            speed: self.speed(),
            timeline: self.view_slider(&send),
            buttons: Html::default(),
            hint: None,
            sliders: Callback::from(move |ids: Vec<String>| {
                let chosen = sliders.iter().filter(|(id, ..)| ids.iter().any(|it| it == id));
                chosen.map(|(.., slider)| slider.clone()).collect::<Html>()
            }),
            run: self.number,
            scenario: Callback::from(move |()| Some(opened.upgrade()?.borrow().swarm.scenario())),
            fragment: Callback::from(move |()| {
                let here = linked.upgrade().map(|run| run.borrow().swarm.scenario_here());
                here.as_ref().map(link::encode).unwrap_or_default()
            }),
            send,
        }
    }

    pub(super) fn view_share(&self, send: &Callback<UserAction>) -> Html {
        let sliders = self.controls().map(|control| (control.id, control.row.name.clone()));
        let subject = Subject::of_swarm(&self.swarm, sliders.collect());
        let subject = Callback::from(move |()| subject.clone());
        // The slice may still be on its way when the dialog opens.
        let key = format!("{} {}", self.number, self.swarm.pending());
        let title = self.swarm.title().to_owned();
        html! { <Share {key} {subject} {title} send={send.clone()} /> }
    }

    /// Each slider with its id.
    fn figure_sliders(&self, send: &Callback<UserAction>) -> Vec<(&'static str, Html)> {
        let named = |control: &ControlRow| {
            let slider = self.view_control(control, send);
            (control.id, html! { <div class="playground-controls">{ slider }</div> })
        };
        self.controls().map(named).collect()
    }
}
