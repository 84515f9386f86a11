//! The toolbar above the diagram.

use super::{Props, Slots};
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::{Tool, UserAction};
use crate::base::words;
use crate::widgets::icons::{Icon, icon};
use faultline_scenario::Input;
use faultline_session::{Command, describe};
use yew::prelude::*;

/// The protocol's actions or else Request, then Partition, Crash, Step by step and Heal.
pub(super) fn view(props: &Props, slots: &Slots) -> Html {
    let (any_cut, is_holding) = props.lab.read(|session| {
        let network = session.timeline().simulated_network();
        (!network.sides().is_empty() || !network.cuts().is_empty(), network.holding())
    });
    let hidden_messages = props.lab.read(|session| describe::hidden_messages(session.timeline()));
    let onclick = |action: UserAction| props.send.reform(move |_: MouseEvent| action.clone());
    let tool = |tool: Tool, sign: Icon, label: &str| {
        tool_button(tool, sign, words::plain(label), props.tool, &props.send)
    };
    let actions = match &props.actions {
        Some(actions) => actions.clone(),
        None if props.lab.has_program() => Html::default(),
        None => tool(Tool::Request, Icon::Request, "page-tool-request"),
    };
    let (lab, send) = (props.lab.clone(), props.send.clone());
    let switch = Callback::from(move |_| {
        let resumes = lab.read(|session| session.timeline().is_step_by_step());
        send.emit(UserAction::Do(Command::Intervene(
            lab.read(|session| session.timeline().step_by_step_switch()),
        )));
        if resumes {
            send.emit(UserAction::Do(Command::Play));
        }
    });
    let heal = onclick(UserAction::Do(Command::Intervene(Input::Heal)));
    let heal_class = if any_cut { "tool heal" } else { "tool heal unneeded" };
    let has_only_views = props.has_only_views();
    html! {
        <div class={if has_only_views { "tools-area only-views" } else { "tools-area" }}
            hidden={!props.chrome.has_toolbar && !has_only_views}>
            <div class="tools" role="group" aria-label={words::plain("page-tools")}>
                <div class={if props.actions.is_some() { "action-slot" } else { "request-tool" }}>
                    { actions }
                </div>
                { tool(Tool::Cut, Icon::Cut, "page-tool-cut") }
                { tool(Tool::Crash, Icon::Crash, "page-tool-crash") }
                { button("tool stepwise", Icon::Hold, words::plain("page-tool-step"),
                    "page-hint-step", Some(is_holding), switch) }
                { button(heal_class, Icon::Heal, words::plain("page-tool-heal"), "page-hint-heal",
                    None, heal) }
                <div class="view-slot" ref={slots.view_menu.clone()}></div>
            </div>
            <div class="hint-slot" ref={slots.hint.clone()}></div>
            <p class="left-out" hidden={hidden_messages == 0}>
                { words::say("page-left-out", &[("count", hidden_messages.into())]) }
            </p>
        </div>
    }
}

/// The button that activates a tool, or deactivates it.
pub(crate) fn tool_button(
    tool: Tool,
    sign: Icon,
    label: String,
    active: Option<Tool>,
    send: &Callback<UserAction>,
) -> Html {
    let is_active = active == Some(tool);
    let pick = send.reform(move |event: MouseEvent| {
        if !is_active {
            focus_nodes(&event);
        }
        UserAction::PickTool((!is_active).then_some(tool))
    });
    button("tool", sign, label, hint(tool), Some(is_active), pick)
}

/// Gives the focus to the nodes if a key has made this click.
pub(super) fn focus_nodes(event: &MouseEvent) {
    if event.detail() == 0 {
        let node = gloo::utils::document().query_selector(".node-button[tabindex='0']");
        focus(node.ok().flatten());
    }
}

/// The id of the text that says how a tool is used.
pub(super) fn hint(tool: Tool) -> &'static str {
    match tool {
        Tool::Cut => "page-hint-cut",
        Tool::Crash => "page-hint-crash",
        Tool::Request => "page-hint-request",
        Tool::Timeout => "page-script-timeout-hint",
    }
}

fn button(
    class: &'static str,
    sign: Icon,
    label: String,
    hint: &str,
    is_pressed: Option<bool>,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button type="button" {class} aria-pressed={is_pressed.map(|it| it.to_string())}
            title={words::plain(hint)} {onclick}>
            { icon(sign) }<span>{ label }</span>
        </button>
    }
}
