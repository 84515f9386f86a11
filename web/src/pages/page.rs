//! What the page of a run and the page of a swarm do alike: they open scenarios, keep the address,
//! show warnings and answer the page that embeds them.

use super::open_from_address::leave_page;
use super::{left_runs, page_turn, swarm};
use crate::actions::scenario_request::{OpeningStatus, ScenarioRequest};
use crate::actions::user_actions::{Dialog, Panel, UserAction};
use crate::actions::{course_place, handover};
use crate::base::words::join_sentences;
use crate::browser::address_bar::AddressBar;
use crate::browser::history;
use crate::browser::page_url::{self, ViewOptions};
use crate::browser::unsaved_work::{self, Unsaved};
use crate::course;
use crate::dialog::OpenDialog;
use crate::opening::host_page::{HostPage, ReceivedRequest};
use crate::opening::scenario_loading::{open_request, request_fragment, unknown_part};
use crate::state::column::Column;
use faultline_scenario::Scenario;
use faultline_session::Command;
use faultline_wasm::host_message::{HostRequest, MessageToHost};
use yew::Callback;

/// The state that both pages have.
pub(super) struct CommonState {
    /// Created once: with a new callback each time, every panel would be redrawn on every change.
    pub(super) send: Callback<UserAction>,
    pub(super) banner: Option<String>,
    pub(super) dialog: OpenDialog,
    pub(super) column: Column,
    /// Another scenario that is being loaded, or could not be.
    pub(super) opening: OpeningStatus,
    pub(super) address_bar: AddressBar,
    pub(super) host_page: Option<HostPage>,
    /// The command with which the run goes on when its slide is shown again.
    left_playing: Option<Command>,
}

impl CommonState {
    /// The state of a new page. From now on the messages of an embedding page go to it.
    pub(super) fn new(
        view_options: &ViewOptions,
        banner: Option<String>,
        send: Callback<UserAction>,
        on_address_due: Callback<()>,
        on_host_message: Callback<ReceivedRequest>,
    ) -> Self {
        Self {
            host_page: HostPage::connect(on_host_message, send.clone(), swarm::load),
            send,
            banner,
            dialog: OpenDialog::default(),
            column: Column::at_start(view_options),
            opening: OpeningStatus::Hidden,
            address_bar: AddressBar::new(view_options.embed, on_address_due),
            left_playing: None,
        }
    }

    /// The command for a run whose slide is shown or left. `playing` is the one that lets a run go
    /// on which is playing.
    pub(super) fn follow_slide(
        &mut self,
        is_shown: bool,
        playing: Option<Command>,
    ) -> Option<Command> {
        if is_shown {
            return self.left_playing.take();
        }
        self.left_playing = Some(playing?);
        Some(Command::Pause)
    }
}

/// One of the two pages.
pub(super) trait Page {
    /// Which kind of scenario it shows. For the other kind it gives way to the other page.
    const SHOWS_SWARMS: bool;

    fn common(&mut self) -> &mut CommonState;

    /// The fragment of a link to what the page shows; `None` if the address stays as it is.
    fn fragment(&self) -> Option<String>;

    /// Whether the user has changed the run since it was opened.
    fn is_changed(&self) -> bool;

    /// Whether someone else has made the run.
    fn is_received(&self) -> bool {
        false
    }

    /// Replaces the run by that of another scenario. If the scenario is invalid, nothing changes
    /// and the banner says why. Returns whether it was replaced.
    fn replace(&mut self, scenario: Result<Scenario, String>, view_options: &ViewOptions) -> bool;

    /// Called when the scenario of a request has replaced the run.
    fn opened(&mut self, _request: &ScenarioRequest, _view_options: &ViewOptions) {}

    /// Opens a dialog, behind which the run pauses, or closes the open one.
    fn show_dialog(&mut self, dialog: Option<Dialog>);

    /// Carries out a request of the embedding page.
    fn execute(&mut self, request: HostRequest, view_options: &ViewOptions) -> MessageToHost;

    /// Answers a message of the embedding page.
    fn handle_message(&mut self, message: ReceivedRequest, view_options: &ViewOptions) {
        let loads = matches!(message.request, HostRequest::Load { .. });
        let reply = match message.opens_place {
            Some(open) => {
                self.common().send.emit(open);
                MessageToHost::Reply
            }
            None => self.execute(message.request, view_options),
        };
        // The host decides what its frame shows.
        if loads && matches!(reply, MessageToHost::Reply) {
            left_runs::change(Vec::clear);
        }
        if let Some(host_page) = self.common().host_page.as_ref().filter(|_| message.is_answered) {
            host_page.reply(reply, message.id);
        }
    }

    /// A key of a clicker has led beyond the story, or there is none.
    fn leave_story(&mut self, forward: bool) {
        if !course::turn_page(forward, &self.common().send.clone()) {
            page_turn::pass_to_host(if forward { "PageDown" } else { "PageUp" });
        }
    }

    /// Shows an error or a warning. It closes the open dialog, which would cover the banner.
    fn warn(&mut self, text: String) {
        self.common().banner = Some(text);
        self.show_dialog(None);
    }

    /// Writes what the page shows into the address. Returns whether there is a warning to show.
    fn update_address(&mut self) -> bool {
        let fragment = course_place::fragment().or_else(|| self.fragment());
        history::note_received(self.is_received());
        let warning = self.common().address_bar.update(fragment.as_deref());
        self.note_unsaved_run();
        let warned = warning.is_some();
        if warned {
            self.common().banner = warning;
        }
        warned
    }

    /// Has the browser ask before it leaves a changed run that is too long for the address.
    fn note_unsaved_run(&mut self) {
        let is_unsaved = !self.common().address_bar.holds_run() && self.is_changed();
        unsaved_work::set(Unsaved::Run, is_unsaved);
    }

    /// Writes a change that the user has made into the address, so that a reload keeps it. Returns
    /// whether there is a warning to show.
    fn keep_change(&mut self) -> bool {
        self.common().address_bar.note_change() && self.update_address()
    }

    /// Begins to load a scenario. The open dialog closes now and not when the scenario arrives:
    /// what the user opens while it loads stays open.
    fn request(&mut self, mut request: ScenarioRequest) {
        left_runs::add_script(&mut request);
        self.common().opening = OpeningStatus::Hidden;
        self.show_dialog(None);
        open_request(request, swarm::load, self.common().send.clone());
    }

    /// Shows that a scenario is being loaded, or could not be.
    fn show_opening(&mut self, status: OpeningStatus) {
        match &status {
            OpeningStatus::Failed(request) => {
                // A file is not in the address, and would not open after a reload.
                if !self.is_changed() && !request.is_file() {
                    page_url::reload_if_updated(&request_fragment(request));
                }
                self.common().banner = None;
                self.show_dialog(None);
            }
            OpeningStatus::Hidden => self.common().address_bar.follow_run(),
            OpeningStatus::NoScript(_) => self.common().banner = None,
            OpeningStatus::Slow(_) => {}
        }
        self.common().opening = status;
    }

    /// Opens a scenario that has been loaded, and with it the open dialog and this panel.
    fn arrive(
        &mut self,
        request: &ScenarioRequest,
        scenario: Result<Scenario, String>,
        panel: Option<Panel>,
        view_options: &ViewOptions,
    ) {
        self.common().opening = OpeningStatus::Hidden;
        if scenario.is_ok() {
            handover::keep(self.common().dialog.get(), panel, request);
        }
        if request.adds_to_history {
            // The browser's back button returns to the run as it is now.
            self.update_address();
        } else if scenario.is_ok() {
            self.common().address_bar.follow_run();
        } else {
            self.common().address_bar.leave_alone();
        }
        match scenario {
            Ok(scenario) if scenario.is_swarm() != Self::SHOWS_SWARMS => {
                if request.adds_to_history && !view_options.embed {
                    page_url::push_fragment(&request_fragment(request));
                }
                leave_page(&self.common().send, scenario, view_options, request);
            }
            Ok(_) => {
                self.open_here(request, scenario, view_options);
                handover::carry_out(&self.common().send);
            }
            Err(_) => self.open_here(request, scenario, view_options),
        }
    }

    /// Opens a scenario of the page's own kind, or says why it is invalid.
    fn open_here(
        &mut self,
        request: &ScenarioRequest,
        scenario: Result<Scenario, String>,
        view_options: &ViewOptions,
    ) {
        let opened = self.replace(scenario, view_options);
        if opened {
            course_place::enter(request.course.as_ref());
            self.opened(request, view_options);
        }
        let common = self.common();
        common.banner = join_sentences([common.banner.take(), unknown_part(request)]);
        common.column.close();
        if opened && request.adds_to_history {
            let own = self.fragment().filter(|_| request.course.is_none());
            let fragment = own.unwrap_or_else(|| request_fragment(request));
            self.common().address_bar.push(&fragment);
        }
    }
}

/// The classes of the page while the playground has the place of the story.
pub(super) fn playground_class(view_options: &ViewOptions, column: Column) -> String {
    view_options.class() + " with-playground" + column.class(view_options)
}

/// The classes of the page, from which the style sheets know what to show.
pub(super) fn page_class(view_options: &ViewOptions, column: Column, has_story: bool) -> String {
    view_options.class() + if has_story { " with-story" } else { "" } + column.class(view_options)
}
