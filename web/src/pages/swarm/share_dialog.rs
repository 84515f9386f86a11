//! The share dialog of a swarm.

use super::SwarmPage;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Scenario, StoryPhase};
use crate::base::words;
use crate::dialog::Modal;
use crate::dialog::share::{
    PREVIEW_SIZE, Preview, ShareTabs, file_buttons, from_start, lecture_rows,
};
use faultline_lab::drawing::Still;
use std::rc::Rc;
use yew::prelude::*;

impl SwarmPage {
    pub(super) fn view_share(&self) -> Html {
        let here = Rc::new(self.swarm.scenario_here());
        let (phase, send) = (self.swarm.story().map(|story| story.state), self.common.send.clone());
        let picture = Still::of_swarm(&self.swarm, PREVIEW_SIZE);
        let preview = Preview { picture, parts: self.figure_parts() };
        html! { <SwarmShare {here} {phase} {preview} {send} /> }
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    /// The scenario at the slice that is shown.
    here: Rc<Scenario>,
    phase: Option<StoryPhase>,
    preview: Preview,
    send: Callback<UserAction>,
}

#[component]
fn SwarmShare(props: &Props) -> Html {
    let with_moment = use_state(|| true);
    let scenario = if *with_moment { (*props.here).clone() } else { from_start(&props.here) };
    let preview = props.preview.clone();
    let preview = Callback::from(move |()| preview.clone());
    html! {
        <Modal title={words::plain("page-share-title")} send={props.send.clone()}>
            <ShareTabs {scenario} {with_moment} {preview} files={file_buttons(&props.send)}
                exports={lecture_rows(&props.here, props.phase)} />
        </Modal>
    }
}
