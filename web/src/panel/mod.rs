//! The panels in the tabs, and the state on a card.
//! A panel sends actions, and never knows a dialog or the page that it is on.

pub(crate) mod run_data;
pub(crate) mod data_centres;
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
use crate::base::words;
use crate::chrome::Permissions;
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
    pub(crate) may: Permissions,
    /// Whether the list of events has every message and timer.
    pub(crate) shows_every_event: bool,
    pub(crate) send: Callback<UserAction>,
}

/// The end of the tab *Events*: the state of its switch if it has one, and *Write this down*.
pub(crate) fn events_footer(
    shows_all: Option<bool>,
    may: Permissions,
    send: &Callback<UserAction>,
) -> Html {
    html! {
        <div class="events-footer">
            if let Some(checked) = shows_all {
                <label>
                    <input type="checkbox" {checked}
                        onchange={send.reform(move |_| UserAction::ShowEveryEvent(!checked))} />
                    { words::plain("page-events-all") }
                </label>
            }
            if may.write_down {
                <button type="button" class="text-button write-down"
                    onclick={send.reform(|_: MouseEvent| UserAction::WriteDown)}>
                    { words::plain("page-script-write-down") }
                </button>
            }
        </div>
    }
}

/// *Can this break?*, if it is offered.
pub(crate) fn search_button(is_offered: bool, send: &Callback<UserAction>) -> Html {
    html! {
        <button type="button" class="to-search" hidden={!is_offered}
            onclick={send.reform(|_: MouseEvent| UserAction::ask_if_it_breaks())}>
            { words::plain("page-can-this-break") }
        </button>
    }
}

/// The classes of an event in a list.
pub(crate) fn event_row_classes(row: &EventRow) -> Classes {
    classes!("event", row.mark.map(milestone_class))
}
