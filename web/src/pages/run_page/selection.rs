//! What a click selects, and what Escape closes.

use super::RunPage;
use super::screen::Layout;
use crate::actions::user_actions::{Selection, Tab, Tool};
use crate::base::lab::{Command, Condition, Input, NodeId};
use crate::browser::page_url::ViewOptions;
use crate::concepts;
use crate::pages::page_turn::pass_to_host;

/// Up to this width, in pixels, the style sheets lay an open panel over the picture.
const NARROW_WIDTH_MAX: i32 = 700;

impl RunPage {
    pub(super) fn select(&mut self, selection: Option<Selection>) {
        self.selection = selection;
        // An author keeps clicking on the picture, so the editor closes only where it covers that.
        let keeps_editor = self.common.open_tab == Some(Tab::Story)
            && gloo::utils::body().client_width() > NARROW_WIDTH_MAX;
        if selection.is_none() && !keeps_editor {
            self.common.open_tab = None;
        }
        // The user could not press a button beside a message that keeps moving.
        if matches!(selection, Some(Selection::Message(_))) {
            self.command(Command::Pause);
        }
    }

    pub(super) fn selected_node(&self) -> Option<NodeId> {
        if let Some(Selection::Node(node)) = self.selection { Some(node) } else { None }
    }

    pub(super) fn click_node(&mut self, node: NodeId, options: &ViewOptions) {
        // A figure has no toolbar, except during a task.
        let crashes = self.layout(options) == Layout::Figure
            && options.has_tools()
            && self.lab.read(|session| session.task().is_none() && !session.is_recording());
        let condition = self
            .lab
            .read(|session| session.scene().nodes.get(node.index()).map(|node| node.condition));
        let input = match self.tool.or(crashes.then_some(Tool::Crash)) {
            Some(Tool::Crash) if condition == Some(Condition::Down) => Input::Restart { node },
            Some(Tool::Crash) => Input::Crash { node },
            Some(Tool::Request) if concepts::send_request(node) => return,
            Some(Tool::Request) => Input::request(node, None),
            Some(Tool::Cut | Tool::Timeout) | None => {
                let clicked = Some(Selection::Node(node));
                return self.select(if self.selection == clicked { None } else { clicked });
            }
        };
        self.command(Command::Intervene(input));
    }

    /// Closes one thing: the active tool, the answer to *Why?*, the open panel or the selection.
    /// If nothing is open, the page that embeds this one gets the key.
    pub(super) fn escape(&mut self) {
        self.escape_count += 1;
        let closed = self.tool.take().is_some()
            || self.why.take().is_some()
            || self.common.open_tab.take().is_some();
        if !closed && self.selection.take().is_none() {
            pass_to_host("Escape");
        }
    }
}
