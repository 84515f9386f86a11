//! The dialogs that open over the page of a run.

use super::command_palette::{self, CommandPalette};
use super::damage::DamageDialog;
use super::help::Help;
use super::legend::Legend;
use super::menus::{self, MenuPage, Subject};
use super::partition::Partition;
use super::share::{self, Share, TourTargets};
use crate::actions::keyboard_shortcuts::SHORTCUTS;
use crate::actions::user_actions::{Dialog, UserAction};
use crate::base::words;
use crate::figure::footer::file_title;
use crate::opening::local_files;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use faultline_session::saved;
use yew::prelude::*;

/// The page under it.
pub(crate) struct OverlayProps<'a> {
    pub(crate) lab: &'a LabHandle,
    pub(crate) view_version: ViewVersion,
    /// Whether the page shows the run, and not the map, a still figure or a question.
    pub(crate) shows_run: bool,
    /// The protocol whose tour is open. A tour takes none of the lab's commands, and may show a run
    /// of another protocol.
    pub(crate) tour: Option<&'static str>,
    /// What *Share* offers of that tour.
    pub(crate) tour_targets: &'a dyn Fn() -> Option<TourTargets>,
    /// Whether the run is the whole page, and not a part of a text.
    pub(crate) is_lab: bool,
    /// Whether it is the first screen.
    pub(crate) is_first: bool,
    /// Whether *Compare* has the place of the stage.
    pub(crate) is_comparing: bool,
    /// Whether the user may change the run.
    pub(crate) editable: bool,
    /// Whether single keys are shortcuts.
    pub(crate) shortcuts: bool,
    pub(crate) send: &'a Callback<UserAction>,
}

/// The functions that the page calls once they are loaded.
pub(crate) struct OverlaysChunk {
    pub(crate) dialog: fn(Dialog, &OverlayProps<'_>) -> Html,
    /// Saves the run as a file, with the story that is being written about it, or says why not.
    pub(crate) save: fn(&LabHandle) -> Result<(), String>,
}

pub(super) static OVERLAYS: OverlaysChunk = OverlaysChunk { dialog, save };

fn dialog(dialog: Dialog, page: &OverlayProps<'_>) -> Html {
    super::add_texts();
    let (lab, send) = (page.lab.clone(), page.send.clone());
    match dialog {
        Dialog::Share => {
            let tour = (page.tour_targets)();
            let subject = Callback::from(move |()| share::Subject::of_session(&lab, tour.clone()));
            let title = page.lab.read(|session| session.timeline().title().to_owned());
            html! { <Share key={page.view_version.epoch} {subject} {title} {send} /> }
        }
        Dialog::Help => html! {
            <Help keys={&SHORTCUTS[..]} shortcuts={page.shortcuts} {send}
                manual={super::manual::page_about(page.lab, page.shows_run)}>
                if page.shows_run {
                    <Legend key={page.view_version.epoch} {lab} />
                }
            </Help>
        },
        Dialog::CommandPalette => {
            let (shows_run, editable) = (page.shows_run && page.tour.is_none(), page.editable);
            let has_run = page.shows_run;
            let entries = Callback::from(move |()| {
                let mut entries: Vec<_> = match shows_run {
                    true => command_palette::palette_entries(&lab, editable),
                    false => command_palette::other_pages().collect(),
                };
                if has_run {
                    entries.extend(command_palette::write_down_entry());
                }
                entries
            });
            html! { <CommandPalette {entries} {send} /> }
        }
        Dialog::Library | Dialog::Systems | Dialog::Create | Dialog::Menu => {
            let open_scenario = lab.read(|it| {
                (page.tour.unwrap_or(it.timeline().protocol()), it.timeline().title().to_owned())
            });
            let subject = if page.is_first {
                Subject::FirstScreen
            } else if !page.is_lab {
                Subject::Text
            } else if page.is_comparing {
                Subject::Comparison
            } else if !page.shows_run {
                Subject::Question
            } else if lab.has_program() || lab.read(|session| session.timeline().is_prerecorded()) {
                Subject::OwnWork
            } else {
                Subject::Run
            };
            let (editable, send) = (page.editable, page.send);
            let manual = super::manual::page_about(page.lab, page.shows_run);
            menus::view(dialog, MenuPage { open_scenario, subject, editable, manual, send })
        }
        Dialog::Offline => super::offline::dialog(send),
        Dialog::Damage(node) => html! { <DamageDialog {lab} {node} {send} /> },
        Dialog::Partition => html! { <Partition {lab} {send} /> },
    }
}

fn save(lab: &LabHandle) -> Result<(), String> {
    if let Some(json) = lab.read(faultline_guests::recording::to_json) {
        let name = lab
            .read(|session| local_files::file_name(session.timeline().title(), ".recording.json"));
        return local_files::save(&name, &json).ok_or_else(|| words::plain("page-cannot-save"));
    }
    let scenario = lab.read(|session| saved::scenario(session.timeline()));
    let title = file_title(&scenario.protocol, &scenario.title);
    let name = local_files::file_name(&title, ".faultline.json");
    local_files::save(&name, &scenario.to_json()).ok_or_else(|| words::plain("page-cannot-save"))
}
