//! A swarm with what the page remembers about it.

use super::change::SwarmChange;
use super::painter::CellPainter;
use super::{Props, Swarm, SwarmHandle};
use crate::actions::early_keys::EarlyKeys;
use crate::actions::scenario_request::{Route, ScenarioRequest};
use crate::actions::user_actions::{Dialog, Tab, UserAction};
use crate::base::words;
use crate::browser::clock::now_ms;
use crate::browser::mount_page;
use crate::browser::page_url::ViewOptions;
use crate::chrome::Chrome;
use crate::course;
use crate::opening::host_page::HostPage;
use crate::panel::search_button;
use crate::state::lab_handle::next_number;
use crate::state::memory::Memory;
use crate::state::playable::Playable;
use crate::widgets::frame_loop::FrameOutcome;
use faultline_analysis::swarm::SwarmSession;
use faultline_explain::playground::ControlRow;
use faultline_explain::settings::{Setting, SettingRow};
use faultline_scenario::{Scenario, link};
use faultline_session::{Command, difference_to_saved_run};
use faultline_wasm::host_message::{HostRequest, MessageToHost};
use gloo::events::EventListener;
use std::any::Any;
use std::cell::{OnceCell, RefCell};
use std::rc::{Rc, Weak};
use std::sync::Once;
use yew::prelude::*;

/// How much of a frame may be spent on simulating, in milliseconds. The rest is for drawing.
const WORK_MS: f64 = 6.0;
/// How many messages and timers are handled before the clock is checked again.
const EVENTS_PER_CALL: u64 = 20_000;

pub(super) struct SwarmRun {
    /// The way from its controls back to it.
    pub(super) handle: Weak<RefCell<Self>>,
    pub(super) swarm: SwarmSession,
    pub(super) number: u32,
    pub(super) painter: CellPainter,
    /// The slider for the size, and the other ones. Each is looked up once.
    pub(super) size_control: OnceCell<Option<ControlRow>>,
    pub(super) knob_controls: OnceCell<Vec<ControlRow>>,
    /// Called with a setting and its new value. With another callback, a field would be redrawn.
    pub(super) change_setting: OnceCell<Callback<(SettingRow, u64)>>,
    /// What the setting has changed with which it has replaced another swarm.
    pub(super) change: Option<SwarmChange>,
    /// The same for the swarm that is about to replace it.
    pub(super) next_change: Option<SwarmChange>,
    /// The setting whose value was refused, and why.
    pub(super) refused: Option<(Setting, String)>,
    /// Whether it has a change that the address does not have yet.
    pub(super) has_change: bool,
    difference: Option<String>,
    pub(super) memory: Memory,
    /// The revision of the session that was drawn last.
    drawn_revision: u64,
    style_listeners: Vec<EventListener>,
}

pub(super) fn add_styles_and_texts() {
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
}

/// Opens a swarm. A page that does not show stories is not stopped by them.
pub(super) fn open(scenario: Scenario, options: &ViewOptions) -> Result<SwarmHandle, String> {
    let difference = difference_to_saved_run(&scenario).unwrap_or_default();
    let mut swarm = SwarmSession::open(scenario).map_err(|error| error.to_string())?;
    if options.has_story() {
        swarm.tell_story();
    }
    let run: Rc<RefCell<SwarmRun>> = Rc::new_cyclic(|handle| {
        RefCell::new(SwarmRun {
            handle: handle.clone(),
            swarm,
            number: next_number(),
            painter: CellPainter::default(),
            size_control: OnceCell::new(),
            knob_controls: OnceCell::new(),
            change_setting: OnceCell::new(),
            change: None,
            next_change: None,
            refused: None,
            has_change: false,
            difference,
            memory: Memory::default(),
            drawn_revision: 0,
            style_listeners: Vec::new(),
        })
    });
    Ok(run)
}

impl SwarmRun {
    /// A callback for a control that needs the swarm to work out its actions.
    pub(super) fn callback<Value: 'static>(
        &self,
        send: &Callback<UserAction>,
        act: impl Fn(&mut Self, Value) -> Vec<UserAction> + 'static,
    ) -> Callback<Value> {
        let (handle, send) = (self.handle.clone(), send.clone());
        Callback::from(move |value| {
            let actions = handle.upgrade().map(|run| act(&mut run.borrow_mut(), value));
            actions.into_iter().flatten().for_each(|action| send.emit(action));
        })
    }
}

impl Swarm for SwarmRun {
    fn session(&mut self) -> &mut dyn Playable {
        &mut self.swarm
    }

    fn number(&self) -> u32 {
        self.number
    }

    fn remember(&self, value: Rc<dyn Any>) {
        self.memory.begin_with(value);
    }

    fn has_story(&self) -> bool {
        self.swarm.has_story()
    }

    fn can_undo(&self) -> bool {
        self.swarm.can_undo()
    }

    fn waits_for_answer(&self) -> bool {
        self.swarm.waits_for_answer()
    }

    fn resume_reading(&mut self) {
        course::resume_swarm(&mut self.swarm);
    }

    fn fragment(&self) -> String {
        let scenario = self.swarm.scenario();
        if scenario.library_id.is_empty() {
            link::encode(&self.swarm.scenario_here())
        } else {
            // An unchanged scenario of the library keeps its readable name.
            link::library_link_at(&scenario.protocol, &scenario.library_id, self.swarm.time(), None)
        }
    }

    fn difference_to_saved_run(&self) -> Option<String> {
        self.difference.clone()
    }

    fn take_change(&mut self) -> bool {
        std::mem::take(&mut self.has_change)
    }

    fn carried(&self) -> Option<ScenarioRequest> {
        let (mut run, now) = (self.swarm.scenario_here(), self.swarm.time());
        if now < run.steps.first()?.at_us && !self.swarm.can_undo() {
            return None;
        }
        (run.steps, run.staging, run.expect, run.summary, run.library_id) = Default::default();
        run.inputs.retain(|scheduled| scheduled.at <= now);
        Some(ScenarioRequest::made(&run, Route::Along))
    }

    fn continue_from(&mut self, earlier: &mut dyn Swarm) {
        let earlier = (earlier as &mut dyn Any).downcast_mut::<Self>();
        self.change = earlier.and_then(|earlier| earlier.next_change.take());
        if self.change.is_some() {
            // A swarm that has just opened can always play.
            let _ = self.swarm.apply(Command::Play);
        }
    }

    fn act(&mut self, action: UserAction, through: bool) -> Option<UserAction> {
        self.carry_out(action, through)
    }

    fn advance(&mut self, elapsed_ms: f64) -> FrameOutcome {
        self.swarm.tick(elapsed_ms);
        let began = now_ms();
        while self.swarm.work(EVENTS_PER_CALL) && now_ms() - began < WORK_MS {}
        let has_changed = self.swarm.revision() != self.drawn_revision;
        self.drawn_revision = self.swarm.revision();
        let needs_frame = has_changed || self.swarm.playing() || self.swarm.pending();
        FrameOutcome { redraw_panels: has_changed, needs_frame }
    }

    fn serve_host(&mut self, request: HostRequest) -> MessageToHost {
        self.answer(request)
    }

    fn report_progress(&self, host: &mut HostPage, now: f64) {
        host.report_slice(self.number, self.swarm.slice(), self.swarm.time().0, now);
    }

    fn view(&self, props: &Props<'_>) -> [Html; 2] {
        self.view_parts(props)
    }

    fn view_tab(&self, tab: Tab, props: &Props<'_>) -> Html {
        let (tabs, send) = (props.chrome.tabs, props.send);
        match tab {
            Tab::Events => html! { <>
                { tabs.has_all_events.then(|| self.view_counts()) }{ self.view_journal(send) }
            </> },
            Tab::Setup => html! { <>
                { tabs.has_sliders.then(|| self.view_sliders(props)) }
                { tabs.has_all_settings.then(|| self.view_settings(tabs.has_sliders, send)) }
                { self.view_origin(props) }
            </> },
            Tab::Guarantees => html! { <>
                <p class="secondary-text">{ words::plain("page-swarm-counts-only") }</p>
                { search_button(props.chrome.may.ask, send) }
            </> },
        }
    }

    fn view_dialog(
        &self,
        dialog: Dialog,
        chrome: Chrome,
        shortcuts: bool,
        early_keys: &Rc<EarlyKeys>,
        send: &Callback<UserAction>,
    ) -> Option<Html> {
        self.view_own_dialog(dialog, chrome, shortcuts, early_keys, send)
    }

    fn was_drawn(&mut self, send: &Callback<UserAction>) {
        if self.style_listeners.is_empty() {
            self.style_listeners = watch_style_changes(send);
        }
        self.painter.paint(&self.swarm);
        course::swarm_was_drawn(&self.swarm, &self.memory);
    }
}

/// Has the swarm drawn again when the window has another size, or the system another theme.
fn watch_style_changes(send: &Callback<UserAction>) -> Vec<EventListener> {
    let window = gloo::utils::window();
    let theme = window.match_media("(prefers-color-scheme: dark)").ok().flatten();
    let listen = |target: &web_sys::EventTarget, event: &'static str| {
        let send = send.clone();
        EventListener::new(target, event, move |_| send.emit(UserAction::Redraw))
    };
    let mut listeners = vec![listen(&window, "resize")];
    listeners.extend(theme.map(|theme| listen(&theme, "change")));
    listeners
}
