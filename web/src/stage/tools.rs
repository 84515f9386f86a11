//! The row of tools: requests and faults at its start, and the views at its end.

use super::{Props, Slots};
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::{Tool, UserAction};
use crate::base::words;
use crate::widgets::icons::{Icon, icon};
use faultline_scenario::Input;
use faultline_session::Command;
use yew::prelude::*;

/// The protocol's actions or else Request, then Partition, Crash and Heal, and the views.
pub(super) fn view(props: &Props, slots: &Slots) -> Html {
    let any_cut = props.lab.read(|session| {
        let network = session.timeline().simulated_network();
        !network.sides().is_empty() || !network.cuts().is_empty()
    });
    let tool = |tool: Tool, sign: Icon, label: &str| {
        tool_button(tool, sign, words::plain(label), props.tool, &props.send)
    };
    let actions = match &props.actions {
        Some(actions) => actions.clone(),
        None if props.lab.has_program() => Html::default(),
        None => tool(Tool::Request, Icon::Request, "page-tool-request"),
    };
    let heal = props.send.reform(|_: MouseEvent| UserAction::Do(Command::Intervene(Input::Heal)));
    html! {
        <div class="tools-area" hidden={!props.has_tools_row()} role="region"
            aria-label={words::plain("page-tools")}>
            <div class="tools">
                if props.chrome.has_toolbar {
                    <div class="action-slot">{ actions }</div>
                }
                if props.chrome.has_partition {
                    { tool(Tool::Cut, Icon::Cut, "page-tool-cut") }
                }
                if props.chrome.has_toolbar {
                    { tool(Tool::Crash, Icon::Crash, "page-tool-crash") }
                    { button(if any_cut { "tool heal" } else { "tool heal unneeded" }, Icon::Heal,
                        words::plain("page-tool-heal"), "page-hint-heal", None, heal) }
                }
                <div class="view-slot" ref={slots.view_menu.clone()}
                    hidden={!props.chrome.has_toolbar && !props.chrome.has_timeline}></div>
            </div>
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
