//! The tools above the diagram.

use super::Props;
use crate::actions::user_actions::{Dialog, Tool, UserAction};
use crate::base::lab::{Command, Input, Scene};
use crate::base::words::{self, TextArgument};
use crate::widgets::icons::{Icon, icon};
use yew::prelude::*;

/// Cut, Crash, Request, Hold, and Heal if any link is cut.
pub(super) fn view(props: &Props, scene: &Scene) -> Html {
    let holding = scene.holding;
    let takes_requests = !props.lab.has_program();
    let any_cut = !scene.sides.is_empty() || !scene.cut_links.is_empty();
    let onclick = |action: UserAction| props.send.reform(move |_: MouseEvent| action.clone());
    let tool = |tool: Tool, sign: Icon, word: &str, hint: &str| {
        let active = props.tool == Some(tool);
        html! {
            <button type="button" class="tool" aria-pressed={active.to_string()}
                title={words::plain(hint)} hidden={tool == Tool::Request && !takes_requests}
                onclick={onclick(UserAction::PickTool((!active).then_some(tool)))}>
                { icon(sign) }<span>{ words::plain(word) }</span>
            </button>
        }
    };
    let toggle_hold = UserAction::Do(Command::Intervene(Input::Hold { on: !holding }));
    let hint = props.tool.map(|tool| match tool {
        Tool::Cut => "page-hint-cut",
        Tool::Crash => "page-hint-crash",
        Tool::Request => "page-hint-request",
    });
    let hidden_messages = [("count", TextArgument::from(scene.hidden_messages))];
    html! {
        <div class="tools-area" hidden={!props.editable}>
            <div class="tools" role="group" aria-label={words::plain("page-tools")}>
                { tool(Tool::Cut, Icon::Cut, "page-tool-cut", "page-hint-cut") }
                { tool(Tool::Crash, Icon::Crash, "page-tool-crash", "page-hint-crash") }
                { tool(Tool::Request, Icon::Request, "page-tool-request", "page-hint-request") }
                <button type="button" class="tool"
                    aria-pressed={holding.to_string()}
                    title={words::plain("page-hint-hold")}
                    onclick={onclick(toggle_hold)}>
                    { icon(Icon::Hold) }<span>{ words::plain("page-tool-hold") }</span>
                </button>
                <button type="button" class="tool heal" hidden={!any_cut}
                    title={words::plain("page-hint-heal")}
                    onclick={onclick(UserAction::Do(Command::Intervene(Input::Heal)))}>
                    { icon(Icon::Heal) }<span>{ words::plain("page-tool-heal") }</span>
                </button>
            </div>
            <p class="hint" hidden={scene.hidden_messages == 0}>
                { words::say("page-left-out", &hidden_messages) }
            </p>
            <p class="hint tool-hint" hidden={hint.is_none()}>
                <span>{ hint.map(words::plain).unwrap_or_default() }</span>
                <button type="button" class="text-button" hidden={props.tool != Some(Tool::Cut)}
                    onclick={onclick(UserAction::ShowDialog(Some(Dialog::Partition)))}>
                    { words::plain("page-choose-sides") }
                </button>
            </p>
        </div>
    }
}
