//! The colour theme: light, dark, high contrast, or the same as the system.

use crate::browser::browser_storage::{StorageKey, load_setting, save_setting};
use faultline_wasm::view_options::ViewOptions;
use gloo::utils::document_element;

/// A theme.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum Theme {
    /// The same as the system.
    #[default]
    Auto,
    Light,
    Dark,
    /// Dark, with all text and outlines in strong colours.
    Contrast,
}

impl Theme {
    /// The theme with this name.
    fn named(name: &str) -> Option<Self> {
        [Self::Auto, Self::Light, Self::Dark, Self::Contrast]
            .into_iter()
            .find(|theme| theme.name() == name)
    }

    /// Its name in links and style sheets.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Auto => "auto",
            Self::Light => "light",
            Self::Dark => "dark",
            Self::Contrast => "contrast",
        }
    }

    /// The theme that the address asks for, or else the one that the user chose last.
    pub(crate) fn initial(view_options: &ViewOptions) -> Self {
        let saved = || Self::named(&load_setting(StorageKey::Theme)?);
        view_options.theme.and_then(Self::named).or_else(saved).unwrap_or_default()
    }

    /// Switches the page to the next theme and remembers the choice.
    pub(crate) fn switch_to_next(self) -> Self {
        let next = match self {
            Self::Auto => Self::Light,
            Self::Light => Self::Dark,
            Self::Dark => Self::Contrast,
            Self::Contrast => Self::Auto,
        };
        next.apply();
        // Without storage the choice lasts until the user leaves the page.
        let _ = save_setting(StorageKey::Theme, next.name());
        next
    }

    /// Switches the page to this theme.
    pub(crate) fn apply(self) {
        // Fails only for invalid attribute names.
        let _ = document_element().set_attribute("data-theme", self.name());
    }
}
