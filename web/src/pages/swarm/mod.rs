//! The page of a swarm of up to a million nodes: one cell for each node, a chart of how many nodes
//! are in each role, and the counts. It knows no protocol.
//!
//! Swarms have a page of their own because they record no single events: there is no inspector, no
//! link and no cause to show. This page is a chunk of the program, loaded for the first swarm.

mod chart;
mod chunk;
mod change;
mod column;
mod counts_panel;
mod explanation;
mod figure;
mod frame_loop;
mod host_page;
mod painter;
mod playback_controls;
mod open_scenario;
mod slider;
mod tabs;
mod view;

use crate::actions::user_actions::{Dialog, UserAction};
use crate::actions::{course_place, handover};
use crate::base::words::{self, join_sentences};
use crate::browser::browser_storage::{set_shortcuts_enabled, shortcuts_enabled};
use crate::browser::full_screen::{is_full_screen, toggle_full_screen};
use crate::browser::mount_page;
use crate::browser::page_url::{self, ViewOptions};
use crate::browser::tab_title;
use crate::browser::viewport_observer::ViewportObserver;
use crate::course;
use crate::glossary;
use crate::opening::host_page::ReceivedRequest;
use crate::opening::scenario_loading::request_fragment;
use crate::pages::listen::listen;
use crate::pages::page::{CommonState, Page};
use crate::pages::page_turn::pass_to_host;
use crate::state::lab_handle::is_change;
use crate::state::memory::Memory;
use crate::state::playable::Playable;
use crate::state::shown_run;
use faultline_analysis::swarm::SwarmSession;
use faultline_explain::playground::ControlRow;
use faultline_explain::settings::{Setting, SettingRow};
use faultline_kernel::Time;
use faultline_scenario::Scenario;
use faultline_session::{Command, difference_to_saved_run};
use gloo::events::EventListener;
use gloo::render::AnimationFrame;
use painter::CellPainter;
use std::cell::{OnceCell, RefCell};
use std::pin::Pin;
use std::rc::Rc;
use std::sync::Once;
use yew::html::Scope;
use yew::prelude::*;

/// The speeds on offer, in slices per second.
const SPEEDS: [f64; 6] = [0.5, 1.0, 3.0, 10.0, 30.0, 100.0];

/// What the page starts with.
#[derive(Properties)]
pub(crate) struct SwarmPageProps {
    /// Taken out when the page is created: a session cannot be cloned.
    swarm: Rc<RefCell<Option<SwarmSession>>>,
    view_options: ViewOptions,
    banner: Option<String>,
}

impl PartialEq for SwarmPageProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.swarm, &other.swarm)
    }
}

/// The state of the page and the session of the swarm.
pub(crate) struct SwarmPage {
    common: CommonState,
    link: Scope<Self>,
    swarm: SwarmSession,
    painter: CellPainter,
    /// The slider for the size, which is looked up once for each scenario.
    size_control: OnceCell<Option<ControlRow>>,
    /// The other sliders.
    knob_controls: OnceCell<Vec<ControlRow>>,
    /// Rises with every scenario that is opened.
    epoch: u32,
    /// What the parts of the page remember about the swarm.
    memory: Memory,
    /// The revision of the session that was drawn last.
    drawn_revision: u64,
    shortcuts: bool,
    /// Whether the words of the story can be explained.
    glossary: bool,
    /// Called with a setting and the value that the user wants.
    change_setting: Callback<(SettingRow, u64)>,
    change: Option<change::SwarmChange>,
    /// The setting whose value was refused, and why.
    refused: Option<(Setting, String)>,
    last_frame_ms: Option<f64>,
    frame: Option<AnimationFrame>,
    /// Whether the run waits for a click on the start button.
    waits_for_click: bool,
    visible: bool,
    _visibility: Option<ViewportObserver>,
    _listeners: Vec<EventListener>,
}

/// What happens to the page.
pub(crate) enum Msg {
    /// The user does something.
    UserAction(UserAction),
    /// The browser is about to draw a frame, at this time in milliseconds.
    Frame(f64),
    /// It is time to update the address.
    AddressDue,
    /// The page scrolls into view, or out of it.
    Visibility(bool),
    /// The window has another size, or the system another theme.
    StyleChanged,
    /// The embedding page has sent a message.
    HostMessage(ReceivedRequest),
    /// The glossary has been fetched.
    GlossaryLoaded,
    /// The user gives a setting another value.
    ChangeSetting(SettingRow, u64),
    /// The user splits the swarm. The input names half of the nodes, so it is made only then.
    Split,
    /// The user presses the protocol's button.
    Request,
    /// The user moves the slider with this id.
    Slide(&'static str, u64),
    /// The user wants the swarm as it was opened.
    StartAgain,
}

/// Puts the page of a swarm in the place of the current one.
///
/// # Errors
/// Why the swarm does not open. Then nothing changes.
pub(crate) async fn show(
    scenario: Scenario,
    view_options: ViewOptions,
    banner: Option<String>,
) -> Result<(), String> {
    let shown = chunk::render(Box::new(PageStart { scenario, view_options, banner })).await;
    shown.expect("a scenario is opened after what it needs is loaded")
}

/// Loads the chunk with this page; `false` if that fails.
pub(crate) fn load() -> Pin<Box<dyn Future<Output = bool>>> {
    Box::pin(async { chunk::load().await.is_ok() })
}

/// What the page is made of.
struct PageStart {
    scenario: Scenario,
    view_options: ViewOptions,
    banner: Option<String>,
}

fn render(start: PageStart) -> Result<(), String> {
    let PageStart { scenario, view_options, banner } = start;
    let difference = difference_to_saved_run(&scenario).unwrap_or_default();
    let banner = join_sentences([banner, difference]);
    let mut swarm = open_swarm(scenario, &view_options)?;
    swarm.start(&view_options, view_options.plays_without_reader())?;
    static STYLES: Once = Once::new();
    STYLES.call_once(|| {
        crate::widgets::run_data::add_styles();
        // Without them the page is ugly, and still says everything.
        let _ = mount_page::add_styles(include_str!("styles.css"));
        words::add(include_str!(concat!(env!("OUT_DIR"), "/swarm.txt")));
    });
    crate::dialog::add_texts();
    crate::playground::panel::add_styles_and_texts();
    crate::playground::controls::add_styles();
    let swarm = Rc::new(RefCell::new(Some(swarm)));
    mount_page::replace::<SwarmPage>(SwarmPageProps { swarm, view_options, banner });
    Ok(())
}

/// Opens a swarm. A page that does not show stories is not stopped by them.
fn open_swarm(scenario: Scenario, view_options: &ViewOptions) -> Result<SwarmSession, String> {
    let mut swarm = SwarmSession::open(scenario).map_err(|error| error.to_string())?;
    if view_options.has_story() {
        swarm.tell_story();
    }
    Ok(swarm)
}

/// The moment at which the page opens the swarm.
fn start_time(view_options: &ViewOptions) -> Time {
    Time(view_options.at_ms.unwrap_or(0).saturating_mul(1_000))
}

impl Component for SwarmPage {
    type Message = Msg;
    type Properties = SwarmPageProps;

    fn create(ctx: &Context<Self>) -> Self {
        let SwarmPageProps { swarm, view_options, banner } = ctx.props();
        let link = ctx.link();
        let common = CommonState::new(
            view_options,
            banner.clone(),
            link.callback(Msg::UserAction),
            link.callback(|()| Msg::AddressDue),
            link.callback(Msg::HostMessage),
        );
        let mut listeners = Vec::from(listen(common.send.clone()));
        listeners.extend(frame_loop::watch_style_changes(&link.callback(|()| Msg::StyleChanged)));
        Self {
            common,
            link: link.clone(),
            swarm: swarm.borrow_mut().take().expect("Yew creates this component only once"),
            painter: CellPainter::default(),
            size_control: OnceCell::new(),
            knob_controls: OnceCell::new(),
            epoch: 0,
            memory: Memory::default(),
            drawn_revision: 0,
            shortcuts: shortcuts_enabled(),
            glossary: false,
            change: None,
            change_setting: link.callback(|(row, value)| Msg::ChangeSetting(row, value)),
            refused: None,
            last_frame_ms: None,
            frame: None,
            waits_for_click: view_options.start_on_click,
            visible: true,
            _visibility: ViewportObserver::watch(link.callback(Msg::Visibility)),
            _listeners: listeners,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Frame(now) => return self.on_frame(ctx, now),
            Msg::AddressDue => return self.update_address(),
            Msg::Visibility(visible) => {
                self.visible = visible;
                self.last_frame_ms = None;
            }
            Msg::GlossaryLoaded => self.glossary = true,
            Msg::ChangeSetting(row, value) => {
                self.change_setting(&row, value, &ctx.props().view_options);
            }
            Msg::Request => self.make_request(),
            Msg::Slide(id, value) => self.slide(id, value, &ctx.props().view_options),
            Msg::StartAgain => self.start_again(),
            Msg::Split => {
                let split = UserAction::Do(Command::Intervene(self.swarm.split_in_half()));
                return Component::update(self, ctx, Msg::UserAction(split));
            }
            Msg::StyleChanged => self.painter.invalidate(),
            Msg::UserAction(action) if !action.is_allowed(&ctx.props().view_options) => {
                self.warn(words::plain("page-only-shows"));
            }
            Msg::UserAction(action)
                if course_place::withholds(&action, self.swarm.waits_for_answer()) =>
            {
                self.warn(words::plain("page-graded-withheld"));
            }
            Msg::UserAction(action) => self.act(action, &ctx.props().view_options),
            Msg::HostMessage(message) => self.handle_message(message, &ctx.props().view_options),
        }
        self.waits_for_click = self.waits_for_click && !self.swarm.playing();
        self.request_frame(ctx);
        self.common.address_bar.schedule_update();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        html! {
            <>
                { course::bar(&self.common.send) }{ super::way_back::view(&self.common.send) }
                { self.view_page(&ctx.props().view_options) }
            </>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        self.painter.paint(&self.swarm);
        if course_place::open().is_none() {
            tab_title::name_run(self.swarm.protocol(), self.swarm.title());
        }
        if first {
            self.request_frame(ctx);
            handover::carry_out(&self.common.send);
            if self.swarm.has_story() {
                glossary::fetch_later(true, ctx.link().callback(|()| Msg::GlossaryLoaded));
            }
        }
        course::swarm_was_drawn(&self.swarm, &self.memory);
    }

    fn destroy(&mut self, _: &Context<Self>) {
        shown_run::set_swarm(None);
    }
}

impl SwarmPage {
    fn turn_page(&mut self, forward: bool) {
        if !self.turn(forward) {
            self.leave_story(forward);
        }
    }

    /// Goes on or back in the story. Returns whether there is anything to go to.
    fn turn(&mut self, forward: bool) -> bool {
        self.swarm.turn(forward).unwrap_or_else(|error| {
            self.warn(error.to_string());
            true
        })
    }

    fn act(&mut self, action: UserAction, view_options: &ViewOptions) {
        match action {
            UserAction::Do(Command::Undo) if !self.swarm.can_undo() && handover::can_undo() => {
                handover::undo(&self.common.send);
            }
            UserAction::Do(command) => self.command(command),
            UserAction::PlayOrPause => {
                let command = if self.swarm.playing() { Command::Pause } else { Command::Play };
                self.go_on(command, self.waits_for_click && view_options.plays_without_reader());
            }
            UserAction::ChangeSpeed(by) => self.change_speed(by),
            UserAction::TurnPage(forward) => self.turn_page(forward),
            UserAction::TurnStory(forward) => _ = self.turn(forward),
            UserAction::Slide(is_shown) => {
                let command = self.common.follow_slide(is_shown, self.swarm.playing_command());
                let plays_on = matches!(command, Some(Command::Play));
                command.into_iter().for_each(|it| self.go_on(it, self.swarm.plays_through()));
                if plays_on {
                    self.swarm.rest_at_step();
                }
            }
            UserAction::Escape if is_full_screen() => toggle_full_screen(),
            UserAction::Escape if self.common.column.opened().is_none() => pass_to_host("Escape"),
            UserAction::Escape => _ = self.common.column.go_back(),
            UserAction::ShowPanel(panel) => self.common.column.show(panel),
            UserAction::Request(request) => self.request(request),
            UserAction::Open(request, scenario) => self.open(&request, *scenario, view_options),
            UserAction::ShowOpening(status) => self.show_opening(status),
            UserAction::Ask(question) => self.ask(&question.unwrap_or_default()),
            UserAction::OpenPlayground => self.open_playground(),
            UserAction::OpenStories => self.open_stories(),
            UserAction::SetTitle(title) => self.set_title(&title),
            UserAction::Save => self.save(),
            UserAction::WriteDown => self.refuse_writing(),
            UserAction::FullScreen => toggle_full_screen(),
            UserAction::ChooseTheme(theme) => {
                theme.choose();
                self.painter.invalidate();
            }
            UserAction::Shortcuts(enabled) => {
                self.shortcuts = enabled;
                set_shortcuts_enabled(enabled);
            }
            UserAction::Banner(Some(text)) | UserAction::Say(text) => self.warn(text),
            UserAction::Banner(None) => self.common.banner = None,
            UserAction::ShowChange(_) => self.change = None,
            UserAction::Reload(request) => page_url::reload_with(&request_fragment(&request)),
            // These need single nodes, messages or events.
            UserAction::ShowDialog(Some(Dialog::Damage(_) | Dialog::Partition))
            | UserAction::DoAll(_)
            | UserAction::Select(_)
            | UserAction::CloseMenu
            | UserAction::Inspect(_)
            | UserAction::TimeOut(_)
            | UserAction::Rename(_)
            | UserAction::PickTool(_)
            | UserAction::Explain(_)
            | UserAction::ExplainCurrent
            | UserAction::ExplainRule(_)
            | UserAction::PlayOn
            | UserAction::TryValue(_)
            | UserAction::ShowView(_)
            | UserAction::Set(..)
            | UserAction::Change(_)
            | UserAction::ShowBeside(_)
            | UserAction::RunReplaced
            | UserAction::PlayInstead(_)
            | UserAction::UseStage => {}
            UserAction::Redraw => self.painter.invalidate(),
            UserAction::ShowDialog(dialog) => self.show_dialog(dialog),
        }
    }

    fn set_title(&mut self, title: &str) {
        self.swarm.set_title(title);
        self.keep_change();
    }

    fn command(&mut self, command: Command) {
        let is_change = is_change(&command);
        self.go_on(command, false);
        if is_change {
            self.change = None;
            self.keep_change();
        }
    }

    fn go_on(&mut self, command: Command, through: bool) {
        if let Err(reason) = self.swarm.go_on(command, through) {
            self.warn(reason);
        }
    }
}
