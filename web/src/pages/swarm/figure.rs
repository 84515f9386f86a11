//! The figure of a swarm, and its dialog *Share*.

use super::SwarmPage;
use crate::dialog::share::{Share, Subject};
use crate::figure::footer::{self, Parts};
use faultline_explain::playground::ControlRow;
use faultline_scenario::link;
use faultline_session::StoryPhase;
use yew::prelude::*;

impl SwarmPage {
    pub(super) fn figure_parts(&self) -> Parts {
        footer::add_styles_and_texts();
        let (send, playing) = (self.common.send.clone(), self.swarm.playing());
        let story = self.swarm.story();
        let is_told = story.as_ref().is_some_and(|it| !matches!(it.state, StoryPhase::Left(_)));
        let explanation = (!is_told).then(|| html! { <p>{ self.view_explanation() }</p> });
        let sliders = self.figure_sliders();
        let (opened, linked) = (self.link.clone(), self.link.clone());
        Parts {
            title: footer::title(self.swarm.protocol(), self.swarm.title()),
            telling: self.swarm.telling(),
            explanation,
            playing,
            speed: self.speed(),
            timeline: self.view_slider(),
            buttons: Html::default(),
            hint: None,
            sliders: Callback::from(move |ids: Vec<String>| {
                let chosen = sliders.iter().filter(|(id, ..)| ids.iter().any(|it| it == id));
                chosen.map(|(.., slider)| slider.clone()).collect::<Html>()
            }),
            run: self.epoch,
            scenario: Callback::from(move |()| Some(opened.get_component()?.swarm.scenario())),
            fragment: Callback::from(move |()| {
                let here = linked.get_component().map(|page| page.swarm.scenario_here());
                here.as_ref().map(link::encode).unwrap_or_default()
            }),
            send,
        }
    }

    pub(super) fn view_share(&self) -> Html {
        let sliders = self.controls().map(|control| (control.id, control.row.name.clone()));
        let subject = Subject::of_swarm(&self.swarm, sliders.collect());
        let subject = Callback::from(move |()| subject.clone());
        // The slice may still be on its way when the dialog opens.
        let key = format!("{} {}", self.epoch, self.swarm.pending());
        let title = self.swarm.title().to_owned();
        html! { <Share {key} {subject} {title} send={self.common.send.clone()} /> }
    }

    /// Each slider with its id.
    fn figure_sliders(&self) -> Vec<(&'static str, Html)> {
        let named = |control: &ControlRow| {
            let slider =
                html! { <div class="playground-controls">{ self.view_control(control) }</div> };
            (control.id, slider)
        };
        self.controls().map(named).collect()
    }
}
