//! What the counts of a swarm mean, or else what the slider that was just moved has changed.

use super::run::SwarmRun;
use crate::playground::last_change::{self, RunState, ToldChange, use_until_read};
use faultline_explain::playground::explain_swarm_change;
use yew::prelude::*;

impl SwarmRun {
    pub(super) fn view_explanation(&self) -> Html {
        let swarm = &self.swarm;
        let now = || RunState {
            // The journal would also grow with the inputs that the scenario plans.
            actions: (self.number, self.number, swarm.scenario().inputs.len()),
            time: swarm.time(),
            is_paused: !swarm.playing() && !swarm.ended(),
            is_broken: false,
        };
        let change =
            last_change::follow(now, |before| explain_swarm_change(&swarm.scenario(), before));
        let usual = swarm.explanation(&self.painter.sides(swarm));
        html! { <Explanation {usual} {change} /> }
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    /// A headline and its reason.
    usual: [String; 2],
    change: Option<ToldChange>,
}

#[component]
fn Explanation(props: &Props) -> Html {
    let sentence = use_until_read(props.change.clone()).map(|change| change.sentence);
    let [headline, reason] = &props.usual;
    let (headline, reason) = sentence
        .as_ref()
        .map_or((headline.as_str(), reason.as_str()), |it| it.headline_and_reason());
    html! { <><strong>{ headline }</strong>{ " " }{ reason.trim_start() }</> }
}
