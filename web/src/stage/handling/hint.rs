//! The lines that say how to use the keys, and the active tool.

use super::{Handling, HandlingProps, aim, sides, strokes};
use crate::actions::allowed::Inspection;
use crate::actions::user_actions::{Dialog, Tool, UserAction};
use crate::base::words;
use crate::stage::{Props, tools};
use crate::widgets::icons::{Icon, icon};
use faultline_kernel::NodeId;
use yew::prelude::*;

/// What the keys do while a node has the focus, unless Enter would be refused.
pub(super) fn view_keys(stage: &Props) -> Html {
    let allowed = &stage.allowed;
    let changes_nothing =
        allowed.awaited.is_empty() && allowed.permits.as_ref().is_some_and(Vec::is_empty);
    let id = if changes_nothing && allowed.inspection == Inspection::Nothing {
        return Html::default();
    } else if allowed.asks_for(&aim::MESSAGE_KINDS) {
        "page-message-keys"
    } else if allowed.asks_for(&["cut"]) {
        "page-cut-keys"
    } else if allowed.asks_for(&["heal"]) {
        "page-heal-keys"
    } else {
        "page-node-keys"
    };
    html! { <p class="key-hint" aria-hidden="true">{ words::plain(id) }</p> }
}

impl Handling {
    /// Adds a node to those that *Partition* will cut off, or takes it out again. Returns whether
    /// that tool is active.
    pub(super) fn pick(&mut self, props: &HandlingProps, node: NodeId) -> bool {
        let is_active = props.stage.tool == Some(Tool::Cut);
        if is_active && !props.stage.lab.read(|session| session.timeline().is_bystander(node)) {
            match self.picked.binary_search(&node) {
                Ok(index) => _ = self.picked.remove(index),
                Err(index) => self.picked.insert(index, node),
            }
        }
        is_active
    }

    pub(super) fn view_hint(&self, stage: &Props) -> Html {
        let Some(tool) = stage.tool else { return Html::default() };
        let done = html! {
            <button type="button" class="icon-button tool-done"
                aria-label={words::plain("page-tool-done")}
                onclick={stage.send.reform(|_| UserAction::PickTool(None))}>
                { icon(Icon::Close) }
            </button>
        };
        if tool != Tool::Cut {
            let hint = words::plain(tools::hint(tool));
            return html! { <p class="tool-hint"><span>{ hint }</span>{ done }</p> };
        }
        let (props, picked) = (stage.clone(), self.picked.clone());
        let count = picked.len();
        let names = strokes::describe_side(&picked, &stage.lab.names());
        let members: usize = sides::current(&stage.lab).iter().map(Vec::len).sum();
        let (class, label) = match count {
            0 => ("split", words::plain("page-split-in-half")),
            _ => ("split primary-button", words::say("page-cut-off", &[("count", count.into())])),
        };
        let onclick = move |event: MouseEvent| {
            tools::focus_nodes(&event);
            match count {
                0 => sides::split_in_half(&props),
                _ => sides::cut_off(&props, &picked),
            }
        };
        let list =
            stage.send.reform(|_: MouseEvent| UserAction::ShowDialog(Some(Dialog::Partition)));
        html! {
            <p class="tool-hint">
                <span>{ words::plain(tools::hint(tool)) }</span>
                <button type="button" {class} disabled={count.max(1) >= members} {onclick}>
                    { label }
                </button>
                <button type="button" class="text-button" onclick={list}>
                    { words::plain("page-choose-sides") }
                </button>
                { done }
                <span class="visually-hidden" aria-live="polite">
                    { (count > 0).then(|| words::say("page-picked", &[("nodes", names.into())])) }
                </span>
            </p>
        }
    }
}
