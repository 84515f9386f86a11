//! The figure of a swarm.

use super::SwarmPage;
use crate::base::lab::{StoryPhase, link};
use crate::figure::footer::{self, Parts};
use faultline_lab::captions::Telling;
use faultline_lab::playground::ControlRow;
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
            telling: Telling::of_swarm(&self.swarm),
            explanation,
            playing,
            speed: self.speed(),
            timeline: self.view_slider(),
            buttons: Html::default(),
            offered_sliders: sliders.iter().map(|(id, name, _)| (*id, name.clone())).collect(),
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

    /// Each slider with its id and its name.
    fn figure_sliders(&self) -> Vec<(&'static str, String, Html)> {
        let named = |control: &ControlRow| {
            let slider =
                html! { <div class="playground-controls">{ self.view_control(control) }</div> };
            (control.id, control.row.name.clone(), slider)
        };
        self.controls().map(named).collect()
    }
}
