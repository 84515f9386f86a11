//! Puts the playground together: its parts of the guide and the tabs, and the protocol's buttons.

use super::controls::Controls;
use super::explanation::ExplanationCard;
use super::goals::Goals;
use super::journal::Journal;
use super::remedy::RemedyButton;
use super::{Extent, Props, following, gist, origin, other_actions};
use crate::actions::course_place;
use crate::actions::keyboard_shortcuts::close_drop_down_around;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::mount_page;
use crate::chrome::Permissions;
use crate::panel::{data_centres, settings};
use crate::state::lab_handle::LabHandle;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::shared_widgets::drop_down;
use faultline_explain::playground::gist::has_senders_title;
use faultline_explain::playground::{ButtonRow, JournalLine, Narration, SentenceRow, fresh_start};
use faultline_kernel::playground::Tone;
use faultline_scenario::Input;
use faultline_session::Command;
use std::sync::{Arc, Once};
use yew::prelude::*;

/// A button with such a short label keeps its size and its icon when others appear.
const SHORT_LABEL_CHARS_MAX: usize = 10;

pub(crate) fn add_styles_and_texts() {
    static ADDED: Once = Once::new();
    ADDED.call_once(|| {
        settings::add_styles_and_texts();
        // Without its styles the playground is ugly, and still works.
        let _ = mount_page::add_styles(include_str!("playground.css"));
        let _ = mount_page::add_styles(include_str!("what-if.css"));
        let _ = mount_page::add_styles(include_str!("gist.css"));
        words::add(include_str!(concat!(env!("OUT_DIR"), "/playground.txt")));
    });
}

/// See [`super::PlaygroundChunk::guide`].
pub(super) fn view_guide(props: &Props<'_>) -> Html {
    let Props { lab, send, may, .. } = *props;
    let shown = following::shown(lab).filter(|_| may.change && following::gist(lab).is_none());
    let goals = shown.map(|(narration, _)| {
        let work = narration.buttons.iter().find(|it| it.is_work && narration.needs_request);
        let request = work.map(|button| button.short.as_ref().unwrap_or(&button.label).clone());
        let has_course =
            course_place::open().is_some() || course_place::LAST.with_borrow(Option::is_some);
        let misses_course = has_course && !following::began_here(lab);
        html! { <Goals goals={narration.goals.clone()} {request} {misses_course} /> }
    });
    html! { <>
        { other_actions::view_dropped(lab, send) }{ view_explanation(lab, send) }
        { origin::view_way_back(props) }{ goals }
    </> }
}

/// See [`super::PlaygroundChunk::journal`].
pub(super) fn view_whole_journal(
    lab: &LabHandle,
    may: Permissions,
    send: &Callback<UserAction>,
) -> Html {
    // The tab has *Write this down* below it.
    let may = Permissions { write_down: false, ..may };
    let journal = following::shown(lab).map(|shown| view_journal(lab, may, send, &shown.0, None));
    journal.unwrap_or_default()
}

/// See [`super::PlaygroundChunk::setup`].
pub(super) fn view_setup(props: &Props<'_>, extent: Option<Extent>) -> [Html; 2] {
    let Props { lab, send, .. } = *props;
    let followed = following::shown(lab).filter(|_| extent.is_some());
    let setup = followed.map_or_else(|| following::setup_in_story(lab), |(_, setup)| setup);
    let (caution, is_whole) = (setup.caution.clone(), extent == Some(Extent::Whole));
    let first = html! { <>
        <Controls lab={lab.clone()} {setup} keeps_time={lab.has_story()} send={send.clone()} />
        { data_centres::view(lab, send) }
        if is_whole && !lab.has_story() {
            { view_start_again(props) }
        }
    </> };
    let last = html! { <>
        <p class="setup-caution" hidden={caution.is_none()}>{ caution.clone() }</p>
        { view_origin(props).filter(|_| is_whole) }
    </> };
    [first, last]
}

/// The whole journal, or for the guide that of a what-if, which begins with this event.
fn view_journal(
    lab: &LabHandle,
    may: Permissions,
    send: &Callback<UserAction>,
    narration: &Narration,
    what_if: Option<u32>,
) -> Html {
    let first = what_if.unwrap_or(0);
    let lines: Arc<[_]> = match narration.journal.partition_point(|line| line.event < first) {
        0 => narration.journal.clone(),
        earlier => narration.journal[earlier..].into(),
    };
    let (now, current) =
        (lab.read(|session| session.timeline().moment()).events, current_line(lab, narration));
    let happened = lines.partition_point(|line| line.event < now);
    let run = lab.clone();
    let without = send.reform(move |line: JournalLine| other_actions::without(&run, &line));
    let without = may.edit.then_some(without);
    html! {
        <Journal {lines} {happened} {current} with_reason={narration.line_with_reason} {without}
            may_write_down={may.write_down} offers_why={what_if.is_none()} send={send.clone()} />
    }
}

/// See [`super::PlaygroundChunk::outcome`].
pub(super) fn view_outcome(lab: &LabHandle, may: Permissions, send: &Callback<UserAction>) -> Html {
    // A replay has no story that it could have left.
    let replayed = lab.shows_changed_run().then_some(0);
    let what_if =
        following::shown(lab).zip(lab.read(|session| session.story().what_if_start()).or(replayed));
    let journal = what_if
        .map(|((narration, _), first)| view_journal(lab, may, send, &narration, Some(first)));
    let dropped = other_actions::view_dropped(lab, send);
    html! { <>{ journal }{ dropped }{ view_explanation(lab, send) }</> }
}

/// The card with the current explanation.
pub(crate) fn view_explanation(lab: &LabHandle, send: &Callback<UserAction>) -> Html {
    let Some((narration, setup)) = following::shown(lab) else { return Html::default() };
    if let Some(gist) = following::gist(lab) {
        return gist::view(&gist, send);
    }
    let run = (lab.number(), setup.epoch);
    let situation = narration.situation.clone();
    let troubled = situation.clone().or_else(|| narration.explanation.clone());
    let remedy = troubled.map(|sentence| {
        html! { <RemedyButton lab={lab.clone()} {sentence} {run} send={send.clone()} /> }
    });
    let interventions = lab.read(faultline_explain::settings::intervention_count);
    let actions = (lab.number(), interventions, current_line(lab, &narration));
    let sentence = narration.explanation.clone().or_else(|| opening_sentence(lab, &narration));
    let change = following::change(lab);
    html! {
        <ExplanationCard {sentence} {situation} {change} names={lab.names()} {actions} {remedy}
            send={send.clone()} />
    }
}

/// A calm sentence is only shown once it has lasted, but a run that waits for the reader has
/// nothing else to say meanwhile.
fn opening_sentence(lab: &LabHandle, narration: &Narration) -> Option<SentenceRow> {
    let waits = narration.journal.is_empty()
        && lab.read(|session| session.timeline().opened_scenario().inputs.is_empty());
    narration.sentences.first().filter(|it| waits && it.tone == Tone::Normal).cloned()
}

/// The event of the line of the journal to whose moment the reader has gone back.
fn current_line(lab: &LabHandle, narration: &Narration) -> Option<u32> {
    let moment = lab.read(|session| {
        (session.timeline().moment() != session.timeline().end())
            .then(|| session.timeline().moment())
    })?;
    narration.journal.iter().rfind(|line| line.moment == moment).map(|line| line.event)
}

pub(super) fn view_buttons(lab: &LabHandle, send: &Callback<UserAction>) -> Html {
    let Some((narration, _)) = following::shown(lab) else { return Html::default() };
    let buttons =
        |skipped| narration.buttons.iter().skip(skipped).map(|it| view_button(lab, send, it));
    let more = words::plain("page-playground-actions");
    html! {
        <div class="playground-buttons" data-count={narration.buttons.len().to_string()}
            role="group" aria-label={words::plain("page-playground-buttons")}>
            <>{ for buttons(0) }</>
            // The styles show it where these do not fit into the row.
            { drop_down("more-buttons", None, more.into(), buttons(1).collect()) }
        </div>
    }
}

/// What a press of one of the protocol's buttons does. It also starts a run that waits.
pub(crate) fn actions_of(lab: &LabHandle, button: &ButtonRow) -> Vec<UserAction> {
    let (input, play) = (button.input.clone(), UserAction::PlayOn);
    if !button.starts_afresh {
        return vec![UserAction::Do(Command::Intervene(input)), play];
    }
    let (start, mut inputs) = lab.read(fresh_start);
    inputs.push(input);
    vec![UserAction::PlayInstead(Box::new(start)), UserAction::DoAll(inputs), play]
}

/// One of the protocol's buttons.
pub(crate) fn view_button(
    lab: &LabHandle,
    send: &Callback<UserAction>,
    button: &ButtonRow,
) -> Html {
    let (lab, send, pressed) = (lab.clone(), send.clone(), button.clone());
    let icon = icon(match button.input {
        Input::Crash { .. } => Icon::Crash,
        Input::Restart { .. } => Icon::Heal,
        _ if button.id.starts_with("read") => Icon::Eye,
        _ => Icon::Pencil,
    });
    let onclick = move |event: MouseEvent| {
        close_drop_down_around(&event);
        actions_of(&lab, &pressed).into_iter().for_each(|action| send.emit(action));
    };
    let text = button.short.as_ref().unwrap_or(&button.label);
    let is_long = button.short.is_none() || text.chars().count() > SHORT_LABEL_CHARS_MAX;
    let class = classes!("tool", "action", if is_long { "is-long" } else { "is-short" });
    // Speech input finds a button by the words that it shows.
    let has_text = button.label.to_ascii_lowercase().contains(&text.to_ascii_lowercase());
    let name = if has_text { &button.label } else { text };
    html! {
        <button type="button" {class} {onclick} title={button.label.clone()}
            aria-label={name.clone()}>
            { icon }<span>{ text }</span>
        </button>
    }
}

/// A frame and a course have chosen their own start, which needs no explanation.
fn view_origin(props: &Props<'_>) -> Option<Html> {
    let is_chosen =
        props.carried_from.is_none() && (props.options.embed || course_place::open().is_some());
    props.lab.read(|run| {
        let has_source = !run.timeline().title().is_empty()
            && !has_senders_title(run.timeline().opened_scenario());
        let is_told = following::gist(props.lab).is_some();
        let is_shown = !following::began_here(props.lab) && !is_chosen && has_source && !is_told;
        let protocol = props.carried_from.unwrap_or(run.timeline().protocol());
        is_shown.then(|| origin::view(protocol, run.timeline().title(), props.send))
    })
}

/// *Start again* keeps the settings. *Reset* is shown while they differ from those of the start.
/// Both keep a pause that the reader has made.
fn view_start_again(props: &Props<'_>) -> Html {
    let [start_again, reset] = [true, false].map(|keeps_settings| {
        let (lab, send) = (props.lab.clone(), props.send.clone());
        move |_: MouseEvent| {
            let Some(start) = following::start(&lab, keeps_settings) else { return };
            let has_ended = lab.read(|session| session.story().run_has_ended());
            send.emit(UserAction::PlayInstead(Box::new(start)));
            if has_ended {
                send.emit(UserAction::Do(Command::Play));
            }
        }
    });
    html! {
        <span class="to-start">
            <button type="button" onclick={start_again}>
                { words::plain("page-playground-again") }
            </button>
            <button type="button" disabled={!following::has_own_settings(props.lab)}
                onclick={reset} title={words::plain("page-playground-reset-settings")}>
                { words::plain("page-playground-reset") }
            </button>
        </span>
    }
}
