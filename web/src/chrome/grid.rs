//! Which slots the page's grid has. That alone decides the stage's rectangle, so it depends on
//! nothing but the host, its options, and whether an editor is open.

use super::Host;
use faultline_wasm::view_options::{ShownControls, ViewOptions};

/// The slots around the stage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Grid {
    pub(crate) side: Side,
    pub(crate) has_tools: bool,
    pub(crate) has_time: bool,
}

/// The slot of the guide and the tabs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Side {
    /// The options name nothing that is said.
    Absent,
    /// One sentence below the stage.
    Line,
    /// A column, or on a phone a sheet.
    Column,
    /// A wider one, for an editor.
    Editor,
    /// A caption with its controls, below the stage.
    Caption,
}

impl Grid {
    pub(super) fn of(options: &ViewOptions, host: Host, has_editor: bool) -> Self {
        let panels = options.panels;
        let side = match host {
            // An editor is presented as it is.
            Host::Present | Host::Page | Host::Frame if has_editor => Side::Editor,
            Host::Present | Host::Figure => Side::Caption,
            _ if panels.captions || panels.playground || panels.has_column() => Side::Column,
            _ if panels.sentence => Side::Line,
            _ => Side::Absent,
        };
        let has_rows = side != Side::Caption;
        Self {
            side,
            has_tools: has_rows && options.has_tools(),
            has_time: has_rows && options.controls != ShownControls::None,
        }
    }

    /// The slots around an example. Its text and its controls stay, whatever the options name.
    pub(super) fn in_text(options: &ViewOptions) -> Self {
        Self { side: Side::Column, has_tools: options.editable, has_time: true }
    }

    /// The classes by which `workspace.css` knows it.
    pub(crate) fn class(self) -> String {
        let side = match self.side {
            Side::Absent => " no-side",
            Side::Line => " no-side has-line",
            Side::Column => "",
            Side::Editor => " has-editor",
            Side::Caption => " no-side has-caption",
        };
        let tools = if self.has_tools { "" } else { " no-tools" };
        [side, tools, if self.has_time { "" } else { " no-time" }].concat()
    }
}
