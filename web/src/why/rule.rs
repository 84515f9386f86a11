//! The rule that a node has applied, or the whole algorithm.

use super::CodeLine;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::chrome::Permissions;
use crate::panel::change::making::replay_as;
use crate::state::lab_handle::LabHandle;
use crate::widgets::shared_widgets::scroll_to_line;
use faultline_ask::changes;
use faultline_explain::settings::Setting;
use faultline_explain::why::{self, Algorithm, RuleSwitch, Wording};
use faultline_scenario::{Error, Scenario};
use faultline_session::{Session, describe};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct RuleProps {
    pub(super) lab: LabHandle,
    pub(super) algorithm: Algorithm,
    /// Whether the node has yet to apply the marked lines.
    pub(super) is_ahead: bool,
    pub(super) may: Permissions,
    pub(super) send: Callback<UserAction>,
}

#[component]
pub(super) fn Rule(props: &RuleProps) -> Html {
    let Algorithm { lines, applied, is_extension, .. } = &props.algorithm;
    let (body, shows_whole) = (use_node_ref(), use_state_eq(|| false));
    let is_whole = *shows_whole;
    use_effect_with((body.clone(), applied.as_ref().map(|it| it.line), is_whole), |(body, ..)| {
        scroll_to_line(body, "[aria-current]");
    });
    let shown = (0..lines.len()).filter(|index| {
        let mut rules = props.algorithm.applied_lines().map(|applied| &applied.rule);
        is_whole || applied.is_none() || rules.any(|rule| rule.contains(index))
    });
    let title = applied.as_ref().map_or_else(
        || words::plain("page-why-algorithm"),
        |applied| {
            let node = props
                .lab
                .read(|session| describe::node_names(session.timeline()))
                .swap_remove(applied.node.index());
            let id = if props.is_ahead { "page-why-rule-ahead" } else { "page-why-rule" };
            words::say(id, &[("node", node.into())])
        },
    );
    let onclick = move |_: MouseEvent| shows_whole.set(!is_whole);
    html! {
        <div class="why-half why-rule">
            <h3 id="why-rule">{ title }</h3>
            <div class="why-body" role="group" aria-labelledby="why-rule" tabindex="0" ref={body}>
                <p class="secondary-text" hidden={!is_extension}>
                    { words::plain("page-why-extension") }
                </p>
                <ol class="pseudocode">{ for shown.map(|index| view_line(props, index)) }</ol>
            </div>
            if let Some(applied) = applied {
                <div class="why-footer">
                    <button type="button" class="why-link" aria-pressed={is_whole.to_string()}
                        {onclick}>{ words::plain("page-why-whole") }</button>
                    <cite lang="en">{ applied.source }</cite>
                </div>
            }
        </div>
    }
}

fn view_line(props: &RuleProps, index: usize) -> Html {
    let line = &props.algorithm.lines[index];
    let applied = props.algorithm.applied_lines().find(|applied| applied.line == index);
    // Where a line has other wordings, its switch is one of them.
    let switch = line.switch.as_ref().filter(|_| line.wordings.is_empty());
    let choose = props.may.change.then(|| {
        let (lab, line) = (props.lab.clone(), line.clone());
        props.send.reform(move |wording: Option<Wording>| {
            lab.read(|run| replay(run, why::with_wording(run, &line, wording.as_ref())))
        })
    });
    html! {
        <CodeLine key={line.id} line={line.clone()} {choose} is_applied={applied.is_some()}
            hint={words::plain("page-why-change-hint")}>
            if let Some(switch) = switch.filter(|switch| switch.is_off) {
                <p class="why-off">{ with_effect("page-why-is-off", switch) }</p>
            }
            if let Some(values) = applied.and_then(|applied| applied.values.as_ref()) {
                <p class="why-values">{ values }</p>
            }
            if let (Some(switch), true) = (switch, props.may.change) {
                { view_switch(props, switch) }
            }
            if let (Some(wording), true) = (line.chosen(), props.may.change) {
                { view_question(props, wording) }
            }
        </CodeLine>
    }
}

fn replay(run: &Session, changed: Result<Scenario, Error>) -> UserAction {
    match changed {
        Ok(scenario) => replay_as(run, words::plain("page-why-replayed"), scenario),
        Err(reason) => UserAction::Banner(Some(reason.to_string())),
    }
}

/// The link to the search for what a changed line leads to.
fn view_question(props: &RuleProps, wording: &Wording) -> Html {
    let question = format!("change.{}", wording.id);
    let onclick = props.send.reform(move |_| UserAction::Ask(Some(question.clone())));
    let protocol = props.lab.read(|session| session.timeline().protocol());
    html! {
        if props.may.ask && changes::is_offered(protocol) {
            <button type="button" class="why-link" {onclick}>
                { words::plain("page-why-is-safe") }
            </button>
        }
    }
}

fn with_effect(id: &str, switch: &RuleSwitch) -> String {
    words::say(id, &[("effect", switch.effect.as_str().into())])
}

fn view_switch(props: &RuleProps, switch: &RuleSwitch) -> Html {
    let (knob, is_off) = (Setting::Knob(switch.knob), switch.is_off);
    let onclick = props.send.reform(move |_| UserAction::Set(knob, u64::from(!is_off)));
    html! {
        <p class="why-switch">
            <button type="button" class="why-link" {onclick}
                title={with_effect("page-why-switch-hint", switch)}>
                { words::plain(if is_off { "page-why-switch-on" } else { "page-why-switch-off" }) }
            </button>
            <span>{ words::plain("page-why-restarts") }</span>
        </p>
    }
}
