//! A run as a figure: below the picture there is one caption and one row of controls. Course pages
//! show it, and so does a projector.
//!
//! All of it is a chunk of the program. This file is the border: the first load calls nothing else.

pub(crate) mod footer;
pub(crate) mod of_run;
mod projector;

use crate::actions::user_actions::UserAction;
use crate::browser::chunk::chunk;
use crate::browser::full_screen::is_full_screen;
use crate::browser::page_url::ViewOptions;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use crate::widgets::playback_controls::PlaybackRefs;
use yew::prelude::*;

/// The classes of a page that is shown as a figure.
pub(crate) const PAGE_CLASS: &str = "page embed as-figure";

/// What the figure of a run is given.
pub(crate) struct Props<'a> {
    pub(crate) lab: &'a LabHandle,
    pub(crate) view_version: ViewVersion,
    pub(crate) options: &'a ViewOptions,
    pub(crate) playback_refs: &'a PlaybackRefs,
    pub(crate) send: &'a Callback<UserAction>,
}

/// Renders what is below the picture.
pub(crate) type View = fn(&Props<'_>) -> Html;

static VIEW: View = of_run::view;

chunk!(figure_view, crate::figure::VIEW, crate::figure::View);

/// Whether the address asks for a figure, or the user is presenting.
pub(crate) fn is_wanted(options: &ViewOptions) -> bool {
    options.is_figure() || is_full_screen()
}
