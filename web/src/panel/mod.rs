//! The two panels of the column, *Details* and *Settings*.
//! A panel sends actions, and never knows a dialog or the page that it is on.

pub(crate) mod details;
pub(crate) mod events;
pub(crate) mod inspector;
mod bandwidth_fields;
pub(crate) mod properties;
mod recording;
pub(crate) mod request_form;
pub(crate) mod setting_field;
pub(crate) mod settings;
mod settings_filter;
pub(crate) mod side_effects;
pub(crate) mod change;

use crate::actions::user_actions::{Selection, UserAction};
use crate::state::lab_handle::{LabHandle, ViewVersion};
use crate::widgets::shared_widgets::milestone_class;
use faultline_scenario::EventRow;
use yew::prelude::*;

/// What a panel is given.
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) view_version: ViewVersion,
    pub(crate) selection: Option<Selection>,
    pub(crate) send: Callback<UserAction>,
}

/// The classes of an event in a list.
pub(crate) fn event_row_classes(row: &EventRow) -> Classes {
    classes!("event", row.mark.map(milestone_class))
}
