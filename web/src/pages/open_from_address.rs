//! Opens the scenario that the address asks for, with the view options of the address.

use crate::actions::course_place;
use crate::actions::scenario_request::{OpeningStatus, Route, ScenarioRequest};
use crate::actions::user_actions::UserAction;
use crate::base::words::{self, join_sentences};
use crate::browser::page_url::{self, ViewOptions};
use crate::browser::theme::Theme;
use crate::browser::{history, mount_page};
use crate::opening::scenario_loading::{
    LOAD_CODE, LOAD_COURSE, LOAD_DIAGRAM, LOAD_SCRIPT, LOAD_TOUR, LoadOutcome, load_request,
    loading_sentence, unknown_part,
};
use crate::opening::warnings::{cannot_open, failed_check_text, invalid_options_text};
use crate::pages::left_runs::Kept;
use crate::pages::run_page::screen::Screen;
use crate::pages::run_page::{RunPage, first_screen};
use crate::pages::{first_paint, swarm};
use crate::state::lab_handle::{LabHandle, OpenRun};
use crate::{code, course, figure, language, own_diagram, script_editor, tour};
use faultline_kernel::Time;
use faultline_scenario::{Scenario, link};
use faultline_session::Session;
use std::cell::Cell;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

thread_local! {
    /// The run to which the reader returns from a swarm, until its page is built.
    pub(super) static RESUMED: Cell<Option<Kept>> = const { Cell::new(None) };
}

/// What the page of a run starts with.
#[derive(Properties, PartialEq)]
pub(crate) struct RunPageProps {
    pub(crate) lab: LabHandle,
    pub(crate) view_options: ViewOptions,
    pub(crate) banner: Option<String>,
    pub(crate) screen: Screen,
    /// Whether the reader returns to a run that was left.
    pub(crate) is_resumed: bool,
    /// The scenario in the address, if it could not be loaded.
    pub(crate) opening: OpeningStatus,
    /// Whether the address names something that could not be opened, and stays as it is.
    pub(crate) keeps_address: bool,
    /// The moment at which the run opens. With the option `loop` it plays again from here.
    pub(crate) start_time: Time,
}

/// Shows the scenario in the address. If that fails, shows the first one, and a message says why.
pub(crate) async fn open_initial_scenario() {
    history::resume();
    let mut view_options = page_url::view_options();
    Theme::initial(&view_options).apply();
    language::load(&mut view_options).await;
    LOAD_COURSE.set(Some(course::load));
    LOAD_CODE.set(Some(code::load));
    LOAD_DIAGRAM.set(Some(own_diagram::load));
    LOAD_SCRIPT.set(Some(script_editor::load));
    LOAD_TOUR.set(Some(tour::load));
    let mut request = ScenarioRequest::address();
    let sentence = loading_sentence(&request);
    let when_slow = move || first_paint::show_sentence(&sentence);
    let loaded = load_request(&mut request, swarm::load, when_slow).await;
    let mut banner = join_sentences([unknown_part(&request), invalid_options_text(&view_options)]);
    let mut opening = OpeningStatus::Hidden;
    let reason = match loaded {
        LoadOutcome::Scenario(scenario) => match *scenario {
            Ok(scenario) => match show(scenario, &view_options, banner.clone(), &request).await {
                Ok(()) => return,
                Err(reason) => reason,
            },
            Err(reason) => reason,
        },
        LoadOutcome::Unavailable | LoadOutcome::Superseded => {
            opening = OpeningStatus::Failed(request);
            String::new()
        }
    };
    if opening == OpeningStatus::Hidden {
        let problem = words::say("page-broken-link", &[("reason", reason.into())]);
        banner = join_sentences([Some(problem), invalid_options_text(&view_options)]);
    }
    course_place::enter(None);
    let first = link::decode("").map_err(|error| error.to_string());
    match first.and_then(|first| run_page(first, Screen::Lab, &view_options, banner)) {
        Ok(props) => {
            first_paint::render(RunPageProps { opening, keeps_address: true, ..props }).await
        }
        Err(reason) => panic!("the first scenario of the library does not open: {reason}"),
    }
}

async fn show(
    scenario: Scenario,
    view_options: &ViewOptions,
    banner: Option<String>,
    request: &ScenarioRequest,
) -> Result<(), String> {
    course_place::enter(request.course.as_ref());
    if scenario.is_swarm() {
        return swarm::show(scenario, view_options.clone(), banner).await;
    }
    let props = run_page(scenario, Screen::of(request), view_options, banner)?;
    note_sender(&props.lab, request);
    course::resume_reading(&props.lab, request.tour).await;
    match props.screen {
        Screen::Lab => first_paint::render(props).await,
        // The shell has none of the other layouts.
        _ => {
            if view_options.is_figure() {
                // A run that is opened later is shown as a figure.
                figure::figure_view::load().await;
            }
            mount_page::replace::<RunPage>(props);
        }
    }
    Ok(())
}

/// Shows another scenario in the place of the current page, which is for the other kind.
async fn show_other_page(
    scenario: Scenario,
    view_options: &ViewOptions,
    request: &ScenarioRequest,
) -> Result<(), String> {
    course_place::enter(request.course.as_ref());
    let banner = unknown_part(request);
    // These options are about the scenario with which the page was opened.
    let view_options = ViewOptions {
        speed: None,
        at_ms: None,
        autoplay: None,
        start_on_click: false,
        ..view_options.clone()
    };
    if scenario.is_swarm() {
        return swarm::show(scenario, view_options, banner).await;
    }
    let kept = RESUMED.take();
    if figure::is_wanted(&view_options) {
        // Without it the run is shown as in any other frame.
        figure::figure_view::load().await;
    }
    let mut props = run_page(scenario, Screen::of(request), &view_options, banner)?;
    note_sender(&props.lab, request);
    if let Some(kept) = kept {
        props.lab.swap(&kept.lab);
        course_place::enter(request.course.as_ref().or(kept.course.as_ref()));
        (props.screen, props.is_resumed) = (Screen::resumed(kept.screen, request), true);
    }
    mount_page::replace::<RunPage>(props);
    Ok(())
}

/// Leaves the page for the other kind of page, with another scenario. If that fails, the page stays
/// and its banner says why.
pub(crate) fn leave_page(
    send: &Callback<UserAction>,
    scenario: Scenario,
    view_options: &ViewOptions,
    request: &ScenarioRequest,
) {
    let (send, view_options, request) = (send.clone(), view_options.clone(), request.clone());
    spawn_local(async move {
        if let Err(reason) = show_other_page(scenario, &view_options, &request).await {
            send.emit(UserAction::Banner(Some(cannot_open(reason))));
        }
    });
}

/// A run in an address that this tab has not written is someone else's.
pub(crate) fn note_sender(lab: &LabHandle, request: &ScenarioRequest) {
    if request.route == Route::Address && request.course.is_none() && history::is_from_elsewhere() {
        lab.mark_received();
    }
}

/// Opens a run. A page that does not show stories is not stopped by them, and what a frame opens
/// with is never its reader's work.
pub(crate) fn open_session(
    scenario: Scenario,
    view_options: &ViewOptions,
) -> Result<OpenRun, String> {
    let mut session = Session::open(scenario).map_err(|error| error.to_string())?;
    if view_options.has_story() {
        session.tell_story();
    }
    let mut run = OpenRun::new(session);
    if view_options.embed {
        run.mark_received();
    }
    Ok(run)
}

/// Opens a run with the view options.
fn run_page(
    scenario: Scenario,
    screen: Screen,
    view_options: &ViewOptions,
    banner: Option<String>,
) -> Result<RunPageProps, String> {
    let lab = LabHandle::new(open_session(scenario, view_options)?);
    let stands =
        view_options.autoplay.is_none() && lab.read(|session| session.story().opens_at_a_moment());
    let through = view_options.plays_without_reader() && !stands;
    lab.start(&screen.options_at_start(view_options), through)?;
    if screen == Screen::First {
        first_screen::start(&lab, view_options)?;
    }
    let failure = lab.read(|session| failed_check_text(session, view_options));
    let banner =
        join_sentences([banner, lab.read(|it| it.timeline().notice().map(str::to_owned)), failure]);
    let start_time = lab.read(|session| session.timeline().moment().time);
    let view_options = view_options.clone();
    let opening = OpeningStatus::Hidden;
    Ok(RunPageProps {
        lab,
        view_options,
        banner,
        screen,
        opening,
        is_resumed: false,
        keeps_address: false,
        start_time,
    })
}
