//! Which panel the column shows, and where its way back leads.

use crate::actions::user_actions::Panel;
use crate::browser::page_url::ViewOptions;

/// What the reader or the address has asked the column to show.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) struct Column {
    details: Details,
    /// The settings cover the details, which are there again afterwards.
    has_settings: bool,
    /// Whether the address names panels, so that every run begins with them.
    is_named: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Debug)]
enum Details {
    #[default]
    Closed,
    /// Shown where they fit beside the picture. A narrow page has only a button for them.
    Folded,
    Open,
}

impl Column {
    /// An address that names panels shows them from the start.
    pub(crate) fn at_start(options: &ViewOptions) -> Self {
        Self { is_named: options.details, ..Self::default() }.with_details(options.details)
    }

    /// The same, but if `are_needed` with details that cannot be closed.
    pub(crate) fn with_details(self, are_needed: bool) -> Self {
        let least = if are_needed { Details::Folded } else { Details::Closed };
        Self { details: self.details.max(least), ..self }
    }

    /// Opens a panel, or goes back from the one that is shown.
    pub(crate) fn show(&mut self, panel: Option<Panel>) {
        match panel {
            Some(Panel::Details) => self.details = Details::Open,
            None if !self.has_settings => self.details = Details::Closed,
            Some(Panel::Settings) | None => {}
        }
        self.has_settings = panel == Some(Panel::Settings);
    }

    /// Goes back from a panel that the reader has opened. Returns whether there was one.
    pub(crate) fn go_back(&mut self) -> bool {
        let was_open = self.opened().is_some();
        if was_open {
            self.show(None);
            *self = self.with_details(self.is_named);
        }
        was_open
    }

    /// On a narrow page the details make way for another pane below the picture.
    pub(crate) fn fold(&mut self) {
        self.details = self.details.min(Details::Folded);
    }

    pub(crate) fn has_details(self) -> bool {
        self.details != Details::Closed
    }

    pub(crate) fn shows_details(self) -> bool {
        self.shown() == Some(Panel::Details)
    }

    /// The panel that the reader has opened.
    pub(crate) fn opened(self) -> Option<Panel> {
        self.shown().filter(|panel| *panel == Panel::Settings || self.details == Details::Open)
    }

    /// That panel, or else folded details.
    pub(crate) fn shown(self) -> Option<Panel> {
        if self.has_settings {
            Some(Panel::Settings)
        } else {
            self.has_details().then_some(Panel::Details)
        }
    }

    /// Its classes for the page. Even without a panel, *Details* brings the playback controls.
    pub(crate) fn class(self, options: &ViewOptions) -> &'static str {
        match self.opened() {
            _ if self.shown().is_none() => "",
            _ if !options.panels.has_column() => " with-details",
            None => " with-details with-panel",
            Some(Panel::Details) => " with-details with-panel with-open-panel",
            Some(Panel::Settings) => " with-details with-panel with-open-panel with-settings",
        }
    }
}
