//! The figure of a run: its caption and its controls come from the story or the playground.

use super::footer::{self, Parts};
use super::{Props, caption};
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Input, Session};
use crate::base::words;
use crate::diagram::painter::Painter;
use crate::playground::controls::Controls;
use crate::playground::following::{self, Setup};
use crate::playground::{self, panel};
use crate::state::lab_handle::{LabHandle, opened_runs};
use crate::widgets::timeline::Timeline;
use std::rc::Rc;
use yew::prelude::*;

/// How many of the protocol's buttons a figure has.
const BUTTONS_MAX: usize = 2;

/// See [`super::View`].
pub(super) fn view(props: &Props<'_>) -> Html {
    footer::add_styles_and_texts();
    html! {
        <>
            { footer::of_page(parts(props), props.options) }
            <FirstPicture lab={props.lab.clone()} run={opened_runs()} />
        </>
    }
}

#[derive(Properties, PartialEq)]
struct FirstPictureProps {
    lab: LabHandle,
    run: u32,
}

/// Draws each run once. A figure that is out of view gets no frames, but it may be printed.
#[component]
fn FirstPicture(props: &FirstPictureProps) -> Html {
    let lab = props.lab.clone();
    use_effect_with(props.run, move |_| {
        lab.with_painter(Painter::measure);
        lab.draw();
    });
    Html::default()
}

/// The parts at this moment.
pub(crate) fn parts(props: &Props<'_>) -> Parts {
    let Props { lab, view_version, options, playback_refs, send } = *props;
    let (playing, task) = (lab.read(Session::playing), lab.read(Session::task));
    let is_own_run = task.is_none() && playground::extent(lab, options, false).is_some();
    let shown = following::shown().filter(|_| is_own_run && playground::loaded(lab).is_some());
    let (narration, setup) = shown.unzip();
    let caption = match (&narration, lab.story()) {
        (Some(_), _) => panel::view_explanation(lab, send),
        (None, Some(story)) => {
            caption::of_story(&story, lab.read(Session::commentary), task, playing, send)
        }
        (None, None) => html! { <p>{ lab.read(Session::status_line).map(|row| row.text) }</p> },
    };
    let buttons = narration.iter().flat_map(|narration| &narration.buttons);
    // A click on a node does what these would.
    let is_fault = |input: &Input| matches!(input, Input::Crash { .. } | Input::Restart { .. });
    let buttons = buttons.filter(|button| !is_fault(&button.input)).take(BUTTONS_MAX);
    let buttons: Html = buttons.map(|button| panel::view_button(send, button)).collect();
    let controls = setup.iter().flat_map(|setup| &setup.controls);
    let (opened, linked) = (lab.clone(), lab.clone());
    Parts {
        title: lab.read(|session| footer::title(session.protocol(), session.title())),
        has_story: lab.has_story(),
        caption,
        playing,
        timeline: html! {
            <Timeline lab={lab.clone()} {view_version} playback_refs={playback_refs.clone()}
                send={send.clone()} />
        },
        buttons: html! {
            <><p class="visually-hidden">{ words::plain("page-figure-click") }</p>{ buttons }</>
        },
        offered_sliders: controls.map(|control| (control.id, control.row.name.clone())).collect(),
        sliders: sliders(lab.clone(), setup, send.clone()),
        run: opened_runs(),
        scenario: Callback::from(move |()| Some(opened.read(Session::scenario_as_opened))),
        fragment: Callback::from(move |()| linked.read(Session::fragment)),
        send: send.clone(),
    }
}

fn sliders(
    lab: LabHandle,
    all: Option<Rc<Setup>>,
    send: Callback<UserAction>,
) -> Callback<Vec<String>, Html> {
    Callback::from(move |ids: Vec<String>| {
        let Some(all) = &all else { return Html::default() };
        let mut controls = all.controls.clone();
        controls.retain(|control| ids.iter().any(|id| id == control.id));
        if controls.is_empty() {
            return Html::default();
        }
        let setup = Rc::new(Setup { epoch: all.epoch, controls, caution: None });
        html! { <Controls lab={lab.clone()} {setup} reports_changes=false send={send.clone()} /> }
    })
}
